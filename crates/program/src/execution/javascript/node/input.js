// Standard input, and `node:readline` on top of it. The input of a node never ends.

const system = require("./system.js");
const EventEmitter = require("./events.js");

/** An emitter whose events of one name can be read with `for await`. */
class Source extends EventEmitter {
  #name;

  /** @param {string} name */
  constructor(name) {
    super();
    this.#name = name;
  }
  [Symbol.asyncIterator]() {
    /** @type {unknown[]} */
    const unread = [];
    let wake = () => {};
    this.on(this.#name, (item) => (unread.push(item), wake()));
    return (async function* () {
      for (;;) {
        while (unread.length > 0) yield unread.shift();
        await new Promise((resolve) => (wake = () => resolve(undefined)));
      }
    })();
  }
}

class StandardInput extends Source {
  fd = 0;
  #isPaused = false;
  #givesText = false;
  /** What `read` has yet to return. @type {unknown[]} */
  #unread = [];

  constructor() {
    super("data");
  }
  isFlowing() {
    return !this.#isPaused && (this.listeners("data").length > 0 || this.listeners("readable").length > 0);
  }
  /** Reads so many bytes, and passes them on. They are whole lines. @param {number} length */
  receive(length) {
    const bytes = new Uint8Array(length);
    system.read(this.fd, bytes);
    const chunk = this.#givesText ? system.decode(bytes) : require("./buffer.js").Buffer.from(bytes);
    if (this.emit("data", chunk)) return;
    this.#unread.push(chunk);
    this.emit("readable");
  }
  read() {
    return this.#unread.shift() ?? null;
  }
  setEncoding() {
    this.#givesText = true;
    return this;
  }
  pause() {
    this.#isPaused = true;
    return this;
  }
  resume() {
    this.#isPaused = false;
    return this;
  }
}

class Interface extends Source {
  #input;

  /** @param {StandardInput} input */
  constructor(input) {
    super("line");
    this.#input = input.setEncoding().resume();
    input.on("data", (text) => {
      for (const line of text.slice(0, -1).split("\n")) this.emit("line", line);
    });
  }
  pause() {
    this.#input.pause();
    return this;
  }
  resume() {
    this.#input.resume();
    return this;
  }
  close() {
    this.pause().emit("close");
  }
}

module.exports = {
  stdin: new StandardInput(),
  /** @param {any} options An object with the `input`, or the input itself. */
  createInterface: (options) => new Interface(options.input ?? options),
};
