// Fails level 6: majority-serves. It takes a lock in lin-kv, which nobody releases after its holder was killed.

import { on, reply, rpc } from "./maelstrom.mjs";

const lock = { type: "cas", key: "lock", from: "free", to: "taken", create_if_not_exists: true };
const sleep = (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds));

on("txn", async ({ txn }, message) => {
    while ((await rpc("lin-kv", lock)).type !== "cas_ok") await sleep(Math.random() * 100);
    const data = (await rpc("lin-kv", { type: "read", key: "database" })).value ?? {};
    const done = txn.map(([kind, key, value]) => {
        if (kind === "w") data[key] = value;
        return [kind, key, data[key] ?? null];
    });
    await rpc("lin-kv", { type: "write", key: "database", value: data });
    await rpc("lin-kv", { type: "write", key: "lock", value: "free" });
    reply(message, { txn: done });
});
