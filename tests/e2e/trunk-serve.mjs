// In a fresh clone, `trunk serve` gives the whole page without `cargo xtask` and without `npm ci`, as the manual says.
// The manual, the Rust example and the interpreter follow when the page is already served.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { launch } from "./browser.mjs";
import { setCode } from "./editor.mjs";
import { ROOT, becomes, openPage, run, started } from "./lab.mjs";

/** Copies the files that a commit would have. The copy is outside the checkout, where Node.js cannot find our packages. */
function freshClone() {
  const clone = mkdtempSync(join(tmpdir(), "netsplit-clone-"));
  const listed = execFileSync("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard"], { cwd: ROOT, encoding: "utf8" });
  for (const name of listed.split("\0").filter((it) => it && existsSync(join(ROOT, it)))) cpSync(join(ROOT, name), join(clone, name));
  return clone;
}

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

/** Resolves once Trunk listens. It does so after a failed build, too. */
function served(trunk) {
  return new Promise((resolve, reject) => {
    let output = "";
    const read = (text) => {
      // `cargo xtask test` ends a step that stays silent.
      process.stdout.write(text);
      output += text;
      if (/\bERROR\b/.test(output)) reject(new Error(output));
      else if (output.includes("server listening at")) resolve();
    };
    trunk.stdout.on("data", read);
    trunk.stderr.on("data", read);
    trunk.on("error", reject).on("exit", () => reject(new Error(output)));
  });
}

/** Waits for the end of the work in the background, which must have succeeded. */
async function partsBuilt(url) {
  for (const part of ["example", "manual", "interpreter"]) {
    const mark = async () => (await fetch(`${url}background/${part}.txt`)).text();
    while ((await mark()) === "building") await sleep(1000);
    assert.equal(await mark(), "ready", part);
  }
}

/** The address of a file in the release's folder, which changes with each edit. */
async function inRelease(url, path) {
  const [folder] = (await (await fetch(url)).text()).match(/release-\w+/);
  return `${url}${folder}/${path}`;
}

test("trunk serve", async (context) => {
  const clone = freshClone();
  // Somebody may be using the usual port.
  const port = await freePort();
  const url = `http://127.0.0.1:${port}/`;
  const trunk = spawn("trunk", ["serve"], { cwd: clone, env: { ...process.env, TRUNK_SERVE_PORT: `${port}` } });
  context.after(() => {
    trunk.kill();
    rmSync(clone, { recursive: true, maxRetries: 3 });
  });
  await served(trunk);
  const browser = await launch();
  context.after(() => browser.close());

  await context.test("a run plays in our typeface, and a link to the manual shows it as soon as it is built", async () => {
    const { page, errors, requests } = await openPage(browser, `${url}#paxos/duel`);
    await started(page);
    await becomes(() => run(page), ({ scenario, events }) => scenario === "paxos/duel" && Number(events) > 20);
    assert.ok(requests.some((it) => it.endsWith(".woff2")));
    await page.locator("#more").click();
    await page.goto(url + (await page.locator('[data-action="manual"]').first().getAttribute("href")));
    await page.getByRole("heading", { name: /^The manual( is being built)?$/ }).waitFor();
    await partsBuilt(url);
    await page.getByRole("link", { name: /Building/ }).first().waitFor();
    assert.deepEqual(errors, []);
  });

  await context.test("a lab has its editor, and passes a right solution", async () => {
    const { page, errors } = await openPage(browser, `${url}#lab/echo`);
    await setCode(page, readFileSync(join(ROOT, "tests/labs/echo/solution.mjs"), "utf8"));
    await page.locator('[data-outcome="passes"]').waitFor();
    await page.locator('[data-action="examine"]').click();
    await page.locator('.exercise[data-passed="3"]').waitFor();
    assert.deepEqual(errors, []);
  });

  await context.test("a browser without JSPI runs the Rust example", async () => {
    const withoutJspi = async (asked) => asked.fulfill({ contentType: "text/javascript", body: `delete WebAssembly.Suspending;\n${await (await asked.fetch()).text()}` });
    const { page, errors } = await openPage(browser, `${url}#program`, { route: ["**/suspension.js", withoutJspi] });
    await page.locator('[data-action="example"]').click();
    await page.locator(".lab[data-program]").waitFor();
    assert.deepEqual(errors, []);
  });

  await context.test("an edit of the manual keeps all parts, and then shows", async () => {
    for (const tabs of browser.contexts()) await tabs.close();
    const text = async (path) => (await fetch(url + path)).text();
    const before = await text("background/build.txt");
    appendFileSync(join(clone, "docs/building.md"), "\nA new sentence.\n");
    await becomes(() => text("background/build.txt"), (build) => build !== "" && build !== before);
    // Trunk moves the site's folders one by one.
    await becomes(() => existsSync(join(clone, "dist/.stage")), false);
    assert.match(await text("read/building.html"), /<h1>Building/);
    for (const name of ["broadcast.wasm", "netsplit-interpreter.js"]) assert.ok((await fetch(await inRelease(url, `programs/${name}`))).ok, name);
    await partsBuilt(url);
    assert.match(await text("read/building.html"), /A new sentence/);
  });

  await context.test("a missing file is a 404", async () => {
    for (const path of ["programs/none.wasm", "read/none.html", "none/"]) assert.equal((await fetch(url + path)).status, 404, path);
  });
});
