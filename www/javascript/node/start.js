// The first file that QuickJS runs (../driver.wat). It loads the other files of this folder, which are the part of Node.js that
// a node gets, and then runs the node. A file that few nodes need is required where it is used, so that the others start sooner.

/**
 * @param {(...args: any[]) => any} host @param {string} entry The file that runs the node. @param {string} program As JSON.
 * @param {object} [launch] See launch.js.
 */
(host, entry, program, launch) => {
  const LOAD = 16;
  /** @type {Record<string, { exports: any }>} */
  const loaded = {};
  /** @param {string} name */
  const require = (name) => {
    if (!loaded[name]) host(LOAD, name)((loaded[name] = { exports: {} }), require, host);
    return loaded[name].exports;
  };
  Object.assign(require("./launch.js"), launch);
  require(entry)(JSON.parse(program));
};
