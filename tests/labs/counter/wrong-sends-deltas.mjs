// Fails level 3: convergent. A delta that arrives twice counts twice.

import { node, on, reply, rpc } from "./maelstrom.mjs";

let total = 0;

async function deliver(name, delta) {
    let answer;
    do {
        answer = await rpc(name, { type: "share", delta }, 500);
    } while (answer.type === "error");
}

on("add", ({ delta }, request) => {
    total += delta;
    for (const name of node.peers) deliver(name, delta);
    reply(request);
});

on("share", ({ delta }, request) => {
    total += delta;
    reply(request);
});

on("read", (body, request) => reply(request, { value: total }));
