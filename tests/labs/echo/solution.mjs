// Answers each request with its own text.

import { on, reply, show } from "./maelstrom.mjs";

on("echo", (body, request) => {
    reply(request, { echo: body.echo });
    show({ asked: body.echo });
});
