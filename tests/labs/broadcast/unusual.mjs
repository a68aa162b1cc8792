// Without the library, and nobody passes a value on: a read asks all other nodes for the values of their own clients.

import { createInterface } from "node:readline";

const own = [];
/** The reads that wait for other nodes, by a number. */
const reads = new Map();
let readCount = 0;
let peers = [];

createInterface({ input: process.stdin }).on("line", (line) => {
    const { src, dest, body } = JSON.parse(line);
    const send = (to, body) => console.log(JSON.stringify({ src: dest, dest: to, body }));
    const reply = (fields) => send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields });
    switch (body.type) {
        case "init":
            peers = body.node_ids.filter((name) => name !== dest);
            return reply();
        case "topology":
            return reply();
        case "broadcast":
            own.push(body.message);
            return reply();
        case "read":
            reads.set(++readCount, { reply, missing: new Set(peers), messages: [...own] });
            return peers.forEach((name) => send(name, { type: "ask", read: readCount }));
        case "ask":
            return send(src, { type: "tell", read: body.read, values: own });
        case "tell": {
            const read = reads.get(body.read);
            if (!read?.missing.delete(src)) return;
            read.messages.push(...body.values);
            if (read.missing.size > 0) return;
            reads.delete(body.read);
            read.reply({ messages: read.messages });
        }
    }
});
