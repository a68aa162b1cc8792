// The loading screen: it shows the first figure and real progress, reports failures and offers to try again.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { gzipSync } from "node:zlib";
import { violations } from "./axe.mjs";
import { launch } from "./browser.mjs";
import { DIST, RELEASE, becomes, openPage, started } from "./lab.mjs";
import { serve } from "./server.mjs";

const WASM = /_bg\.wasm$/;
const FILES = { "the program": WASM, "the program's script": /-[0-9a-f]+\.js$/, "the scenarios": /scenarios-[^/]*\.txt$/ };
const LINK = "#paxos/calm";

const read = (pattern) => readFileSync(join(RELEASE, readdirSync(RELEASE).find((name) => pattern.test(name))));

let browser;
before(async () => (browser = await launch()));
after(() => browser?.close());

/** Opens the page on a server of its own. `answer` gets the requests for `file` until the page is reloaded. */
async function open(t, file, answer, options = {}) {
  let visits = 0;
  const server = await serve(DIST, undefined, (path, response) => {
    if (path.endsWith("/")) visits += 1;
    if (visits > 1 || !file.test(path)) return false;
    answer(response);
    return true;
  });
  t.after(() => server.close());
  const opened = await openPage(browser, "about:blank", { ...options });
  t.after(() => opened.context.close());
  if (options.clock) await opened.page.clock.install();
  await opened.page.goto(server.url + LINK, { waitUntil: "commit" });
  return { ...opened, server };
}

/** Opens the page, and sends the program only as far as `sendUpTo(share)` allows. It is compressed, as on real hosts. */
async function openSlowly(t, options) {
  const body = gzipSync(read(WASM), { level: 0 });
  let asked;
  const request = new Promise((resolve) => (asked = resolve));
  const opened = await open(t, WASM, asked, options);
  const response = await request;
  response.writeHead(200, { "content-type": "application/wasm", "content-encoding": "gzip" });
  let sent = 0;
  const sendUpTo = (share) => {
    const end = Math.ceil(body.length * share);
    response.write(body.subarray(sent, end));
    sent = end;
    if (share === 1) response.end();
  };
  return { ...opened, sendUpTo, cut: () => response.destroy() };
}

const position = (page) => page.getByRole("progressbar").evaluate((bar) => bar.position);
const reaches = (page, share) => becomes(() => position(page), (now) => Math.abs(now - share) < 0.05);
const retry = (page) => page.getByRole("button", { name: "Try again" });

/** The page reports a failure, keeps the link, and starts at the second attempt. */
async function failsAndRecovers(page, reason) {
  await becomes(() => page.getByRole("alert").innerText(), reason);
  assert.equal(await page.getByRole("progressbar").count(), 0);
  assert.ok((await page.locator("#boot-link").getAttribute("href")).endsWith(LINK));
  assert.deepEqual(await violations(page), []);
  await retry(page).click();
  await started(page);
  await becomes(() => page.title(), /Paxos/);
}

test("the program waits for the typeface, and starts without one that fails", async (t) => {
  const font = /\.woff2$/;
  for (const [code, status] of [[200, "loaded"], [404, "error"]]) {
    let release;
    const released = new Promise((resolve) => (release = resolve));
    const { page } = await open(t, font, (response) => released.then(() => response.writeHead(code).end(read(font))));
    await reaches(page, 1);
    await assert.rejects(page.locator(".lab").waitFor({ timeout: 1500 }));
    release();
    await started(page);
    assert.deepEqual(await page.evaluate(() => [...document.fonts].map((face) => face.status)), [status]);
  }
});

test("a link shows its first figure and note, and the bar follows the bytes of a single download", async (t) => {
  const { page, errors, server, sendUpTo } = await openSlowly(t);
  for (const share of [0.25, 0.75]) {
    sendUpTo(share);
    await reaches(page, share);
  }
  await page.locator("#boot-still svg").first().waitFor();
  assert.match(await page.locator("#boot").innerText(), /n1 wants the three servers[^]*7\d %/);
  assert.deepEqual(await violations(page), []);
  assert.equal(server.requests.filter((path) => WASM.test(path)).length, 1);
  sendUpTo(1);
  await started(page);
  assert.deepEqual(errors, []);
});

test("the loading screen is in Chinese when the page will be", async (t) => {
  const { page } = await openSlowly(t, { locale: "zh-CN" });
  await becomes(() => page.locator("#boot").innerText(), /服务器[^]*正在加载/);
  assert.equal(await page.locator("html").getAttribute("lang"), "zh-Hans");
});

test("an old browser is told which ones the page needs, and gets the page all the same", async (t) => {
  const { page } = await open(t, /^$/, () => {}, { locale: "zh-CN" });
  await started(page);
  const notice = page.locator(".old-browser");
  assert.equal(await notice.count(), 0);
  await page.addInitScript(() => delete HTMLElement.prototype.popover);
  await page.reload();
  await started(page);
  assert.match(await notice.innerText(), /版本过旧.*Firefox 125/);
  assert.deepEqual(await violations(page), []);
  await notice.getByRole("button").press("Enter");
  await notice.waitFor({ state: "detached" });
});

test("without the program's size the bar is indeterminate", async (t) => {
  const body = readFileSync(join(DIST, "index.html"), "utf8").replace("data-wasm-bytes", "data-unused");
  const route = [/\/$/, (asked) => asked.fulfill({ contentType: "text/html", body })];
  const { page, sendUpTo } = await openSlowly(t, { route });
  sendUpTo(0.5);
  await page.locator('#boot[data-state="loading"]').waitFor();
  assert.equal(await position(page), -1);
  sendUpTo(1);
  await started(page);
});

test("a slow download is no failure, and a stalled one can be retried or can continue", async (t) => {
  const { page, sendUpTo } = await openSlowly(t, { clock: true });
  for (const share of [0.1, 0.2, 0.3, 0.4, 0.5, 0.6]) {
    sendUpTo(share);
    await reaches(page, share);
    await page.clock.fastForward(8_000);
    assert.doesNotMatch(await page.locator("#boot").innerText(), /longer than usual|could not start/);
  }
  await becomes(() => page.clock.fastForward(30_000).then(() => retry(page).isVisible()), true);
  assert.match(await page.locator("#boot").innerText(), /longer than usual/);
  assert.doesNotMatch(await page.locator("#boot").innerText(), /could not start/);
  sendUpTo(0.8);
  await retry(page).waitFor({ state: "hidden" });
  sendUpTo(1);
  await started(page);
});

test("a connection that is cut during the download is reported, and a retry works", async (t) => {
  const { page, sendUpTo, cut } = await openSlowly(t);
  sendUpTo(0.5);
  await reaches(page, 0.5);
  cut();
  await failsAndRecovers(page, /could not start\. The program did not load/);
});

for (const [name, file] of Object.entries(FILES)) {
  test(`a 404 for ${name} is reported, and a retry works`, async (t) => {
    const { page } = await open(t, file, (response) => response.writeHead(404).end());
    await failsAndRecovers(page, name === "the scenarios" ? /scenarios did not load/ : /program did not load/);
  });
}

test("a damaged program is not blamed on the connection", async (t) => {
  const { page } = await open(t, WASM, (response) => response.writeHead(200).end("not a program"));
  await failsAndRecovers(page, /program is damaged/);
});

test("the program also starts from a server that gives it the wrong content type", async (t) => {
  const { page } = await open(t, WASM, (response) => response.writeHead(200, { "content-type": "text/plain" }).end(read(WASM)));
  await started(page);
});
