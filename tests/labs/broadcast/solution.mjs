// Flooding: a node passes a value on to its neighbours when it first sees it.

import { node, on, reply, send, show } from "./maelstrom.mjs";

const values = new Set();
let neighbours = [];

function learn(value, from) {
    if (values.has(value)) return;
    values.add(value);
    show({ count: values.size, values: [...values] });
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

on("share", (body, request) => {
    learn(body.value, request.src);
});

on("read", (body, request) => {
    reply(request, { messages: [...values] });
});
