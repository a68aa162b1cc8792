// A node is turned into a liar and back: in the inspector, by the command palette, with the keyboard alone.

import assert from "node:assert/strict";
import { test } from "node:test";
import { becomes, lab, stands, stop } from "./lab.mjs";

const { open } = lab();

const node = (page, name, manner) => page.locator(`[data-node="${name}"][data-manner="${manner}"]`);

test("a node becomes a liar by the palette, and undoing makes it honest", async () => {
  const { page, errors } = await open("#raft/calm");
  const { hash } = await stop(page);
  await page.keyboard.press("1");
  await node(page, "n2", "honest").waitFor();
  await page.keyboard.press("Control+k");
  await page.keyboard.type("n2: lie some peers");
  await page.keyboard.press("Enter");
  await node(page, "n2", "equivocate").waitFor();
  await becomes(() => node(page, "n2", "equivocate").innerText(), /liar/);
  const nodes = await page.locator("[data-manner]").count();
  await becomes(() => page.locator('[data-manner="honest"]').count(), nodes - 1);
  await page.keyboard.press("Control+z");
  await node(page, "n2", "honest").waitFor();
  await stands(page, { hash });
  assert.deepEqual(errors, []);
});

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
  await honest.focus();
  await page.keyboard.press("Enter");
  await honest.waitFor({ state: "detached" });
  await becomes(() => lies.count(), 5);
  assert.deepEqual(errors, []);
});
