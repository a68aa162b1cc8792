// Draws the figures of a built site with its own program (src/outline.rs): `node figures.mjs FOLDER`.
// It fills the empty figures of the plain pages, and writes the stills that www/boot.js shows while the program loads.
//
// `read/stills` has the first figure of the front page and of each scenario with notes. A visit fetches one of them:
// 2 kB with gzip as a rule, and at most 13 kB.

import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { chapterPath } from "./course.mjs";
import { ROOT, read } from "./files.mjs";
import { lessonText } from "./markdown.mjs";
import { LANGUAGES, Page, SITE_URL, escape } from "./page.mjs";
import { loadProgram, releaseFolder } from "./program.mjs";
import { previewPath, questionPath } from "./questions.mjs";

/**
 * A figure is laid out for its room, so there is a still for each usual one: in a low and a high phone, in the code to embed,
 * and in windows of 1366x650, 1440x900 and 1920x950. www/boot.js takes the nearest.
 */
const STILLS = [[390, 447], [390, 627], [640, 400], [1068, 546], [1126, 796], [1580, 846]];
/** The plain pages have the sizes that src/app/stage/figures/tests.rs checks. A lesson's figure stands beside its step. */
const LAPTOP = [1068, 558];
const PHONE = [390, 608];
const IN_LESSON = [390, 533];
const PREVIEW_WIDTH = 1200;
/** The figures are laid out for Inter. The others are no wider, so their texts fit. */
const PREVIEW_FONTS = "Inter, Helvetica, Arial, 'Liberation Sans', 'DejaVu Sans Condensed', sans-serif";

const [site] = process.argv.slice(2);

function write(path, text) {
  mkdirSync(dirname(join(site, path)), { recursive: true });
  writeFileSync(join(site, path), text);
}

/** Writes a file for each size. `sentence` is what the guide will say. */
function writeStills(name, language, drawn) {
  const { sentence, figures } = JSON.parse(drawn);
  for (const [nth, size] of STILLS.entries()) {
    const svg = figures[nth].replace("\n", () => `\n<desc>${escape(sentence)}</desc>\n`);
    write(`read/${language.folder}stills/${name}-${size.join("x")}.svg`, svg);
  }
}

/** Puts HTML into the empty figures of a plain page, in order. */
function fill(page, contents) {
  const rest = [...contents];
  write(`read/${page.path}`, read(site, "read", page.path).replace(/<figure class="drawn">(?=<\/figure>)/g, (tag) => tag + (rest.shift() ?? "")));
}

/** The text beside it says what a figure shows. */
const labelled = (svg, label, kind) => svg.replace("<svg ", `<svg class="${kind}" role="img" aria-label="${escape(label)}" `);

/** The figure of a note, with its sentence and the way to its run. `address` is that of the note. */
function captioned(page, address, { text, figures: [wide, narrow] }) {
  const label = page.pick(["A moment of a run", "运行中的一个时刻"]);
  const play = `<a class="play" href="${page.toLab(address)}">${page.say(["Play this run", "播放这次运行"])}</a>`;
  return `${labelled(wide, label, "wide")}${labelled(narrow, label, "narrow")}<figcaption>${lessonText(page, text, { inline: true })} ${play}</figcaption>`;
}

function noteFigure(page, { figures: [wide, narrow] }, at) {
  const label = page.pick([`The run at note ${at + 1}`, `第 ${at + 1} 条注释处的运行`]);
  return labelled(wide, label, "wide") + labelled(narrow, label, "narrow");
}

/** Chats show no SVG. The figure is that of the last note, in the light theme. */
async function writePreview(run, svg) {
  const { default: sharp } = await import("sharp");
  const light = svg.replace(/var\(--light,(.*?)\)var\(--dark,[^"]*/g, "$1").replace("<svg ", `<svg font-family="${PREVIEW_FONTS}" `);
  const png = sharp(Buffer.from(light), { density: (72 * PREVIEW_WIDTH) / LAPTOP[0] }).flatten({ background: "#fff" }).png();
  write(`read/${previewPath(run)}`, await png.toBuffer());
}

const program = await loadProgram(site);
const release = releaseFolder(site);
const { subjects, lessons, course } = JSON.parse(program.outline());
const runs = readdirSync(join(release, "notes")).flatMap((protocol) =>
  readdirSync(join(release, "notes", protocol)).filter((file) => file.endsWith(".toml")).map((file) => `${protocol}/${file.replace(".toml", "")}`),
);
const notesOf = new Map(runs.map((run) => [run, new program.NotesFile(read(release, "notes", `${run}.toml`))]));

for (const language of LANGUAGES) {
  const painter = new program.Painter(read(ROOT, "www/styles/tokens.css"), language.side === 1);
  writeStills("front", language, painter.front_page(STILLS.flat()));
  for (const run of runs) writeStills(run, language, painter.nth_note(notesOf.get(run), 0, STILLS.flat()));

  for (const { name, scenarios: [first] } of subjects.flatMap((subject) => subject.protocols)) {
    if (!runs.includes(first?.name)) continue;
    const page = new Page(`protocols/${name}.html`, language);
    fill(page, [captioned(page, first.name, JSON.parse(painter.middle_note(notesOf.get(first.name), [LAPTOP, PHONE].flat())))]);
  }
  for (const run of runs) {
    const page = new Page(questionPath(run), language);
    // Only the runs that `best_scenarios::with_first` lists have a question.
    if (!existsSync(join(site, "read", page.path))) continue;
    const notes = JSON.parse(painter.all_notes(notesOf.get(run), [LAPTOP, PHONE].flat()));
    fill(page, notes.map((note, at) => noteFigure(page, note, at)));
    if (SITE_URL && page.isEnglish) await writePreview(run, notes.findLast((note) => !note.hasRuleOn).figures[0]);
  }
  for (const { name, reading } of course.chapters) {
    const page = new Page(chapterPath(name), language);
    const { parts } = JSON.parse(program.reading_outline(read(release, reading.file)));
    const draw = ({ file, note }) => JSON.parse(painter.nth_note(new program.NotesFile(read(release, file)), note, [LAPTOP, PHONE].flat()));
    fill(page, parts.map((part) => captioned(page, `${part.run}/${part.note + 1}`, draw(part))));
  }
  for (const name of lessons) {
    const page = new Page(`lessons/${name}.html`, language);
    const steps = JSON.parse(painter.lesson(read(release, "lessons", `${name}.toml`), IN_LESSON));
    fill(page, steps.map(({ figures: [svg] }, at) => labelled(svg, page.pick([`The run at step ${at + 1}`, `第 ${at + 1} 步时的运行`]), "step")));
  }
}

// The loader asks only for stills that are there.
const listed = `data-stills="front ${runs.join(" ")}" data-sizes="${STILLS.map((size) => size.join("x")).join(" ")}"`;
write("index.html", read(site, "index.html").replace(/ id="boot-still"( data-\w+="[^"]*")*/, ` id="boot-still" ${listed}`));
console.log(`the figures of ${runs.length} runs and ${lessons.length} lessons are in ${join(site, "read")}`);
