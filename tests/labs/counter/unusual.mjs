// No merging of sums: a node keeps a journal of its own deltas, and asks the others for the rest of theirs.

import fs from "node:fs";
import { node, on, reply, send } from "./maelstrom.mjs";

const journals = {};

const file = () => `${node.id}.journal`;

on("init", (body) => {
    for (const name of body.node_ids) journals[name] = [];
    if (fs.existsSync(file())) journals[node.id] = fs.readFileSync(file(), "utf8").split("\n").filter(Boolean).map(Number);
});

on("add", ({ delta }, request) => {
    fs.appendFileSync(file(), `${delta}\n`);
    journals[node.id].push(delta);
    reply(request);
});

on("read", (body, request) => {
    reply(request, { value: Object.values(journals).flat().reduce((sum, delta) => sum + delta, 0) });
});

on("pull", ({ from }, { src }) => send(src, { type: "rest", from, deltas: journals[node.id].slice(from) }));

on("rest", ({ from, deltas }, { src }) => deltas.forEach((delta, index) => (journals[src][from + index] = delta)));

setInterval(() => {
    for (const name of node.peers) send(name, { type: "pull", from: journals[name].length });
}, 1000);
