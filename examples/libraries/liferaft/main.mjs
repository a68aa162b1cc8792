// A node for the workload lin-kv on liferaft, with liferaft's own log. Every request goes through that log, reads too.
// The log is in memory, so test this node without crashes.

import Raft from "@markwylde/liferaft";
import Log from "@markwylde/liferaft/log.js";
import memdown from "memdown";
import { node, on, reply, send, show } from "../../programs/javascript/maelstrom.mjs";
import { onReliable, sendReliably } from "./transport.mjs";

const PACKET_TYPES = ["vote", "voted", "append", "append ack", "append fail", "error"];
const UNAVAILABLE = { type: "error", code: 11 };
const NO_SUCH_KEY = { type: "error", code: 20 };
const OTHER_VALUE = { type: "error", code: 22 };

/** liferaft makes one of these for each peer, and writes to that. */
class Server extends Raft {
  write(packet) {
    sendReliably(this.address, packet);
  }
}

let raft;
const data = {};
/** The requests that were applied. One may be forwarded or committed twice. */
const applied = new Set();

on("init", () => {
  raft = new Server(node.id, { Log, adapter: memdown, heartbeat: 150, "election min": 500, "election max": 1000 });
  for (const peer of node.peers) raft.join(peer);
  raft.on("commit", apply);
  for (const event of ["commit", "state change", "term change"]) raft.on(event, showState);
  showState();
});
for (const type of ["read", "write", "cas"]) on(type, submit);
for (const type of PACKET_TYPES) onReliable(type, receive);

on("forward", ({ request }) => {
  if (raft.state === Raft.LEADER) raft.command(request);
});

function submit(_, request) {
  if (raft.state === Raft.LEADER) raft.command(request);
  else if (node.peers.includes(raft.leader)) send(raft.leader, { type: "forward", request });
  else reply(request, UNAVAILABLE);
}

function receive(packet, sender) {
  raft.emit("data", packet, async (answer) => {
    // liferaft expects no answer to an answer, and gives some of its own as promises.
    if (answer && !packet.isAnswer) sendReliably(sender, { ...(await answer), isAnswer: true });
  });
}

/** Every node applies a committed request, and the one that the client has asked answers. */
function apply(request) {
  const id = `${request.src} ${request.body.msg_id}`;
  if (applied.has(id)) return;
  applied.add(id);
  const answer = execute(request.body);
  if (request.dest === node.id) reply(request, answer);
}

function execute({ type, key, value, from, to }) {
  if (type !== "write" && !(key in data)) return NO_SUCH_KEY;
  if (type === "read") return { value: data[key] };
  if (type === "cas" && data[key] !== from) return OTHER_VALUE;
  data[key] = type === "cas" ? to : value;
  return {};
}

function showState() {
  show({ role: Raft.states[raft.state].toLowerCase(), term: raft.term, committed: raft.log.committedIndex, data });
}
