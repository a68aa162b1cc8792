// Sorts with the comparisons that V8 makes, in its order, so that even a comparison that contradicts itself gives Node.js's
// result. That is Timsort, as Tim Peters describes it in CPython's listsort.txt.

/** Shorter arrays are sorted by insertion alone. */
const MERGED = 64;

/** @typedef {(first: any, second: any) => number} Compare */

/**
 * Keeps or reverses the items from `start` that are in order, and inserts others up to `least`. Returns the end of this run.
 * @param {unknown[]} items @param {Compare} compare @param {number} start @param {number} least
 */
function sortRun(items, compare, start, least) {
  let end = start + 2;
  if (end > items.length) return items.length;
  const falls = +compare(items[start + 1], items[start]) < 0;
  while (end < items.length && compare(items[end], items[end - 1]) < 0 === falls) end++;
  for (let low = start, high = end - 1; falls && low < high; low++, high--) {
    const item = items[low];
    items[low] = items[high];
    items[high] = item;
  }
  for (; end < least; end++) {
    const item = items[end];
    let low = start;
    for (let high = end; low < high; ) {
      const middle = (low + high) >> 1;
      if (compare(item, items[middle]) < 0) high = middle;
      else low = middle + 1;
    }
    items.copyWithin(low + 1, low, end)[low] = item;
  }
  return end;
}

/** @param {unknown[]} items @param {Compare} compare */
function sortLong(items, compare) {
  let shortest = items.length;
  while (shortest >= MERGED) shortest /= 2;
  const runs = new (require("./sort-merge.js"))(compare);
  for (let start = 0, end; start < items.length; start = end) {
    end = sortRun(items, compare, start, Math.min(start + Math.ceil(shortest), items.length));
    runs.push(items.slice(start, end));
  }
  return runs.merged();
}

const { filter, includes, slice } = Array.prototype;

/** It sorts a copy, because `compare` may read the array, or throw. @param {unknown[]} array @param {Compare} compare */
module.exports = (array, compare) => {
  const { length } = array;
  if (length < 2) return array;
  const hasGaps = includes.call(array, undefined);
  let items = hasGaps ? filter.call(array, (it) => it !== undefined) : slice.call(array);
  if (items.length < MERGED) sortRun(items, compare, 0, items.length);
  else items = sortLong(items, compare);
  // `undefined` comes after the other items, and holes come last.
  const filled = hasGaps ? filter.call(array, () => true).length : length;
  for (let at = 0; at < filled; at++) array[at] = items[at];
  for (let at = filled; at < length; at++) delete array[at];
  return array;
};
