// *Share* saves a run as a GIF.

import assert from "node:assert/strict";
import { test } from "node:test";
import sharp from "sharp";
import { violations } from "./axe.mjs";
import { saveGif } from "./gif.mjs";
import { becomes, lab, run, share } from "./lab.mjs";

const { open } = lab();
const CALM = { reducedMotion: "reduce", panels: false };
const said = (page) => page.locator("#moving-picture [data-saved]").innerText();
const about = (file) => sharp(file, { animated: true }).metadata();
const corner = async (file) => (await sharp(file).raw().toBuffer())[0];

test("a told run waits at each note, and gives the same file wherever the page stands and however slow it is", async () => {
  const { page, errors } = await open("#raft/vote-not-durable", CALM);
  const file = await saveGif(page);
  const { width, delay } = await about(file);
  assert.equal(width, 800);
  assert.equal(delay.filter((millis) => millis > 3000).length, 4);
  assert.ok(delay.length > 20, "the figure moves between them");
  assert.ok((await corner(file)) > 200, "it is light, as the page is");

  await page.locator('[data-action="next-note"]').click();
  // Time now seems to pass ten times as fast, so the work is cut into other slices.
  await page.evaluate(() => (performance.now = () => 10 * Performance.prototype.now.call(performance)));
  assert.ok(file.equals(await saveGif(page)));
  assert.deepEqual(errors, []);
});

test("a stretch can be dark and be stopped, and a wrong one is refused with its reason", async () => {
  const { page, errors } = await open("#raft/calm", CALM);
  await share(page, "save-gif");
  await page.locator('#moving-picture [value="stretch"]').check();
  const type = async (from, to) => {
    await page.locator('#moving-picture [name="from"]').fill(from);
    await page.locator('#moving-picture [name="to"]').fill(to);
    await page.keyboard.press("Enter");
  };
  for (const [from, to, reason] of [["soon", "1s", /soon/], ["2s", "1s", /must come after/], ["999s", "1000s", /The run ends at/]]) {
    await type(from, to);
    await becomes(() => said(page), reason);
  }
  assert.deepEqual(await violations(page), []);
  await type("0", "999s");
  await page.locator("#moving-picture progress[value]").waitFor();
  await page.locator("#save-gif").click();
  await becomes(() => said(page), /Nothing is saved/);
  await page.keyboard.press("Escape");
  assert.ok((await corner(await saveGif(page, { theme: "dark", from: "200ms", to: "210ms" }))) < 50);
  assert.deepEqual(errors, []);
});

test("a log, which cannot be played again, moves too, and stays where it was", async () => {
  const { page } = await open("#ping/hello", CALM);
  await page.keyboard.press("i");
  const buffer = Buffer.from('tells b\na {"a":1}\nis told\nb {"b":1, "a":1}\ngoes on\na {"a":2}\n');
  await page.locator("[data-log-file]").setInputFiles({ name: "real.log", mimeType: "text/plain", buffer });
  await becomes(() => run(page).then((it) => it.events), "3");
  const before = await run(page);
  assert.ok((await about(await saveGif(page))).pages > 2);
  assert.deepEqual(await run(page), before);
});
