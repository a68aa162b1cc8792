// Sets up the globals, runs the node's main file, and then the event loop.

const system = require("./system.js");
const { process, hasTicks, runTicks } = require("./process.js");
const timers = require("./timers.js");
const { importer, run } = require("./modules.js");

/** The reasons of rejected promises that nothing handles yet. @type {Map<unknown, unknown>} */
const rejections = new Map();

/** Calls the node's code, and then all that has become ready by it. @param {() => void} callback */
function turn(callback) {
  for (let next = callback; ; next = () => {}) {
    try {
      next();
      do {
        runTicks();
        system.runJobs();
      } while (hasTicks());
      if (rejections.size > 0) for (const [promise, reason] of rejections) {
        rejections.delete(promise);
        if (!process.emit("unhandledRejection", reason, promise)) throw reason;
      }
      return;
    } catch (error) {
      if (!process.emit("uncaughtException", error)) fail(error);
    }
  }
}

/** Ends the node. `reasons.rs` finds the exception by its first word. @param {unknown} error */
function fail(error) {
  system.write(2, `Uncaught ${require("./inspect.js").inspect(error)}\n`);
  system.exit(1);
}

/** @param {{ main: string, files: Record<string, string> }} program */
module.exports = (program) => {
  try {
    require("./globals.js");
    process.argv.push(program.main);
    system.listen({
      rejected: (/** @type {unknown} */ promise, /** @type {unknown} */ reason) => rejections.set(promise, reason),
      handled: (/** @type {unknown} */ promise) => rejections.delete(promise),
      ...importer,
    });
    turn(() => run(program));
    for (let isFlowing; (isFlowing = process.stdin.isFlowing()) || timers.untilNext() < Infinity; ) {
      const length = system.wait(isFlowing, timers.untilNext());
      if (length > 0) turn(() => process.stdin.receive(length));
      timers.runDue(turn);
    }
  } catch (error) {
    fail(error); // A listener for uncaught exceptions has thrown one.
  }
  process.exit();
};
