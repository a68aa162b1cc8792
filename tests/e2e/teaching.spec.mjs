// A teacher's whole way (docs/teaching.md): build a scenario, hand out lessons and files, and grade a class.

import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { violations } from "./axe.mjs";
import { launch } from "./browser.mjs";
import { buildScenario } from "./builder.mjs";
import { netsplit } from "./command.mjs";
import { GALLERY_FILE, codeOf, setCode, showShorter } from "./editor.mjs";
import { DIST, becomes, copyLink, faster, lab, openPage, run, stands, started } from "./lab.mjs";
import { serve } from "./server.mjs";

const { open } = lab();
const CALM = { reducedMotion: "reduce" };

const STEPS = `
[[step]]
text = "Wait for a leader."
until = "any server.role == leader"

[[step]]
text = """
{leader} leads. <img src=x onerror=alert(1)> [Run me](javascript:alert(1))

- It has **four** votes.
- See https://raft.github.io/.
"""

[[step]]
text = "The end."
`;
const LESSON = `title = "Who leads?"\nabout = "An election."\nminutes = 1\nscenario = "raft/calm"\n${STEPS}`;

const FIRST = `disk heard = false
on start { start timer greet in 10ms }
on timer greet { send hello() to peers }
on hello() { heard = true }
`;
const SOLVED = `disk heard = false
on start { start timer greet in 10ms }
on timer greet { if not heard { send hello() to peers  start timer greet in 100ms } }
on hello() from node { heard = true  send welcome() to node }
on welcome() { heard = true }
`;
/** Its runs are short, so that a whole grade is quick. */
const EXERCISE = `title = "Say hello"
until = "400ms"
nodes = { node = 2 }
protocol.script = "hello.script"
config.exam = '''
level
level lost
eventually all_hear within 300ms {
    for node in nodes { if not node.heard { fail "has heard nothing" at node } }
}
'''
`;
const COURSE = `title = "Autumn"
[[section]]
title = "Week 1"
items = ["week 1/lesson.toml", "week 1/hello.toml", "raft/calm", "lesson/gossip", "week 1/missing.toml"]
`;

/** The teacher's folder, as the host has it. */
const files = new Map(
  Object.entries({ "course.toml": COURSE, "week 1/lesson.toml": LESSON, "week 1/hello.toml": EXERCISE, "week 1/hello.script": FIRST }),
);
let browser;
let site;
let elsewhere;
before(async () => {
  browser = await launch();
  elsewhere = await serve(DIST);
  site = await serve(DIST, "/lab/", (path, response) => {
    const name = decodeURIComponent(path).slice("/lab/".length);
    if (name === "moved.toml") return response.writeHead(302, { location: `${elsewhere.url}lessons/gossip.toml` }).end();
    if (name === "fallback.toml") return response.writeHead(200, { "content-type": "text/html" }).end("<!doctype html><p>Hi");
    return files.has(name) && response.writeHead(200, { "cache-control": "max-age=3600" }).end(files.get(name));
  });
});
after(() => Promise.all([browser?.close(), site?.close(), elsewhere?.close()]));

/** Opens the page beside the teacher's files, with empty storage. */
function visit(fragment, options) {
  const answer = (asked) => {
    const body = files.get(decodeURIComponent(asked.request().url()).split("/lab/netsplit/")[1]);
    return body ? asked.fulfill({ body }) : asked.fallback();
  };
  return open(fragment, { route: [/\.(toml|script)$/, answer], permissions: ["clipboard-read", "clipboard-write"], panels: false, ...options });
}

/** The same from a real host, for the tests of caches, redirects and slow files. The page must compile its program again. */
async function visitHost(t, fragment, options) {
  const opened = await openPage(browser, site.url + fragment, options);
  t.after(() => opened.context.close());
  await started(opened.page);
  return opened;
}

const atStep = (page, step) => page.locator(`[data-lesson][data-step="${step}"]`).waitFor();

/** Plays the first step of the lesson. */
async function toSecondStep(page) {
  await atStep(page, 1);
  await page.locator("#lead").click();
  await faster(page);
  await atStep(page, 2);
}

/** Opens a text in the gallery's tab for files. */
async function runFile(page, change) {
  await setCode(page, change(await codeOf(page, GALLERY_FILE)), GALLERY_FILE);
  await page.locator("#gallery").getByRole("button", { name: "Run it" }).click();
  await page.locator(GALLERY_FILE).waitFor({ state: "hidden" });
}

async function openFileTab(page) {
  await page.locator("[data-action=gallery]").click();
  await page.getByRole("button", { name: "Scenario file", exact: true }).click();
}

/** Checks a script in the page, and resolves with the number of levels that it passes. */
async function solve(page, script) {
  await setCode(page, script);
  await page.locator("[data-action=examine]").click();
  await page.locator(".exercise[data-busy=false]:has(.bad, .good:last-child)").waitFor();
  return Number(await page.locator(".exercise").getAttribute("data-passed"));
}

/** Loads the course again, and resolves with what it says of the exercise. */
async function exerciseCard(page) {
  await page.evaluate(() => (location.hash = "raft/calm"));
  await page.locator(".course").waitFor({ state: "detached" });
  await page.evaluate(() => (location.hash = "file/course.toml"));
  return page.locator(".course-item", { hasText: "Say hello" }).innerText();
}

test("a scenario is built and becomes a lesson, whose link opens at its step anywhere", async () => {
  const { page, errors } = await visit("#ping/hello");
  await buildScenario(page, { protocol: "raft", nodes: { server: 7 }, loss: "5", sites: 3, title: "Three sites" });
  await openFileTab(page);
  await page.getByRole("button", { name: "Make it a lesson" }).click();
  await becomes(() => codeOf(page, GALLERY_FILE), /\[\[step\]\][^]*\[scenario\][^]*5%/);
  assert.deepEqual(await violations(page), []);
  await runFile(page, (text) => text.replace(/\n\[\[step\]\][^]*(?=\n\[scenario\])/, STEPS));
  await toSecondStep(page);
  const [link, { hash }] = [await copyLink(page), await run(page)];
  assert.match(netsplit("lesson", link), /^Three sites:[^]*\n3\. at .*The end/);

  // The author changes a word, and stays at the step.
  await page.getByRole("button", { name: "Change the text of this lesson" }).click();
  await runFile(page, (text) => text.replace("**four**", "enough"));
  await page.locator('[data-lesson][data-step="2"]', { hasText: "It has enough votes" }).waitFor();
  assert.notEqual(await copyLink(page), link);
  await page.close();

  const student = await visit(new URL(link).hash);
  await atStep(student.page, 2);
  await student.page.reload();
  await atStep(student.page, 2);
  await stands(student.page, { hash });
  const text = student.page.locator("[aria-current] .guide-text");
  assert.match(await text.locator("p").innerText(), /^n\d leads\. <img src=x onerror=alert\(1\)> \[Run me\]\(javascript:/);
  assert.equal(await text.locator("li").count(), 2);
  assert.deepEqual(await text.locator("a, img").evaluateAll((all) => all.map((it) => it.href)), ["https://raft.github.io/"]);
  assert.deepEqual(await violations(student.page), []);
  await student.page.close();

  const embedded = await visit(`?embed#${netsplit("link", link).trim()}`, { viewport: { width: 640, height: 420 } });
  await embedded.page.locator('.lab[data-bare] [data-lesson][data-step="2"]').waitFor();
  assert.deepEqual([...errors, ...student.errors, ...embedded.errors], []);
});

test("three students solve an exercise, and the command gives the grades and the failing run of the page", async (t) => {
  const address = "#file/week%201/hello.toml";
  const bo = await visit(address, CALM);
  await bo.page.locator(".exercise").waitFor();
  assert.equal(await solve(bo.page, `// Once is enough.\n${FIRST}`), 1);
  await showShorter(bo.page);
  const links = { Bo: await copyLink(bo.page) };
  const failing = await stands(bo.page, { verdict: "violated" });
  await bo.page.close();

  // Cy changes the exam. The page says so, and the teacher's exam counts.
  const cy = await visit(address, CALM);
  await cy.page.locator(".exercise").waitFor();
  await openFileTab(cy.page);
  await runFile(cy.page, (text) => text.replace("for node in nodes", "for node in []"));
  await cy.page.locator(".exercise-origin.changed", { hasText: "its exam differs" }).waitFor();
  assert.equal(await solve(cy.page, FIRST), 2);
  assert.doesNotMatch(await cy.page.locator(".editor-foot").innerText(), /All levels are passed/);
  assert.deepEqual(await violations(cy.page), []);
  links.Cy = await copyLink(cy.page);
  assert.deepEqual([...bo.errors, ...cy.errors], []);
  assert.match(await exerciseCard(cy.page), /0 of 2 levels$/, "a changed exam is no version of the original");
  await cy.page.close();

  const ada = await visit(address, CALM);
  await ada.page.locator(".exercise").waitFor();
  assert.equal(await solve(ada.page, SOLVED), 2);
  assert.equal(await ada.page.locator(".exercise-origin").count(), 0);
  links.Ada = await copyLink(ada.page);

  const folder = mkdtempSync(join(tmpdir(), "netsplit-class-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const rows = Object.entries(links).map(([name, link]) => `2026/01/05,${name},${link}\r\n`);
  const written = { "hello.toml": EXERCISE, "hello.script": FIRST, "form.csv": `Timestamp,Name,Link\r\n${rows.join("")}` };
  for (const [name, text] of Object.entries(written)) writeFileSync(join(folder, name), text);
  const printed = netsplit("grade", join(folder, "hello.toml"), join(folder, "form.csv"), "--json", "--site", ada.url);
  const grades = printed.trim().split("\n").map((line) => JSON.parse(line));
  assert.deepEqual(grades.map(({ name, passed }) => [name, passed]), [["Bo", 1], ["Cy", 1], ["Ada", 2]]);
  await ada.page.goto(grades[0].link);
  await stands(ada.page, { verdict: "violated", standing: "verified", hash: failing.hash });
  assert.deepEqual(ada.errors, []);
});

test("an exercise of the gallery says what was weakened, and leads back to its original", async () => {
  const original = netsplit("show", "script/broadcast");
  const fewer = (text) => text.replace("[config]", "[nodes]\nnode = 4\n\n[config]");
  const { page } = await visit("#script/broadcast", CALM);
  for (const [text, said] of [
    [fewer(original), /The check uses the original/],
    [fewer(original).replace(/^name = .*/m, ""), /not the original.*nodes, network/],
    [original.replace(/^name = .*/m, "").replace("Exercise: broadcast", "Mine"), /no original/],
    [original.replace("level lost\n", "level\n").replace("show heard", "show heard // mine"), /not the original.*levels/],
  ]) {
    await openFileTab(page);
    await runFile(page, () => text);
    await becomes(() => page.locator(".exercise-origin").innerText(), said);
  }
  await page.getByRole("button", { name: "Open the original with my script" }).click();
  await page.locator(".exercise-origin").waitFor({ state: "detached" });
  await becomes(() => codeOf(page), /show heard \/\/ mine/);
});

test("a course lists its files in order, keeps the progress, and shows a changed file at once", async (t) => {
  const { page } = await visitHost(t, "#file/course.toml", { offline: true });
  const list = page.locator(".course");
  await becomes(() => list.locator("li").allInnerTexts(), (items) => items.length === 5);
  assert.match(await list.innerText(), /0 of 4 done[^]*Who leads\?[^]*Say hello[^]*0 of 2 levels[^]*missing\.toml: there is no such file/);
  assert.deepEqual(await violations(page), []);
  await list.getByRole("link", { name: "Who leads?" }).press("Enter");
  await toSecondStep(page);
  assert.equal(new URL(page.url()).hash, "#file/week%201/lesson.toml/2");
  await page.locator("#lead").click();
  await page.getByRole("button", { name: /^Next: Say hello/ }).waitFor();
  await page.keyboard.press("5");
  await page.getByRole("button", { name: "Go to Netsplit's own course" }).click();
  await list.getByText("Consensus: Raft").waitFor();
  await page.getByRole("button", { name: "Back to your teacher's course" }).click();
  await list.getByRole("link", { name: "When is a write committed in Raft" }).click();
  await list.waitFor({ state: "hidden" });

  // Neither the service worker nor the browser's cache may keep the old text.
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  files.set("week 1/lesson.toml", LESSON.replace("Who leads?", "Who leads now?"));
  await page.goto(`${site.url}?again#file/course.toml`);
  await becomes(() => list.innerText(), /2 of 4 done[^]*Who leads now\?/);
});

test("a link and a file with a space have their place in a course, and lead on", async () => {
  const link = netsplit("link", "ping/crossing").trim();
  files.set("week 1/run.toml", 'title = "Own run"\nprotocol = "ping"');
  files.set("links.toml", `title = "Links"\n[[section]]\ntitle = "A"\nitems = ["#${link}", "file/week 1/run.toml", "lesson/gossip"]`);
  const { page } = await visit("#file/links.toml");
  await page.locator(".course").getByRole("button", { name: "Start the course" }).click();
  for (const [place, toEnd] of [[1, "answer"], [2, "to-end"]]) {
    await becomes(() => page.locator("[data-action=gallery]").innerText(), new RegExp(`${place} of 3`));
    await page.locator(`#lead[data-action=${toEnd}]`).click();
    await page.locator("#lead[data-action=next-item]").click();
  }
  await page.locator("[data-lesson]").waitFor();
  await page.keyboard.press("5");
  await becomes(() => page.locator(".course").innerText(), /2 of 3 done/);
});

test("a file of notes keeps its place in a course, also after a reload", async () => {
  files.set("notes.toml", 'scenario = "raft/calm"\nquestion = "Who wins?"\n[[note]]\nwhen = "any server.role == leader"\ntext = "It leads."');
  files.set("told.toml", 'title = "Told"\n[[section]]\ntitle = "A"\nitems = ["notes.toml", "lesson/gossip"]');
  const { page } = await visit("#file/told.toml");
  await page.locator(".course").getByRole("link", { name: "Who wins?" }).click();
  for (const isReloaded of [false, true]) {
    if (isReloaded) await page.reload();
    await page.locator("#lead[data-action=next-item]").waitFor();
    assert.match(await page.locator("[data-action=gallery]").innerText(), /1 of 2/);
    assert.equal(await page.locator(".guide h2").innerText(), "Who wins?");
    await becomes(() => new URL(page.url()).hash, "#file/notes.toml/1");
  }
});

test("a slow file replaces nothing that was asked for later, and a file of a later release asks for a reload", async (t) => {
  const { page } = await visitHost(t, "#raft/calm");
  let slow;
  await page.route("**/week%201/lesson.toml", (asked) => (slow = asked), { times: 1 });
  await page.evaluate(() => (location.hash = "file/course.toml"));
  await becomes(() => slow !== undefined, true);
  await page.getByRole("button", { name: "Go to Netsplit's own course" }).click();
  await page.locator(".course").getByText("Consensus: Raft").waitFor();
  await Promise.all([page.waitForEvent("requestfinished", (it) => it.url().endsWith("lesson.toml")), slow.continue()]);
  await page.route("**/lessons/gossip.toml", (asked) => asked.fulfill({ body: `later-key = 1\n${LESSON}` }));
  await page.locator(".course summary", { hasText: "gossip" }).click();
  await page.locator(".course a[href='#lesson/gossip']").click();
  await page.getByText("Reload the page").waitFor();
});

test("passed levels stay through a change of texts, and become those of an earlier version with the exam", async (t) => {
  t.after(() => files.set("week 1/hello.toml", EXERCISE));
  const { page } = await visit("#raft/calm", CALM);
  const cardWith = (from, to) => {
    files.set("week 1/hello.toml", EXERCISE.replace(from, to));
    return exerciseCard(page);
  };
  // As releases up to a5d4e88 stored it.
  await page.evaluate(() => localStorage.setItem("netsplit.exercise.file/week 1/hello", "1"));
  assert.match(await exerciseCard(page), /1 of 2 levels$/);
  await page.getByRole("link", { name: "Say hello" }).click();
  assert.equal(await solve(page, SOLVED), 2);
  assert.match(await cardWith(/hello"([^]*level lost)/, 'hello to all"$1 // Harder.'), /2 of 2 levels$/);
  for (const change of [["level lost", "level lost, crash"], ["node = 2", "node = 3"]]) {
    assert.match(await cardWith(...change), /0 of 2 levels\s+You passed an earlier version up to level 2/);
  }
});

test("an address cannot make the page ask outside its folder", async (t) => {
  const { page, requests } = await visitHost(t, "#raft/calm", CALM);
  const other = elsewhere.url.replace("http:", "");
  const ways = ["../a.toml", "%2e%2e/a.toml", "%252e%252e/a.toml", "a%2f..%2f..%2fa.toml", "..%5ca.toml", `${other}a.toml`, `http:${other}a.toml`];
  const answers = [["moved.toml", /redirect/], ["fallback.toml", /no such file/], ...ways.map((way) => [way, /no path of a file/])];
  for (const [path, said] of answers) {
    await page.evaluate((path) => (location.hash = `file/${path}`), path);
    await becomes(() => page.locator("[data-trouble]").innerText(), said, path);
    await page.evaluate(() => (location.hash = "raft/calm"));
    await page.locator("[data-trouble]").waitFor({ state: "detached" });
  }
  assert.deepEqual(requests.filter((url) => url.endsWith("a.toml")), []);
  assert.deepEqual(elsewhere.requests, []);
});
