// Raft's election (Ongaro, Ousterhout 2014, section 5.2). A node has one vote in each term, and two majorities share a
// node. So a term has at most one leader.

import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { node, on, reply, send, show } from "./maelstrom.mjs";

const HEARTBEAT = 100;
const electionTimeout = () => 300 + Math.random() * 300;

// On disk.
let term = 0;
let votedFor = null;

let role = "follower";
let leader = null;
let votes = new Set();
let timer;

const file = () => `${node.id}.json`;
const showState = () => show({ role, term, votedFor, leader });

/** The renaming is one step, so a kill cannot leave half a file. */
function save() {
    writeFileSync(`${file()}.new`, JSON.stringify({ term, votedFor }));
    renameSync(`${file()}.new`, file());
}

function become(newRole, newLeader) {
    role = newRole;
    leader = newLeader;
    showState();
}

function resetTimer() {
    clearTimeout(timer);
    timer = setTimeout(startElection, electionTimeout());
}

function startElection() {
    term++;
    votedFor = node.id;
    save();
    votes = new Set([node.id]);
    become("candidate", null);
    resetTimer();
    for (const peer of node.peers) send(peer, { type: "request_vote", term });
}

function sendHeartbeats() {
    for (const peer of node.peers) send(peer, { type: "heartbeat", term });
    clearTimeout(timer);
    timer = setTimeout(sendHeartbeats, HEARTBEAT);
}

/** Handles the messages of the current term. A later term becomes the current one first. */
function onCurrent(type, handler) {
    on(type, (body, message) => {
        if (body.term > term) {
            if (role === "leader") resetTimer();
            term = body.term;
            votedFor = null;
            save();
            become("follower", null);
        }
        if (body.term === term) handler(message.src);
        // Without this, a leader would ignore a node with a later term until that node's next election.
        else send(message.src, { type: "later_term", term });
    });
}

onCurrent("later_term", () => {});

onCurrent("request_vote", (candidate) => {
    if (votedFor !== null && votedFor !== candidate) return;
    votedFor = candidate;
    save();
    showState();
    resetTimer();
    send(candidate, { type: "vote", term });
});

onCurrent("vote", (voter) => {
    if (role !== "candidate") return;
    votes.add(voter);
    if (2 * votes.size <= node.peers.length + 1) return;
    become("leader", node.id);
    sendHeartbeats();
});

onCurrent("heartbeat", (sender) => {
    become("follower", sender);
    resetTimer();
});

on("init", () => {
    if (existsSync(file())) ({ term, votedFor } = JSON.parse(readFileSync(file(), "utf8")));
    become("follower", null);
    resetTimer();
});

on("echo", ({ echo }, message) => reply(message, { echo }));
