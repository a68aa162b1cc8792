// Tells the host that the node looks for a variable or an argument that it was not given. The sign is a `stat` that fails,
// because that changes no run's hash.

const system = require("./system.js");
const { PROBED } = require("./lacking.js");

/** @type {Set<string>} */
const told = new Set();

/** @param {string} path */
function tell(path) {
  if (!told.has(path)) system.stat(`/proc/self/${path}`);
  told.add(path);
}

module.exports = {
  /** @param {string | symbol} key One that `process.env` does not have. */
  variable(key) {
    if (typeof key === "string" && /^[a-z_][\w.-]*$/i.test(key) && !PROBED.includes(key) && !["inspect", "length"].includes(key)) tell(`env/${key}`);
  },
  /** @param {string | symbol} key One that is read from `process.argv`. */
  argument(key) {
    if (typeof key === "string" && (Number(key) > 1 || ["slice", "includes", "indexOf"].includes(key))) tell("cmdline");
  },
};
