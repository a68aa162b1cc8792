// The sort of stored runs of revision 1. Later ones have sort.js.
//
// Sorts nearly as V8 does. Engines differ only if a comparison contradicts itself, as `a > b` and `a < b ? -1 : 0` do. V8 asks only
// whether the result for a later item and an earlier one is negative.

/** V8 merges arrays of this length, and sorts shorter ones by insertion. */
const MERGED = 64;

/** @typedef {(first: any, second: any) => number} Compare */

/** Keeps or reverses the items at the beginning that are in order, and inserts the others. @param {unknown[]} items @param {Compare} compare */
function insert(items, compare) {
  const falls = +compare(items[1], items[0]) < 0;
  let sorted = 2;
  while (sorted < items.length && compare(items[sorted], items[sorted - 1]) < 0 === falls) sorted++;
  if (falls) items.splice(0, sorted, ...items.slice(0, sorted).reverse());
  for (; sorted < items.length; sorted++) {
    const item = items[sorted];
    let low = 0;
    for (let high = sorted; low < high; ) {
      const middle = (low + high) >> 1;
      if (compare(item, items[middle]) < 0) high = middle;
      else low = middle + 1;
    }
    items.copyWithin(low + 1, low, sorted)[low] = item;
  }
  return items;
}

/** @param {unknown[]} items @param {Compare} compare @param {Function} sort QuickJS's. */
module.exports = (items, compare, sort) => {
  if (items.length < 2 || items.includes(undefined)) return sort.call(items, compare);
  items.fill(items[0], 0, 1); // Throws if the array is frozen.
  if (items.length < MERGED) return insert(items, compare);
  const [first, last] = [items[0], items.at(-1)];
  if (compare(first, last) * compare(last, first) < 0 && compare(first, first) === 0) return sort.call(items, compare);
  const given = [...items];
  const order = (later, earlier) => (compare(given[later], given[earlier]) < 0 ? -1 : 1);
  sort.call([...given.keys()], (one, other) => (one > other ? order(one, other) : -order(other, one))).forEach((from, to) => (items[to] = given[from]));
  return items;
};
