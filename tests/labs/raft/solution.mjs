// A key-value store on Raft, after Figure 2 of Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (2014).
// Reads go through the log like writes, so a leader that has been replaced cannot answer them.

import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { node, on, reply, rpc, show } from "./maelstrom.mjs";

const HEARTBEAT = 100;
const electionTimeout = () => 300 + Math.random() * 300;

// Persistent state. The entry at index 0 is a placeholder, so that every entry has one before it.
let term = 0;
let votedFor = null;
let log = [{ term: 0 }];

// Volatile state.
let role = "follower";
let leader = null;
let commitIndex = 0;
let lastApplied = 0;
let timer;
const data = {};

// Volatile state of a leader.
const nextIndex = {};
const matchIndex = {};
/** The requests that wait for an answer, by the index of their entry. */
const waiting = new Map();

const lastIndex = () => log.length - 1;
const isMajority = (count) => 2 * count > node.peers.length + 1;
const file = () => `${node.id}.json`;

/** The renaming is one step, so a kill cannot leave half a file. To survive a power cut, it would need an fsync, too. */
function save() {
    writeFileSync(`${file()}.new`, JSON.stringify({ term, votedFor, log }));
    renameSync(`${file()}.new`, file());
}

function showState() {
    const first = Math.max(1, log.length - 8);
    show({ role, term, votedFor, leader, log: log.slice(first), first, committed: commitIndex });
}

function become(newRole, newLeader) {
    if (newRole !== "leader") waiting.clear();
    role = newRole;
    leader = newLeader;
    showState();
}

on("init", () => {
    if (existsSync(file())) ({ term, votedFor, log } = JSON.parse(readFileSync(file(), "utf8")));
    become("follower", null);
    resetTimer();
});

// Rules for all servers.

function noteTerm(seen) {
    if (seen <= term) return;
    if (role === "leader") resetTimer();
    term = seen;
    votedFor = null;
    save();
    become("follower", null);
}

/** Sends a request. Returns its answer, or null if none comes or the term is over by then. */
async function ask(peer, request) {
    const askedIn = term;
    const answer = await rpc(peer, { ...request, term });
    if (answer.type !== `${request.type}_ok`) return null;
    noteTerm(answer.term);
    return term === askedIn && answer.term === askedIn ? answer : null;
}

function commitUpTo(index) {
    if (index <= commitIndex) return;
    commitIndex = index;
    while (lastApplied < commitIndex) {
        const answer = apply(log[++lastApplied].op);
        if (waiting.has(lastApplied)) reply(waiting.get(lastApplied), answer);
        waiting.delete(lastApplied);
    }
    showState();
}

// Elections (section 5.2).

function resetTimer() {
    clearTimeout(timer);
    timer = setTimeout(startElection, electionTimeout());
}

function startElection() {
    term++;
    votedFor = node.id;
    save();
    become("candidate", null);
    resetTimer();
    let votes = 1;
    node.peers.forEach(async (peer) => {
        const answer = await ask(peer, { type: "request_vote", lastLogIndex: lastIndex(), lastLogTerm: log.at(-1).term });
        if (answer?.granted && role === "candidate" && isMajority(++votes)) lead();
    });
}

on("request_vote", (body, message) => {
    noteTerm(body.term);
    // A committed entry is at one voter of every majority, so this keeps it in the log of every later leader (section 5.4.1).
    const lastTerm = log.at(-1).term;
    const isUpToDate = body.lastLogTerm > lastTerm || (body.lastLogTerm === lastTerm && body.lastLogIndex >= lastIndex());
    const granted = body.term === term && (votedFor === null || votedFor === message.src) && isUpToDate;
    if (granted) {
        votedFor = message.src;
        save();
        showState();
        resetTimer();
    }
    reply(message, { term, granted });
});

// Log replication (section 5.3).

function lead() {
    become("leader", node.id);
    for (const peer of node.peers) {
        nextIndex[peer] = log.length;
        matchIndex[peer] = 0;
    }
    replicate();
}

function replicate() {
    node.peers.forEach(replicateTo);
    clearTimeout(timer);
    timer = setTimeout(replicate, HEARTBEAT);
}

async function replicateTo(peer) {
    const prevLogIndex = nextIndex[peer] - 1;
    const prevLogTerm = log[prevLogIndex].term;
    const entries = log.slice(prevLogIndex + 1);
    const answer = await ask(peer, { type: "append_entries", prevLogIndex, prevLogTerm, entries, leaderCommit: commitIndex });
    if (!answer) return;
    if (answer.success) {
        matchIndex[peer] = Math.max(matchIndex[peer], prevLogIndex + entries.length);
        nextIndex[peer] = matchIndex[peer] + 1;
        advanceCommitIndex();
    } else {
        // The paper goes back by one entry. The follower's committed entries always match, which saves those rounds.
        nextIndex[peer] = answer.commitIndex + 1;
    }
}

/** Only an entry of the current term is committed by counting its copies (section 5.4.2). */
function advanceCommitIndex() {
    for (let index = lastIndex(); index > commitIndex && log[index].term === term; index--) {
        const copies = 1 + node.peers.filter((peer) => matchIndex[peer] >= index).length;
        if (isMajority(copies)) commitUpTo(index);
    }
}

on("append_entries", (body, message) => {
    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = body;
    const refuse = () => reply(message, { term, success: false, commitIndex });
    noteTerm(body.term);
    if (body.term < term) return refuse();
    if (leader !== message.src) become("follower", message.src);
    resetTimer();
    if (log[prevLogIndex]?.term !== prevLogTerm) return refuse();
    // Only a conflict shortens the log: a late message must not remove what a newer one has added.
    const firstNew = entries.findIndex((entry, i) => log[prevLogIndex + 1 + i]?.term !== entry.term);
    if (firstNew >= 0) {
        log = log.slice(0, prevLogIndex + 1 + firstNew).concat(entries.slice(firstNew));
        save();
        showState();
    }
    commitUpTo(Math.min(leaderCommit, prevLogIndex + entries.length));
    reply(message, { term, success: true });
});

// The store.

function apply({ type, key, value, from, to }) {
    if (type !== "write" && !(key in data)) return { type: "error", code: 20 };
    if (type === "read") return { value: data[key] };
    if (type === "cas" && data[key] !== from) return { type: "error", code: 22 };
    data[key] = type === "cas" ? to : value;
    return {};
}

async function serve({ msg_id, ...request }, message) {
    if (role === "leader") {
        log.push({ term, op: request });
        save();
        waiting.set(lastIndex(), message);
        showState();
        replicate();
    } else if (leader === null) {
        reply(message, { type: "error", code: 11, text: "no leader is known" });
    } else {
        // A timeout stays error 0: the leader may have taken the request.
        reply(message, { ...(await rpc(leader, request, 800)), in_reply_to: msg_id });
    }
}

for (const type of ["read", "write", "cas"]) on(type, serve);
