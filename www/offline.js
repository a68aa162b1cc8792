// Keeps the page for later: after one visit it opens without a network. `cargo xtask finish-page` writes in the names of all
// files, so that every release is another worker. An empty list keeps nothing: the page is still being worked on.

/** @type {string[]} */
const FILES = [];
const VERSION = "netsplit-none";

/** A file with a digest in its name never changes. Trunk leaves out a digest's leading zeros. */
const NAMED = /^[^/]+-[0-9a-f]{1,16}(_bg)?\.(css|js|txt|wasm|woff2)$/;
/** A host that has not sent a file after this long is silent... */
const PATIENCE_MS = 3000;
/** ...and is not asked again for this long, so that a page waits once and not for each file. */
const SILENT_MS = 30_000;

const worker = /** @type {any} */ (self);
/** @type {string} */
const SCOPE = worker.registration.scope;
/** Each path of a host has its own cache. Workers of early releases delete every other one that begins with "netsplit-". */
const CACHE = `netsplit ${SCOPE} ${VERSION}`;

let silentUntil = 0;

/** Keeps all files, or none: a page that is there in part is worse than the one before. */
async function keep() {
  const cache = await caches.open(CACHE);
  // The browser's own cache may hold the files of the release before, and so may a proxy.
  await cache.addAll(FILES.map((name) => new Request(name, { cache: NAMED.test(name) ? "default" : "no-cache" })));
  const page = await (await cache.match(SCOPE))?.text();
  if (FILES.some((name) => NAMED.test(name) && name.endsWith(".wasm") && !page?.includes(name))) {
    await caches.delete(CACHE);
    throw new Error("the host sent the page of another release"); // The browser tries again at the next visit.
  }
}

/** Deletes the copies of earlier releases at this path. Those at other paths of the host stay. */
async function tidy() {
  for (const cacheName of await caches.keys()) {
    const isOld = cacheName.startsWith("netsplit") && cacheName !== CACHE;
    if (isOld && (await caches.match(SCOPE, { cacheName }))) await caches.delete(cacheName);
  }
}

/** The host's whole answer; nothing if it fails or is silent. @param {Request} request */
async function askHost(request) {
  if (Date.now() < silentUntil) return undefined;
  const signal = AbortSignal.timeout(PATIENCE_MS);
  try {
    const response = await fetch(request, { cache: "no-cache", signal });
    if (response.type === "opaqueredirect") return response;
    return response.ok ? new Response(await response.blob(), response) : undefined;
  } catch {
    if (signal.aborted) silentUntil = Date.now() + SILENT_MS;
    return undefined;
  }
}

/** A file that may change: the host's if there is one, and else the kept one. @param {Request} request @param {string} name */
async function latest(request, name) {
  const kept = await caches.match(name, { cacheName: CACHE, ignoreVary: true });
  if (!kept) return fetch(request);
  // A new response has the address of the request. worker.js reads its query, which the kept one's address lacks.
  return (await askHost(request)) ?? new Response(kept.body, kept);
}

/** A file that never changes. The worker of a later release may have kept it. @param {Request} request */
const unchanging = async (request) => (await caches.match(request, { ignoreVary: true })) ?? fetch(request);

worker.addEventListener("install", (/** @type {any} */ event) => event.waitUntil(keep()));
// The page of the first visit needs the kept files too, if the network goes before it is reloaded.
worker.addEventListener("activate", (/** @type {any} */ event) => event.waitUntil(tidy().then(() => worker.clients.claim())));
worker.addEventListener("fetch", (/** @type {any} */ event) => {
  const { method, url } = event.request;
  if (FILES.length === 0 || method !== "GET" || !url.startsWith(SCOPE)) return;
  const path = url.slice(SCOPE.length).replace(/[?#].*/, "");
  const name = path === "" || path === "index.html" ? "./" : path;
  if (NAMED.test(name)) event.respondWith(unchanging(event.request));
  else if (FILES.includes(name)) event.respondWith(latest(event.request, name));
});
