// The whole database is one value in lin-kv. A transaction runs on a copy, and one compare-and-set commits it.

import { on, reply, rpc, show } from "./maelstrom.mjs";

const KEY_DOES_NOT_EXIST = 20;
const PRECONDITION_FAILED = 22;

async function load() {
    const answer = await rpc("lin-kv", { type: "read", key: "database" });
    if (answer.type === "read_ok") return answer.value;
    return answer.code === KEY_DOES_NOT_EXIST ? {} : load();
}

/** The transaction with its reads filled in, and what it writes. */
function run(txn, snapshot) {
    const writes = {};
    const done = txn.map(([kind, key, value]) => {
        if (kind === "w") writes[key] = value;
        return [kind, key, writes[key] ?? snapshot[key] ?? null];
    });
    return { done, writes };
}

/** Stores the writes, unless the database has changed since the snapshot. */
async function commit(snapshot, writes) {
    const to = { ...snapshot, ...writes };
    const answer = await rpc("lin-kv", { type: "cas", key: "database", from: snapshot, to, create_if_not_exists: true });
    if (answer.type === "cas_ok") return true;
    // After a timeout it may have committed, so it must not run again. Messages to lin-kv are never lost.
    if (answer.code !== PRECONDITION_FAILED) throw new Error(`lin-kv: ${answer.text}`);
    return false;
}

on("txn", async ({ txn }, message) => {
    const onlyReads = txn.every(([kind]) => kind === "r");
    for (let attempt = 1; ; attempt++) {
        const snapshot = await load();
        const { done, writes } = run(txn, snapshot);
        show({ attempt, writes });
        // A transaction that only reads takes effect at the moment of its snapshot.
        if (onlyReads || (await commit(snapshot, writes))) return reply(message, { txn: done });
    }
});
