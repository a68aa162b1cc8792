// Finds a syntax error in JavaScript before it runs, so that half a line does not replace the run.

import { parse } from "acorn";

/** A larger file is a bundle, and too slow to parse at each keystroke. */
const LONGEST = 200_000;

/**
 * Nothing if the text is an ES module or CommonJS. Otherwise the error of the one that has come further.
 * @param {string} text @returns {[position: number, message: string] | undefined}
 */
export function syntaxError(text) {
  if (text.length > LONGEST) return undefined;
  /** @type {[number, string]} */
  let furthest = [-1, ""];
  for (const sourceType of /** @type {const} */ (["module", "commonjs"])) {
    try {
      parse(text, { ecmaVersion: "latest", sourceType });
      return undefined;
    } catch (/** @type {any} */ error) {
      if (error.pos > furthest[0]) furthest = [error.pos, error.message.replace(/ \(\d+:\d+\)$/, "")];
    }
  }
  return furthest[0] < 0 ? undefined : furthest;
}
