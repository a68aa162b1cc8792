// The examples of the README and the manual work in an empty folder, and print what their pages show.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve, sep } from "node:path";
import { after, test } from "node:test";
import { IS_WINDOWS, installed, programPath } from "./browser.mjs";
import { COMMAND, temporaryIn } from "./command.mjs";
import { hiddenErrors, matches, patched, steps } from "./examples.mjs";
import { DIST, ROOT } from "./lab.mjs";

const PAGES = ["README.md", ...readdirSync(join(ROOT, "docs"), { recursive: true }).map((path) => `docs/${path.replaceAll(sep, "/")}`)];
/** These commands go on until Ctrl-C. */
const ENDLESS = /^netsplit (open|serve)\b|--watch/;
/** A retest prints these lines only if it takes some seconds, so no page can show them. */
const RETEST_PROGRESS = /^netsplit: (retesting .*(runs|%)|shrinking: .*)\n/gm;
const PATIENCE_MS = 120_000;
/** The examples are written for a POSIX shell. On Windows, Git brings one. */
const SHELL = programPath(["sh"], installed("Git/bin/sh.exe"));
/** A function stands for the command, because Windows lets only administrators make a symbolic link to a file. */
const PRELUDE = 'exec 2>&1; netsplit() { "$NETSPLIT" "$@"; }';

const temporary = mkdtempSync(join(tmpdir(), "netsplit-manual-"));
after(() => rmSync(temporary, { recursive: true, force: true }));
const env = {
  ...process.env,
  NETSPLIT: resolve(COMMAND).replaceAll(sep, "/"),
  ...temporaryIn(temporary),
  BROWSER: "true",
  NETSPLIT_SITE: DIST,
  // The interpreter plays the same run, and need not compile QuickJS first.
  NETSPLIT_ENGINE: "wasmi",
};

/** Ends a shell and all that it has started. Windows has no process groups. */
function killTree({ pid }) {
  if (IS_WINDOWS) spawnSync("taskkill", ["/pid", String(pid), "/t", "/f"]);
  else process.kill(-pid);
}

/** Runs a command until it ends, or until an endless one has printed what its page shows. */
async function run(cwd, { command, shown }) {
  // The last argument is the name that the shell's own errors begin with.
  const shell = spawn(SHELL, ["-c", `${PRELUDE}; ${command}`, "sh"], { cwd, env, detached: !IS_WINDOWS, stdio: ["ignore", "pipe", "inherit"] });
  let [printed, isStopped] = ["", false];
  const stop = () => {
    if (!isStopped) killTree(shell);
    isStopped = true;
  };
  const timer = setTimeout(stop, PATIENCE_MS);
  shell.stdout.setEncoding("utf8").on("data", (text) => {
    if (isStopped) return;
    printed += text;
    if (ENDLESS.test(command) && matches(shown, printed)) stop();
  });
  const [status] = await once(shell, "close");
  clearTimeout(timer);
  if (command.startsWith("netsplit retest")) printed = printed.replace(RETEST_PROGRESS, "");
  // A run that fails is an answer, too. An error counts only if the page shows it.
  const isExpected = isStopped || status === null ? ENDLESS.test(command) : status <= (/^netsplit: (?!warning)/m.test(shown) ? 2 : 1);
  const report = `${command}\n\nThe page shows:\n${shown}\n\nThe command prints, with exit code ${status}:\n${printed.slice(0, 8000)}`;
  assert.ok(isExpected && matches(shown, printed), report);
  assert.deepEqual(hiddenErrors(shown, printed), [], `… hides an error: ${report}`);
}

for (const page of PAGES.filter((path) => path.endsWith(".md"))) {
  const markdown = readFileSync(join(ROOT, page), "utf8");
  const prompts = markdown.match(/^\s*\$ /gm);
  if (!prompts) continue;
  test(`the examples print what the page shows: ${page}`, async () => {
    const all = steps(markdown);
    assert.equal(all.filter((step) => step.command).length, prompts.length, "a prompt stands outside a block of `console`");
    const folder = mkdtempSync(join(temporary, "page-"));
    // On Windows, anybody may make a junction. Other systems ignore the type.
    symlinkSync(join(ROOT, "examples"), join(folder, "examples"), "junction");
    for (const step of all) {
      if (step.command) {
        assert.notEqual(step.shown, "…", `the page shows nothing of what this prints: ${step.command}`);
        await run(folder, step);
      } else {
        const path = join(folder, step.file);
        assert.ok(!step.file.startsWith("examples/"), `${step.file} would be written into the checkout`);
        mkdirSync(dirname(path), { recursive: true });
        writeFileSync(path, step.text ?? patched(readFileSync(path, "utf8"), step.diff));
      }
    }
  });
}

test("only … leaves output out", () => {
  assert.ok(matches("a (1)\n…\nd …", "a (1)\nb\nc\nd e\n"));
  for (const shown of ["", "a", "b", "a\nc", "a\n.", "b…a", "a…b…b", "…a"]) assert.ok(!matches(shown, "a\nb\n"), shown);
});

test("a wrong output and an error that the page does not show fail an example", async () => {
  await assert.rejects(run(temporary, { command: "netsplit run ping/hello --quiet", shown: "…\nverdict: fails…" }));
  await assert.rejects(run(temporary, { command: "netsplit run no/such", shown: "…" }));
});

test("… hides no error, whatever the exit code is", async () => {
  const command = "echo 'title = 1' > a.toml; netsplit grade script/counter a.toml";
  await assert.rejects(run(temporary, { command, shown: "a.toml  not graded\n…\npassed every level: 0 of 1" }), /hides an error/);
  await assert.rejects(run(temporary, { command: "netsplit run no/such; echo done", shown: "…\ndone" }), /hides an error/);
  await run(temporary, { command: "netsplit run no/such", shown: "netsplit: no such …" });
});

test("a diff changes whole lines that the file has once", () => {
  assert.equal(patched("a\nb\nc\n", " a\n-b\n+d"), "a\nd\nc\n");
  for (const text of ["a\nc\n", "ab\n", "b\nc\nb\n"]) assert.throws(() => patched(text, "-b\n+d"), text);
});
