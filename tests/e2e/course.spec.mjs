// The way through Netsplit's course. crates/teaching/tests/course.rs tests what it lists, and teaching.spec.mjs a teacher's course.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { becomes, lab, stands, started } from "./lab.mjs";

const { open } = lab();

const place = (page) => page.locator('[data-action="gallery"]').innerText();
const next = (page) => page.locator('#lead[data-action="next-item"]');
const go = (page, hash) => page.evaluate((hash) => (location.hash = hash), hash);

/** Presses the way forward until it leads to the next item. */
async function toEnd(page) {
  await page.locator("#lead").waitFor();
  await becomes(async () => (await next(page).count()) || page.locator('#lead:not([data-action="next-item"])').click({ timeout: 500 }).catch(() => 0), 1);
}

test("the course leads from an opening through lessons to a reading, and continues where it was left", async () => {
  const { page, errors, url } = await open("", { fresh: true, reducedMotion: "reduce" });
  await page.getByRole("button", { name: "Start the course" }).click();
  const opening = page.getByRole("dialog", { name: "1. Nodes, networks and timing" });
  await becomes(() => opening.innerText(), /You tap “Pay”[^]*Begin: Break a server/);
  assert.deepEqual(await violations(page), []);
  await page.keyboard.press("Enter");
  await page.locator('[data-lesson="one-server"]').waitFor();
  assert.match(await place(page), /Chapter 1: Nodes, networks and timing\s+1 of \d/);
  await go(page, "lesson/one-server/99");
  await next(page).click();
  await page.locator('[data-lesson="messages-get-lost"]').waitFor();

  await go(page, "practice/retries");
  await page.locator('[data-guide="practice"] [data-action="skip-item"]').click();
  await stands(page, { scenario: "reliable-link/gives-up" });
  await toEnd(page);
  await next(page).click();
  await page.locator('[data-guide="practice"] [data-action="skip-item"]').click();
  await page.locator('[data-chapter="models"][data-part="1"]').waitFor();
  await page.locator("#lead").click();
  await page.locator('[data-part="2"] .figure-words').waitFor();
  assert.equal(page.url(), `${url}#chapter/models/2`);
  assert.deepEqual(await violations(page), []);

  await page.goto(url);
  await started(page);
  await page.getByRole("button", { name: "Continue the course" }).click();
  await page.locator('[data-chapter="models"]').waitFor();
  await page.keyboard.press("5");
  await becomes(() => page.locator(".course-section[open] > summary").allInnerTexts(), (all) => all.length === 1 && /2 of \d/.test(all[0]));
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(errors, []);
});

test("without storage the page warns, and keeps the progress for the course and for the file of saved work", async () => {
  const { page, errors } = await open("#chapter/models");
  const asksBeforeLeaving = () => page.evaluate(() => !window.dispatchEvent(new Event("beforeunload", { cancelable: true })));
  await page.evaluate(() => {
    const refuse = () => {
      throw new DOMException("blocked", "SecurityError");
    };
    for (const name of ["localStorage", "sessionStorage"]) Object.defineProperty(window, name, { get: refuse });
  });
  await page.keyboard.press("t");
  assert.equal(await asksBeforeLeaving(), false, "a preference is no work");
  await go(page, "chapter/models/99");
  await becomes(() => page.locator(".storage-warning").innerText(), /storage is full or switched off/);
  assert.deepEqual(await violations(page), []);
  assert.equal(await asksBeforeLeaving(), true);
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator('[data-action="save-work"]').click()]);
  assert.match(JSON.parse(await readFile(await download.path(), "utf8")).entries.lessons, /^\w+$/);
  await page.locator(".storage-warning").getByRole("button", { name: "Close" }).click();
  await page.locator(".storage-warning").waitFor({ state: "detached" });
  await page.keyboard.press("5");
  await becomes(() => page.locator('.course-item[href="#chapter/models"]').textContent(), /Done/);
  assert.deepEqual(errors, []);
});

test("a run of the course waits at its first note, and whoever takes it over keeps the way on", async () => {
  const { page, errors } = await open("#practice/retries", { panels: false });
  await page.locator('[data-action="skip-item"]').click();
  await page.locator('[data-note="1"]').waitFor();
  assert.equal((await stands(page, { scenario: "reliable-link/gives-up" })).playing, "false");
  await page.locator(".guide [data-try]").first().click();
  await page.locator('.guide-outcome [data-action="next-item"]').waitFor();
  assert.deepEqual(errors, []);
});

test("a run that was not opened from the course keeps its own sequel, a chapter's figure can be taken over, and a lab skipped", async () => {
  const { page, errors } = await open("#bully/intro/9", { fresh: true, reducedMotion: "reduce" });
  await page.locator('#lead[data-action="answer"]').click();
  await page.locator('#lead[data-action="next-scenario"]').waitFor();
  await page.locator('.guide-outcome [data-action="next-item"]').waitFor();

  await go(page, "chapter/raft/2");
  await page.locator('[data-chapter="raft"]').waitFor();
  await page.getByRole("switch", { name: "By hand" }).click();
  await page.locator("[data-chapter]").waitFor({ state: "detached" });
  await becomes(() => page.url().includes("#chapter"), false);
  await page.goBack();
  await page.locator('[data-chapter="raft"][data-part="2"]').waitFor();

  await go(page, "lab/unique-ids");
  await page.locator('[data-action="skip-item"]').click();
  await page.locator('[data-guide="practice"] [data-action="skip-item"]').click();
  await page.locator('[data-action="begin-section"]').click();
  await page.locator('[data-lesson="crashed-or-slow"]').waitFor();

  await go(page, "chapter/rafts");
  await becomes(() => page.locator("[data-trouble]").innerText(), /no chapter called "rafts".*raft/);
  assert.deepEqual(errors, []);
});
