// Fails level 2: convergent. A second copy outlasts a short partition, but both copies can get lost.

import { node, on, reply, send } from "./maelstrom.mjs";

const values = new Set();
let neighbours = [];

function learn(value, from) {
    if (values.has(value)) return;
    values.add(value);
    for (const name of neighbours) {
        if (name === from) continue;
        send(name, { type: "share", value });
        setTimeout(() => send(name, { type: "share", value }), 4000);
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
