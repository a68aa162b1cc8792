// The licences of the npm packages that go into a file of the site.

import { readFileSync } from "node:fs";
import { join } from "node:path";

/** The name and the licence of each package that has one of these files. */
export function licences(paths) {
  const packages = new Set(paths.flatMap((path) => path.match(/^.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
  const licence = (path) => `${path.split("node_modules/").at(-1)}\n\n${readFileSync(join(path, "LICENSE"), "utf8")}`;
  return [...packages].sort().map(licence).join("\n\n");
}
