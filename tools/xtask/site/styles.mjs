// The style sheet of the plain pages.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT, copy, read } from "./files.mjs";
import { releaseFolder } from "./program.mjs";

/** Writes it into the folder `read` of a built site. */
export function writeStyles(site) {
  const release = releaseFolder(site);
  const styles = read(release, read(site, "index.html").match(/styles-\w+\.css/)[0]);
  const typeface = styles.match(/@font-face.*\n/)?.[0] ?? "";
  // A copy, because the pages of a served site outlast the release's folder.
  for (const font of typeface.match(/(?<=url\()[^)]+/) ?? []) copy(join(release, font), join(site, "read", font));
  const files = ["styles/tokens.css", "read/read.css", "read/manual.css"];
  writeFileSync(join(site, "read/read.css"), typeface + files.map((name) => read(ROOT, "www", name)).join(""));
}
