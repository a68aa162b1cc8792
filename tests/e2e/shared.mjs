// Lets the visits of one file of tests share the page's compiled program. Downloading and compiling its 36 MB takes two seconds of
// processor time, and each worker needs it again.
//
// A browser context has one tab that only keeps the program, and opens a tab for each visit. A visit still gets its own document,
// history, instance of the program and empty storage, so no test depends on another.
//
// A later visit costs a third of the first. A visit beside an open page compiles the program again.

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { TYPES, serve } from "./server.mjs";

/** The only path under which the server sends the real program. */
const WHOLE_PROGRAM = "whole.wasm";

/** Runs in a visit's tab: takes the program from the tab that has opened it, and sends it to each worker. */
function useOpenersProgram() {
  const compiled = window.opener?.compiled;
  if (!compiled) return;
  const { compileStreaming } = WebAssembly;
  // The later parts of a released page are compiled as usual.
  WebAssembly.compileStreaming = async (response) => (response.url.includes("/parts/") ? compileStreaming(response) : compiled);
  // Not a subclass, because some tests change `Worker.prototype`.
  window.Worker = new Proxy(Worker, {
    construct(Original, args) {
      const worker = new Original(...args);
      worker.postMessage(compiled);
      return worker;
    },
  });
}

/** Runs in a worker, before its own code: takes the first message in place of the file `name`. */
function useSentProgram(name) {
  const sent = new Promise((resolve) => {
    const take = (event) => {
      event.stopImmediatePropagation();
      resolve(event.data);
    };
    addEventListener("message", take, { once: true });
  });
  const { instantiateStreaming } = WebAssembly;
  WebAssembly.instantiateStreaming = async (response, imports) => {
    if (!(await response).url.endsWith(name)) return instantiateStreaming(response, imports);
    const module = await sent;
    return { module, instance: await WebAssembly.instantiate(module, imports) };
  };
}

/** Serves a site for visits that get the program from another tab. Its own file is empty there. */
export function serveWithoutProgram(site, release) {
  const name = readdirSync(release).find((file) => file.endsWith("_bg.wasm"));
  const answers = {
    [WHOLE_PROGRAM]: [".wasm", () => readFileSync(join(release, name))],
    [name]: [".wasm", () => ""],
    "worker.js": [".js", () => `(${useSentProgram})("${name}");\n${readFileSync(join(release, "worker.js"))}`],
  };
  return serve(site, undefined, (path, response) => {
    const [type, body] = answers[path.split("/").at(-1)] ?? [];
    return type && response.writeHead(200, { "content-type": TYPES[type] }).end(body());
  });
}

/** Runs in the tab that keeps the program. */
async function clearStorage() {
  localStorage.clear();
  for (const name of await caches.keys()) await caches.delete(name);
  for (const { name } of await indexedDB.databases()) {
    await new Promise((onsuccess, onerror) => Object.assign(indexedDB.deleteDatabase(name), { onsuccess, onerror }));
  }
}

/** A browser context that serves one visit after the other. */
export class SharedContext {
  #keeper;

  /** `url` is that of `serveWithoutProgram`. */
  static async create(context, url) {
    const keeper = await context.newPage();
    // All tabs of the context have one process.
    keeper.on("crash", () => context.close());
    await keeper.goto(`${url}netsplit.svg`);
    await keeper.evaluate(async (path) => void (window.compiled = await WebAssembly.compileStreaming(fetch(path))), WHOLE_PROGRAM);
    await context.addInitScript(useOpenersProgram);
    return new SharedContext(context, keeper);
  }

  constructor(context, keeper) {
    this.context = context;
    this.#keeper = keeper;
  }

  /** Whether it is still open, and has no visit. */
  get isFree() {
    return !this.#keeper.isClosed() && this.context.pages().length === 1;
  }

  /** Forgets what the earlier visits have stored and were allowed. */
  async reset() {
    await this.context.unrouteAll({ behavior: "ignoreErrors" });
    await this.context.clearPermissions();
    await this.#keeper.evaluate(clearStorage);
    // A process has room for only so many memories of WebAssembly, and those of closed tabs count until they are collected.
    await this.#keeper.requestGC();
  }

  /** Opens a blank tab. */
  async newTab() {
    const [page] = await Promise.all([this.#keeper.waitForEvent("popup"), this.#keeper.evaluate(() => void window.open())]);
    return page;
  }

  async closeTabs() {
    await Promise.all(this.context.pages().filter((page) => page !== this.#keeper).map((page) => page.close()));
  }
}
