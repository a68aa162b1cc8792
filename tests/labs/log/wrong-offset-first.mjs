// Fails level 4: ordered-log. It takes an offset and then stores the message. A kill between the two leaves a gap that no poll gets past.

import { on, reply, rpc } from "./maelstrom.mjs";

const read = async (key) => (await rpc("lin-kv", { type: "read", key })).value;
const known = {};

on("send", async ({ key, msg }, message) => {
    for (;;) {
        const offset = (await read(key)) ?? 0;
        const answer = await rpc("lin-kv", { type: "cas", key, from: offset, to: offset + 1, create_if_not_exists: true });
        if (answer.type !== "cas_ok") continue;
        await rpc("lin-kv", { type: "write", key: [key, offset], value: msg });
        return reply(message, { offset });
    }
});

on("poll", async ({ offsets }, message) => {
    const msgs = {};
    for (const [key, first] of Object.entries(offsets)) {
        const log = (known[key] ??= []);
        msgs[key] = [];
        for (let offset = first; ; offset++) {
            const msg = log[offset] ?? (await read([key, offset]));
            if (msg === undefined) break;
            log[offset] = msg;
            msgs[key].push([offset, msg]);
        }
    }
    reply(message, { msgs });
});

on("commit_offsets", async ({ offsets }, message) => {
    for (const [key, value] of Object.entries(offsets)) await rpc("lin-kv", { type: "write", key: `committed ${key}`, value });
    reply(message);
});

on("list_committed_offsets", async ({ keys }, message) => {
    const offsets = {};
    for (const key of keys) offsets[key] = await read(`committed ${key}`);
    reply(message, { offsets });
});
