// The synchronous part of `node:fs`, on the node's simulated disk. Every write is durable at once.

const system = require("./system.js");
const { Buffer } = require("./buffer.js");

const CHUNK_BYTES = 1 << 16;

/** @typedef {string | number} File A path, or a descriptor. */
/** @typedef {string | { encoding?: string, flag?: string } | undefined} Options */

/** @template T @param {File} file @param {Options} options @param {string} flags @param {(fd: number) => T} use */
function using(file, options, flags, use) {
  if (typeof file === "number") return use(file);
  const fd = system.open(file, (typeof options === "object" && options?.flag) || flags);
  try {
    return use(fd);
  } finally {
    system.close(fd);
  }
}

/** Whether `work` has succeeded. Other errors than this one are thrown. @param {string} code @param {() => unknown} work */
function unless(code, work) {
  try {
    work();
    return true;
  } catch (error) {
    if (/** @type {any} */ (error).code !== code) throw error;
    return false;
  }
}

/** @type {(flags: string) => (file: File, data: string | Uint8Array, options?: Options) => void} */
const writer = (flags) => (file, data, options) => void using(file, options, flags, (fd) => system.write(fd, data));

module.exports = {
  openSync: (/** @type {string} */ path, flags = "r") => system.open(path, flags),
  closeSync: system.close,
  writeSync: system.write,
  fsyncSync() {},
  fdatasyncSync() {},
  writeFileSync: writer("w"),
  appendFileSync: writer("a"),
  renameSync: system.rename,
  unlinkSync: system.unlink,
  existsSync: (/** @type {string} */ path) => unless("ENOENT", () => system.close(system.open(path, "r"))),

  /** @param {number} fd @param {Uint8Array} into */
  readSync: (fd, into, offset = 0, length = into.length - offset) => system.read(fd, into.subarray(offset, offset + length)),

  /** @param {File} file @param {Options} [options] */
  readFileSync: (file, options) =>
    using(file, options, "r", (fd) => {
      const [parts, chunk] = [/** @type {Uint8Array[]} */ ([]), new Uint8Array(CHUNK_BYTES)];
      for (let length; (length = system.read(fd, chunk)) > 0; ) parts.push(chunk.slice(0, length));
      const encoding = typeof options === "string" ? options : options?.encoding;
      return encoding ? Buffer.concat(parts).toString(encoding) : Buffer.concat(parts);
    }),

  /** @param {string} path */
  mkdirSync(path, { recursive = false } = {}) {
    if (!recursive) return system.makeDirectory(path);
    for (const { index } of `${path}/`.matchAll(/[^/]\//g)) unless("EEXIST", () => system.makeDirectory(path.slice(0, index + 1)));
  },
};
