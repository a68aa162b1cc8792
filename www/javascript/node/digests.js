// MD5 (RFC 1321), SHA-1, SHA-256 and SHA-512 (FIPS 180-4). Each takes bytes and returns bytes. The letters are the standards'.

const PRIMES = [2];
for (let number = 3; PRIMES.length < 80; number += 2) if (PRIMES.every((prime) => number % prime)) PRIMES.push(number);

const START = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0];
const SHIFTS = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21];
const SINES = Int32Array.from({ length: 64 }, (_, nth) => Math.abs(Math.sin(nth + 1)) * 2 ** 32);

/** The first 64 bits of a root's fraction. A step of Newton's method adds those that a float lacks. @param {number} prime @param {bigint} degree */
function fraction(prime, degree) {
  const near = BigInt(prime ** (1 / Number(degree)) * 2 ** 64);
  return ((degree - 1n) * near + (BigInt(prime) << (64n * degree)) / near ** (degree - 1n)) / degree;
}
const SQUARE_ROOTS = BigUint64Array.from(PRIMES.slice(0, 8), (prime) => fraction(prime, 2n));
const CUBE_ROOTS = BigUint64Array.from(PRIMES, (prime) => fraction(prime, 3n));
const [SQUARE_ROOTS_32, CUBE_ROOTS_32] = [SQUARE_ROOTS, CUBE_ROOTS].map((roots) => Int32Array.from(roots, (it) => Number(it >> 32n)));

/** @type {(word: number, bits: number) => number} */
const left = (word, bits) => (word << bits) | (word >>> -bits);
/** The caller drops the bits beyond 64. @type {(word: bigint, bits: bigint) => bigint} */
const right = (word, bits) => (word >> bits) | (word << (64n - bits));

/** Pads a message, and adds what `compress` makes of each block to the state, whose words have the size of the block's. */
function digest(bytes, state, compress, isLittleEndian = false) {
  const size = state.BYTES_PER_ELEMENT;
  const type = size === 4 ? "Int32" : "BigUint64";
  const padded = new Uint8Array(16 * size * Math.ceil((bytes.length + 1 + 2 * size) / (16 * size)));
  const view = /** @type {any} */ (new DataView(padded.buffer));
  padded.set(bytes);
  padded[bytes.length] = 0x80;
  view.setBigUint64(padded.length - 8, BigInt(8 * bytes.length), isLittleEndian);
  const words = new state.constructor(80);
  const get = view[`get${type}`].bind(view);
  for (let at = 0; at < padded.length; ) {
    for (let nth = 0; nth < 16; nth++, at += size) words[nth] = get(at, isLittleEndian);
    compress(words, ...state).forEach((word, nth) => (state[nth] += word));
  }
  state.forEach((word, nth) => view[`set${type}`](size * nth, word, isLittleEndian));
  return padded.slice(0, state.byteLength);
}

function md5(w, a, b, c, d) {
  for (let t = 0; t < 64; t++) {
    let sum = a + SINES[t];
    if (t < 16) sum += ((b & c) | (~b & d)) + w[t];
    else if (t < 32) sum += ((d & b) | (~d & c)) + w[(5 * t + 1) & 15];
    else if (t < 48) sum += (b ^ c ^ d) + w[(3 * t + 5) & 15];
    else sum += (c ^ (b | ~d)) + w[(7 * t) & 15];
    a = d; d = c; c = b;
    b = (b + left(sum | 0, SHIFTS[4 * (t >> 4) + (t & 3)])) | 0;
  }
  return [a, b, c, d];
}

function sha1(w, a, b, c, d, e) {
  for (let t = 0; t < 80; t++) {
    if (t >= 16) w[t] = left(w[t - 3] ^ w[t - 8] ^ w[t - 14] ^ w[t - 16], 1);
    let sum = left(a, 5) + e + w[t];
    if (t < 20) sum += ((b & c) | (~b & d)) + 0x5a827999;
    else if (t < 40) sum += (b ^ c ^ d) + 0x6ed9eba1;
    else if (t < 60) sum += ((b & c) | (b & d) | (c & d)) + 0x8f1bbcdc;
    else sum += (b ^ c ^ d) + 0xca62c1d6;
    e = d; d = c; c = left(b, 30); b = a; a = sum | 0;
  }
  return [a, b, c, d, e];
}

function sha256(w, a, b, c, d, e, f, g, h) {
  for (let t = 16; t < 64; t++) {
    const x = w[t - 15];
    const y = w[t - 2];
    w[t] = w[t - 16] + (left(x, 25) ^ left(x, 14) ^ (x >>> 3)) + w[t - 7] + (left(y, 15) ^ left(y, 13) ^ (y >>> 10));
  }
  for (let t = 0; t < 64; t++) {
    const t1 = h + (left(e, 26) ^ left(e, 21) ^ left(e, 7)) + ((e & f) ^ (~e & g)) + CUBE_ROOTS_32[t] + w[t];
    const t2 = (left(a, 30) ^ left(a, 19) ^ left(a, 10)) + ((a & b) ^ (a & c) ^ (b & c));
    h = g; g = f; f = e; e = (d + t1) | 0;
    d = c; c = b; b = a; a = (t1 + t2) | 0;
  }
  return [a, b, c, d, e, f, g, h];
}

/** @type {(w: BigUint64Array, ...state: bigint[]) => bigint[]} */
function sha512(w, a, b, c, d, e, f, g, h) {
  for (let t = 16; t < 80; t++) {
    const x = w[t - 15];
    const y = w[t - 2];
    w[t] = w[t - 16] + (right(x, 1n) ^ right(x, 8n) ^ (x >> 7n)) + w[t - 7] + (right(y, 19n) ^ right(y, 61n) ^ (y >> 6n));
  }
  for (let t = 0; t < 80; t++) {
    const t1 = h + (right(e, 14n) ^ right(e, 18n) ^ right(e, 41n)) + ((e & f) ^ (~e & g)) + CUBE_ROOTS[t] + w[t];
    const t2 = (right(a, 28n) ^ right(a, 34n) ^ right(a, 39n)) + ((a & b) ^ (a & c) ^ (b & c));
    h = g; g = f; f = e; e = (d + t1) & 0xffff_ffff_ffff_ffffn;
    d = c; c = b; b = a; a = (t1 + t2) & 0xffff_ffff_ffff_ffffn;
  }
  return [a, b, c, d, e, f, g, h];
}

module.exports = {
  md5: (bytes) => digest(bytes, new Int32Array(START.slice(0, 4)), md5, true),
  sha1: (bytes) => digest(bytes, new Int32Array(START), sha1),
  sha256: (bytes) => digest(bytes, SQUARE_ROOTS_32.slice(), sha256),
  sha512: (bytes) => digest(bytes, SQUARE_ROOTS.slice(), sha512),
};
