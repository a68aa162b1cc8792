// Compiles our part of Node.js, and the packages that it uses, to QuickJS's bytecode. The result is the module that
// www/javascript/driver.wat imports as `bytecode`. A node pays only for the files that it loads.
//
//     node bytecode.mjs QUICKJS.wasm FOLDER OUTPUT.wat LICENCES.txt

import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { CompileFlags, QuickJS } from "quickjs-wasi";
import { licences } from "./licences.mjs";

/** A slash at the end tells a package from the module of Node.js. */
const PACKAGES = ["acorn", "assert/", "buffer/", "node-inspect-extracted", "path-browserify", "readable-stream/lib/stream.js"];

/** What packages get in place of their dependencies. */
const SUBSTITUTES = {
  // Most of those of `assert` serve old browsers, and would take most of its time to load.
  "util/": `{ inspect: require("./inspect.js").inspect, types: require("./types.js") }`,
  "./internal/util/comparisons": `require("./equality.js")`,
  "object.assign/polyfill": "() => Object.assign",
  "object-is/polyfill": "() => Object.is",
  "call-bind/callBound": "() => (pattern, text) => RegExp.prototype.test.call(pattern, text)",
  // Streams must have the same classes and ticks as the node.
  "abort-controller": `require("./abort.js")`,
  buffer: `require("./buffer.js")`,
  events: `{ EventEmitter: require("./events.js") }`,
  "process/": `{ nextTick: require("./ticks.js").nextTick, stdout: require("./process.js").stdout, stderr: require("./process.js").stderr }`,
  "string_decoder/": `require("./text.js")`,
};

const substitute = {
  name: "substitute",
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /./, namespace: "substitute" }, () => ({ external: true }));
    onResolve({ filter: /./ }, ({ path }) => (path in SUBSTITUTES ? { path, namespace: "substitute" } : undefined));
    onLoad({ filter: /./, namespace: "substitute" }, ({ path }) => ({ contents: `module.exports = ${SUBSTITUTES[path]}` }));
  },
};

async function bundled(name) {
  const stdin = { contents: `module.exports = require("${name}")`, resolveDir: "." };
  const { outputFiles, metafile } = await build({ stdin, bundle: true, format: "cjs", write: false, metafile: true, plugins: [substitute] });
  // `inspect` would treat a URL as it finds it in browsers.
  return { name, text: `class URL {}${outputFiles[0].text}`, inputs: Object.keys(metafile.inputs) };
}

/** FNV-1a, as in driver.wat. */
const hash = (text) => Buffer.from(text).reduce((sum, byte) => BigInt.asUintN(64, (sum ^ BigInt(byte)) * 0x100000001b3n), 0xcbf29ce484222325n);

const [wasm, folder, output, licenceFile] = process.argv.slice(2);
const quickjs = await QuickJS.create({ wasm: readFileSync(wasm) });

const own = readdirSync(folder).filter((name) => name.endsWith(".js")).sort();
const packages = await Promise.all(PACKAGES.map(bundled));
const texts = [...own.map((name) => ({ name: `./${name}`, text: readFileSync(join(folder, name), "utf8") })), ...packages];
writeFileSync(licenceFile, licences([wasm, ...packages.flatMap((it) => it.inputs)]));

const files = texts.map(({ name, text }) => {
  const source = name === "./start.js" ? text : `(function (module, require, host) {"use strict";${text}\n})`;
  return { name, bytes: Buffer.from(quickjs.compile(source, `node:${name}`, 0, CompileFlags.STRIP_SOURCE)) };
});

const data = ({ name, bytes }) => `(data $${name} "${bytes.toString("hex").replace(/../g, "\\$&")}")`;
const branch = ({ name, bytes }) => `
  (if (i64.eq (local.get $hash) (i64.const ${hash(name)}))
    (then
      (memory.init $${name} (local.tee $copy (call $allocate (i32.const ${bytes.length}))) (i32.const 0) (i32.const ${bytes.length}))
      (i32.store (local.get $length) (i32.const ${bytes.length}))))`;

writeFileSync(output, `(module
  (import "quickjs" "memory" (memory 0))
  (import "quickjs" "malloc" (func $allocate (param i32) (result i32)))
  ${files.map(data).join("\n")}
  (func (export "find_bytecode") (param $hash i64) (param $length i32) (result i32) (local $copy i32)
    ${files.map(branch).join("")}
    (local.get $copy)))`);
