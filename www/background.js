// Waits for a part that `trunk serve` builds in the background (tools/xtask/src/background.rs). Only a served site has this file.

const POLL_MS = 1000;
/** A mark is missing for some seconds while Trunk replaces the site. After so many misses in a row, the server has stopped. */
const MOST_MISSES = 15;

/** @typedef {"manual" | "example" | "interpreter"} Part */

/** "building", "ready" or "failed"; empty without an answer. @param {Part} part */
async function mark(part) {
  try {
    const response = await fetch(new URL(`../background/${part}.txt`, import.meta.url), { cache: "no-store" });
    return response.ok ? await response.text() : "";
  } catch {
    return "";
  }
}

export const pause = () => new Promise((resume) => setTimeout(resume, POLL_MS));

/**
 * Resolves with true when the part is there, and with false if it will not come. Calls `onWait` once if it has to wait.
 * @param {Part} part @param {() => void} onWait
 */
export async function built(part, onWait) {
  let isWaiting = false;
  for (let misses = 0; misses < MOST_MISSES; await pause()) {
    const state = await mark(part);
    if (state === "ready" || state === "failed") return state === "ready";
    misses = state === "building" ? 0 : misses + 1;
    if (state === "building" && !isWaiting) {
      isWaiting = true;
      onWait();
    }
  }
  return false;
}
