// Writes pages that stand in for the plain pages of a served site until those are built: `node placeholders.mjs FOLDER`.
// Trunk has no page for a missing file, so there is one at each address that the laboratory or the contents link to.

import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { chapterPath } from "./course.mjs";
import { ROOT, copy } from "./files.mjs";
import { COMMAND_REFERENCE, plainPath } from "./markdown.mjs";
import { LANGUAGES, Page } from "./page.mjs";
import { releaseFolder } from "./program.mjs";
import { questionPath } from "./questions.mjs";
import { writeStyles } from "./styles.mjs";

/** www/read/placeholder.js shows one of them. */
const STATES = {
  building: {
    title: ["The manual is being built", "手册正在构建"],
    text: [
      "This takes a few minutes. The page that you asked for will then appear here by itself. Until then, the manual's text is in the folder docs of your checkout.",
      "这需要几分钟。完成后，你要看的页面会自动显示在这里。在此之前，可以在源码的 docs 文件夹中阅读手册的文字。",
    ],
  },
  failed: {
    title: ["The manual could not be built", "手册未能构建"],
    text: ["The build has failed, or the server has stopped. The terminal that runs the server says why.", "构建失败，或者服务器已停止。原因请看运行服务器的终端。"],
  },
};

const [site] = process.argv.slice(2);
const release = releaseFolder(site);

/** The paths of the files below a folder that have this ending, without it. */
function stems(folder, ending) {
  const paths = readdirSync(folder, { recursive: true }).filter((path) => path.endsWith(ending));
  return paths.map((path) => path.slice(0, -ending.length).replaceAll("\\", "/"));
}

/** It speaks both languages, because links in Chinese lead to English pages, too. */
function placeholder(page) {
  const other = LANGUAGES.find((language) => language !== page.language);
  const state = ([name, { title, text }]) => `<div data-state="${name}"${name === "building" ? "" : " hidden"}>
<h1>${page.say(title)}</h1>
<p>${page.say(text)}</p>
<h2 lang="${other.tag}">${title[other.side]}</h2>
<p lang="${other.tag}">${text[other.side]}</p>
</div>`;
  const main = `<div role="status">\n${Object.entries(STATES).map(state).join("\n")}\n</div>`;
  const title = page.pick(["The manual", "手册"]);
  return page.frame({ title, description: title, main, script: "placeholder.js" }, "");
}

const documents = ["../README.md", "../CONTRIBUTING.md", COMMAND_REFERENCE, ...stems(join(ROOT, "docs"), ".md").map((stem) => `${stem}.md`)];
const names = new Set([
  "index.html",
  "contents.html",
  "search.html",
  ...documents.map(plainPath),
  ...readdirSync(join(release, "notes")).map((protocol) => `protocols/${protocol}.html`),
  ...["index", ...stems(join(release, "notes"), ".toml")].map(questionPath),
  ...stems(join(release, "netsplit-course"), ".toml").filter((stem) => !stem.includes("/")).map(chapterPath),
  ...stems(join(release, "lessons"), ".toml").map((name) => `lessons/${name}.html`),
]);
for (const page of LANGUAGES.flatMap((language) => [...names].map((name) => new Page(name, language)))) {
  const path = join(site, "read", page.path);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, placeholder(page));
}
writeStyles(site);
copy(join(ROOT, "www/background.js"), join(site, "read/background.js"));
copy(join(ROOT, "www/read/placeholder.js"), join(site, "read/placeholder.js"));
