// The stories of the gallery and of the scripts' mutants keep the rules of stories/rules.mjs. finds.mjs checks those of all labs.

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { netsplit, useEngine } from "./command.mjs";
import { ROOT, sample } from "./lab.mjs";
import { check, solutionIn, text, written } from "./solutions.mjs";
import { brokenRules, storyOf } from "./stories/rules.mjs";

const { protocols } = JSON.parse(netsplit("list", "--json"));
const GALLERY = protocols.flatMap(({ scenarios }) => scenarios.map(({ name }) => name));
const MUTANTS = text(ROOT, "tools/xtask/mutants/counted.tsv").trim().split("\n");
const FOLDS_A_SENDER = "multi-paxos/preempted-goes-on";
const QUOTES_AN_ELSE = "script/late-cancel";
const WITH_STORY = ["raft/figure-8-rule-off", "abd/no-write-back", "primary-backup/replica-lag", FOLDS_A_SENDER, QUOTES_AN_ELSE];
const FORGETS_VOTE = "raft-log, disk voted_for";

/** A failing run for a row of counted.tsv. The row has a link if the failure is hard to find. */
function failureOf(mutant) {
  const [, design, block, before, after, proof] = mutant.match(/^(.*?), (.*?): (.*) => ?(.*)\t(.*)/);
  if (!proof.startsWith("seed ")) return proof;
  const files = ["tools/xtask/mutants", "crates/script/src/script/starts"].map((folder) => join(ROOT, folder, `${design}.toml`));
  const lines = text(files.find(existsSync)).split("\n");
  const start = lines.findIndex((line) => line.split(/[({=]/)[0].trimEnd() === block);
  const row = lines.findIndex((line, nth) => nth >= start && line.split("//")[0].trim() === before);
  assert.ok(start >= 0 && row >= 0, "the design has no such line");
  const found = netsplit("hunt", "--first", "--json", "--threads", "1", written("mutant.toml", lines.with(row, after).join("\n")));
  return JSON.parse(found.split("\n")[0]).link;
}

/** Checks that a story which is changed by `doctor` gets a complaint. */
function refuses(link, complaint, doctor) {
  const story = storyOf(link);
  doctor(story.steps, story);
  assert.match(brokenRules(link, story).join("\n"), complaint);
}

/** An exercise opens unsolved, and may only miss an expectation, of which there is no story. */
const isExercise = (name) => /^exam = /m.test(netsplit("show", name));
const needsStory = (name) => WITH_STORY.includes(name) || (netsplit("run", "--quiet", name).includes("verdict: fails") && !isExercise(name));

for (const name of sample(GALLERY, ...WITH_STORY)) {
  test(`if ${name} fails, it has a story that keeps the rules`, () => {
    const story = storyOf(name);
    if (story) assert.deepEqual(brokenRules(name, story), []);
    else assert.ok(!needsStory(name), "it has no story");
  });
}

for (const mutant of sample(MUTANTS, FORGETS_VOTE, "two-phase-commit, on vote", "view-change, function enter")) {
  test(`the story of a mutant keeps the rules: ${mutant.split("\t")[0]}`, () => assert.deepEqual(brokenRules(failureOf(mutant)), []));
}

test("the story of a lab's wrong solution keeps the rules, unless it quotes a call of show", (t) => {
  const solution = solutionIn("election", "wrong-votes-twice.txt");
  const [{ link }] = check("election", [solution]);
  // The rules replay the shrunk run many times.
  useEngine(t, "wasmi");
  assert.deepEqual(brokenRules(link), []);
  const lines = text(solution.path).split("\n").map((line, nth) => ({ number: nth + 1, text: line.trim() }));
  refuses(link, /rule 5: .* no effect/, (steps) => (steps[0].line = lines.find((line) => line.text === "showState();")));
});

test("each rule refuses a doctored story", () => {
  const link = failureOf(MUTANTS.find((it) => it.startsWith(FORGETS_VOTE)));
  const remove = (words) => (steps, story) => (story.steps = steps.filter((step) => !step.text.includes(words)));
  const reword = (words) => (steps) => (steps.at(-1).text = steps.at(-1).text.replace(/of step \d+/, words));
  refuses(link, /rule 1: the run holds without/, remove("crashes"));
  refuses("primary-backup/replica-lag", /rule 1: no step gets/, remove("gets the request"));
  refuses(link, /rule 2: .* no step has sent/, remove("expires"));
  refuses(link, /rule 2: .* but the run has/, (steps) => (steps.at(-1).reads.term = 99));
  refuses(link, /rule 2: .* but since step/, (steps, story) => {
    steps.findLast((step) => step.text.includes("sends vote")).reads.voted_for = null;
    remove("restarts")(steps, story);
  });
  refuses(link, /rule 3: .* is folded: .* crashes/, (steps) => steps.forEach((step) => (step.folded = true)));
  refuses(link, /rule 3: .* is folded, but changes/, (steps) => steps.forEach((step) => (step.folded = true)));
  refuses(link, /rule 4: .* includes/, (steps) => (steps.at(-1).faults = steps.flatMap((step) => step.faults)));
  refuses(link, /rule 5: .* no effect/, (steps) => (steps.at(-1).line = steps.find((step) => step.line).line));
  refuses(QUOTES_AN_ELSE, /rule 5: .* no effect/, (steps) => (steps[1].line.text = steps[1].line.text.split(" else")[0]));
  refuses("raft/vote-not-durable", /rule 5: .* not in the user's code/, (steps) => (steps[0].line = { number: 1, text: "term += 1" }));
  refuses(link, /rule 6: an event has its number[^]*does not name the step/, reword("of #12"));
  refuses(link, /rule 6: there is no step 99/, reword("of step 99"));
  refuses(link, /rule 6: there is no vote of step 1/, reword("of step 1"));
  refuses(FOLDS_A_SENDER, /rule 6: .* does not name the node/, (steps) => steps.forEach((step) => (step.text = step.text.replace(/ from \w+\)/, " from nobody)"))));
  refuses(FOLDS_A_SENDER, /rule 6: .* does not name the step/, (steps) => steps.forEach((step) => (step.folded = false)));
});
