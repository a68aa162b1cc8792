// Two branches side by side: where they part, what differs in words, and the same moment in both.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { LONG, becomes, changed, copyLink, lab, settled, play, run, stands, stop } from "./lab.mjs";

const { open } = lab();

const comparing = (page) => page.locator("[data-compare]");
const compared = (page) => comparing(page).evaluate((element) => ({ ...element.dataset }));

/** Makes a branch: goes back to a share of the time line, and does the first thing that is offered there. */
async function branch(page, share = 0.2) {
  const box = await page.locator("#timeline").boundingBox();
  await changed(page, () => page.mouse.click(box.x + box.width * share, box.y + box.height / 2));
  const { time } = await changed(page, () => page.locator("[data-try]").first().click());
  await page.locator("[data-branch]").nth(1).waitFor();
  return Number(time);
}

/** Lays the first branch beside the run. */
async function compare(page) {
  await page.locator('[data-action="compare"]').first().click();
  await comparing(page).waitFor();
}

/** Both runs stand at the same moment; resolves with how the one on the table stands. */
async function together(page) {
  const both = async () => [await run(page), await compared(page)];
  const [here] = await becomes(both, ([here, there]) => here.time === there.besideTime);
  return here;
}

test("a comparison says where the runs part, what differs and what clients noticed, and its link opens it", async () => {
  const { page, errors } = await open("#raft/calm", { permissions: ["clipboard-read", "clipboard-write"] });
  const { events } = await play(page, 300);
  const begun = await branch(page);
  await compare(page);
  const both = await becomes(() => compared(page), (both) => Number(both.differHere) > 0 && Number(both.differThere) > 0);
  assert.equal(Number(both.parting), begun, "they part where somebody interfered");
  assert.ok(Number(both.differHere) < Number(events), "what was before is the same");
  for (const canvas of ["#space-time", "#beside"]) await page.locator(canvas).waitFor();
  // The same in words.
  const words = page.locator("[data-differences]");
  await becomes(() => words.innerText(), /The runs diverge at .* crashes, only in A/);
  await becomes(() => words.locator("[data-apart]").allInnerTexts(), (rows) => rows.length >= 2);
  await becomes(() => words.locator("[data-difference]").count(), (count) => count > 2);

  const noticed = await becomes(() => page.locator("[data-noticed]").innerText(), /(much longer in A|A has not answered)[^]*c1: write/);
  assert.equal(await page.locator("[data-state-of]").count(), 0);
  const other = await open(new URL(await copyLink(page)).hash);
  await becomes(() => other.page.locator("[data-noticed]").innerText(), noticed);
  assert.deepEqual([errors, other.errors], [[], []]);
});

test("one goes from difference to difference with both runs, and compares a node field by field", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 300);
  const begun = await branch(page);
  await compare(page);
  await changed(page, () => page.keyboard.press("End"));
  await together(page);
  await page.getByRole("button", { name: "First difference" }).click();
  await stands(page, { time: `${begun}` });
  let at = begun;
  const seen = new Set();
  for (let presses = 0; presses < 30 && seen.size < 2; presses += 1) {
    await page.keyboard.press("j");
    await becomes(() => run(page), ({ time }) => Number(time) > at, "on and on");
    at = Number((await together(page)).time);
    seen.add(await page.locator("[data-state-of]").first().getAttribute("data-state-of"));
  }
  assert.ok(seen.size > 1, "several nodes differ");
  await page.keyboard.press("k");
  await becomes(() => run(page), ({ time }) => Number(time) < at);

  await changed(page, () => page.keyboard.press("End"));
  await page.locator("[data-apart] .link").first().click();
  const state = page.locator("[data-state-of]");
  await becomes(() => state.getAttribute("data-fields"), (fields) => Number(fields) > 0);
  const rows = await state.locator("tr.apart").evaluateAll((all) =>
    all.map((row) => [...row.querySelectorAll("td")].map((cell) => cell.textContent)),
  );
  assert.equal(rows.length, Number(await state.getAttribute("data-fields")));
  for (const [here, there] of rows) assert.notEqual(here, there);
  await becomes(() => state.innerText(), /First difference at/);
  // Before they part, nothing does.
  await page.keyboard.press("Home");
  await becomes(() => page.locator("[data-state-of] tr.apart").count(), 0);
  assert.deepEqual(errors, []);
});

test("what is beside can be picked, and points to what is the same in the other", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 300);
  await branch(page);
  await compare(page);
  // Wherever it stood, it may have been at the very event that is picked.
  await page.keyboard.press("Home");
  const { time } = await stands(page, { events: "0" });
  await page.keyboard.press("0");
  await settled(page);
  const canvas = page.locator("#beside");
  const box = await canvas.boundingBox();
  // Along the first lane, from the right, until something is pointed at and picked.
  const y = box.y + 26 + (box.height - 32) / 10;
  const pointing = () => canvas.evaluate((element) => element.classList.contains("pointing"));
  let after = { time };
  for (let x = box.x + box.width - 6; x > box.x + 80 && after.time === time; x -= 3) {
    await page.mouse.move(x, y);
    if (!(await pointing())) continue;
    await page.mouse.click(x, y);
    await settled(page);
    after = await run(page);
  }
  assert.notEqual(after.time, time, "there is an event in the first lane");
  await together(page);
  assert.deepEqual(errors, []);
});

test("one leaves by key, and what is played goes on in both", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 200);
  await branch(page);
  await page.keyboard.press("b");
  await comparing(page).waitFor();
  const before = await changed(page, () => page.keyboard.press("End"));
  await together(page);
  const differed = Number((await compared(page)).differHere);
  await page.keyboard.press("Space");
  await becomes(() => run(page), ({ events }) => Number(events) >= Number(before.events) + 150);
  await stop(page);
  await together(page);
  await becomes(() => compared(page), ({ differHere }) => Number(differHere) > differed);
  await page.keyboard.press("Escape");
  await becomes(() => comparing(page).count(), 0);
  await page.locator("#cluster").waitFor();
  // By name, from the palette.
  await page.keyboard.press("Control+k");
  await page.keyboard.type("compare with the first");
  await page.keyboard.press("Enter");
  await comparing(page).waitFor();
  // Who plays the branch beside changes places with it.
  await page.locator("[data-branch]").first().locator(".branch-lane").click();
  await becomes(() => comparing(page).getAttribute("data-compare"), "1");
  await page.locator("[data-branch]").nth(1).getByRole("button", { name: "Forget this branch" }).click();
  await becomes(() => comparing(page).count(), 0, "what is forgotten is not compared with");
  assert.deepEqual(errors, []);
});

test("at 390 pixels and for assistive technology", async () => {
  const { page, errors } = await open("#raft/calm", { viewport: { width: 390, height: 844 } });
  await play(page, 250);
  await branch(page);
  await compare(page);
  for (const canvas of ["#space-time", "#beside"]) {
    const box = await page.locator(canvas).boundingBox();
    assert.ok(box.width > 360 && box.height > 90, `${canvas}: ${JSON.stringify(box)}`);
  }
  await page.locator("[data-differences]").waitFor();
  const wide = await page.evaluate(() => document.documentElement.scrollWidth);
  assert.ok(wide <= 390, `${wide} pixels wide`);
  await page.locator('[data-difference]').first().click();
  assert.deepEqual(await violations(page), []);
  await page.getByRole("button", { name: /End the comparison/ }).click();
  await becomes(() => comparing(page).count(), 0);
  await page.locator("#cluster").waitFor();
  assert.deepEqual(errors, []);
});

test("a wide page is accessible", LONG, async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 250);
  await branch(page);
  await compare(page);
  await changed(page, () => page.keyboard.press("End"));
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(errors, []);
});
