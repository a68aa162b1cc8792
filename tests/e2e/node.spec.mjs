// Compares what a simulated node has of Node.js (www/javascript/node) with the Node.js that runs this test.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import { IS_WINDOWS } from "./browser.mjs";
import { netsplit, redirectTemporary, useEngine } from "./command.mjs";
import { DIST, LONG, ROOT, sample } from "./lab.mjs";

const temporary = redirectTemporary("netsplit-node-");
Object.assign(process.env, { NETSPLIT_SITE: DIST, NETSPLIT_ENGINE: "wasmi" });

const text = (name) => readFileSync(join(ROOT, "tests/e2e/node", name), "utf8");

/** Writes files into a folder of their own, and returns the path of the first. */
function written(files) {
  const folder = mkdtempSync(join(temporary, "node-"));
  mkdirSync(join(folder, "lib"));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  return join(folder, Object.keys(files)[0]);
}

/** The lines of a program's standard error in the simulation. */
function simulated(bin) {
  const flags = "-w echo --node-count 1 --time-limit 1 --instruction-limit 2e10 --json --simulate";
  const { folder } = JSON.parse(netsplit("test", ...flags.split(" "), "--bin", bin));
  return readFileSync(join(folder, "n0.stderr"), "utf8").trimEnd().split("\n");
}

const POSIX = { skip: IS_WINDOWS && "a simulated node has the paths and error codes of POSIX, and Node.js on Windows has others" };

/** The same under Node.js. */
function real(bin) {
  const options = { encoding: "utf8", cwd: dirname(bin), env: { TZ: "UTC" }, input: '{"body":{"type":"init"}}\n' };
  return spawnSync(process.execPath, ["--no-warnings", bin], options).stderr.trimEnd().split("\n");
}

const probing = (probes) => written({ "probe.cjs": text("probe.cjs"), "probes.json": JSON.stringify(probes) });

test("each probe has the outcome that it has under Node.js", POSIX, (t) => {
  useEngine(t, "wasmtime");
  const bin = probing(text("probes.txt").match(/^[^#\n].*/gm).map((line) => line.split(/ ?;; /)));
  const [ours, theirs] = [simulated(bin), real(bin)];
  assert.equal(theirs.at(-1), "done", theirs.slice(-20).join("\n"));
  assert.deepEqual(ours, theirs);
});

test("programs load their files, read their input and end as under Node.js", POSIX, () => {
  const others = { "lib/a.mjs": "export const meta = import.meta;", "lib/b.cjs": "exports.named = require.main;", "lib/c.json": "[1]" };
  for (const program of sample(text("programs.txt").split("\n--- ").slice(1))) {
    const [name, ...lines] = program.split("\n");
    const bin = written({ [name]: lines.join("\n"), ...others });
    assert.deepEqual(simulated(bin), real(bin));
  }
});

test("each name of Node.js is refused by that name, or else it is probed", LONG, () => {
  const names = readFileSync(join(ROOT, "www/javascript/node/names.js"), "utf8");
  const printed = simulated(written({ "refusals.cjs": text("refusals.cjs"), "owners.cjs": text("owners.cjs"), "names.cjs": names }));
  const { offered, refused, wrong } = JSON.parse(printed.at(-1));
  assert.deepEqual(wrong, []);
  assert.ok(refused.length > 500);
  const probed = new Set((text("probes.txt") + text("programs.txt")).match(/\w+/g));
  const language = runInNewContext("Object.getOwnPropertyNames(globalThis)");
  const isLanguage = (key) => (key !== "console" && language.includes(key)) || /^(Iterator|Float16Array|SuppressedError|\w*DisposableStack)$/.test(key);
  // One probe goes through all of Buffer's methods for numbers.
  const isExempt = (owner, key) => isLanguage(owner === "globalThis" ? key : owner) || (owner === "Buffer.prototype" && /^(read|write)/.test(key));
  assert.deepEqual(offered.filter(([owner, key]) => !probed.has(key) && !isExempt(owner, key)), []);
});

test("what is lacking within a function is named, too", () => {
  const lacking = {
    "option captureRejections of EventEmitter": "new EE({ captureRejections: true })",
    "option recursive of fs.readdir": "fs.readdirSync(D, { recursive: true })",
    "option transfer of structuredClone": "structuredClone(1, { transfer: [new ArrayBuffer(1)] })",
    "option terminal of readline.createInterface": "readline.createInterface({ input: {}, output: {}, terminal: true })",
    "option hour12 of toLocaleTimeString": "new Date().toLocaleTimeString('en', { hour12: false })",
    "locale tr of toLocaleLowerCase": "'I'.toLocaleLowerCase('tr')",
    "access to an open file that was removed": "fs.writeSync(fs.openSync(F, 'w'), (fs.unlinkSync(F), 'a'))",
    "file /dev/urandom": "fs.existsSync('/dev/urandom')",
    "algorithm sha3-256 of crypto.createHash": "crypto.createHash('sha3-256')",
    "option signal of fs.createWriteStream": "fs.createWriteStream(F, { signal: new AbortController().signal })",
    "TextDecoder for gbk": "new TextDecoder('gbk')",
    "URL other than that of a file": "new URL('data:,a')",
    "util.inspect of an iterator's items": "util.inspect(new Set([1]).keys())",
  };
  const printed = simulated(probing([["", ...Object.values(lacking)]]));
  assert.deepEqual(printed.flatMap((line) => line.match(/(?<=^netsplit:lacks ).*/) ?? []), Object.keys(lacking));
});
