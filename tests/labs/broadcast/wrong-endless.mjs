// Fails level 2: flood. It passes on known values, too, and the grid has circles.

import { node, on, reply, send } from "./maelstrom.mjs";

const values = new Set();
let neighbours = [];

function learn(value, from) {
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

on("share", (body, request) => {
    learn(body.value, request.src);
});

on("read", (body, request) => {
    reply(request, { messages: [...values] });
});
