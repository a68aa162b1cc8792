// Fails level 3: snapshot-isolation. It holds its writes back until the end, but reads and writes key by key.

import { on, reply, rpc } from "./maelstrom.mjs";

on("txn", async ({ txn }, message) => {
    const writes = new Map();
    const done = [];
    for (const [kind, key, value] of txn) {
        if (kind === "w") writes.set(key, value);
        done.push([kind, key, writes.get(key) ?? (await rpc("lin-kv", { type: "read", key })).value ?? null]);
    }
    await Promise.all([...writes].map(([key, value]) => rpc("lin-kv", { type: "write", key, value })));
    reply(message, { txn: done });
});
