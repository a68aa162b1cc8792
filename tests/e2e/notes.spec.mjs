// A scenario of the gallery is told in notes.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { becomes, faster, lab, run, stands, started, useTool } from "./lab.mjs";

const { open } = lab();
const FAILURE = "#raft/vote-not-durable";
const note = (page, number) => page.locator(`[data-note="${number}"]`).waitFor();
const press = (page, action) => page.locator(`[data-action="${action}"]`).click();

test("a failure plays from note to note and ends on the figure, with the rule and the story one click away", async () => {
  const { page, errors } = await open(FAILURE, { panels: false });
  await note(page, 1);
  const size = await page.locator("#cluster").boundingBox();
  await press(page, "next-note");
  await note(page, 2);
  await stands(page, { playing: "false", time: "65000000" });
  await faster(page, 3);
  await page.keyboard.press("Space");
  await note(page, 4);
  const { hash } = await stands(page, { playing: "false", verdict: "violated", middle: "cluster" });
  assert.deepEqual(await page.locator("#cluster").boundingBox(), size);
  assert.equal(await page.locator(".alarm, .inspector").count(), 0);
  assert.deepEqual(await violations(page), []);

  await press(page, "with-rule");
  await becomes(() => page.locator("[data-note]").textContent(), /It refuses n2/);
  await stands(page, { verdict: "holds" });
  assert.equal(await page.locator("#lead:focus").innerText(), "The answer");
  await page.reload();
  await started(page);
  await note(page, 1);
  await press(page, "back");
  await note(page, 4);
  assert.equal((await run(page)).hash, hash);
  await press(page, "every-step");
  await page.locator(".story-steps").waitFor();
  await page.getByRole("button", { name: "Close the story" }).click();
  await note(page, 4);
  assert.deepEqual(errors, []);
});

test("whoever takes a run over has no notes until they undo that, and anybody can switch them off", async () => {
  const { page, errors } = await open(FAILURE, { panels: false, reducedMotion: "reduce", viewport: { width: 390, height: 844 } });
  const bar = await page.locator(".segments").boundingBox();
  await page.mouse.click(bar.x + bar.width * 0.6, bar.y + bar.height / 2);
  await note(page, 3);
  await page.keyboard.press("PageUp");
  await note(page, 2);
  await press(page, "by-hand");
  await page.locator("[data-notes]").waitFor({ state: "detached" });
  await page.keyboard.press("Control+z");
  await page.locator('[data-notes="4"]').waitFor();
  await useTool(page, "notes");
  await page.locator("[data-description]").waitFor();
  assert.deepEqual(errors, []);
});

test("an anomaly that the protocol allows is said to be allowed, and the answer leads to the run that its file names", async () => {
  const { page, errors } = await open("#quorum-kv/not-linearizable", { panels: false, reducedMotion: "reduce" });
  await page.locator("button.step-caption").last().click();
  await becomes(() => page.locator('.chip.warn[data-chip="verdict"]').allInnerTexts(), ["Allowed: quorum reads do not promise linearizability"]);
  await page.keyboard.press("Enter");
  await page.locator('[data-note="answer"]').waitFor();
  await page.keyboard.press("Enter");
  await stands(page, { scenario: "abd/intro" });
  assert.deepEqual(errors, []);
});

test("on a phone, the story and the figure take turns", async () => {
  const { page, errors } = await open(FAILURE, { panels: false, reducedMotion: "reduce", viewport: { width: 390, height: 844 } });
  await page.locator(".segments input").press("End");
  await press(page, "every-step");
  await page.locator(".story-steps").waitFor();
  await press(page, "take-turns");
  await page.locator(".story-steps").waitFor({ state: "hidden" });
  await becomes(async () => (await page.locator("#cluster").boundingBox())?.height, (height) => height > 350);
  assert.deepEqual(errors, []);
});

test("the narration follows a run that plays on after a violation", async () => {
  const { page, errors } = await open("#raft/vote-not-durable");
  await faster(page);
  await stands(page, { verdict: "violated", playing: "false" });
  await page.locator('[data-action="play"]').click();
  await stands(page, { time: "300000000" });
  await becomes(() => page.locator(".narration").innerText(), (told) => !/leads/.test(told));
  assert.deepEqual(errors, []);
});
