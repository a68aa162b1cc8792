// A node is turned into a liar and back: in the inspector, with the keyboard alone.

import assert from "node:assert/strict";
import { test } from "node:test";
import { becomes, lab, stop } from "./lab.mjs";

const { open } = lab();

const node = (page, name, manner) => page.locator(`[data-node="${name}"][data-manner="${manner}"]`);

test("the inspector offers every kind of lie, and honesty to liars only", async () => {
  const { page, errors } = await open("#raft/calm");
  await stop(page);
  await page.keyboard.press("1");
  await node(page, "n1", "honest").focus();
  await page.keyboard.press("Enter");
  const actions = page.locator(".actions button");
  const lies = actions.filter({ hasText: "Lie:" });
  const honest = actions.filter({ hasText: "honest" });
  await actions.filter({ hasText: "More" }).press("Enter");
  await lies.first().waitFor();
  await becomes(async () => [await lies.count(), await honest.count()], [5, 0]);
  await lies.filter({ hasText: "silent" }).focus();
  await page.keyboard.press("Enter");
  await honest.waitFor();
  await becomes(async () => [await lies.count(), await honest.count()], [4, 1]);
  await becomes(() => node(page, "n1", "silence").innerText(), /liar/);
  await honest.focus();
  await page.keyboard.press("Enter");
  await honest.waitFor({ state: "detached" });
  await becomes(() => lies.count(), 5);
  assert.deepEqual(errors, []);
});
