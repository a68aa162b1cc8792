// The command `netsplit`, for tests that compare it with the page. `cargo xtask test` builds it for the files that
// import this one. `NETSPLIT` in the environment names another.

import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { EXE } from "./browser.mjs";
import { ROOT } from "./lab.mjs";

export const COMMAND = process.env.NETSPLIT ?? resolve(process.env.CARGO_TARGET_DIR ?? join(ROOT, "target"), `native/netsplit${EXE}`);

/** The variables that make the command keep its temporary files in a folder. Windows reads `TMP`. */
export const temporaryIn = (folder) => ({ TMPDIR: folder, TMP: folder });

/** Makes a folder for the temporary files of all that this process starts. A browser writes there until it is closed, so the folder goes last. */
export function redirectTemporary(prefix) {
  const folder = mkdtempSync(join(tmpdir(), prefix));
  Object.assign(process.env, temporaryIn(folder));
  process.on("exit", () => rmSync(folder, { recursive: true, maxRetries: 3 }));
  return folder;
}

/**
 * Makes the command run programs in an engine until the test `t` ends. "wasmtime" first compiles QuickJS for seconds, so "wasmi"
 * is faster for short runs.
 */
export function useEngine(t, engine) {
  const before = process.env.NETSPLIT_ENGINE;
  process.env.NETSPLIT_ENGINE = engine;
  t.after(() => (before ? (process.env.NETSPLIT_ENGINE = before) : delete process.env.NETSPLIT_ENGINE));
}

/** What the command prints. A run that fails is an answer, too; any other exit code is an error. */
export function netsplit(...args) {
  const { status, stdout, stderr, error } = spawnSync(COMMAND, args, { encoding: "utf8", maxBuffer: Infinity });
  if (status !== 0 && status !== 1) throw error ?? new Error(`netsplit ${args.join(" ")}: ${stderr}`);
  return stdout;
}
