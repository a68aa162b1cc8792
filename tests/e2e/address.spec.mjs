// The address bar and links: when the browser refuses a change, when a link is long or another build has made it, and what
// an address may name.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { crc32, deflateRawSync, inflateRawSync } from "node:zlib";
import { launch } from "./browser.mjs";
import { moves } from "./hand.mjs";
import { DIST, becomes, copyLink, lab, openPage, play, remarked, run, sample, share, stands, started } from "./lab.mjs";
import { serve } from "./server.mjs";

const { open } = lab();
const COPYING = { reducedMotion: "reduce", permissions: ["clipboard-read", "clipboard-write"] };

const go = (page, hash) => page.evaluate((hash) => (location.hash = hash), hash);
const drop = (page, name, text) =>
  page.locator("body").evaluate(
    (body, [name, text]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], name));
      body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    },
    [name, text],
  );

/** Chooses a file in Share, and resolves with its name and text. */
async function saved(page, action) {
  const [download] = await Promise.all([page.waitForEvent("download"), share(page, action)]);
  return [download.suggestedFilename(), await readFile(await download.path(), "utf8")];
}

test("while Chromium drops changes of the address, a link and a reload have the latest move", async (t) => {
  const [server, browser] = await Promise.all([serve(DIST), launch({ shortVisits: true, limitsHistory: true })]);
  t.after(() => Promise.all([browser.close(), server.close()]));
  const { page } = await openPage(browser, `${server.url}#raft/sandbox`, COPYING);
  await started(page);
  await page.keyboard.press("/");
  // Chromium takes 200 changes in ten seconds. This uses them up before each of the page's, however slow the machine is.
  await page.evaluate(() => {
    const { replaceState } = History.prototype;
    for (const name of ["pushState", "replaceState"]) {
      history[name] = (...args) => {
        for (let count = 0; count < 200; count += 1) replaceState.call(history, history.state, "");
        History.prototype[name].apply(history, args);
      };
    }
  });
  const { hash } = await moves(page).expire("n1", "election");
  const link = await copyLink(page);
  assert.notEqual(page.url(), link);
  await page.reload();
  await started(page);
  await stands(page, { hash, standing: "verified" });
  await becomes(() => page.url(), link);
});

test("when a browser has thrown at a change, the address catches up, and Back leads to the run before", async () => {
  const { page } = await open("#raft/sandbox", COPYING);
  await page.keyboard.press("/");
  const before = await moves(page).expire("n1", "election");
  await page.evaluate(() => {
    history.pushState = history.replaceState = () => {
      throw new DOMException("too many", "SecurityError");
    };
  });
  await moves(page).round();
  const link = await copyLink(page);
  assert.notEqual(page.url(), link);
  await page.evaluate(() => delete history.pushState && delete history.replaceState);
  await becomes(() => page.url(), link);
  await page.goBack();
  await stands(page, { hash: before.hash });
});

test("Share offers a file for a link that is too long for a chat, and for a run that is too large for a link", async () => {
  const { page } = await open("#ping/hello", COPYING);
  await drop(page, "long.toml", `[protocol]\nscript = "// ${randomBytes(2000).toString("hex")}\\non start {}"\n`);
  await stands(page, { scenario: "", playing: "false" });
  const { hash } = await run(page);
  const link = await saved(page, "save-link");
  await go(page, "ping/intro");
  await stands(page, { scenario: "ping/intro" });
  await drop(page, ...link);
  await stands(page, { hash, scenario: "", standing: "verified" });

  const put = `{ put = { key = "x", value = "${"v".repeat(400)}" } },`;
  await drop(page, "large.toml", `protocol = "raft-kv"\nuntil = "1s"\n${`[[workload]]\nat = "c1"\nevery = "10s"\nops = [${put.repeat(64)}]\n`.repeat(90)}`);
  await becomes(() => page.url(), /#too-large$/);
  await remarked(page, () => page.keyboard.press("l"), /too large for a link/);
  const [, scenario] = await saved(page, "save-scenario");
  assert.equal(scenario.split("[[workload]]").length - 1, 90);
});

test("a plural names a list, and a new address closes the dialog that would cover it", async () => {
  const { page, errors } = await open("#labs", { reducedMotion: "reduce" });
  const listed = () => page.locator("#gallery[open] .course-item").evaluateAll((items) => items.map((item) => item.hash.split("/")[0]));
  await becomes(listed, Array(10).fill("#lab"));
  await go(page, "theory");
  await becomes(listed, Array(7).fill("#theory"));
  for (const [key, scenario] of [["g", "paxos/calm"], ["?", "raft/calm"]]) {
    await page.keyboard.press("Escape");
    await page.keyboard.press(key);
    await page.getByRole("dialog").waitFor();
    await go(page, `${scenario}).`);
    await stands(page, { scenario });
    await page.getByRole("dialog").waitFor({ state: "hidden" });
  }
  assert.deepEqual(errors, []);
});

/** The same link with another hash in it, as a build with another behaviour would have written it. */
function withOtherHash(link, hash) {
  const content = inflateRawSync(Buffer.from(link.slice(1), "base64url").subarray(4));
  const bytes = Buffer.from(hash, "hex").reverse();
  const at = content.indexOf(bytes);
  assert.ok(at > 0, "the link holds the hash of its run");
  content[at] ^= 1;
  const packed = deflateRawSync(content);
  const checksum = Buffer.alloc(4);
  checksum.writeUInt32LE(crc32(packed));
  return `1${Buffer.concat([checksum, packed]).toString("base64url")}`;
}

for (const [locale, words, options] of sample([["en-US", /behaves differently/, {}], ["zh-CN", /行为不同/, { locale: "zh-CN" }]])) {
  test(`a link whose run came out differently says so, and plays all the same: ${locale}`, async () => {
    const { page } = await open("#raft/calm");
    const { hash, events } = await play(page, 30);
    await remarked(page, () => share(page, "copy-link"));
    const link = withOtherHash(await page.evaluate(() => location.hash.slice(1)), hash);
    await page.close();

    const other = await open(`#${link}`, options);
    const chip = other.page.locator('[data-chip="standing"]');
    await chip.waitFor();
    await becomes(() => chip.innerText(), words);
    assert.ok((await chip.getAttribute("title")).length > 10);
    await stands(other.page, { standing: "differs", hash, events });
    assert.equal(await other.page.locator("[data-action=other-release]").count(), 0, "this site keeps no releases");
    await other.page.keyboard.press("ArrowRight");
    await stands(other.page, { events: `${Number(events) + 1}` });
    if (process.env.SHOT) await other.page.screenshot({ path: `${process.env.SHOT}-${locale}.png` });
    assert.deepEqual(other.errors, []);
  });
}
