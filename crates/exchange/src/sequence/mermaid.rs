//! Writes a story as a Mermaid sequence diagram. Each step is a note.

use super::text::Font;
use super::{Sequence, columns};
use crate::mermaid::escaped;
use netsplit_analysis::why::Arrow;
use netsplit_sim::NodeId;

/// Mermaid makes a note as wide as its longest line.
const NOTE_WIDTH: f64 = 280.0;
/// Backgrounds are translucent, so that they suit light and dark pages.
const CONFLICT: &str = "rgba(220, 60, 20, 0.2)";
const DECISIVE: &str = "rgba(230, 160, 0, 0.2)";

impl Sequence<'_> {
    /// The steps in view as Mermaid's text.
    pub fn mermaid(self) -> String {
        let story = self.story;
        let mut nodes = columns::order(self);
        if nodes.is_empty() {
            nodes.push(NodeId(0)); // a note needs a participant
        }
        let all = format!("p{},p{}", nodes[0].0, nodes[nodes.len() - 1].0);
        let mut lines = vec!["sequenceDiagram".to_owned()];
        lines.extend(nodes.iter().map(|node| format!("participant p{} as {}", node.0, escaped(self.name(*node)))));
        lines.push(note(
            &all,
            &[self.say(&story.settings), self.say(&story.contradiction), self.values(), self.say(&story.cause)],
        ));
        for index in self.in_view() {
            let step = &story.steps[index];
            let tags: String = self.tags(step).iter().flat_map(|(_, word)| ["(", word, ") "]).collect();
            let colour = step.is_conflict.then_some(CONFLICT).or(step.is_decisive.then_some(DECISIVE));
            let over = step.node.map_or_else(|| all.clone(), |node| format!("p{}", node.0));
            let code = step.line.as_ref().map(|line| self.code(line)).unwrap_or_default();
            lines.extend(colour.map(|colour| format!("rect {colour}")));
            lines.extend(
                self.arrows_at(index).filter(|it| it.received == Some(index)).map(|it| self.message(it, &nodes)),
            );
            lines.push(note(
                &over,
                &[
                    format!("{}. {tags}{}", step.number, self.say(&step.text())),
                    self.say(&step.label()),
                    self.say(&step.handler),
                    code,
                    self.folded_note(index),
                ],
            ));
            lines.extend(
                self.arrows_at(index).filter(|it| it.received != Some(index)).map(|it| self.message(it, &nodes)),
            );
            lines.extend(colour.map(|_| "end".to_owned()));
        }
        lines.push(note(
            &all,
            &[self.say(&story.origin), self.say(&story.trigger), self.small_print(), self.say(&story.left_out)],
        ));
        lines.join("\n  ") + "\n"
    }

    /// Mermaid has no arrow without a participant at each end, so such a message is a note.
    fn message(self, arrow: &Arrow, lanes: &[NodeId]) -> String {
        let absent = self.absent_ends(&[arrow], lanes);
        if !absent.is_empty() {
            let present = if lanes.contains(&arrow.from) { arrow.from } else { arrow.to };
            return note(&format!("p{}", present.0), &[absent + &self.label_in_row(arrow)]);
        }
        let line = match arrow {
            Arrow { is_lost: true, .. } => "--x",
            Arrow { is_in_flight: true, .. } => "--)",
            _ => "->>",
        };
        format!("p{}{line}p{}: {}", arrow.from.0, arrow.to.0, escaped(&self.label_in_row(arrow)))
    }
}

fn note(over: &str, texts: &[String]) -> String {
    let lines = texts.iter().flat_map(|text| Font::Sentence.wrapped(text, NOTE_WIDTH)).map(|line| escaped(&line));
    format!("Note over {over}: {}", lines.collect::<Vec<_>>().join("<br/>"))
}
