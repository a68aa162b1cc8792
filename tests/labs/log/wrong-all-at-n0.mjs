// Fails level 3: available. It passes every request on to n0, which a partition cuts off.

import { node, on, reply, rpc } from "./maelstrom.mjs";

const logs = {};
const committed = {};

function atN0(type, answer) {
    on(type, async (body, message) => {
        const result = node.id === "n0" ? answer(body) : await rpc("n0", body);
        reply(message, { ...result, in_reply_to: body.msg_id });
    });
}

atN0("send", ({ key, msg }) => ({ offset: (logs[key] ??= []).push(msg) - 1 }));
atN0("poll", ({ offsets }) => {
    const from = ([key, first]) => [key, (logs[key] ?? []).map((msg, offset) => [offset, msg]).slice(first)];
    return { msgs: Object.fromEntries(Object.entries(offsets).map(from)) };
});
atN0("commit_offsets", ({ offsets }) => void Object.assign(committed, offsets));
atN0("list_committed_offsets", () => ({ offsets: committed }));
