// Code with colours, as HTML. highlight.js knows the usual languages, and the site's own program knows scripts.

import hljs from "highlight.js/lib/core";
import { escape } from "./page.mjs";

for (const name of ["diff", "go", "ini", "javascript", "json", "python", "rust", "typescript", "xml", "yaml"]) {
  hljs.registerLanguage(name, (await import(`highlight.js/lib/languages/${name}`)).default);
}

// Only the command stands out. What it prints is no shell code.
hljs.registerLanguage("console", () => ({
  contains: [{ scope: "command", begin: /^\$ /, end: /$/, contains: [{ match: /\\\n/ }] }],
}));

let scriptColours;

/** Takes `script_colours` of src/outline.rs. */
export function colourScriptsWith(colours) {
  scriptColours = colours;
}

/** Nothing if the text is no script. A script begins with a keyword, after its comments. */
function script(text) {
  const bytes = Buffer.from(text);
  const piece = (from, to) => escape(bytes.toString("utf8", from, to));
  let html = "";
  let end = 0;
  let hasBegun = false;
  for (const [kind, from, to] of JSON.parse(scriptColours(text))) {
    if (!hasBegun && (piece(end, from).trim() || !["keyword", "comment"].includes(kind))) return undefined;
    hasBegun ||= kind === "keyword";
    html += `${piece(end, from)}<span class="hljs-${kind}">${piece(from, to)}</span>`;
    end = to;
  }
  return hasBegun ? html + piece(end) : undefined;
}

const BEGINS_AS_TOML = /^(\[\[?[\w.-]+\]\]?$|[\w-]+ = ")/m;

function coloured(text, language) {
  if (hljs.getLanguage(language)) return hljs.highlight(text, { language, ignoreIllegals: true }).value;
  // Indented code names no language.
  if (!language && BEGINS_AS_TOML.test(text.split("\n", 1)[0])) return coloured(text, "toml");
  return script(text) ?? escape(text);
}

/** A block of code. `language` is a name or the ending of a file. What scrolls must be reachable by the keyboard. */
export const highlighted = (text, language = "") => `<pre tabindex="0"><code>${coloured(text, language)}</code></pre>\n`;
