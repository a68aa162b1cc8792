// The page in another engine than Chromium's: it opens, plays, judges, and every dialog can be read.

import assert from "node:assert/strict";
import { after, afterEach, before, beforeEach, test } from "node:test";
import { DIST, becomes } from "./lab.mjs";
import { serve } from "./server.mjs";

let server;
let browser;

/** Opens the page at a fragment, and keeps what it complains about from then on. */
async function open(fragment) {
  await browser.open(server.url + fragment);
  await browser.waitFor(() => document.querySelector('.lab, [data-no-run="empty"]') !== null).catch(async (cause) => {
    const shown = await browser.evaluate(() => [location.href, document.readyState, document.body?.innerText]).catch(String);
    throw new Error(`the page has not started: ${JSON.stringify({ shown, requests: server.requests.slice(-12) })}`, { cause });
  });
  await browser.evaluate(() => {
    window.complaints = [];
    for (const event of ["error", "unhandledrejection"]) {
      addEventListener(event, ({ message, reason }) => window.complaints.push(String(message ?? reason)));
    }
  });
}
const complaints = () => browser.evaluate(() => window.complaints);

/** Waits for an element, and clicks it. */
async function click(selector) {
  await browser.waitFor((selector) => document.querySelector(selector) !== null, selector);
  await browser.evaluate((selector) => document.querySelector(selector).click(), selector);
}

/** How high the part of an open dialog is that can be read, and how much of its first words lies within it. */
function readable(id) {
  const body = document.querySelector(`#${id}[open] :is(.dialog-body, .palette-list)`);
  if (!body?.firstElementChild) return { height: 0, shown: 0 };
  const [around, first] = [body, body.firstElementChild].map((element) => element.getBoundingClientRect());
  return { height: around.height, shown: Math.min(around.bottom, first.bottom) - Math.max(around.top, first.top) };
}

/** Opens a dialog by its keys, waits until it can be read, and closes it. */
async function read(id, keys) {
  const look = async () => {
    // The released page has no dialogs until its tools have arrived.
    const open = await browser.evaluate((id) => document.getElementById(id)?.open, id);
    if (!open && keys) await browser.press(...keys); // Again if it was not heard: a busy WebKitGTK loses a key at times.
    return browser.evaluate(readable, id);
  };
  await becomes(look, ({ height, shown }) => height > 80 && shown > 10, `${id} has no room`);
  await browser.press("Escape");
  await browser.waitFor((id) => !document.getElementById(id).open, id);
}

const DIALOGS = { gallery: ["g"], help: ["?"], palette: ["Control", "k"], performance: ["v"], log: ["i"], save: ["s"] };

/** Registers the tests for an engine, given what starts a browser with it. */
export function checks(start) {
  before(async () => {
    server = await serve(DIST);
  });
  after(() => server?.close());
  // Each test has its own browser. If a page rewrites its address while it is being left, WebKit's driver reports the next
  // page as loaded, and sends the following commands to the old one.
  beforeEach(async () => {
    browser = await start();
  });
  afterEach(() => browser?.close());

  test("a run plays, and clients are judged beside it", async () => {
    await open("#raft-kv/calm");
    for (let presses = 0; presses < 8; presses += 1) await browser.press("+");
    await browser.waitFor(() => document.querySelector(".lab").dataset.playing === "false");
    await browser.press("3");
    await browser.waitFor(() => document.querySelector('[data-level="linearizable"][data-holds="ok"]') !== null);
    await browser.press("ArrowLeft");
    assert.deepEqual(await complaints(), []);
  });

  test("Paxos chooses a value when it is played by hand", async () => {
    await open("#paxos/sandbox");
    await click('[data-action="by-hand"]');
    await click('[data-inbox="n1"] [data-request="propose A"]');
    for (const message of ["Prepare n1 → n2", "Promise n2 → n1", "Accept n1 → n2", "Accepted n2 → n1"]) {
      await click(`[data-deliver="${message}"]`);
    }
    await becomes(() => browser.evaluate(() => document.querySelector("[data-picture-text]").textContent), /A is chosen/);
    assert.deepEqual(await complaints(), []);
  });

  test("the example program runs to its verdict", async () => {
    await open("#program");
    await click('[data-action="example"]');
    await click('[data-action="program-end"]');
    await browser.waitFor(() => document.querySelector('[data-program-verdict="good"]') !== null);
    assert.deepEqual(await complaints(), []);
  });

  test("every dialog opens with room for what it says", async () => {
    await open("#raft/calm");
    for (const [id, keys] of Object.entries(DIALOGS)) await read(id, keys);
    await click('[data-action="inspect"]');
    await click('.text-panel [role="tab"]:last-child');
    await click(".figure-button");
    await read("picture");
    assert.deepEqual(await complaints(), []);
  });
}
