// The files of the checkout.

import { mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = join(dirname(fileURLToPath(import.meta.url)), "../../..");

/** A text, with the same ends of lines on every system. */
export const read = (...path) => readFileSync(join(...path), "utf8").replaceAll("\r\n", "\n");

/** Copies a file or a folder of the checkout. It reads and writes, for the reason that `copy_file` in ../src/folders.rs gives. */
export function copy(from, to) {
  if (statSync(from).isDirectory()) {
    for (const name of readdirSync(from)) copy(join(from, name), join(to, name));
    return;
  }
  mkdirSync(dirname(to), { recursive: true });
  writeFileSync(to, readFileSync(from));
}
