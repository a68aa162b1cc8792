// Diagrams that one draws: by mouse, by keyboard and by touch.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { field, newScenario, runBuilt } from "./builder.mjs";
import { becomes, changed, lab, openInspector, painted, run, sample, stands } from "./lab.mjs";

const { open } = lab();

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/** A local event and five messages. A position is a lane and a step, both from 1. */
const STROKES = [[[1, 1]], [[1, 2], [2, 3]], [[3, 1], [2, 2]], [[2, 4], [1, 6]], [[1, 4], [3, 8]], [[2, 5], [3, 6]]];
const LAMPORT = "1 2 3 5 | 2 3 4 5 | 1 6 7";
const VECTORS = "100 200 300 431 | 011 221 231 241 | 001 242 343";

async function middle(page, [lane, step]) {
  const box = await page.locator(`[data-lane="n${lane}"] circle`).nth(step - 1).boundingBox();
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

async function mouse(page, from, to = from) {
  const [start, end] = [await middle(page, from), await middle(page, to)];
  await page.mouse.move(start.x, start.y);
  await page.mouse.down();
  await page.mouse.move(end.x, end.y, { steps: 2 });
  await page.mouse.up();
}

async function touch(page, from, to = from) {
  const [start, end] = [await middle(page, from), await middle(page, to)];
  const device = await page.context().newCDPSession(page);
  for (const [type, ...touchPoints] of [["touchStart", start], ["touchMove", end], ["touchEnd"]]) {
    await device.send("Input.dispatchTouchEvent", { type, touchPoints });
  }
}

/** Goes by what a screen reader says of the cursor. */
async function keyboard(page, ...ends) {
  await page.locator("#drawing").focus();
  for (const [lane, step] of ends) {
    await painted(page);
    const [, atLane, atStep] = /^n(\d+), step (\d+)/.exec(await page.locator(".drawing [aria-live]").textContent());
    for (const [count, back, on] of [[lane - atLane, "ArrowUp", "ArrowDown"], [step - atStep, "ArrowLeft", "ArrowRight"]]) {
      for (let left = Math.abs(count); left > 0; left--) await page.keyboard.press(count < 0 ? back : on);
    }
    await page.keyboard.press(ends.length === 1 ? "Enter" : "Space");
  }
}

async function draw(page, device, strokes) {
  for (const stroke of strokes) await changed(page, () => device(page, ...stroke));
}

/** Waits for the texts at the events, lane by lane. */
function shows(page, wanted) {
  const lane = async (name) => (await page.locator(`[data-event="${name}"]`).allTextContents()).join(" ");
  return becomes(async () => (await Promise.all(["n1", "n2", "n3"].map(lane))).join(" | ").trim(), wanted);
}

const says = (page, part, wanted) => becomes(() => page.locator(`.drawing-${part}`).textContent(), wanted);
const press = (page, name) => page.locator(".drawing").getByRole("button", { name, exact: true }).click();

async function goTo(page, scenario) {
  await page.evaluate((name) => (location.hash = name), scenario);
  await stands(page, { scenario });
  await painted(page);
}

for (const [device, options] of sample([[keyboard, {}], [mouse, {}], [touch, PHONE]])) {
  test(`five messages and a snapshot with money in flight, by ${device.name}`, async () => {
    const { page, errors } = await open("#lamport-clock/sandbox", options);
    await draw(page, device, STROKES);
    await shows(page, LAMPORT);
    await goTo(page, "vector-clock/sandbox");
    await draw(page, device, STROKES);
    await shows(page, VECTORS);

    await goTo(page, "chandy-lamport/sandbox");
    await draw(page, device, [[[2, 1], [1, 5]]]);
    await page.getByLabel("Amount").fill("30");
    await changed(page, () => page.keyboard.press("Enter"));
    await draw(page, device, [[[1, 2]]]);
    await says(page, "summary", /100.*n1.*70.*n2.*30.*in transit.*200/);
    await device(page, [1, 6], [1, 4]);
    await says(page, "headline", /from n2 to n1 is FIFO/);
    assert.deepEqual(errors, []);
  });
}

test("a new scenario is an empty diagram, whose events are named, moved, deleted and brought back", async () => {
  const { page, errors } = await open("#ping");
  await newScenario(page);
  await field(page, "protocol").selectOption("vector-clock");
  await runBuilt(page);
  await draw(page, mouse, [[[1, 1], [2, 2]], [[3, 1], [2, 3]]]);
  await page.keyboard.type("e2\n");
  await shows(page, "100 | 110 e2121 | 001");
  await press(page, "Arrow");
  await mouse(page, [2, 2]);
  await mouse(page, [2, 5]);
  await shows(page, "100 | e2011 121 | 001");
  await page.keyboard.press("Delete");
  await shows(page, "| e2011 | 001");
  await page.keyboard.press("Control+z");
  await shows(page, "100 | e2011 121 | 001");
  await mouse(page, [2, 7], [1, 3]);
  await says(page, "headline", /cannot arrive before it is sent/);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(errors, []);
});

test("the figure is saved for a slide, and with hidden numbers its link is an exercise", async () => {
  const { page: teacher } = await open("#vector-clock/sandbox");
  await draw(teacher, mouse, [[[1, 1], [2, 2]]]);
  await teacher.keyboard.type("a<b&\n");
  await shows(teacher, "100 | a<b&110 |");
  const saved = async (format) => {
    const [download] = await Promise.all([teacher.waitForEvent("download"), press(teacher, `Save as ${format}`)]);
    return readFile(await download.path());
  };
  assert.match(String(await saved("SVG")), /fill="rgb[^>]*>a&lt;b&amp;</);
  const png = await saved("PNG");
  assert.equal(Math.max(png.readUInt32BE(16), png.readUInt32BE(20)), 3840);

  await openInspector(teacher, "Nodes");
  await press(teacher, "Hide numbers");
  await says(teacher, "headline", /^Exercise/);
  const { page, errors } = await open(await teacher.evaluate(() => location.hash), PHONE);
  await stands(page, { standing: "verified", hash: (await run(teacher)).hash });
  await shows(page, "| a<b& |");
  assert.doesNotMatch(await page.locator(".lab").textContent(), /1\W*1\W*0/);
  await page.getByLabel("n1, step 1: sends").tap();
  await page.keyboard.type("[1,0,0]");
  await page.keyboard.press("Tab");
  await page.keyboard.type("0 1 0\n");
  await says(page, "headline", "1 of 2 right, 1 wrong.");
  assert.deepEqual(await violations(page), []);
  await page.getByLabel("n2, step 2").fill("1 1 0");
  await page.keyboard.press("Enter");
  await says(page, "headline", /^Solved/);
  assert.deepEqual(errors, []);
});
