// The files of the checkout.

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = join(dirname(fileURLToPath(import.meta.url)), "../../..");

/** A text, with the same ends of lines on every system. */
export const read = (...path) => readFileSync(join(...path), "utf8").replaceAll("\r\n", "\n");
