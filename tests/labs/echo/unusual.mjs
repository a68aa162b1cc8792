// Without the library: an answer is the request itself, with its addresses swapped and another type.

import { createInterface } from "node:readline";

createInterface({ input: process.stdin }).on("line", (line) => {
    const { src, dest, body } = JSON.parse(line);
    const answer = { ...body, type: `${body.type}_ok`, in_reply_to: body.msg_id };
    console.log(JSON.stringify({ src: dest, dest: src, body: answer }));
});
