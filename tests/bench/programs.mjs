// How fast the page in dist/ runs a program in each of its engines: `node tests/bench/programs.mjs NODE.wasm`. The test is
// broadcast on 5 nodes, for 20 s at 10 requests a second, with partitions.

import { DIST, WITHOUT_JSPI, openPage, run, stands, started } from "../e2e/lab.mjs";
import { launch } from "../e2e/browser.mjs";
import { serve } from "../e2e/server.mjs";

const NUMBERS = { "node-count": "5", "time-limit": "20", rate: "10", latency: "0" };

/** The seconds in the page from now on until it has an element. Playwright's own clicks and waits would add a third of a second. */
const timed = (page, clicks, done) =>
  page.evaluate(
    async ([clicks, done]) => {
      const begun = performance.now();
      const found = async (selector) => {
        while (!document.querySelector(selector)) {
          if (performance.now() > begun + 120_000) throw new Error(`the page has no ${selector}`);
          await new Promise(requestAnimationFrame);
        }
        return document.querySelector(selector);
      };
      for (const selector of clicks) (await found(selector)).click();
      await found(done);
      return (performance.now() - begun) / 1000;
    },
    [clicks, done],
  );

async function measure(engine, route) {
  const { page, context } = await openPage(browser, `${server.url}#program`, { reducedMotion: "reduce", route });
  await started(page);
  await page.locator("[data-program-choice]").setInputFiles(process.argv[2]);
  await page.locator('[name="nemesis"]').selectOption("partition");
  for (const [name, value] of Object.entries(NUMBERS)) await page.locator(`[name="${name}"]`).fill(value);
  await page.evaluate(() => {
    globalThis.longest = 0;
    const keep = (tasks) => (globalThis.longest = Math.max(globalThis.longest, ...tasks.getEntries().map((task) => task.duration)));
    new PerformanceObserver(keep).observe({ type: "longtask" });
  });
  const taken = await timed(page, ['[data-action="run-program"]', '[data-action="program-end"]'], "[data-program-verdict]");
  const { time, events, hash } = await run(page);
  const simulated = Number(time) / 1e9;
  console.log(`in Chromium, with ${engine}: ${simulated.toFixed(1)} simulated seconds, ${events} events, hash ${hash}`);
  console.log(`  from "Run it" to the verdict: ${taken.toFixed(2)} s, ${(simulated / taken).toFixed(0)} times as fast as real time`);

  // A branch late in the run is the slowest: its nodes must read nearly all their inputs again.
  for (let steps = 0; steps < 100; steps += 1) await page.keyboard.press("ArrowLeft");
  await stands(page, { program: "ready" });
  await page.keyboard.press("1");
  await page.locator(".inspector .row", { hasText: "n1" }).first().click();
  await page.locator(".inspector .act", { hasText: "Crash" }).first().evaluate((button) => (button.id = "crash"));
  const at = Number((await run(page)).time) / 1e9;
  const branch = await timed(page, ["#crash", '[data-action="program-end"]'], "[data-program-verdict]");
  console.log(`  from a crash at ${at.toFixed(1)} s to the verdict of its branch: ${branch.toFixed(2)} s`);
  console.log(`  the page's longest task: ${(await page.evaluate(() => globalThis.longest)).toFixed(0)} ms (0 means under 50)`);
  await context.close();
}

const server = await serve(DIST);
const browser = await launch();
try {
  await measure("its own engine");
  await measure("the interpreter", WITHOUT_JSPI);
} finally {
  await browser.close();
  await server.close();
}
