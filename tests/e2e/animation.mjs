// Makes the README's moving pictures with the page in dist/. *Share* saves those of runs. That of playing by hand shows the
// page's controls, so it is a row of screenshots.
//
//     cargo xtask dist
//     node tests/e2e/animation.mjs [NAME]...
//
// Without names it makes all of them.

import { existsSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import sharp from "sharp";
import { launch } from "./browser.mjs";
import { codeOf, editor, setCode } from "./editor.mjs";
import { saveGif } from "./gif.mjs";
import { DIST, ROOT, changed, openPage, painted, started } from "./lab.mjs";
import { serve } from "./server.mjs";

const VIEWPORT = { width: 1360, height: 780 };
const LARGEST_BYTES = 2_000_000;

/** Plays a duel of two Paxos proposers by hand. Each frame shows the move that comes next. */
async function playDuel(page) {
  const frames = [];
  const propose = (node) => `[data-inbox="${node}"] [data-request^="propose"]`;
  const deliver = (...messages) => messages.map((message) => `[data-deliver="${message}"]`);
  await page.keyboard.press("/");
  for (const move of [
    propose("n1"),
    ...deliver("Prepare n1 → n2", "Promise n2 → n1"),
    propose("n3"),
    ...deliver("Prepare n3 → n2", "Accept n1 → n2", "Promise n2 → n3", "Accept n3 → n2", "Accepted n2 → n3"),
  ]) {
    await page.locator(move).focus();
    await painted(page);
    await page.locator(move).hover();
    await painted(page);
    frames.push({ picture: await page.screenshot(), delay: 1300 });
    await changed(page, () => page.keyboard.press("Enter"));
  }
  await page.mouse.click(1, 1);
  await painted(page);
  frames.push({ picture: await page.screenshot(), delay: 3500 });
  return sharp(frames.map((frame) => frame.picture), { join: { animated: true } })
    .gif({ delay: frames.map((frame) => frame.delay), dither: 0, interFrameMaxError: 2, interPaletteMaxError: 0 })
    .toBuffer();
}

/** Deletes the condition of Figure 8 from Raft's script, asks, and saves the find. */
async function changeRule(page) {
  await editor(page).waitFor();
  await setCode(page, (await codeOf(page)).replace(" and termAt(N) == currentTerm", ""));
  await page.locator('[data-action="ask"]').click();
  await page.locator('[data-note="1"]').waitFor({ timeout: 120_000 });
  return saveGif(page);
}

const FILMS = [
  ["docs/pictures/change-a-rule.gif", "#script/textbook-raft", changeRule],
  ["docs/pictures/by-hand.gif", "#paxos/sandbox", playDuel],
  ["docs/pictures/break-a-rule.gif", "#raft/vote-not-durable", saveGif],
];

if (!existsSync(join(DIST, "index.html"))) {
  console.error("There is no page in dist/. Run `cargo xtask dist` first.");
  process.exit(2);
}

const server = await serve(DIST);
const browser = await launch();
try {
  const names = process.argv.slice(2);
  for (const [file, fragment, record] of FILMS) {
    if (names.length > 0 && !names.includes(basename(file, ".gif"))) continue;
    const { page, errors } = await openPage(browser, server.url + fragment, { viewport: VIEWPORT, locale: "en", colorScheme: "light", reducedMotion: "reduce" });
    await started(page);
    const picture = await record(page);
    writeFileSync(join(ROOT, file), picture);
    console.log([`${file}: ${picture.length} bytes`, ...errors].join("\n  "));
    if (picture.length > LARGEST_BYTES) throw new Error(`${file} must have at most ${LARGEST_BYTES} bytes`);
  }
} finally {
  await browser.close();
  await server.close();
}
