// A copy of the plain pages, so that `trunk serve` does not write them again after each change of code.

import { createHash } from "node:crypto";
import { cpSync, existsSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT, read } from "./files.mjs";

/** The protocols' code is not among them, so their texts and the sources may be older than the page. */
const WATCHED = ["README.md", "CONTRIBUTING.md", "crates/cli/reference.md", "crates/teaching/course", "crates/teaching/lessons", "docs", "tools/xtask/site", "www/read", "www/styles/tokens.css"];

function stamp() {
  const hash = createHash("sha256");
  for (const watched of WATCHED) {
    const path = join(ROOT, watched);
    const names = statSync(path).isDirectory() ? readdirSync(path, { recursive: true }).sort() : [""];
    // An editor's temporary file may be gone already.
    for (const name of names) hash.update(`${name} ${statSync(join(path, name), { throwIfNoEntry: false })?.mtimeMs}\n`);
  }
  return hash.digest("hex");
}

/** Fills `out` from the folder `kept` if that is up to date. Otherwise `write` fills it. */
export async function keeping(out, kept, write) {
  const now = stamp();
  const pages = join(kept, "read");
  const stamped = join(kept, "stamp");
  if (existsSync(stamped) && read(stamped) === now) {
    cpSync(pages, out, { recursive: true });
    return;
  }
  await write();
  for (const old of [stamped, pages]) rmSync(old, { recursive: true, force: true });
  cpSync(out, pages, { recursive: true });
  writeFileSync(stamped, now);
}
