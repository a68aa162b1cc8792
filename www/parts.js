// Loads the later parts of the released program. `cargo xtask dist` splits it, fills in the table below, and appends the
// functions that the program imports (tools/xtask/src/parts.rs). No other build has this file.
//
// A part is a WebAssembly module. Its custom sections hold its scenarios, and the small modules that it shares with other parts.

/** In the order of loading. @type {Record<string, { bytes: number, protocols: string[] }>} */
const PARTS = {};

/** Every family of protocols needs this part. */
const SHARED = "shared";
/** Only somebody who saves a moving picture needs this one. */
export const ENCODER = ["gif"];
export const REST = Object.keys(PARTS).filter((name) => !ENCODER.includes(name));

/** The parts that a protocol needs beside the first. @param {string | undefined} protocol */
export const partsOf = (protocol) => REST.filter((name) => PARTS[name].protocols.includes(protocol ?? "")).flatMap((name) => [SHARED, name]);

/** The protocols that need any. */
export const PROTOCOLS = Object.values(PARTS).flatMap((part) => part.protocols);

/** @type {Map<string, Promise<WebAssembly.Module>>} */
const downloads = new Map();
/** How many bytes of each part have arrived. @type {Map<string, number>} */
const arrived = new Map();
/** @type {Map<string, Promise<string>>} */
const installations = new Map();
/** The parts that the program may call. @type {Set<string>} */
const ready = new Set();

/** @type {(exports: any) => void} */
let resolveFirst;
/** @type {Promise<any>} */
const first = new Promise((resolve) => (resolveFirst = resolve));
/** @type {WebAssembly.Table} */
let table;

/** Takes the exports of the first part. All parts share its memory, and call each other through its table. @param {any} exports */
export function connect(exports) {
  table = exports.__indirect_function_table;
  resolveFirst(exports);
}

/** @typedef {(file: string, report: (bytes: number) => void) => Promise<WebAssembly.Module>} Compile */

/**
 * Downloads parts one after the other, so that the line has room for the notes of the open run. After a failure, another call
 * goes on with what is missing.
 * @param {string[]} names @param {Compile} compile Gets a file by its path from this one.
 */
export async function download(names, compile) {
  const modules = [];
  for (const name of names) {
    const module = downloads.get(name) ?? compile(`parts/${name}.wasm`, (bytes) => arrived.set(name, bytes));
    downloads.set(name, module);
    module.catch(() => downloads.delete(name));
    modules.push(await module);
  }
  return modules;
}

/** Adds a part to the program, and resolves with its scenarios. @param {WebAssembly.Module} module */
async function install(module) {
  const imports = { __wasm_split: await first };
  const chunks = WebAssembly.Module.customSections(module, "chunk").map((chunk) => WebAssembly.instantiate(chunk, imports));
  await Promise.all([WebAssembly.instantiate(module, imports), ...chunks]);
  return new TextDecoder().decode(WebAssembly.Module.customSections(module, "scenarios")[0]);
}

/**
 * Downloads parts, and lets the program call all of them at once. Resolves with the scenarios of those that are new.
 * @param {string[]} names @param {Compile} compile
 */
export async function load(names, compile) {
  const missing = names.filter((name) => !ready.has(name));
  const modules = await download(missing, compile);
  // A second installation would reset the part's variables.
  missing.forEach((name, place) => installations.set(name, installations.get(name) ?? install(modules[place])));
  const texts = await Promise.all(missing.map((name) => installations.get(name)));
  missing.forEach((name) => ready.add(name));
  return texts.join("");
}

/** How much of the rest has arrived. */
export function percent() {
  /** @param {(name: string) => number} bytes */
  const sum = (bytes) => REST.reduce((all, name) => all + bytes(name), 0);
  return Math.floor((100 * sum((name) => arrived.get(name) ?? 0)) / sum((name) => PARTS[name].bytes));
}

/**
 * What a split function calls to get its part. It starts no download, and answers at once (`at_once` in crates/parts).
 * @param {string} name @returns {(callback: number, data: number) => void}
 */
export const answer = (name) => (callback, data) => table.get(callback)(data, ready.has(name));
