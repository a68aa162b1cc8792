// A program that shows a log gets the picture of logs, with its partition as groups and its clients as one line.

import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { netsplit } from "./command.mjs";
import { DIST, becomes, lab, settled } from "./lab.mjs";

const { open } = lab();
const folder = mkdtempSync(join(tmpdir(), "netsplit-log-picture-"));
after(() => rmSync(folder, { recursive: true }));
process.env.NETSPLIT_SITE = DIST;

const NODE = `import { node, on, reply, show } from "./maelstrom.mjs";
const log = [{ term: 0 }, { term: 1, op: { type: "write", key: 0, value: 3 } }, { term: 2, op: "x" }];
on("init", () => show({ votedFor: "n0", role: node.id === "n0" ? "leader" : "follower", term: 2, log, committed: 1 }));
on("echo", ({ echo }, message) => reply(message, { echo }));`;

const SCENARIO = `protocol = "program"
until = "500ms"
nodes = { node = 3, client = 12 }
timeline = [{ at = "100ms", cut-both = ["n1", "n0"] }, { at = "100ms", cut-both = ["n1", "n2"] }, { at = "200ms", crash = "n2" }]

[config]
program = "node.mjs"
workload = "echo"
source = '''
${NODE}'''`;

test("logs open by themselves, a node that is down keeps its log, and the cards are one click away", async () => {
  writeFileSync(join(folder, "logs.toml"), SCENARIO);
  const { page, errors } = await open(`#${netsplit("link", join(folder, "logs.toml")).trim()}`, { reducedMotion: "reduce" });
  const twin = async () => (await page.locator("[data-picture-text] li").allTextContents()).join("\n");
  const text = await becomes(twin, /^n2: down; follower; term 2; .*committed up to 1; entry 1 of term 1 write 0 3; entry 2 of term 2 x$/m);
  assert.match(text, /\npartition: n0, n2 \| n1\n12 clients[^\n]*$/);
  assert.equal(await page.locator('[data-picture][aria-pressed="true"]').innerText(), "Logs");

  await settled(page);
  const first = await becomes(() => page.locator("#cluster").evaluate((canvas) => {
    const { left, top, bottom } = canvas.getBoundingClientRect();
    for (let y = top; y < bottom; y += 4) {
      canvas.dispatchEvent(new PointerEvent("pointermove", { clientX: left + 88, clientY: y, bubbles: true }));
      if (canvas.classList.contains("pointing")) return [left + 88, y + 10];
    }
    return null;
  }), Boolean);
  await page.mouse.click(...first);
  await page.getByRole("menuitem", { name: "Crash", exact: true }).waitFor();
  await page.keyboard.press("Escape");

  await page.locator('[data-picture="cards"]').click();
  await becomes(twin, /^partition: /);
  assert.deepEqual(errors, []);
});
