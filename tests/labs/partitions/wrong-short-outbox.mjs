// Fails level 2: convergent. It keeps only the latest 20 numbers that a node has yet to confirm.

import { node, on, reply, rpc } from "./maelstrom.mjs";

const all = new Set();
const outbox = {};

on("topology", (_, request) => reply(request));
on("read", (_, request) => reply(request, { messages: [...all] }));

function learn(value) {
    if (all.has(value)) return;
    all.add(value);
    for (const peer of node.peers) outbox[peer] = [...(outbox[peer] ?? []), value].slice(-20);
}

on("broadcast", ({ message }, request) => {
    learn(message);
    reply(request);
});

on("share", ({ values }, request) => {
    values.forEach(learn);
    reply(request);
});

async function share([peer, values]) {
    if (values.length === 0) return;
    const answer = await rpc(peer, { type: "share", values });
    if (answer.type === "share_ok") outbox[peer] = outbox[peer].filter((value) => !values.includes(value));
}

setInterval(() => Object.entries(outbox).forEach(share), 150);
