// Why: who wrote a field, and what that needed.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { becomes, changed, lab, picture, play, repainted, run, stands, stop } from "./lab.mjs";

const { open } = lab();

/** Opens the inspector on whoever leads. */
async function leader(page) {
  await page.keyboard.press("1");
  await page.locator('[data-node][data-condition="leading"]').click();
}

const ask = (page, field) => page.locator(`[data-ask="${field}"]`);
const why = (page) => page.locator("[data-why]");
const needed = (page) => page.locator('[data-why-list="needed"] [data-event]');
const writes = (page) => page.locator('[data-why-list="writes"] [data-event]');

test("who leads was voted for: asked of its role, step by step back, and what that needed", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 150);
  await leader(page);
  await ask(page, "volatile.role").focus();
  await page.keyboard.press("Enter");
  await page.locator('[data-why="field"][aria-busy="false"]').waitFor();
  await becomes(() => writes(page).last().innerText(), /candidate → leader/);
  const before = await writes(page).count();
  const further = why(page).getByRole("button", { name: "Further back" });
  await further.click();
  await becomes(() => writes(page).count(), (count) => count > before);
  while (await further.count()) await further.click();
  // What it needed: some servers were asked for their votes, and gave them; and what each event changed.
  const told = async () => (await needed(page).allInnerTexts()).join("\n");
  await becomes(told, (text) => /vote/i.test(text) && text.includes("follower → candidate"));
  const [count, of] = (await page.locator("[data-why-count]").innerText()).match(/[\d,]+/g).map((it) => Number(it.replace(",", "")));
  await becomes(() => needed(page).count(), count);
  assert.ok(count < of, `${count} of ${of}`);
  // Each leads to its event, and the question stays.
  const first = await needed(page).first().getAttribute("data-event");
  await needed(page).first().click();
  await becomes(() => needed(page).first().getAttribute("aria-current"), "true");
  await stands(page, { events: `${Number(first) + 1}` });
  await why(page).getByRole("button", { name: "The next one" }).click();
  await becomes(() => needed(page).nth(1).getAttribute("aria-current"), "true");
  assert.deepEqual(await violations(page), []);
  await page.keyboard.press("Escape");
  await becomes(() => why(page).count(), 0);
  assert.deepEqual(errors, []);
});

test("a question is lit in the diagram, which keeps up with the run again when that is put away", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 600);
  await leader(page);
  const canvas = page.locator("#space-time");
  const before = await picture(page, canvas);
  await ask(page, "volatile.role").click();
  await page.locator('[data-why="field"][aria-busy="false"]').waitFor();
  const lit = await repainted(page, canvas, before);
  await why(page).getByRole("button", { name: "Close this question" }).click();
  await repainted(page, canvas, lit);
  await page.keyboard.press("Space");
  await becomes(() => run(page), ({ events }) => Number(events) > 900);
  const { time } = await stop(page);
  // The run stands in view: a click on the right edge of the diagram leads to about the same time.
  const box = await page.locator("#space-time").boundingBox();
  await picture(page, page.locator("#space-time"));
  const there = await changed(page, () => page.mouse.click(box.x + box.width * 0.5, box.y + box.height - 4));
  assert.ok(Math.abs(Number(there.time) - Number(time)) < 2e9, `${there.time} is far from ${time}`);
  assert.deepEqual(errors, []);
});

test("the list of events says who did what, by which rule, and what changed", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 60);
  await page.keyboard.press("Home");
  await page.keyboard.press("2");
  const told = async () => (await page.locator(".told [data-event]").allInnerTexts()).join("\n");
  await becomes(told, /role: follower → candidate[^]*currentTerm: 0 → 1|currentTerm: 0 → 1[^]*role: follower → candidate/);
  await page.locator(".told .row-rule").first().waitFor();
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(errors, []);
});

test("what happens is told from the first event on", async () => {
  const { page, errors } = await open("#device-coordinator/calm");
  await becomes(() => run(page), ({ events }) => Number(events) > 8);
  assert.doesNotMatch(await page.locator("[data-spoken]").innerText(), /Nothing has happened/);
  assert.deepEqual(errors, []);
});
