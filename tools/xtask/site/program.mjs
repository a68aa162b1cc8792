// The program of a built site, in Node.js.

import { readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";

/** The folder of a built site that holds all that its page loads (tools/xtask/src/release_folder.rs). */
export const releaseFolder = (site) => join(site, dirname(readFileSync(join(site, "index.html"), "utf8").match(/data-wasm="([^"]+)"/)[1]));

/** The program that the page in the folder `site` names, started as a worker starts it (www/worker.js). */
export async function loadProgram(site) {
  const page = readFileSync(join(site, "index.html"), "utf8");
  const named = (name) => join(releaseFolder(site), basename(page.match(`data-${name}="([^"]+)"`)[1]));
  // Outside a package, Node.js would not take a file that ends with .js for a module.
  const asModule = (source) => `data:text/javascript;base64,${Buffer.from(source).toString("base64")}`;
  const beside = (file) => readFileSync(join(releaseFolder(site), file));
  const program = await import(asModule(readFileSync(named("js"), "utf8").replaceAll(/(?<=from ["'])\.\/(?:suspension|parts)\.js/g, (file) => asModule(beside(file)))));
  const exports = program.initSync({ module: readFileSync(named("wasm")) });
  program.shelve(readFileSync(named("scenarios"), "utf8"));
  if (page.includes("data-parts=")) {
    const parts = await import(asModule(beside("parts.js")));
    parts.connect(exports);
    program.shelve(await parts.load(parts.REST, (file) => WebAssembly.compile(beside(file))));
  }
  return program;
}
