// A node for tests of real processes. Its first argument names one of the `behaviours`.
// It reads and writes without streams, because those would read ahead, and buffer without end.

import { readFileSync, readSync, writeFileSync, writeSync } from "node:fs";

const [behaviour, path] = process.argv.slice(2);

/** The next message. It exits at the end of its input. */
function read() {
  const byte = Buffer.alloc(1);
  const line = [];
  while (byte[0] !== 10) {
    if (readSync(0, byte) === 0) process.exit(0);
    line.push(byte[0]);
  }
  return JSON.parse(Buffer.from(line).toString());
}

const print = (text) => writeFileSync(1, text);
const log = (line) => writeSync(2, `${line}\n`);
const send = (src, dest, body) => print(`${JSON.stringify({ src, dest, body })}\n`);
const reply = ({ src, dest, body }, answer) => send(dest, src, { ...answer, in_reply_to: body.msg_id });
const answerInit = () => reply(read(), { type: "init_ok" });
const sleep = (milliseconds) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds);
/** Longer than any test, but not for ever, should nobody end the process. */
const hang = () => sleep(900_000);

const behaviours = {
  exits() {
    answerInit();
    log("out of luck");
    process.exit(3);
  },
  rubbish() {
    print("hello \x1b[31m\n");
    hang();
  },
  "blank-lines"() {
    answerInit();
    for (;;) print("\n".repeat(4096));
  },
  "endless-line"() {
    answerInit();
    for (;;) print(Buffer.alloc(65536));
  },
  mute: hang,
  "mute-after-restart"() {
    if (readFileSync(path).length > 0) hang();
    writeFileSync(path, "started");
    behaviours.ignores();
  },
  hangs() {
    answerInit();
    hang();
  },
  ignores() {
    answerInit();
    for (;;) read();
  },
  deaf() {
    answerInit();
    for (let sent = 0; sent < 3000; sent++) send("n0", "n0", { type: "fills-the-pipe" });
    hang();
  },
  // It answers `init` late, and then tells what it is sent next. It refuses requests, so that no client waits long.
  "slow-to-start"() {
    sleep(100);
    answerInit();
    const second = read();
    if (second.body.type !== "topology") log("overtaken");
    reply(second, { type: "topology_ok" });
    let request = read();
    log(`then ${request.body.type}`);
    for (;;) {
      reply(request, { type: "error", code: 11 });
      request = read();
    }
  },
};

behaviours[behaviour]();
