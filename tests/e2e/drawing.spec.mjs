// Diagrams that one draws: by mouse, by keyboard and by touch.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { field, newScenario, runBuilt } from "./builder.mjs";
import { becomes, changed, lab, openInspector, painted, pressAtOnce, remarked, run, sample, stands } from "./lab.mjs";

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

async function mouseStroke(page, [start, ...rest]) {
  await page.mouse.move(start.x, start.y);
  await page.mouse.down();
  for (const { x, y } of rest) await page.mouse.move(x, y, { steps: 2 });
  await page.mouse.up();
}

async function touchStroke(page, [start, ...rest]) {
  const device = await page.context().newCDPSession(page);
  for (const [type, ...touchPoints] of [["touchStart", start], ...rest.map((to) => ["touchMove", to]), ["touchEnd"]]) {
    await device.send("Input.dispatchTouchEvent", { type, touchPoints });
  }
}

async function mouse(page, from, to = from) {
  await mouseStroke(page, [await middle(page, from), await middle(page, to)]);
}

async function touch(page, from, to = from) {
  await touchStroke(page, [await middle(page, from), await middle(page, to)]);
}

/** What a screen reader says of the cursor. */
const cursor = (page) => page.locator(".drawing [aria-live]").textContent();

async function moveCursor(page, [lane, step]) {
  await page.locator("#drawing").focus();
  await painted(page);
  const [, atLane, atStep] = /^n(\d+), step (\d+)/.exec(await cursor(page));
  for (const [count, back, on] of [[lane - atLane, "ArrowUp", "ArrowDown"], [step - atStep, "ArrowLeft", "ArrowRight"]]) {
    for (let left = Math.abs(count); left > 0; left--) await page.keyboard.press(count < 0 ? back : on);
  }
  await becomes(() => cursor(page), new RegExp(`^n${lane}, step ${step}\\b`));
}

async function keyboard(page, ...ends) {
  for (const end of ends) {
    await moveCursor(page, end);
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
  await teacher.locator("[data-guide=practice]").waitFor();
  const { page, errors } = await open(await teacher.evaluate(() => location.hash), PHONE);
  await stands(page, { standing: "verified", hash: (await run(teacher)).hash });
  await shows(page, "| a<b& |");
  assert.doesNotMatch(await page.locator(".lab").textContent(), /1\W*1\W*0/);
  const feedback = () => page.locator(".practice-feedback").innerText();
  await page.getByLabel("n1's step 1").tap();
  await page.keyboard.type("[1,0,0]");
  await page.keyboard.press("Tab");
  await page.keyboard.type("0 1 0\n");
  await becomes(feedback, /^1 of 2 right\.\s+.*At a<b&, n2 takes the larger/);
  assert.deepEqual(await violations(page), []);
  await page.reload();
  await becomes(feedback, /^1 of 2 right\.\s+.*At a<b&, n2 takes the larger/);
  await page.getByLabel("a<b&").fill("1 1 0");
  await page.keyboard.press("Enter");
  await becomes(feedback, /^Right/);
  assert.deepEqual(errors, []);
});

const finds = (page, selector, wanted) => becomes(() => page.locator(selector).count(), wanted);

/** Clicks, taps or picks an event. */
async function pick(page, device, at) {
  if (device !== keyboard) return device(page, at);
  await moveCursor(page, at);
  await page.keyboard.press("=");
}

/** One stroke that passes right after a step of each lane. The positions are read before the cut hides them. */
async function cutThrough(page, device, steps) {
  const points = [];
  for (const [index, step] of steps.entries()) {
    const [before, after] = [await middle(page, [index + 1, step]), await middle(page, [index + 1, step + 1])];
    points.push({ x: (before.x + after.x) / 2, y: (before.y + after.y) / 2 });
  }
  await press(page, "Cut");
  await says(page, "headline", /^The cut is consistent/);
  if (device !== keyboard) return device === mouse ? mouseStroke(page, points) : touchStroke(page, points);
  await page.locator("#drawing:focus").waitFor();
  for (let left = steps.length; left > 0; left--) await page.keyboard.press("ArrowUp");
  for (const [index, step] of steps.entries()) {
    const now = Number(/step (\d+)/.exec(await becomes(() => cursor(page), new RegExp(`^n${index + 1}:`)))[1]);
    for (let left = Math.abs(step - now); left > 0; left--) await page.keyboard.press(step < now ? "ArrowLeft" : "ArrowRight");
    await page.keyboard.press("ArrowDown");
  }
}

for (const [device, options] of sample([[keyboard, {}], [mouse, {}], [touch, PHONE]])) {
  test(`two events are compared, a cut is judged and a message is lost, by ${device.name}`, async () => {
    const { page, errors } = await open("#vector-clock/sandbox", options);
    await draw(page, device, STROKES);
    await pick(page, device, [1, 6]);
    await pick(page, device, [3, 1]);
    await says(page, "headline", /^B happened before A. The marked chain has 2 messages.*\[0, 0, 1\] < \[4, 3, 1\]/);
    await finds(page, ".drawn-chain", 1);
    await pick(page, device, [1, 4]);
    await pick(page, device, [2, 5]);
    await says(page, "headline", /^A and B are concurrent.*A has the greater entry for n1 \(3 > 2\), and B for n2 \(4 > 0\)/);
    await finds(page, ".drawn-deciding", 2);
    assert.deepEqual(await violations(page), []);

    await cutThrough(page, device, [1, 3, 2]);
    await says(page, "headline", /^The cut is not consistent. n2 receives a message before the cut, but n1 sends it after/);
    await finds(page, ".drawn-backwards", 1);
    assert.deepEqual(await violations(page), []);
    await page.getByRole("button", { name: "Cut", exact: true }).press("Enter");
    await cutThrough(page, device, [4, 3, 2]);
    await says(page, "headline", /^The cut is consistent.*1 message is in transit/);
    await press(page, "Cut");
    await shows(page, VECTORS);

    await pick(page, device, [2, 2]);
    await (device === keyboard ? page.keyboard.press("*") : press(page, "Lose"));
    await says(page, "headline", /^The message from n3 to n2 is lost/);
    const lost = "100 200 300 420 |  210 220 230 | 001 232 333";
    await shows(page, lost);
    const { page: other } = await open(await page.evaluate(() => location.hash));
    await stands(other, { standing: "verified", hash: (await run(page)).hash });
    await shows(other, lost);
    const [download] = await Promise.all([other.waitForEvent("download"), press(other, "Save as SVG")]);
    assert.match(String(await readFile(await download.path())), /"drawn-cross"[^>]*stroke="rgb/);
    await press(page, "Deliver");
    await shows(page, VECTORS);
    assert.deepEqual(errors, []);
  });
}

test("keys that come faster than the page renders all count", async () => {
  const { page, errors } = await open("#vector-clock/sandbox");
  const area = page.locator("#drawing");
  await pressAtOnce(area, ["Enter", "ArrowRight", " ", "ArrowDown", "ArrowRight", " "]);
  await shows(page, "100 200 | 210 |");
  await press(page, "Cut");
  await says(page, "headline", /^The cut is consistent/);
  await pressAtOnce(area, ["ArrowRight", "ArrowRight", "ArrowRight", "ArrowUp", "ArrowDown"]);
  await becomes(() => cursor(page), "n2: the cut is after step 4");
  assert.deepEqual(errors, []);
});

test("a right click ends no arrow", async () => {
  const { page } = await open("#vector-clock/sandbox");
  await press(page, "Arrow");
  await mouse(page, [1, 1]);
  const { x, y } = await middle(page, [2, 3]);
  await page.mouse.click(x, y, { button: "right" });
  await mouse(page, [3, 2]);
  await shows(page, "|  | 001");
});

const EXERCISE = `protocol = "vector-clock"
picture = "diagram"
config = { textbook = true, spontaneous = false }
timeline = [
  { at = "0ms", by-hand = true },
  { at = "10ms", invoke = "n1", op = { send = { to = "n2" } } },
  { at = "30ms", deliver = { from = "n1", to = "n2", nth = 0 } },
]
drawing = { exercise = true, names = [{ node = "n2", step = 3, name = "b" }] }`;

const openFile = (body) => open("#file/drawn.toml", { panels: false, route: ["**/drawn.toml", (asked) => asked.fulfill({ body })] });

test("no panel and no key shows an exercise's answers, and its cut is judged", async () => {
  const { page, errors } = await openFile(EXERCISE);
  await page.locator("[data-guide=practice]").waitFor();
  const { hash } = await run(page);
  for (const tab of ["Nodes", "Events", "Clients"]) {
    await openInspector(page, tab);
    await becomes(() => page.locator("#inspector-page").textContent(), /^This could give the exercise's answers away/);
  }
  await page.locator("#inspector-page").focus();
  await remarked(page, () => page.keyboard.press("q"), /answers away/);
  for (const key of ["[", "\\", "e", "m", "/", "h", "Space", "ArrowLeft", "v", "s"]) await page.keyboard.press(key);
  await page.keyboard.press("Control+k");
  await page.locator(".palette-input").fill("n1: crash");
  await page.locator("dialog[open] .empty").waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Cut", exact: true }).press("Enter");
  await says(page, "headline", /^The cut is consistent.*1 message is in transit/);
  await stands(page, { hash });
  await finds(page, ".pictures, .measures, .drawn-changed", 0);
  assert.doesNotMatch(await page.locator(".lab").textContent(), /1\W*1\W*0/);
  await press(page, "Show numbers");
  await shows(page, "100 | b110 |");
  assert.deepEqual(errors, []);
});

test("a file says why its drawing, a name or an event is not shown", async () => {
  for (const [from, to, cause] of [
    ["30ms", "25ms", /not shown as a drawing: 25ms is not the time of a step/],
    ["step = 3", "step = 1", /the name "b" is not shown, because n2 has no event at step 1/],
    ["nth = 0", "nth = 4", /n2 at 30ms is not drawn, because its message is not in flight/],
  ]) {
    const { page } = await openFile(EXERCISE.replace(from, to));
    await becomes(() => page.locator("[data-trouble]").allTextContents().then(String), cause);
    await page.close();
  }
});
