// Fails level 3: convergent. It gives up after ten attempts.

import { node, on, reply, rpc } from "./maelstrom.mjs";

const values = new Set();
let neighbours = [];

async function deliver(name, value) {
    for (let attempt = 0; attempt < 10; attempt++) {
        const answer = await rpc(name, { type: "share", value });
        if (answer.type !== "error") return;
    }
}

function learn(value, from) {
    if (values.has(value)) return;
    values.add(value);
    for (const name of neighbours) {
        if (name !== from) deliver(name, value);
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
    reply(request);
});

on("read", (body, request) => {
    reply(request, { messages: [...values] });
});
