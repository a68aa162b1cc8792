// Fails level 1: convergent. The neighbours do not pass a value on.

import { node, on, reply, send } from "./maelstrom.mjs";

const values = new Set();
let neighbours = [];

function learn(value, from) {
    if (values.has(value)) return;
    values.add(value);
    for (const name of neighbours) {
        if (name !== from) send(name, { type: "share", value });
    }
}

on("topology", (body, request) => {
    neighbours = body.topology[node.id];
    reply(request);
});

on("broadcast", (body, request) => {
    learn(body.message, request.src);
    reply(request);
});

on("share", (body) => {
    values.add(body.value);
});

on("read", (body, request) => {
    reply(request, { messages: [...values] });
});
