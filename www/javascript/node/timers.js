// Timers. Times are milliseconds on the monotonic clock. Each look at it takes simulated time, so one more would change stored runs.

const { expect } = require("./errors.js");

/** By their times, and of equal ones the older first. @type {Timer[]} */
const armed = [];
/** Those that were turned into their numbers, as keys of a map are. @type {Map<number, Timer>} */
const numbered = new Map();
let count = 0;
/** The one whose callback runs. @type {Timer | undefined} */
let firing;

class Timer {
  at = 0;
  number = ++count;
  /** Node.js does not document it, but nodes ask it whether a timer is over. */
  _destroyed = false;
  #isCleared = false;
  #hasRef = true;

  /** @param {Function} callback @param {number} delay @param {unknown[]} args @param {boolean} repeats */
  constructor(callback, delay, args, repeats) {
    if (typeof callback !== "function") expect(callback, "function", "callback");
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
    const { at } = this;
    firing = this;
    this.callback(...this.args);
    firing = undefined;
    // The callback may have refreshed it.
    if (this.repeats || this.at !== at) return;
    this._destroyed = true;
    numbered.delete(this.number);
  }
  #disarm() {
    const place = armed.indexOf(this);
    if (place >= 0) armed.splice(place, 1);
  }
  refresh() {
    if (this.#isCleared) return this;
    this._destroyed = false;
    this.#disarm();
    this.#arm();
    return this;
  }
  close() {
    this._destroyed = this.#isCleared = true;
    this.#disarm();
    return this;
  }
  hasRef() {
    return this.#hasRef;
  }
  ref() {
    this.#hasRef = true;
    return this;
  }
  unref() {
    this.#hasRef = false;
    return this;
  }
  /** In Node.js, a timeout that waits is part of a circular list. A field for that would change what stored runs print. */
  toJSON() {
    if (this.delay === 0 || this._destroyed || this === firing) return this;
    const fields = { ...this };
    return Object.assign(fields, { _idleNext: fields });
  }
  [Symbol.dispose]() {
    this.close();
  }
  [Symbol.toPrimitive]() {
    numbered.set(this.number, this);
    return this.number;
  }
}

/** As in Node.js, a delay is whole, and one that is none or too long is 1. @param {any} delay */
function usable(delay) {
  if (delay >= 1 && delay < 2 ** 31) return Math.trunc(delay);
  if (delay > 1) require("./process.js").emitWarning(`A delay of ${delay} ms is too long, so it is 1 ms.`, "TimeoutOverflowWarning");
  return 1;
}

module.exports = {
  /** @type {(callback: Function, delay?: number, ...args: unknown[]) => Timer} */
  setTimeout: (callback, delay, ...args) => new Timer(callback, usable(delay), args, false),
  /** @type {(callback: Function, delay?: number, ...args: unknown[]) => Timer} */
  setInterval: (callback, delay, ...args) => new Timer(callback, usable(delay), args, true),
  /** @type {(callback: Function, ...args: unknown[]) => Timer} */
  setImmediate: (callback, ...args) => new Timer(callback, 0, args, false),
  /** @param {unknown} timer A timer, or its number. */
  clearTimeout(timer) {
    const found = timer instanceof Timer ? timer : numbered.get(Number(timer));
    if (found?.delay) found.close();
  },
  /** @param {unknown} timer */
  clearImmediate(timer) {
    if (timer instanceof Timer && timer.delay === 0) timer.close();
  },
  armed,
  untilNext: () => (armed.length > 0 ? Math.max(0, armed[0].at - performance.now()) : Infinity),
  /** Fires those that are due, each in a turn of its own. @param {(callback: () => void) => void} turn */
  runDue(turn) {
    const now = armed.length > 0 ? performance.now() : 0;
    while (armed[0]?.at <= now) turn(() => armed.shift()?.fire());
  },
};
