// Runs in the simulation. It uses each name of Node.js that is not offered, and prints how that went.

const names = require("./names.cjs");

require("./owners.cjs")().then((owners) => {
  const found = { offered: [], refused: [], wrong: [] };
  for (const [owner, lists] of Object.entries(names.owners)) {
    for (const key of lists.join(" ").match(/\S+/g) ?? []) {
      try {
        const value = owners[owner][key];
        if (typeof value === "function" && value.name === "refused") value();
        if (value?.refuse) value.member();
        found[value === undefined ? "wrong" : "offered"].push([owner, key]);
      } catch ({ message }) {
        found[message.startsWith("a simulated node has no ") && message.includes(`${key}. `) ? "refused" : "wrong"].push([owner, key]);
      }
    }
  }
  for (const name of names.modules.split(" ").filter((it) => !(it in owners))) {
    for (const [key, value] of Object.entries(require(name)).filter(([, it]) => Object(it) === it)) {
      try {
        found.wrong.push([name, key, typeof value === "function" ? value() : value.member]);
      } catch ({ message }) {
        found[message.includes(`has no ${name.replace("node:", "")}.${key}. `) ? "refused" : "wrong"].push([name, key]);
      }
    }
  }
  console.error(JSON.stringify(found));
});
