// The labs: how the command grades them, and a student's way through them in the page.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { netsplit, useEngine } from "./command.mjs";
import { codeOf, setCode, showShorter } from "./editor.mjs";
import { LONG, RELEASE, ROOT, becomes, lab, run, sample, stands } from "./lab.mjs";
import { NAMES, SOLUTIONS, fileOf, graded, solutionIn, temporary, text, written } from "./solutions.mjs";

const { open } = lab();

test("the site lists every lab, in both languages and without its solutions", () => {
  assert.deepEqual([...fileOf("course").matchAll(/"lab\/(.*?)"/g)].map(([, name]) => name).sort(), NAMES.toSorted());
  assert.deepEqual(readdirSync(join(RELEASE, "labs")).sort(), [...NAMES.map((name) => `${name}.toml`), "course.toml", "v1", "v2", "v3", "v4"].sort());
  for (const name of NAMES) {
    const count = (pattern) => fileOf(name).match(pattern)?.length;
    for (const key of ["about", "text", "picture", "hints"]) assert.equal(count(new RegExp(`^${key} = `, "gm")), 2, `${name}: ${key}`);
    assert.equal(count(/^zh = /gm), count(/^\[\[level]]/gm), name);
  }
});

test("a task that says that files survive shows how to write one", () => {
  const tasks = NAMES.flatMap((name) => fileOf(name).match(/^text = '''[^]*?'''/gm)).filter((task) => /files survive|只有文件/.test(task));
  assert.ok(tasks.length > 0);
  for (const task of tasks) assert.match(task, /import fs from "node:fs";[^`]*`.*`[^`]*fs\.writeFileSync\(/);
});

test("a test has options for elections, Raft's rules and a majority's service, and a fault can name the leader", (t) => {
  useEngine(t, "wasmi");
  const tested = (path, flags) => JSON.parse(netsplit("test", "--json", "--simulate", "--bin", path, "--recovery", "1", "--latency", "20", ...flags.split(" ")));
  const shows = (state) => written("node.mjs", `import { node, on, reply, show } from "./maelstrom.mjs";
    on("init", () => show(${state}));
    on("echo", (_, request) => reply(request, { type: "error", code: 11 }));`);
  const echo = "-w echo --node-count 3 --time-limit 3 --rate 20";
  for (const [path, flags, invariant] of sample([
    [shows('{ role: node.id === "n0" ? "follower" : "leader", term: 1 }'), `${echo} --elects-within 1`, "one-leader-per-term"],
    [shows('{ role: "leader", term: 1 }'), `${echo} --elects-within 1`, "elected-by-majority"],
    [shows('{ role: "follower", term: 1 }'), `${echo} --elects-within 1`, "stable-leader"],
    [shows("{}"), `${echo} --serves-within 1`, "majority-serves"],
    [solutionIn("raft", "wrong-acknowledges-early.txt").path, "--node-count 3 --time-limit 3 --rate 20 --rules raft", "answers-after-commit"],
  ])) {
    assert.match(netsplit("run", tested(path, flags).link), new RegExp(`${invariant} is violated`));
  }
  const { link } = tested(shows('{ role: node.id === "n0" ? "follower" : "Leader", term: Number(node.id[1]) }'), echo);
  const crashed = written("crash.toml", `${netsplit("show", link)}\n[[timeline]]\nat = "1s"\ncrash = "leader"\n`);
  assert.match(netsplit("run", crashed), /n2 +CRASH/);
});

test("a teacher's lab has invariants and requests of its own, and a story names the handler of such a request", (t) => {
  useEngine(t, "wasmi");
  const bank = text(ROOT, "docs/invariants.md").match(/```js\n([^]*?)```/)[1];
  const fixed = bank.replace("balance -= amount;", "").replace(/send\(to.*/, "{ balance -= amount; $& }");
  const mine = written("bank.toml", `title = "Bank"
    first-version = ""
    test = { workload = "none", node-count = 3, time-limit = "2s", invariants = ["no-debt=all nodes.balance >= 0"] }
    level = [{ title = "Idle" }, { title = "Busy", requests = ["pay(to: node, amount: 50..100)"], rate = 10, latency = "1s" }]`);
  const grades = graded(mine, ...[bank, fixed, bank.replaceAll("show({ balance })", "show({})")].map((source) => written("node.mjs", source)));
  assert.deepEqual(grades.map(({ passed }) => passed), [1, 2, 0]);
  assert.match(grades[0].reason, /no-debt is violated/);
  const withSet = written("node.mjs", bank.replaceAll("{ balance }", "{ seen: new Set([Math.random()]) }"));
  const tested = netsplit("test", "-w", "none", "--simulate", "--bin", withSet, "--invariant", "same=all pairs.a.seen == b.seen");
  assert.match(tested, /verdict: unknown: .* show an array/);
  assert.match(netsplit("why", grades[0].link), /gets the request `pay [^#]* on pay, line 5/);
});

test("a teacher's lab grades programs, saved runs and links, and says what is none", (t) => {
  useEngine(t, "wasmi");
  const documented = text(ROOT, "docs/labs.md").match(/```toml\n([^]*?)```/)[1];
  const withFewRuns = documented.replace("runs = 5", "runs = 3").replace("[[level]]", "$&\nruns = 1");
  const mine = written("mine.toml", withFewRuns.replace("g-set", "broadcast"));
  const [wasm, saved] = [join(RELEASE, "programs/broadcast.wasm"), join(temporary, "run.netsplit")];
  const example = join(ROOT, "examples/programs/javascript/broadcast.mjs");
  netsplit("test", "-w", "broadcast", "--time-limit", "1", "--simulate", "--bin", example, "--save", saved);
  const others = [written("empty.js", ""), written("a.ts", ""), written("a.wasm", "rubbish"), "script/broadcast"];
  const [rust, javascript, fromSaved, fromLink, ...refused] = graded(mine, wasm, example, saved, netsplit("link", saved).trim(), ...others);
  assert.ok(rust.passed >= 1, rust.reason);
  assert.deepEqual([javascript, fromSaved, fromLink].map(({ passed }) => passed), [2, 2, 2]);
  const reasons = [/must go on reading/, /must be bundled/, /not WebAssembly/, /a lab takes JavaScript/];
  for (const [nth, { passed, reason }] of refused.entries()) assert.match(`${passed} ${reason}`, new RegExp(`^0 .*${reasons[nth].source}`));
});

test("a solution that wastes work fails for its budget, and another seed gives other runs", LONG, () => {
  const mine = written("mine.toml", fileOf("echo").replace(/instruction-budget.*/, "instruction-budget = 500_000_000"));
  const busy = written("node.mjs", `${text(SOLUTIONS, "echo", "solution.mjs")}setInterval(() => { for (let i = 0; i < 1e5; i++); }, 1);`);
  const [{ passed, reason, link }] = graded("--seed", "7", mine, busy);
  assert.match(`${passed} ${reason}`, /^0 .*budget of 500 million instructions/);
  assert.match(netsplit("show", link), /^seed = 70001$/m);
});

const click = (page, action) => page.locator(`[data-action="${action}"]`).click();

/** Types a node, and waits for the outcome of its test, or else until its retest has begun. */
async function type(page, source, outcome) {
  const before = page.url();
  await setCode(page, source);
  await becomes(() => page.url(), (url) => url !== before);
  await page.locator(outcome ? `[data-outcome="${outcome}"]` : "[data-retest]").waitFor();
}

/** Why the test fails. That stands below the code until the run comes to the failure, and then in its story. */
const reason = async (page) => (await page.locator('[data-outcome="fails"], .failure-story').allInnerTexts()).join("\n");

test("a student reads the task, fails, mends the node, and takes it to the next lab", async () => {
  const { page, errors } = await open("", { reducedMotion: "reduce" });
  await page.getByRole("button", { name: /^\d+ labs$/ }).click();
  await page.locator('.course-item[href="#lab/broadcast"]').click();
  await click(page, "hint");
  await becomes(() => page.locator(".task-hints > ol > li").count(), 1);
  assert.deepEqual(await violations(page), []);
  await click(page, "to-code");
  await becomes(() => reason(page), /convergent/);

  // The page and the command find the same shrunk run.
  const [{ link }] = graded("lab/broadcast", page.url());
  await click(page, "examine");
  await showShorter(page);
  await stands(page, { standing: "verified", verdict: "violated" });
  await page.locator(".story-steps").waitFor();
  assert.doesNotMatch(await page.locator(".text-panel").innerText(), /is violated/, "only the story gives the reason");
  const elsewhere = await open(`#${link}`);
  await stands(elsewhere.page, { standing: "verified", hash: (await run(page)).hash });
  await elsewhere.page.locator('[data-action="examine"]').waitFor();
  await elsewhere.page.close();

  const solution = text(SOLUTIONS, "broadcast", "solution.mjs");
  await type(page, `\n\nnull.x;\n${solution}`, "fails");
  await becomes(() => reason(page), /threw an exception at node\.mjs:3: TypeError/);
  assert.equal(await page.locator(".cm-line.thrown").innerText(), "null.x;");
  assert.deepEqual(await violations(page), []);
  await type(page, "for (;;);");
  await becomes(() => reason(page), /never gives control back/);
  await type(page, solution);
  await page.reload();
  await click(page, "examine");
  await page.locator('[data-action="next-lab"]').waitFor();
  const spoiled = `null.x;\n${solution}`;
  await type(page, spoiled, "fails");
  await click(page, "next-lab");
  await page.getByRole("button", { name: /code that passed level \d of the previous lab/ }).click();
  await becomes(() => codeOf(page), solution);
  await click(page, "gallery");
  await page.getByRole("tab", { name: "Labs", selected: true }).waitFor();

  await page.goto(page.url().replace(/#.*/, "#lab/broadcast"));
  // `goto` also returns when the page writes its own address, and a reload would then load the lab that was left.
  await page.locator('[data-action="next-lab"]').waitFor();
  await page.reload();
  await becomes(() => codeOf(page), spoiled);
  await page.locator('[data-action="next-lab"]').waitFor();
  assert.deepEqual(errors, []);
});

test("on a site without the runtime of JavaScript, a lab says what is missing and how to get it", async () => {
  // This is how some hosts answer for a missing file.
  const route = ["**/javascript.wasm", (asked) => asked.fulfill({ contentType: "text/html", body: "<!doctype html>" })];
  const { page } = await open("#lab/echo", { reducedMotion: "reduce", route });
  const advice = /programs\/javascript\.wasm is missing.*install Node\.js/;
  await becomes(() => page.locator('[data-outcome="cannot-run"]').innerText(), advice);
  await click(page, "examine");
  await becomes(() => page.locator("#script-said .wrong:not([data-outcome])").innerText(), advice);
});

test("a link holds a teacher's lab and a student's code, and a level shows its cost beside its bound", async () => {
  const mine = written("mine.toml", text(ROOT, "docs/labs.md").match(/```toml\n([^]*?)```/)[1]);
  const student = await open(`#${netsplit("link", mine).trim()}`, { reducedMotion: "reduce" });
  const first = await becomes(() => codeOf(student.page), /new Set/);
  const gossip = `${first.replace("on, reply", "node, on, reply, send")}
    on("all", (body) => body.all.forEach((it) => all.add(it)));
    setInterval(() => node.peers.forEach((peer) => send(peer, { type: "all", all: [...all] })), 100);`;
  await type(student.page, gossip, "passes");
  await student.page.locator(".level").last().click();
  await click(student.page, "watch-level");
  assert.match(await student.page.locator('[data-outcome="fails"]').innerText(), /the bound is 10$/);

  const { page, errors } = await open(new URL(student.page.url()).hash, { viewport: { width: 390, height: 844 }, reducedMotion: "reduce" });
  await stands(page, { standing: "verified", program: "ready", hash: (await run(student.page)).hash });
  await click(student.page, "examine");
  const [{ reason }] = graded(mine, student.page.url());
  await student.page.locator(".bad > .level").click();
  await becomes(() => student.page.locator(".level-costs .wrong").innerText(), `${reason.replace(", and the bound is", " (at most")})`);
  const downloads = [];
  student.page.on("download", (download) => downloads.push(basename(download.suggestedFilename())));
  await student.page.keyboard.press("Escape");
  await student.page.getByRole("tab", { name: "Library" }).click();
  await student.page.locator(".imported .button").click();
  await becomes(() => downloads.toSorted(), ["maelstrom.mjs", "node.mjs"]);
  assert.deepEqual([...errors, ...student.errors], []);
});
