// `crypto.createHash`.

const digests = require("./digests.js");
const { Buffer } = require("./buffer.js");
const { bytesOf } = require("./encoding.js");
const { coded, expect } = require("./errors.js");
const { completeOnDemand, refusal, standsFor } = require("./lacking.js");

class Hash {
  #algorithm;
  /** Nothing after `digest`. @type {Uint8Array[] | undefined} */
  #parts;

  /** @param {string} algorithm @param {Uint8Array[]} parts */
  constructor(algorithm, parts) {
    this.#algorithm = algorithm;
    this.#parts = parts;
  }
  #message() {
    if (!this.#parts) throw coded(Error, "ERR_CRYPTO_HASH_FINALIZED", "Digest already called");
    return this.#parts;
  }
  update(data, encoding) {
    if (!ArrayBuffer.isView(data)) expect(data, "string", "data");
    this.#message().push(typeof data === "string" ? Buffer.from(data, encoding) : bytesOf(data).slice());
    return this;
  }
  copy() {
    return new Hash(this.#algorithm, [...this.#message()]);
  }
  digest(encoding) {
    const result = Buffer.from(digests[this.#algorithm](Buffer.concat(this.#message())).buffer);
    this.#parts = undefined;
    return Buffer.isEncoding(encoding) ? result.toString(encoding) : result;
  }
}
completeOnDemand("crypto.Hash", standsFor("crypto.Hash", Hash.prototype));

module.exports = (name) => {
  expect(name, "string", "algorithm");
  const algorithm = name.toLowerCase().replace("sha-", "sha");
  if (!Object.hasOwn(digests, algorithm)) throw refusal(`algorithm ${name} of crypto.createHash`, `Use one of ${Object.keys(digests).join(", ")}`);
  return new Hash(algorithm, []);
};
