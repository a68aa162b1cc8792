// Reads the examples of a page of the manual.
//
// In a block of `console`, each line with `$` is a command for the shell. The lines below it are all that it prints, and `…`
// stands for anything. Another block is a file if the paragraph before it ends with "`NAME`:". A block of `diff` changes that file.

import assert from "node:assert/strict";
import { Marked } from "marked";

/** The steps of a page, in order: `{ command, shown }`, `{ file, text }` or `{ file, diff }`. */
export function steps(markdown) {
  const all = [];
  let paragraph = "";
  const marked = new Marked();
  marked.walkTokens(marked.lexer(markdown), ({ type, lang, text }) => {
    if (type === "paragraph") paragraph = text;
    if (type !== "code") return;
    const file = paragraph.match(/`([\w/.-]+\.\w+)`:$/)?.[1];
    if (lang === "console") all.push(...text.split(/^\$ /m).slice(1).map(command));
    else if (file) all.push(lang === "diff" ? { file, diff: text } : { file, text: `${text}\n` });
    paragraph = "";
  });
  return all;
}

function command(text) {
  const [command, ...shown] = text.trimEnd().split("\n");
  return { command, shown: shown.join("\n") };
}

/** Whether a page shows what was printed. Spaces at the end of a line do not count. */
export function matches(shown, printed) {
  const [first, ...pieces] = shown.split("…");
  const text = printed.replace(/ +$/gm, "").trimEnd();
  const last = pieces.pop();
  if (last === undefined) return text === first;
  let at = first.length;
  for (const piece of pieces) {
    at = text.indexOf(piece, at);
    if (at < 0) return false;
    at += piece.length;
  }
  return text.startsWith(first) && text.slice(at).endsWith(last);
}

/** A text after a diff, which has one hunk and no header. */
export function patched(text, diff) {
  const without = (sign) => diff.split("\n").flatMap((line) => (line.startsWith(sign) ? [] : [`${line.slice(1)}\n`])).join("");
  const parts = `\n${text}`.split(`\n${without("+")}`);
  assert.equal(parts.length, 2, `the file must have these lines once:\n${without("+")}`);
  return parts.join(`\n${without("-")}`).slice(1);
}
