// Fails level 1: available. It never answers.

import { on } from "./maelstrom.mjs";

on("echo", () => {});
