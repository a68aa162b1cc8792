// The operations of `node:fs`, of which fs.js and fs-promises.js make the three forms.

const timers = require("./timers.js");
const { aborted } = require("./errors.js");
const files = require("./fs-files.js");

/** @type {Record<string, Function>} */
const operations = { ...files.operations };
for (const name of ["access", "fstat", "lstat", "mkdir", "mkdtemp", "readdir", "realpath", "rm", "rmdir", "stat"]) {
  operations[name] = (...args) => require("./fs-directories.js")[name](...args);
}

/**
 * Carries out an operation in a later turn, or `writeFile` in several. A read or a write also gives its buffer.
 * @param {string} name @param {any[]} args @param {(error: unknown, ...results: any[]) => void} done
 */
function later(name, args, done) {
  if (name === "read" && !ArrayBuffer.isView(args[1])) args = [args[0], args[1]?.buffer ?? require("./buffer.js").Buffer.alloc(16384), args[1]];
  const caller = new Error();
  const steps = name === "writeFile" ? files.writeInSteps(args[0], args[1], args[2]) : undefined;
  timers.setImmediate(function step() {
    let result;
    try {
      if (args.at(-1)?.signal?.aborted) throw aborted(args.at(-1).signal);
      if (!steps) result = operations[name](...args);
      else if (!steps.next().done) return void timers.setImmediate(step);
    } catch (/** @type {any} */ error) {
      steps?.return();
      error.stack = caller.stack?.replace("Error", () => String(error));
      return done(error);
    }
    done(null, ...(name === "read" || name === "write" ? [result, args[1]] : result === undefined ? [] : [result]));
  });
}

/** The same as a promise. @param {string} name @param {any[]} args @returns {Promise<any>} */
const promised = (name, args) =>
  new Promise((resolve, reject) => {
    const count = { read: "bytesRead", write: "bytesWritten" }[name];
    later(name, args, (error, result, buffer) => (error ? reject(error) : resolve(count ? { __proto__: null, [count]: result, buffer } : result)));
  });

module.exports = { operations, later, promised };
