// The globals that Node.js has beside those of the language.

const system = require("./system.js");
const { process } = require("./process.js");
const { lacking } = require("./lacking.js");
const { setTimeout, setInterval, setImmediate, clear } = require("./timers.js");

const printer =
  (/** @type {number} */ fd) =>
  (/** @type {unknown[]} */ ...values) => {
    const isText = values.length === 1 && typeof values[0] === "string";
    system.write(fd, `${isText ? values[0] : require("./inspect.js").format(...values)}\n`);
  };
const [out, error] = [printer(1), printer(2)];
const assert = (/** @type {unknown} */ holds, /** @type {unknown[]} */ ...values) => holds || error("Assertion failed:", ...values);
const console = lacking("console", { log: out, info: out, debug: out, dir: out, warn: error, error, trace: error, assert });

// QuickJS seeds its own generator from the clock, so nodes could draw the same numbers. This is sfc32 (Doty-Humphrey).
let [a, b, c, counter] = system.fillRandom(new Int32Array(4));
function next() {
  const result = (a + b + counter) | 0;
  counter = (counter + 1) | 0;
  a = b ^ (b >>> 9);
  b = (c + (c << 3)) | 0;
  c = (((c << 21) | (c >>> 11)) + result) | 0;
  return result >>> 0;
}
Math.random = () => ((next() >>> 5) * 2 ** 26 + (next() >>> 6)) / 2 ** 53;

/** @param {any} value @param {Map<unknown, unknown>} copies @returns {any} */
function clone(value, copies) {
  if (typeof value === "function") throw new TypeError("a function cannot be cloned");
  if (typeof value !== "object" || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  const Kind = [Date, RegExp].find((Kind) => value instanceof Kind);
  if (Kind || ArrayBuffer.isView(value)) return new (Kind ?? /** @type {any} */ (value).constructor)(value);
  /** @type {any} */
  const copy = value instanceof Map ? new Map() : value instanceof Set ? new Set() : Array.isArray(value) ? [] : {};
  copies.set(value, copy);
  if (value instanceof Map) value.forEach((item, key) => copy.set(clone(key, copies), clone(item, copies)));
  else if (value instanceof Set) value.forEach((item) => copy.add(clone(item, copies)));
  else for (const key of Object.keys(value)) copy[key] = clone(value[key], copies);
  return copy;
}

Object.assign(globalThis, {
  global: globalThis,
  process,
  console,
  setTimeout,
  setInterval,
  setImmediate,
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
  structuredClone: (/** @type {unknown} */ value) => clone(value, new Map()),
});

/** A global that is loaded when it is first used: every file makes each start of a node slower. @param {string} name @param {() => unknown} load */
function lazy(name, load) {
  const set = (/** @type {unknown} */ value) => Object.defineProperty(globalThis, name, { value, writable: true, configurable: true });
  Object.defineProperty(globalThis, name, { get: () => /** @type {any} */ (set(load()))[name], set, configurable: true });
}
lazy("crypto", () => lacking("crypto", require("./crypto.js")));
for (const name of /** @type {const} */ (["Buffer", "TextEncoder", "TextDecoder"])) lazy(name, () => require("./buffer.js")[name]);
for (const name of ["fetch", "WebSocket", "URL", "AbortController", "EventTarget"]) lazy(name, () => lacking("", {})[name]);
