// The licences of the npm packages that go into a file of the site.

import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";

/** Pagefind's LICENSE is a folder with a file of that name. */
function licenceIn(folder) {
  const path = join(folder, "LICENSE");
  return statSync(path).isDirectory() ? licenceIn(path) : readFileSync(path, "utf8");
}

/** The name and the licence of each package that has one of these files. */
export function licences(paths) {
  const packages = new Set(paths.flatMap((path) => path.match(/^.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
  const licence = (path) => `${path.split("node_modules/").at(-1)}\n\n${licenceIn(path)}`;
  return [...packages].sort().map(licence).join("\n\n");
}
