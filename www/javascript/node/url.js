// `node:url`, and `URL`, for the addresses of files.

const path = require("./path.js");
const { coded, expect } = require("./errors.js");
const { complete, refusal } = require("./lacking.js");

class URL {
  #pathname;

  constructor(input, base) {
    const [, scheme, rest] = /^([a-z][a-z\d+.-]*:)?(.*)$/is.exec(input) ?? [];
    if (!scheme && base === undefined) throw coded(TypeError, "ERR_INVALID_URL", "Invalid URL");
    if ((scheme && scheme !== "file:") || /^\/\/[^/]|[?#\\]/.test(rest)) throw refusal("URL other than that of a file");
    const from = scheme || rest.startsWith("/") ? "/" : new URL(base).pathname;
    const whole = rest ? from.replace(/[^/]*$/, "") + rest : from;
    this.#pathname = path.join(/\/\.\.?$/.test(whole) ? `${whole}/` : whole).replace(/[^!-~]+|["<>`{}]/g, encodeURIComponent);
  }
  get protocol() {
    return "file:";
  }
  get pathname() {
    return this.#pathname;
  }
  get href() {
    return `file://${this.#pathname}`;
  }
  toString() {
    return this.href;
  }
  toJSON() {
    return this.href;
  }
}
complete("URL.prototype", URL.prototype);
for (const key of ["protocol", "pathname", "href"]) {
  Object.defineProperty(URL.prototype, key, {
    set() {
      throw refusal(`assignment to URL.prototype.${key}`);
    },
  });
}

module.exports = {
  URL: complete("URL", URL),
  fileURLToPath(url) {
    if (!(url instanceof URL)) expect(url, "string", "path");
    const { pathname } = new URL(url);
    if (/%2f/i.test(pathname)) throw coded(TypeError, "ERR_INVALID_FILE_URL_PATH", "The URL of a file cannot have an encoded /");
    return decodeURIComponent(pathname);
  },
  pathToFileURL: (file) => new URL(`file://${path.resolve(file).replace(/[%?#\\]/g, encodeURIComponent)}${file.endsWith("/") ? "/" : ""}`),
};
