// The objects of Node.js that a simulated node has, wholly or in part. This file runs in both.

const fs = require("fs");

const MODULES = `assert assert/strict buffer console crypto events fs fs/promises module os path path/posix perf_hooks process readline
  readline/promises stream stream/promises string_decoder timers timers/promises tty url util util/types`;

module.exports = async () => {
  const [handle, controller] = [await fs.promises.open(__filename), new AbortController()];
  await handle.close();
  const event = await new Promise((resolve) => ((controller.signal.onabort = resolve), controller.abort()));
  const input = Object.assign(new (require("events"))(), { resume() {} });
  return {
    ...Object.fromEntries(MODULES.split(/\s+/).map((name) => [name, require(name)])),
    ...{ globalThis, performance, require, Buffer, RegExp, URL },
    "AbortSignal.prototype": controller.signal,
    "Buffer.prototype": Buffer.alloc(0),
    "CommonJS module": module,
    "Event.prototype": event,
    FileHandle: handle,
    "TextEncoder.prototype": new TextEncoder(),
    "URL.prototype": new URL("file:///"),
    "crypto.Hash": require("crypto").createHash("md5"),
    "crypto.webcrypto": crypto,
    "fs.Dirent": fs.readdirSync(__dirname, { withFileTypes: true })[0],
    "fs.Stats": fs.statSync(__filename),
    "fs.WriteStream": fs.createWriteStream("", { fd: 2 }),
    "fs.constants": fs.constants,
    "process.stdin": process.stdin,
    "process.stdout": process.stdout,
    "readline.Interface": require("readline").createInterface({ input }),
  };
};
