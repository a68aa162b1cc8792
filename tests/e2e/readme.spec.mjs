// The README's examples work in an empty folder, and print what it shows.
//
// A section is an example if it has a block of `console`. There, each line with `$` is a command, and the lines below it
// are all that it prints; `…` stands for anything. A block is a file if the paragraph before it ends with "`NAME`:".

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { Marked } from "marked";
import { netsplitIn } from "./command.mjs";
import { DIST } from "./lab.mjs";

const README = readFileSync(new URL("../../README.md", import.meta.url), "utf8");

const temporary = mkdtempSync(join(tmpdir(), "netsplit-readme-"));
after(() => rmSync(temporary, { recursive: true, force: true }));
// The interpreter plays the same run, and need not compile QuickJS first.
Object.assign(process.env, { TMPDIR: temporary, NETSPLIT_SITE: DIST, NETSPLIT_ENGINE: "wasmi" });

/** The sections that have commands, each with its title, files and commands. */
function examples(markdown) {
  const sections = [];
  let paragraph = "";
  for (const { type, lang, text } of new Marked().lexer(markdown)) {
    if (type === "heading") sections.push({ title: text, files: [], commands: [] });
    if (type === "paragraph") paragraph = text;
    if (type !== "code") continue;
    const { files, commands } = sections.at(-1);
    const name = paragraph.match(/`([\w-]+\.\w+)`:$/)?.[1];
    if (lang === "console") commands.push(...text.split(/^\$ /m).slice(1).map(command));
    else if (name) files.push({ name, text: `${text}\n` });
  }
  return sections.filter(({ commands }) => commands.length > 0);
}

function command(text) {
  const [line, ...shown] = text.trimEnd().split("\n");
  return { line, shown: shown.join("\n") };
}

function matches(shown, printed) {
  const pieces = shown.split("…").map((piece) => piece.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
  return new RegExp(`^${pieces.join("[^]*")}$`).test(printed.trimEnd());
}

test("only … leaves output out", () => {
  assert.ok(matches("a (1)\n…\nd …", "a (1)\nb\nc\nd e\n"));
  for (const shown of ["a", "b", "a\nc", "a\n.", "b…a"]) assert.ok(!matches(shown, "a\nb\n"), shown);
});

test("every command with a prompt is part of an example", () => {
  const found = examples(README).flatMap(({ commands }) => commands);
  assert.equal(found.length, README.match(/^\s*\$ /gm).length);
});

for (const { title, files, commands } of examples(README)) {
  test(`the README's example prints what it shows: ${title}`, () => {
    const folder = mkdtempSync(join(temporary, "example-"));
    for (const { name, text } of files) writeFileSync(join(folder, name), text);
    for (const { line, shown } of commands) {
      const [program, ...args] = line.split(" ");
      assert.equal(program, "netsplit");
      const printed = netsplitIn(folder, ...args);
      assert.ok(matches(shown, printed), `${line}\n\nThe README shows:\n${shown}\n\nThe command prints:\n${printed}`);
    }
  });
}
