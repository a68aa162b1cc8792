// What a first visit costs on a line of 10 Mbit/s with a processor slowed four times: until the front page's leader can be crashed,
// until a told run shows its first note, and until the whole page is there. Files come with gzip, as from GitHub Pages.
//
//     node tests/bench/start.mjs [SITE]...
//
// Several sites, such as the dist/ of two commits, take turns.

import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join, normalize, resolve, sep } from "node:path";
import { gzipSync } from "node:zlib";
import { launch } from "../e2e/browser.mjs";
import { DIST } from "../e2e/lab.mjs";
import { TYPES } from "../e2e/server.mjs";

const VISITS = 3;
const LINE = { offline: false, latency: 20, downloadThroughput: 10e6 / 8, uploadThroughput: 10e6 / 8 };
/** Each with what shows that it can be used. */
const ADDRESSES = { "": '[data-action="welcome-next"]', "#paxos/intro": '[data-note="1"]', "#kafka-replication/intro": '[data-note="1"]' };

/** Serves a site, and resolves with its server. */
async function host(site) {
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url, "http://localhost");
    const file = normalize(join(site, pathname === "/" ? "index.html" : pathname));
    if (!file.startsWith(site + sep) || !existsSync(file)) return response.writeHead(404).end();
    // The site has compressed copies of its large files.
    const sent = existsSync(`${file}.gz`) ? readFileSync(`${file}.gz`) : gzipSync(readFileSync(file));
    const type = TYPES[extname(file)] ?? "application/octet-stream";
    return response.writeHead(200, { "content-type": type, "content-encoding": "gzip", "cache-control": "max-age=600" }).end(sent);
  });
  await new Promise((ready) => server.listen(0, "127.0.0.1", ready));
  return server;
}

async function visit(browser, url, usable) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, serviceWorkers: "block" });
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  await devtools.send("Network.enable");
  await devtools.send("Network.emulateNetworkConditions", LINE);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  await page.goto(url, { waitUntil: "commit" });
  const when = async (selector) => {
    const look = (selector) => {
      const bytes = ["navigation", "resource"].flatMap((type) => performance.getEntriesByType(type)).reduce((sum, it) => sum + it.encodedBodySize, 0);
      return document.querySelector(selector) && { seconds: performance.now() / 1000, megabytes: bytes / 1e6 };
    };
    return (await page.waitForFunction(look, selector, { polling: 20, timeout: 60_000 })).jsonValue();
  };
  const found = { usable: await when(usable), whole: await when(":root:not([data-loading])") };
  await context.close();
  return found;
}

const sites = (process.argv.length > 2 ? process.argv.slice(2) : [DIST]).map((site) => resolve(site));
const servers = await Promise.all(sites.map(host));
const browser = await launch();
try {
  console.log(`a first visit at 10 Mbit/s with the processor slowed four times, median of ${VISITS}`);
  for (const [fragment, usable] of Object.entries(ADDRESSES)) {
    const visits = sites.map(() => []);
    for (let n = 0; n < VISITS; n += 1) {
      for (const [place, server] of servers.entries()) visits[place].push(await visit(browser, `http://127.0.0.1:${server.address().port}/${fragment}`, usable));
    }
    for (const [place, site] of sites.entries()) {
      const median = (stage, what) => visits[place].map((it) => it[stage][what]).sort((a, b) => a - b)[Math.floor(VISITS / 2)].toFixed(2);
      const told = (stage) => `${stage} after ${median(stage, "megabytes")} MB and ${median(stage, "seconds")} s`;
      console.log(`  ${fragment || "the front page"} of ${site}: ${told("usable")}, ${told("whole")}`);
    }
  }
} finally {
  await browser.close();
  for (const server of servers) {
    server.closeAllConnections();
    server.close();
  }
}
