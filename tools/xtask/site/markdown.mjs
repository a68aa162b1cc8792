// The Markdown of docs/ and of lessons as HTML. Links between documents become links between their plain pages.

import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { Marked } from "marked";
import { ROOT } from "./files.mjs";
import { highlighted } from "./highlight.mjs";
import { Page, escape } from "./page.mjs";

/** Search engines show about so many characters of a description. */
const LONGEST_DESCRIPTION = 160;

/** The command's tests write this page from its help. The path is from docs/. */
export const COMMAND_REFERENCE = "../crates/cli/reference.md";

const RENAMED = new Map([
  ["../README.md", "about.html"],
  ["../CONTRIBUTING.md", "contributing.html"],
  [COMMAND_REFERENCE, "command-reference.html"],
  ["README.md", "contents.html"],
  ["rules", "rules/index.html"],
]);

/** What a link in the document at `from` leads to. Both paths are from docs/. */
export const linked = (from, href) => posix.relative("/checkout/docs", posix.join("/checkout/docs", posix.dirname(from), href.split("#")[0]));

/** Whether a path from docs/ is a file or folder of the source code. */
export const isSource = (path) => path.startsWith("../") && !RENAMED.has(path);

/** The file below read/ for a path from docs/. */
export function plainPath(path) {
  // Some hosts do not serve names that begin with a dot.
  if (isSource(path)) return `source/${path.slice("../".length).replace(/(^|\/)\./g, "$1")}.html`;
  return RENAMED.get(path) ?? path.replace(/\.md$/, ".html");
}

const isRelative = (href) => !/^([a-z]+:|#)/.test(href);

/** The paths that a document links to. */
export function links({ path, text }) {
  const marked = new Marked();
  const paths = [];
  marked.walkTokens(marked.lexer(text), ({ type, href }) => {
    if (type === "link" && isRelative(href)) paths.push(linked(path, href));
  });
  return paths;
}

/** The text of tokens, without their marks. */
export const words = (tokens) => tokens.map((token) => (token.tokens ? words(token.tokens) : (token.text ?? ""))).join("");

/** The anchor that GitHub gives a heading, so that the same links work there and here. */
export const anchor = (text) => text.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, "").replaceAll(" ", "-");

const titleOf = (path) => summary(readFileSync(join(ROOT, "docs", path), "utf8").split("\n", 1)[0]).title;

/** Where a link in the document at `path` (from docs/) leads in the site, as seen from `page`. */
function addressFrom(page, path, href) {
  if (/^#.*\//.test(href)) return page.toLab(href.slice(1)); // A run or a lesson: no heading's anchor has a slash.
  if (!isRelative(href)) return href;
  const target = linked(path, href);
  const part = isSource(target) && !target.endsWith(".md") ? undefined : href.split("#")[1];
  // A protocol has a page in each language, but only the English one has the article's headings.
  if (!part && target.startsWith("protocols/")) return page.toPage(plainPath(target));
  return page.to(plainPath(target)) + (part ? `#${part}` : "");
}

/** The address of the Markdown that stands beside a plain page. */
export const asMarkdown = (address) => address.replace(/\.html(?=#|$)/, ".md");

/** A document as Markdown that stands beside its plain page. Links to the documents at `paths` lead to their Markdown, and others to plain pages. */
export function siteMarkdown({ path, text }, paths) {
  const page = new Page(plainPath(path));
  const marked = new Marked();
  const moved = new Map();
  marked.walkTokens(marked.lexer(text), ({ type, href }) => {
    if (type !== "link") return;
    const address = addressFrom(page, path, href);
    moved.set(href, paths.includes(linked(path, href)) ? asMarkdown(address) : address);
  });
  return text.replace(/(?<=\]\()[^\s)]+/g, (href) => moved.get(href) ?? href);
}

/** Writes the document at `path` (from docs/) for `page`. HTML in it stays text. */
function renderer(page, path) {
  const seen = new Map();
  const address = (href) => addressFrom(page, path, href);
  return {
    html: ({ text }) => escape(text),
    code: ({ text, lang }) => highlighted(text, lang),
    heading({ tokens, depth }) {
      const id = anchor(words(tokens));
      const earlier = seen.get(id) ?? 0;
      seen.set(id, earlier + 1);
      return `<h${depth} id="${id}${earlier ? `-${earlier}` : ""}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
    },
    link({ href, tokens }) {
      // Here, the pages have titles and no names of files.
      const namesFile = /^\S+\.md$/.test(words(tokens)) && isRelative(href) && href.includes(".md");
      const text = namesFile ? escape(titleOf(linked(path, href))) : this.parser.parseInline(tokens);
      return `<a href="${escape(address(href))}">${text}</a>`;
    },
    image: ({ href, text }) => `<img src="${escape(address(href))}" alt="${escape(text)}" loading="lazy">`,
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

/** Markdown's own bold needs a space beside a bracket, and Chinese has none. The laboratory reads it this way, too. */
const BOLD = {
  name: "bold",
  level: "inline",
  start: (text) => text.indexOf("**"),
  tokenizer(text) {
    const [raw, term] = text.match(/^\*\*([^*]+)\*\*/) ?? [];
    return raw && { type: "bold", raw, term };
  },
  renderer: ({ term }) => `<strong>${escape(term)}</strong>`,
};

/** A text of a lesson as HTML: paragraphs, or with `inline` the contents of one. Its links lead to the articles in `folder`, if it names one. */
export function lessonText(page, text, { inline = false, folder } = {}) {
  const marked = new Marked({ renderer: renderer(page, folder ? `${folder}/text.md` : ""), extensions: [VALUE, BOLD] });
  return inline ? marked.parseInline(text) : marked.parse(text);
}
