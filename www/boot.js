// Loads the program and its scenarios, shows the progress, and reports a failure. This is a file and not an inline script
// because the Content-Security-Policy allows only files. Its element names the files to load (Trunk.toml, `cargo xtask
// finish-page`). It is not a module, because a sandboxed frame may be unable to load modules and must be told so.

/** After this long without a byte, the page says that loading is slow. It keeps loading. */
const STALL_MS = 20_000;
const CHECKSUM_BYTES = 4;

/** The texts of index.html in Chinese, by the id of their element. */
const CHINESE = {
  "boot-about": "一个分布式系统实验室：在模拟网络上运行 Raft、Paxos 等真实协议，注入故障，并逐步查看发生了什么。",
  "boot-read": "以普通网页阅读课程、协议和手册",
  "boot-state": "正在加载…",
  "boot-slow": "加载时间比平时长。如果一直没有进展，请重新加载页面。",
  "boot-failed": "Netsplit 无法启动。",
  "boot-retry": "重试",
  "boot-advice": "本页地址仍保存着当前的运行。",
  "boot-browsers": "Netsplit 需要 Chrome 117、Edge 117、Firefox 125、Safari 17 或更新的版本。",
  "boot-link": "本次运行的链接（可在其他浏览器中打开）",
  "boot-afresh": "不带这次运行，重新开始",
};

/** The texts that this script adds, in English and in Chinese. */
const TEXTS = {
  starting: ["Starting…", "正在启动…"],
  noWasm: ["This browser has no WebAssembly, or it is switched off.", "此浏览器不支持 WebAssembly，或已将其关闭。"],
  program: ["The program did not load. Check your connection.", "程序加载失败。请检查网络连接。"],
  unusable: ["The program is damaged, or this browser cannot run it.", "程序已损坏，或此浏览器无法运行它。"],
  sandbox: [
    "The page around this frame must add allow-same-origin to the frame's sandbox attribute.",
    "外层页面须在此框架的 sandbox 属性中加入 allow-same-origin。",
  ],
  scenarios: ["The scenarios did not load. Check your connection.", "场景加载失败。请检查网络连接。"],
  oldBrowser: ["This browser is too old, so parts of the page will not work. ", "此浏览器版本过旧，页面的部分功能无法使用。"],
  close: ["Close", "关闭"],
};

const loader = [...document.scripts].find((script) => script.dataset.wasm);
/** @param {"js" | "wasm" | "scenarios" | "parts"} name */
const at = (name) => new URL(loader?.dataset[name] ?? "", document.baseURI);

// The program removes these elements when it starts. Changing them afterwards does no harm.
const boot = /** @type {HTMLElement} */ (document.getElementById("boot"));
/** @param {string} id */
const element = (id) => /** @type {HTMLElement} */ (boot.querySelector(`#${id}`));
const bar = /** @type {HTMLProgressElement} */ (element("boot-progress"));

const isEmbedded = new URLSearchParams(location.search).has("embed");

/** A preference that the program has stored. @param {string} key */
function stored(key) {
  try {
    return localStorage.getItem(`netsplit.${key}`) ?? "";
  } catch {
    return ""; // The browser may forbid storage.
  }
}

// The same choice as in `Ui::recalled` (src/app/state/shell/ui.rs).
const asked = new URLSearchParams(location.search).get("lang") ?? "";
const languages = [asked, stored("language"), ...navigator.languages].map((tag) => tag.split(/[-_]/)[0]);
const chinese = languages.find((language) => language === "en" || language === "zh") === "zh";
/** @param {keyof typeof TEXTS} name */
const text = (name) => TEXTS[name][chinese ? 1 : 0];

/** Shows the loading screen in the language and the theme that the program will use. */
function applyPreferences() {
  if (["light", "dark"].includes(stored("theme"))) document.documentElement.dataset.theme = stored("theme");
  if (!chinese) return;
  document.documentElement.lang = "zh-Hans";
  for (const [id, words] of Object.entries(CHINESE)) element(id).textContent = words;
  element("boot-read").setAttribute("href", "read/zh/index.html");
}

/**
 * Tells the visitor if the browser lacks one of the youngest features that the page relies on. They set the versions in
 * index.html and docs/page.md. Most of the page works without them, so it starts all the same.
 */
function warnOfOldBrowser() {
  const hasStyles = CSS.supports("selector(:has(a))") && CSS.supports("grid-template-rows", "subgrid");
  if (hasStyles && "popover" in HTMLElement.prototype) return;
  const notice = Object.assign(document.createElement("div"), { className: "old-browser", lang: document.documentElement.lang });
  notice.setAttribute("role", "alert");
  const close = Object.assign(document.createElement("button"), { className: "button", textContent: text("close") });
  close.addEventListener("click", () => notice.remove());
  notice.append(text("oldBrowser") + element("boot-browsers").textContent, close);
  document.body.prepend(notice);
}

/** Sets what the screen shows (www/styles/boot.css). A failure is final. @param {"loading" | "slow" | "failed"} state */
function show(state) {
  if (boot.dataset.state !== "failed") boot.dataset.state = state;
}

/**
 * Those of some names that a link has near its beginning, in their order there: its scenario's, and then its protocol's.
 * @param {string} link @param {string[]} names
 */
async function namesIn(link, names) {
  // A link is a digit, and base64url of a checksum and a compressed run (crates/run/src/stored/link/codec.rs).
  const bytes = Uint8Array.from(atob(link.slice(1).replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
  const unpacked = new Blob([bytes.slice(CHECKSUM_BYTES)]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
  const beginning = new TextDecoder().decode((await unpacked.getReader().read()).value);
  /** A name stands after its length. @param {string} name */
  const place = (name) => beginning.indexOf(String.fromCharCode(name.length) + name);
  return names.filter((name) => place(name) >= 0).sort((one, other) => place(one) - place(other));
}

/**
 * The name of the still for the address: the front page's, or that of the scenario that it names or links to.
 * @param {string[]} names @returns {Promise<string | undefined>}
 */
async function stillName(names) {
  const fragment = location.hash.slice(1);
  // The same question as in `is_front_page` (src/app/actions/shell/visit.rs).
  if (fragment === "") return isEmbedded ? undefined : "front";
  const scenarios = names.filter((name) => name.includes("/"));
  return /^\d/.test(fragment) ? (await namesIn(fragment, scenarios))[0] : scenarios.find((name) => name === fragment);
}

/** The protocol that the address seems to ask for. After a wrong guess, the program waits for all of them. @param {string[]} names */
async function guessProtocol(names) {
  const run = location.hash.slice(1).split("?moves=").pop() ?? "";
  return /^\d/.test(run) ? (await namesIn(run, names).catch(() => []))[0] : run.split("/")[0];
}

/** Shows a still of the first figure (tools/xtask/site/figures.mjs) where the program will draw it. */
async function showStill() {
  const room = element("boot-still");
  const name = await stillName(room.dataset.stills?.split(" ") ?? []);
  // A page that is kept for visits without a network starts at once, and the stills are not kept.
  if (!name || !room.dataset.sizes || navigator.serviceWorker?.controller) return;
  boot.dataset.still = isEmbedded ? "embedded" : name === "front" ? name : "run";
  addEventListener("hashchange", () => delete boot.dataset.still);
  // The figure is laid out for its room, so there are stills of several sizes.
  /** @param {string} size */
  const misfit = (size) => {
    const [width, height] = size.split("x").map(Number);
    return Math.abs(Math.log(width / room.clientWidth)) + Math.abs(Math.log(height / room.clientHeight));
  };
  const [size] = room.dataset.sizes.split(" ").sort((one, other) => misfit(one) - misfit(other));
  // A release under a path of its own has its stills at the top of the site (tools/xtask/src/publish.rs).
  const site = document.querySelector("meta[name=netsplit-release]")?.getAttribute("data-site") ?? "";
  const response = await fetch(new URL(`${site}read/${chinese ? "zh/" : ""}stills/${name}-${size}.svg`, document.baseURI));
  if (!response.ok) return;
  const still = new DOMParser().parseFromString(await response.text(), "image/svg+xml").documentElement;
  element("boot-about").textContent = still.querySelector("desc")?.textContent || element("boot-about").textContent;
  room.append(still);
}

let stallTimer = 0;
/** Notes that loading has advanced. */
function advanced() {
  show("loading");
  clearTimeout(stallTimer);
  stallTimer = setTimeout(() => show("slow"), STALL_MS);
}

/** Reports the first failure. @param {keyof typeof TEXTS} reason @param {unknown} [error] */
function fail(reason, error) {
  if (boot.dataset.state === "failed") return;
  show("failed");
  // A frame without an origin of its own gets files only from hosts that allow every origin.
  const sandboxed = self.origin === "null" && self !== top && ["program", "scenarios"].includes(reason);
  element("boot-reason").textContent = text(sandboxed ? "sandbox" : reason);
  for (const id of ["boot-advice", "boot-browsers"]) element(id).hidden = sandboxed;
  element("boot-detail").textContent = error instanceof Error ? error.message : String(error ?? "");
  element("boot-link").setAttribute("href", location.href);
}

/** Shows how many bytes of the program have arrived. @param {number} bytes */
function showProgress(bytes) {
  // Content-Length is the compressed size, but the stream yields uncompressed bytes.
  const total = Number(loader?.dataset.wasmBytes);
  if (!(total > 0)) return;
  bar.max = total;
  bar.value = bytes;
  element("boot-percent").textContent = `${Math.floor(100 * bar.position)} %`;
  if (bytes >= total) element("boot-state").textContent = text("starting");
}

/** Reads a copy of the response to count its bytes. @param {Response} copy @param {(bytes: number) => void} [report] */
async function count(copy, report) {
  const reader = copy.body?.getReader();
  for (let bytes = 0; reader; ) {
    const { done, value } = await reader.read();
    if (done) return;
    bytes += value.length;
    advanced();
    report?.(bytes);
  }
}

/** Starts a download. @param {URL} url @param {(bytes: number) => void} [report] Gets the number of bytes so far. */
async function download(url, report) {
  // No options: the request must equal that of the preload link, or the browser downloads the file twice.
  const response = await fetch(url);
  if (!response.ok) throw new Error(`HTTP ${response.status}: ${url}`);
  count(response.clone(), report).catch(() => {}); // The reader of the original gets the same error.
  return response;
}

/**
 * Compiles a module while it downloads, unless the server's content type forbids that.
 * @param {URL} url @param {(bytes: number) => void} report
 */
async function compile(url, report) {
  const response = await download(url, report);
  if (response.headers.get("content-type") === "application/wasm") return WebAssembly.compileStreaming(response);
  return WebAssembly.compile(await response.arrayBuffer());
}

/** Puts the scenarios into a data block, where the program reads them (src/app/actions/shell/visit.rs). */
async function loadScenarios() {
  const textContent = await (await download(at("scenarios"))).text();
  document.body.append(Object.assign(document.createElement("script"), { type: "text/plain", id: "scenario-texts", textContent }));
}

/** Reports that the program has not started. @param {unknown} error @returns {never} */
function failToStart(error) {
  const arrived = [WebAssembly.CompileError, WebAssembly.LinkError, WebAssembly.RuntimeError].some((kind) => error instanceof kind);
  fail(arrived ? "unusable" : "program", error);
  throw error; // The console keeps the stack.
}

/**
 * Downloads the part of the address's protocol, and lets the program load the others (src/app/browser/parts.rs).
 * @returns {Promise<typeof import("./parts.js")>}
 */
async function offerParts() {
  document.documentElement.dataset.loading = "";
  /** @type {typeof import("./parts.js")} */
  const parts = await import(at("parts").href);
  /** @type {import("./parts.js").Compile} */
  const compilePart = (file, report) => compile(new URL(file, at("parts")), report);
  const ofProtocol = parts.partsOf(await guessProtocol(parts.PROTOCOLS));
  await parts.download(ofProtocol, compilePart);
  /** @param {"protocol" | "rest" | "encoder"} what */
  const load = async (what) => {
    if (what === "protocol") return parts.load(ofProtocol, compilePart).catch(failToStart);
    const texts = await parts.load(what === "rest" ? parts.REST : parts.ENCODER, compilePart);
    // Any earlier, the browser would download the parts twice.
    if (what === "rest") void keepOffline();
    return texts;
  };
  Object.assign(loader ?? {}, { downloads: { load, percent: parts.percent } });
  return parts;
}

async function load() {
  const scenarios = loadScenarios().catch((error) => {
    fail("scenarios", error);
    throw error;
  });
  // Drawings measure each text once, so the typeface must be there first. If it fails, the system's font serves.
  const typeface = document.fonts.load('1em "Inter Latin"').catch(() => {});
  const offered = loader?.dataset.parts ? offerParts() : undefined;
  const [program, module, parts] = await Promise.all([import(at("js").href), compile(at("wasm"), showProgress), offered, scenarios, typeface]);
  const exports = await program.default({ module_or_path: module });
  if (parts) parts.connect(exports);
  else await keepOffline();
}

/** Has the browser keep the page for visits without a network. */
async function keepOffline() {
  try {
    await navigator.serviceWorker?.register(new URL("offline.js", document.baseURI));
  } catch {
    // Browsers may refuse, as in private windows and sandboxed frames: the page works all the same.
  }
}

applyPreferences();
warnOfOldBrowser();
element("boot-retry").addEventListener("click", () => location.reload());
if (typeof WebAssembly === "undefined") {
  fail("noWasm");
} else {
  advanced();
  showStill().catch(() => {}); // The page starts without it, too.
  load().catch(failToStart);
}
