// `node:events`.

/** @typedef {((...args: any[]) => unknown) & { listener?: Function }} Listener */

class EventEmitter {
  static EventEmitter = EventEmitter;

  /** @param {EventEmitter} emitter @param {string} name */
  static once = (emitter, name) => new Promise((resolve) => emitter.once(name, (...args) => resolve(args)));

  /** A list is replaced and never changed, so that a listener may remove another. @type {Map<unknown, Listener[]>} */
  #listeners = new Map();

  /** @param {unknown} name */
  listeners(name) {
    return this.#listeners.get(name) ?? [];
  }
  /** @param {unknown} name */
  listenerCount(name) {
    return this.listeners(name).length;
  }
  /** @param {unknown} name @param {Listener} listener */
  on(name, listener) {
    this.#listeners.set(name, [...this.listeners(name), listener]);
    return this;
  }
  /** @param {unknown} name @param {Listener} listener */
  addListener(name, listener) {
    return this.on(name, listener);
  }
  /** @param {unknown} name @param {Listener} listener */
  once(name, listener) {
    /** @type {Listener} */
    const first = (...args) => listener.apply(this.off(name, first), args);
    return this.on(name, Object.assign(first, { listener }));
  }
  /** @param {unknown} name @param {Listener} listener */
  off(name, listener) {
    const all = [...this.listeners(name)];
    const place = all.map((it) => it === listener || it.listener === listener).lastIndexOf(true);
    if (place >= 0) all.splice(place, 1);
    if (all.length > 0) this.#listeners.set(name, all);
    else this.#listeners.delete(name);
    return this;
  }
  /** @param {unknown} name @param {Listener} listener */
  removeListener(name, listener) {
    return this.off(name, listener);
  }
  /** @param {unknown} [name] */
  removeAllListeners(name) {
    if (name === undefined) this.#listeners.clear();
    else this.#listeners.delete(name);
    return this;
  }
  setMaxListeners() {
    return this;
  }
  /** @param {unknown} name @param {unknown[]} args */
  emit(name, ...args) {
    const all = this.listeners(name);
    if (name === "error" && all.length === 0) throw args[0];
    for (const listener of all) listener.apply(this, args);
    return all.length > 0;
  }
}

module.exports = EventEmitter;
