// Batches in a star: every value takes two hops, and stays in an outbox until it is confirmed.

import { node, on, reply, rpc, show } from "./maelstrom.mjs";

const HUB = "n0";
const INTERVAL = 250;

const values = new Set();
/** For each neighbour, the values that it has not confirmed. */
const outboxes = new Map();

function learn(value, from) {
    if (values.has(value)) return;
    values.add(value);
    for (const [name, unconfirmed] of outboxes) {
        if (name !== from) unconfirmed.add(value);
    }
}

async function flush(name, unconfirmed) {
    const list = [...unconfirmed];
    if (list.length === 0) return;
    const answer = await rpc(name, { type: "share", list });
    if (answer.type === "error") return;
    for (const value of list) unconfirmed.delete(value);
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
    show({ values: values.size });
    reply(request);
});

on("read", (body, request) => {
    reply(request, { messages: [...values] });
});

setInterval(() => {
    for (const [name, unconfirmed] of outboxes) flush(name, unconfirmed);
}, INTERVAL);
