// No log: the leader sends all its data, with a version, and answers a request once a majority has stored the version after it.
// As in Paxos, the terms belong to the nodes in turn, and a new leader takes the newest data that a majority reports.

import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { node, on, reply, rpc, send, show } from "./maelstrom.mjs";

const TICK = 150;

let all = [];
let term = 0;
/** The data, with the term that wrote it and a version within that term. */
let copy = { term: 0, version: 0, data: {} };
let role = "follower";
let leader = null;
let deadline = 0;
/** By node: for a candidate the copy that it reported, for a leader the version that it has stored. */
let heard = {};
let waiting = [];

const isNewer = (a, b) => a.term > b.term || (a.term === b.term && a.version > b.version);
const isMajorityWithMe = (others) => 2 * (others.length + 1) > all.length;
const wait = () => (deadline = Date.now() + 500 + Math.random() * 500);
const toAll = (body) => node.peers.forEach((peer) => send(peer, { ...body, term }));

function save() {
    writeFileSync(`${node.id}.new`, JSON.stringify({ term, copy }));
    renameSync(`${node.id}.new`, `${node.id}.json`);
}

function become(newRole, newLeader) {
    [role, leader, heard, waiting] = [newRole, newLeader, {}, []];
    save();
    wait();
    show({ role, term, leader });
}

function tick() {
    if (role === "leader") return toAll({ type: "store", copy });
    if (Date.now() >= deadline) {
        do term++;
        while (all[term % all.length] !== node.id);
        become("candidate", null);
    }
    if (role === "candidate") toAll({ type: "prepare" });
}

function onCurrent(type, handler) {
    on(type, (body, { src }) => {
        if (body.term > term) {
            term = body.term;
            become("follower", null);
        }
        if (body.term === term) handler(body, src);
        else send(src, { type: "later_term", term });
    });
}

onCurrent("later_term", () => {});
onCurrent("prepare", (_, src) => send(src, { type: "promise", term, copy }));

onCurrent("promise", (body, src) => {
    if (role !== "candidate") return;
    heard[src] = body.copy;
    if (!isMajorityWithMe(Object.keys(heard))) return;
    const { data } = Object.values(heard).reduce((newest, other) => (isNewer(other, newest) ? other : newest), copy);
    copy = { term, version: 0, data };
    become("leader", node.id);
    toAll({ type: "store", copy });
});

onCurrent("store", (body, src) => {
    if (leader !== src) become("follower", src);
    wait();
    if (isNewer(body.copy, copy)) {
        copy = body.copy;
        save();
    }
    send(src, { type: "stored", term, version: copy.version });
});

onCurrent("stored", ({ version }, src) => {
    if (role !== "leader") return;
    heard[src] = Math.max(heard[src] ?? 0, version);
    while (waiting.length > 0 && isMajorityWithMe(node.peers.filter((peer) => heard[peer] >= waiting[0].version))) {
        const { message, answer } = waiting.shift();
        reply(message, answer);
    }
});

function apply(data, { type, key, value, from, to }) {
    if (type !== "write" && !(key in data)) return { type: "error", code: 20 };
    if (type === "read") return { value: data[key] };
    if (type === "cas" && data[key] !== from) return { type: "error", code: 22 };
    data[key] = type === "cas" ? to : value;
    return {};
}

async function serve(body, message) {
    if (leader === null) return reply(message, { type: "error", code: 11 });
    if (role !== "leader") return reply(message, { ...(await rpc(leader, body, 800)), in_reply_to: body.msg_id });
    waiting.push({ message, answer: apply(copy.data, body), version: ++copy.version });
    save();
    toAll({ type: "store", copy });
}

for (const type of ["read", "write", "cas"]) on(type, serve);

on("init", ({ node_ids }) => {
    all = node_ids;
    if (existsSync(`${node.id}.json`)) ({ term, copy } = JSON.parse(readFileSync(`${node.id}.json`, "utf8")));
    become("follower", null);
    setInterval(tick, TICK);
});
