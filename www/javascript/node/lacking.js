// Refuses by name what Node.js has, and a simulated node has not.

const system = require("./system.js");
const NAMES = require("./names.js");

/** What tools look for in an object, and do not expect to find. */
const PROBED = ["then", "default", "__esModule", "toJSON", "href"];

/** @type {Set<string>} */
const noted = new Set();

/** Prints a name once, for `lacking.rs` to put into the verdict: the node may catch the refusal. @param {string} name */
function note(name) {
  if (!noted.has(name)) system.write(2, `netsplit:lacks ${name}\n`);
  noted.add(name);
}

/** @param {string} name */
function refusal(name, advice = "Do without it, or run the node as real processes: `netsplit test` without --simulate") {
  note(name);
  return new Error(`a simulated node has no ${name}. ${advice}`);
}

/** Refuses those of some options that are switched on. @param {string} name @param {any} options @param {string[]} keys */
function refuseOptions(name, options, ...keys) {
  for (const key of keys) if (options?.[key]) throw refusal(`option ${key} of ${name}`);
}

const assign = (object, key, value) => Object.defineProperty(object, key, { value, writable: true, configurable: true });

/** A property that is computed when it is first read, unless it was set. @param {object} object @param {PropertyKey} key @param {() => unknown} load */
function lazy(object, key, load) {
  Object.defineProperty(object, key, {
    configurable: true,
    get: () => assign(object, key, load())[key],
    set(value) {
      assign(this, key, value);
    },
  });
}

const refusing = (/** @type {string} */ name) =>
  function refused() {
    throw refusal(name);
  };

/** @type {WeakMap<any, string>} */
const classNames = new WeakMap();

/** Tells `instanceof` that an object or a prototype is of a refused class. @type {<T>(name: string, object: T) => T} */
const standsFor = (name, object) => (classNames.set(object, name), object);

/** @type {(value: unknown, name: string) => boolean} */
const isInstance = (value, name) => Object(value) === value && (classNames.get(value) === name || isInstance(Object.getPrototypeOf(value), name));

/** For a class or an object, whose members are refused. @type {ProxyHandler<any>} */
const MEMBERS = {
  get(target, key) {
    if (key === Symbol.hasInstance && target.className) return (value) => isInstance(value, target.className);
    return key in target || typeof key === "symbol" || PROBED.includes(key) ? target[key] : target.refuse();
  },
};

/**
 * Gives an object the other names that it has in Node.js. Bundles copy whole modules, so a function or an object is refused only
 * when it is used. Any other value is refused when it is read.
 * @template T @param {string} owner Its name in names.js. @param {T} object @param {string[]} [names] @returns {T}
 */
function complete(owner, object, names = NAMES.owners[owner]) {
  const [functions, classes, objects, values] = names;
  const [prefix, target] = [owner === "globalThis" ? "" : `${owner}.`, /** @type {any} */ (object)];
  const missing = (/** @type {string} */ names) => (names ? names.split(" ").filter((key) => !(key in target)) : []);
  for (const key of missing(functions)) target[key] = refusing(prefix + key);
  for (const key of missing(classes)) {
    const refuse = refusing(prefix + key);
    target[key] = new Proxy(Object.assign(refuse, { refuse, className: prefix + key }), MEMBERS);
  }
  for (const key of missing(objects)) target[key] = new Proxy({ refuse: refusing(prefix + key) }, MEMBERS);
  for (const key of missing(values)) lazy(target, key, refusing(prefix + key));
  return object;
}

/**
 * The same, but only when a name is first missed, because hundreds of refusals would slow every start. It is for objects that
 * nobody copies. @template T @param {string} owner @param {T} object @returns {T}
 */
function completeOnDemand(owner, object) {
  const parent = Object.getPrototypeOf(object);
  const completed = () => complete(owner, Object.setPrototypeOf(object, parent));
  /** @type {ProxyHandler<any>} */
  const traps = {
    has: (_, key) => key in completed(),
    get(_, key, receiver) {
      // An inherited method is copied, so that its calls do not come here.
      if (typeof parent[key] === "function") return assign(object, key, parent[key])[key];
      return Reflect.get(typeof key === "symbol" || key[0] === "_" ? parent : completed(), key, receiver);
    },
  };
  return Object.setPrototypeOf(object, new Proxy(Object.create(parent), traps));
}

module.exports = { PROBED, complete, completeOnDemand, lazy, note, refusal, refuseOptions, standsFor };
