// Fails level 2: convergent. After a negative delta, the larger total is the older one.

import { node, on, reply, send } from "./maelstrom.mjs";

const totals = {};

on("add", ({ delta }, request) => {
    totals[node.id] = (totals[node.id] ?? 0) + delta;
    reply(request);
});

on("read", (body, request) => reply(request, { value: Object.values(totals).reduce((sum, total) => sum + total, 0) }));

on("share", ({ total }, { src }) => {
    totals[src] = Math.max(totals[src] ?? 0, total);
});

setInterval(() => {
    for (const name of node.peers) send(name, { type: "share", total: totals[node.id] ?? 0 });
}, 500);
