// The laboratory shows few controls at a time, and the others are a click or a key away.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { LONG, becomes, changed, copyLink, faster, lab, play, pointAt, pressAtOnce, run, seed, settled, stands, stop, useTool } from "./lab.mjs";

const { open } = lab();

/** The controls of which somebody sees at least a part, by their names. */
function controls(page) {
  return page.evaluate(async () => {
    const kinds = "button, a[href], input, select, textarea, summary, [role=tab], [role=slider], [role=menuitem]";
    // The lines of pseudo-code are buttons, but they are read as a text.
    const all = [...document.querySelectorAll(`:is(${kinds}):not(.code-text)`)].filter((it) => it.checkVisibility({ opacityProperty: true, visibilityProperty: true }));
    const entries = await new Promise((done) => {
      const observer = new IntersectionObserver(done);
      all.forEach((it) => observer.observe(it));
    });
    return entries.filter((it) => it.intersectionRatio > 0).map(({ target }) => target.ariaLabel ?? (target.textContent || target.id));
  });
}

async function atMost(page, most) {
  await settled(page);
  const names = await controls(page);
  assert.ok(names.length > 20 && names.length <= most, `${names.length} controls: ${names.join(" | ")}`);
}

/** Clicks the card at the top right, which an inspector would displace first. */
async function clickNode(page) {
  await page.locator('[data-picture="cards"]').click();
  const canvas = page.locator("#cluster");
  const box = await canvas.boundingBox();
  const y = box.y + box.height * 0.15;
  const x = await pointAt(page, canvas, y, box.x + box.width - 4, box.x, -8);
  await page.mouse.click(x - 24, y);
  await becomes(() => page.locator("[data-menu] .menu-title").innerText(), /^n\d$/);
}

const boxes = (page) => Promise.all(["#cluster", "#space-time"].map((id) => page.locator(id).boundingBox()));

test("the laboratory opens with at most 35 controls, and a click on a node makes them at most 47", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 150);
  await atMost(page, 35);
  await clickNode(page);
  await atMost(page, 47);
  await page.getByRole("menuitem", { name: "Inspect" }).click();
  await page.locator(".actions").waitFor();
  await atMost(page, 47);
  assert.deepEqual(errors, []);
});

test("a first scenario has at most 16 controls, and its figure two thirds of the window", async () => {
  const { page, errors } = await open("#raft/intro", { reducedMotion: "reduce" });
  for (const [width, height] of [[1440, 900], [1366, 650], [390, 844]]) {
    await page.setViewportSize({ width, height });
    await settled(page);
    const [names, figure] = [await controls(page), await page.locator("#cluster").boundingBox()];
    assert.ok(names.includes("Next") && names.includes("By hand") && names.length <= 16, names.join(" | "));
    assert.ok(figure.width * figure.height >= (width * height * 2) / 3, JSON.stringify(figure));
  }
  assert.deepEqual([await violations(page), errors], [[], []]);
});

test("Inspect brings the panels, true time and single events, and the page remembers what was opened", async () => {
  const { page, errors } = await open("#raft/intro", { reducedMotion: "reduce" });
  assert.equal(await page.locator('#timeline, [data-action="StepOn"]').count(), 0);
  await page.locator('[data-action="inspect"]').click();
  for (const part of [".code-line >> nth=0", "#space-time", "#timeline", '[data-action="StepOn"]', '[data-note="1"]']) await page.locator(part).waitFor();
  for (const panel of ["text", "inspector"]) await page.locator(`[data-action="${panel}"]`).click();
  await page.evaluate(() => (location.hash = "#paxos/duel"));
  await stands(page, { scenario: "paxos/duel", left: "folded", middle: "both", right: "open" });
  await page.locator('[data-action="inspect"]').click();
  await stands(page, { figureOnly: "" });
  await page.getByRole("link", { name: "Netsplit" }).click();
  await stands(page, { welcome: "" });
  assert.deepEqual(errors, []);
});

test("a scenario without notes has its description, and one way forward through its faults to its failure", async () => {
  const { page, errors } = await open("#raft/majority-partition", { panels: false, reducedMotion: "reduce" });
  const lead = page.locator("#lead");
  assert.match(await page.locator("[data-description]").innerText(), /^Two followers are cut off/);
  await page.locator('[data-action="next-moment"]').click();
  const { time } = await becomes(() => run(page), (now) => now.time !== "0");
  await changed(page, () => lead.click());
  await page.locator('[data-action="back"]').click();
  await stands(page, { time, playing: "false" });
  await page.locator("[data-try]").first().click();
  await becomes(() => lead.innerText(), "Bring the plan back");
  await page.evaluate(() => (location.hash = "#two-phase-commit/times-out-to-commit"));
  await becomes(() => lead.innerText(), /^Next: /);
  while (!/is violated$/.test(await lead.innerText())) await changed(page, () => lead.click());
  await page.keyboard.press("'");
  await stands(page, { middle: "story", verdict: "violated" });
  assert.deepEqual(errors, []);
});

test("on a phone, Inspect opens tabs below the figure, and gives the room back", async () => {
  const { page, errors } = await open("#paxos/intro", { viewport: { width: 390, height: 844 }, reducedMotion: "reduce" });
  await page.locator('[data-action="inspect"]').click();
  for (const [name, panel] of [["Text", ".text-panel"], ["Space-time", "#space-time"], ["Inspector", ".inspector"]]) {
    await page.getByRole("tab", { name }).click();
    await page.locator(panel).waitFor();
  }
  assert.deepEqual(await violations(page), []);
  await page.locator('[data-action="inspect"]').click();
  await stands(page, { small: "none" });
  assert.deepEqual(errors, []);
});

test("a protocol's name opens its first scenario, and Escape leads back from its rules to the figure", async () => {
  const { page } = await open("#paxos", { reducedMotion: "reduce" });
  await useTool(page, "break");
  await stands(page, { scenario: "paxos/intro", left: "open" });
  await page.keyboard.press("Escape");
  await stands(page, { figureOnly: "" });
});

test("in a lab, the task gives way to a panel that is asked for", async () => {
  const { page } = await open("#lab/echo", { reducedMotion: "reduce" });
  for (const [name, panel] of [["diagram", "#space-time"], ["inspector", ".inspector"]]) {
    await page.locator(".exercise").waitFor();
    await page.locator(`[data-action="${name}"][aria-pressed="false"]`).click();
    await page.locator(panel).waitFor();
    await page.getByRole("button", { name: "Task and hints" }).click();
  }
});

test("a seed can be typed while the run plays", async () => {
  const { page } = await open("#raft/calm");
  await page.locator("#more").click();
  await page.locator("#seed").selectText();
  await page.keyboard.type("12");
  await changed(page, () => {});
  await page.keyboard.type("3\n");
  await page.keyboard.press("Escape");
  await becomes(() => seed(page), "123");
});

test("the picture has the room, a click in it moves nothing, and its menu leads to the inspector", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 150);
  await page.locator(".inspector").waitFor({ state: "detached" });
  const before = await boxes(page);
  assert.ok(before[0].width * before[0].height > 0.45 * 1440 * 900, JSON.stringify(before));
  await clickNode(page);
  assert.deepEqual(await boxes(page), before);
  const items = page.getByRole("menuitem");
  const first = await items.allInnerTexts();
  assert.deepEqual([first[0], first.slice(6), await page.locator(".actions").count()], ["Crash", ["Inspect", "More"], 0]);
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
  await becomes(() => items.count(), 17);
  await becomes(() => items.nth(7).evaluate((it) => it === document.activeElement), true);
  assert.deepEqual(await violations(page), []);
  await items.nth(6).click();
  await page.locator('[data-state="durable"]').waitFor();
  await becomes(() => page.locator(".actions button").allInnerTexts(), first.toSpliced(6, 1));
  await page.keyboard.press("Escape");
  await page.locator(".inspector").waitFor({ state: "detached" });
  assert.deepEqual([await boxes(page), errors], [before, []]);
});

test("the inspector stays as somebody has put it, also in a link", LONG, async () => {
  const { page } = await open("#raft/calm", { permissions: ["clipboard-read", "clipboard-write"] });
  await play(page, 50);
  const holds = async (right) => {
    await stands(page, { right });
    const other = await open(new URL(await copyLink(page)).hash);
    await stands(other.page, { right });
    await other.page.close();
  };
  await holds("waiting");
  await page.locator('[data-action="inspector"]').press("Enter");
  await page.locator('[data-node="n1"]').waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.dataset.action), "inspector");
  await holds("open");
  await page.locator('[data-node="n1"]').click();
  await page.keyboard.press("]");
  await holds("folded");
  await page.keyboard.press("]");
  await holds("inspecting");
});

test("the menu of tools is short, and works from the keyboard", async () => {
  const { page, errors } = await open("#raft/calm");
  await page.locator("#more").press("Enter");
  await page.locator(".more .menu").waitFor();
  const names = await page.locator(".more .menu-item").allInnerTexts();
  assert.ok(names.length <= 12, names.join(" | "));
  for (let presses = 0; presses < 2; presses += 1) await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await stands(page, { scenario: "raft/sandbox" });
  assert.deepEqual(errors, []);
});

test("a scripted protocol opens on its story, and one's own script in the editor", async () => {
  const { page, errors } = await open("#chord/fingers");
  const tab = () => page.locator('.text-panel [aria-selected="true"]').innerText();
  await becomes(tab, "Protocol");
  await page.getByRole("tab", { name: "Script" }).click();
  await page.locator(".script-source").waitFor();
  await page.evaluate(() => (location.hash = "#raft/calm"));
  await becomes(tab, "Pseudo-code");
  await page.evaluate(() => (location.hash = "#chord/fingers"));
  await becomes(tab, "Protocol");
  await page.evaluate(() => (location.hash = "#script/echo"));
  await page.locator("#script-editor").waitFor();
  assert.deepEqual(errors, []);
});

test("a bug's switch leads to the scenario that shows it", async () => {
  const { page, errors } = await open("#raft/calm");
  await page.getByRole("tab", { name: "Rules" }).click();
  const link = page.locator('[data-shows-bug="vote-not-durable"]');
  await link.click();
  await stands(page, { scenario: "raft/vote-not-durable" });
  await link.waitFor({ state: "detached" });
  await faster(page, 5);
  await stands(page, { verdict: "violated" });
  assert.deepEqual(errors, []);
});

test("the palette finds an action by other words, and in the other language", async () => {
  const { page } = await open("#raft/calm");
  await stop(page);
  await page.keyboard.press("Control+k");
  for (const [typed, first] of [["n2 wipe", "n2: Lose the disk"], ["n2 切断", "n2: Cut off"], ["n3 崩溃", "n3: Crash"]]) {
    await page.locator(".palette-input").fill(typed);
    await becomes(async () => (await page.locator(".palette-row").allInnerTexts()).slice(0, 2).map((it) => it.trim()), (all) => all.includes(first));
  }
});

test("Enter runs the row that the arrow keys have reached, also before the palette shows that", async () => {
  const { page } = await open("#raft/calm");
  await stop(page);
  await page.keyboard.press("Control+k");
  await page.locator(".palette-input").fill("slow disk");
  await becomes(() => page.locator(".palette-row").nth(2).innerText(), /^n3: Slow disk/);
  await pressAtOnce(page.locator(".palette-input"), ["ArrowDown", "ArrowDown", "Enter"]);
  await becomes(() => page.locator("#panel-inspector").innerText(), /^n3[^]*Slow disk/m);
});
