// What people stored with the releases from a5d4e88 on, and needs the page or the site's JavaScript runtime.
// The files are frozen: if a test fails, mend the product.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { COMMAND, netsplit, useEngine } from "./command.mjs";
import { codeOf, setCode } from "./editor.mjs";
import { DIST, ROOT, becomes, lab, openLabs, sample, stands } from "./lab.mjs";

const { open } = lab();
// The interpreter plays the same run, and need not compile QuickJS first.
Object.assign(process.env, { NETSPLIT_SITE: DIST, NETSPLIT_ENGINE: "wasmi" });

const CALM = { reducedMotion: "reduce" };
const path = (name, release = "a5d4e88") => join(ROOT, `tests/stored/release_${release}`, name);
const text = (name, release) => readFileSync(path(name, release), "utf8").trim();
const code = (page) => () => codeOf(page);
const passed = (page, levels, hasText) => page.locator(`.lab:has(.exercise[data-passed="${levels}"]) .editor-foot`, { hasText }).waitFor();

// The node has two files. It is killed, and uses a file, a timer, the clock and random numbers.
test("a run of JavaScript keeps its hash as a saved run, a scenario file and a link", async () => {
  const hash = "f0dd87cf8069c078";
  for (const stored of [path("ids.netsplit"), path("ids.toml"), text("ids.link")]) {
    assert.match(netsplit("run", stored, "--quiet"), new RegExp(`hash ${hash} events 286 [^]*verdict: all holds`));
  }
  const { page, errors } = await open(`#${text("ids.link")}`, CALM);
  await stands(page, { standing: "verified", hash });
  assert.deepEqual(errors, []);
});

/** The releases with links to the site's ten labs, oldest first. */
const WITH_LABS = ["a5d4e88", "d882ccc5", "cc23103b", "04eb2862", "f0f58da2", "620726b2", "6d28bc5a", "0e7db48c"];
const labRows = (release) => text("labs.tsv", release).split("\n");

test("the links of the site's labs keep their hashes and verdicts", async (t) => {
  for (const row of new Set(sample(WITH_LABS).flatMap(labRows))) {
    const [name, hash, status, link] = row.split("\t");
    const verdict = status === "0" ? "all holds" : "fails";
    await t.test(`${name} ${hash}`, (ofLink) => {
      // A run that holds is not shrunk, so it is long.
      if (status === "0") useEngine(ofLink, "wasmtime");
      assert.match(netsplit("run", link, "--quiet"), new RegExp(`^hash ${hash} [^]*verdict: ${verdict}`));
    });
  }
});

test("the chapters of 620726b2 open in a course, and by their addresses", async () => {
  assert.equal(netsplit("course", path("course.toml", "620726b2")).match(/^chapter\/[a-z-]+: opens$/gm).length, 11);
  const { page, errors, url } = await open("#chapter/raft/2", CALM);
  await page.locator('[data-chapter="raft"]').waitFor();
  assert.deepEqual([page.url(), errors], [`${url}#chapter/raft/2`, []]);
});

test("a lab file grades the code in a student's link", () => {
  const { passed, levels, reason } = JSON.parse(netsplit("grade", "--json", path("lab.toml"), text("solution.link")));
  assert.deepEqual([passed, levels], [2, 3]);
  assert.match(reason, /stable-leader/);
});

test("a lab's link opens with its first version and its levels", async () => {
  const { page, errors } = await open(`#${text("lab.link")}`, CALM);
  await becomes(code(page), /echo: "hello"/);
  await becomes(() => page.locator(".levels").innerText(), /No faults[^]*Every option[^]*An election/);
  assert.deepEqual(errors, []);
});

test("a browser still has the code and the passed levels of the site's lab and of a teacher's", async () => {
  const { page, errors, url } = await open("#ping/hello", CALM);
  await page.evaluate((stored) => void Object.assign(localStorage, stored), JSON.parse(text("storage.json")));
  await page.goto(`${url}#lab/echo`);
  await becomes(code(page), /^\/\/ Typed in the site's lab/);
  await passed(page, 0, "You passed an earlier version up to level 3.");
  await page.goto(`${url}#${text("solution.link")}`);
  await passed(page, 3, "This lab is from an earlier release");
  await page.goto(`${url}#${text("lab.link")}`);
  await passed(page, 2);
  // A link shows its own code, and offers what was typed.
  await page.locator("[data-action=own-code]").click();
  await becomes(code(page), /^\/\/ Typed in a teacher's lab/);
  assert.deepEqual(errors, []);
});

test("a link to one of the site's labs keeps its levels, and takes its code to the current lab", async () => {
  const { page, errors, requests, url } = await open("#ping/hello", CALM);
  // Browsers keep this digest of the lab's levels, so it must never change.
  await page.evaluate(() => localStorage.setItem("netsplit.passed.lab/echo.3508bb83c36b0deb", "2"));
  await page.goto(`${url}#${text("solution.link")}`);
  const files = () => requests.flatMap((asked) => asked.match(/labs\/.*/) ?? []);
  await page.locator("[data-action=take-code]").click();
  await passed(page, 2, "This lab is from an earlier release");
  await setCode(page, "// Mine.");
  await page.getByRole("button", { name: "Open the current lab with my code" }).click();
  await page.locator(".exercise-origin").waitFor({ state: "detached" });
  await becomes(code(page), "// Mine.");
  assert.deepEqual([...new Set(files())], ["labs/echo.toml", "labs/v4/echo.diff", "labs/v3/echo.diff", "labs/v2/echo.diff", "labs/v1/echo.diff"]);
  assert.match(netsplit("show", await page.evaluate(() => location.href)), /^lab = "lab\/echo@5"/m);
  assert.deepEqual(errors, []);
});

test("the command warns that such a link has the levels of its release", () => {
  // A script is refused at once, so no test is played.
  const warning = (assignment) => spawnSync(COMMAND, ["grade", assignment, "script/broadcast"], { encoding: "utf8" }).stderr;
  assert.match(warning(text("solution.link")), /lab\/echo of an earlier release/);
  assert.doesNotMatch(warning("lab/echo"), /earlier release/);
});

test("the levels that 3d5d598 stored count for its exam, and not for the current one", async () => {
  const { page, errors, url } = await open("#ping/hello", CALM);
  await page.evaluate(() => localStorage.setItem("netsplit.exercise.script/register", "5"));
  const [, link] = text("links.tsv", "3d5d598").match(/^script\/register\t.*\t(.*)$/m);
  await page.goto(`${url}#${link}`);
  await passed(page, 5, "This exercise is from an earlier release");
  await page.getByRole("button", { name: "Open the current exercise with my script" }).click();
  await passed(page, 0, "You passed an earlier version up to level 5.");
  assert.deepEqual(errors, []);
});

test("a link to a lab of version 2 keeps its hash, its levels, and the passes that a browser has stored", async () => {
  const link = text("echo.link", "d882ccc5");
  assert.match(netsplit("run", link, "--quiet"), /^hash 468fd71b7b6444cb [^]*verdict: fails/);
  const { page, errors, url } = await open("#ping/hello", CALM);
  await page.evaluate(() => localStorage.setItem("netsplit.passed.lab/echo.8b35e10af255945a", "2"));
  await page.goto(`${url}#${link}`);
  await passed(page, 2);
  await becomes(() => page.locator(".levels").innerText(), /One node, one client[^]*Many clients at once[^]*Partitions/);
  assert.deepEqual(errors, []);
});

test("a lab file with points gives those of the passed levels", () => {
  // The node answers every request, and elects no leader. Its two levels are worth 2 and 5 points.
  const grade = JSON.parse(netsplit("grade", "--json", path("lab.toml", "d882ccc5"), text("solution.link")));
  assert.deepEqual([grade.passed, grade.levels, grade.points, grade.maximum], [2, 4, 7, 10]);
});

test("a link that carries a comparison opens it, with the branch that it names", async () => {
  const { page, errors } = await open(`#${text("comparison.link", "d882ccc5")}`, CALM);
  await stands(page, { hash: "6582b9acf40d2272" });
  const comparison = () => page.locator("[data-compare]").evaluate(({ dataset }) => [dataset.compare, dataset.parting]);
  await becomes(comparison, ["1", "1000000000"]);
  assert.deepEqual(errors, []);
});

// The node answers with what its environment, its arguments and its files hold, so the hash covers them.
test("a run with a kill within a handler and with power cuts keeps its hash as a scenario file and a link", () => {
  for (const stored of [path("kills.toml", "cc23103b"), text("kills.link", "cc23103b")]) {
    assert.match(netsplit("run", stored), /before it wrote count[^]*count is gone[^]*count is empty[^]*hash b4ee9d19f53e9297 /);
  }
});

// The node answers with what its two files held when it started, so the hash covers them.
test("a run with a kill after a file was emptied keeps its hash as a scenario file and a link", () => {
  for (const stored of [path("emptied.toml", "0e7db48c"), text("emptied.link", "0e7db48c")]) {
    assert.match(netsplit("run", stored), /after it emptied second, before it wrote second[^]*hash 1448a20ec42edae0 /);
  }
});

// The node uses `stream`, and imports a module that the simulation lacks.
test("a run with its own invariant and requests keeps its hash as a scenario file and a link", () => {
  for (const stored of [path("own.toml", "04eb2862"), text("own.link", "04eb2862")]) {
    assert.match(netsplit("run", stored, "--quiet"), /^hash 294a938132b8aa24 [^]*verdict: fails: no-debt is violated/m);
  }
});

test("a run with an eventually, a sometimes, listed values and must-answer keeps its hash as a scenario file and a link", () => {
  for (const stored of [path("program.toml", "f0f58da2"), text("program.link", "f0f58da2")]) {
    assert.match(netsplit("run", stored, "--quiet"), /^hash 649ab08d43ffc359 [^]*still does not answer audit[^]*settled: holds[^]*paid: seen/m);
  }
});

test("a file of saved work brings its code and its passed levels", async () => {
  const { page, errors, url } = await open("#script/echo", CALM);
  await openLabs(page);
  await page.getByLabel("Load saved work").setInputFiles(path("netsplit-work.json", "04eb2862"));
  await becomes(() => page.locator('.your-work [role="status"]').innerText(), /is loaded/);
  await page.goto(`${url}#lab/echo@4`);
  await becomes(code(page), /^\/\/ Saved as work/);
  await passed(page, 3);
  assert.deepEqual(errors, []);
});

test("a browser that 6d28bc5a has used still has a teacher's course, its progress and its code", async () => {
  const answer = (asked) => asked.fulfill({ path: join(ROOT, "crates/cli/course", asked.request().url().match(/(week1\/)?[^/]*$/)[0]) });
  const { page, errors, url } = await open("#ping/hello", { ...CALM, route: [/(week1\/.*|netsplit\/course)\.toml$/, answer] });
  const stored = text("storage.json", "6d28bc5a").replaceAll("http://127.0.0.1:42011/autumn/", url);
  await page.evaluate((stored) => void Object.assign(localStorage, stored), JSON.parse(stored));
  await page.goto(`${url}#file/course.toml`);
  await becomes(() => page.locator(".course").innerText(), /Continue: A set that grows[^]*Done[^]*2 of 2 levels[^]*0 of 2 levels/);
  await page.locator("[data-action=continue-course]").click();
  await becomes(code(page), /^\/\/ Typed in a teacher's lab/);
  assert.deepEqual(errors, []);
});
