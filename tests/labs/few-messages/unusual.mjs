// No hub and no outboxes: the nodes take turns to tell all others everything, and give new values to whoever is next.
// The turns follow the clock. If clocks differ, that costs only latency.

import { node, on, reply, send } from "./maelstrom.mjs";

const TURN = 125;

const values = new Set();
let names = [];

const turn = () => Math.floor(Date.now() / TURN);
const speaker = (turn) => names[turn % names.length];

function tick() {
    if (speaker(turn()) === node.id) {
        for (const name of node.peers) send(name, { type: "share", list: [...values] });
    }
    setTimeout(tick, TURN - (Date.now() % TURN));
}

on("init", (body) => {
    names = body.node_ids;
    tick();
});

on("topology", (body, request) => reply(request));

on("broadcast", (body, request) => {
    values.add(body.message);
    // The next turn may begin before the message arrives.
    const next = speaker(turn() + 2);
    if (next !== node.id) send(next, { type: "share", list: [body.message] });
    reply(request);
});

on("share", ({ list }) => list.forEach((value) => values.add(value)));

on("read", (body, request) => {
    reply(request, { messages: [...values] });
});
