// The first code that QuickJS runs (www/javascript/driver.wat). It loads the other files of this folder, which are the part of
// Node.js that a node needs, and then runs the node. All are called `node:NAME` in a stack.

/** @param {(...args: any[]) => any} host @param {string} given JSON with our `sources`, and with the node's `program`. */
(host, given) => {
  const { sources, program } = JSON.parse(given);
  /** @type {Record<string, { exports: any }>} */
  const loaded = {};
  /** @param {string} path */
  const require = (path) => {
    const name = path.slice("./".length, -".js".length);
    if (!loaded[name]) {
      const run = host(0, `(function (module, require, host) {${sources[name]}\n})`, `node:${name}`, 0);
      run((loaded[name] = { exports: {} }), require, host);
    }
    return loaded[name].exports;
  };
  require("./main.js")(program);
};
