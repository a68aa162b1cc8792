// Nobody confirms or passes on anything: every second, a node asks one other, in turn, for the values that it lacks.

import { node, on, reply, rpc } from "./maelstrom.mjs";

const values = new Set();
let turn = 0;

on("topology", (body, request) => reply(request));

on("broadcast", (body, request) => {
    values.add(body.message);
    reply(request);
});

on("pull", (body, request) => {
    const known = new Set(body.known);
    reply(request, { missing: [...values].filter((value) => !known.has(value)) });
});

on("read", (body, request) => {
    reply(request, { messages: [...values] });
});

setInterval(async () => {
    if (node.peers.length === 0) return;
    const name = node.peers[turn++ % node.peers.length];
    const { missing = [] } = await rpc(name, { type: "pull", known: [...values] });
    for (const value of missing) values.add(value);
}, 1000);
