// `node:assert`, always in its strict mode.

const { inspect } = require("./inspect.js");

class AssertionError extends Error {
  name = "AssertionError";
  code = "ERR_ASSERTION";
}

/** @param {any} first @param {any} second @returns {boolean} */
function isDeepStrictEqual(first, second) {
  if (Object.is(first, second)) return true;
  if (typeof first !== "object" || typeof second !== "object" || !first || !second) return false;
  if (Object.getPrototypeOf(first) !== Object.getPrototypeOf(second)) return false;
  if (first instanceof Date) return +first === +second;
  if (first instanceof Set || first instanceof Map) {
    return first.size === second.size && [...first].every((item) => [...second].some((other) => isDeepStrictEqual(item, other)));
  }
  const keys = Object.keys(first);
  return keys.length === Object.keys(second).length && keys.every((key) => key in second && isDeepStrictEqual(first[key], second[key]));
}

/** @param {unknown} holds @param {string | Error} [message] */
function ok(holds, message = "the assertion has failed") {
  if (!holds) throw message instanceof Error ? message : new AssertionError(message);
}

/** @type {(isEqual: (first: unknown, second: unknown) => boolean, wanted: boolean) => Function} */
const comparison = (isEqual, wanted) => (/** @type {unknown} */ actual, /** @type {unknown} */ expected, /** @type {any} */ message) => {
  if (isEqual(actual, expected) !== wanted) ok(false, message ?? `${inspect(actual)} is ${wanted ? "not " : ""}${inspect(expected)}`);
};

const [equal, notEqual] = [comparison(Object.is, true), comparison(Object.is, false)];
const [deepEqual, notDeepEqual] = [comparison(isDeepStrictEqual, true), comparison(isDeepStrictEqual, false)];
const assert = Object.assign(ok, {
  ...{ AssertionError, ok, strict: ok, fail: (/** @type {any} */ message) => ok(false, message) },
  ...{ equal, strictEqual: equal, notEqual, notStrictEqual: notEqual },
  ...{ deepEqual, deepStrictEqual: deepEqual, notDeepEqual, notDeepStrictEqual: notDeepEqual },
});

module.exports = { assert, isDeepStrictEqual };
