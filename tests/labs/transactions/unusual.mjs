// lin-kv holds no data, only the order of the transactions: each takes the first free place of a log.
// Every node runs that log on its own copy, so none ever runs twice or aborts.

import { on, reply, rpc } from "./maelstrom.mjs";

const data = {};
let next = 0;
/** A node adds one transaction at a time. */
let queue = Promise.resolve();

function apply(txn) {
    next++;
    return txn.map(([kind, key, value]) => {
        if (kind === "w") data[key] = value;
        return [kind, key, data[key] ?? null];
    });
}

/** Applies the places that are taken. It asks for several at once, or it could never catch up with a busy node. */
async function catchUp() {
    for (;;) {
        const answers = await Promise.all([0, 1, 2, 3].map((ahead) => rpc("lin-kv", { type: "read", key: next + ahead })));
        for (const answer of answers) {
            if (answer.type !== "read_ok") return;
            apply(answer.value);
        }
    }
}

async function add(txn) {
    // No transaction is "free", so this only succeeds by creating the key.
    const claim = () => rpc("lin-kv", { type: "cas", key: next, from: "free", to: txn, create_if_not_exists: true });
    while ((await claim()).type !== "cas_ok") await catchUp();
    return apply(txn);
}

on("txn", ({ txn }, message) => {
    queue = queue.then(async () => reply(message, { txn: await add(txn) }));
});
