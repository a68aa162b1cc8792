// The system's own Chromium, driven by Playwright: nothing is downloaded.

import { accessSync, constants } from "node:fs";
import { delimiter, join } from "node:path";
import { chromium } from "playwright-core";

// The headless shell comes first: a whole browser builds a window with toolbars for each test.
const NAMES = [
  "chromium-headless-shell",
  "chrome-headless-shell",
  "chromium",
  "chromium-browser",
  "google-chrome-stable",
  "google-chrome",
  "chrome",
  "chrome.exe",
];
const PLACES = [
  "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
  "/Applications/Chromium.app/Contents/MacOS/Chromium",
];

// No sandbox: tests often run as root in a container. No software GPU: it differs between machines. The rest keeps the
// browser from talking to its maker, so that a request to another host can only come from the page.
const ARGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

function isExecutable(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** Where a program is that goes by one of these names on PATH, or is in one of these places. */
export function programPath(names, places = []) {
  const onPath = (process.env.PATH ?? "").split(delimiter).flatMap((dir) => names.map((name) => join(dir, name)));
  const found = [...onPath, ...places].find(isExecutable);
  if (!found) throw new Error(`none of ${names.join(", ")} is on PATH`);
  return found;
}

/** Starts the browser, headless; `CHROME` in the environment says which one, if set. With `whole`, a headless shell comes last. */
export function launch({ whole = false } = {}) {
  const paths = whole ? NAMES.filter((name) => !name.endsWith("-shell")) : [];
  const preferred = (process.env.PATH ?? "").split(delimiter).flatMap((dir) => paths.map((name) => join(dir, name))).find(isExecutable);
  return chromium.launch({ executablePath: process.env.CHROME || preferred || programPath(NAMES, PLACES), args: ARGS });
}
