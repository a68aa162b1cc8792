// Each offset is a key of lin-kv that is written only once, so a node may remember what it has read there.
// A sender takes the first free offset, which leaves no gaps. A commit is a message in a log of commits.

import { on, reply, rpc } from "./maelstrom.mjs";

const known = {};

/** Reads on until an offset is free, and returns the log up to there. */
async function catchUp(name) {
    const log = (known[name] ??= []);
    for (;;) {
        const offset = log.length;
        const answer = await rpc("lin-kv", { type: "read", key: [name, offset] });
        if (answer.type !== "read_ok") return log;
        log[offset] = answer.value;
    }
}

async function append(name, value) {
    for (let offset = (await catchUp(name)).length; ; offset++) {
        // No message is "free", so this only succeeds by creating the key.
        const claim = { type: "cas", key: [name, offset], from: "free", to: value, create_if_not_exists: true };
        if ((await rpc("lin-kv", claim)).type === "cas_ok") return offset;
    }
}

on("send", async ({ key, msg }, message) => reply(message, { offset: await append(key, msg) }));

on("poll", async ({ offsets }, message) => {
    const msgs = {};
    for (const [key, from] of Object.entries(offsets)) {
        msgs[key] = (await catchUp(key)).map((msg, offset) => [offset, msg]).slice(from);
    }
    reply(message, { msgs });
});

on("commit_offsets", async ({ offsets }, message) => {
    await Promise.all(Object.entries(offsets).map(([key, offset]) => append(`commits of ${key}`, offset)));
    reply(message);
});

on("list_committed_offsets", async ({ keys }, message) => {
    const offsets = {};
    for (const key of keys) {
        const commits = await catchUp(`commits of ${key}`);
        if (commits.length > 0) offsets[key] = Math.max(...commits);
    }
    reply(message, { offsets });
});
