// `AbortController` and `AbortSignal`.

const { complete, refuseOptions, standsFor } = require("./lacking.js");
const { nextTick } = require("./ticks.js");
const timers = require("./timers.js");

/** @type {(signal: AbortSignal, reason?: unknown) => AbortSignal} */
let abort;

class AbortSignal {
  aborted = false;
  /** @type {unknown} */
  reason;
  onabort = null;
  #listeners = new Set();

  static {
    standsFor("EventTarget", this.prototype);
    abort = (signal, reason = new DOMException("This operation was aborted", "AbortError")) => {
      if (signal.aborted) return signal;
      const event = complete("Event.prototype", { type: "abort", target: Object.assign(signal, { aborted: true, reason }) });
      standsFor("Event", event);
      for (const listener of [signal.onabort, ...signal.#listeners]) {
        try {
          if (listener?.handleEvent) listener.handleEvent(event);
          else listener?.call(signal, event);
        } catch (error) {
          nextTick(() => {
            throw error;
          });
        }
      }
      return signal;
    };
  }
  static abort(reason) {
    return abort(new AbortSignal(), reason);
  }
  static timeout(delay) {
    const signal = new AbortSignal();
    timers.setTimeout(() => abort(signal, new DOMException("The operation was aborted due to timeout", "TimeoutError")), delay).unref();
    return signal;
  }
  static any(signals) {
    const signal = new AbortSignal();
    for (const other of signals) {
      if (other.aborted) return abort(signal, other.reason);
      other.addEventListener("abort", () => abort(signal, other.reason));
    }
    return signal;
  }
  throwIfAborted() {
    if (this.aborted) throw this.reason;
  }
  addEventListener(type, listener, options) {
    refuseOptions("addEventListener", options, "signal");
    if (type === "abort") this.#listeners.add(listener);
  }
  removeEventListener(type, listener) {
    if (type === "abort") this.#listeners.delete(listener);
  }
}
complete("AbortSignal.prototype", AbortSignal.prototype);

class AbortController {
  signal = new AbortSignal();

  abort(reason) {
    abort(this.signal, reason);
  }
}

module.exports = { AbortController, AbortSignal };
