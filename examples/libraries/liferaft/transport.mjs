// liferaft requires a transport that resends what is lost. This one delivers each message once and in order, as TCP does.

import { on, reply, rpc } from "../../programs/javascript/maelstrom.mjs";

const RESEND_MILLISECONDS = 300;

/** By peer: how many messages were sent and received, and a promise that all sent ones are confirmed. */
const links = {};
const linkTo = (peer) => (links[peer] ??= { sent: 0, received: 0, confirmed: Promise.resolve() });

/** Sends a body once all earlier ones to that peer are confirmed, and repeats it until it is confirmed too. */
export function sendReliably(peer, body) {
  const link = linkTo(peer);
  const numbered = { ...body, sequence: ++link.sent };
  link.confirmed = link.confirmed.then(async () => {
    let answer;
    do {
      answer = await rpc(peer, numbered, RESEND_MILLISECONDS);
    } while (answer.type !== "received");
  });
}

/** Calls `handler(body, sender)` once for each such body of a type. */
export function onReliable(type, handler) {
  on(type, (body, message) => {
    reply(message, { type: "received" });
    const link = linkTo(message.src);
    if (body.sequence <= link.received) return;
    link.received = body.sequence;
    handler(body, message.src);
  });
}
