// Lets WebAssembly wait for a promise, in browsers that have JavaScript Promise Integration (JSPI). The page's program imports
// `settled` itself: it could not be suspended through a function in JavaScript.

const { Suspending, promising } = /** @type {any} */ (WebAssembly);

export const canSuspend = Suspending !== undefined;

/** @param {unknown} value */
const same = (value) => value;

/** An import that takes a promise, and returns its value. Without JSPI, it must be given the value. */
export const settled = canSuspend ? new Suspending(same) : same;

/**
 * Wraps an exported function of WebAssembly, so that it may call `settled`. Await its result.
 * @type {(exported: Function) => Function}
 */
export const suspendable = canSuspend ? promising : same;
