// Fails level 4: unique. It counts from 1 again after a kill.

import { node, on, reply } from "./maelstrom.mjs";

let count = 0;

on("generate", (body, request) => reply(request, { id: `${node.id}-${++count}` }));
