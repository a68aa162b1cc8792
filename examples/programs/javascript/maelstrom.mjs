// What every node needs: it reads a message from each line of standard input, and writes one to each line of standard output.

import { createInterface } from "node:readline";

/** This node's name and those of the others. They are known once `init` has come. */
export const node = { id: "", peers: [] };

/** By the type of a message. */
const handlers = new Map();
/** What waits for an answer, by the number of its request. */
const waiting = new Map();
/** The latest such number. A late answer from before a restart must fit no request, even if the clock has hardly moved. */
let requests = Date.now() + process.pid * 1e6;

/** Calls `handler(body, message)` for every message of a type. It may be an async function. */
export function on(type, handler) {
  handlers.set(type, handler);
}

/** Sends a message, which may get lost. */
export function send(dest, body) {
  console.log(JSON.stringify({ src: node.id, dest, body }));
}

/** Answers a message. The answer's type is the message's with `_ok`, unless the body has one. */
export function reply(message, body = {}) {
  send(message.src, { type: `${message.body.type}_ok`, in_reply_to: message.body.msg_id, ...body });
}

/** Sends a request, and resolves with the body of its answer. If none comes in time, that is an error with the code 0. */
export function rpc(dest, body, milliseconds = 1000) {
  const number = ++requests;
  send(dest, { ...body, msg_id: number });
  return new Promise((resolve) => {
    const giveUp = () => end({ type: "error", code: 0, text: "no answer in time" });
    // A service always answers. After a pause, its answer is there and only needs a moment to be read.
    const expire = /^n\d/.test(dest) ? giveUp : () => (timer = setTimeout(giveUp, 1));
    let timer = setTimeout(expire, milliseconds);
    const end = (answer) => {
      clearTimeout(timer);
      waiting.delete(number);
      resolve(answer);
    };
    waiting.set(number, end);
  });
}

/** Shows an object's fields on this node's card in Netsplit. */
export function show(state) {
  console.error(`netsplit:state ${JSON.stringify(state)}`);
}

createInterface({ input: process.stdin }).on("line", (line) => {
  const message = JSON.parse(line);
  const { body } = message;
  if (body.in_reply_to !== undefined) return waiting.get(body.in_reply_to)?.(body);
  if (body.type === "init") {
    node.id = body.node_id;
    node.peers = body.node_ids.filter((id) => id !== node.id);
    reply(message);
  } else if (!handlers.has(body.type)) {
    throw new Error(`no handler for ${body.type}`);
  }
  handlers.get(body.type)?.(body, message);
});
