// Searching for other runs: one that breaks a promise, or in which a condition is so.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { becomes, lab, stands, stop } from "./lab.mjs";

const { open } = lab();
const finds = (page) => page.locator(".hunt-find");

test("a search finds a run in which a condition is so, and it opens as a branch", async () => {
  const { page, errors } = await open("#raft/leader-crash");
  await page.keyboard.press("f");
  const field = page.locator("#find-condition");
  const search = page.locator('[data-action="hunt-start"]');
  await field.fill("count(servers.rolle == candidate) >= 2");
  await search.click();
  await becomes(() => field.getAttribute("aria-invalid"), "true");
  await field.fill("count(servers.role == candidate) >= 4");
  await search.click();
  await finds(page).first().waitFor();
  assert.deepEqual(await violations(page), []);
  const before = await page.locator(".lab").getAttribute("data-hash");
  await finds(page).first().click();
  await becomes(() => page.locator(".lab").getAttribute("data-hash"), (hash) => hash !== before);
  await becomes(() => page.locator('.branch[aria-current] input').inputValue(), "count(servers.role == candidate) >= 4");
  await page.locator('[data-branch="0"] .branch-lane').click();
  await page.locator('[data-branch="0"][aria-current]').waitFor();
  await stands(page, { scenario: "raft/leader-crash" });
  assert.deepEqual(errors, []);
});

test("with lost disks allowed, a search breaks Paxos, and the branch shows the violation", async () => {
  const { page, errors } = await open("#paxos/calm");
  await page.keyboard.press("f");
  await page.locator(".hunt-limits summary").click();
  await page.locator('[data-limit="wipe"]').selectOption("");
  assert.deepEqual(await violations(page), []);
  await page.locator('[data-action="hunt-start"]').click();
  await finds(page).first().click();
  await page.locator('[data-branches="2"]').waitFor();
  await page.locator("[data-alarm]").waitFor();
  assert.deepEqual(errors, []);
});

/** Whether an element can be seen where the page stands. */
const isInSight = (element) =>
  element.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });

test("whoever tries to break a protocol sees how far the search is, and can stop it", async () => {
  const { page, errors } = await open("#raft/calm");
  await page.locator('[data-action="hunt"]').click();
  const done = page.locator("[data-hunt-done]");
  await becomes(() => done.textContent(), /[1-9][0-9,]* runs with/);
  assert.ok(await isInSight(done), "on a wide window");
  await page.locator(".hunt").getByRole("button", { name: "Stop" }).click();
  await becomes(() => page.locator(".hunt").getAttribute("data-hunt"), "over");
  assert.equal(await finds(page).count(), 0);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.locator('[data-action="hunt-start"]').click();
  await becomes(() => isInSight(done), true);
  assert.deepEqual(errors, []);
});

const explored = (page) => page.locator("[data-explored]").textContent();
const explore = (page) => page.getByRole("button", { name: "Try every order of events" }).click();

test("an exploration goes through as many states as the command does, and ends by itself", async () => {
  const { page, errors } = await open("#two-phase-commit/calm");
  await page.keyboard.press("Control+k");
  await page.keyboard.type("every order");
  await page.keyboard.press("Enter");
  await becomes(() => explored(page), "Nothing found in all 1,206 states.");
  await page.locator('[data-hunt="over"]').waitFor();
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(errors, []);
});

test("an exploration finds the shortest way to a violation, which opens as a branch", async () => {
  const { page, errors } = await open("#paxos/promise-not-durable");
  await stop(page);
  await page.keyboard.press("f");
  await page.locator(".hunt-limits summary").click();
  for (const [limit, most] of Object.entries({ requests: "2", timeouts: "0", crashes: "1" })) {
    await page.locator(`[data-limit="${limit}"]`).selectOption(most);
  }
  await explore(page);
  await becomes(() => explored(page), /chosen-stays-chosen can be violated at step 8,/);
  await finds(page).first().click();
  await page.locator('[data-branches="2"]').waitFor();
  await page.locator("[data-alarm]").waitFor();
  // A telephone has room for the explanation or for the alarm.
  await page.setViewportSize({ width: 390, height: 844 });
  await becomes(() => isInSight(page.locator(".why .row").first()), true);
  await page.locator(".why-head button").click();
  await page.locator("[data-alarm]").waitFor();
  assert.deepEqual(errors, []);
});

test("an exploration says why it cannot check a protocol", async () => {
  const { page } = await open("#clock-sync/calm");
  await page.keyboard.press("f");
  await explore(page);
  await becomes(() => explored(page), /need more than the nodes' states/);
});
