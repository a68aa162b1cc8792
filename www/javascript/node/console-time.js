// The timers of a console.

const process = require("./process.js");

/** @param {number} milliseconds */
function duration(milliseconds) {
  if (milliseconds < 1000) return `${Number(milliseconds.toFixed(3))}ms`;
  if (milliseconds < 60_000) return `${(milliseconds / 1000).toFixed(3)}s`;
  const seconds = ((milliseconds % 60_000) / 1000).toFixed(3).padStart(6, "0");
  const minutes = Math.floor(milliseconds / 60_000);
  if (minutes < 60) return `${minutes}:${seconds} (m:ss.mmm)`;
  return `${Math.floor(minutes / 60)}:${`${minutes % 60}`.padStart(2, "0")}:${seconds} (h:mm:ss.mmm)`;
}

/** @param {(...values: unknown[]) => void} log */
module.exports = (log) => {
  /** @type {Map<string, number>} */
  const starts = new Map();
  /** @param {string} method @param {string} label @param {unknown[]} values */
  function print(method, label, values) {
    const start = starts.get(label);
    if (start === undefined) return process.emitWarning(`No such label '${label}' for console.${method}()`);
    const text = `${label}: ${duration(performance.now() - start)}`;
    log(...(label.includes("%") ? ["%s", text] : [text]), ...values);
  }
  return {
    time(label = "default") {
      if (starts.has(`${label}`)) process.emitWarning(`Label '${label}' already exists for console.time()`);
      else starts.set(`${label}`, performance.now());
    },
    timeLog: (label = "default", ...values) => print("timeLog", `${label}`, values),
    timeEnd(label = "default") {
      print("timeEnd", `${label}`, []);
      starts.delete(`${label}`);
    },
  };
};
