// The modules of Node.js that a node can load, by their names.

const { lacking } = require("./lacking.js");

/** A path without `.`, and with `..` only at its beginning. `bundle.rs` does the same. @param {string} path */
function normalize(path) {
  const parts = [];
  for (const part of path.split("/")) {
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "." && part !== "") parts.push(part);
  }
  return (path.startsWith("/") ? "/" : "") + parts.join("/") || ".";
}

const path = {
  sep: "/",
  normalize,
  join: (/** @type {string[]} */ ...parts) => normalize(parts.filter(Boolean).join("/")),
  dirname: (/** @type {string} */ whole) => normalize(`${whole}/..`),
  basename: (/** @type {string} */ whole) => whole.slice(whole.lastIndexOf("/") + 1),
};

const { setTimeout, setInterval, setImmediate, clear } = require("./timers.js");
const readline = () => ({ createInterface: require("./input.js").createInterface });
const assert = () => require("./assert.js").assert;

const sleep = (/** @type {number} */ delay, /** @type {unknown} */ value) => new Promise((done) => setTimeout(done, delay, value));

/** @type {(work: Function) => Function} */
const promisify = (work) =>
  work === setTimeout
    ? sleep
    : (/** @type {unknown[]} */ ...args) =>
        new Promise((resolve, reject) => {
          work(...args, (/** @type {unknown} */ error, /** @type {unknown} */ value) => (error ? reject(error) : resolve(value)));
        });

/** @type {Record<string, () => object>} */
const BUILTINS = {
  assert,
  "assert/strict": assert,
  buffer: () => ({ Buffer: require("./buffer.js").Buffer }),
  crypto: () => require("./crypto.js"),
  events: () => require("./events.js"),
  fs: () => require("./fs.js"),
  os: () => ({ EOL: "\n", tmpdir: () => "/tmp" }),
  path: () => path,
  perf_hooks: () => ({ performance }),
  process: () => require("./process.js").process,
  readline,
  "readline/promises": readline,
  timers: () => ({ setTimeout, setInterval, setImmediate, clearTimeout: clear, clearInterval: clear, clearImmediate: clear }),
  "timers/promises": () => ({
    setTimeout: sleep,
    setImmediate: (/** @type {unknown} */ value) => new Promise((done) => setImmediate(done, value)),
  }),
  util: () => ({ ...require("./inspect.js"), isDeepStrictEqual: require("./assert.js").isDeepStrictEqual, promisify }),
};

module.exports = {
  path,
  names: Object.keys(BUILTINS),
  /** A proxy has no private fields, so an emitter or a class stays what it is. @param {string} name */
  load: (name) => (["events", "process"].includes(name) ? BUILTINS[name]() : lacking(name, BUILTINS[name]())),
};
