// Values beside the cluster: in the table of replicas, the list of nodes, the inspector and saved pictures.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { becomes, faster, lab, play, remarked, run, sample, showEveryStep, stop } from "./lab.mjs";

const { open } = lab();

const texts = async (locator) => (await locator.allTextContents()).map((text) => text.replace(/\s+/g, " ").trim());

/** Split brain at 1.1 s: both leaders have taken writes. */
async function splitBrain(options) {
  const opened = await open("#raft/minority-partition", options);
  await stop(opened.page);
  await opened.page.keyboard.press("f");
  await opened.page.locator("#find-condition").fill("time >= 1130ms");
  await opened.page.keyboard.press("Enter");
  await becomes(() => run(opened.page), ({ time, playing }) => time > 1.05e9 && time < 1.2e9 && playing === "false");
  await opened.page.getByRole("tab", { name: "Nodes" }).click();
  return opened;
}

test("the table shows where logs differ, and which entry a quorum holds", async () => {
  for (const colorScheme of sample(["light", "dark"], "dark")) {
    const { page, errors } = await splitBrain({ colorScheme });
    await page.keyboard.press("8");
    const log = page.locator(".replica-table.log");
    await becomes(() => log.locator("[data-replica]").count(), 5);
    const heads = await texts(log.locator("thead th"));
    assert.deepEqual(heads.slice(1, 5), ["index 1–2", "index 3 5 of 5 · quorum", "index 4 differ", "index 5 3 of 5 · quorum"]);
    const conflict = log.locator("tbody tr > :nth-child(4)");
    const [old, current] = ["k1=1 (c2) term 1 (pending)", "k1=2 term 2"];
    assert.deepEqual(await texts(conflict), [`${old} 2 of 5 · no quorum`, old, `${current} 3 of 5 · quorum`, current, current]);
    const [names, cell] = [await log.locator("tbody th").first().boundingBox(), await conflict.first().boundingBox()];
    assert.ok(cell.x >= names.x + names.width, "the place where the logs part is in view");
    assert.deepEqual(await violations(page), []);
    assert.deepEqual(errors, []);
  }
});

test("a crashed replica shows its disk, and a link keeps the table open", async () => {
  const { page, errors } = await splitBrain();
  await page.locator('[data-diagram="replicas"]').click();
  await page.keyboard.press("Control+k");
  await page.keyboard.type("n2: crash");
  await page.keyboard.press("Enter");
  const row = page.locator('.replica-table.log [data-replica="n2"]');
  await becomes(() => row.innerText(), /down, on disk[^]*k\d=/);
  await page.keyboard.press("]");
  await page.reload();
  await row.waitFor();
  assert.deepEqual(errors, []);
});

test("there is no table where nodes have no logs or keys", async () => {
  const { page } = await open("#vector-clock/calm");
  await remarked(page, () => page.keyboard.press("8"), /no logs or keys/);
  assert.equal(await page.locator('[data-diagram="replicas"], .replicas').count(), 0);
});

test("the list, the table and the inspector show a node's values alike, and a client's request", async () => {
  const { page, errors } = await splitBrain();
  await page.keyboard.press("8");
  const last = async (around) => (await texts(page.locator(around).locator(".item-value"))).at(-1);
  const row = (name) => `.node-row:has([data-node="${name}"])`;
  const listed = await last(`${row("n1")} .item-rows > div:has(dt:text-is("log"))`);
  await becomes(async () => (await last('.replica-table.log [data-replica="n1"]'))?.replace(/ term \d+/, ""), listed);
  assert.match((await texts(page.locator(`${row("c2")} .item-rows`)))[0], /write k\d=\d+ \(c2\).*answer waiting [\d.]+ ms/);
  await page.locator('[data-node="n1"]').click();
  await page.locator('[data-fold="card"] summary').click();
  await becomes(() => last('.thing .item-rows > div:has(dt:text-is("log"))'), listed);
  assert.deepEqual(errors, []);
});

test("the list says which answer the checker blames, as the cluster does", async () => {
  const { page, errors } = await open("#abd/no-write-back");
  await showEveryStep(page);
  await page.locator("[data-alarm]").waitFor();
  await page.keyboard.press("3");
  await page.locator('[data-level="linearizable"][data-holds="bad"]').waitFor();
  await page.keyboard.press("1");
  // The story's own marks stand beside the cards.
  await becomes(() => page.locator('.node-row:has([data-node="c3"]) > * .item-no').count(), 1);
  assert.equal(await page.locator(".node-row > * .item-no").count(), 1);
  assert.deepEqual(errors, []);
});

test("two concurrent events are compared entry by entry", async () => {
  const { page, errors } = await open("#vector-clock/concurrent");
  const { events } = await play(page, 8);
  const select = async (event) => {
    await page.keyboard.press("2");
    await page.locator(`[data-event="${event}"]`).click();
    await becomes(async () => (await run(page)).events, `${event + 1}`);
  };
  await select(3);
  await page.locator("[data-pin] button").click();
  for (let other = 4; !(await page.locator('[data-order="IsConcurrent"]').count()); other += 1) {
    assert.ok(other < events, "some event is concurrent with it");
    await select(other);
  }
  const rows = await page.locator(".compared-clocks tbody tr").all();
  const [one, signs, other] = await Promise.all(rows.map((row) => texts(row.locator("td"))));
  assert.deepEqual(signs.slice(1), one.map((count, at) => "<=>"[Math.sign(count - other[at]) + 1]));
  assert.ok(signs.includes("<") && signs.includes(">"), `${signs}`);
  assert.deepEqual([await violations(page), errors], [[], []]);
});

test("a saved picture shows values in the page's colours, and clocks", async () => {
  const saved = async (page) => {
    await page.keyboard.press("s");
    const [download] = await Promise.all([page.waitForEvent("download"), page.locator('[data-save="svg"]').click()]);
    return readFile(await download.path(), "utf8");
  };
  const { page } = await splitBrain();
  const value = page.locator(".node-row .item-value:not(.pending)", { hasText: "=" }).first();
  const [text, colour] = await value.evaluate((it) => [it.textContent, getComputedStyle(it).getPropertyValue("--tone").trim()]);
  assert.match(await saved(page), new RegExp(`<path [^>]*"${colour}"[^>]*/>\\n<text [^>]*>${text}</text>`));
  const clocks = await open("#vector-clock/calm");
  const { events } = await play(clocks.page, 8);
  const entries = (await saved(clocks.page)).match(/>\d+<\/text>/g).length;
  assert.ok(entries >= 3 * Math.min(events, 8), `${entries} entries`);
});

test("the list says where the arrows point, as the cluster does", async () => {
  const { page, errors } = await open("#routing/calm");
  await faster(page, 3);
  await becomes(() => run(page), ({ time }) => Number(time) > 2e8);
  await page.keyboard.press("1");
  await becomes(async () => (await texts(page.locator("[data-arrows] :is(h3, li)"))).slice(0, 2).join("; "), "next hop to n4; n1 → n2 3 hops");
  assert.deepEqual([await violations(page), errors], [[], []]);
});
