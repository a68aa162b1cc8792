// Records the README's moving picture from a real run of the page in dist/.
//
//     cargo xtask dist
//     node tests/e2e/animation.mjs
//
// The script holds the page's clock and moves it on frame by frame, so a slow machine records the same moments.

import { existsSync } from "node:fs";
import { join } from "node:path";
import sharp from "sharp";
import { launch } from "./browser.mjs";
import { DIST, ROOT, changed, faster, openPage, painted, run, stands, started } from "./lab.mjs";
import { serve } from "./server.mjs";

const FILE = "docs/pictures/stale-read.gif";
const SCENARIO = "raft-kv/stale-read";
const VIEWPORT = { width: 1120, height: 740 };
const CAPTION_HEIGHT = 48;
const FRAME_MS = 100;
/** While a run plays, the panels that tell its time wait up to 400 ms between two looks (src/app/frames.rs). */
const PANELS_MS = 500;
const LARGEST_BYTES = 2_000_000;

/** Stops the clocks of the page's frames and panels. Resolves with a function that moves them on by one frame. */
async function holdClock(page) {
  const clock = await page.evaluateHandle(() => {
    const held = { frames: Math.ceil(performance.now()), panels: performance.now() };
    const request = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (draw) => request(() => draw(held.frames));
    performance.now = () => held.panels;
    return held;
  });
  return async () => {
    await clock.evaluate((held, steps) => {
      held.frames += steps.frames;
      held.panels += steps.panels;
    }, { frames: FRAME_MS, panels: PANELS_MS });
    await painted(page);
  };
}

/** Puts a strip above the page, which is all that the picture adds to it. Resolves with a function that writes there. */
async function addCaption(page) {
  const strip = await page.evaluateHandle((height) => {
    const element = document.createElement("div");
    element.style.cssText = `font: 600 22px/${height}px sans-serif; text-align: center; color: white; background: #16191f`;
    document.body.prepend(element);
    for (const below of document.querySelectorAll("#app, .lab")) below.style.height = `calc(100vh - ${height}px)`;
    // A passing remark would cover a part of the page.
    for (const remarks of document.querySelectorAll(".remarks")) remarks.style.visibility = "hidden";
    return element;
  }, CAPTION_HEIGHT);
  return (text) => strip.evaluate((element, words) => (element.textContent = words), text);
}

/** Plays the story. Resolves with its frames: a picture, and for how many milliseconds it is shown. */
async function record(page) {
  const frames = [];
  const tick = await holdClock(page);
  const caption = await addCaption(page);
  const shoot = async (delay) => {
    await painted(page);
    frames.push({ picture: await page.screenshot({ animations: "disabled" }), delay });
  };
  const isBefore = async (milliseconds) => {
    const { time, playing } = await run(page);
    return playing === "true" && Number(time) < milliseconds * 1e6;
  };
  const skipTo = async (milliseconds) => {
    while (await isBefore(milliseconds)) await tick();
  };
  const filmTo = async (milliseconds) => {
    while (await isBefore(milliseconds)) {
      await tick();
      await shoot(FRAME_MS);
    }
  };
  const slower = async (steps) => {
    for (let presses = 0; presses < steps; presses += 1) await page.keyboard.press("-");
  };

  await caption("A Raft store with a bug. Its five servers hold x=old");
  // Without the text and the diagram, and from the start.
  for (const key of ["[", "q", "r"]) await page.keyboard.press(key);
  await stands(page, { time: "0", playing: "true" });
  await faster(page, 3);
  await skipTo(520);
  await slower(2);
  await skipTo(560);
  await shoot(1000);
  await filmTo(590);

  await caption("A partition cuts off the leader, n2");
  await filmTo(620);
  await shoot(800);
  await filmTo(740);

  await caption("The others elect n1, and c1 writes x=new");
  await filmTo(780);
  await faster(page, 1);
  await filmTo(990);
  await shoot(700);
  await faster(page, 2);
  await filmTo(1400);
  await slower(3);
  await skipTo(1490);

  await caption("c2 asks the old leader: a stale read");
  await slower(2);
  await filmTo(Infinity);
  await stands(page, { verdict: "violated" });
  await page.locator('[data-why="violation"][data-busy="false"]').waitFor();
  await tick();
  await shoot(2000);

  await caption("Walk back through the story");
  const decisive = page.locator(".story-steps [data-event]:has(.seq-decisive)");
  const event = Number(await decisive.getAttribute("data-event"));
  while (Number((await run(page)).events) > event + 1) {
    await changed(page, () => page.keyboard.press("ArrowLeft"));
    await shoot(350);
  }

  await caption("Why? n2 answered without checking that it still leads");
  await shoot(3500);
  return frames;
}

if (!existsSync(join(DIST, "index.html"))) {
  console.error("There is no page in dist/. Run `cargo xtask dist` first.");
  process.exit(2);
}

const server = await serve(DIST);
const browser = await launch();
try {
  const { page, errors } = await openPage(browser, `${server.url}#${SCENARIO}`, { viewport: VIEWPORT, locale: "en", colorScheme: "light" });
  await started(page);
  const frames = await record(page);
  const delay = frames.map((frame) => frame.delay);
  const { size } = await sharp(frames.map((frame) => frame.picture), { join: { animated: true } })
    .gif({ delay, dither: 0, interFrameMaxError: 2, interPaletteMaxError: 0 })
    .toFile(join(ROOT, FILE));
  const seconds = delay.reduce((sum, each) => sum + each) / 1000;
  console.log([`${FILE}: ${frames.length} frames, ${seconds} s, ${size} bytes`, ...errors].join("\n  "));
  if (size > LARGEST_BYTES) throw new Error(`${FILE} must have at most ${LARGEST_BYTES} bytes`);
} finally {
  await browser.close();
  await server.close();
}
