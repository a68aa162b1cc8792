// Puzzles: solved by hand and by hints, refused for a cheat, and handed out by a teacher.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { netsplit } from "./command.mjs";
import { RELEASE, becomes, changed, lab, run, stands, useTool } from "./lab.mjs";

const { open } = lab();
const CALM = { reducedMotion: "reduce" };

const verdict = (page) => () => page.locator("[data-puzzle]").getAttribute("data-puzzle");
const status = (page) => () => page.locator(".puzzle-status").innerText();
const lead = (page) => page.locator("#lead");
const move = (page, selector) => changed(page, () => page.locator(selector).click());

async function elect(page, candidate, voter) {
  await move(page, `[data-inbox=${candidate}] [data-timer=election]`);
  await move(page, `[data-deliver="RequestVote ${candidate} → ${voter}"]`);
  await move(page, `[data-deliver="RequestVoteReply ${voter} → ${candidate}"]`);
}

test("a rule offers its puzzle; a solution with other nodes counts, is remembered, and does no harm with the rule on", async () => {
  const { page, errors } = await open("#raft/calm", CALM);
  await useTool(page, "break");
  await page.locator("[data-rule=vote-not-durable] [data-action=puzzle]").click();
  await becomes(verdict(page), "Open");
  await elect(page, "n2", "n3");
  await move(page, "[data-inbox=n3] [data-power=crash]");
  await move(page, "[data-inbox=n3] [data-power=restart]");
  await elect(page, "n1", "n3");
  await becomes(status(page), /Solved[^]*n2[^]*n1/);
  const { hash } = await run(page);
  await changed(page, () => lead(page).click());
  await becomes(status(page), /do no harm/);
  await page.locator('[data-action="back"]').click();
  await stands(page, { hash });
  await page.keyboard.press("5");
  await becomes(() => page.locator('.course-item[href="#lesson/two-leaders"]').innerText(), /Done/);
  assert.deepEqual(errors, []);
});

test("two leaders after a wiped disk solve nothing, and the hint leads back", async () => {
  const { page, errors } = await open("#lesson/two-leaders", CALM);
  await becomes(verdict(page), "Open");
  await elect(page, "n1", "n2");
  await page.locator("[data-inbox=n2] .inbox-name").click();
  await page.getByRole("menuitem", { name: /More/ }).click();
  await page.getByRole("menuitem", { name: "Lose the disk" }).click();
  await move(page, "[data-inbox=n2] [data-power=restart]");
  await elect(page, "n3", "n2");
  await lead(page).click();
  await becomes(status(page), /does not count[^]*5 moves ago/);
  assert.equal(await page.evaluate(() => localStorage.getItem("netsplit.lessons")), null);
  await lead(page).click();
  await becomes(verdict(page), "Open");
  assert.deepEqual(errors, []);
});

test("a teacher's link opens a puzzle, whose hints solve it by keyboard on a small screen", async () => {
  const link = netsplit("link", join(RELEASE, "puzzles/deliver-twice.toml")).trim();
  const { page, errors } = await open(`#${link}`, { ...CALM, viewport: { width: 390, height: 844 }, locale: "zh-CN" });
  await becomes(verdict(page), "Open");
  await page.keyboard.press("Enter");
  await becomes(status(page), /s1 会怎么做/);
  assert.deepEqual(await violations(page), []);
  for (let moves = 0; moves < 3; moves++) {
    await page.keyboard.press("Enter");
    await becomes(() => lead(page).innerText(), "就走这一步");
    await changed(page, () => page.keyboard.press("Enter"));
  }
  await becomes(status(page), /已演示/);
  assert.deepEqual(errors, []);
});

test("a hint that names a move makes a puzzle shown, until it is solved from the start without one", async () => {
  const { page, errors } = await open("#lesson/two-leaders", CALM);
  const solve = async () => {
    await elect(page, "n1", "n2");
    await move(page, "[data-inbox=n2] [data-power=crash]");
    await move(page, "[data-inbox=n2] [data-power=restart]");
    await elect(page, "n3", "n2");
  };
  const isListed = async (as) => {
    await page.keyboard.press("5");
    await becomes(() => page.locator('.course-item[href="#lesson/two-leaders"] .course-status').innerText(), as);
    await page.keyboard.press("Escape");
  };
  for (const label of ["Hint", "Show a next move"]) await page.getByRole("button", { name: label, exact: true }).click();
  await page.reload();
  await solve();
  await becomes(status(page), /^Shown/);
  await isListed("Shown");
  await move(page, "[data-action=start-again]");
  await page.keyboard.press("Control+z");
  await becomes(status(page), /^Shown/);

  await move(page, "[data-action=start-again]");
  await lead(page).click(); // The first hint names no move.
  await solve();
  await page.reload();
  await becomes(status(page), /^Solved/);
  await isListed("Done");
  assert.deepEqual(errors, []);
});

test("a puzzle is solved with a few keys for each move, and its address keeps the moves", async () => {
  const { page, errors } = await open("#lesson/two-leaders/1", CALM);
  await becomes(verdict(page), "Open");
  await page.locator("[data-inbox=n1] [data-timer]").focus();
  const play = async (...keys) => {
    for (const key of keys) await page.keyboard.press(`Arrow${key}`);
    return changed(page, () => page.keyboard.press("Enter"));
  };
  await play(); // n1 asks for votes.
  await play("Down"); // n2 votes, and the focus follows its answer.
  const { hash } = await play();
  await page.reload();
  await stands(page, { hash });
  await becomes(() => page.locator("[data-puzzle]").getAttribute("data-moves"), "3");

  await page.getByRole("button", { name: "Start again" }).click();
  await becomes(() => page.url(), /#lesson\/two-leaders\/1$/);
  await page.keyboard.press("Control+z");
  await stands(page, { hash });

  await move(page, "[data-inbox=n2] [data-power=crash]");
  await move(page, "[data-inbox=n2] [data-power=restart]");
  await elect(page, "n3", "n2");
  await becomes(verdict(page), "Solved");
  const solved = new URL(page.url()).hash;
  await changed(page, () => lead(page).click());
  assert.equal(new URL(page.url()).hash, solved, "the replay with the rule on leaves the address alone");
  const shared = await open(solved, CALM);
  await becomes(verdict(shared.page), "Solved");
  const other = await open(solved.replace("two-leaders", "figure-8"), CALM);
  await becomes(() => other.page.locator(".trouble").innerText(), /made in another puzzle/);
  await becomes(verdict(other.page), "Open");
  assert.deepEqual([...errors, ...shared.errors, ...other.errors], []);
});

test("a changed rule is predicted, and then broken by hand, found by Netsplit, shown to stall, or argued harmless", async () => {
  const { page, errors } = await open("#lesson/what-if-own-vote-is-not-noted", CALM);
  const words = () => page.locator(".guide-words").innerText();
  const predict = async (name, answer) => {
    await page.evaluate((fragment) => (location.hash = fragment), `lesson/what-if-${name}`);
    await page.locator(`[data-lesson=what-if-${name}]`).getByRole("button", { name: answer }).click();
  };
  await becomes(() => page.locator(".edits ins").innerText(), "votedFor = none");
  assert.deepEqual(await violations(page), []);
  await page.keyboard.press("Enter");
  await becomes(words, /You were right: It is unsafe/);
  assert.match(await page.evaluate(() => localStorage.getItem("netsplit.predictions.what-if-own-vote-is-not-noted")), /:first/);
  for (const node of ["n2", "n3"]) await move(page, `[data-inbox=${node}] [data-timer=election]`);
  for (const message of ["RequestVote n2 → n3", "RequestVote n3 → n2", "Vote n2 → n3", "Vote n3 → n2"]) {
    await move(page, `[data-deliver="${message}"]`);
  }
  await page.reload();
  await becomes(status(page), /^Solved/);
  await changed(page, () => lead(page).click());
  await becomes(status(page), /do no harm/);

  await predict("two-of-three-votes", "The change is harmless");
  await becomes(words, /Not this time/);
  await page.getByRole("button", { name: "Show the failing run" }).click();
  await becomes(() => page.locator(".guide h2").innerText(), /^Unsafe/);
  await page.goBack();
  await becomes(verdict(page), "Open");

  await predict("all-must-store", "It is safe, but can stall");
  await becomes(status(page), /n1 never commits A/);
  await changed(page, () => lead(page).click());
  await becomes(status(page), /makes progress/);
  await predict("only-the-promised-ballot", "It is unsafe");
  await becomes(status(page), /The change is harmless[^]*only refuses more often/);

  await page.keyboard.press("5");
  const listed = (name) => () => page.locator(`.course-item[href="#lesson/what-if-${name}"] .course-status`).textContent();
  for (const name of ["own-vote-is-not-noted", "all-must-store", "only-the-promised-ballot"]) await becomes(listed(name), "Done");
  await becomes(listed("two-of-three-votes"), "Shown");
  assert.deepEqual(errors, []);
});

test("a phone shows a puzzle's goal and its instructions", async () => {
  const { page } = await open("#lesson/what-if-longer-log-wins", { ...CALM, viewport: { width: 390, height: 844 } });
  const isSeen = (part) => {
    const [own, words] = [part, part.closest(".guide-words")].map((it) => it.getBoundingClientRect());
    return own.height > 0 && own.top >= words.top - 1 && own.bottom <= words.bottom + 1;
  };
  await page.locator("[data-answer]").first().click();
  await becomes(() => page.locator(".puzzle-task").evaluate(isSeen), true);
  await page.evaluate(() => (location.hash = "lesson/figure-8"));
  for (const part of [".puzzle-rule", ".puzzle-goal", ".puzzle-start"]) await becomes(() => page.locator(part).evaluate(isSeen), true, part);
});
