// How long a first visit takes on a line of 10 Mbit/s with a processor slowed four times: until something is painted, until
// the laboratory is there, and until something happens in it. Files come compressed, as from any host of pages.

import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join, normalize, sep } from "node:path";
import { brotliCompressSync } from "node:zlib";
import { launch } from "../e2e/browser.mjs";
import { DIST } from "../e2e/lab.mjs";
import { TYPES } from "../e2e/server.mjs";

const VISITS = 5;
const LINE = { offline: false, latency: 20, downloadThroughput: 10e6 / 8, uploadThroughput: 10e6 / 8 };

const packed = new Map();
/** What a host sends for a file, or undefined if there is none. */
function body(path) {
  const file = normalize(join(DIST, path === "/" ? "index.html" : path));
  if (!file.startsWith(DIST + sep)) return undefined;
  if (!packed.has(file)) {
    try {
      // The site has compressed copies of its large files. Compressing the page's program here can take over a minute.
      const copy = `${file}.br`;
      packed.set(file, existsSync(copy) ? readFileSync(copy) : brotliCompressSync(readFileSync(file)));
    } catch {
      packed.set(file, undefined);
    }
  }
  return packed.get(file);
}

const server = createServer((request, response) => {
  const { pathname } = new URL(request.url, "http://localhost");
  const sent = body(pathname);
  if (!sent) return response.writeHead(404).end();
  const type = TYPES[extname(pathname) || ".html"] ?? "application/octet-stream";
  return response.writeHead(200, { "content-type": type, "content-encoding": "br" }).end(sent);
});
await new Promise((ready) => server.listen(0, "127.0.0.1", ready));
const url = `http://127.0.0.1:${server.address().port}/`;

async function visit(browser) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  await devtools.send("Network.enable");
  await devtools.send("Network.emulateNetworkConditions", LINE);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  await page.goto(url, { waitUntil: "commit" });
  const since = (look) => page.waitForFunction(look, undefined, { polling: "raf", timeout: 60_000 }).then((it) => it.jsonValue());
  const there = await since(() => document.querySelector(".lab") && performance.now());
  const moving = await since(() => Number(document.querySelector(".lab")?.dataset.events) > 0 && performance.now());
  const painted = await page.evaluate(() => performance.getEntriesByName("first-contentful-paint")[0]?.startTime ?? 0);
  await context.close();
  return { painted, there, moving };
}

const browser = await launch();
try {
  await visit(browser); // packs all files
  const visits = [];
  for (let n = 0; n < VISITS; n += 1) visits.push(await visit(browser));
  const median = (what) => visits.map((it) => it[what]).sort((a, b) => a - b)[Math.floor(VISITS / 2)].toFixed(0);
  console.log(`a first visit at 10 Mbit/s with the processor slowed four times, median of ${VISITS}`);
  console.log(`  something is painted after ${median("painted")} ms`);
  console.log(`  the laboratory is there after ${median("there")} ms`);
  console.log(`  something happens in it after ${median("moving")} ms`);
} finally {
  await browser.close();
  server.closeAllConnections();
  server.close();
}
