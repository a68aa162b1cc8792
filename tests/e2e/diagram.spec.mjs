// The space-time diagram: its axis, its direction, what it leaves out, and the time line as its map.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { becomes, changed, lab, picture, play, pointAt, repainted, settled, useCommand } from "./lab.mjs";

const { open } = lab();
const SMALL = { width: 390, height: 844 };

const board = (page) => page.locator(".board.space-time");
const canvas = (page) => page.locator("#space-time");
const tool = (page, name) => page.locator(`[data-action="${name}"]`);
const title = (page) => page.locator(".thing-title");

test("Lamport time is the axis at a press of a button, and stays so after a reload", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 150);
  await becomes(() => board(page).getAttribute("data-axis"), "physical");
  const before = await picture(page, canvas(page));
  await page.locator('.diagram-bar [data-action="logical"]').click();
  await becomes(() => board(page).getAttribute("data-axis"), "logical");
  await becomes(() => tool(page, "logical").getAttribute("aria-pressed"), "true");
  await repainted(page, canvas(page), before);
  // Whoever clicks on an empty place goes to an event, the last of that lane there. The top of the first lane is empty.
  await page.keyboard.press("0");
  const box = await canvas(page).boundingBox();
  await settled(page);
  const early = await changed(page, () => page.mouse.click(box.x + 120, box.y + 27));
  const late = await changed(page, () => page.mouse.click(box.x + box.width - 60, box.y + 27));
  assert.ok(Number(early.events) < Number(late.events));
  await page.reload();
  await becomes(() => board(page).getAttribute("data-axis"), "logical");
  await page.keyboard.press("a");
  await becomes(() => board(page).getAttribute("data-axis"), "physical");
  assert.deepEqual(errors, []);
});

test("the cut can be dragged along Lamport time", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 150);
  await page.keyboard.press("a");
  await page.keyboard.press("x");
  await page.locator("[data-cut]").waitFor();
  await page.keyboard.press("0");
  await settled(page);
  const box = await canvas(page).boundingBox();
  const pointing = () => canvas(page).evaluate((element) => element.classList.contains("pointing"));
  const y = box.y + 26 + 18;
  // From the right, the first thing to be pointed at may be a message that is on its way: it is not dragged.
  const cut = () => page.locator("[data-cut]").getAttribute("data-cut");
  for (let x = box.x + box.width - 4; x > box.x + 60 && (await cut()) === "ok"; x -= 4) {
    await page.mouse.move(x, y);
    if (!(await pointing())) continue;
    await page.mouse.down();
    await page.mouse.move(x - box.width / 3, y, { steps: 4 });
    await page.mouse.up();
    await settled(page);
    if ((await cut()) === "ok") await page.keyboard.press("0");
  }
  await becomes(cut, "bad");
  assert.deepEqual(errors, []);
});

test("a node is hidden from its name's menu, and comes back", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 150);
  const box = await canvas(page).boundingBox();
  const first = { x: box.x + 20, y: box.y + 26 + 12 };
  await page.mouse.click(first.x, first.y);
  await becomes(() => title(page).innerText(), /^n1/);
  await page.mouse.click(first.x, first.y, { button: "right" });
  await page.getByRole("menuitem", { name: "More" }).click();
  await page.locator("[role=menuitem]", { hasText: "Hide in the diagram" }).click();
  await page.locator("[data-left-out]", { hasText: "Hidden nodes: 1" }).waitFor();
  await settled(page);
  // The second node is the first lane now.
  await page.mouse.click(first.x, first.y);
  await becomes(() => title(page).innerText(), /^n2/);
  await page.locator("[data-left-out] button").click();
  await becomes(() => page.locator("[data-left-out]").count(), 0);
  await settled(page);
  await page.mouse.click(first.x, first.y);
  await becomes(() => title(page).innerText(), /^n1/);
  assert.deepEqual(errors, []);
});

test("nodes and types of messages are chosen from a list, by keyboard too", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 150);
  await page.keyboard.press("w");
  const sieve = page.locator("#sieve");
  const types = sieve.locator("fieldset").nth(1).locator("input");
  await becomes(() => types.count(), (count) => count >= 3, "every type that was sent is there");
  const before = await picture(page, canvas(page));
  await types.first().focus();
  await page.keyboard.press("Space");
  await page.locator("[data-left-out]", { hasText: "1 message types hidden" }).waitFor();
  await repainted(page, canvas(page), before);
  await sieve.locator("[data-sieve=nodes] input").nth(2).uncheck();
  await page.locator("[data-left-out]", { hasText: "Hidden nodes: 1" }).waitFor();
  assert.deepEqual(await violations(page), []);
  await page.keyboard.press("w");
  await becomes(() => sieve.count(), 0);
  assert.deepEqual(errors, []);
});

test("runs of local events collapse", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 150);
  await page.keyboard.press("0");
  const before = await picture(page, canvas(page));
  await useCommand(page, "Collapse runs of local events");
  await becomes(() => tool(page, "collapse").getAttribute("aria-pressed"), "true");
  await page.keyboard.press("z");
  await becomes(() => tool(page, "collapse").count(), 0);
  await becomes(() => picture(page, canvas(page)), before);
  assert.deepEqual(errors, []);
});

test("time may go down, with a column per node", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 150);
  for (const name of ["sift", "downward", "sift"]) await tool(page, name).click();
  await becomes(() => board(page).getAttribute("data-time"), "down");
  await settled(page);
  const box = await canvas(page).boundingBox();
  // The name of the last node is at the right, above its column.
  await page.mouse.click(await pointAt(page, canvas(page), box.y + 14, box.x + box.width - 4, box.x, -16), box.y + 14);
  await becomes(() => title(page).innerText(), /^c1/);
  const before = await picture(page, canvas(page));
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
  await page.mouse.wheel(0, -300);
  await repainted(page, canvas(page), before);
  assert.deepEqual(errors, []);
});

test("what the diagram shows is dragged along the time line", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 300);
  const line = await page.locator("#timeline").boundingBox();
  const y = line.y + line.height - 8;
  await settled(page);
  const x = await page.locator("#timeline").evaluate((canvas, y) => {
    const { left, right } = canvas.getBoundingClientRect();
    // Marks are narrower than what the diagram shows.
    let [x, wide] = [left + 12, 0];
    for (; x < right && wide < 5; x += 4) {
      canvas.dispatchEvent(new PointerEvent("pointermove", { clientX: x, clientY: y, bubbles: true }));
      wide = canvas.classList.contains("pointing") ? wide + 1 : 0;
    }
    return x - 4;
  }, y);
  await page.mouse.move(x, y);
  const before = await picture(page, canvas(page));
  const events = await page.locator(".lab").getAttribute("data-events");
  await page.mouse.down();
  await page.mouse.move(x + 84, y, { steps: 4 });
  await page.mouse.up();
  await repainted(page, canvas(page), before);
  await becomes(() => page.locator(".lab").getAttribute("data-events"), events, "the moment stays");
  assert.deepEqual(errors, []);
});

test("on a small screen the diagram and its tools stand beside each other", async () => {
  const { page, errors } = await open("#raft/calm", { viewport: SMALL });
  await play(page, 150);
  const [bar, drawing] = [page.locator(".diagram-bar"), canvas(page)];
  const [above, below] = [await bar.boundingBox(), await drawing.boundingBox()];
  assert.ok(above.y + above.height <= below.y + 0.5, "no tool covers a lane");
  for (const name of ["Lamport time as the axis", "Time from top to bottom", "Choose what the diagram shows"]) await useCommand(page, name);
  await page.locator("#sieve").waitFor();
  assert.deepEqual(await violations(page), []);
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  assert.equal(width, SMALL.width);
  assert.deepEqual(errors, []);
});

test("messages are drawn by what they say", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 150);
  await page.keyboard.press("w");
  await page.locator("[data-saying]").waitFor();
  const all = await picture(page, canvas(page));
  await page.locator("[data-saying]").fill("term 99");
  await repainted(page, canvas(page), all);
  await becomes(() => page.locator("[data-left-out]").innerText(), /term 99/);
  const none = await picture(page, canvas(page));
  await page.locator("[data-saying]").fill("term 1");
  await repainted(page, canvas(page), none);
  assert.deepEqual(await violations(page), []);
  await page.getByRole("button", { name: "Show everything" }).click();
  await becomes(() => page.locator("[data-saying]").inputValue(), "");
  await becomes(() => page.locator("[data-left-out]").count(), 0);
  assert.deepEqual(errors, []);
});

test("as the large picture it is told in words, its nodes have menus, and the cards are one click away", async () => {
  const { page, errors } = await open("#chandy-lamport/on-its-way");
  await play(page, 8);
  await page.keyboard.press("End");
  const told = () => page.locator("[data-picture-text]").textContent();
  await becomes(told, /100 at n1 \+ 70 at n2 \+ 30 in transit = 200/);
  assert.equal(await page.locator("#cluster").count(), 0);
  assert.deepEqual(await violations(page), []);
  const box = await canvas(page).boundingBox();
  await page.mouse.click(box.x + 30, box.y + box.height / 4);
  await page.locator("[role=menuitem]", { hasText: "Crash" }).first().waitFor();
  await page.keyboard.press("Escape");
  await page.locator('[data-picture="cards"]').click();
  await page.locator("#cluster").waitFor();
  assert.deepEqual(errors, []);
});

test("on a small screen the large diagram takes the place of the cluster, and has no tab", async () => {
  const { page, errors } = await open("#lamport-clock/figure-1", { viewport: SMALL });
  await play(page, 4);
  const [drawing, tabs] = [await canvas(page).boundingBox(), await page.locator(".small-tabs").boundingBox()];
  assert.ok((await canvas(page).isVisible()) && drawing.height > 280 && drawing.y + drawing.height <= tabs.y);
  assert.equal(await page.locator('.small-tabs [aria-controls="panel-space-time"]').count(), 0);
  assert.deepEqual([await violations(page), errors], [[], []]);
});

test("a receive is told with its maximum, and the keyboard compares two events", async () => {
  const { page, errors } = await open("#vector-clock/intro");
  await play(page, 3);
  await page.keyboard.press("Home");
  for (let event = 0; event < 11; event += 1) await page.keyboard.press("ArrowRight");
  const told = () => page.locator("[data-clocks]").textContent();
  await becomes(told, /receives \[4, 3, 0\]. The maximum is \[4, 3, 1\]/);
  await tool(page, "compare-events").press("Enter");
  await page.keyboard.press("ArrowLeft");
  await becomes(told, "A [4, 3, 2], B [5, 0, 0]: A and B are concurrent");
  await page.keyboard.press("ArrowLeft");
  await becomes(told, /A happened after B/);
  await page.keyboard.press("Escape");
  await becomes(() => tool(page, "compare-events").getAttribute("aria-pressed"), "false");
  assert.deepEqual(errors, []);
});

test("a lesson on clocks compares the latest events of the two nodes that it marks", async () => {
  const { page } = await open("#lesson/who-knew-what/5");
  await becomes(() => page.locator("[data-clocks]").textContent(), "A [1, 0, 0], B [1, 1, 0]: A happened before B");
});
