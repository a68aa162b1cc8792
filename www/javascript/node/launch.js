// What the node is started with. start.js fills it in before any other file is loaded.

module.exports = {
  /** A stored run keeps the behaviour of its revision, refusals included, because its hash depends on that. */
  revision: 1,
  /** @type {[string, string][]} */
  env: [],
  /** @type {string[]} */
  args: [],
};
