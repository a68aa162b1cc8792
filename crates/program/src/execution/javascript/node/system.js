// The functions of `host`, and with them WASI's streams, files and waiting. Numbers are those of WASI preview 1.

const [EVALUATE, RUN_JOBS, LISTEN, ENCODE, DECODE, ADDRESS, CLOSE, READ, WRITE, DIRECTORY, OPEN, RENAME, UNLINK, POLL, RANDOM, EXIT] =
  Array(16).keys();

/** @type {Record<number, string>} */
const ERRORS = { 8: "EBADF", 20: "EEXIST", 31: "EISDIR", 44: "ENOENT", 54: "ENOTDIR", 55: "ENOTEMPTY" };

/** Room for the arguments and results of a call: a buffer's address and length, a result, two subscriptions and two events. */
const words = new Uint32Array(44);
const [BUFFER, RESULT, SUBSCRIPTIONS, EVENTS] = [0, 2, 4, 28];
const base = host(ADDRESS, words.buffer);
const at = (/** @type {number} */ word) => base + 4 * word;
const address = (/** @type {Uint8Array} */ bytes) => host(ADDRESS, bytes.buffer) + bytes.byteOffset;

/** @type {(text: string) => Uint8Array} */
const encode = (text) => host(ENCODE, text);
/** @type {(bytes: Uint8Array) => string} */
const decode = (bytes) => (bytes.length === 0 ? "" : host(DECODE, address(bytes), bytes.length));

/** Throws an error number as Node.js would. @param {number} errno @param {unknown} subject */
function check(errno, subject) {
  const code = ERRORS[errno] ?? "EINVAL";
  if (errno !== 0) throw Object.assign(new Error(`${code}: ${subject}`), { code });
}

/** Reads or writes, and returns the number of bytes. @param {number} call @param {number} fd @param {Uint8Array} bytes */
function transfer(call, fd, bytes) {
  words[BUFFER] = address(bytes);
  words[BUFFER + 1] = bytes.length;
  check(host(call, fd, at(BUFFER), at(RESULT)), `descriptor ${fd}`);
  return words[RESULT];
}

/** @param {number} call @param {string[]} paths @param {number[]} rest */
function withPaths(call, paths, ...rest) {
  const encoded = paths.map((path) => encode(String(path)));
  check(host(call, ...encoded.flatMap((bytes) => [address(bytes), bytes.length]), ...rest), paths[0]);
}

module.exports = {
  encode,
  decode,
  /** @type {(source: string, name: string, isModule?: boolean) => any} */
  evaluate: (source, name, isModule) => host(EVALUATE, source, name, isModule ? 1 : 0),
  /** Runs what waits for promises, until nothing does. */
  runJobs: () => host(RUN_JOBS),
  /** @param {{ rejected: Function, handled: Function, resolve: Function, load: Function }} listeners */
  listen({ rejected, handled, resolve, load }) {
    const all = [rejected, handled, resolve, load];
    host(LISTEN, (/** @type {number} */ event, /** @type {unknown[]} */ ...args) => all[event](...args));
  },
  /** @type {(code: number) => never} */
  exit: (code) => /** @type {never} */ (host(EXIT, code & 255)),
  /** @type {<T extends ArrayBufferView>(bytes: T) => T} */
  fillRandom: (bytes) => (host(RANDOM, address(/** @type {any} */ (bytes)), bytes.byteLength), bytes),

  /** @type {(fd: number, data: string | Uint8Array) => number} */
  write: (fd, data) => transfer(WRITE, fd, data instanceof Uint8Array ? data : encode(String(data))),
  /** @type {(fd: number, into: Uint8Array) => number} */
  read: (fd, into) => transfer(READ, fd, into),
  /** Opens a file with Node.js's flags, such as `r` or `a+`. @param {string} path @param {string} flags */
  open(path, flags) {
    const has = (/** @type {string} */ letter) => Number(flags.includes(letter));
    const how = has("w") | has("a") | (has("x") << 2) | (has("w") << 3); // create, exclusive, truncate
    const rights = ((has("r") | has("+")) << 1) | ((has("w") | has("a") | has("+")) << 6); // read, write
    withPaths(OPEN, [path], how, rights, has("a"), at(RESULT));
    return words[RESULT];
  },
  close: (/** @type {number} */ fd) => check(host(CLOSE, fd), `descriptor ${fd}`),
  makeDirectory: (/** @type {string} */ path) => withPaths(DIRECTORY, [path]),
  rename: (/** @type {string} */ from, /** @type {string} */ to) => withPaths(RENAME, [from, to]),
  unlink: (/** @type {string} */ path) => withPaths(UNLINK, [path]),

  /**
   * Waits for input, for so many milliseconds, or for whichever comes first. Returns the number of bytes that can be read.
   * @param {boolean} forInput @param {number} milliseconds
   */
  wait(forInput, milliseconds) {
    const input = SUBSCRIPTIONS;
    const clock = SUBSCRIPTIONS + 12;
    const nanoseconds = Math.ceil(milliseconds * 1e6);
    words[input + 2] = 1; // Reading from descriptor 0.
    words[clock + 4] = 1; // The monotonic clock.
    words[clock + 6] = nanoseconds;
    words[clock + 7] = nanoseconds / 0x1_0000_0000;
    const count = (forInput ? 1 : 0) + (milliseconds < Infinity ? 1 : 0);
    host(POLL, at(forInput ? input : clock), at(EVENTS), count, at(RESULT));
    return words[EVENTS + 4]; // Input comes first, and a clock has 0 here.
  },
};
