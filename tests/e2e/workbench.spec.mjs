// From a failed check to the student's own line: the layout, the marks, the gutter and the output.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { setCode, showShorter } from "./editor.mjs";
import { becomes, changed, lab, run, stands } from "./lab.mjs";

const { open } = lab();
const LAPTOP = { reducedMotion: "reduce", viewport: { width: 1366, height: 768 } };
const click = (page, action) => page.locator(`[data-action="${action}"]`).click();
const places = (page) => page.locator(".step-places").innerText();
const output = (page) => page.locator(".output-line samp").allInnerTexts();
const gutter = (page, line) => page.locator(".cm-lineNumbers").getByText(String(line), { exact: true }).last().click();

/** It tells the others once, so a partition loses a number. */
const TELLS_ONCE = `import { node, on, reply, send } from "./maelstrom.mjs";
const all = new Set();
on("topology", (_, request) => reply(request));
on("broadcast", ({ message }, request) => {
  all.add(message);
  tell(message);
  reply(request);
});
on("tell", ({ message }) => all.add(message));
on("read", (_, request) => reply(request, { messages: [...all] }));
function tell(message) {
  node.peers.forEach((peer) => send(peer, { type: "tell", message }));
}
`;

test("a failed level opens its story, a step marks its lines, and added output appears at the same step", async () => {
  const { page, errors } = await open("#lab/partitions", LAPTOP);
  const [code, task] = await Promise.all([".text-panel", ".task-panel"].map((it) => page.locator(it).boundingBox()));
  assert.deepEqual([code.width, task.x, code.y + code.height], [683, 683, 768]);
  await setCode(page, TELLS_ONCE);
  await page.locator(".level").nth(1).press("Enter");
  await click(page, "check-level");
  await page.locator('.failure-story [data-shorter="ready"]').waitFor();
  await showShorter(page);
  await stands(page, { standing: "verified", middle: "story" });
  assert.deepEqual(await page.locator(".levels > li").evaluateAll((all) => all.map((it) => it.className)), ["open", "bad", "open", "open"]);
  await page.getByRole("option", { name: /on broadcast, line 4/ }).first().click();
  await becomes(() => places(page), /on broadcast\s+tell$/);
  assert.deepEqual((await page.locator(".cm-line.lit").allInnerTexts()).map((it) => it.trim().slice(0, 5)), ["all.a", "tell(", "reply", "node."]);
  assert.equal(await page.locator(".top .chip, .editor-foot :is(.good, .wrong), .alarm").count(), 0, "the story alone gives the verdict");

  const { events, hash } = await run(page);
  await setCode(page, `${TELLS_ONCE}console.`);
  await page.locator(".editor-foot", { hasText: "Unexpected token" }).waitFor();
  await stands(page, { hash, middle: "story" });
  await setCode(page, TELLS_ONCE.replace("all.add(message);", 'all.add(message); console.error("has", all.size);'));
  await becomes(() => output(page), ["has 1"]);
  await page.locator('[data-retest="still-fails"]').waitFor();
  await page.getByRole("option", { name: /on broadcast/, selected: true }).waitFor();
  assert.notEqual((await run(page)).hash, hash);
  assert.deepEqual(await violations(page), []);
  const lines = async () => (await page.locator(".editor").boundingBox()).height / 19;
  assert.ok((await lines()) >= 16);
  await page.getByRole("button", { name: "Variables" }).click();
  await becomes(lines, (count) => count >= 25);

  await changed(page, () => gutter(page, 10));
  await becomes(() => places(page), /on read/);
  await changed(page, () => page.getByRole("button", { name: /^Next time/ }).click());
  await page.locator(".output-line").click();
  await stands(page, { events });
  await changed(page, () => gutter(page, 10));
  await gutter(page, 11);
  await stands(page, { events });
  assert.deepEqual(errors, []);
});

test("a check that is stopped after a level has failed says so, and not that a test passes", async () => {
  const { page } = await open("#lab/partitions", LAPTOP);
  await setCode(page, TELLS_ONCE);
  await page.locator(".level").nth(1).click();
  await click(page, "check-level");
  await page.locator(".levels > .bad").waitFor();
  // Only the page itself is sure to press Stop before the next level has failed, too.
  await page.locator(".exercise").evaluate((strip) => {
    new MutationObserver((_, observer) => {
      if (!strip.querySelector(".checking")) return;
      observer.disconnect();
      strip.querySelector('[data-action="stop-check"]').click();
    }).observe(strip, { subtree: true, attributes: true });
  });
  await page.locator(".level").nth(2).click();
  await click(page, "check-level");
  await becomes(() => page.locator("#script-said").innerText(), "Level 2 is not passed. Find out why");
  await click(page, "check-again");
  await page.locator("[data-shorter]").waitFor();
});

test("a script's handler is followed at any node or at one, and the output ends at the cursor", async () => {
  const { page, errors } = await open("#script/echo", LAPTOP);
  await setCode(page, "memory n = 0\non start { start timer t in 9ms }\non timer t {\n n += 1\n print me, n\n if n < 3 { start timer t in 9ms }\n}\n");
  await page.locator(".step-bar select").selectOption({ label: "at n2" });
  await gutter(page, 4);
  await becomes(async () => (await output(page)).at(-1), "n2 1");
  const first = await output(page);
  await page.getByRole("button", { name: /^Next time/ }).click();
  await becomes(async () => (await output(page)).at(-1), "n2 2");
  await page.getByRole("button", { name: /^Previous time/ }).click();
  await becomes(() => output(page), first);
  await page.getByRole("button", { name: /^Previous time/ }).click();
  await page.getByText("This code did not run earlier.").waitFor();
  await page.locator(".step-bar select").selectOption({ label: "at any node" });
  await page.getByRole("button", { name: /^Next time/ }).click();
  await becomes(async () => (await output(page)).length, first.length + 1);
  assert.deepEqual(errors, []);
});
