// Who could know of what: comparing two events, and cutting through a run.

import assert from "node:assert/strict";
import { test } from "node:test";
import { becomes, lab, play, pointAt } from "./lab.mjs";

const { open } = lab();

const said = (page) => page.locator("[data-order]");
const cutThrough = (page) => page.locator("[data-cut]");

/** Selects an event of the list, the latest first. */
async function select(page, nth) {
  await page.keyboard.press("2");
  const row = page.locator("[data-event]").nth(nth);
  const event = await row.getAttribute("data-event");
  await row.click();
  await becomes(() => page.locator(".lab").getAttribute("data-events"), `${Number(event) + 1}`);
}

test("of two events that are ordered, the path between them is shown", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 150);
  // An event comes after the one before it at the same node.
  await select(page, 3);
  await page.locator("[data-pin] button").click();
  await page.locator(".tree dd .link, .tree dd button").nth(1).click();
  await becomes(() => said(page).getAttribute("data-order"), "IsBefore");
  await becomes(() => said(page).locator("ol li").count(), (count) => count >= 2, "the path has both ends");
  assert.deepEqual(errors, []);
});

test("a handle of the cut can be dragged", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 150);
  await page.keyboard.press("x");
  await cutThrough(page).waitFor();
  await page.keyboard.press("0");
  const canvas = page.locator("#space-time");
  const box = await canvas.boundingBox();
  // The first handle is what the pointer finds furthest to the right along the first lane.
  const y = box.y + 26 + 18;
  const x = await pointAt(page, canvas, y, box.x + box.width - 4, box.x + 60, -4);
  await page.mouse.down();
  await page.mouse.move(x - box.width / 3, y, { steps: 4 });
  await page.mouse.up();
  await becomes(() => cutThrough(page).getAttribute("data-cut"), "bad");
  assert.deepEqual(errors, []);
});

test("a cut is consistent until a message goes back over it, and the message is named", async () => {
  const { page, errors } = await open("#raft/calm");
  const { events } = await play(page, 150);
  await page.keyboard.press("2");
  await page.locator(`[data-event="${events - 10}"]`).click();
  await page.keyboard.press("x");
  const cut = cutThrough(page);
  await becomes(() => cut.getAttribute("data-cut"), "ok");
  // One node goes on while the others go back: soon it has heard what nobody has said.
  const buttons = cut.locator("button");
  const nodes = (await buttons.count()) / 2;
  for (let round = 0; round < 12 && (await cut.getAttribute("data-cut")) === "ok"; round += 1) {
    await buttons.nth(1).click();
    for (let node = 1; node < nodes; node += 1) await buttons.nth(2 * node).click();
  }
  await becomes(() => cut.getAttribute("data-cut"), "bad");
  await becomes(() => cut.locator("p").innerText(), /Inconsistent: \S+ from \S+ was received at n1/);
  await page.keyboard.press("x");
  await becomes(() => cut.count(), 0);
  assert.deepEqual(errors, []);
});
