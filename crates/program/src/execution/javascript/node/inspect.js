// Values as `console.log` prints them. Unlike in Node.js, an object always takes one line.

const DEEPEST = 2;
const MOST_ITEMS = 100;

/** An error's first line, and the calls in the node's own files. Columns are left out: `require` shifts those of the first line. @param {Error} error */
function withStack(error) {
  const calls = String(error.stack ?? "").split("\n").filter((line) => /^ +at /.test(line) && !/\((native\)|node:)/.test(line));
  return [String(error), ...calls.map((line) => line.replace(/(:\d+):\d+(\)?)$/, "$1$2"))].join("\n");
}

/** @param {any} value @param {unknown[]} outer The objects within which it lies. @returns {string} */
function show(value, outer) {
  if (typeof value === "string") return `'${JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"')}'`;
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "function") return value.name ? `[Function: ${value.name}]` : "[Function (anonymous)]";
  if (typeof value !== "object" || value === null || value instanceof RegExp) return String(value);
  if (value instanceof Error) return withStack(value);
  if (value instanceof Date) return value.toJSON() ?? "Invalid Date";
  if (outer.includes(value)) return "[Circular]";
  const kind = value.constructor?.name ?? "Object";
  if (outer.length > DEEPEST) return `[${kind}]`;
  const inner = (/** @type {unknown} */ item) => show(item, [...outer, value]);
  /** @type {<T>(items: T[], each: (item: T) => string, open: string, close: string) => string} */
  const list = (items, each, open, close) => {
    const more = items.length > MOST_ITEMS ? [`... ${items.length - MOST_ITEMS} more items`] : [];
    return items.length === 0 ? open + close : `${open} ${[...items.slice(0, MOST_ITEMS).map(each), ...more].join(", ")} ${close}`;
  };
  if (Array.isArray(value)) return list(value, inner, "[", "]");
  if (value instanceof Set) return list([...value], inner, `Set(${value.size}) {`, "}");
  if (value instanceof Map) return list([...value], ([key, item]) => `${inner(key)} => ${inner(item)}`, `Map(${value.size}) {`, "}");
  const field = (/** @type {string} */ key) => `${/^[a-z_$][\w$]*$/i.test(key) ? key : inner(key)}: ${inner(value[key])}`;
  return list(Object.keys(value), field, kind === "Object" ? "{" : `${kind} {`, "}");
}

const inspect = (/** @type {unknown} */ value) => show(value, []);
const plain = (/** @type {unknown} */ value) => (typeof value === "string" ? value : inspect(value));

/** @type {Record<string, (value: any) => unknown>} */
const PLACEHOLDERS = { s: plain, d: Number, i: parseInt, f: parseFloat, j: JSON.stringify, o: inspect, O: inspect };

/** @param {unknown[]} values */
function format(...values) {
  if (typeof values[0] === "string" && values.length > 1) {
    values[0] = values[0].replace(/%([%sdifjoO])/g, (whole, letter) => {
      if (letter === "%") return letter;
      return values.length > 1 ? String(PLACEHOLDERS[letter](values.splice(1, 1)[0])) : whole;
    });
  }
  return values.map(plain).join(" ");
}

module.exports = { format, inspect };
