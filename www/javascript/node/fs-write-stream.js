// What `fs.createWriteStream` returns. One operation runs at a time, each in a later turn. As in Node.js, the chunks that come
// meanwhile are written together.

const EventEmitter = require("./events.js");
const { Buffer } = require("./buffer.js");
const { coded, wrongType } = require("./errors.js");
const { later } = require("./fs-operations.js");
const { completeOnDemand, refusal, refuseOptions, standsFor } = require("./lacking.js");
const { nextTick } = require("./ticks.js");

const destroyedError = () => coded(Error, "ERR_STREAM_DESTROYED", "The stream was destroyed");

class WriteStream extends EventEmitter {
  path;
  fd;
  bytesWritten = 0;
  writableLength = 0;
  writableHighWaterMark;
  writableNeedDrain = false;
  writableEnded = false;
  writableFinished = false;
  destroyed = false;
  closed = false;
  errored = null;
  #options;
  #isBusy = false;
  /** @type {{ bytes: Uint8Array, done: Function | undefined }[]} */
  #queue = [];
  /** The callbacks of `end`. @type {Function[]} */
  #ending = [];

  constructor(path, given) {
    super();
    const options = (this.#options = typeof given === "string" ? { encoding: given } : { ...given });
    refuseOptions("fs.createWriteStream", options, "fs", "signal");
    if (options.fd instanceof Object) throw refusal("FileHandle as option fd of fs.createWriteStream");
    this.writableHighWaterMark = options.highWaterMark ?? 16384;
    this.fd = options.fd ?? null;
    if (!this.pending) return;
    this.path = typeof path === "string" ? path : require("./fs-paths.js").pathOf(path);
    this.#run("open", [this.path, options.flags ?? "w"], (error, fd) => {
      if (error) return;
      this.fd = fd;
      this.emit("open", fd);
      this.emit("ready");
    });
  }
  get pending() {
    return this.fd === null;
  }
  get writable() {
    return !this.writableEnded && !this.destroyed;
  }
  write(data, encoding, callback) {
    if (typeof encoding === "function") return this.write(data, undefined, encoding);
    if (typeof data !== "string" && !(data instanceof Uint8Array)) throw wrongType("chunk", "string or Buffer", data);
    const done = typeof callback === "function" ? callback : undefined;
    if (!this.writable) {
      const error = this.writableEnded ? coded(Error, "ERR_STREAM_WRITE_AFTER_END", "write after end") : destroyedError();
      if (done) nextTick(done, error);
      this.destroy(error);
      return false;
    }
    const bytes = typeof data === "string" ? Buffer.from(data, encoding ?? this.#options.encoding) : data;
    this.#queue.push({ bytes, done });
    this.writableLength += bytes.length;
    const hasRoom = this.writableLength < this.writableHighWaterMark;
    if (!hasRoom) this.writableNeedDrain = true;
    this.#advance();
    return hasRoom;
  }
  end(...args) {
    const done = typeof args.at(-1) === "function" ? args.pop() : () => {};
    if (args[0] !== undefined && args[0] !== null) this.write(args[0], args[1]);
    if (this.writableFinished) nextTick(done, coded(Error, "ERR_STREAM_ALREADY_FINISHED", "The stream has finished"));
    else if (this.destroyed) nextTick(done, destroyedError());
    else this.#ending.push(done);
    this.writableEnded = true;
    nextTick(() => this.#advance());
    return this;
  }
  close(done = () => {}) {
    if (this.closed) return nextTick(done);
    this.#options.autoClose = true;
    this.once("close", done).end();
  }
  destroy(error) {
    if (this.destroyed) return this;
    this.destroyed = true;
    this.errored = error ?? null;
    nextTick(() => this.#advance());
    return this;
  }
  /** @param {string} name @param {unknown[]} args @param {(error: unknown, result: any) => void} done */
  #run(name, args, done) {
    this.#isBusy = true;
    later(name, args, (error, result) => {
      if (error) this.destroy(error);
      try {
        done(error, result);
      } finally {
        this.#isBusy = false;
        this.#advance();
      }
    });
  }
  #advance() {
    if (this.destroyed) this.#failCallbacks();
    if (this.#isBusy || this.closed) return;
    if (this.destroyed) this.#close();
    else if (this.#queue.length > 0) this.#writeQueue();
    else if (this.writableEnded) this.#finish();
  }
  #writeQueue() {
    const chunks = this.#queue.splice(0);
    const bytes = Buffer.concat(chunks.map((it) => it.bytes));
    const { start } = this.#options;
    this.#run("write", [this.fd, bytes, 0, bytes.length, start === undefined ? null : start + this.bytesWritten], (error, count = 0) => {
      this.bytesWritten += count;
      this.writableLength -= bytes.length;
      if (this.writableNeedDrain && this.writableLength === 0 && this.writable) {
        this.writableNeedDrain = false;
        this.emit("drain");
      }
      for (const { done } of chunks) done?.(error);
    });
  }
  #finish() {
    if (!this.writableFinished) {
      this.writableFinished = true;
      for (const done of this.#ending.splice(0)) done(null);
      this.emit("finish");
    }
    if (this.#options.autoClose !== false) this.destroy();
  }
  #failCallbacks() {
    for (const done of [...this.#queue.splice(0).map((it) => it.done), ...this.#ending.splice(0)]) done?.(this.errored ?? destroyedError());
  }
  #close() {
    if (this.pending) {
      this.closed = true;
      if (this.errored) this.emit("error", this.errored);
      if (this.#options.emitClose !== false) this.emit("close");
    } else if (this.#options.flush) this.#run("fsync", [this.fd], () => (this.#options.flush = false));
    else this.#run("close", [this.fd], () => (this.fd = null));
  }
}
completeOnDemand("fs.WriteStream", standsFor("fs.WriteStream", WriteStream.prototype));

module.exports = WriteStream;
