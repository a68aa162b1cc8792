// The random values of `node:crypto`. They follow from the run's seed.

const system = require("./system.js");
const { Buffer } = require("./buffer.js");

const randomBytes = (/** @type {number} */ length) => system.fillRandom(Buffer.alloc(length));

module.exports = {
  randomBytes,
  getRandomValues: system.fillRandom,
  randomFillSync: system.fillRandom,
  /** @param {number} first @param {number} [second] */
  randomInt(first, second) {
    const [least, end] = second === undefined ? [0, first] : [first, second];
    return least + Math.floor(Math.random() * (end - least));
  },
  /** Version 4 of RFC 9562. */
  randomUUID() {
    const bytes = randomBytes(16);
    bytes[6] = (bytes[6] & 0x0f) | 0x40;
    bytes[8] = (bytes[8] & 0x3f) | 0x80;
    return bytes.toString("hex").replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
  },
};
