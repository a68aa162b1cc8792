// Fails level 4: convergent. It saves the answers, and never sends a value again.

import { node, on, reply, send } from "./maelstrom.mjs";

const HUB = "n0";
const INTERVAL = 250;

const values = new Set();
/** For each neighbour, the values that it was not sent yet. */
const outboxes = new Map();

function learn(value, from) {
    if (values.has(value)) return;
    values.add(value);
    for (const [name, unsent] of outboxes) {
        if (name !== from) unsent.add(value);
    }
}

function flush(name, unsent) {
    if (unsent.size > 0) send(name, { type: "share", list: [...unsent] });
    unsent.clear();
}

on("topology", (body, request) => {
    const neighbours = node.id === HUB ? node.peers : [HUB];
    for (const name of neighbours) outboxes.set(name, new Set());
    reply(request);
});

on("broadcast", (body, request) => {
    learn(body.message, request.src);
    reply(request);
});

on("share", (body, request) => {
    for (const value of body.list) learn(value, request.src);
});

on("read", (body, request) => {
    reply(request, { messages: [...values] });
});

setInterval(() => {
    for (const [name, unsent] of outboxes) flush(name, unsent);
}, INTERVAL);
