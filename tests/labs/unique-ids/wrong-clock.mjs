// Fails level 2: unique. A node gets two requests in one millisecond.

import { node, on, reply } from "./maelstrom.mjs";

on("generate", (body, request) => reply(request, { id: `${node.id}-${Date.now()}` }));
