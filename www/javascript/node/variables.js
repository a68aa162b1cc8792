// Writes a node's variables as JSON for trace.js. It leaves out what would run the node's code: getters, `toJSON` and proxies.

const system = require("./system.js");

/** The characters for one variable, and for all that are read in one life of a node. */
const LONGEST = 100_000;
const BUDGET = 10_000_000;
const DEEPEST = 32;
const TOO_LARGE = '"(too large to show)"';

const { keys, getPrototypeOf } = Object;
const { stringify } = JSON;
const getter = Reflect.get(Object.prototype, "__lookupGetter__");

let spent = 0;
/** The end of the current variable's room. */
let limit = 0;
/** Whether `JSON.stringify` would notice every change of the current variable. */
let isPlain = true;
/** The plain variables, as they were last written. @type {Map<string, string | undefined>} */
const plain = new Map();
/** The objects around the one that is being written. @type {object[]} */
const ancestors = [];

/** Whether an object is of a class of Node.js, such as a timer or a stream. @param {object} value */
function isBuiltIn(value) {
  const prototype = getPrototypeOf(value);
  if (prototype === Object.prototype || !prototype || !system.className(prototype)) return false;
  return Boolean(Object.getOwnPropertyDescriptor(prototype, "constructor")?.value?.fileName?.startsWith("node:"));
}

/** Nothing for what is no data. JSON lacks `NaN` and the like, so these are texts. @returns {string | undefined} */
function json(value) {
  if (spent > limit) return undefined;
  let text;
  if (typeof value === "string") text = stringify(value.toWellFormed());
  else if (typeof value === "boolean" || Number.isFinite(value)) text = `${value}`;
  else if (typeof value === "object" && value) return ofObject(value);
  else {
    isPlain = false;
    if (typeof value === "function") return undefined;
    text = value === undefined || value === null ? "null" : stringify(String(value));
  }
  spent += text.length + 1;
  return text;
}

/** @param {any} value */
function ofObject(value) {
  if (ancestors.length >= DEEPEST || ancestors.includes(value)) return (isPlain = false), '"(circular)"';
  const kind = system.className(value);
  isPlain &&= kind === "Array" || (kind === "Object" && getPrototypeOf(value) === Object.prototype);
  spent += 2;
  ancestors.push(value);
  let text;
  if (kind === "Array") text = list(value);
  else if (kind === "Set") text = list(Set.prototype.values.call(value));
  else if (kind === "Map") text = table(Map.prototype.entries.call(value));
  else if (kind === "Date") text = json(Date.prototype.getTime.call(value));
  else if (ArrayBuffer.isView(value) && kind !== "DataView") text = list(/** @type {any} */ (value));
  else if (kind === "Object" && !isBuiltIn(value)) text = record(value);
  ancestors.pop();
  return text;
}

/** @param {Iterable<unknown>} items */
function list(items) {
  const parts = [];
  for (const item of items) {
    if (spent > limit) break;
    parts.push(json(item) ?? "null");
  }
  return `[${parts}]`;
}

/** @param {Iterable<[unknown, unknown]>} entries */
function table(entries) {
  const parts = [];
  for (const [key, value] of entries) {
    if (spent > limit) break;
    parts.push(`${json(typeof key === "string" ? key : (json(key) ?? ""))}:${json(value) ?? "null"}`);
  }
  return `{${parts}}`;
}

/** @param {Record<string, unknown>} object */
function record(object) {
  let text = "";
  const names = keys(object);
  for (let nth = 0; nth < names.length && spent <= limit; nth++) {
    const name = names[nth];
    const isData = !getter.call(object, name);
    isPlain &&= isData;
    const value = isData && object[name] !== undefined && json(object[name]);
    if (value) text += `,${json(name)}:${value}`;
  }
  return `{${text.slice(1)}}`;
}

/** @param {string} text */
function isSame(value, text) {
  spent += text.length / 6;
  try {
    return stringify(value) === text;
  } catch {
    return false;
  }
}

/**
 * The value of each variable. One that holds no data, or is not declared yet, has none. Nothing once the budget is spent.
 * @param {[name: string, get: () => unknown][]} getters @returns {[name: string, json: string | undefined][] | undefined}
 */
module.exports = (getters) => {
  if (spent > BUDGET) return undefined;
  return getters.map(([name, get]) => {
    limit = spent + LONGEST;
    ancestors.length = 0;
    isPlain = true;
    try {
      const [value, last] = [get(), plain.get(name)];
      // Most events leave a log as it was, and the built-in function finds that out six times as fast.
      if (last && typeof value === "object" && isSame(value, last)) return [name, last];
      const text = json(value);
      plain.set(name, isPlain && spent <= limit ? text : undefined);
      return [name, spent > limit ? TOO_LARGE : text];
    } catch {
      return [name, undefined];
    }
  });
};
