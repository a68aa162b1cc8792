// Compiles our part of Node.js to QuickJS's bytecode, which would otherwise take most of every node's start. The result is the
// module that www/javascript/driver.wat imports as `bytecode`.
//
//     node bytecode.mjs QUICKJS.wasm FOLDER OUTPUT.wat

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { QuickJS } from "quickjs-wasi";

/** The files that nearly every node loads. Others would only make the download larger. */
const NAMES = ["buffer", "builtins", "events", "fs", "globals", "input", "lacking", "main", "modules", "process", "system", "timers"];

/** FNV-1a, as in driver.wat. */
const hash = (text) => Buffer.from(text).reduce((sum, byte) => BigInt.asUintN(64, (sum ^ BigInt(byte)) * 0x100000001b3n), 0xcbf29ce484222325n);

const [wasm, folder, output] = process.argv.slice(2);
const quickjs = await QuickJS.create({ wasm: readFileSync(wasm) });

const files = NAMES.map((name) => {
  // start.js evaluates exactly this text, under this name.
  const source = `(function (module, require, host) {${readFileSync(join(folder, `${name}.js`), "utf8")}\n})`;
  return { name, source, bytes: Buffer.from(quickjs.compile(source, `node:${name}`)) };
});

const data = ({ name, bytes }) => `(data $${name} "${bytes.toString("hex").replace(/../g, "\\$&")}")`;
const branch = ({ name, source, bytes }) => `
  (if (i64.eq (local.get $hash) (i64.const ${hash(source)}))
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
