// Raft with what Ongaro's thesis adds: PreVote, many writes in one entry, ReadIndex, and a snapshot after every commit.
// A leader sends its snapshot and all later entries on each tick. Followers refuse requests.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { node, on, reply, send, show } from "./maelstrom.mjs";

const TICK = 120;
const PATIENCE = 500;

let [term, votedFor, log] = [0, null, []];
let snapshot = { index: 0, term: 0, data: {} };
let [role, leader, heardAt, deadline, round] = ["follower", null, 0, 0, 0];
/** By node: its answer to what this node asks in its role. */
let answers = {};
/** The requests since the last tick, and those of earlier ticks with the round and the entry that they wait for. */
let [queue, batches] = [[], []];

const lastIndex = () => snapshot.index + log.length;
const termAt = (index) => (index === snapshot.index ? snapshot : log[index - snapshot.index - 1])?.term;
const isMajority = (holds) => 2 * (1 + Object.values(answers).filter(holds).length) > node.peers.length + 1;
const toAll = (body) => node.peers.forEach((peer) => send(peer, { ...body, term }));
const isRead = ({ body }) => body.type === "read";

function save() {
    writeFileSync(node.id, JSON.stringify({ term, votedFor, snapshot, log }));
    show({ role, term, votedFor, leader, log: log.slice(-1), first: lastIndex() + (log.length ? 0 : 1), committed: snapshot.index });
}

function become(newRole, newLeader) {
    [role, leader, answers, queue, batches] = [newRole, newLeader, {}, [], []];
    deadline = Date.now() + PATIENCE * (1 + Math.random());
    save();
}

function campaign(as) {
    if (as === "candidate") [term, votedFor] = [term + 1, node.id];
    become(as, null);
    toAll({ type: "ask", as, last: lastIndex(), lastTerm: termAt(lastIndex()) });
}

function tick() {
    setTimeout(tick, TICK * (0.5 + Math.random() / 2));
    if (role !== "leader") return Date.now() >= deadline && campaign("pre-candidate");
    const writes = queue.filter((it) => !isRead(it));
    if (writes.length > 0 || termAt(lastIndex()) !== term) {
        log.push({ term, op: writes.map(({ body }) => body) });
        save();
    }
    batches.push({ round: ++round, index: lastIndex(), writes, reads: queue.splice(0).filter(isRead) });
    toAll({ type: "append", round, snapshot, log });
}

function onCurrent(type, handler) {
    on(type, (body, { src }) => {
        if (body.term > term) {
            [term, votedFor] = [body.term, null];
            become("follower", null);
        }
        if (body.term === term) handler(body, src);
        else send(src, { type: "later_term", term });
    });
}

onCurrent("later_term", () => {});

onCurrent("ask", ({ as, last, lastTerm }, src) => {
    if ((lastTerm - termAt(lastIndex()) || last - lastIndex()) < 0) return;
    if (as === "candidate") {
        if ((votedFor ??= src) !== src) return;
        become("follower", leader);
    } else if (role === "leader" || Date.now() - heardAt < PATIENCE) return;
    send(src, { type: "yes", term, as });
});

onCurrent("yes", ({ as }, src) => {
    if (role !== as) return;
    answers[src] = true;
    if (!isMajority(Boolean)) return;
    if (role === "candidate") become("leader", node.id);
    else campaign("candidate");
});

onCurrent("append", (body, src) => {
    const last = body.snapshot.index + body.log.length;
    // Within a term, a longer log is a later one.
    if (termAt(lastIndex()) !== term || last >= lastIndex()) ({ snapshot, log } = body);
    heardAt = Date.now();
    become("follower", src);
    send(src, { type: "appended", term, round: body.round });
});

onCurrent("appended", (body, src) => {
    if (role !== "leader") return;
    answers[src] = Math.max(answers[src] ?? 0, body.round);
    while (batches.length > 0 && isMajority((it) => it >= batches[0].round)) {
        const { index, writes, reads } = batches.shift();
        const results = log.splice(0, index - snapshot.index).map(({ op }) => op.map(apply));
        snapshot = { ...snapshot, index, term };
        if (results.length > 0) save();
        writes.forEach((message, nth) => reply(message, results.at(-1)[nth]));
        reads.forEach((message) => reply(message, apply(message.body)));
    }
});

function apply({ type, key, value, from, to }) {
    const { data } = snapshot;
    if (type !== "write" && !(key in data)) return { type: "error", code: 20 };
    if (type === "read") return { value: data[key] };
    if (type === "cas" && data[key] !== from) return { type: "error", code: 22 };
    data[key] = type === "cas" ? to : value;
    return {};
}

for (const type of ["read", "write", "cas"]) {
    on(type, (_, message) => (role === "leader" ? queue.push(message) : reply(message, { type: "error", code: 11 })));
}

on("init", () => {
    if (existsSync(node.id)) ({ term, votedFor, snapshot, log } = JSON.parse(readFileSync(node.id, "utf8")));
    become("follower", null);
    tick();
});
