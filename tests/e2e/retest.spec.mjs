// After a find: its shorter run, and whether it survives an edit of the code.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { netsplit } from "./command.mjs";
import { setCode } from "./editor.mjs";
import { becomes, changed, copyLink, lab, run, stands } from "./lab.mjs";
import { written } from "./solutions.mjs";

const { open } = lab();
const click = (page, action) => page.locator(`[data-action="${action}"]`).click();

/** A lost item leaves a gap. It shows late, so a hunt has added more faults and requests by then. */
const GAP = `memory sent = 0
memory got = []
on start { if me == nodes[0] { start timer next in 100ms } }
on timer next { sent += 1  send item(sent) to peers  if sent < 9 { start timer next in 100ms } }
on item(number) { got += [number] }
on request poke() { reply }
invariant no_gap { for node in nodes { for number in node.got { if number == 6 and len(node.got) < 6 { fail "has a gap" at node } } } }
`;
const MENDED = GAP.replace("got += [number]", "if number == len(got) + 1 { got += [number] }");

function openGap(more = "") {
  const file = `until = "1s"\nnodes = { node = 2 }\n[protocol]\nscript = '''\n${GAP}'''\n[network]\nfifo = true\n[tolerates]\nfaults = "lost"\nfifo = true\n${more}`;
  return open(`#${netsplit("link", written("gap.toml", file)).trim()}`, { reducedMotion: "reduce" });
}

/** Workers that start from here on keep the first report with this text, and all later ones, until `release` is called. */
function holdReports(page, text) {
  return page.evaluate((text) => {
    const { set } = Object.getOwnPropertyDescriptor(Worker.prototype, "onmessage");
    const released = new Promise((release) => (window.release = release));
    Object.defineProperty(Worker.prototype, "onmessage", {
      set(hear) {
        let isHeld = false;
        const hold = async (event) => {
          isHeld ||= event.data.part?.includes(text);
          window.holds ||= isHeld;
          if (isHeld) await released;
          if (this.onmessage) hear(event);
        };
        set.call(this, hear && hold);
      },
    });
  }, text);
}

/** Gives retests a part of the usual work, as `--work` does. More that the person asks for stays. */
function giveWork(page, work) {
  return page.evaluate((work) => {
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (message) {
      post.call(this, message.task ? { ...message, task: message.task.replace(/"work":100}}$/, `"work":${work}}}`) } : message);
    };
  }, work);
}

/** Edits the code, and resolves with the text of the answer. */
async function edit(page, code, answer) {
  const before = page.url();
  await setCode(page, code);
  await becomes(() => page.url(), (url) => url !== before);
  return page.locator(`[data-retest="${answer}"]`).innerText();
}

test("a hunt's find opens before it is shrunk, the shorter run waits for a click, and an edit retests it", async () => {
  const { page, errors } = await openGap();
  await holdReports(page, '{"found"');
  // With several workers, the first find would be a matter of luck.
  await page.evaluate(() => Object.defineProperty(navigator, "hardwareConcurrency", { value: 1 }));
  await page.keyboard.press("f");
  await click(page, "hunt-start");
  await page.locator(".hunt-find[data-shrinking]").click();
  await page.locator('[data-shorter="shrinking"]').waitFor();
  const first = await stands(page, { middle: "story" });
  await page.evaluate(() => window.release());
  await page.locator('[data-shorter="ready"]').waitFor();
  assert.equal((await run(page)).hash, first.hash);
  assert.deepEqual(await violations(page), []);
  await changed(page, () => click(page, "show-shorter"));
  await stands(page, { middle: "story" });
  assert.equal(await page.locator("[data-shorter]").count(), 0);
  await edit(page, `${GAP}// not mended`, "still-fails");
  assert.deepEqual(errors, []);
});

test("each edit is tested against the first failure, and nothing is green before the answer", async () => {
  const { page, errors } = await openGap('[[timeline]]\nat = "90ms"\ncut = ["n1", "n2"]\n[[timeline]]\nat = "150ms"\nheal = true');
  await stands(page, { middle: "story" });
  await giveWork(page, 10);
  await holdReports(page, "Answered");
  await edit(page, MENDED, "waiting");
  await becomes(() => page.evaluate(() => window.holds), true);
  assert.match(await page.locator("[data-provisional]").innerText(), /So far it holds/);

  // With this timer, the cut hits nothing. The answer for the mended code comes too late to count.
  await edit(page, GAP.replace("100ms", "160ms"), "waiting");
  await stands(page, { verdict: "holds" });
  assert.equal(await page.locator(".chip.ok, .editor-foot .good").count(), 0);
  await page.evaluate(() => window.release());
  assert.match(await page.locator('[data-retest]:not([data-retest="waiting"])').innerText(), /still fails: no_gap/);
  await stands(page, { verdict: "violated", middle: "story" });
  assert.equal(await page.evaluate(() => document.activeElement.id), "script-editor");

  assert.match(await edit(page, MENDED, "gone"), /not found again[^]*n2[^]*Runs tried: \d/);
  await click(page, "show-retest");
  await stands(page, { standing: "verified", verdict: "holds" });
  await becomes(() => page.locator(".step-places").innerText(), /on item/);
  assert.deepEqual(await violations(page), []);

  assert.match(await edit(page, GAP.replace("got += [number]", ""), "unknown"), /does less than before: got never changes/);
  await edit(page, MENDED.replace("sent += 1", "assert sent > 0"), "other-failure");
  await edit(page, GAP, "still-fails");
  await stands(page, { verdict: "violated" });
  assert.match(await edit(page, MENDED.replaceAll("item", "entry").replaceAll("next", "tick"), "unknown"), /cannot be followed/);
  assert.equal(await page.locator(".chip.ok").count(), 0);
  await click(page, "stop-retesting");
  await page.locator('[data-outcome="runs"]').waitFor();
  assert.deepEqual(errors, []);
});

test("a pasted script loses the starter's scenario, and a few runs are no ground for gone", async () => {
  const { page, errors } = await open("#script/echo", { reducedMotion: "reduce" });
  await giveWork(page, 1);
  const script = `kind counter { memory count = 0
    on request add() { count += 2  reply } }
invariant small { if counter.count == 2 { fail "counts twice" at counter } }`;
  await setCode(page, script);
  await stands(page, { nodes: "1" });
  await becomes(() => page.title(), /Your script/);
  assert.doesNotMatch(netsplit("show", page.url()), /expect|answered|A client tells/);

  await page.keyboard.press("Escape");
  await page.getByText("Try to break it").first().click();
  await becomes(() => page.locator(".guide h2").allInnerTexts().then(String), /^Unsafe: .*counts twice/);
  await click(page, "edit-again");
  await stands(page, { middle: "story" });
  await edit(page, script.replace("count += 2", "count = 1"), "too-few-runs");
  await click(page, "search-longer");
  await page.locator('[data-retest="gone"]').waitFor();
  assert.deepEqual(errors, []);
});

test("an edit retests a find that has not been played up to its failure", async () => {
  const cut = '[[timeline]]\nat = "90ms"\ncut = ["n1", "n2"]\n[[timeline]]\nat = "150ms"\nheal = true';
  const { page: first } = await openGap(cut);
  await stands(first, { middle: "story" });
  await first.keyboard.press("Home");
  await stands(first, { events: "0" });
  // The address follows the run with a delay, so it may still name the failure.
  await first.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  const { page, errors } = await open(new URL(await copyLink(first)).hash, { reducedMotion: "reduce" });
  await stands(page, { verdict: "holds" });
  await edit(page, GAP.replace("100ms", "160ms"), "still-fails");
  assert.deepEqual(errors, []);
});
