// The Chinese page has no English sentence of ours. Code, values, the names of messages and citations stay as they are.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { LONG, RELEASE, ROOT, becomes, faster, lab, painted, run, sample, stands, started } from "./lab.mjs";
import { NAMES as LABS } from "./solutions.mjs";

const { open } = lab();
const SCENARIOS = readFileSync(join(ROOT, "tests/parity/expected.txt"), "utf8").match(/^[\w-]+\/[\w-]+(?=:)/gm);
const LESSONS = readdirSync(join(RELEASE, "lessons")).map((file) => file.replace(".toml", ""));

/** A word of English grammar beside another word, or four words in a row. */
const GRAMMAR = "(the|is|are|was|were|has|have|does|not|no|that|with|than|at|for)";
const SENTENCE = new RegExp(`(?<![\\w.-])(${GRAMMAR} [a-z]{2}|[a-z]{2,} ${GRAMMAR} |([a-z]{2,} ){3}[a-z]{2,}\\b)`, "i");

/** Runs in the page: gathers every text that is ever shown, painted or given to a screen reader. */
function gatherTexts() {
  const texts = (window.texts = new Set());
  const { fillText } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.fillText = function (text, ...place) {
    texts.add(text);
    fillText.call(this, text, ...place);
  };
  new MutationObserver(() => {
    for (const element of document.querySelectorAll("#app *")) {
      if (element.closest("code, pre, textarea, .source-line, .row-rule, .page-text a")) continue;
      for (const node of element.childNodes) if (node.nodeType === Node.TEXT_NODE) texts.add(node.data);
      texts.add(element.ariaLabel ?? "");
      const isCitation = element.matches(".verdicts > li");
      if (!isCitation) texts.add(element.title ?? "");
    }
  }).observe(document, { subtree: true, childList: true, characterData: true });
}

/** Opens each address, lets `use` work there, and lists the English sentences that have appeared. */
async function englishIn(addresses, use, locale = "zh-CN") {
  const { page, url } = await open("", { locale, reducedMotion: "reduce" });
  await page.evaluate(gatherTexts);
  const found = [];
  for (const address of addresses) {
    await page.evaluate(() => window.texts.clear());
    await page.goto(`${url}#${address}`);
    await use(page, address);
    await painted(page);
    const texts = await page.evaluate(() => [...window.texts]);
    found.push(...texts.filter((text) => SENTENCE.test(text)).map((text) => `${address}: ${text}`));
  }
  return found;
}

async function openEveryTab(page) {
  await page.evaluate(async () => {
    const seen = new Set();
    const name = (it) => it.ariaLabel ?? it.textContent;
    for (;;) {
      const all = document.querySelectorAll('.lab :is(.tab, .top [aria-pressed="false"], [data-action="every-step"])');
      const next = [...all].find((it) => it.checkVisibility() && !seen.has(name(it)));
      if (!next) return;
      seen.add(name(next));
      next.click();
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    }
  });
}

async function playToEnd(page, scenario) {
  await stands(page, { scenario });
  await started(page);
  await page.locator('[data-action="play"]').click();
  await faster(page, 12);
  const { middle } = await becomes(() => run(page), (now) => now.playing === "false" && now.events !== "0");
  if (middle === "story") await page.locator(".story-steps").waitFor();
  await openEveryTab(page);
}

test("no scenario has an English sentence in its pictures, narration, verdict, story or panels", async () => {
  const scenarios = sample(SCENARIOS, "raft/intro", "primary-backup/replica-lag", "raft-kv/lease-under-drift", "script/register");
  assert.deepEqual(await englishIn(scenarios, playToEnd), []);
});

test("the same walk finds the sentences of the English page", async () => {
  const inRules = "what clients saw is not read-your-writes";
  // The verdict comes from a worker, and may rearrange the panels in the middle of a walk.
  const walkUntilFound = async (page, scenario) => {
    await playToEnd(page, scenario);
    await becomes(() => openEveryTab(page).then(() => page.evaluate((text) => window.texts.has(text), inRules)), true);
  };
  const found = await englishIn(["primary-backup/replica-lag"], walkUntilFound, "en");
  assert.ok(found.includes(`primary-backup/replica-lag: ${inRules}`));
});

test("no lesson has an English sentence", async () => {
  const stepsOf = (name) => readFileSync(join(RELEASE, `lessons/${name}.toml`), "utf8").match(/\[\[step]]/g).map((_, nth) => `lesson/${name}/${nth + 1}`);
  const look = (page, address) => {
    const [, name, step] = address.split("/");
    return page.locator(`[data-lesson="${name}"][data-step="${step}"]`).waitFor();
  };
  assert.deepEqual(await englishIn(sample(LESSONS, "one-server").flatMap(stepsOf), look), []);
});

test("no lab has an English sentence in its task or in the failure of its first version", LONG, async () => {
  const fail = async (page) => {
    await page.locator('[data-action="to-code"]').click();
    await page.locator('[data-action="examine"]').click();
    await page.locator('.exercise[data-busy="false"] .bad').waitFor();
    await page.locator(".story-steps, .editor-foot .wrong").first().waitFor();
    await openEveryTab(page);
  };
  assert.deepEqual(await englishIn(sample(LABS, "broadcast").map((name) => `lab/${name}`), fail), []);
});
