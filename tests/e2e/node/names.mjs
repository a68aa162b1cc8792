// Adds the names that this Node.js has to www/javascript/node/names.js and lacking-modules.js. Run it with each version that
// nodes may be written for, the oldest first.
//
//     node tests/e2e/node/names.mjs

import { readFileSync, writeFileSync } from "node:fs";
import { builtinModules, createRequire } from "node:module";
import { Readable, Writable } from "node:stream";
import { runInNewContext } from "node:vm";
import ownersOf from "./owners.cjs";

const FILE = new URL("../../../www/javascript/node/names.js", import.meta.url);
const LACKING_FILE = new URL("lacking-modules.js", FILE);
const LANGUAGE = [null, Object.prototype, Function.prototype, Uint8Array, Uint8Array.prototype];
/** Packages look for these to tell a browser from Node.js 20, and would be refused for looking. */
const OF_BROWSERS = ["navigator", "localStorage", "sessionStorage"];

const keysOf = (object) => (LANGUAGE.includes(object) ? [] : [...Object.getOwnPropertyNames(object), ...keysOf(Object.getPrototypeOf(object))]);
const isPublic = (key) => /^([a-z]\w*|\$\d)$/i.test(key) && !["constructor", "prototype", "arguments", "caller", ...OF_BROWSERS].includes(key);
const merged = (known, more) => [...new Set([...known.split(" "), ...more])].filter(Boolean).sort().join(" ");

/** The place of a name's list; nothing if it has no value. */
function kindOf(key, value) {
  if (typeof value === "function") return /^[A-Z]/.test(key) ? 1 : 0;
  if (value === undefined) return undefined;
  return Object(value) === value && !(value instanceof Date || Array.isArray(value)) ? 2 : 3;
}

const { versions, modules, owners } = runInNewContext(readFileSync(FILE, "utf8"), { module: {} });
// What the standard streams have beside this depends on where they lead.
const streams = { "process.stdin": Object.assign(new Readable(), { ref() {}, unref() {} }), "process.stdout": new Writable() };
const offered = { ...(await ownersOf()), ...streams };
const publicModules = builtinModules.filter((name) => !name.startsWith("_"));
const rows = Object.entries(offered).map(([owner, object]) => {
  const keys = keysOf(object).filter(isPublic);
  const lists = [0, 1, 2, 3].map((kind) => merged(owners[owner]?.[kind] ?? "", keys.filter((key) => kindOf(key, object[key]) === kind)));
  return `    "${owner}": ${JSON.stringify(lists)},\n`;
});

writeFileSync(FILE, `// The names that Node.js has. tests/e2e/node/names.mjs writes this file.

module.exports = {
  versions: "${merged(versions, [process.versions.node.split(".")[0]])}",
  modules: "${merged(modules, publicModules)}",
  // For each: its functions, its classes, its objects, and its other values.
  owners: {
${rows.join("")}  },
};
`);

// This comes last, because loading `domain` changes `process` and `events`.
const lacking = runInNewContext(readFileSync(LACKING_FILE, "utf8"), { module: {} });
for (const name of publicModules.filter((it) => !(it in offered))) {
  const exported = createRequire(import.meta.url)(name);
  const { constants, names } = (lacking[name.replace("node:", "")] ??= { constants: {}, names: ["", "", ""] });
  for (const key of keysOf(exported).filter(isPublic)) {
    const value = exported[key];
    if (value === null || ["boolean", "number", "string"].includes(typeof value)) {
      constants[key] ??= value;
    } else if (value !== undefined) {
      // `import` reads every name, so lists and symbols are refused as objects are: when they are used.
      const kind = typeof value === "function" ? kindOf(key, value) : 2;
      names[kind] = merged(names[kind], [key]);
    }
  }
}

writeFileSync(LACKING_FILE, `// The modules of Node.js that the simulation lacks. Each has its constants, and the names of its functions, classes and objects.
// tests/e2e/node/names.mjs writes this file.

module.exports = {
${Object.keys(lacking).sort().map((name) => `  "${name}": ${JSON.stringify(lacking[name])},\n`).join("")}};
`);
