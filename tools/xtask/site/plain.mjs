// Writes the plain pages of a built site: `node plain.mjs FOLDER`. Only their search needs a script. Their texts
// come from docs/ and from the site's own program (src/outline.rs). Their figures are empty until figures.mjs fills them.

import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { readContents } from "./contents.mjs";
import { chapterPage, chapterPath, readCourse } from "./course.mjs";
import { writeLlmsText, writeSitemap } from "./crawlers.mjs";
import { ROOT, copy, read } from "./files.mjs";
import { colourScriptsWith } from "./highlight.mjs";
import { COMMAND_REFERENCE } from "./markdown.mjs";
import { navigation } from "./navigation.mjs";
import { LANGUAGES, Page, withPreview } from "./page.mjs";
import { contentsPage, indexPage, lessonPage, manualPage, protocolPage, rulesPage, searchPage } from "./pages.mjs";
import { loadProgram, releaseFolder } from "./program.mjs";
import { questionPage, questionPath, questionsPage } from "./questions.mjs";
import { writeSearch } from "./search.mjs";
import { sourcePages } from "./sources.mjs";
import { writeStyles } from "./styles.mjs";

const [site] = process.argv.slice(2);
const out = join(site, "read");
const release = releaseFolder(site);

function write(path, text) {
  mkdirSync(dirname(join(out, path)), { recursive: true });
  writeFileSync(join(out, path), text);
}

/** The Markdown files of a folder of docs/, by their paths from there. */
function documents(folder) {
  const names = readdirSync(join(ROOT, "docs", folder)).filter((name) => name.endsWith(".md"));
  return names.sort().map((name) => ({ path: folder + name, text: read(ROOT, "docs", folder, name) }));
}

/** The protocols with their questions, and the lessons, with their texts. */
function protocolsAndLessons(program) {
  const { subjects, lessons: lessonNames } = JSON.parse(program.outline());
  const protocols = subjects.flatMap((subject) => subject.protocols);
  for (const protocol of protocols) {
    const article = join(ROOT, "docs/protocols", `${protocol.name}.md`);
    protocol.article = existsSync(article) ? read(article) : "";
    protocol.questions = protocol.withNotes.map((name) => ({ name, protocol, ...JSON.parse(program.notes_outline(read(release, "notes", `${name}.toml`))) }));
  }
  const lessons = lessonNames.map((name) => ({ name, ...JSON.parse(program.lesson_outline(read(release, "lessons", `${name}.toml`))) }));
  return { subjects, protocols, lessons };
}

const all = [
  { path: "../README.md", text: read(ROOT, "README.md").replace("# ", "# About ") },
  { path: "../CONTRIBUTING.md", text: read(ROOT, "CONTRIBUTING.md") },
  { path: COMMAND_REFERENCE, text: read(ROOT, "docs", COMMAND_REFERENCE) },
  ...documents("").filter(({ path }) => path !== "README.md"),
  ...documents("protocols/"),
];

async function writePages() {
  const program = await loadProgram(site);
  colourScriptsWith(program.script_colours);
  const { subjects, protocols, lessons } = protocolsAndLessons(program);

  const questions = protocols.flatMap((protocol) => protocol.questions);
  const course = readCourse(release, program);
  const groups = readContents(all, protocols);
  const entries = groups.flatMap((group) => group.entries);
  const entryOf = (protocol) => entries.find(({ path }) => path === `protocols/${protocol.name}.md`);
  const manual = all.filter(({ path }) => !protocols.some(({ name }) => path === `protocols/${name}.md`));
  const rules = documents("rules/");
  // A protocol that has a place in one of the groups, as the script language has, is not listed a second time.
  const unlisted = subjects
    .map(({ title, protocols }) => ({ title, protocols: protocols.filter((it) => !entryOf(it)) }))
    .filter((subject) => subject.protocols.length > 0);

  const searched = [
    ...manual.map(manualPage),
    ...LANGUAGES.flatMap((language) => [
      ...protocols.map((it) => protocolPage(new Page(`protocols/${it.name}.html`, language), it, entryOf(it), course)),
      ...course.chapters.map((it) => chapterPage(new Page(chapterPath(it.name), language), course, it, protocols)),
      ...lessons.map((it) => lessonPage(new Page(`lessons/${it.name}.html`, language), it, course)),
    ]),
  ];
  const pages = [
    ...searched,
    ...LANGUAGES.flatMap((language) => [
      indexPage(new Page("index.html", language), { course, subjects, groups }),
      contentsPage(new Page("contents.html", language), groups, unlisted),
      searchPage(new Page("search.html", language)),
      questionsPage(new Page(questionPath("index"), language), subjects),
      ...questions.map((it) => questionPage(new Page(questionPath(it.name), language), it, questions.find(({ name }) => name === it.next), course)),
    ]),
    ...rules.map(manualPage),
    rulesPage(new Page("rules/index.html"), rules),
    ...sourcePages([...all, ...rules]),
  ];
  for (const contents of pages) {
    const { page } = contents;
    write(page.path, page.frame(contents, navigation(contents, { groups, subjects: unlisted, course, lessons })));
  }
  writeStyles(site);
  for (const name of ["figures", "pictures", "picture.png"]) copy(join(ROOT, "docs", name), join(out, name));
  await writeSearch(join(out, "search"), searched, groups);
  console.log(`${pages.length} plain pages are in ${out}`);
}

rmSync(out, { recursive: true, force: true });
await writePages();
writeFileSync(join(site, "index.html"), withPreview(read(site, "index.html")));
writeLlmsText(site, readContents(all, []), all);
writeSitemap(site);
