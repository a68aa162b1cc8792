// The merges of Timsort (sort.js), which only long arrays need.

/** A merge goes on galloping while that skips so many items. */
const GALLOP = 7;

/**
 * Counts the items from `start` that pass a test, by doubling steps and then by bisection. In a reversed run, that rounds down.
 * @param {unknown[]} run @param {number} start @param {boolean} isReversed @param {(item: unknown) => boolean} passes
 */
function gallop(run, start, isReversed, passes) {
  let low = 0;
  let high = 0;
  for (; start + high < run.length && passes(run[start + high]); high = 2 * high + 1) low = high + 1;
  high = Math.min(high, run.length - start);
  while (low < high) {
    const middle = (low + high - (isReversed ? 1 : 0)) >> 1;
    if (passes(run[start + middle])) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The sorted runs that wait to be merged. */
module.exports = class Runs {
  /** @type {unknown[][]} */
  #stack = [];
  /** A merge begins to gallop when one run has won so many times in a row. */
  #threshold = GALLOP;
  #compare;

  /** @param {(first: any, second: any) => number} compare */
  constructor(compare) {
    this.#compare = compare;
  }
  /** Keeps each run longer than the next two together. @param {unknown[]} run */
  push(run) {
    this.#stack.push(run);
    const length = (/** @type {number} */ place) => this.#stack.at(place)?.length ?? Infinity;
    while (this.#stack.length > 1) {
      const isBalanced = length(-2) > length(-1) && length(-3) > length(-2) + length(-1);
      if (isBalanced && (this.#stack.length < 4 || length(-4) > length(-3) + length(-2))) return;
      this.#mergeTop();
    }
  }
  merged() {
    while (this.#stack.length > 1) this.#mergeTop();
    return this.#stack[0];
  }
  /** Merges the last run but one with its shorter neighbour. */
  #mergeTop() {
    const stack = this.#stack;
    const place = stack.length - (stack[stack.length - 3]?.length < stack[stack.length - 1].length ? 3 : 2);
    stack.splice(place, 2, this.#merge(stack[place], stack[place + 1]));
  }
  /** @param {unknown[]} left @param {unknown[]} right */
  #merge(left, right) {
    const compare = this.#compare;
    const head = left.splice(0, gallop(left, 0, false, (it) => !(compare(right[0], it) < 0)));
    if (left.length === 0) return head.concat(right);
    const tail = right.splice(right.length - gallop(right.toReversed(), 0, true, (it) => !(compare(it, left.at(-1)) < 0)));
    if (right.length === 0) return head.concat(left, tail);
    if (left.length <= right.length) return head.concat(this.#interleave(left, right, false), tail);
    return head.concat(this.#interleave(right.reverse(), left.reverse(), true).reverse(), tail);
  }
  /** The result begins with an item of `long`, and ends with one of `short`. @param {unknown[]} short @param {unknown[]} long @param {boolean} isReversed */
  #interleave(short, long, isReversed) {
    const compare = this.#compare;
    const merged = [long[0]];
    const last = short.length - 1;
    let inShort = 0;
    let inLong = 1;
    const goesOn = () => inShort < last && inLong < long.length;
    const longWins = (ofLong, ofShort) => (isReversed ? compare(ofShort, ofLong) : compare(ofLong, ofShort)) < 0;
    const gallopShort = () => {
      const count = gallop(short, inShort, isReversed, (it) => !longWins(long[inLong], it));
      for (let nth = 0; nth < count; nth++) merged.push(short[inShort++]);
      if (goesOn()) merged.push(long[inLong++]);
      return count;
    };
    const gallopLong = () => {
      const count = gallop(long, inLong, isReversed, (it) => longWins(it, short[inShort]));
      for (let nth = 0; nth < count; nth++) merged.push(long[inLong++]);
      if (goesOn()) merged.push(short[inShort++]);
      return count;
    };
    const [first, second] = isReversed ? [gallopLong, gallopShort] : [gallopShort, gallopLong];
    while (goesOn()) {
      // Most of the time is spent here, so it calls nothing but `compare`.
      for (let shortStreak = 0, longStreak = 0, at = merged.length, most = this.#threshold; ; ) {
        if ((isReversed ? compare(short[inShort], long[inLong]) : compare(long[inLong], short[inShort])) < 0) {
          merged[at++] = long[inLong++];
          shortStreak = 0;
          if (++longStreak >= most || inLong === long.length) break;
        } else {
          merged[at++] = short[inShort++];
          longStreak = 0;
          if (++shortStreak >= most || inShort === last) break;
        }
      }
      if (goesOn()) this.#threshold++;
      for (let skipped = GALLOP; skipped >= GALLOP && goesOn(); ) {
        this.#threshold = Math.max(1, this.#threshold - 1);
        skipped = Math.max(first(), goesOn() ? second() : 0);
      }
      if (goesOn()) this.#threshold++;
    }
    return merged.concat(long.slice(inLong), short.slice(inShort));
  }
};
