// Fails level 3: available. Only n0 counts, and the others wait for it through a partition.

import { node, on, reply, rpc } from "./maelstrom.mjs";

let count = 0;

on("generate", async (body, request) => {
    if (node.id === "n0") return reply(request, { id: ++count });
    let answer;
    do {
        answer = await rpc("n0", { type: "generate" }, 500);
    } while (answer.type === "error");
    reply(request, { id: answer.id });
});
