// Fails level 2: available. It passes every transaction on to n0, which a partition cuts off.

import { node, on, reply, rpc } from "./maelstrom.mjs";

const data = {};

function run([kind, key, value]) {
    if (kind === "w") data[key] = value;
    return [kind, key, data[key] ?? null];
}

on("txn", async (body, message) => {
    const answer = node.id === "n0" ? { txn: body.txn.map(run) } : await rpc("n0", body);
    reply(message, { ...answer, in_reply_to: body.msg_id });
});
