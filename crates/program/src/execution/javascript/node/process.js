// `process`, and what the event loop needs of it.

const system = require("./system.js");
const EventEmitter = require("./events.js");
const { stdin } = require("./input.js");

/** What `nextTick` has queued. @type {(() => void)[]} */
const ticks = [];

/** @type {(callback: Function, ...args: unknown[]) => void} */
const nextTick = (callback, ...args) => void ticks.push(() => callback(...args));

const output = (/** @type {number} */ fd) =>
  Object.assign(new EventEmitter(), {
    fd,
    /** @param {string | Uint8Array} data @param {unknown[]} rest */
    write(data, ...rest) {
      system.write(fd, data);
      for (const done of rest) if (typeof done === "function") nextTick(done);
      return true;
    },
  });

const nanoseconds = () => Math.round(performance.now() * 1e6);
const hrtime = ([seconds, rest] = [0, 0]) => {
  const since = nanoseconds() - seconds * 1e9 - rest;
  return [Math.floor(since / 1e9), since % 1e9];
};

const process = Object.assign(new EventEmitter(), {
  stdin,
  stdout: output(1),
  stderr: output(2),
  argv: ["node"],
  env: {},
  // Real processes have different ones, and some nodes make identifiers of them.
  pid: 2 + (system.fillRandom(new Uint32Array(1))[0] % 4_000_000),
  platform: "linux",
  nextTick,
  hrtime: Object.assign(hrtime, { bigint: () => BigInt(nanoseconds()) }),
  uptime: () => performance.now() / 1e3,
  cwd: () => "/",
  exit: (code = 0) => system.exit(code),
});

module.exports = {
  process,
  hasTicks: () => ticks.length > 0,
  runTicks() {
    while (ticks.length > 0) ticks.shift()?.();
  },
};
