// A web worker that runs a second copy of the page's program, for work that would block the page. Its address says where
// the program, its parts and the scenarios are.

import { canSuspend, suspendable } from "./suspension.js";

const address = new URL(import.meta.url);
/** @param {"js" | "wasm" | "scenarios" | "parts"} name */
const at = (name) => new URL(address.searchParams.get(name) ?? "", address);

/** Says that a file has not loaded, as when the site has been updated since the tab was opened. @param {unknown} error @returns {never} */
function missing(error) {
  throw new DOMException(String(error), "NetworkError");
}

async function start() {
  const texts = fetch(at("scenarios")).then((response) => (response.ok ? response.text() : missing(response.status)));
  const [loaded, scenarios] = await Promise.all([import(at("js").href), texts]);
  const exports = await loaded.default({ module_or_path: at("wasm") });
  loaded.shelve(scenarios);
  if (address.searchParams.has("parts")) {
    /** @type {typeof import("./parts.js")} */
    const parts = await import(at("parts").href);
    parts.connect(exports);
    loaded.shelve(await parts.load(parts.REST, async (file) => WebAssembly.compile(await (await fetch(new URL(file, address))).arrayBuffer())));
  }
  return { loaded, exports };
}
const program = start().catch(missing);

/** Lets waiting messages in. A timer would do, but browsers delay those. */
const pause = () =>
  new Promise((resume) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resume(port1.close());
    port2.postMessage(null);
  });

/** Whether somebody's program has come. Only then does anything need to be suspended. */
let hasEngine = false;

/** The build of the interpreter has failed. */
class NotBuilt extends Error {}

/** Sends news of the message that is being served. @type {(part: unknown) => void} */
let say;

/** `trunk serve` builds the interpreter after the page. This waits for it, and tells the page so (src/worker/news.rs). */
async function interpreterBuilt() {
  if (!address.searchParams.has("background")) return;
  /** @type {typeof import("./background.js")} */
  const { built } = await import(new URL("background.js", address).href).catch(missing);
  /** @param {boolean} isWaiting */
  const tell = (isWaiting) => say(JSON.stringify({ "awaits-interpreter": isWaiting }));
  if (!(await built("interpreter", () => tell(true)))) throw new NotBuilt();
  tell(false);
}

/** Downloads what runs people's own programs: an adapter to the browser's engine, or else an interpreter. */
async function engine() {
  const loaded = await import(new URL(canSuspend ? "programs/engine.js" : "programs/netsplit-interpreter.js", address).href);
  await (canSuspend ? loaded.default(interpreterBuilt) : loaded.default());
  hasEngine = true;
  return loaded;
}

/**
 * Downloads the runtime of nodes in JavaScript. For a missing file, some hosts send a 404 and others their first page.
 * `receive_program` refuses both alike. @param {string} path
 */
async function runtime(path) {
  const response = await fetch(new URL(path, address));
  if (!response.ok && response.status !== 404) throw new Error(`the host answers ${path} with status ${response.status}`);
  return new Uint8Array(await response.arrayBuffer());
}

/** Calls an export that may run such a program, and throws the error that it returns. @param {Function} exported @param {unknown[]} args */
async function call(exported, ...args) {
  const result = await (hasEngine ? suspendable(exported) : exported)(...args);
  if (result instanceof Error) throw result;
  return result;
}

/** So many messages have come and are not done. */
let open = 0;
/** Messages are done one after the other. */
let latest = Promise.resolve();

/**
 * Does a task, or executes a program by an order until that is done or the next one comes. `wasm` is a program that either needs,
 * and `needs` the runtime of that, if it is JavaScript.
 * @param {{ number: number, task?: string, order?: string, wasm?: Uint8Array, needs?: string }} message
 */
async function serve({ number, task, order, wasm, needs }) {
  say = (part) => self.postMessage({ number, part });
  try {
    const { loaded, exports } = await program;
    if (wasm && !canSuspend && !hasEngine) await interpreterBuilt();
    const parts = wasm && (await Promise.all([engine(), needs ? runtime(needs) : undefined]).catch(missing));
    const refused = parts && loaded.receive_program(...parts, wasm);
    if (refused) {
      self.postMessage({ number, refused });
    } else if (task) {
      await call(exports.take_task, task, say);
      self.postMessage({ number, done: true });
    } else {
      await call(exports.take_order, order);
      while (open === 1 && (await call(exports.execute, say))) await pause();
    }
  } catch (error) {
    if (error instanceof DOMException && error.name === "NetworkError") self.postMessage({ number, missing: true });
    else if (error instanceof NotBuilt) self.postMessage({ number, refused: JSON.stringify("InterpreterNotBuilt") });
    else self.postMessage({ number, failed: error instanceof Error ? error.message : String(error) });
    throw error;
  } finally {
    open -= 1;
  }
}

self.onmessage = ({ data }) => {
  open += 1;
  const next = () => serve(data);
  latest = latest.then(next, next);
};
