// Typing a question, and getting the run that answers it. crates/teaching/tests/search.rs tests the ranking.

import assert from "node:assert/strict";
import { test } from "node:test";
import { becomes, lab } from "./lab.mjs";

const { open } = lab();

test("a question on the front page leads to its run, which opens with it and ends with the answer", async () => {
  const { page, errors, requests } = await open("");
  const field = page.getByRole("searchbox", { name: "Ask a question" }).locator("visible=true");
  await field.fill("2pc coordinator died why cant they just abort");
  assert.deepEqual(requests.filter((address) => address.endsWith("search.txt")), []);
  await field.press("Enter");
  await page.locator('[data-hit="two-phase-commit/blocked"]').waitFor();
  await page.keyboard.press("Enter");
  await becomes(() => page.locator(".guide h2").textContent(), /^Why does two-phase commit block/);
  await page.locator(".guide .steps > li").last().getByRole("button").click();
  await page.locator('[data-action="answer"]').click();
  await becomes(() => page.locator('[data-note="answer"]').textContent(), /in doubt/);
  await page.keyboard.press("PageUp");
  await page.locator('[data-note="4"]').waitFor();
  assert.deepEqual(errors, []);
});

test("on a phone, the arrow keys lead through the hits of a question from the front page", async () => {
  const { page } = await open("", { viewport: { width: 390, height: 844 } });
  const focused = () => page.evaluate(() => document.activeElement?.id);
  await page.getByRole("searchbox", { name: "Ask a question" }).locator("visible=true").fill("split brain");
  await page.keyboard.press("Enter");
  await becomes(focused, /^hit-0$/);
  await page.keyboard.press("ArrowDown");
  await becomes(focused, /^hit-1$/);
});

test("rubbish leads to the course, a search without its texts says so, and an address names a note", async () => {
  const { page } = await open("#raft/vote-not-durable/3");
  await page.locator('[data-note="3"]').waitFor();
  await page.context().route("**/search.txt", (route) => route.abort());
  await page.keyboard.press("g");
  await page.locator(".gallery-search").fill("FLP");
  await page.locator('[data-hit="theory/flp"]').waitFor();
  await page.locator("[data-incomplete]").waitFor();
  await page.context().unroute("**/search.txt");
  await page.locator(".gallery-search").fill("xyzzy");
  await page.locator('[data-action="to-course"]').click();
  await page.locator(".course-item").first().waitFor();
});

test("the arrow keys lead into the weak hits, and Back returns to the one that was opened", async () => {
  const { page, errors } = await open("#raft/calm");
  const focused = () => page.evaluate(() => document.activeElement?.id);
  await page.keyboard.press("g");
  await page.locator(".gallery-search").fill("python thread lock");
  await page.getByRole("region", { name: "Perhaps related" }).locator("#hit-0").waitFor();
  for (const key of ["ArrowDown", "ArrowDown", "ArrowDown", "ArrowUp", "Enter"]) await page.keyboard.press(key);
  await page.locator("#gallery").waitFor({ state: "hidden" });
  await page.goBack();
  await becomes(focused, /^hit-1$/);
  assert.equal(await page.locator(".gallery-search").inputValue(), "python thread lock");
  await page.goForward();
  await page.locator("#gallery").waitFor({ state: "hidden" });
  assert.deepEqual(errors, []);
});

test("the front page and the search lead to Change a rule, and the search has the labs", async () => {
  const { page, errors } = await open("");
  await page.getByRole("button", { name: "Change a rule" }).click();
  await page.getByRole("button", { name: "Is it still right?" }).waitFor();
  await page.goBack();
  await page.locator("#question").fill("echo lab");
  await page.keyboard.press("Enter");
  await page.locator('#hit-0[data-hit="lab/echo"]').waitFor();
  await page.locator(".gallery-search").fill("change a rule");
  await page.locator("#hit-0", { hasText: "Change a rule" }).click();
  await page.getByRole("button", { name: "Is it still right?" }).waitFor();
  assert.deepEqual(errors, []);
});
