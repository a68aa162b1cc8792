// Timers. Times are milliseconds on the monotonic clock.

/** By their times, and of equal ones the older first. @type {Timer[]} */
const armed = [];
/** Those that were turned into their numbers, as keys of a map are. @type {Map<number, Timer>} */
const numbered = new Map();
let count = 0;

class Timer {
  at = 0;
  number = ++count;

  /** @param {Function} callback @param {number} delay @param {unknown[]} args @param {boolean} repeats */
  constructor(callback, delay, args, repeats) {
    if (typeof callback !== "function") throw new TypeError("a timer's callback must be a function");
    this.callback = callback;
    this.delay = delay;
    this.args = args;
    this.repeats = repeats;
    this.#arm();
  }
  #arm() {
    this.at = performance.now() + this.delay;
    if (armed.length === 0 || armed[armed.length - 1].at <= this.at) return void armed.push(this);
    let low = 0;
    for (let high = armed.length, middle = high >> 1; low < high; middle = (low + high) >> 1) {
      if (armed[middle].at <= this.at) low = middle + 1;
      else high = middle;
    }
    armed.splice(low, 0, this);
  }
  fire() {
    if (this.repeats) this.#arm();
    else numbered.delete(this.number);
    this.callback(...this.args);
  }
  refresh() {
    clear(this).#arm();
    return this;
  }
  // A node lives as long as it reads its input, so these need not do anything.
  ref() {
    return this;
  }
  unref() {
    return this;
  }
  [Symbol.toPrimitive]() {
    numbered.set(this.number, this);
    return this.number;
  }
}

/** @param {any} timer A timer, or its number. @returns {Timer} */
function clear(timer) {
  if (!(timer instanceof Timer)) timer = numbered.get(Number(timer));
  const place = armed.indexOf(timer);
  if (place >= 0) armed.splice(place, 1);
  return timer;
}

/** As in Node.js, a delay is whole, and one that is none or too long is 1. @param {any} delay */
const usable = (delay) => (delay >= 1 && delay < 2 ** 31 ? Math.trunc(delay) : 1);

module.exports = {
  /** @type {(callback: Function, delay?: number, ...args: unknown[]) => Timer} */
  setTimeout: (callback, delay, ...args) => new Timer(callback, usable(delay), args, false),
  /** @type {(callback: Function, delay?: number, ...args: unknown[]) => Timer} */
  setInterval: (callback, delay, ...args) => new Timer(callback, usable(delay), args, true),
  /** @type {(callback: Function, ...args: unknown[]) => Timer} */
  setImmediate: (callback, ...args) => new Timer(callback, 0, args, false),
  clear: (/** @type {unknown} */ timer) => void clear(timer),
  untilNext: () => (armed.length > 0 ? Math.max(0, armed[0].at - performance.now()) : Infinity),
  /** Fires those that are due, each in a turn of its own. @param {(callback: () => void) => void} turn */
  runDue(turn) {
    const now = armed.length > 0 ? performance.now() : 0;
    while (armed[0]?.at <= now) turn(() => armed.shift()?.fire());
  },
};
