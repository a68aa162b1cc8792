// An accessibility scan of the page as it stands.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { LONG, settled } from "./lab.mjs";

const SOURCE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** The rules that look at colours: the others find in both themes the same. */
const COLOURS = ["color-contrast", "link-in-text-block"];

/**
 * One line per violation: the rule, what it asks, and the elements that break it. Contrast is the slowest rule, so the dark
 * theme is scanned only with `--long` or `bothThemes`.
 */
export async function violations(page, { bothThemes = !LONG.skip } = {}) {
  // Evaluated, not added as a script element: the page's own Content-Security-Policy refuses inline scripts.
  if (await page.evaluate(() => !globalThis.axe)) await page.evaluate(SOURCE);
  const light = await scan(page, {});
  const wantsCalm = await page.evaluate(() => matchMedia("(prefers-reduced-motion: reduce)").matches);
  // Without motion colours change at once.
  await page.emulateMedia({ colorScheme: bothThemes ? "dark" : undefined, reducedMotion: "reduce" });
  const dark = bothThemes ? await scan(page, { runOnly: COLOURS }) : [];
  await page.emulateMedia({ colorScheme: null, reducedMotion: wantsCalm ? "reduce" : null });
  return [...light, ...dark.map((line) => `dark: ${line}`)];
}

async function scan(page, options) {
  await settled(page);
  const found = await page.evaluate(
    async (options) => (await globalThis.axe.run(document, { resultTypes: ["violations"], ...options })).violations,
    options,
  );
  return found.map(({ id, help, nodes }) => `${id}: ${help}\n  ${nodes.map((node) => node.html).join("\n  ")}`);
}
