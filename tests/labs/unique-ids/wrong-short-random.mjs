// Fails level 2: unique. Among a thousand random numbers of five digits, two are usually equal.

import { on, reply } from "./maelstrom.mjs";

on("generate", (body, request) => reply(request, { id: Math.floor(Math.random() * 100_000) }));
