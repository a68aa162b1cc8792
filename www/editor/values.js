// Shows the value of the name under the pointer.

/** @import { Page } from "./settings.d.ts" */
import { hoverTooltip } from "@codemirror/view";

/** A name, with the names before its dots: `raft.log`. It does not begin after a dot, as in `peers[0].next`. */
const CHAIN = /(?<![\w$]|[^.]\.)[a-z_$][\w$]*(?:\??\.[a-z_$][\w$]*)*/gi;

/** @param {() => Page} page */
export const values = (page) =>
  hoverTooltip((view, position) => {
    const line = view.state.doc.lineAt(position);
    const word = view.state.wordAt(position);
    if (!word) return null;
    const chains = [...line.text.slice(0, word.to - line.from).matchAll(CHAIN)];
    const chain = chains.find((it) => line.from + it.index + it[0].length === word.to);
    const text = chain && page().describeValue(chain[0].replaceAll("?", ""));
    if (!text) return null;
    const dom = Object.assign(document.createElement("div"), { className: "value-tip", textContent: text });
    return { pos: word.from, end: word.to, above: true, create: () => ({ dom }) };
  });
