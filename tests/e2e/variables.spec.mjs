// A node's variables: in the story of a JavaScript node, and in the workbench, where a click leads to a value's origin.

import assert from "node:assert/strict";
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { netsplit, useEngine } from "./command.mjs";
import { setCode } from "./editor.mjs";
import { ROOT, becomes, lab, stands } from "./lab.mjs";
import { graded, written } from "./solutions.mjs";

process.env.NETSPLIT_ENGINE = "wasmi";
const { open } = lab();
const LAPTOP = { reducedMotion: "reduce", viewport: { width: 1366, height: 768 } };
const gutter = (page, line) => page.locator(".cm-lineNumbers").getByText(String(line), { exact: true }).last().click();

function tested(source, flags) {
  const bin = written("node.mjs", source);
  copyFileSync(join(ROOT, "examples/programs/javascript/maelstrom.mjs"), join(bin, "../maelstrom.mjs"));
  return JSON.parse(netsplit("test", "--json", "--simulate", "--bin", bin, ...flags.split(" ")));
}

test("a story has the changes of top-level variables, and reading them runs none of the node's code", () => {
  const { link } = tested(`import { on, reply } from "./maelstrom.mjs";
let count = 0, { odd } = { odd: 1 };
const seen = new Set(), byKey = new Map(), loop = {};
const trap = { get calls() { count += 100; }, toJSON() { count += 100; } };
loop.self = loop;
on("echo", (_, request) => {
  let local = 5;
  count += local; seen.add("a"); byKey.set(7, { at: [1] }); odd = 0 / 0;
  if (count > 5) return;
  reply(request, { echo: "wrong" });
});`, "-w echo --node-count 1 --time-limit 1");
  const { changes, line } = JSON.parse(netsplit("why", "--json", link)).steps.at(-1);
  assert.deepEqual(Object.fromEntries(changes.map((it) => [it.variable, it.new ?? it.gained])), {
    "byKey[7]": { at: [1] },
    count: 5,
    odd: "NaN",
    seen: ["a"],
  });
  assert.equal(line.number, 10, "the wrong reply, and not the change beside it");
});

test("a change through another name has its own line", () => {
  const { link } = tested(`import { on, reply } from "./maelstrom.mjs";
const table = {};
on("echo", (_, request) => {
  const mine = (table.mine ??= { up: 0, down: 0 });
  mine.down = 7;
  const other = {}; other.unrelated = 1;
});`, "-w echo --node-count 1 --time-limit 1");
  assert.match(netsplit("why", link), /line 5: mine.down = 7;/);
});

test("a file of 30,000 characters has its variables", (t) => {
  const padding = Array.from({ length: 600 }, (_, nth) => `function f${nth}(a, b) { if (a) return [a.b + b, 1]; }`).join("\n");
  useEngine(t, "wasmtime");
  const { link } = tested(`import { on, reply } from "./maelstrom.mjs";
let count = 0;
on("echo", (_, request) => reply(request, { echo: ++count }));
${padding}`, "-w echo --node-count 1 --time-limit 1");
  assert.match(netsplit("why", link), /count 0 → 1/);
});

test("a request that hangs has the condition under which its handler returns", () => {
  const { link } = tested(`import { on, reply } from "./maelstrom.mjs";
let isReady = false;
on("echo", ({ echo }, request) => {
  if (!isReady) return;
  reply(request, { echo });
});`, "-w echo --node-count 1 --time-limit 1");
  assert.match(netsplit("why", link), /gets echo[^]*`!isReady` is true\s+\/\/ on echo, line 3; line 4: if \(!isReady\) return;/);
});

const LOGS = `import { on, reply } from "./maelstrom.mjs";
on("echo", ({ echo }, request) => { console.log("asked"); reply(request, { echo }); });`;

test("console.log is output in a lab, but fails a test", async () => {
  assert.ok(graded("--no-shrink", "lab/echo", written("node.mjs", LOGS))[0].passed > 0);
  assert.match(tested(LOGS, "-w echo --node-count 1 --time-limit 1").reason, /no message/);
  const { page, errors } = await open("#lab/echo", LAPTOP);
  await setCode(page, LOGS);
  await page.getByText("The test in the picture passes.").waitFor();
  // The lines that ran come from a second replay, after the verdict.
  await becomes(async () => {
    await gutter(page, 2);
    await page.waitForTimeout(500);
    return page.locator(".output-line samp", { hasText: "asked" }).count();
  }, (count) => count > 0);
  await becomes(() => page.getByText(/Maelstrom would refuse/).count(), 1);
  assert.deepEqual(errors, []);
});

/** A node forgets its own numbers when it hears of another's. */
const REPLACES = `import { node, on, reply, send } from "./maelstrom.mjs";
let all = [];
on("topology", (_, request) => reply(request));
on("broadcast", ({ message }, request) => {
  all.push(message);
  for (const peer of node.peers) send(peer, { type: "tell", message });
  reply(request);
});
on("tell", ({ message }) => {
  if (message < 0) {
    throw new Error("never");
  }
  all = [message];
});
on("read", (_, request) => reply(request, { messages: all }));
`;

const lines = async (page, kind) => (await page.locator(`.cm-line.${kind}`).allInnerTexts()).map((it) => it.trim());
const isAtStep = (page, name) => page.getByRole("option", { name, selected: true }).waitFor();

test("a click on a value leads to the line that made it, and from there to the sender", async () => {
  const { page, errors } = await open("#lab/broadcast", LAPTOP);
  await setCode(page, REPLACES);
  await page.locator('[data-action="examine"]').click();
  await stands(page, { middle: "story" });
  await page.getByRole("option", { name: /on read/ }).last().click();
  await page.locator('[data-path="all[0]"]').first().click();
  await becomes(() => lines(page, "writer"), ["all = [message];"]);
  await isAtStep(page, /gets n\d's tell/);
  assert.ok((await lines(page, "ran")).every((line) => !line.includes("never")));
  assert.deepEqual(await violations(page), []);

  await page.locator(".cm-line.writer").hover({ position: { x: 30, y: 8 } });
  await becomes(() => page.locator(".cm-tooltip").innerText(), /all = \[\d+]/);
  await page.locator(".variable-value.changed").first().click();
  await isAtStep(page, /gets broadcast/);
  assert.deepEqual(errors, []);
});

test("a script's value leads to its step, also with the keyboard", async () => {
  const { page, errors } = await open("#script/echo", LAPTOP);
  await setCode(page, `memory early = 0
memory late = 0
on start { start timer a in 10ms; start timer b in 20ms }
on timer a { early = 1 }
on timer b { late = 1 }
`);
  await page.getByText("The script runs.").waitFor();
  await becomes(async () => (await gutter(page, 5), page.locator(".variable-value.changed").count()), 1);
  await page.locator(".variable-list").press("ArrowDown");
  await page.keyboard.press("Enter");
  await page.locator('.variable-value.changed[data-path="early"]').waitFor();
  await becomes(() => lines(page, "writer"), ["on timer a { early = 1 }"]);
  assert.deepEqual(errors, []);
});
