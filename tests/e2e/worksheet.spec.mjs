// The worksheet. The tests of crates/teaching/src/practice check the problems themselves.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { becomes, lab, started } from "./lab.mjs";

const { open } = lab();

const addresses = (page, sheet) => page.locator(`[data-sheet="${sheet}"] li > a`).evaluateAll((all) => all.map((link) => link.hash));
const style = (locator, property) => locator.evaluate((element, property) => getComputedStyle(element)[property], property);

test("a teacher chooses problems, finds them again after a reload, and prints them in light with their key", async () => {
  const { page, errors } = await open("#course", { colorScheme: "dark" });
  await page.getByRole("link", { name: "Print a worksheet" }).click();
  await page.getByRole("group", { name: /Raft/ }).getByRole("combobox").first().selectOption("2");
  await page.getByRole("combobox", { name: "Lamport clocks" }).selectOption("1");
  await page.getByRole("combobox", { name: "Size" }).selectOption({ index: 0 });
  await becomes(async () => (await addresses(page, "problems")).join(" "), /^#practice\/lamport-clocks\/(\d*0)?\d( #practice\/who-can-win\/(\d*0)?\d){2}$/);
  const first = await addresses(page, "problems");
  assert.deepEqual(await addresses(page, "key"), first);
  const sheet = page.locator('[data-sheet="problems"]');
  assert.deepEqual(await sheet.getByRole("link").allInnerTexts(), first, "no student can open 127.0.0.1");
  assert.ok((await sheet.locator(".drawn-blank").count()) > 1);
  await becomes(() => sheet.locator("img").evaluateAll((all) => all.filter((image) => image.naturalWidth > 0).length), 2);
  assert.deepEqual(await violations(page), []);

  await page.getByRole("button", { name: "Other problems" }).click();
  const others = await becomes(() => addresses(page, "problems"), (all) => all.length === 3 && all.every((it) => !first.includes(it)));
  await page.reload();
  await started(page);
  await page.locator('[data-posed="3"]').waitFor();
  assert.deepEqual(await addresses(page, "problems"), others);

  await page.emulateMedia({ media: "print" });
  assert.equal(await page.locator(".worksheet-choice").isVisible(), false);
  assert.equal(await style(sheet, "backgroundColor"), "rgb(255, 255, 255)");
  assert.equal(await style(page.locator('[data-sheet="key"]'), "breakBefore"), "page");
  await page.emulateMedia({ media: "screen" });

  await sheet.getByRole("link").first().click();
  await page.locator(".practice").waitFor();
  await page.goBack();
  await page.locator('[data-posed="3"]').waitFor();
  assert.deepEqual(errors, []);
});
