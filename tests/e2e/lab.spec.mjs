// What people do in the laboratory: pick a scenario, break it, go back, send it on, with the pointer or the keyboard.

import assert from "node:assert/strict";
import { test } from "node:test";
import { GALLERY_FILE, codeOf, setCode } from "./editor.mjs";
import { becomes, changed, faster, lab, remarked, run, sample, seed, share, showEveryStep, stands, stop, useTool } from "./lab.mjs";

const { open } = lab();

/** Waits until somebody leads, and says who. */
async function leader(page) {
  await page.keyboard.press("1");
  return page.locator('[data-condition="leading"]').first().getAttribute("data-node");
}
const node = (page, name, condition) => page.locator(`[data-node="${name}"][data-condition="${condition}"]`);
const tryOut = (page, nth) => changed(page, () => page.locator("[data-try]").nth(nth).click());

test("whoever asked for less motion starts the run by hand, whatever opens it", async () => {
  const { page, errors } = await open("#raft/calm", { reducedMotion: "reduce" });
  await stands(page, { scenario: "raft/calm", playing: "false" });
  assert.doesNotMatch(await page.locator(".to-try").innerText(), /Restart|Resume/, "nobody has crashed");
  await page.keyboard.press("g");
  await page.locator('[data-protocol="raft"]').click();
  await page.locator('[data-scenario-card="raft/leader-crash"]').click();
  await stands(page, { scenario: "raft/leader-crash" });
  await page.locator('[data-note="1"]').waitFor();
  const { time } = await stands(page, { playing: "false" });
  await changed(page, () => page.keyboard.press("Space"));
  await page.keyboard.press("r");
  await stands(page, { playing: "false", time });
  await page.evaluate(() => (location.hash = "#theory/cap"));
  await becomes(() => page.locator("[data-theory]").getAttribute("data-playing"), "false");
  assert.deepEqual(errors, []);
});

test("a copied link opens as the very same run, verified", async () => {
  const { page, context } = await open("#raft/calm");
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await faster(page);
  const first = await leader(page);
  await page.locator("[data-try]").first().click();
  await node(page, first, "down").waitFor();
  const { hash, events, time } = await stop(page);
  await remarked(page, () => share(page, "copy-link"));
  const link = await page.evaluate(() => navigator.clipboard.readText());
  assert.equal(link, page.url(), "the address holds the run as it stands");
  assert.ok(new URL(link).hash.length < 500, `a link of ${new URL(link).hash.length} characters`);

  const other = await open(new URL(link).hash);
  await other.page.locator('[data-chip="standing"]').waitFor();
  await stands(other.page, { standing: "verified", hash, events, time });
  assert.deepEqual(other.errors, []);
});

test("reload, back and forward lose nothing", async () => {
  const { page, errors } = await open("#raft/calm");
  await faster(page);
  await leader(page);
  await stop(page);
  const crashed = await tryOut(page, 0);
  const link = page.url();
  await page.reload();
  await stands(page, { hash: crashed.hash });
  const after = await tryOut(page, 1);
  await becomes(() => page.url(), (now) => now !== link);
  await page.goBack();
  await stands(page, { hash: crashed.hash });
  await page.goForward();
  await stands(page, { hash: after.hash });
  assert.deepEqual(errors, []);
});

test("everything that matters can be done from the keyboard", async () => {
  const { page, errors } = await open("#raft/calm");
  await stop(page);
  // The gallery, by its search field.
  await page.keyboard.press("g");
  await page.keyboard.type("follower takes over");
  const first = page.locator("[data-hit]").first();
  await becomes(() => first.getAttribute("data-hit"), "raft/leader-crash");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.locator("dialog[open]").waitFor({ state: "detached" });
  await stop(page);
  // A command, by its name.
  await page.keyboard.press("Control+k");
  await page.keyboard.type("n1: crash");
  await page.keyboard.press("Enter");
  await page.keyboard.press("1");
  await page.locator('[data-node="n1"][data-condition="down"]').waitFor();
  // Selecting, in the list that is the cluster's twin.
  await page.locator('[data-node="n1"]').focus();
  await page.keyboard.press("ArrowDown");
  await becomes(() => page.evaluate(() => document.activeElement.dataset.node), "n2");
  await page.keyboard.press("Enter");
  await page.locator('[data-state="durable"]').waitFor();
  // Stepping, and help.
  const { events, hash } = await run(page);
  await page.locator("body").click({ position: { x: 5, y: 5 } });
  await page.keyboard.press("ArrowRight");
  await stands(page, { events: `${Number(events) + 1}` });
  await page.keyboard.press("ArrowLeft");
  await stands(page, { events, hash });
  await page.keyboard.press("?");
  await page.locator("dialog kbd").first().waitFor();
  await page.keyboard.press("Escape");
  await page.locator("dialog[open]").waitFor({ state: "detached" });
  assert.deepEqual(errors, []);
});

test("Tab reaches every part of the page, and what has the focus shows it", async () => {
  const { page } = await open("#raft/calm");
  await stop(page);
  await page.keyboard.press("]");
  const places = new Set();
  for (let presses = 0; presses < 60; presses += 1) {
    await page.keyboard.press("Tab");
    const place = await page.evaluate(() => {
      const element = document.activeElement;
      const outlined = element === document.body || getComputedStyle(element).outlineStyle !== "none";
      return { part: element.closest("header, aside, [role=complementary], main, footer")?.classList[0] ?? "", outlined };
    });
    assert.ok(place.outlined, `nothing shows the focus in ${place.part}`);
    places.add(place.part);
  }
  for (const part of ["top", "text-panel", "middle", "inspector", "transport"]) assert.ok(places.has(part), part);
});

test("a partition of gathered nodes, and healing it", async () => {
  const { page, errors } = await open("#raft/calm");
  await stop(page);
  await page.keyboard.press("1");
  for (const node of ["n1", "n2"]) await page.getByRole("checkbox", { name: `Gather ${node}` }).check();
  await page.locator("[data-gathered] .button").first().click();
  await page.locator(".inspector").getByText("n1, n2").waitFor();
  await page.keyboard.press("h");
  await page.locator(".inspector").getByText("every link works").waitFor();
  assert.deepEqual(errors, []);
});

test("a form refuses in words what makes no sense, where it was written", async () => {
  const { page, errors } = await open("#raft/calm");
  await stop(page);
  await page.keyboard.press("Control+k");
  await page.keyboard.type("n1: slow disk");
  await page.keyboard.press("Enter");
  const form = page.locator("[data-form]");
  await form.locator("input").first().fill("soon");
  await form.locator('[type="submit"]').click();
  await becomes(() => form.locator('[role="alert"]').innerText(), /150ms/);
  await form.locator("input").first().fill("80ms");
  await form.locator('[type="submit"]').click();
  await form.waitFor({ state: "detached" });
  assert.deepEqual(errors, []);
});

test("whoever types on at once after asking for the palette loses no letter, however slow the machine", async () => {
  const { context, page, errors } = await open("#raft/calm");
  await stop(page);
  const devtools = await context.newCDPSession(page);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: 8 });
  await page.keyboard.press("Control+k");
  await page.keyboard.type("n2: slow disk");
  await page.keyboard.press("Enter");
  await page.locator("[data-form]").waitFor();
  await becomes(() => page.locator("#panel-inspector").innerText(), /n2[^]*Slow disk/);
  assert.deepEqual(errors, []);
});

test("a violated invariant stops the run, and says which, where and why", async () => {
  const { page, errors } = await open("#raft/no-conflict-truncation");
  await faster(page, 12);
  await page.getByRole("button", { name: "Close the story" }).click();
  const alarm = page.locator(".alarm");
  await alarm.waitFor();
  const { events } = await stands(page, { playing: "false", verdict: "violated" });
  await becomes(() => page.locator('[data-chip="verdict"]').innerText(), /^Violated: /);
  const evidence = alarm.locator("li .link").first();
  const event = (await evidence.innerText()).match(/#(\d+)/)[1];
  await evidence.click();
  await stands(page, { events: `${Number(event) + 1}` });
  assert.ok(Number(event) < Number(events));
  assert.deepEqual(errors, []);
});

test("what clients saw is judged, and the answer that fits nowhere leads to its moment", async () => {
  const { page, errors } = await open("#abd/no-write-back");
  await showEveryStep(page);
  await page.locator("[data-alarm]").waitFor();
  await page.keyboard.press("3");
  const refuted = page.locator('[data-level="linearizable"][data-holds="bad"]');
  await refuted.waitFor();
  const { events } = await stands(page, { playing: "false" });
  await page.keyboard.press("Home");
  await refuted.waitFor({ state: "detached" });
  await page.keyboard.press("End");
  await refuted.click();
  await page.getByRole("button", { name: "Go to the moment" }).click();
  await stands(page, { events });
  assert.deepEqual(errors, []);
});

const MALFORMED = ["#", "#1", "#1AAAA", "#zzzz", "#9abc", "#%ff%00", `#1${"A".repeat(5000)}`, "#raft/no-such-scenario", "#<img src=x>"];

for (const fragment of sample(MALFORMED, "#1AAAA", "#raft/no-such-scenario")) {
  test(`a malformed link is told in words and the page stays usable: ${fragment.slice(0, 24)}`, async () => {
    const { page, errors } = await open(fragment);
    if (fragment.length > 1) {
      assert.notEqual((await page.locator("[data-trouble] p").innerText()).trim(), "");
      assert.equal(await page.locator(".lab").count(), 0);
      await page.getByRole("link", { name: "Go to the front page" }).click();
    }
    const { events } = await stop(page);
    await page.keyboard.press("ArrowRight");
    await stands(page, { events: `${Number(events) + 1}` });
    assert.deepEqual(errors, []);
  });
}

test("a scenario file with a mistake is refused with its line and column", async () => {
  const { page, errors } = await open("#raft/calm");
  await page.keyboard.press("g");
  await page.getByRole("button", { name: "Scenario file", exact: true }).click();
  await becomes(() => codeOf(page, GALLERY_FILE), /protocol = "raft"/);
  await setCode(page, 'protocol = "raft"\nsede = 7\n', GALLERY_FILE);
  await page.locator("#gallery").getByRole("button", { name: "Run it", exact: true }).click();
  await becomes(() => page.locator("[data-file-error]").innerText(), /Line 2, column 1/);
  await page.locator("[data-file-error] button").click();
  await page.locator(`${GALLERY_FILE} .cm-focused`).waitFor();
  await page.keyboard.type("seed = 7");
  await page.locator("#gallery").getByRole("button", { name: "Run it", exact: true }).click();
  await page.locator("dialog[open]").waitFor({ state: "detached" });
  await becomes(() => seed(page), "7");
  assert.deepEqual(errors, []);
});

test("the page speaks Chinese to those who do, and remembers the choice", async () => {
  const { page, errors } = await open("#raft/calm", { locale: "zh-CN" });
  await becomes(() => page.locator("html").getAttribute("lang"), "zh-Hans");
  await becomes(() => page.locator('[data-action="share"]').innerText(), /分享/);
  for (const told of ["[data-spoken]", ".code-block h3", ".code-text"]) {
    await becomes(() => page.locator(told).first().innerText(), /\p{Script=Han}/u, `${told} is in Chinese`);
  }
  await useTool(page, "language");
  await becomes(() => page.locator('[data-action="share"]').innerText(), /Share/);
  await page.reload();
  await page.locator(".lab").waitFor();
  await becomes(() => page.locator("html").getAttribute("lang"), "en");
  assert.deepEqual(errors, []);
});

test("on a telephone, tabs show what does not fit", async () => {
  const { page, errors } = await open("#raft/calm", { viewport: { width: 390, height: 844 }, hasTouch: true });
  const wide = await page.evaluate(() => document.documentElement.scrollWidth);
  assert.ok(wide <= 390, `the page is ${wide} pixels wide`);
  const tab = (name) => page.locator(".small-tabs").getByRole("tab", { name });
  await tab("Inspector").click();
  await page.locator(".inspector").waitFor();
  await tab("Text").click();
  for (const part of [".text-panel", '[data-action="play"]']) await page.locator(part).waitFor();
  assert.deepEqual(errors, []);
});
