// Fails level 2: available. It answers only when all nodes have the value.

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

on("broadcast", async (body, request) => {
    values.add(body.message);
    await Promise.all(node.peers.map((name) => deliver(name, body.message)));
    reply(request);
});

on("share", (body, request) => {
    values.add(body.value);
    reply(request);
});

on("read", (body, request) => {
    reply(request, { messages: [...values] });
});
