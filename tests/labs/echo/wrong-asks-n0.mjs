// Fails level 3: available. It needs n0 for every answer.

import { node, on, reply, rpc } from "./maelstrom.mjs";

on("echo", async ({ echo }, request) => {
    if (node.id === "n0") return reply(request, { echo });
    const answer = await rpc("n0", { type: "echo", echo });
    if (answer.type === "echo_ok") reply(request, { echo: answer.echo });
});
