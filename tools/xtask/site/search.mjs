// Writes the search of the plain pages: an index of Pagefind for each language, and the script that asks them.

import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import * as pagefind from "pagefind";
import { ROOT, copy, read } from "./files.mjs";
import { licences } from "./licences.mjs";
import { plainPath } from "./markdown.mjs";
import { LANGUAGES, escape } from "./page.mjs";

/** Pagefind's own dialogs and their styles, which www/read/search.js does not use. */
const UNUSED = /^pagefind-.*(ui|highlight)\.(js|css)$/;
/** Without a bound, each section would be a file. */
const MOST_FILES_OF_TEXT = 128;
/** The pages about Netsplit's own code name every feature, and would hide the pages that explain it. */
const LESSER = { group: "Contribute", weight: 0.4 };

const RUN = /<li><a href="[^"]*">(.*?)<\/a> <span>([^]*?)<\/span><\/li>/g;

const withoutTags = (html) => html.replace(/<[^>]+>/g, "");

/** The pages are long, so each section is a hit of its own, and so is each run to try. */
function sections({ page, title, main }) {
  const name = escape(title.replace(/^Manual: /, ""));
  const found = [];
  for (const html of main.split(/(?=<h[23] id=")/)) {
    const [, id, heading] = html.match(/^<h[23] id="([^"]+)">(.*?)<\/h[23]>/) ?? [];
    const text = html.replace(/^<h\d.*?<\/h\d>/, "");
    if (!withoutTags(text).trim()) continue;
    const runs = [...text.matchAll(RUN)];
    if (runs.length > 0) found.push(...runs.map(([, run, about]) => ({ url: `${page.path}#${id}`, title: run, within: name, text: about })));
    else if (id) found.push({ url: `${page.path}#${id}`, title: withoutTags(heading), within: name, text });
    else found.push({ url: page.path, title: name, text });
  }
  return found;
}

/** So is each term of the glossary. The address makes the browser scroll to it. */
function terms({ page, main }) {
  const rows = main.matchAll(/<tr>\s*<td>(.*)<\/td>\s*<td>([^]*?)<\/td>\s*<\/tr>/g);
  return Array.from(rows, ([, term, text]) => {
    const title = withoutTags(term);
    const start = encodeURIComponent(withoutTags(text).split(/[^\p{L}\d ]/u)[0].trim());
    return { url: `${page.path}#:~:text=${encodeURIComponent(title).replaceAll("-", "%2D")}${start && `,-${start}`}`, title, within: "Glossary", text };
  });
}

function checked(answer) {
  if (answer.errors.length > 0) throw new Error(`Pagefind: ${answer.errors.join("; ")}`);
  return answer;
}

async function writeIndex(folder, { tag }, hits) {
  const excludeSelectors = ["figure", ".button", ".next"];
  const { index } = checked(await pagefind.createIndex({ excludeSelectors, maxFragments: MOST_FILES_OF_TEXT }));
  const add = ({ url, title, within = "", text, weight = 1 }) => {
    // The titles are searched too, but stay out of the excerpt.
    const titles = `<div data-pagefind-ignore><h1>${title}</h1><p data-pagefind-meta="within">${within}</p></div>`;
    // Without a space, the last word of a cell and the first of the next would be one.
    const body = `${titles}<div data-pagefind-weight="${weight}">${text.replaceAll("</td>", " </td>")}</div>`;
    return index.addHTMLFile({ url, content: `<html lang="${tag}"><body>${body}</body></html>` });
  };
  (await Promise.all(hits.map(add))).forEach(checked);
  for (const { path, content } of checked(await index.getFiles()).files) {
    if (UNUSED.test(path)) continue;
    mkdirSync(dirname(join(folder, tag, path)), { recursive: true });
    writeFileSync(join(folder, tag, path), content);
  }
}

/** The English for Chinese words: first from the gallery's synonyms, whose rows begin in English, and then from the manual's own list. */
function dictionary() {
  const english = {};
  for (const file of ["crates/teaching/src/synonyms/table.txt", "www/read/chinese.txt"]) {
    for (const row of read(ROOT, file).split("\n").filter((line) => !line.startsWith("#"))) {
      const [first, ...others] = row.split("=")[0].split(",").map((phrase) => phrase.trim());
      if (/\p{Script=Han}/u.test(first)) continue;
      for (const phrase of others.filter((it) => /\p{Script=Han}/u.test(it))) english[phrase] = first;
    }
  }
  return english;
}

/** What the search shows in place of a hit in an English page that has a translation. */
function translations(pages) {
  const hit = ({ page, title, description }) => ({ raw_url: page.path, content: description, excerpt: escape(description), meta: { title } });
  return Object.fromEntries(pages.filter(({ page }) => !page.isEnglish).map((it) => [it.page.name, hit(it)]));
}

/** `groups` are those of the manual's contents. */
export async function writeSearch(folder, pages, groups) {
  const entries = groups.flatMap((group) => group.entries);
  const lesser = groups.find((group) => group.title[0] === LESSER.group).entries.map(({ path }) => plainPath(path));
  const hits = (contents) => {
    const { path } = contents.page;
    if (path === "glossary.html") return terms(contents);
    return sections(contents).map((hit) => ({ ...hit, weight: lesser.includes(path) ? LESSER.weight : 1 }));
  };
  // A page that is only in English is found by its Chinese name, too.
  const named = ({ path, title }) => ({ url: plainPath(path), title: escape(title[1]), within: "手册（英文）", text: `<p>${escape(title[0])}</p>` });
  try {
    for (const language of LANGUAGES) {
      const own = pages.filter(({ page }) => page.language === language).flatMap(hits);
      const names = language === LANGUAGES[0] ? [] : entries.filter((it) => !it.isTranslated).map(named);
      await writeIndex(folder, language, [...own, ...names]);
    }
  } finally {
    await pagefind.close();
  }
  for (const name of ["search.js", "query.js"]) copy(join(ROOT, "www/read", name), join(folder, name));
  writeFileSync(join(folder, "chinese.json"), JSON.stringify(dictionary()));
  writeFileSync(join(folder, "translations.json"), JSON.stringify(translations(pages)));
  writeFileSync(join(folder, "licence.txt"), licences([join(ROOT, "node_modules/pagefind").replaceAll("\\", "/")]));
}
