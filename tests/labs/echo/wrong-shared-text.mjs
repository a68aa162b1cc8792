// Fails level 2: echoed. It answers later, when another request has replaced the text.

import { on, reply } from "./maelstrom.mjs";

let text;

on("echo", (body, request) => {
    text = body.echo;
    setTimeout(() => reply(request, { echo: text }), 20);
});
