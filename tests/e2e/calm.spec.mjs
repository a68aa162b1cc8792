// The laboratory shows few controls at a time, and the others are a click or a key away.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { LONG, becomes, changed, copyLink, faster, lab, play, pointAt, seed, settled, stands, started, stop, useTool } from "./lab.mjs";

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

test("without notes, a first scenario opens with one sentence and at most 22 controls, and the page remembers what was opened", async () => {
  const { page, errors, url } = await open("", { reducedMotion: "reduce" });
  const visit = async (scenario, wanted) => {
    await page.goto(`${url}?${scenario}#${scenario}`);
    await started(page);
    await stands(page, { scenario, ...wanted });
  };
  // A diagram of clocks has no headline, so the line about the last event is its sentence.
  for (const [scenario, lines] of [["vector-clock/intro", 1], ["paxos/intro", 0]]) {
    await visit(scenario, { figureOnly: "" });
    const names = await controls(page);
    assert.ok(names.includes("Try to break it") && names.length <= 22, names.join(" | "));
    assert.equal(await page.locator("[data-narration]").count(), lines);
  }
  assert.deepEqual(await violations(page), []);
  await page.locator('[data-action="text"]').click();
  await page.locator(".code-line").first().waitFor();
  await visit("raft/intro", { left: "open", middle: "cluster" });
  for (const panel of ["text", "diagram", "inspector"]) await page.locator(`[data-action="${panel}"]`).click();
  await visit("paxos/intro", { left: "folded", middle: "both", right: "open" });
  assert.deepEqual(errors, []);
});

test("without notes, any scenario opens with its figure and its caption, and a panel stays open once it is opened", async () => {
  const { page, errors } = await open("#raft/minority-partition", { panels: false, reducedMotion: "reduce" });
  await stands(page, { figureOnly: "" });
  assert.match(await page.locator(".figure-title").innerText(), /^Split brain/);
  assert.match(await page.locator(".figure-caption").innerText(), /From 500 ms on, the leader reaches only one follower/);
  assert.equal(await page.locator('[data-action="gallery"]').innerText(), "Raft");
  await page.locator('[data-action="text"]').click();
  await page.locator(".figure-caption").waitFor({ state: "detached" });
  assert.equal(await page.locator(".lab").getByText(/^Split brain/).count(), 1);
  assert.ok((await page.locator(".text-panel").boundingBox()).width >= 330);
  await page.keyboard.press("1");
  await page.evaluate(() => (location.hash = "#paxos/duel"));
  await stands(page, { scenario: "paxos/duel", left: "open", right: "open", middle: "cluster" });
  await page.locator('[data-action="labs"]').click();
  await page.locator('[role="tab"][aria-selected="true"]', { hasText: "Labs" }).waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("link", { name: "Netsplit" }).click();
  await stands(page, { welcome: "" });
  assert.deepEqual(errors, []);
});

test("without notes, the next moment leads through a scenario's faults to its failure, and an intervention ends that", async () => {
  const { page, errors } = await open("#raft/minority-partition", { panels: false, reducedMotion: "reduce" });
  const next = page.locator('[data-action="next-moment"]');
  for (const [words, millis] of [["n1, n2, c2 cut off", 500], ["the network heals", 1200]]) {
    await becomes(() => next.getAttribute("aria-description"), words);
    await next.click();
    await stands(page, { time: `${millis}000000`, playing: "false" });
  }
  // The first label begins at its moment.
  const line = page.locator("#timeline");
  await line.click({ position: { x: 28 + ((await line.boundingBox()).width - 16) * (500 / 1700), y: 20 } });
  await stands(page, { time: "500000000" });
  await page.locator("[data-try]").first().click();
  await next.waitFor({ state: "detached" });
  await page.evaluate(() => (location.hash = "#ping/wrong-asker"));
  await becomes(() => next.getAttribute("aria-description"), "answered-was-asked is violated");
  await page.keyboard.press("'");
  await stands(page, { middle: "story", verdict: "violated" });
  assert.deepEqual(errors, []);
});

test("on a phone, a tab opens a panel below the figure, and a button gives the room back", async () => {
  const { page, errors } = await open("#paxos/intro", { viewport: { width: 390, height: 844 }, reducedMotion: "reduce" });
  assert.deepEqual(await violations(page), []);
  for (const [name, panel] of [["Text", ".text-panel"], ["Space-time", "#space-time"], ["Inspector", ".inspector"]]) {
    await stands(page, { small: "none" });
    await page.getByRole("tab", { name }).click();
    await page.locator(panel).waitFor();
    await page.getByRole("button", { name: "Only the cluster" }).click();
  }
  assert.deepEqual(errors, []);
});

test("a protocol's name opens its first scenario, and Escape leads back from its rules to the figure", async () => {
  const { page } = await open("#paxos", { reducedMotion: "reduce" });
  await page.getByRole("button", { name: "Try to break it" }).click();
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

test("the menu of tools works from the keyboard, and an option that is on stays in view", async () => {
  const { page, errors } = await open("#raft/calm");
  await play(page, 50);
  await page.locator("#more").press("Enter");
  await page.locator(".more .menu").waitFor();
  for (let presses = 0; presses < 5; presses += 1) await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await stands(page, { events: "0" });
  await useTool(page, "logical");
  await page.locator('.diagram-bar [data-action="logical"]').click();
  await page.locator('.board[data-axis="physical"]').waitFor();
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
