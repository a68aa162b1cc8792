// No random timeouts: the terms belong to the nodes in turn, as the ballots of Paxos do. Whoever joins a term votes for its owner.
// Of several candidates, the one with the latest term wins.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { node, on, reply, send, show } from "./maelstrom.mjs";

const TICK = 200;
const PATIENCE = 4;

let all = [];
let term = 0;
let leader = null;
/** The nodes that have joined this node's term. Empty if it does not ask for any. */
let joined = new Set();
let silentTicks = 0;

function showState() {
    show({ role: leader === node.id ? "leader" : joined.size > 0 ? "candidate" : "follower", term, votedFor: all[term % all.length], leader });
}

function announce() {
    for (const peer of node.peers) send(peer, { type: "join", term, leads: leader === node.id });
}

function enter(later) {
    [term, leader, joined, silentTicks] = [later, null, new Set(), 0];
    writeFileSync(node.id, String(term));
}

function tick() {
    if (leader !== node.id && ++silentTicks >= PATIENCE) {
        do enter(term + 1);
        while (all[term % all.length] !== node.id);
        joined.add(node.id);
        showState();
    }
    if (joined.size > 0) announce();
}

on("join", (body, { src }) => {
    if (body.term > term) enter(body.term);
    if (body.term === term && body.leads) [leader, silentTicks] = [src, 0];
    showState();
    if (body.term < term || !body.leads) send(src, { type: "joined", term });
});

on("joined", (body, { src }) => {
    if (body.term > term) enter(body.term);
    if (body.term === term && joined.size > 0 && 2 * joined.add(src).size > all.length) leader = node.id;
    showState();
});

on("init", ({ node_ids }) => {
    all = node_ids;
    if (existsSync(node.id)) term = Number(readFileSync(node.id, "utf8"));
    showState();
    setInterval(tick, TICK);
});

on("echo", ({ echo }, message) => reply(message, { echo }));
