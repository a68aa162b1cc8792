// People's own programs: dropped, played, changed, hunted, linked and saved. A worker executes them, and the page waits for it.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { netsplit } from "./command.mjs";
import { GALLERY_FILE, setCode } from "./editor.mjs";
import { DIST, RELEASE, ROOT, WITHOUT_JSPI, becomes, changed, lab, run, sample, stands, started } from "./lab.mjs";

const { open } = lab();

const EXAMPLE = join(RELEASE, "programs/broadcast.wasm");
/** Nothing plays by itself. */
const CALM = { reducedMotion: "reduce" };
const SHORT = { "node-count": "3", "time-limit": "2", rate: "5", latency: "20" };

/** A module with a memory and a `_start` that traps, as a panic does. */
const PANICS = Buffer.from(
  ["0061736d01000000", "010401600000", "03020100", "0503010001", "071302065f73746172740000066d656d6f72790200", "0a05010300000b"].join(""),
  "hex",
);
/** The same program with another digest: it has one more custom section. */
const rebuilt = (wasm) => Buffer.concat([wasm, Buffer.from([0, 2, 1, 120])]);

const dialog = (page) => page.locator("#program");
const choose = (page, name, buffer) => page.locator("[data-program-choice]").setInputFiles({ name, mimeType: "", buffer });

const drop = (page, name, buffer) =>
  page.evaluate(
    ([name, base64]) => {
      const data = new DataTransfer();
      data.items.add(new File([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))], name));
      document.querySelector(".middle").dispatchEvent(new DragEvent("drop", { dataTransfer: data, bubbles: true, cancelable: true }));
    },
    [name, buffer.toString("base64")],
  );

/** Fills in the options, and runs the dialog's program by keyboard. */
async function start(page, options = SHORT) {
  for (const [name, value] of Object.entries(options)) await dialog(page).locator(`[name="${name}"]`).fill(value);
  await page.keyboard.press("Enter");
  await dialog(page).waitFor({ state: "hidden" });
  await page.locator(".lab[data-program]").waitFor();
}

/** Goes to the end of the test, and resolves with how the run stands there. */
async function toEnd(page, verdict) {
  await page.locator('[data-action="program-end"]').click();
  await page.locator(`[data-program-verdict="${verdict}"]`).waitFor();
  return stands(page, { program: "ready" });
}

/** The address of the run as it stands. Copying the link brings it up to date at once. */
async function address(page) {
  await page.keyboard.press("l");
  return page.evaluate(() => location.hash);
}

test("a dropped program has the command's hash and figures, and stays on this machine", async () => {
  const { page, errors, requests, origin } = await open("#raft/calm", CALM);
  assert.deepEqual(requests.filter((url) => /program/.test(url)), []);
  await drop(page, "broadcast.wasm", readFileSync(EXAMPLE));
  await dialog(page).locator('[name="rate"]').fill("many");
  await page.keyboard.press("Enter");
  await becomes(() => page.locator("[data-program-error]").innerText(), /Requests per second: enter a whole number/);
  assert.deepEqual(await violations(page), []);
  await start(page);
  const { hash } = await toEnd(page, "good");
  const flags = Object.entries(SHORT).flatMap(([name, value]) => [`--${name}`, value]);
  const printed = netsplit("test", "-w", "broadcast", "--bin", EXAMPLE, ...flags);
  assert.ok(printed.includes(hash), `${hash} is not in\n${printed}`);
  const figures = await page.locator("[data-program-figures] li").allInnerTexts();
  assert.ok(figures.length > 0 && figures.every((line) => printed.includes(line)), `${figures.join("\n")}\nis not in\n${printed}`);
  assert.deepEqual(await violations(page), []);

  await page.keyboard.press("3");
  await becomes(() => page.locator(".inspector").innerText(), /c\d: broadcast\s+\d+\s+ok/);
  await page.keyboard.press("1");
  await becomes(() => page.locator(".inspector").innerText(), /n0\s+node\s+attempts\s+0\s+values\s+\d/);
  await page.keyboard.press("2");
  await page.locator("[data-event]", { hasText: "learned" }).first().click();
  await becomes(() => page.locator(".inspector .printed").innerText(), /^learned \d+ from [cn]\d\nnetsplit:state /);
  assert.deepEqual(requests.filter((url) => !url.startsWith(origin)), []);
  assert.deepEqual(errors, []);
});

test("every workload and every way to stop has the command's hash in both engines, and only one is downloaded", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-engines-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const [bin, saved] = ["node.wasm", "run.netsplit"].map((name) => join(folder, name));
  const source = join(ROOT, "crates/maelstrom/tests/programs/switches/main.rs");
  execFileSync("rustc", ["--edition=2024", "--target=wasm32-wasip1", "-Copt-level=1", "-Cstrip=symbols", source, "-o", bin]);
  const plain = readFileSync(bin);
  const workloads = "echo unique-ids broadcast g-set g-counter pn-counter lin-kv kafka txn-rw-register txn-list-append".split(" ");
  const stops = ["loop", "panic", "deadlock", "grow", "flood", "rubbish", "exit"];
  const cases = [...workloads.map((name) => [name, "file"]), ...stops.map((flaw) => ["echo", flaw])];
  // Each starts a worker, so only the long tests take all. The step `page-engines` has the ways to stop.
  const runs = sample(cases, "broadcast").map(([workload, flaw]) => {
    const wasm = Buffer.from(plain);
    wasm.write(`${workload} ${flaw}`, wasm.indexOf("SWITCH=.") + "SWITCH=".length);
    writeFileSync(bin, wasm);
    const flags = "--node-count 3 --time-limit 2 --rate 20 --nemesis partition,kill --nemesis-interval 1 --instruction-limit 1e8";
    const { folder: left } = JSON.parse(netsplit("test", "-w", workload, "--bin", bin, "--json", "--save", saved, ...flags.split(" ")));
    if (left) rmSync(left, { recursive: true });
    return readFileSync(saved);
  });
  for (const [route, wanted] of [[undefined, /engine|host/], [WITHOUT_JSPI, /interpreter/]]) {
    const { page, errors, requests } = await open("#raft/calm", { ...CALM, route });
    for (const file of runs) {
      const before = await run(page);
      await drop(page, "run.netsplit", file);
      // A saved run holds the command's hash, and is verified if the page has the same.
      await becomes(() => run(page), ({ hash, standing }) => hash !== before.hash && standing === "verified");
    }
    const downloaded = requests.filter((url) => url.includes("/programs/")).map((url) => url.split("/").at(-1));
    assert.ok(downloaded.length > 0 && downloaded.every((name) => wanted.test(name)), downloaded.join());
    assert.deepEqual(errors, []);
  }
});

test("a test has more nodes than the browser has room for", async () => {
  const options = { "node-count": "130", "time-limit": "1", rate: "2", latency: "20" };
  const { page, errors } = await open("#program", CALM);
  await choose(page, "broadcast.wasm", readFileSync(EXAMPLE));
  await start(page, options);
  const { hash } = await toEnd(page, "good");
  const flags = Object.entries(options).flatMap(([name, value]) => [`--${name}`, value]);
  assert.ok(netsplit("test", "-w", "broadcast", "--bin", EXAMPLE, ...flags).includes(hash));
  assert.deepEqual(errors, []);
});

test("steps, a fault and its undoing wait for the program, and a reload gives the same run", async () => {
  const { page, errors } = await open("#program", CALM);
  await choose(page, "node.wasm", readFileSync(EXAMPLE));
  await start(page);
  const calm = await toEnd(page, "good");
  await page.keyboard.press("Home");
  await stands(page, { events: "0" });
  for (let steps = 0; steps < 3; steps += 1) await changed(page, () => page.keyboard.press("ArrowRight"));
  await page.keyboard.press("1");
  await page.locator(".inspector .row", { hasText: "n1" }).first().click();
  await page.locator(".inspector .act", { hasText: "Crash" }).first().click();
  await page.locator('[data-branches="2"]').waitFor();
  await page.locator('[data-action="program-end"]').click();
  const crashed = await stands(page, { time: calm.time, program: "ready" });
  assert.notEqual(crashed.hash, calm.hash);

  await address(page);
  await page.reload();
  await started(page);
  await stands(page, { standing: "verified", hash: crashed.hash });
  await dialog(page).waitFor({ state: "hidden" });
  await page.keyboard.press("Control+z");
  await stands(page, { hash: calm.hash });
  assert.deepEqual(errors, []);
});

test("a link asks for its program and knows another one, and a saved file holds both", async () => {
  const wasm = readFileSync(EXAMPLE);
  const sender = await open("#program", CALM);
  await choose(sender.page, "node.wasm", wasm);
  await start(sender.page);
  const { hash } = await toEnd(sender.page, "good");
  const link = await address(sender.page);
  const [download] = await Promise.all([sender.page.waitForEvent("download"), sender.page.locator('[data-action="program-save"]').click()]);
  assert.equal(download.suggestedFilename(), "node.netsplit");
  const saved = readFileSync(await download.path());
  await sender.page.close();

  const { page, errors } = await open(link, CALM);
  await becomes(() => page.locator("[data-program-wanted]").innerText(), /needs node\.wasm.*has not kept it/);
  await choose(page, "other.wasm", rebuilt(wasm));
  await page.locator("[data-program-differs]").waitFor();
  assert.deepEqual(await violations(page), []);
  assert.equal(await page.evaluate(() => location.hash), link);
  await choose(page, "mine.wasm", wasm);
  await stands(page, { standing: "verified", hash });

  await page.evaluate(() => (location.hash = "raft/calm"));
  await stands(page, { scenario: "raft/calm" });
  await drop(page, "node.netsplit", saved);
  await stands(page, { standing: "verified", hash });
  assert.deepEqual([...sender.errors, ...errors], []);
});

test("the example runs with one click, and trying to break it finds its bug", async () => {
  const { page, errors } = await open("#program", CALM);
  await page.locator('[data-action="example"]').waitFor();
  assert.deepEqual(await violations(page), []);
  await page.locator('[data-action="example"]').click();
  await dialog(page).waitFor({ state: "hidden" });
  await page.locator('[data-action="hunt"]').click();
  await page.locator(".hunt").waitFor();
  assert.equal(await page.getByRole("button", { name: "Try every order of events" }).count(), 0);
  await stands(page, { verdict: "violated", standing: "verified" });
  await page.locator('[data-program-verdict="bad"]').waitFor();
  await page.locator('[data-why="violation"]').waitFor();
  assert.deepEqual(errors, []);
});

test("a part that `trunk serve` is still building says so, and then comes by itself or says that it has failed", async (t) => {
  const site = mkdtempSync(join(tmpdir(), "netsplit-served-"));
  t.after(() => rmSync(site, { recursive: true }));
  cpSync(join(DIST, "index.html"), join(site, "index.html"));
  cpSync(RELEASE, join(site, basename(RELEASE)), { recursive: true, filter: (path) => !path.endsWith(".wasm") });
  execFileSync(process.execPath, [join(ROOT, "tools/xtask/site/placeholders.mjs"), site]);
  const marks = { example: "failed", interpreter: "building", manual: "building" };
  const asServed = (asked) => {
    const { pathname } = new URL(asked.request().url());
    const [, part] = pathname.match(/\/background\/(\w+)\.txt$/) ?? [];
    const [plain] = pathname.match(/\/read\/.*/) ?? [];
    if (part) return asked.fulfill({ body: marks[part] });
    if (plain && marks.manual !== "ready") return asked.fulfill({ path: join(site, plain) });
    if (pathname.endsWith("/background.js")) return asked.fulfill({ path: join(ROOT, "www/background.js") });
    if (pathname.endsWith("/suspension.js")) return WITHOUT_JSPI[1](asked);
    if (!pathname.endsWith("/")) return asked.fallback();
    return asked.fulfill({ contentType: "text/html", body: readFileSync(join(DIST, "index.html"), "utf8").replace(" data-wasm=", " data-background data-wasm=") });
  };
  const { page, errors, url } = await open("#program", { ...CALM, route: ["**/*", asServed] });
  await page.locator('[data-action="example"]').click();
  await dialog(page).getByText("The example could not be built").waitFor();
  marks.example = "building";
  await page.locator('[data-action="example"]').click();
  await dialog(page).getByText("The example is still being built").waitFor();
  marks.example = "ready";
  await dialog(page).getByText("The interpreter for this browser is still being built").waitFor();
  marks.interpreter = "ready";
  await page.locator(".lab[data-program]").waitFor();

  await page.goto(`${url}read/teaching.html#adapt-our-course`);
  await page.getByRole("heading", { name: "手册正在构建" }).waitFor();
  marks.manual = "failed";
  await page.getByRole("heading", { name: "The manual could not be built" }).waitFor();
  marks.manual = "ready";
  await page.locator("#adapt-our-course").waitFor();
  await page.waitForFunction(() => scrollY > 0);
  assert.deepEqual(errors, []);
});

test("a wrong file is named as such, a scenario asks for its program, and a stopped node gives its reason", async () => {
  const { page, errors } = await open("#program", CALM);
  const wrong = [
    [Buffer.from("just words"), /not WebAssembly/],
    [Buffer.from("\x7fELF\x02\x01\x01\0"), /native executable/],
    [readFileSync(EXAMPLE).subarray(0, 1000), /damaged/],
  ];
  for (const [bytes, reason] of wrong) {
    await choose(page, "node.wasm", bytes);
    await becomes(() => page.locator("[data-program-error]").innerText(), reason);
  }
  await page.keyboard.press("Escape");
  await page.keyboard.press("g");
  await page.getByRole("button", { name: "Scenario file", exact: true }).click();
  await setCode(page, '[protocol]\nprogram = "panics.wasm"\nworkload = "echo"\n', GALLERY_FILE);
  await page.locator("#gallery").getByRole("button", { name: "Run it" }).click();
  await becomes(() => page.locator("[data-program-wanted]").innerText(), /runs panics\.wasm/);
  await choose(page, "panics.wasm", PANICS);
  await dialog(page).waitFor({ state: "hidden" });
  await page.locator('[data-action="play"]').click();
  await becomes(() => page.locator("[data-program-stopped]").first().innerText(), /n\d panicked/);
  assert.equal((await run(page)).verdict, "violated");
  assert.deepEqual(errors, []);
});
