// Fails level 2: messages. It sends each value to each node by itself.

import { node, on, reply, rpc } from "./maelstrom.mjs";

const values = new Set();

// Sends a value again and again, until it is confirmed.
async function deliver(name, value) {
    let answer;
    do {
        answer = await rpc(name, { type: "share", value }, 500);
    } while (answer.type === "error");
}

on("topology", (body, request) => reply(request));

on("broadcast", (body, request) => {
    values.add(body.message);
    for (const name of node.peers) deliver(name, body.message);
    reply(request);
});

on("share", (body, request) => {
    values.add(body.value);
    reply(request);
});

on("read", (body, request) => {
    reply(request, { messages: [...values] });
});
