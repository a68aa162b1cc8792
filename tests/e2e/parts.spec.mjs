// The released page before all its parts have arrived: what works, what waits, and what happens if a download fails.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { violations } from "./axe.mjs";
import { launch } from "./browser.mjs";
import { DIST, RELEASE, becomes, openPage, run, stands, started } from "./lab.mjs";
import { serve } from "./server.mjs";

let browser;
before(async () => (browser = await launch()));
after(() => browser?.close());

const click = (page, action) => page.locator(`[data-action="${action}"]`).click();
const TOOLS = /parts\/tools\.wasm$/;

/** Opens the page, and holds back the files that match `held`. `release` lets them come, and `fail` cuts them off. */
async function open(t, fragment, { held = TOOLS, ...options } = {}) {
  const server = await serve(DIST);
  const opened = await openPage(browser, "about:blank", { reducedMotion: "reduce", ...options });
  t.after(() => Promise.all([opened.context.close(), server.close()]));
  const waiting = [];
  let isHolding = true;
  await opened.context.route(held, (asked) => (isHolding ? waiting.push(asked) : asked.continue()));
  await opened.page.goto(server.url + fragment);
  await opened.page.locator("#boot").waitFor({ state: "detached" });
  const answer = async (how) => {
    await becomes(() => waiting.length, (count) => count > 0);
    isHolding = false;
    await Promise.all(waiting.splice(0).map(how));
  };
  return { ...opened, server, release: () => answer((asked) => asked.continue()), fail: () => answer((asked) => asked.abort()) };
}

test("the first part plays the front page's steps, and the gallery opens when the rest has come", async (t) => {
  const { page, errors, release, server } = await open(t, "", { held: /parts\// });
  await click(page, "welcome-next");
  await page.locator('[data-welcome-step="2"]').waitFor();
  await click(page, "welcome-next");
  await page.locator('[data-note="1"]').waitFor();
  await page.keyboard.press("g");
  await page.locator('.search-notice [data-part="loading"]').waitFor();
  assert.deepEqual(await violations(page), []);
  // These letters are meant for the gallery's search.
  await page.keyboard.type("raft?");
  await release();
  await page.locator("#gallery[open]").waitFor();
  assert.equal(await page.locator(".missing-part").count(), 0);
  assert.deepEqual(server.requests.filter((path) => /gif/.test(path)), []);
  assert.deepEqual(errors, []);
});

test("each family's told run plays without the tools, and its link has the hash that the whole page gives", async (t) => {
  const seen = new Set();
  for (const name of ["raft-kv/intro", "paxos/intro", "vector-clock/overview", "gossip/intro", "lock/intro", "abd/intro", "region-kv/intro", "chord/intro"]) {
    const { page, context, errors, server, release } = await open(t, `#${name}`);
    await page.locator('[data-note="1"]').waitFor();
    seen.add(server.requests.find((path) => /parts\/netsplit/.test(path)).split("/").pop());
    await click(page, "next-note");
    await page.locator('[data-note="2"]').waitFor();
    const { hash } = await run(page);
    await becomes(() => page.url(), /#\d/);
    const early = await open(t, new URL(page.url()).hash);
    await stands(early.page, { standing: "verified" });
    await release();
    await started(page);
    await stands(page, { hash });
    assert.deepEqual([...errors, ...early.errors], [], name);
    await Promise.all([context.close(), early.context.close()]);
  }
  assert.deepEqual([...seen].sort(), readdirSync(join(RELEASE, "parts")).filter((file) => /^netsplit.*wasm$/.test(file)));
});

test("a panel and a command say that their part has failed, and both come after another try", async (t) => {
  const { page, fail } = await open(t, "#raft/calm", { panels: true });
  await page.locator('#panel-text [data-part="loading"]').waitFor();
  await page.keyboard.press("?");
  await fail();
  await page.locator('#panel-text [data-part="failed"]').waitFor();
  assert.deepEqual(await violations(page), []);
  await page.locator('.search-notice [data-action="load-again"]').click();
  await page.locator("#help[open]").waitFor();
  await page.locator("#text-page").waitFor();
});

test("a lesson waits for the tools, also after a failure, and a command that was given up stays undone", async (t) => {
  const lesson = await open(t, "#lesson/gossip");
  await lesson.page.locator('.no-run [data-part="loading"]').waitFor();
  await lesson.fail();
  await click(lesson.page, "load-again");
  await lesson.page.locator('[data-lesson="gossip"]').waitFor();

  const { page, release } = await open(t, "");
  await click(page, "gallery");
  await page.keyboard.press("Escape");
  await release();
  await started(page);
  assert.equal(await page.locator("dialog[open]").count(), 0);
});

test("a wrong history has the same verdict without the tools, and its story opens when they come", async (t) => {
  const { page, release } = await open(t, "#raft-kv/lease-under-drift");
  const whole = await open(t, "#raft-kv/lease-under-drift");
  await whole.release();
  await started(whole.page);
  const verdictAtEnd = async (page) => {
    await page.locator('[data-note="1"]').waitFor();
    while ((await page.locator('[data-action="next-note"]').count()) > 0) await click(page, "next-note");
    return page.locator('[data-chip="verdict"]').innerText();
  };
  assert.equal(await verdictAtEnd(page), await verdictAtEnd(whole.page));
  await click(page, "every-step");
  await release();
  await page.locator(".failure-story").waitFor();
});

test("the encoder is loaded when it is asked for, and can be asked for again", async (t) => {
  const { page, fail } = await open(t, "#raft/vote-not-durable", { held: /parts\/gif/ });
  await started(page);
  await click(page, "share");
  await click(page, "save-gif");
  await page.locator("#save-gif").click();
  await fail();
  await page.getByText("A part of the page did not load").waitFor();
  await Promise.all([page.waitForEvent("download"), page.locator("#save-gif").click()]);
});
