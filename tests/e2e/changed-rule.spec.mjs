// "Change a rule": an edit of a protocol's script, the question whether it is still right, and the answers.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { codeOf, editor, setCode } from "./editor.mjs";
import { becomes, lab, stands, useTool } from "./lab.mjs";

const { open } = lab();
const CALM = { reducedMotion: "reduce", panels: false };
const click = (page, action) => page.locator(`[data-action="${action}"]`).click();
const answer = (page, name) => page.locator(`[data-answer="${name}"]`).innerText();

async function edit(page, script, from, to) {
  assert.ok(script.includes(from), from);
  await setCode(page, script.replace(from, to));
}

test("a changed rule of Raft is told as an unsafe run, whose short link leads back to the edit", async () => {
  const { page, errors } = await open("#raft/intro", CALM);
  await click(page, "change-rule");
  await editor(page).waitFor();
  const script = await codeOf(page);
  await edit(page, script, "disk votedFor", "memory votedFor");
  await page.keyboard.press("Control+Enter");
  await page.locator('[data-note="1"]').waitFor();
  const notes = () => page.locator(".guide .note .guide-text").allTextContents();
  const told = await notes();
  await becomes(() => page.url(), (link) => link.includes("?moves=4") && link.length <= 1500);
  await page.reload();

  await becomes(notes, told);
  await becomes(() => page.locator(".guide h2").innerText(), /^Unsafe: n\d acts as leader in term/);
  await becomes(() => page.locator(".guide-words > .edits :is(del, ins)").allInnerTexts(), ["disk votedFor = none", "memory votedFor = none"]);
  assert.equal(await page.locator(".chip.ok").count(), 0);
  assert.match(await page.locator(".acting-note .guide-text").first().textContent(), /change acts here/);
  assert.deepEqual(await violations(page), []);
  await click(page, "with-rule");
  await page.locator(".guide .chip.ok").waitFor();

  await click(page, "edit-again");
  await becomes(() => page.locator("#script-editor .removed").innerText(), "disk votedFor = none");
  await click(page, "take-back");
  await becomes(() => codeOf(page), script);
  assert.deepEqual(errors, []);
});

test("the checks follow a renamed variable, and say when they have lost what they judge", async () => {
  const { page, errors } = await open("#two-phase-commit/intro", CALM);
  await click(page, "change-rule");
  await editor(page).waitFor();
  const script = await codeOf(page);
  const end = script.indexOf("// ---- What must hold");
  const withRules = (change) => setCode(page, change(script.slice(0, end)) + script.slice(end));

  await withRules((rules) => rules.replace(/\bok\b/g, "agrees"));
  assert.match(await answer(page, "unknown"), /^Unknown\..*`?ok`?, which your rules no longer have/);
  await withRules((rules) => rules.replace(/\bstate\b/g, "phase").replace('disk phase = "working"', 'memory phase = "working"'));
  await becomes(() => answer(page, "none"), /will be fitted/);
  await click(page, "ask");
  await becomes(() => page.locator(".guide h2").innerText(), /^Unsafe: \w+ (commits|aborts), but/);
  assert.deepEqual(errors, []);
});

test("what cannot be searched gets a plain answer, and a stopped search says what it has covered", async () => {
  const { page, errors } = await open("#raft/calm", { ...CALM, viewport: { width: 390, height: 844 } });
  await useTool(page, "open-rules");
  await editor(page).waitFor();
  const script = await codeOf(page);
  await click(page, "ask");
  assert.match(await answer(page, "unchanged"), /no rule yet/);
  await edit(page, script, "disk votedFor", "disc votedFor");
  await click(page, "ask");
  await becomes(() => answer(page, "mistake"), /cannot be searched[^]*Line \d+/i);
  await edit(page, script, "if other != n {", "if false {");
  assert.match(await answer(page, "checks"), /original promises/);

  await edit(page, script, "150ms..300ms", "160ms..300ms");
  await click(page, "ask");
  // By then each check has had something to judge.
  await becomes(() => page.locator(".question").innerText(), /Runs tried: [1-9][\d,]{2}/);
  assert.deepEqual(await violations(page), []);
  await click(page, "stop-search");
  const covered = await answer(page, "nothing");
  assert.match(covered, /^Nothing found\..*runs with 3 nodes.*no proof/);
  await becomes(() => page.url(), /#lesson\//);
  await page.reload();
  await stands(page, { workbench: "" });
  await becomes(() => answer(page, "nothing"), covered);
  await click(page, "search-on");
  await answer(page, "searching");
  await edit(page, script, "150ms..300ms", "170ms..300ms");
  await answer(page, "none");
  assert.deepEqual(errors, []);
});
