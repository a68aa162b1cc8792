// Fails level 4: convergent. A killed node forgets the additions that it has not shared.

import { node, on, reply, send } from "./maelstrom.mjs";

/** For each node, the sums of its positive and of its negative deltas. Both only grow. */
const table = {};

const entry = (name) => (table[name] ??= { up: 0, down: 0 });
const value = () => Object.values(table).reduce((sum, { up, down }) => sum + up - down, 0);

on("add", ({ delta }, request) => {
    if (delta > 0) entry(node.id).up += delta;
    else entry(node.id).down -= delta;
    reply(request);
});

on("read", (body, request) => reply(request, { value: value() }));

on("share", (body) => {
    for (const [name, { up, down }] of Object.entries(body.table)) {
        const mine = entry(name);
        mine.up = Math.max(mine.up, up);
        mine.down = Math.max(mine.down, down);
    }
});

setInterval(() => {
    for (const name of node.peers) send(name, { type: "share", table });
}, 500);
