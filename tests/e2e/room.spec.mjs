// The cluster gets the room, and nothing around it is cut off or too small to read.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { LONG, RELEASE, ROOT, becomes, changed, faster, lab, openInspector, play, run, sample, settled, stop } from "./lab.mjs";

const { open } = lab();

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };
const ROOM = { viewport: { width: 1280, height: 720 } };
/** It fails, and has no notes, which would tell that in place of an alarm. */
const FAILING = "#raft/no-conflict-truncation";
const THIRD = (1440 * 900) / 3;
const LESSONS = readdirSync(join(RELEASE, "lessons")).map((file) => file.replace(".toml", ""));

/** The sizes at which the cluster's own tests lay every scenario out: in the laboratory, for a room, on a telephone. */
const [IN_LAB, IN_ROOM, ON_PHONE] = readFileSync(join(ROOT, "crates/draw/src/fixture.rs"), "utf8")
  .match(/const CANVASES.* = (.*);/)[1]
  .match(/\(.*?\)/g)
  .map((pair) => pair.match(/[\d.]+/g).map(Number));

const steps = (name) => readFileSync(join(RELEASE, "lessons", `${name}.toml`), "utf8").split("[[step]]").length - 1;
const cluster = (page) => page.locator("#cluster").boundingBox();
const area = async (page) => cluster(page).then(({ width, height }) => width * height);

/** The cluster's size in its own pixels, if that is less than `least`. For a room, all canvases are drawn enlarged. */
async function tooSmall(page, least) {
  const size = await page.evaluate(async () => {
    await new Promise((done) => requestAnimationFrame(done));
    const isForRoom = document.documentElement.hasAttribute("data-presenting");
    const larger = isForRoom ? document.querySelector(".middle canvas").getContext("2d").getTransform().a / devicePixelRatio : 1;
    // A step of a lesson may show the diagram or the table in the cluster's place.
    const { clientWidth, clientHeight } = [...document.querySelectorAll(".middle canvas, .middle .replicas")].find((it) => it.checkVisibility());
    return [clientWidth, clientHeight].map((length) => Math.round(length / larger));
  });
  return size.some((length, at) => length < least[at]) ? [size.join(" x ")] : [];
}

/** The texts and buttons in some parts of the page that are cut off, and the texts under 12 px anywhere. */
function flaws(page, parts) {
  return page.evaluate((parts) => {
    const shown = (it) => it.checkVisibility({ visibilityProperty: true }) && !it.closest(".hidden");
    const hasText = (it) => [...it.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim());
    const isCut = (it) => {
      const own = it.getBoundingClientRect();
      for (let around = it.parentElement; around; around = around.parentElement) {
        const { top, bottom, left, right } = around.getBoundingClientRect();
        const beyond = Math.max(top - own.top, own.bottom - bottom, left - own.left, own.right - right);
        if (beyond > 1 && getComputedStyle(around).overflow !== "visible") return true;
      }
      return false;
    };
    const all = [...document.querySelectorAll(".lab *")].filter((it) => (hasText(it) || it.matches("button")) && shown(it));
    const small = all.filter((it) => parseFloat(getComputedStyle(it).fontSize) < 12).map((it) => `small: ${it.textContent}`);
    return [...small, ...all.filter((it) => it.closest(parts) && isCut(it)).map((it) => `cut: ${it.textContent}`)];
  }, parts);
}

/** Opens every step of every lesson, and gathers what `look` finds wrong with it. */
async function inEveryStep(page, look) {
  const found = [];
  for (const name of sample(LESSONS, "split-brain")) {
    for (let step = 1; step <= steps(name); step += 1) {
      await page.evaluate((to) => (location.hash = to), `#lesson/${name}/${step}`);
      await page.locator(`[data-lesson="${name}"][data-step="${step}"]`).waitFor({ state: "attached" });
      found.push(...(await look()).map((flaw) => `${name}/${step} ${flaw}`));
    }
  }
  return found;
}

test("the cluster has a third of the window, also with an alarm, measures and branches", async () => {
  const { page, errors } = await open(FAILING);
  assert.deepEqual(await tooSmall(page, IN_LAB), []);
  await faster(page, 12);
  await page.locator("[data-alarm]").waitFor();
  await page.keyboard.press("h");
  await page.keyboard.press("Control+z");
  await page.keyboard.press("m");
  await page.locator('[data-chip="verdict"]').click();
  for (const part of ["[data-alarm]", "#measures", "[data-branches]", "#space-time"]) await page.locator(part).waitFor();
  assert.ok((await area(page)) >= THIRD, JSON.stringify(await cluster(page)));
  assert.deepEqual([await tooSmall(page, IN_LAB), await flaws(page, ".top, .alarm, .transport, .inspector .tabs, .diagram-bar")], [[], []]);
  const diagram = await page.locator("#space-time").boundingBox();
  assert.ok(diagram.height >= 118, `an axis and six lanes do not fit into ${diagram.height} px`);
  await page.keyboard.press("]");
  await page.locator(".inspector").waitFor({ state: "detached" });
  assert.ok((await area(page)) >= THIRD, JSON.stringify(await cluster(page)));
  await page.keyboard.press("m");
  await page.locator("#measures").waitFor({ state: "detached" });
  for (const height of [768, 650]) {
    await page.setViewportSize({ width: 1366, height });
    await becomes(() => page.locator("#space-time").boundingBox(), (box) => box.height >= 118, `six lanes on a laptop of ${height} px`);
  }
  assert.deepEqual(errors, []);
});

test("whoever moves the divider decides, also at the next visit", async () => {
  const { page } = await open("#raft/calm");
  await page.getByRole("separator").focus();
  for (let presses = 0; presses < 9; presses += 1) await page.keyboard.press("ArrowUp");
  await becomes(() => area(page), (now) => now < THIRD * 0.8);
  await page.reload();
  await becomes(() => area(page), (now) => now < THIRD * 0.8);
});

test("on a telephone the cluster keeps its room with every tab, until somebody enlarges the panel", async () => {
  const { page, errors } = await open(FAILING, { ...PHONE, reducedMotion: "reduce" });
  const withEveryTab = async () => {
    for (const tab of await page.locator('.small-tabs [role="tab"]').all()) {
      await tab.tap();
      await becomes(() => tab.getAttribute("aria-selected"), "true");
      assert.deepEqual([await tooSmall(page, ON_PHONE), await flaws(page, ".small-tabs, .diagram-bar")], [[], []], await tab.innerText());
    }
  };
  await withEveryTab();
  await page.locator(".transport .play").tap();
  await faster(page, 12);
  await page.locator("[data-alarm]").waitFor();
  await page.keyboard.press("h");
  // A story takes the cluster's room, and the change closes it.
  await page.getByRole("tab", { name: "Story" }).waitFor({ state: "detached" });
  await page.keyboard.press("Control+z");
  await page.locator("[data-branches]").waitFor({ state: "attached" });
  await withEveryTab();
  await page.getByRole("button", { name: "Enlarge this panel" }).tap();
  await becomes(() => page.locator(".text-panel").boundingBox(), ({ height }) => height > 680);
  await page.getByRole("button", { name: "Enlarge this panel" }).tap();
  await becomes(() => tooSmall(page, ON_PHONE), []);
  assert.deepEqual(errors, []);
});

test("for a room, an alarm and the table leave the cluster its room, and an embedded run shows the table too", async () => {
  const { page, errors, url } = await open(FAILING, ROOM);
  await faster(page, 12);
  await page.locator("[data-alarm]").waitFor();
  await page.keyboard.press("6");
  await page.locator(".top").waitFor({ state: "detached" });
  assert.deepEqual([await tooSmall(page, IN_ROOM), await flaws(page, ".lab")], [[], []]);
  const before = page.url();
  await page.keyboard.press("8");
  await page.locator(".replicas").waitFor();
  assert.deepEqual([await tooSmall(page, IN_ROOM), await flaws(page, ".alarm, .replica-table.log")], [[], []]);
  const link = await becomes(() => page.url(), (now) => now !== before);
  await page.goto(`${url}?embed${new URL(link).hash}`);
  for (const width of [1000, 640]) {
    await page.setViewportSize({ width, height: 600 });
    for (const part of [".embed-whole", "#cluster", '.log [data-replica="n5"]']) await page.locator(part).waitFor();
  }
  assert.deepEqual(errors, []);
});

test("a telephone has four controls and a menu above the cluster", async () => {
  const { page, errors } = await open("#raft/calm", PHONE);
  await stop(page);
  assert.equal(await page.locator(".top :is(button, input, select):visible").count(), 5);
  await page.locator("#more").tap();
  await page.getByRole("slider", { name: "Speed" }).waitFor();
  assert.deepEqual([await flaws(page, ".top, .transport"), await violations(page)], [[], []]);
  await page.keyboard.press("Escape");
  await page.locator(".more .menu").waitFor({ state: "detached" });
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "中文" }).tap();
  await page.locator('html[lang^="zh"]').waitFor();
  assert.deepEqual(errors, []);
});

test("a segment of the bar opens its step, and with a panel the time line spans the lesson", async () => {
  const { page } = await open("#lesson/liars");
  await page.locator(".segments input").press("End");
  await page.locator('[data-task="Done"]').waitFor();
  await page.locator('[data-action="inspect"]').click();
  await settled(page);
  const [end, line] = [await run(page), await page.locator("#timeline").boundingBox()];
  const middle = await changed(page, () => page.mouse.click(line.x + line.width / 2, line.y + line.height / 2));
  const share = middle.time / end.time;
  assert.ok(share > 0.45 && share < 0.6, `${middle.time} of ${end.time}`);
});

test("in the laboratory, every step of a lesson leaves the cluster its room and its buttons in view", LONG, async () => {
  const { page, errors } = await open("#raft/calm");
  const look = async () => [...(await tooSmall(page, IN_LAB)), ...(await flaws(page, ".guide-foot, [aria-current], .top, .transport"))];
  assert.deepEqual(await inEveryStep(page, look), []);
  assert.deepEqual(errors, []);
});

// A telephone has the least room, and Chinese texts are shorter. So the English ones are cut off there first.
for (const [locale, options] of [["en", {}], ["zh-CN", LONG]]) {
  test(`in front of a room, no step of a lesson is cut off (${locale})`, LONG, async () => {
    const { page, errors } = await open("#raft/calm", { ...ROOM, locale });
    await page.keyboard.press("6");
    // A long table scrolls.
    const look = async () => [...(await tooSmall(page, IN_ROOM)), ...(await flaws(page, ".guide-foot, [aria-current], .alarm, .cluster, .transport"))];
    assert.deepEqual(await inEveryStep(page, look), []);
    assert.deepEqual(errors, []);
  });

  test(`on a telephone, every step of a lesson leaves the cluster its room and its buttons in view (${locale})`, options, async () => {
    const { page, errors } = await open("#raft/calm", { ...PHONE, locale });
    const look = async () => [...(await tooSmall(page, ON_PHONE)), ...(await flaws(page, ".lesson-do, .guide-foot, .transport"))];
    assert.deepEqual(await inEveryStep(page, look), []);
    assert.deepEqual(errors, []);
  });
}

test("no tab of the inspector has text under 12 px", async () => {
  const { page } = await open("#raft/calm");
  await play(page, 150);
  await openInspector(page, "Nodes");
  for (const tab of await page.locator('.inspector [role="tab"]').all()) {
    await tab.click();
    await settled(page);
    assert.deepEqual(await flaws(page, ".top"), []);
  }
});
