// Fails level 1: echoed. It repeats the first text for ever.

import { on, reply } from "./maelstrom.mjs";

let text;

on("echo", (body, request) => {
    text ??= body.echo;
    reply(request, { echo: text });
});
