// What `node:fs` does with the contents of files. The data of one call is one write, because a kill can fall between two.

const system = require("./system.js");
const { isUtf8, fromUtf8, bytesOf } = require("./encoding.js");
const { integer, systemError, wrongType, wrongValue } = require("./errors.js");
const { refusal } = require("./lacking.js");
const { pathOf, provideOwn, missing, existing } = require("./fs-paths.js");

/** Linux's. */
const constants = {
  ...{ F_OK: 0, X_OK: 1, W_OK: 2, R_OK: 4, COPYFILE_EXCL: 1, O_RDONLY: 0, O_WRONLY: 1, O_RDWR: 2, O_CREAT: 64, O_EXCL: 128 },
  ...{ O_TRUNC: 512, O_APPEND: 1024, O_DSYNC: 4096, O_DIRECTORY: 65536, O_SYNC: 1052672 },
};
const { O_WRONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC, O_APPEND, O_DSYNC, O_DIRECTORY, O_SYNC } = constants;
const FLAGS = { r: 0, w: O_WRONLY | O_CREAT | O_TRUNC, a: O_WRONLY | O_CREAT | O_APPEND };
const STREAMS = ["/dev/stdin", "/dev/stdout", "/dev/stderr"];

/** The flags of each descriptor. @type {number[]} */
const openedWith = [];
/** Further writes take one step, so that they do not use up the descriptors. */
const MOST_WRITES = 128;
let writes = 0;

/** Flags such as `a+` as a number. */
function bitsOf(flags) {
  if (typeof flags === "number") return flags;
  if (!/^(rs?|sr|[wa]x?|x[wa]|as|sa)\+?$/.test(flags)) throw wrongValue("flags", flags);
  const bits = FLAGS[flags.replace(/[sx+]/g, "")] | (flags.includes("x") ? O_EXCL : 0) | (flags.includes("s") ? O_SYNC : 0);
  return flags.includes("+") ? (bits & ~O_WRONLY) | O_RDWR : bits;
}

function open(file, flags) {
  if (STREAMS.includes(file)) return STREAMS.indexOf(file);
  const path = pathOf(file);
  const bits = FLAGS[flags ?? "r"] ?? bitsOf(flags);
  if (bits & O_CREAT && path.endsWith("/")) throw systemError("EISDIR", "open", path);
  const how = (bits & O_CREAT && system.CREATE) | (bits & O_DIRECTORY && system.ONLY_DIRECTORY) | (bits & O_EXCL && system.EXCLUSIVE) | (bits & O_TRUNC && system.TRUNCATE);
  const rights = (bits & O_WRONLY ? 0 : system.MAY_READ) | (bits & (O_WRONLY | O_RDWR) && system.MAY_WRITE);
  try {
    const fd = system.open(path, how, rights, (bits & O_APPEND) > 0);
    openedWith[fd] = bits;
    return fd;
  } catch (/** @type {any} */ error) {
    if (error.code === "EMFILE") throw refusal("more than 252 open files");
    if (error.code !== "ENOENT") throw error;
    if (!provideOwn(path)) throw missing(path, "open");
    return open(path, bits);
  }
}

/** The standard streams stay open, because `open` gives them no descriptors of their own. */
const close = (fd) => void (integer(fd, "fd") >= STREAMS.length && system.close(fd));

/** What an open descriptor leads to. @param {string} syscall */
function opened(fd, syscall) {
  const found = system.stat(integer(fd, "fd"));
  if (!found) throw systemError("EBADF", syscall);
  if (fd >= STREAMS.length && !found.isFile && !found.isDirectory) throw refusal("access to an open file that was removed");
  return found;
}

/** @template T @param {(fd: number) => T} use */
function using(file, flags, use) {
  if (typeof file === "number") return opened(file, "fstat") && use(file);
  const fd = open(file, flags);
  try {
    return use(fd);
  } finally {
    close(fd);
  }
}

function encodingOf(options) {
  const encoding = typeof options === "string" ? options : options?.encoding;
  if (!isUtf8(encoding) && !require("./buffer.js").Buffer.isEncoding(encoding)) throw wrongValue("encoding", encoding);
  return encoding;
}

function contentOf(data, options) {
  if (ArrayBuffer.isView(data)) return bytesOf(data);
  if (typeof data !== "string") throw wrongType("data", "string, Buffer, TypedArray or DataView", data);
  return !options || isUtf8(encodingOf(options)) ? data : require("./buffer.js").Buffer.from(data, encodingOf(options));
}

const positionOf = (position) => (["number", "bigint"].includes(typeof position) && position >= 0 ? Number(position) : undefined);

/** A part of a buffer and a position, from three arguments or from an object of them. */
function partOf(buffer, offset, length, position) {
  if (!ArrayBuffer.isView(buffer)) throw wrongType("buffer", "Buffer, TypedArray or DataView", buffer);
  if (offset && typeof offset === "object") ({ offset, length, position } = offset);
  const rest = bytesOf(buffer).subarray(integer(offset ?? 0, "offset", 0, buffer.byteLength));
  return { bytes: rest.subarray(0, integer(length ?? rest.length, "length", 0, rest.length)), position: positionOf(position) };
}

/** `O_SYNC` includes the bit of `O_DSYNC`. @param {number} fd @param {string | Uint8Array} content @param {number} [position] */
function write(fd, content, position, flushes = false) {
  const count = system.write(fd, content, position);
  if (flushes || openedWith[fd] & O_DSYNC) system.sync(fd);
  return count;
}

const writer = (/** @type {string} */ flags) => (file, data, options) => {
  const content = contentOf(data, options);
  using(file, options?.flag ?? flags, (fd) => write(fd, content, undefined, options?.flush));
};

/** The asynchronous `writeFile`. Between its steps, others can find the file empty, or write to it. */
function* writeInSteps(file, data, options) {
  if (typeof file === "number" || writes >= MOST_WRITES) return writer("w")(file, data, options);
  const [content, fd] = [contentOf(data, options), open(file, options?.flag ?? "w")];
  writes++;
  try {
    yield;
    // Nobody can read a file that was removed meanwhile.
    if (fd < STREAMS.length || system.stat(fd)?.isFile) write(fd, content, undefined, options?.flush);
    yield;
  } finally {
    writes--;
    close(fd);
  }
}

/** @param {number} fd */
function readAll(fd) {
  const bytes = new Uint8Array(opened(fd, "fstat").size + 1);
  // Standard input never ends.
  while (fd === 0) system.read(fd, bytes);
  return bytes.slice(0, system.read(fd, bytes));
}

function sync(fd) {
  opened(fd, "fsync");
  system.sync(fd);
}

function ftruncate(fd, length = 0) {
  opened(fd, "ftruncate");
  if (!(openedWith[fd] & (O_WRONLY | O_RDWR))) throw systemError("EINVAL", "ftruncate");
  system.resize(fd, Math.max(0, integer(length, "len", -Infinity)));
}

const operations = {
  ...{ open, close, fsync: sync, fdatasync: sync, ftruncate, writeFile: writer("w"), appendFile: writer("a") },
  truncate: (file, length) => using(file, "r+", (fd) => ftruncate(fd, length)),
  read(fd, buffer, ...rest) {
    const { bytes, position } = partOf(buffer, ...rest);
    opened(fd, "read");
    return system.read(fd, bytes, position);
  },
  write(fd, data, ...rest) {
    const { bytes, position } = typeof data === "string" ? { bytes: contentOf(data, rest[1]), position: positionOf(rest[0]) } : partOf(data, ...rest);
    opened(fd, "write");
    // Linux ignores the position of a write that appends.
    return write(fd, bytes, openedWith[fd] & O_APPEND ? undefined : position);
  },
  readFile(file, options) {
    const [encoding, bytes] = [encodingOf(options), using(file, options?.flag, readAll)];
    if (encoding && isUtf8(encoding)) return fromUtf8(bytes);
    const buffer = require("./buffer.js").Buffer.from(bytes.buffer);
    return encoding ? buffer.toString(encoding) : buffer;
  },
  copyFile(from, to, mode = 0) {
    existing(pathOf(from), "copyfile");
    writer(mode & constants.COPYFILE_EXCL ? "wx" : "w")(to, using(from, "r", readAll));
  },
  rename: (from, to) => system.rename(pathOf(from), pathOf(to)),
  unlink: (path) => system.unlink(pathOf(path)),
};

module.exports = { constants, operations, opened, using, writeInSteps };
