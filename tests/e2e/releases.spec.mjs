// A site that keeps each release under its own path, as `cargo xtask publish` puts it together. The newest release is
// the real page. The earlier ones are mocks, which say of a link what a release says.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { violations } from "./axe.mjs";
import { EXE, launch } from "./browser.mjs";
import { DIST, ROOT, becomes, copyLink, openPage, play, stands, started } from "./lab.mjs";
import { serve } from "./server.mjs";

/** Trunk has built it along with the page. */
const XTASK = join(process.env.CARGO_TARGET_DIR ?? join(ROOT, "target"), `tool/xtask${EXE}`);

/** A link that a release has made of a scenario. */
function released(commit, scenario) {
  const rows = readFileSync(join(ROOT, `tests/stored/release_${commit}/links.tsv`), "utf8").split("\n");
  return rows.find((row) => row.startsWith(`${scenario}\t`)).split("\t").at(-1);
}

/** Raft was corrected after the first release. */
const OLD = released("98cb9a3", "raft/leader-crash");
/** A version of links that the real page does not know. */
const UNKNOWN = "9abc";

const folder = mkdtempSync(join(tmpdir(), "netsplit-releases-"));
const site = join(folder, "site");
const publish = (name, built) => execFileSync(XTASK, ["publish", site, name, built]);

/** Publishes a mock release, which has this standing for each link. */
function publishMock(name, standings) {
  const built = join(folder, name);
  const files = {
    "index.html": '<head><title>Mock</title></head><div id="app"></div><script src="boot.js" data-wasm="page.wasm"></script>',
    "boot.js": `const lab = Object.assign(document.createElement("div"), { className: "lab" });
      lab.dataset.standing = ${JSON.stringify(standings)}[location.hash.slice(1)] ?? "fresh";
      document.getElementById("app").append(lab);`,
  };
  mkdirSync(built);
  for (const [file, text] of Object.entries(files)) writeFileSync(join(built, file), text);
  publish(name, built);
}

let browser;
let server;
before(async () => {
  publishMock("0.1", { [OLD]: "verified" });
  publishMock("0.2", { [OLD]: "differs", [UNKNOWN]: "differs" });
  publish("0.3", DIST);
  mkdirSync(join(site, "week3"));
  writeFileSync(join(site, "week3/mine.toml"), 'title = "Of week three"\nprotocol = "ping"\n');
  [browser, server] = await Promise.all([launch(), serve(site)]);
});
after(async () => {
  await Promise.all([browser?.close(), server?.close()]);
  rmSync(folder, { recursive: true });
});

async function open(t, address, options) {
  const opened = await openPage(browser, server.url + address, options);
  t.after(() => opened.context.close());
  await started(opened.page);
  return opened;
}

const offer = (page) => page.locator("[data-action=other-release]");

test("a copied link names its release and opens there, where the site's own files open too", async (t) => {
  const { page, errors } = await open(t, "#raft/calm", { permissions: ["clipboard-read", "clipboard-write"] });
  const { hash } = await play(page, 10);
  const link = await copyLink(page);
  assert.ok(link.startsWith(`${server.url}v/0.3/#1`), link);
  await page.goto(link);
  await stands(page, { standing: "verified", hash });
  await page.evaluate(() => (location.hash = "file/week3/mine.toml"));
  await becomes(() => page.title(), /Of week three/);
  assert.deepEqual(errors, []);
});

test("a release shows the stills of the site's top, and its plain pages lead there", async (t) => {
  const { page, errors } = await open(t, "v/0.3/#raft/intro");
  assert.ok(server.requests.some((path) => path.startsWith(new URL("read/stills/raft/intro", server.url).pathname)));
  await page.goto(`${server.url}v/0.3/read/zh/search.html?q=raft#hits`, { waitUntil: "commit" });
  await page.waitForURL(`${server.url}read/zh/search.html?q=raft#hits`);
  assert.deepEqual(errors, []);
});

test("a link that plays another run here opens in the release that plays the sender's", async (t) => {
  const { page, errors } = await open(t, `#${OLD}`);
  await stands(page, { standing: "differs" });
  // The address moves on to this release's run. The offer must keep the link as it came.
  await page.keyboard.press("ArrowRight");
  await becomes(() => page.url(), (address) => !address.endsWith(OLD));
  await offer(page).click();
  await page.waitForURL(`${server.url}v/0.1/#${OLD}`);
  assert.deepEqual(errors, []);
});

test("a link that does not open gets the same offer, unless it is damaged, and no release is guessed", async (t) => {
  const { page } = await open(t, `#${OLD.slice(0, -8)}`, { locale: "zh-CN" });
  await page.locator("[data-trouble]").waitFor();
  assert.equal(await offer(page).count(), 0);
  await page.evaluate((link) => (location.hash = link), UNKNOWN);
  await offer(page).click();
  await page.getByText("本站没有哪个版本").waitFor();
  const rows = await page.locator("li").allTextContents();
  assert.deepEqual(rows, ["0.3 无法打开此链接。", "0.2 播放的是另一个运行。", "0.1 无法打开此链接。"]);
  assert.equal(await page.getByRole("link", { name: "0.2" }).evaluate((link) => link.href), `${server.url}v/0.2/#${UNKNOWN}`);
  assert.deepEqual(await violations(page), []);
});
