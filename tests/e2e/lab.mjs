// What every page test starts from: the built page served, a browser, and a page that remembers everything it complained about.
//
//     import { lab } from "./lab.mjs";
//     const { open } = lab();                       // once per file: starts and stops server and browser
//     test("…", async () => {
//       const { page, errors } = await open();      // or open("#link", { viewport: { width: 390, height: 844 } })
//       …
//       assert.deepEqual(errors, []);
//     });

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { after, afterEach, before } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { launch } from "./browser.mjs";
import { FRAME_PAUSE_MS, pauseBetweenFrames } from "./frames.mjs";
import { serve } from "./server.mjs";
import { releaseFolder } from "../../tools/xtask/site/program.mjs";
import { SharedContext, serveWithoutProgram } from "./shared.mjs";

/** The checkout. */
export const ROOT = join(dirname(fileURLToPath(import.meta.url)), "../..");

/** The folder of the built page. `cargo xtask test` names its own; otherwise it is the released one. */
export const DIST = resolve(process.env.NETSPLIT_SITE ?? join(ROOT, "dist"));

/** Its folder with the program, the labs and all else that the page loads. */
export const RELEASE = existsSync(join(DIST, "index.html")) ? releaseFolder(DIST) : DIST;

/** How many times slower than it is the processor is to seem to the page: `SLOWER=6 node --test ...`. */
const SLOWER = Number(process.env.SLOWER ?? 1);

/** Longer than anything takes on a busy machine with two cores. */
const PATIENCE_MS = 120_000 * SLOWER;

/** The options of a test that only `cargo xtask test --long` runs. */
export const LONG = { skip: !process.env.NETSPLIT_LONG };

/**
 * The cases that a test walks through: all of them with `--long`. Otherwise each name picks the first case whose text begins
 * with it, and without names the first case stands for all.
 */
export function sample(cases, ...names) {
  const named = (name) => cases.find((it) => String(it).startsWith(name)) ?? assert.fail(`no case begins with ${name}`);
  const picked = names.length > 0 ? names.map(named) : cases.slice(0, 1);
  return LONG.skip ? picked : cases;
}

/** A `route` that makes the page and its workers believe that the browser has no JSPI. */
export const WITHOUT_JSPI = [
  "**/suspension.js",
  (asked) => {
    const body = `delete WebAssembly.Suspending;\n${readFileSync(join(RELEASE, "suspension.js"))}`;
    return asked.fulfill({ contentType: "text/javascript", body });
  },
];

/** Resolves when the app has taken the place of the words that index.html holds, and has all its parts and what the address names. */
export async function started(page) {
  await page.waitForFunction(() => document.querySelector("#app > *") && !document.querySelector('#boot, :root[data-loading], [data-no-run="loading"], [data-notes="0"]'));
}

/** Runs in the page. What the visitor has chosen since then stays. */
function openPanels() {
  try {
    for (const panel of ["netsplit.left", "netsplit.diagram"]) localStorage.setItem(panel, localStorage.getItem(panel) ?? "open");
  } catch {
    // A blank or a foreign frame has no storage.
  }
}

/** Whether a fragment names a scenario other than a protocol's first or its sandbox, or a lab. Tests of those use the panels. */
const wantsPanels = (fragment) => /#(?!lesson\/|theory\/)[a-z-]+\/(?!intro|sandbox|draw)/.test(fragment);

const VIEWPORT = { width: 1440, height: 900 };

/** A browser context with Playwright's options. With `offline`, the page keeps itself for later. */
async function newContext(browser, { offline = false, ...options }) {
  const context = await browser.newContext({ viewport: VIEWPORT, ...options });
  context.setDefaultTimeout(PATIENCE_MS);
  // Each test loads the page as the server has it, unless it is about the page without a network.
  if (!offline) await context.addInitScript(() => Object.defineProperty(navigator, "serviceWorker", { value: undefined }));
  return context;
}

/** Loads `url` in a blank tab, and keeps what the page says and asks for. */
async function load(page, url, { block, route, framePause = 0, panels = false }) {
  const context = page.context();
  if (block) await context.route(block, (asked) => asked.abort());
  if (route) await context.route(...route);
  if (framePause > 0) await page.addInitScript(pauseBetweenFrames, framePause);
  if (panels) await page.addInitScript(openPanels);
  if (SLOWER > 1) {
    const devtools = await context.newCDPSession(page);
    await devtools.send("Emulation.setCPUThrottlingRate", { rate: SLOWER });
  }
  const errors = [];
  const requests = [];
  page.on("console", (message) => {
    if (message.type() === "error" || message.type() === "warning") errors.push(message.text());
  });
  page.on("pageerror", (error) => errors.push(String(error)));
  page.on("requestfailed", (request) => {
    // A navigation ends what the page before it still had under way: that is no failure of the page.
    const reason = request.failure()?.errorText;
    if (reason !== "net::ERR_ABORTED") errors.push(`${request.url()}: ${reason}`);
  });
  page.on("request", (request) => requests.push(request.url()));
  await page.goto(url);
  return { context, page, errors, requests };
}

/**
 * Opens `url` in a fresh context and keeps what the page says and asks for. Options are Playwright's own for a context,
 * `block`: a glob of addresses that shall fail to load, `route`: such a glob and what answers, `offline`: the
 * page keeps itself for later, and `framePause`: the milliseconds between two animation frames. With `panels`, the
 * visitor has opened the text and the diagram at an earlier visit.
 */
export async function openPage(browser, url, { block, route, framePause, panels, ...options } = {}) {
  const context = await newContext(browser, options);
  return load(await context.newPage(), url, { block, route, framePause, panels });
}

/**
 * Registers set-up and clean-up for the file that calls it, and gives a function that opens the started page. Visits share the
 * compiled program (shared.mjs). Tests of how the page loads, and those with several tabs of one visitor, open it with `fresh`.
 */
export function lab() {
  let plainServer;
  let sharedServer;
  let browser;
  const freshContexts = [];
  /** Each with the options that it was made with, as text. */
  const sharedContexts = [];

  before(async () => {
    if (!existsSync(join(DIST, "index.html"))) throw new Error(`no page in ${DIST}: run \`cargo xtask dist\`, or set NETSPLIT_SITE`);
    [plainServer, sharedServer] = await Promise.all([serve(DIST), serveWithoutProgram(DIST, RELEASE)]);
  });
  afterEach(async () => {
    await Promise.all(freshContexts.splice(0).map((context) => context.close()));
    await Promise.all(sharedContexts.map(({ shared }) => shared.closeTabs()));
  });
  after(async () => {
    await browser?.close();
    await Promise.all([plainServer?.close(), sharedServer?.close()]);
  });

  async function openFresh(url, options) {
    const opened = await openPage(browser, url, options);
    freshContexts.push(opened.context);
    return opened;
  }

  /** A context without a visit, with options that cannot be changed later. */
  async function freeContext(options) {
    const kind = JSON.stringify(options);
    const free = sharedContexts.find((it) => it.kind === kind && it.shared.isFree)?.shared;
    if (free) {
      await free.reset();
      return free;
    }
    const shared = await SharedContext.create(await newContext(browser, options), sharedServer.url);
    sharedContexts.push({ kind, shared });
    return shared;
  }

  async function openShared(url, { block, route, framePause, panels, viewport, reducedMotion, colorScheme, permissions, ...fixed }) {
    const shared = await freeContext(fixed);
    if (permissions) await shared.context.grantPermissions(permissions);
    const page = await shared.newTab();
    if (viewport) await page.setViewportSize(viewport);
    await page.emulateMedia({ reducedMotion, colorScheme });
    return load(page, url, { block, route, framePause, panels });
  }

  /**
   * Opens the page at `fragment` ("" or "#…"), and by default waits until the app is there. The options are those of `openPage`.
   * Close a page that the test has finished with: the next visit can then use its program.
   */
  async function open(fragment = "", { waitForStart = true, fresh = false, ...chosen } = {}) {
    // A browser that has crashed fails one test, and not all that follow.
    if (!browser?.isConnected()) browser = await launch({ shortVisits: true });
    const { origin, url } = fresh ? plainServer : sharedServer;
    const options = { framePause: FRAME_PAUSE_MS, panels: wantsPanels(fragment), ...chosen };
    const opened = await (fresh ? openFresh : openShared)(url + fragment, options);
    if (waitForStart) await started(opened.page);
    return { ...opened, origin, url };
  }

  /** For a test that visits many addresses: gives an `open` that closes the page before. */
  function oneTab(options) {
    let opened;
    return async (fragment) => {
      await opened?.page.close();
      return (opened = await open(fragment, options));
    };
  }

  return { open, oneTab };
}

/**
 * The page renders when it comes to it, and a test never knows when: whatever an action leads to is waited for. Resolves
 * with what `look` reads once that is `wanted`: a value, a pattern, or a condition.
 */
export async function becomes(look, wanted, message) {
  for (const end = Date.now() + PATIENCE_MS; ; await sleep(20)) {
    const seen = await look();
    try {
      if (wanted instanceof RegExp) assert.match(seen, wanted, message);
      else if (typeof wanted === "function") assert.ok(wanted(seen), message ?? `${wanted} of ${JSON.stringify(seen)}`);
      else assert.deepEqual(seen, wanted, message);
      return seen;
    } catch (error) {
      if (Date.now() > end) throw error;
    }
  }
}

/** How the run stands, as the page tells it: hash, events, time, verdict, ... */
export const run = (page) => page.locator(".lab").evaluate((element) => ({ ...element.dataset }));

/** Waits until the run stands so: `stands(page, { playing: "false" })`. Resolves with all that is said of it then. */
export async function stands(page, wanted) {
  let seen;
  const look = async () => {
    seen = await run(page);
    return Object.fromEntries(Object.keys(wanted).map((name) => [name, seen[name]]));
  };
  await becomes(look, wanted);
  return seen;
}

/** Does something that changes the run, and resolves with how it stands then. */
export async function changed(page, act) {
  const { hash, events, time } = await run(page);
  await act();
  return becomes(() => run(page), (now) => now.hash !== hash || now.events !== events || now.time !== time);
}

/** Stops the run, unless it has come to its end already. Resolves with how it stands. */
export async function stop(page) {
  // The run may end right before the key arrives, which then begins it again.
  while ((await run(page)).playing === "true") {
    await page.keyboard.press("Space");
    await painted(page);
  }
  return stands(page, { playing: "false" });
}

/** Resolves when the page has shown what the latest input led to. */
export const painted = (page) =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));

/** Sends keys to an element with no rendering between them, as they can come on a slow machine. */
export function pressAtOnce(element, keys) {
  return element.evaluate((target, keys) => {
    for (const key of keys) target.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
  }, keys);
}

/** Plays faster by so many steps. */
export async function faster(page, steps = 4) {
  for (let presses = 0; presses < steps; presses += 1) await page.keyboard.press("+");
}

/** Waits until the run that plays stands as `wanted` says. It stops by itself at its last note, and is then set off again. */
export function playUntil(page, wanted) {
  const look = async () => {
    const isAtLastNote = await page.locator('[data-playing="false"] .steps > :last-child [data-note]').count();
    const now = await run(page);
    if (isAtLastNote && !wanted(now)) await changed(page, () => page.locator('[data-action="play"]').dispatchEvent("click"));
    return now;
  };
  return becomes(look, wanted);
}

/** Plays until so much has happened, and stops. */
export async function play(page, events) {
  await faster(page);
  await playUntil(page, (now) => Number(now.events) >= events);
  return stop(page);
}

/** Resolves when the page has nothing left to do but to play, and the drawings, painted once a frame, show what it knows. */
export function settled(page) {
  return page.evaluate(async () => {
    const frame = () => new Promise((done) => requestAnimationFrame(done));
    await frame();
    await frame();
    await new Promise((done) => requestIdleCallback(done, { timeout: 2000 }));
  });
}

/** Moves the pointer along a canvas from one x to another, until it is over something; resolves with that x. */
export async function pointAt(page, canvas, y, from, to, step) {
  await settled(page);
  for (let x = from; Math.sign(to - x) === Math.sign(step); x += step) {
    await page.mouse.move(x, y);
    if (await canvas.evaluate((element) => element.classList.contains("pointing"))) return x;
  }
  return assert.fail(`nothing is there from ${from} to ${to}`);
}

/** The picture on a canvas, once nothing in it moves any more. */
export async function picture(page, canvas) {
  let before;
  let now;
  const look = async () => {
    before = now;
    await settled(page);
    now = await canvas.evaluate((element) => element.toDataURL());
  };
  await becomes(look, () => now === before, "the drawing moves on and on");
  return now;
}

/** Resolves when the picture on a canvas is another one than before. */
export function repainted(page, canvas, before) {
  return becomes(() => picture(page, canvas), (now) => now !== before, "the drawing stays as it is");
}

/** Does something, and waits for a remark. A remark fades after four seconds, so the page itself notes each one. */
export async function remarked(page, act, wanted = /./) {
  const noted = await page.locator("body").evaluateHandle((body) => {
    const texts = new Set();
    const note = () => body.querySelectorAll(".remark").forEach((remark) => texts.add(remark.textContent));
    new MutationObserver(note).observe(body, { subtree: true, childList: true, characterData: true });
    note();
    return texts;
  });
  await act();
  await becomes(() => noted.evaluate((texts) => [...texts].join("\n")), wanted);
}

/** Chooses one of the ways that the button "Share" offers, by its `data-action`. */
export async function share(page, action) {
  await page.locator("[data-action=share]").click();
  await page.locator(`#share [data-action="${action}"]`).click();
}

/** Presses the button that copies the link, and returns the link. The page needs the permissions for the clipboard. */
export async function copyLink(page) {
  await page.evaluate(() => navigator.clipboard.writeText(""));
  await share(page, "copy-link");
  return becomes(() => page.evaluate(() => navigator.clipboard.readText()), /#./);
}

/** Uses a tool of the top bar's menu, by its `data-action`. */
export async function useTool(page, action) {
  await page.locator("#more").click();
  await page.locator(`.more [data-action="${action}"]`).click();
  await page.locator(".more .menu").waitFor({ state: "detached" });
}

/** Gives a command by its name, as somebody without a keyboard does: in the palette, which the menu of tools opens. */
export async function useCommand(page, name) {
  await useTool(page, "palette");
  await page.locator(".palette-input").fill(name);
  await page.locator(".palette-row", { hasText: name }).first().click();
}

/** Opens the list of labs. */
export async function openLabs(page) {
  await page.locator('[data-action="gallery"]').click();
  await page.getByRole("tab", { name: "Labs" }).click();
}

/** Goes to the last note of a failure, and from there to its whole story. */
export async function showEveryStep(page) {
  await page.locator('[data-notes] .steps > :last-child .step-caption').dispatchEvent("click");
  await page.locator('[data-action="every-step"]').click();
}

/** The seed, as the menu of tools shows it. */
export async function seed(page) {
  await page.locator("#more").click();
  const shown = await page.locator("#seed").inputValue();
  await page.keyboard.press("Escape");
  return shown;
}

/** Opens a tab of the inspector, which may be folded. */
export async function openInspector(page, name) {
  await painted(page);
  if ((await page.locator(".inspector").count()) === 0) await page.keyboard.press("]");
  await page.locator(".inspector").getByRole("tab", { name }).click();
}
