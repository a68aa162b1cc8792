// Flooding with retries. The client gets its answer at once, and the retries go on in the background.

import { node, on, reply, rpc, show } from "./maelstrom.mjs";

const values = new Set();
let neighbours = [];

// Sends a value again and again, until it is confirmed.
async function deliver(name, value) {
    let answer;
    do {
        answer = await rpc(name, { type: "share", value }, 500);
    } while (answer.type === "error");
}

function learn(value, from) {
    if (values.has(value)) return;
    values.add(value);
    for (const name of neighbours) {
        if (name !== from) deliver(name, value);
    }
    show({ count: values.size, values: [...values] });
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
