// A move that breaks an assumption is named, and the protocol is not blamed.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { netsplit } from "./command.mjs";
import { LONG, becomes, changed, lab } from "./lab.mjs";
import { written } from "./solutions.mjs";

const { open } = lab();
const BY_HAND = '[data-action="by-hand"]';
const badge = (page) => page.locator('[data-chip="verdict"]');

async function play(fragment, ...moves) {
  const opened = await open(fragment, { reducedMotion: "reduce" });
  for (const move of [BY_HAND, ...moves]) await changed(opened.page, () => opened.page.locator(move).last().click());
  return opened;
}

/** n2 takes over at 150 ms, whether or not the lease of n1 has ended. */
function withLease(span) {
  const scenario = `protocol = "script"
until = "1ms"
nodes = { node = 2 }
tolerates = { faults = "lost" }
[config]
script = '''
memory holds = false
on start { if me == nodes[0] { holds = true start timer lease in ${span} } else { start timer expiry in 150ms } }
on timer lease { holds = false }
on timer expiry { holds = true }
invariant one_holder { if nodes[0].holds == true and nodes[1].holds == true { fail "two holders" } }
'''`;
  return `#${netsplit("link", written("lease.toml", scenario)).trim()}`;
}

test("a lease that is cut short is excused, and one that is too long is not", async () => {
  const { page, errors } = await play(withLease("100ms"), '[data-timer="expiry"]');
  await becomes(() => page.locator("[data-story-cause]").textContent(), /timers expire on time.*“lease” is overdue/);
  await page.locator(".story-banner .excuse").waitFor();
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(errors, []);
  await page.close();
  const wrong = await play(withLease("200ms"), '[data-timer="expiry"]');
  await wrong.page.locator(".story-banner").waitFor();
  assert.equal(await wrong.page.locator(".excuse").count(), 0);
});

test("the badge leads to a broken assumption although nothing fails, until the move is undone", async () => {
  const round = '[data-action="deliver-round"]';
  const ask = '[data-inbox="c1"] [data-request] >> nth=0';
  const { page, errors } = await play("#lock/sandbox", ask, round, round, '[data-timer="expire"]');
  await becomes(() => badge(page).textContent(), "Assumption broken");
  await badge(page).click();
  assert.match(await page.locator("[data-assumptions]").textContent(), /c1's timer “lease” is overdue/);
  await page.keyboard.press("Control+z");
  await becomes(() => badge(page).getAttribute("class"), "chip ok");
  assert.deepEqual(errors, []);
});

test("a search goes on from a run that is played by hand", LONG, async () => {
  const { page, errors } = await play("#script/primary-backup");
  await page.keyboard.press("f");
  await page.locator('[data-action="hunt-start"]').click();
  await page.locator(".hunt-find").first().click();
  await becomes(() => badge(page).textContent(), "Violated: the model “linearizable”");
  assert.deepEqual(errors, []);
});
