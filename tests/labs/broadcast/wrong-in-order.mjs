// Fails level 3: convergent. It takes a message that was overtaken for a duplicate.

import { node, on, reply, send } from "./maelstrom.mjs";

const values = new Set();
/** The highest number of a message from each node. */
const highest = {};
let count = 0;

on("topology", (body, request) => reply(request));

on("broadcast", (body, request) => {
    values.add(body.message);
    count += 1;
    for (const name of node.peers) send(name, { type: "share", value: body.message, count });
    reply(request);
});

on("share", (body, { src }) => {
    if (body.count <= (highest[src] ?? 0)) return;
    highest[src] = body.count;
    values.add(body.value);
});

on("read", (body, request) => {
    reply(request, { messages: [...values] });
});
