// Runs people's own programs in the browser's own engine. It needs JSPI, and offers what www/interpreter offers, except that a
// step returns a promise. The calls and limits are those of www/host. Values cross as JSON.

const { Suspending, promising } = /** @type {any} */ (WebAssembly);

// Chromium has room for 125 memories in all of a site's workers together, also for those that are garbage. So a worker runs
// only so many instances here, and interprets the others. src/app/state/editor/program/mod.rs limits the workers of a hunt to fit.
const MOST_INSTANCES = 34;
/** A buffer of this size that is never touched costs nothing, but brings the next garbage collection. About ten memories stay. */
const PRESSURE_BYTES = 64 << 20;

/** Loads a module of wasm-bindgen's that lies beside this file. @param {string} name */
async function imported(name) {
  try {
    const loaded = await import(new URL(name, import.meta.url).href);
    await loaded.default();
    return loaded;
  } catch (error) {
    throw new DOMException(String(error), "NetworkError"); // www/worker.js advises a reload.
  }
}

/** The module of www/host. @type {any} */
let host;
/** That of www/interpreter, once it is needed. @type {Promise<any> | undefined} */
let interpreter;
/** Resolves when the site has the interpreter's files. @type {() => Promise<void>} */
let interpreterBuilt;

/** @param {() => Promise<void>} built */
export default async function initialise(built) {
  interpreterBuilt = built;
  host = await imported("netsplit-host.js");
}

/** Engines name a trap only in its message. These fit those of Chromium, Firefox and Safari, and the first one counts. */
const TRAPS = /** @type {const} */ ([
  [/call stack|recursion/i, { Trapped: "StackOverflow" }],
  [/unreachable/i, "Panicked"],
  [/^table|indirect|null|signature/i, { Trapped: "BadCall" }],
  [/zero|overflow|unrepresentable|conversion|trunc/i, { Trapped: "Arithmetic" }],
  [/bounds/i, { Trapped: "OutOfBounds" }],
]);

/** The program's `Reason` for an error. Any other error is ours or the browser's, and is thrown on. @param {unknown} error */
function reason(error) {
  const trap = TRAPS.find(([words]) => error instanceof Error && words.test(error.message));
  if (!trap) throw error;
  return trap[1];
}

/** An instance's memory and globals, as the host uses them. */
class Guest {
  #memory;
  #globals;
  #bytes = new Uint8Array();

  /** @param {WebAssembly.Exports} exports */
  constructor(exports) {
    this.#memory = /** @type {WebAssembly.Memory} */ (exports.memory);
    this.#globals = host.globals().map((/** @type {string} */ name) => exports[name]);
  }
  /** Every call begins with this. A memory that has grown has emptied the old view. */
  size() {
    if (this.#bytes.length === 0) this.#bytes = new Uint8Array(this.#memory.buffer);
    return this.#bytes.length;
  }
  /** @param {number} at @param {Uint8Array} into */
  read(at, into) {
    into.set(this.#bytes.subarray(at, at + into.length));
  }
  /** @param {number} at @param {Uint8Array} bytes */
  write(at, bytes) {
    this.#bytes.set(bytes, at);
  }
  /** @param {number} global */
  get(global) {
    return this.#globals[global].value;
  }
  /** @param {number} global @param {bigint} value */
  set(global, value) {
    this.#globals[global].value = value;
  }
}

/** @typedef {{ resolve: (value?: unknown) => void, reject: (error: unknown) => void }} Settlers */

/** The instance whose step is under way. There is one at a time. @type {Instance} */
let current;

/** All instances share their imports. @type {WebAssembly.Imports | undefined} */
let imports;

function makeImports() {
  const args = new BigInt64Array(9);
  /** @param {string} name @param {number} call */
  const entry = (name, call) => {
    /** @param {(number | bigint)[]} given */
    const pass = (...given) => {
      given.forEach((value, index) => (args[index] = BigInt(value)));
      return current.call(call, args);
    };
    return [name, new Suspending(pass)];
  };
  return { wasi_snapshot_preview1: Object.fromEntries(host.calls().map(entry)) };
}

/** An instance in the browser's engine. */
class Instance {
  static count = 0;

  #process;
  /** Nothing if the program has stopped before it could start. @type {Guest | undefined} */
  #guest;
  /** @type {WebAssembly.ExportValue | undefined} */
  #start;
  /** Ends the call in which the program waits. @type {Settlers | undefined} */
  #waiting;
  /** Ends the step that is under way. @type {Settlers} */
  #step = { resolve() {}, reject() {} };

  /** Throws if the browser has no room, or if the module's data do not fit. @param {WebAssembly.Module} module @param {any} process */
  constructor(module, process) {
    this.#process = process;
    if (!process.has_stopped()) {
      const { exports } = new WebAssembly.Instance(module, (imports ??= makeImports()));
      [this.#guest, this.#start] = [new Guest(exports), exports._start];
    }
    Instance.count += 1;
  }

  /** Gives it an `Input`, and resolves with its `Output`. @param {string} input @returns {Promise<string>} */
  async step(input) {
    this.#process.begin_step(input);
    if (!this.#process.has_stopped()) {
      await new Promise((resolve, reject) => {
        current = this;
        this.#step = { resolve, reject };
        if (this.#waiting) this.#retry(this.#waiting);
        else this.#run().then(() => this.#step.resolve(), (error) => this.#step.reject(error));
      });
    }
    return this.#process.output();
  }

  /** The fuel that the latest step has used. @returns {bigint} */
  instructions() {
    return this.#process.instructions();
  }

  /** The `Journal` of the latest step. @returns {string} */
  journal() {
    return this.#process.journal();
  }

  /** Runs the program to its end, in however many steps. */
  async #run() {
    this.#process.start(this.#guest);
    const ended = await promising(this.#start)().then(() => ({ Exited: { code: 0 } }), reason);
    this.#process.end(this.#guest, JSON.stringify(ended));
  }

  /** @param {Settlers} waiting */
  #retry(waiting) {
    const errno = this.#process.retry(this.#guest);
    if (errno === undefined) this.#step.resolve();
    else waiting.resolve(errno);
  }

  /** A call's error number. Without one, the step ends, and the program waits. @param {number} call @param {BigInt64Array} args */
  call(call, args) {
    const errno = this.#process.call(this.#guest, call, args);
    if (errno !== undefined) return errno;
    this.#step.resolve();
    return new Promise((resolve, reject) => (this.#waiting = { resolve, reject }));
  }

  free() {
    // A suspended program is never garbage. This unwinds its stack, and ends a step that is long over.
    this.#waiting?.reject("freed");
    this.#process.free();
    Instance.count -= 1;
    new ArrayBuffer(PRESSURE_BYTES);
  }
}

class Program {
  #wasm;
  #checked;
  #module;
  /** The same program in the interpreter. @type {any} */
  #interpreted;

  /** @param {Uint8Array} wasm */
  constructor(wasm) {
    this.#wasm = wasm.slice(); // The caller only lends its bytes.
    this.#checked = new host.Module(wasm);
    try {
      this.#module = new WebAssembly.Module(this.#checked.wasm());
    } catch (error) {
      throw host.damaged(String(error));
    }
  }

  /** Makes an instance with a `Boot`. @param {string} boot */
  start(boot) {
    if (Instance.count < MOST_INSTANCES) {
      const process = new host.Process(this.#checked, boot);
      try {
        return new Instance(this.#module, process);
      } catch {
        process.free(); // If the module is to blame, the interpreter will say why.
      }
    }
    interpreter ??= interpreterBuilt().then(() => imported("netsplit-interpreter.js"));
    const started = interpreter.then((loaded) => (this.#interpreted ??= loaded.load(this.#wasm)).start(boot));
    /** @type {any} */
    let running;
    return {
      step: (/** @type {string} */ input) => started.then((instance) => (running = instance).step(input)),
      instructions: () => running.instructions(),
      journal: () => running.journal(),
      free: () => void started.then((instance) => instance.free()),
    };
  }
}

/** Checks and compiles a program. If it is none, this throws a string with the `Refusal`. @param {Uint8Array} wasm */
export const load = (wasm) => new Program(wasm);
