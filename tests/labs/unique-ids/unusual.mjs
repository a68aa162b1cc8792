// Keeps no state: with 122 random bits, a collision is too unlikely to matter.

import { randomUUID } from "node:crypto";
import { on, reply } from "./maelstrom.mjs";

on("generate", (body, request) => reply(request, { id: randomUUID() }));
