// Each log is one list in lin-kv, and a compare-and-set appends to it. A node keeps nothing that a kill could lose.

import { on, reply, rpc, show } from "./maelstrom.mjs";

const KEY_DOES_NOT_EXIST = 20;
const PRECONDITION_FAILED = 22;
/** Only for the card. */
const lengths = {};

/** A key's value in lin-kv, or `absent` if it has none. */
async function read(key, absent) {
    const answer = await rpc("lin-kv", { type: "read", key });
    if (answer.type === "read_ok") return answer.value;
    return answer.code === KEY_DOES_NOT_EXIST ? absent : read(key, absent);
}

/** Replaces a key's value by `change(value)`, and returns the value that it replaced. */
async function update(key, absent, change) {
    for (;;) {
        const from = await read(key, absent);
        const answer = await rpc("lin-kv", { type: "cas", key, from, to: change(from), create_if_not_exists: true });
        if (answer.type === "cas_ok") return from;
        // After a timeout the change may have happened, so it must not be repeated. Messages to lin-kv are never lost.
        if (answer.code !== PRECONDITION_FAILED) throw new Error(`lin-kv: ${answer.text}`);
    }
}

/** An object with `await valueOf(key)` for each key, except where that is undefined. */
async function byKey(keys, valueOf) {
    const values = await Promise.all(keys.map(valueOf));
    return Object.fromEntries(keys.map((key, i) => [key, values[i]]).filter(([, value]) => value !== undefined));
}

on("send", async ({ key, msg }, message) => {
    const before = await update(`log ${key}`, [], (log) => [...log, msg]);
    lengths[key] = before.length + 1;
    show({ lengths });
    reply(message, { offset: before.length });
});

on("poll", async ({ offsets }, message) => {
    const msgs = await byKey(Object.keys(offsets), async (key) => {
        const log = await read(`log ${key}`, []);
        return log.map((msg, offset) => [offset, msg]).slice(offsets[key]);
    });
    reply(message, { msgs });
});

on("commit_offsets", async ({ offsets }, message) => {
    await byKey(Object.keys(offsets), (key) => update(`committed ${key}`, 0, (old) => Math.max(old, offsets[key])));
    reply(message);
});

on("list_committed_offsets", async ({ keys }, message) => {
    reply(message, { offsets: await byKey(keys, (key) => read(`committed ${key}`, undefined)) });
});
