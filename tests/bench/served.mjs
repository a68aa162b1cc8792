// Whether a page that was built for development is fast enough: how soon it opens, its frame rate on the front page, and how soon
// a changed rule is told. Use it to choose the optimised crates of the profile `dev` in Cargo.toml.
//
//     trunk build && node tests/bench/served.mjs [SITE]...
//
// Several sites, such as the dist/ of two commits, take turns.

import { resolve } from "node:path";
import { launch } from "../e2e/browser.mjs";
import { codeOf, editor, setCode } from "../e2e/editor.mjs";
import { DIST, openPage, started } from "../e2e/lab.mjs";
import { serve } from "../e2e/server.mjs";

const VISITS = 3;
/** The browser optimises hot functions during this time, so its frames are not counted. */
const WARM_UP_MS = 2_000;
const WATCH_MS = 5_000;

async function seconds(action) {
  const start = performance.now();
  await action();
  return (performance.now() - start) / 1000;
}

/** Runs in the page. */
async function framesPerSecond(watchMs) {
  const end = performance.now() + watchMs;
  let frames = 0;
  while ((await new Promise(requestAnimationFrame)) < end) frames += 1;
  return (frames * 1000) / watchMs;
}

/** Seconds from the question to the first note, for a Raft that votes without comparing logs. */
async function changedRule(page) {
  await page.evaluate(() => location.assign("#raft/intro"));
  await page.locator('[data-action="change-rule"]').click();
  await editor(page).waitFor();
  await setCode(page, (await codeOf(page)).replace(" and upToDate", ""));
  return seconds(async () => {
    await page.keyboard.press("Control+Enter");
    await page.locator(".guide h2", { hasText: "Unsafe" }).waitFor();
  });
}

/** Each visit has a browser of its own, so that none finds compiled code. */
async function visit(url) {
  const browser = await launch();
  try {
    const { page } = await openPage(browser, "about:blank");
    const opens = await seconds(() => page.goto(url).then(() => started(page)));
    await page.waitForTimeout(WARM_UP_MS);
    const frames = await page.evaluate(framesPerSecond, WATCH_MS);
    return { opens, frames, rule: await changedRule(page) };
  } finally {
    await browser.close();
  }
}

const median = (visits, figure) => visits.map((it) => it[figure]).sort((a, b) => a - b)[Math.floor(visits.length / 2)];

const folders = process.argv.length > 2 ? process.argv.slice(2) : [DIST];
const sites = await Promise.all(folders.map(async (folder) => ({ folder, server: await serve(resolve(folder)), visits: [] })));
try {
  for (let round = 0; round < VISITS; round += 1) {
    for (const { server, visits } of sites) visits.push(await visit(server.url));
  }
} finally {
  await Promise.all(sites.map(({ server }) => server.close()));
}
console.log(`median of ${VISITS}`);
for (const { folder, visits } of sites) {
  const [opens, frames, rule] = ["opens", "frames", "rule"].map((figure) => median(visits, figure).toFixed(1));
  console.log(`${folder}: opens after ${opens} s, ${frames} frames a second, a changed rule is told after ${rule} s`);
}
