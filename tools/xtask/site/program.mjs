// The program of a built site, in Node.js.

import { readFileSync } from "node:fs";
import { basename, join } from "node:path";

/** The program that the page in the folder `site` names, started as a worker starts it (www/worker.js). */
export async function loadProgram(site) {
  const page = readFileSync(join(site, "index.html"), "utf8");
  const named = (name) => join(site, basename(page.match(`data-${name}="([^"]+)"`)[1]));
  // Outside a package, Node.js would not take a file that ends with .js for a module.
  const asModule = (source) => `data:text/javascript;base64,${Buffer.from(source).toString("base64")}`;
  const suspension = asModule(readFileSync(join(site, "suspension.js")));
  const program = await import(asModule(readFileSync(named("js"), "utf8").replace(/(?<=from ")\.\/suspension\.js/, suspension)));
  program.initSync({ module: readFileSync(named("wasm")) });
  program.shelve(readFileSync(named("scenarios"), "utf8"));
  return program;
}
