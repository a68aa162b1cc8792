// The Markdown of docs/ and of lessons as HTML. Links between documents become links between their plain pages.

import { posix } from "node:path";
import { Marked } from "marked";
import { escape } from "./page.mjs";

/** Search engines show about so many characters of a description. */
const LONGEST_DESCRIPTION = 160;

/** The file below read/ for a path from docs/. Nothing if the site lacks it, as it lacks the source code. */
export function plainPath(path) {
  if (path === "../README.md") return "about.html";
  const inDocs = path.replace(/^\.\.\/docs\//, "");
  if (inDocs === "README.md") return "contents.html";
  if (inDocs === "rules") return "rules/index.html";
  return /^[^.].*\.(md|gif|png|svg)$/.test(inDocs) ? inDocs.replace(/\.md$/, ".html") : undefined;
}

/** The text of tokens, without their marks. */
const words = (tokens) => tokens.map((token) => (token.tokens ? words(token.tokens) : (token.text ?? ""))).join("");

/** The anchor that GitHub gives a heading, so that the same links work there and here. */
const anchor = (text) => text.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, "").replaceAll(" ", "-");

/** Writes the document at `path` (from docs/) for `page`. HTML in it stays text. */
function renderer(page, path) {
  const seen = new Map();
  const address = (href) => {
    if (/^#.*\//.test(href)) return page.toLab(href.slice(1)); // A run or a lesson: no heading's anchor has a slash.
    if (/^(https?:|#)/.test(href)) return href;
    const [file, part] = href.split("#");
    const target = plainPath(posix.join(posix.dirname(path), file));
    return target && page.to(target) + (part ? `#${part}` : "");
  };
  return {
    html: ({ text }) => escape(text),
    // What scrolls must be reachable by the keyboard.
    code: ({ text }) => `<pre tabindex="0"><code>${escape(text)}</code></pre>\n`,
    heading({ tokens, depth }) {
      const id = anchor(words(tokens));
      const earlier = seen.get(id) ?? 0;
      seen.set(id, earlier + 1);
      return `<h${depth} id="${id}${earlier ? `-${earlier}` : ""}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
    },
    link({ href, tokens }) {
      const text = this.parser.parseInline(tokens);
      return address(href) ? `<a href="${escape(address(href))}">${text}</a>` : text;
    },
    image: ({ href, text }) => `<img src="${escape(address(href) ?? href)}" alt="${escape(text)}" loading="lazy">`,
  };
}

/** A document's title and the start of its first paragraph, as plain text. */
export function summary(text) {
  const tokens = new Marked().lexer(text);
  const first = (type) => words(tokens.find((token) => token.type === type)?.tokens ?? []).replace(/\s+/g, " ");
  const sentences = first("paragraph").split(/(?<=[.?!]) (?=[A-Z])/);
  let description = sentences.shift();
  while (sentences.length > 0 && description.length + sentences[0].length < LONGEST_DESCRIPTION) description += ` ${sentences.shift()}`;
  return { title: first("heading"), description: description.replace(/:$/, ".") };
}

/** A document as HTML, without its title. */
export function article(page, { path, text }) {
  const html = new Marked({ renderer: renderer(page, path) }).parse(text.replace(/^# .*\r?\n/, ""));
  return html
    .replaceAll("<table>", '<div class="scrolls" tabindex="0"><table>')
    .replaceAll("</table>", "</table></div>")
    .replaceAll("<th></th>", "<td></td>");
}

/** `[[x=1]]` is a settled value, and `[[x=1?]]` a pending one (docs/lessons.md). */
const VALUE = {
  name: "value",
  level: "inline",
  start: (text) => text.indexOf("[["),
  tokenizer(text) {
    const [raw, value, pending] = text.match(/^\[\[([^[\]]+?)(\??)\]\]/) ?? [];
    return raw && { type: "value", raw, value, pending };
  },
  renderer: ({ value, pending }) => `<span class="value${pending ? " pending" : ""}">${escape(value)}</span>`,
};

/** A text of a lesson as HTML: paragraphs, or with `inline` the contents of one. */
export function lessonText(page, text, { inline = false } = {}) {
  const marked = new Marked({ renderer: renderer(page, ""), extensions: [VALUE] });
  return inline ? marked.parseInline(text) : marked.parse(text);
}
