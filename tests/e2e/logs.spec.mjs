// Runs out of the page and into it: logs of real systems by file, by drag-and-drop and pasted, and every format saved.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { becomes, lab, play } from "./lab.mjs";

const { open } = lab();

const LOG = `begins
a {"a":1}
tells b
a {"a":2}
is told
b {"b":1, "a":2}
goes on alone
a {"a":3}
`;
const TWO = `== one ==\n${LOG}== two ==\nalone\nc {"c":1}\n`;

const dialog = (page) => page.locator("#log");
const events = (page) => page.locator(".lab").evaluate((element) => Number(element.dataset.events));

async function choose(page, text, name = "real.log") {
  if (!(await dialog(page).evaluate((element) => element.open))) await page.keyboard.press("i");
  await page.locator("[data-log-file]").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
}

const isOpen = (page, name) => page.locator(".title:visible, .story h2:visible", { hasText: name }).waitFor();

test("a log opens by the file picker as Windows saves it, and shows what could have known of what", async () => {
  const { page, errors } = await open("#raft/calm");
  await choose(page, Buffer.from(`\ufeff${LOG.replaceAll("\n", "\r\n")}`, "utf16le"));
  await isOpen(page, "real.log");
  await becomes(() => dialog(page).evaluate((element) => element.open), false);
  await becomes(() => events(page), 4);
  await page.keyboard.press("2");
  await page.locator("[data-event]", { hasText: "is told" }).click();
  await becomes(() => page.locator(".inspector").innerText(), /b: is told/);
  await becomes(() => page.locator(".inspector").innerText(), /vector\s+2\s+1/);
  await page.locator("[data-pin] button").first().click();
  await page.keyboard.press("2");
  await page.locator("[data-event]", { hasText: "goes on alone" }).click();
  await becomes(() => page.locator("[data-order]").getAttribute("data-order"), "IsConcurrent");
  assert.deepEqual(errors, []);
});

test("a log opens by drag-and-drop, nothing can be done to it, and going back leads to the run before it", async () => {
  const { page, errors } = await open("#raft/calm");
  await page.evaluate((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], "dropped.log", { type: "text/plain" }));
    document.querySelector(".middle").dispatchEvent(new DragEvent("drop", { dataTransfer: data, bubbles: true, cancelable: true }));
  }, LOG);
  await isOpen(page, "dropped.log");
  await becomes(() => events(page), 4);

  for (const key of ["e", "n", "r", "h", "p", "v", "l", "o", "c", "Control+z"]) await page.keyboard.press(key);
  await becomes(() => page.locator("[data-try]").count(), 0);
  await becomes(() => events(page), 4);
  await page.keyboard.press("Home");
  await page.keyboard.press("Space");
  await becomes(() => events(page), 4);
  await page.goBack();
  await page.locator('.lab[data-scenario="raft/calm"]').waitFor();
  assert.deepEqual(errors, []);
});

test("of several executions one is chosen; what is wrong with a log is told with its line", async () => {
  const { page, errors } = await open("#raft/calm");
  await page.keyboard.press("i");
  await page.locator("#log-delimiter").fill("== (?<trace>.*) ==");
  await choose(page, TWO);
  await dialog(page).locator('[data-execution="two"]').waitFor();
  await becomes(() => dialog(page).locator("[data-execution]").count(), 2);
  await dialog(page).locator('[data-execution="two"]').click();
  await isOpen(page, "real.log: two");
  await becomes(() => events(page), 1);
  await page.keyboard.press("i");
  await page.locator("#log-delimiter").fill("");
  await choose(page, LOG.replace('{"b":1, "a":2}', '{"b":0, "a":2}'));
  await dialog(page).locator("[data-log-error]").waitFor();
  await becomes(() => dialog(page).locator("[data-log-error]").innerText(), /line 5/);
  await becomes(() => dialog(page).locator("[data-log-line]").innerText(), "5: is told");
  await choose(page, "2024-05-01T10:00:00Z node=a sends\n");
  await becomes(() => dialog(page).locator("[data-log-error]").innerText(), /no vector clocks/);
  await page.locator("#log-parser").fill("(?<event>.*");
  await dialog(page).getByRole("button", { name: "Read the log" }).click();
  await becomes(() => dialog(page).locator("[data-log-error]").innerText(), /character/);
  assert.deepEqual(errors, []);
});

test("a log that loses events says so before it opens", async () => {
  const { page, errors } = await open("#raft/calm");
  await choose(page, 'a {"a":1}\nsends\na {"a":2}\nwaits\nb {"a":1, "b":1};\n');
  await becomes(() => dialog(page).locator("[data-log-remark]").innerText(), /1 line with a clock .* line 5/);
  await dialog(page).locator("[data-execution]").click();
  await isOpen(page, "real.log");
  await becomes(() => events(page), 2);
  assert.deepEqual(errors, []);
});

test("every format is saved, and what is saved can be opened", async () => {
  const { page, errors } = await open("#raft/calm");
  const count = Number((await play(page, 150)).events);
  await page.keyboard.press("s");
  const files = {};
  for (const kind of ["shiviz", "mermaid", "itf", "perfetto", "svg", "jsonl", "history", "edn", "png"]) {
    const [download] = await Promise.all([page.waitForEvent("download"), page.locator(`#save [data-save="${kind}"]`).click()]);
    files[kind] = { name: download.suggestedFilename(), bytes: await readFile(await download.path()) };
    await becomes(() => page.locator("[data-saved]").innerText(), /events 0 to/);
  }
  assert.equal(files.shiviz.name, "raft-calm.log");
  assert.match(files.mermaid.bytes.toString(), /^sequenceDiagram/);
  assert.ok(JSON.parse(files.itf.bytes).states.length > count / 2);
  assert.ok(JSON.parse(files.perfetto.bytes).traceEvents.length > count);
  assert.ok(files.jsonl.bytes.toString().trim().split("\n").every((line) => JSON.parse(line)));
  assert.match(files.history.bytes.toString(), /^\{.*"process":/);
  assert.match(files.edn.bytes.toString(), /^\{:index 0, :process \d+, :type :invoke/);
  assert.deepEqual([...files.png.bytes.subarray(1, 4)], [..."PNG"].map((letter) => letter.charCodeAt(0)));
  const shown = await page.evaluate((svg) => {
    const parsed = new DOMParser().parseFromString(svg, "image/svg+xml");
    return parsed.querySelector("parsererror") ? null : parsed.documentElement.nodeName;
  }, files.svg.bytes.toString());
  assert.equal(shown, "svg");
  await page.keyboard.press("Escape");
  await choose(page, files.shiviz.bytes.toString(), files.shiviz.name);
  await isOpen(page, files.shiviz.name);
  await becomes(() => events(page), count, "the log holds the run, event by event");
  assert.deepEqual(errors, []);
});

test("on a telephone, and by the rules of accessibility", async () => {
  const { page, errors } = await open("#raft/calm", { viewport: { width: 390, height: 844 } });
  await page.keyboard.press("i");
  assert.deepEqual(await violations(page), []);
  await page.keyboard.press("Escape");
  await page.keyboard.press("s");
  assert.deepEqual(await violations(page), []);
  await page.keyboard.press("Escape");
  await choose(page, LOG);
  await isOpen(page, "real.log");
  assert.deepEqual(await violations(page), []);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  assert.deepEqual(errors, []);
});
