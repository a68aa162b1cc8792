// Marks the lines that ran, and scrolls to them.

/** @import { Marks } from "./settings.d.ts" */
import { foldedRanges, unfoldEffect } from "@codemirror/language";
import { RangeSet, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, GutterMarker, gutterLineClass } from "@codemirror/view";

/** The room above and below the lines that are revealed, in pixels. */
const MARGIN = 20;

/** @type {import("@codemirror/state").StateEffectType<Marks>} */
export const setMarks = StateEffect.define();

class GutterClass extends GutterMarker {
  /** @param {string} name */
  constructor(name) {
    super();
    this.elementClass = name;
  }
}

/** @param {import("@codemirror/state").Text} doc @param {Marks} marks */
function decorate(doc, { handlers, statements, lines, label, writer, thrown }) {
  /** The tint of each line. The later one is the stronger. @type {Map<number, string>} */
  const tints = new Map();
  for (const line of statements) tints.set(line, "ran");
  for (const line of lines) tints.set(line, "lit");
  if (writer) tints.set(writer[0], "lit writer");
  // In other steps, the line that throws keeps only its sign.
  if (thrown) tints.set(thrown, statements.length === 0 || statements.includes(thrown) ? "thrown" : "throws");
  const labels = new Map([[handlers[0]?.start ?? lines[0] ?? thrown, label], ...(writer ? [writer] : [])]);
  const inHandlers = new Set();
  for (const { start, end } of handlers) for (let line = start; line <= Math.min(end, doc.lines); line += 1) inHandlers.add(line);
  const [text, gutter] = /** @type {[any[], any[]]} */ ([[], []]);
  for (const line of new Set([...inHandlers, ...tints.keys()])) {
    if (line < 1 || line > doc.lines) continue;
    const names = [...(tints.get(line)?.split(" ") ?? []), ...(inHandlers.has(line) ? ["handler"] : [])];
    const attributes = labels.get(line) ? { "data-label": labels.get(line) ?? "" } : undefined;
    text.push(Decoration.line({ class: names.join(" "), attributes }).range(doc.line(line).from));
    gutter.push(new GutterClass(names.map((name) => `${name}-gutter`).join(" ")).range(doc.line(line).from));
  }
  return { text: RangeSet.of(text, true), gutter: RangeSet.of(gutter, true) };
}

/** @type {StateField<ReturnType<typeof decorate>>} */
export const lineMarks = StateField.define({
  create: () => ({ text: RangeSet.empty, gutter: RangeSet.empty }),
  update({ text, gutter }, { effects, changes, newDoc }) {
    const given = effects.find((it) => it.is(setMarks));
    return given ? decorate(newDoc, given.value) : { text: text.map(changes), gutter: gutter.map(changes) };
  },
  provide: (field) => [EditorView.decorations.from(field, (it) => it.text), gutterLineClass.from(field, (it) => it.gutter)],
});

/** Scrolls to the line that the marks name, with as much of its handler as fits. @param {EditorView} view @param {Marks} marks */
export function reveal(view, marks) {
  const { doc } = view.state;
  const number = marks.reveal?.[1];
  if (!number || number > doc.lines) return;
  const { start, end } = marks.handlers.find((it) => it.start <= number && number <= it.end) ?? { start: number, end: number };
  const lines = [Math.max(start, 1), number, Math.min(end, doc.lines)].map((it) => doc.line(it));
  foldedRanges(view.state).between(lines[1].from, lines[1].to, (from, to) => view.dispatch({ effects: unfoldEffect.of({ from, to }) }));

  const [{ top }, line, { bottom }] = lines.map((it) => view.lineBlockAt(it.from));
  const { scrollTop, clientHeight } = view.scrollDOM;
  if (top >= scrollTop && bottom + MARGIN <= scrollTop + clientHeight) return;
  // A handler that fits is centred. A longer one is shown from its start, unless that hides the line.
  const spare = Math.max((clientHeight - (bottom - top)) / 2, MARGIN);
  const above = Math.min(line.top - top + spare, clientHeight - line.height - 2 * MARGIN);
  // CodeMirror would also scroll the panels around it to a line that is far away.
  view.scrollDOM.scrollTop = line.top - above;
  // The heights of lines outside the window were estimates.
  const read = () => view.lineBlockAt(Math.min(line.from, view.state.doc.length)).top;
  requestAnimationFrame(() => view.requestMeasure({ read, write: (top) => (view.scrollDOM.scrollTop = top - above) }));
}
