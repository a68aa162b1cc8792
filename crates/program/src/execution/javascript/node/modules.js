// `require` and `import`, of the node's own files and of builtins. A file is named by its path from the main file's folder,
// and a builtin as `node:NAME`.

const system = require("./system.js");
const builtins = require("./builtins.js");
const { refusal } = require("./lacking.js");

/** What may be left out of a name. `bundle.rs` has the same. */
const ENDINGS = ["", ".js", ".json", "/index.js"];
/** Modules of Node.js that people write without `node:`, and that would otherwise be taken for packages. */
const OTHER_BUILTINS = /^(child_process|cluster|dgram|dns|fs\/promises|https?|module|net|stream|tls|tty|url|v8|vm|worker_threads|zlib)\b/;
/** Where the source that stands in for a CommonJS module finds its exports. */
const REQUIRE = Symbol.for("netsplit.require");

/** @type {Record<string, string>} */
let files;
/** @type {Map<string, { exports: any }>} */
const loaded = new Map();
/** @type {unknown} */
let main;

/** @param {string} from @param {string} name */
function resolve(from, name) {
  const bare = name.replace(/^node:/, "");
  if (builtins.names.includes(bare)) return `node:${bare}`;
  if (bare !== name || OTHER_BUILTINS.test(name)) throw refusal(`module ${name}`);
  if (!/^[./]/.test(name)) {
    const advice = "Bundle them first: npx esbuild --bundle --platform=node --outfile=bundle.js FILE";
    throw new Error(`a simulated node has no packages, such as ${name}. ${advice}`);
  }
  const path = builtins.path.join(from, "..", name);
  const found = ENDINGS.map((ending) => builtins.path.normalize(path + ending)).find((it) => Object.hasOwn(files, it));
  if (found) return found;
  const message = `Cannot find module '${name}'. A simulated node has the files that it names in quotes after require or import`;
  throw Object.assign(new Error(message), { code: "MODULE_NOT_FOUND" });
}

/** A file as a function of CommonJS; nothing if it is an ES module. As in Node.js, its syntax decides. @param {string} path */
function compiled(path) {
  if (path.endsWith(".mjs")) return undefined;
  const source = path.endsWith(".json") ? `module.exports = JSON.parse(${JSON.stringify(files[path])})` : files[path];
  try {
    return system.evaluate(`(function (exports, require, module, __filename, __dirname) {${source.replace(/^#!/, "//")}\n})`, path);
  } catch (error) {
    const mayBeModule = /^\s*(import|export)\b|^(\S.*)?\bawait\b/m.test(source);
    if (error instanceof SyntaxError && mayBeModule && !path.endsWith(".cjs")) return undefined;
    throw error;
  }
}

/** The record of a builtin or of a CommonJS file, which has run; nothing for an ES module. @param {string} path */
function load(path) {
  if (loaded.has(path)) return loaded.get(path);
  if (path.startsWith("node:")) return loaded.set(path, { exports: builtins.load(path.slice("node:".length)) }).get(path);
  const [body, record] = [compiled(path), { exports: {} }];
  if (!body) return undefined;
  loaded.set(path, record);
  main ??= record;
  const required = (/** @type {string} */ name) => {
    const other = load(resolve(path, name));
    if (!other) throw new Error(`${name} is an ES module: use import, and not require`);
    return other.exports;
  };
  body.call(record.exports, record.exports, Object.assign(required, { main }), record, path, builtins.path.dirname(path));
  return record;
}

/** The source of an ES module. For any other, it is one that exports the same. @param {string} path */
function source(path) {
  const record = load(path);
  if (!record) return files[path];
  const names = Object.keys(record.exports ?? {}).filter((name) => /^[a-z_$][\w$]*$/i.test(name) && name !== "default");
  const named = names.map((name, index) => `const value${index} = all.${name}; export { value${index} as ${name} };`);
  return `const all = globalThis[Symbol.for("${REQUIRE.description}")](${JSON.stringify(path)}); export default all; ${named.join("")}`;
}

module.exports = {
  importer: { resolve, load: source },
  /** Runs the main file. @param {{ main: string, files: Record<string, string> }} program */
  run(program) {
    files = program.files;
    Object.defineProperty(globalThis, REQUIRE, { value: (/** @type {string} */ path) => load(path)?.exports });
    if (load(program.main)) return;
    main = {};
    system.evaluate(files[program.main], program.main, true);
  },
};
