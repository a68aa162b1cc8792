// Bytes and text. The encodings are UTF-8, hexadecimal and Base64.

const system = require("./system.js");
const { refusal } = require("./lacking.js");

const hex = (/** @type {number} */ byte) => byte.toString(16).padStart(2, "0");

/** @param {string} name @returns {[(text: string) => ArrayLike<number>, (bytes: Uint8Array) => string]} */
function encoding(name) {
  if (/^(utf-?8|ascii)$/i.test(name)) return [system.encode, system.decode];
  if (name === "hex") {
    return [(text) => (text.match(/../g) ?? []).map((pair) => parseInt(pair, 16)), (bytes) => Array.from(bytes, hex).join("")];
  }
  if (name !== "base64") throw refusal(`encoding ${name}`);
  return [
    (text) => Array.from(atob(text), (letter) => letter.charCodeAt(0)),
    (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join("")),
  ];
}

class Buffer extends /** @type {new (data: any) => Uint8Array} */ (Uint8Array) {
  static from = (/** @type {any} */ data, name = "utf8") => new Buffer(typeof data === "string" ? encoding(name)[0](data) : data);
  static alloc = (/** @type {number} */ length) => new Buffer(length);
  static isBuffer = (/** @type {unknown} */ value) => value instanceof Buffer;
  static byteLength = (/** @type {unknown} */ data) => Buffer.from(data).length;

  /** @param {Uint8Array[]} parts */
  static concat(parts) {
    const all = new Buffer(parts.reduce((sum, part) => sum + part.length, 0));
    parts.reduce((at, part) => (all.set(part, at), at + part.length), 0);
    return all;
  }
  toString(name = "utf8", start = 0, end = this.length) {
    return encoding(name)[1](this.subarray(start, end));
  }
  /** A text is found by its first byte, which is enough for a line break. @param {any} wanted @param {number} [from] */
  indexOf(wanted, from) {
    if (typeof wanted === "string" && wanted.length !== 1) throw refusal("Buffer.indexOf for more than one character");
    return super.indexOf(typeof wanted === "string" ? wanted.charCodeAt(0) : wanted, from);
  }
}

class TextEncoder {
  encode(text = "") {
    return system.encode(text);
  }
}

class TextDecoder {
  decode(bytes = new Uint8Array()) {
    return system.decode(new Uint8Array(bytes));
  }
}

module.exports = { Buffer, TextEncoder, TextDecoder };
