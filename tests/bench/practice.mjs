// How long it takes from a problem's address to the frame that shows it, beside the same for a run of the gallery.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { launch } from "../e2e/browser.mjs";
import { DIST, ROOT, openPage } from "../e2e/lab.mjs";
import { serve } from "../e2e/server.mjs";

const KINDS = readFileSync(join(ROOT, "crates/teaching/src/practice/kinds/digests.tsv"), "utf8").match(/^\S+/gm);
/** Seeds of every size. */
const SEEDS = [3, 41, 92, 117, 455, 789, 1290, 2361, 3172, 5099];
const RUN = "raft/calm";

/** Runs in the page. Goes to an address, and returns the milliseconds until the frame that shows it is over. */
async function visit(address) {
  const start = performance.now();
  location.hash = address;
  do await new Promise(requestAnimationFrame);
  while (address.startsWith("practice/") !== (document.querySelector(".practice") !== null));
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - start;
}

function report(name, times) {
  const sorted = times.toSorted((a, b) => a - b);
  console.log(`${name.padEnd(22)} median ${sorted[sorted.length >> 1].toFixed(0)} ms, longest ${sorted.at(-1).toFixed(0)} ms`);
}

const server = await serve(DIST);
const browser = await launch();
try {
  const { page } = await openPage(browser, `${server.url}#${RUN}`, { panels: false });
  const [problems, runs] = [[], []];
  for (const kind of KINDS) {
    for (const seed of SEEDS) {
      problems.push(await page.evaluate(visit, `practice/${kind}/${seed}`));
      runs.push(await page.evaluate(visit, RUN));
    }
    report(kind, problems.slice(-SEEDS.length));
  }
  report(`all ${problems.length} problems`, problems);
  report(RUN, runs);
} finally {
  await browser.close();
  await server.close();
}
