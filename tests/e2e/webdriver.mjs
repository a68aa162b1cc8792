// Browsers that Playwright cannot drive as their makers ship them: Firefox by Marionette, which is what geckodriver
// speaks, and WebKitGTK, Safari's engine, by its own WebDriver. Both take the commands of the WebDriver standard
// (https://www.w3.org/TR/webdriver2/), each in its own wrapping, and both are talked to on this machine alone.

import { spawn } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { installed, programPath } from "./browser.mjs";

const START_MS = 60_000;
const WAIT_MS = 60_000;

/** Keys that have names, as the standard writes them. */
const KEYS = { ArrowLeft: "\uE012", Control: "\uE009", Escape: "\uE00C" };

/** Tries until `attempt` gives something. */
async function eventually(what, attempt, limit = START_MS) {
  for (const end = Date.now() + limit; Date.now() < end; await sleep(50)) {
    const found = await attempt();
    if (found) return found;
  }
  throw new Error(`${what}: not within ${limit / 1000} s`);
}

/** A window of a browser; `command` sends a command by its name in Marionette, `WebDriver:` left out. */
class Window {
  constructor(command, close) {
    this.command = command;
    this.close = close;
  }
  open(url) {
    return this.command("Navigate", { url });
  }
  /** What a function returns in the page. */
  evaluate(run, ...args) {
    return this.command("ExecuteScript", { script: `return (${run}).apply(null, arguments)`, args });
  }
  /** Resolves with what `look` returns in the page, once that is true. */
  waitFor(look, ...args) {
    return eventually(String(look), () => this.evaluate(look, ...args), WAIT_MS);
  }
  /** Presses keys at once, and lets them go: `press("Control", "k")`. */
  press(...names) {
    const keys = names.map((name) => KEYS[name] ?? name);
    const actions = [
      ...keys.map((value) => ({ type: "keyDown", value })),
      ...keys.reverse().map((value) => ({ type: "keyUp", value })),
    ];
    return this.command("PerformActions", { actions: [{ type: "key", id: "keyboard", actions }] });
  }
}

/** Starts a program that ends with the tests; `close` ends it. */
function start(path, args, options = {}) {
  const program = spawn(path, args, { stdio: "ignore", ...options });
  const over = new Promise((resolve) => program.once("exit", resolve).once("error", resolve));
  const close = async () => {
    program.kill();
    await over;
  };
  return { program, close };
}

// --- Firefox ---

const FIREFOX = ["firefox", "firefox-esr"];
const FIREFOX_PLACES = ["/Applications/Firefox.app/Contents/MacOS/firefox", ...installed("Mozilla Firefox/firefox.exe")];

/** Sends commands over one connection: `LENGTH:[0, number, name, arguments]`, answered by `[1, number, error, result]`. */
function marionette(port) {
  const socket = connect(port, "127.0.0.1");
  const waiting = new Map();
  let read = Buffer.alloc(0);
  const answer = ([, number, error, result]) => {
    const { resolve, reject } = waiting.get(number);
    waiting.delete(number);
    if (error) reject(new Error(`${error.error}: ${error.message}`));
    else resolve(result && "value" in result ? result.value : result);
  };
  socket.on("data", (chunk) => {
    read = Buffer.concat([read, chunk]);
    for (;;) {
      const colon = read.indexOf(":");
      const end = colon + 1 + Number(read.subarray(0, Math.max(colon, 0)));
      if (colon < 0 || read.length < end) return;
      const said = JSON.parse(read.subarray(colon + 1, end));
      read = read.subarray(end);
      if (Array.isArray(said)) answer(said); // The first thing said is a greeting.
    }
  });
  const fail = (error) => {
    waiting.forEach(({ reject }) => reject(error));
    waiting.clear();
  };
  socket.on("error", fail).on("close", () => fail(new Error("Firefox has closed the connection")));
  let sent = 0;
  return (name, args = {}) =>
    new Promise((resolve, reject) => {
      sent += 1;
      waiting.set(sent, { resolve, reject });
      const text = Buffer.from(JSON.stringify([0, sent, `WebDriver:${name}`, args]));
      socket.write(`${text.length}:${text}`);
    });
}

/** Starts Firefox, headless, with a profile of its own. */
export async function firefox() {
  const profile = await mkdtemp(join(tmpdir(), "netsplit-firefox-"));
  // Port 0: a free one, which Firefox then writes down.
  await writeFile(join(profile, "user.js"), 'user_pref("marionette.port", 0);\n');
  const args = ["--headless", "--marionette", "--no-remote", "--profile", profile, "about:blank"];
  const { close } = start(programPath(FIREFOX, FIREFOX_PLACES), args);
  const written = () => readFile(join(profile, "MarionetteActivePort"), "utf8").catch(() => "");
  const command = marionette(Number(await eventually("Firefox starts", written)));
  await command("NewSession");
  return new Window(command, async () => {
    await close();
    await rm(profile, { recursive: true, force: true, maxRetries: 5 });
  });
}

// --- WebKitGTK ---

/** How the commands are called over HTTP. */
const ADDRESSES = {
  ExecuteScript: "execute/sync",
  Navigate: "url",
  PerformActions: "actions",
  SetWindowRect: "window/rect",
};

/** A port that is free now. */
function freePort() {
  return new Promise((resolve) => {
    const server = createServer().listen(0, "127.0.0.1", () => {
      const { port } = server.address();
      server.close(() => resolve(port));
    });
  });
}

async function post(url, body) {
  const answer = await fetch(url, { method: "POST", body: JSON.stringify(body) });
  const { value } = await answer.json();
  if (!answer.ok) throw new Error(`${value.error}: ${value.message}`);
  return value;
}

/** A display that nobody sees: WebKitGTK shows its windows whatever it is told. Resolves with its name. */
async function display() {
  const server = start(programPath(["Xvfb"]), ["-displayfd", "3", "-screen", "0", "1600x1000x24"], {
    stdio: ["ignore", "ignore", "ignore", "pipe"],
  });
  const number = await new Promise((resolve, reject) => {
    server.program.stdio[3].once("data", (said) => resolve(String(said).trim()));
    server.program.once("exit", () => reject(new Error("Xvfb has not started")));
  });
  return { ...server, name: `:${number}` };
}

/** Starts WebKitGTK's own small browser. */
export async function webkit() {
  const screen = await display();
  const port = await freePort();
  const env = { ...process.env, DISPLAY: screen.name, GDK_BACKEND: "x11" };
  const driver = start(programPath(["WebKitWebDriver"]), [`--port=${port}`], { env });
  const url = `http://127.0.0.1:${port}`;
  await eventually("WebKitWebDriver starts", () => fetch(`${url}/status`).then((answer) => answer.ok, () => false));
  const { sessionId } = await post(`${url}/session`, { capabilities: {} });
  const command = (name, args) => post(`${url}/session/${sessionId}/${ADDRESSES[name]}`, args);
  return new Window(command, async () => {
    await fetch(`${url}/session/${sessionId}`, { method: "DELETE" });
    await driver.close();
    await screen.close();
  });
}
