// The manual's contents, as docs/README.md has them: one table for each group of readers.

import { Marked } from "marked";
import { ROOT, read } from "./files.mjs";
import { links, plainPath, words } from "./markdown.mjs";

/**
 * The groups, each with its title and entries. An entry has a path from docs/, a title, and a line of Markdown about it.
 * Titles are pairs of English and Chinese. It is an error if one of `documents` is not listed.
 */
export function readContents(documents, protocols) {
  const text = read(ROOT, "docs/README.md");
  const groups = [];
  let heading;
  for (const token of new Marked().lexer(text)) {
    if (token.type === "heading") heading = token.text;
    if (token.type !== "table" || token.header[0].text !== "page") continue;
    const entries = token.rows.map(([page, about, chinese]) => {
      const [link] = page.tokens;
      if (link?.type !== "link" || !chinese?.text) throw new Error(`docs/README.md: the row of ${page.text} needs a link and a Chinese name`);
      const isTranslated = protocols.some(({ name }) => link.href === `protocols/${name}.md`);
      return { path: link.href, title: [words(link.tokens), chinese.text], about: about.text, isTranslated };
    });
    groups.push({ title: [heading, token.header[2].text], entries });
  }

  const inGroups = groups.flatMap((group) => group.entries.map((entry) => entry.path));
  const ofProtocols = links({ path: "README.md", text }).filter((path) => path.startsWith("protocols/"));
  const forgotten = documents.map(({ path }) => path).filter((path) => !inGroups.includes(path) && !ofProtocols.includes(path));
  if (forgotten.length > 0) throw new Error(`docs/README.md does not list ${forgotten.join(", ")}. Add a row to one of its tables.`);
  return groups;
}

/** The file below read/ that an entry leads to from `page`. */
export const entryPath = (page, { path, isTranslated }) => (isTranslated ? page.language.folder : "") + plainPath(path);
