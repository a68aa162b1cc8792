// The line above the picture says what the picture shows, and lessons leave the picture its size.

import assert from "node:assert/strict";
import { test } from "node:test";
import { becomes, faster, lab, stands } from "./lab.mjs";

const { open } = lab();

test("the narration follows a run that plays on after a violation", async () => {
  const { page, errors } = await open("#raft/vote-not-durable");
  await faster(page);
  await stands(page, { verdict: "violated", playing: "false" });
  await page.locator('[data-action="play"]').click();
  await stands(page, { time: "300000000" });
  await becomes(() => page.locator(".narration").innerText(), (told) => !/leads/.test(told));
  assert.deepEqual(errors, []);
});
