// Pages for the source files and folders that the manual links to. A site need not know where its repository is.

import { readdirSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { ROOT, read } from "./files.mjs";
import { highlighted } from "./highlight.mjs";
import { isSource, links, plainPath } from "./markdown.mjs";
import { Page, escape } from "./page.mjs";
import { manualPage } from "./pages.mjs";

/** What people write, as opposed to what a build leaves in an example's folder. */
const WRITTEN = /\.(go|js|json|md|mjs|mod|py|rs|toml|ts|txt)$/;
const BUILT = /^(\..*|target|node_modules|node\.mjs|package-lock\.json)$/;

const onDisk = (path) => join(ROOT, "docs", path);
const shown = (path) => path.slice("../".length);

/** The files below a folder. Paths are from docs/. */
function filesBelow(folder) {
  const files = [];
  for (const entry of readdirSync(onDisk(folder), { withFileTypes: true })) {
    if (BUILT.test(entry.name)) continue;
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory()) files.push(...filesBelow(path));
    else if (entry.isFile() && WRITTEN.test(entry.name)) files.push(path);
  }
  return files.sort();
}

function sourcePage(path, body) {
  const page = new Page(plainPath(path));
  const title = shown(path);
  const main = `<h1 class="path">${escape(title).replaceAll("/", "/<wbr>")}</h1>\n${body(page)}`;
  return { page, title, description: `${title} in Netsplit's source code.`, main };
}

function fileList(page, folder, files) {
  const item = (path) => `<li><a href="${page.to(plainPath(path))}">${escape(posix.relative(folder, path))}</a></li>`;
  return `<ul>\n${files.map(item).join("\n")}\n</ul>`;
}

/** A file is seldom read alone, so its page leads to the folder that the manual links to, if there is one. */
function filePage(path, folders) {
  const folder = folders.findLast((it) => path.startsWith(`${it}/`));
  return sourcePage(path, (page) => {
    const up = folder ? `<p class="note"><a href="${page.to(plainPath(folder))}">All files of ${escape(shown(folder))}</a></p>\n` : "";
    return up + highlighted(read(onDisk(path)).trimEnd(), posix.extname(path).slice(1));
  });
}

const sourcesOf = (documents) => [...new Set(documents.flatMap(links).filter(isSource))].sort();

export function sourcePages(documents) {
  // Markdown that stands beside code, such as a benchmark's results, is shown as a page of the manual is.
  const articlePaths = sourcesOf(documents).filter((path) => path.endsWith(".md"));
  const articles = articlePaths.map((path) => ({ path, text: read(onDisk(path)) }));
  const paths = sourcesOf([...documents, ...articles]);
  const folders = paths.filter((path) => statSync(onDisk(path)).isDirectory());
  const files = new Set([...paths.filter((path) => !folders.includes(path)), ...folders.flatMap(filesBelow)]);
  return [
    ...folders.map((folder) => sourcePage(folder, (page) => fileList(page, folder, filesBelow(folder)))),
    ...articles.map(manualPage),
    ...[...files].filter((path) => !articlePaths.includes(path)).map((path) => filePage(path, folders)),
  ];
}
