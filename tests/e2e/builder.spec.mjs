// A scenario is built in the form, which stays in step with its file; and the gallery opens on an index.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { buildScenario, field, newScenario, runBuilt } from "./builder.mjs";
import { BUILDER_FILE, codeOf, setCode } from "./editor.mjs";
import { becomes, lab, stands, started, useTool } from "./lab.mjs";

const { open } = lab();
const CALM = { reducedMotion: "reduce" };

const fileBecomes = (page, wanted) => becomes(() => codeOf(page, BUILDER_FILE), wanted);
const fieldBecomes = (page, path, wanted) => becomes(() => field(page, ...path).inputValue(), wanted);
const focused = (page) => page.evaluate(() => document.activeElement.id);

async function command(page, words) {
  await page.keyboard.press("Control+k");
  await page.keyboard.type(words);
  await page.keyboard.press("Enter");
}

test("seven Raft servers at three sites with 5 % loss and a partition at 2 s take at most twelve actions", async () => {
  const { page, errors } = await open("#raft/calm", CALM);
  // To type into a field that does not have the focus takes a click first, and that counts as an action too.
  const actions = [
    () => page.locator('[data-action="gallery"]').click(),
    () => page.locator('[data-action="new-scenario"]').click(),
    () => field(page, "protocol").selectOption("raft"),
    () => field(page, "nodes", "server").click({ clickCount: 3, position: { x: 12, y: 12 } }),
    () => page.keyboard.type("7"),
    () => field(page, "network", "sites").click({ clickCount: 3, position: { x: 12, y: 12 } }),
    () => page.keyboard.type("3"),
    () => field(page, "network", "loss").click(),
    () => page.keyboard.type("5"),
    () => page.locator('[data-add="partition"]').click(),
    () => becomes(() => focused(page), "form-timeline-0-at").then(() => page.keyboard.type("2s")),
    () => runBuilt(page),
  ];
  for (const action of actions) await action();
  assert.ok(actions.length <= 12);

  // What the link holds, in a browser that has no draft of it.
  await becomes(() => page.url(), /#./);
  const other = (await open(new URL(page.url()).hash, CALM)).page;
  await command(other, "edit this scenario");
  const text = await fileBecomes(other, /server = 7\n/);
  assert.match(text, /loss = "5%"/);
  assert.match(text, /sites = \[\["n1", "n2", "n3"[^\]]*\], \["n4", "n5"[^\]]*\], \["n6", "n7"\]\]/);
  assert.match(text, /at = "2s"\npartition = \[\["n1", "n2", "n3"/);
  assert.deepEqual(errors, []);
});

test("form and file stay in step, and comments outlast changes, a run and a reload", async () => {
  const { page, errors } = await open("#raft/calm", CALM);
  await newScenario(page);
  const mine = '# Week 3\nprotocol = "raft"\n\n[network]\nloss = "1%" # on purpose\n';
  await setCode(page, mine, BUILDER_FILE);
  await fieldBecomes(page, ["network", "loss"], "1%");
  await field(page, "network", "loss").fill("2.5");
  await fileBecomes(page, mine.replace("1%", "2.5%"));

  // A mistake in a field stands in the file too, and is told beside the field.
  await field(page, "network", "latency").fill("soon");
  await fileBecomes(page, /latency = "soon"/);
  await becomes(() => page.locator("#builder-form .wrong").allInnerTexts(), (all) => all.length === 1 && /soon/.test(all[0]));
  assert.equal(await field(page, "network", "latency").getAttribute("aria-invalid"), "true");
  await page.locator('[data-action="run-built"]').click();
  await becomes(() => focused(page), "builder-mistake");
  await field(page, "network", "latency").fill("2 to 8");
  await fileBecomes(page, /latency = \{ uniform = \["2ms", "8ms"\] \}/);

  // The form cannot change a text that is not TOML.
  await setCode(page, `${await codeOf(page, BUILDER_FILE)}[[`, BUILDER_FILE);
  await becomes(() => field(page, "title").isDisabled(), true);
  await page.locator("#builder").getByRole("button", { name: "Undo" }).click();

  await field(page, "title").fill("A <b>lossy</b> week");
  await field(page, "watch").fill("Watch the terms.");
  const text = await fileBecomes(page, /watch = "Watch the terms."/);
  await page.keyboard.press("Escape");
  await newScenario(page);
  await fileBecomes(page, text);
  await runBuilt(page);
  await becomes(() => page.locator(".story").innerText(), /A <b>lossy<\/b> week\s+Watch the terms\./);
  await page.reload();
  await started(page);
  await command(page, "heal the network");
  await useTool(page, "edit-this-scenario");
  await fileBecomes(page, (now) => now.startsWith(text) && /heal = true/.test(now));
  assert.deepEqual(errors, []);
});

test("a fault is placed, moved and removed with the pointer and with keys", async () => {
  const { page, errors } = await open("#raft/calm", CALM);
  await newScenario(page);
  const ground = page.locator(".ruler-ground");
  const { width } = await ground.boundingBox();
  await ground.click({ position: { x: width * 0.2, y: 20 } });
  await fileBecomes(page, /at = "1s"\ncrash = "n1"/);
  await field(page, "timeline", 0, "crash").selectOption("leader");
  await field(page, "timeline", 0, "kind").selectOption("pause");
  await fileBecomes(page, /at = "1s"\npause = "leader"\n$/);

  const mark = page.getByRole("slider", { name: "1. Pause" });
  await mark.hover();
  await page.mouse.down();
  const line = await ground.boundingBox();
  await page.mouse.move(line.x + line.width * 0.6, line.y + 10, { steps: 3 });
  await page.mouse.up();
  await fieldBecomes(page, ["timeline", 0, "at"], "3s");
  await mark.focus();
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("Shift+ArrowRight");
  await fileBecomes(page, /at = "2951ms"/);

  await page.locator('[data-add="heal"]').click();
  await becomes(() => focused(page), "form-timeline-1-at");
  await mark.press("Delete");
  await fileBecomes(page, (text) => !text.includes("pause") && text.includes("heal = true"));
  await page.getByRole("button", { name: "Remove: 1. Heal the network" }).click();
  await fileBecomes(page, (text) => !text.includes("timeline"));
  assert.deepEqual(errors, []);
});

test("the form comes from the protocol, has workloads, and is accessible on a large and a small screen", async () => {
  const { page, errors } = await open("#raft/calm");
  await newScenario(page);
  await page.locator('[data-fold="settings"] summary').click();
  await field(page, "config", "reads").selectOption("read-index");
  await field(page, "config", "election-timeout").fill("200ms, 400ms");
  await field(page, "network", "sites").fill("3");
  await page.getByRole("button", { name: "Add a workload" }).click();
  await field(page, "workload", 0, "loop").selectOption("think");
  await page.locator('[data-add="partition"]').click();
  const text = await fileBecomes(page, /partition/);
  for (const line of ['reads = "read-index"', 'election-timeout = ["200ms", "400ms"]', 'think = "100ms"', 'key = "{k}"']) {
    assert.ok(text.includes(line), `${line} in ${text}`);
  }
  assert.equal(await page.locator("[data-builder-error]").count(), 0);
  assert.deepEqual(await violations(page), []);

  await field(page, "protocol").selectOption("chain-replication");
  await becomes(() => page.locator(".builder-said").innerText(), /Removed.*config\.reads/);
  assert.equal(await field(page, "config", "reads").count(), 0);
  await page.setViewportSize({ width: 390, height: 844 });
  await becomes(() => page.locator("#builder-form").evaluate((form) => form.scrollWidth <= form.clientWidth), true);
  assert.deepEqual(await violations(page), []);
  await page.locator("#builder").getByRole("tab", { name: "Scenario file" }).click();
  await page.locator(BUILDER_FILE).waitFor();
  assert.deepEqual(errors, []);
});

test("arrow keys go through every list of the form, and protocols that they pass remove nothing", async () => {
  const { page, errors } = await open("#raft/calm", CALM);
  await newScenario(page);
  const mine = `protocol = "raft"
until = "2s"
config.pre-vote = true
network.sites = [["n2", "n4"], ["n1", "n3", "n5"]]
[[timeline]]
at = "3s"
crash = "n1"
`;
  await setCode(page, mine, BUILDER_FILE);
  const press = async (path, key) => {
    const before = await codeOf(page, BUILDER_FILE);
    await page.keyboard.press(key);
    await fileBecomes(page, (text) => text !== before);
    await becomes(() => focused(page), `form-${path.join("-")}`);
  };
  await fieldBecomes(page, ["timeline", 0, "at"], "3s");
  await field(page, "protocol").focus();
  for (const key of ["ArrowDown", "ArrowUp"]) {
    for (let step = 0; step < 4; step++) await press(["protocol"], key);
  }
  await fileBecomes(page, (text) => text.includes('"raft"') && ["pre-vote", '["n2", "n4"]', '"3s"'].every((it) => text.includes(it)));

  await page.getByRole("button", { name: "Add a workload" }).click();
  await becomes(() => focused(page), "form-workload-0-at");
  for (const path of [["workload", 0, "ops", 0], ["workload", 0, "loop"], ["timeline", 0, "kind"]]) {
    await field(page, ...path).focus();
    await press(path, "ArrowDown");
    await press(path, "ArrowUp");
  }
  assert.deepEqual(errors, []);
});

test("Ctrl+Z takes back the latest change of the file, wherever the focus is", async () => {
  const { page, errors } = await open("#raft/calm", CALM);
  await newScenario(page);
  await field(page, "title").pressSequentially("Mine");
  const titled = await fileBecomes(page, /title = "Mine"/);
  await page.locator('[data-add="crash"]').click();
  await becomes(() => focused(page), "form-timeline-0-at");
  await page.keyboard.press("Control+z");
  await fileBecomes(page, titled);
  await field(page, "network", "loss").pressSequentially("12");
  await fileBecomes(page, /loss = "12%"/);
  await page.keyboard.press("Control+z");
  await fileBecomes(page, titled);
  await fieldBecomes(page, ["network", "loss"], "");
  await page.keyboard.press("Control+Shift+z");
  await fieldBecomes(page, ["network", "loss"], "12%");
  await fieldBecomes(page, ["title"], "Mine");
  assert.deepEqual(errors, []);
});

test("the palette finds partition, loss and latency", async () => {
  const { page, errors } = await open("#raft/calm", CALM);
  await buildScenario(page, { protocol: "ping", nodes: { node: 4 }, sites: 2 });
  await stands(page, { nodes: "4" });
  for (const [words, id] of [["loss", "network-loss"], ["latency", "network-latency"], ["partition", "timeline-0-at"]]) {
    await command(page, words);
    await becomes(() => focused(page), `form-${id}`);
    await page.keyboard.press("Escape");
    await page.locator("#builder").waitFor({ state: "hidden" });
  }
  assert.deepEqual(errors, []);
});

test("the gallery opens on an index, from which a protocol, a search or one button leads to the cards", async () => {
  const { page, errors } = await open("#raft/calm", CALM);
  await page.keyboard.press("g");
  const cards = () => page.locator("[data-scenario-card]").evaluateAll((all) => all.map((card) => card.dataset.scenarioCard));
  const entry = page.locator(".index section", { has: page.getByRole("heading", { name: "Consensus" }) }).locator('[data-protocol="paxos"]');
  await entry.waitFor();
  assert.deepEqual(await cards(), []);
  const listed = await page.locator("[data-protocol]").count();
  await entry.press("Enter");
  await becomes(cards, (all) => all.length > 1 && all.every((name) => name.startsWith("paxos/")));
  await becomes(() => focused(page), "gallery-switch");
  await page.keyboard.press("Enter");
  await becomes(() => focused(page), "index-paxos");
  await page.locator("[data-all-scenarios]").click();
  await becomes(cards, (all) => new Set(all.map((name) => name.split("/")[0])).size === listed);
  assert.deepEqual(errors, []);
});

test("the gallery begins with four pictures that start a run, and filters come with the list of all scenarios", async () => {
  const { page } = await open("#ping/hello", CALM);
  await page.keyboard.press("g");
  const buttons = page.locator("#gallery-page button:not([data-sandbox])");
  const pictured = (all) => all.slice(0, 4).map((it) => it.querySelector("canvas")?.dataset.thumbnail.split("/")[0]);
  await becomes(() => buttons.evaluateAll(pictured), ["raft", "paxos", "vector-clock", "two-phase-commit"]);
  await buttons.nth(1).click();
  await page.locator('.lab[data-scenario^="paxos/"]').waitFor();
  await page.keyboard.press("g");
  await page.locator("[data-all-scenarios]").click();
  await page.locator("[data-tag]", { hasText: "Byzantine" }).click();
  await becomes(() => page.locator(".card-note").allTextContents(), (all) => all.length > 0 && all.every((it) => it.includes("Byzantine")));
});
