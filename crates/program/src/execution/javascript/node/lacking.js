// Refuses by name what Node.js has, and a simulated node has not.

/** @param {string} name */
const refusal = (name) =>
  new Error(`a simulated node has no ${name}. Do without it, or run the node as real processes: \`netsplit test\` without --simulate`);

/** What tools look for in a module, and do not expect to find. */
const PROBED = ["then", "default", "__esModule", "toJSON"];

/** The same object, on which every other name is a function that throws. @param {string} name @param {object} object @returns {any} */
const lacking = (name, object) =>
  new Proxy(object, {
    get(target, key) {
      if (key in target || typeof key !== "string" || PROBED.includes(key)) return Reflect.get(target, key);
      return function () {
        throw refusal(name ? `${name}.${key}` : key);
      };
    },
  });

module.exports = { lacking, refusal };
