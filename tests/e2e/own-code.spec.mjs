// Whose code the editor shows, and which levels count for it: after a reload, in a friend's link, and in a second check.

import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { netsplit } from "./command.mjs";
import { codeOf, setCode } from "./editor.mjs";
import { becomes, lab } from "./lab.mjs";

const { open } = lab();
const CALM = { reducedMotion: "reduce" };
const click = (page, action) => page.locator(`[data-action="${action}"]`).click();
const holds = (page, text) => becomes(() => codeOf(page), text);
const passed = (page, levels) => page.locator(`.exercise[data-passed="${levels}"][data-busy="false"]`).waitFor();
const go = (page, hash) => page.evaluate((hash) => (location.hash = hash), hash);
const echo = (author) => `import { on, reply } from "./maelstrom.mjs";
on("echo", ({ echo }, request) => reply(request, { echo })); // by ${author}`;

/** Types code, and resolves with the link to its run. */
async function type(page, text) {
  await setCode(page, text);
  const holdsText = (hash) => !hash.includes("/") && netsplit("show", hash).includes(text.split("// ").at(-1));
  return becomes(() => page.evaluate(() => location.hash.slice(1)), holdsText);
}

async function student() {
  const opened = await open("#lab/echo", CALM);
  await click(opened.page, "to-code");
  return opened;
}

test("a reload shows the newest text, even if it asks for the address of an older one", async () => {
  const { page } = await student();
  const older = await type(page, echo("Ada, at first"));
  await type(page, "// all anew");
  await page.addInitScript((older) => history.replaceState(null, "", `#${older}`), older);
  await page.reload();
  await holds(page, "// all anew");
  assert.equal(await page.locator(".code-owner").count(), 0);
});

test("a friend's code and its levels count only once it is taken, and the version that passed is marked", async () => {
  const friend = await student();
  const [failing, passing] = [await type(friend.page, "// Bo has no idea"), await type(friend.page, echo("Bo"))];
  await friend.page.close();
  const { page, errors } = await student();
  await type(page, echo("Ada"));
  await go(page, passing);
  await holds(page, echo("Bo"));
  await setCode(page, echo("Bo and Ada"));
  await page.reload();
  await holds(page, echo("Bo and Ada"));
  await click(page, "examine");
  await passed(page, 3);
  assert.deepEqual(await violations(page), []);
  await click(page, "own-code");
  await holds(page, echo("Ada"));
  await passed(page, 0);

  await page.goBack();
  await holds(page, echo("Bo and Ada"));
  await click(page, "examine");
  await passed(page, 3);
  await click(page, "take-code");
  await type(page, echo("Ada again"));
  await go(page, failing);
  await page.locator("[data-action=take-code]").waitFor();
  await passed(page, 0);
  await click(page, "own-code");
  await holds(page, echo("Ada again"));
  await passed(page, 3);
  await page.locator(".versions summary").click();
  await page.locator(".versions li", { hasText: "passed 3 of 3 levels" }).getByRole("button").click();
  await holds(page, echo("Bo and Ada"));
  assert.deepEqual(errors, []);
});

/** A teacher's link to an exercise for two nodes. */
function exercise(t, script, exam) {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-exercise-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "hello.toml");
  writeFileSync(file, `title = "Hello"\nnodes = { node = 2 }\nprotocol.script = ${JSON.stringify(script)}\nconfig.exam = ${JSON.stringify(exam)}`);
  return netsplit("link", file).trim();
}

test("a check begins with the run that failed last, also after a reload", async (t) => {
  const exam = 'level\nlevel crash\ninvariant once { for n in nodes { if n.starts > 1 { fail "restarted" } } }';
  const { page } = await open(`#${exercise(t, "disk starts = 0\non start { starts += 1 }\n", exam)}`, { ...CALM, panels: true });
  await click(page, "examine");
  await passed(page, 1);
  await type(page, `${await codeOf(page)}// not mended`);
  await page.reload();
  await passed(page, 1);
  await click(page, "examine");
  await passed(page, 0);
  await click(page, "examine");
  await passed(page, 1);
});

test("two teachers' links to exercises with one title keep their own code", async (t) => {
  const [first, second] = ["lost", "crash"].map((fault) => exercise(t, `disk ${fault}_seen = false`, `level ${fault}\ninvariant anything { }`));
  const { page, errors } = await open(`#${first}`, { ...CALM, panels: true });
  await setCode(page, "disk mine = true");
  await go(page, second);
  await holds(page, /crash_seen/);
  await passed(page, 0);
  assert.equal(await page.locator(".code-owner").count(), 0);
  assert.deepEqual(errors, []);
});
