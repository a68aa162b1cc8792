// Branches: what is done in the past begins one, the old future stays, what is undone does too, and links carry them all.

import assert from "node:assert/strict";
import { test } from "node:test";
import { becomes, changed, lab, play, remarked, stands } from "./lab.mjs";

const { open } = lab();

const lanes = (page) => page.locator("[data-branch]");
const button = (page, nth, name) => lanes(page).nth(nth).getByRole("button", { name });

/** Goes back to a share of the time line. */
async function goBack(page, share) {
  const box = await page.locator("#timeline").boundingBox();
  await changed(page, () => page.mouse.click(box.x + box.width * share, box.y + box.height / 2));
}

/** Does the first thing that is offered: the leader crashes. */
const crash = (page) => changed(page, () => page.locator("[data-try]").first().click());

test("branches are named after what they began with, renamed and forgotten", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 300);
  await goBack(page, 0.25);
  await crash(page);
  const name = lanes(page).nth(1).locator("input");
  await becomes(() => name.inputValue(), /crashes/);
  await name.fill("without a leader");
  await name.press("Enter");
  await page.locator("body").click({ position: { x: 5, y: 5 } });
  await becomes(() => lanes(page).nth(1).locator(".branch-lane").textContent(), "without a leader");
  await button(page, 0, "Forget this branch").click();
  await becomes(() => lanes(page).count(), 0);
  assert.deepEqual(errors, []);
});

test("an undone crash leaves a branch, where it can be found again", async () => {
  const { page, errors } = await open("#raft/calm");
  const before = await play(page, 100);
  const crashed = await crash(page);
  await remarked(page, () => page.keyboard.press("Control+z"), /kept as a branch/);
  await stands(page, { hash: before.hash });
  await becomes(() => lanes(page).count(), 2);
  await becomes(() => lanes(page).nth(1).locator("input").inputValue(), /crashes/);
  await lanes(page).nth(1).locator(".branch-lane").click();
  await page.keyboard.press("End");
  await stands(page, { hash: crashed.hash });
  // There the crash began the branch: to undo it is to go back to the run without it.
  await page.keyboard.press("Control+z");
  await becomes(() => lanes(page).first().getAttribute("aria-current"), "true");
  await becomes(() => lanes(page).count(), 2);
  assert.deepEqual(errors, []);
});

test("only the latest undo keeps a branch", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 100);
  for (let times = 0; times < 3; times += 1) {
    const { hash } = await changed(page, () => page.keyboard.press("ArrowRight"));
    await crash(page);
    await page.keyboard.press("Control+z");
    await stands(page, { hash });
    await becomes(() => lanes(page).count(), 2);
  }
  assert.deepEqual(errors, []);
});

test("an intervention in the past begins a branch, and a link carries all branches", async () => {
  const { page, errors } = await open("#raft/calm");
  const before = await play(page, 300);
  await goBack(page, 0.25);
  const { hash } = await crash(page);
  await becomes(() => page.url(), /#2/);
  const again = await open(new URL(page.url()).hash);
  await becomes(() => lanes(again.page).count(), 2);
  await stands(again.page, { hash });
  await lanes(again.page).first().locator(".branch-lane").click();
  await becomes(() => lanes(again.page).first().getAttribute("aria-current"), "true");
  await again.page.keyboard.press("End");
  await stands(again.page, { hash: before.hash, events: before.events });
  assert.deepEqual([...errors, ...again.errors], []);
});
