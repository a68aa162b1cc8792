//! The highlighted copy of the script, which lies under the transparent text field.

use crate::app::editing::highlight::{self, Mark, Piece};
use crate::app::editing::{brackets, search};
use crate::app::editor_state::EditorState;
use std::ops::Range;
use yew::prelude::*;

/// The text line by line, in colours. `lit` has the lines that ran, and `thrown` the one of an exception, from 0.
pub(super) fn highlighted(editor: &EditorState, lit: &[u32], thrown: Option<u32>) -> Html {
    if editor.tokens.is_empty() && !editor.text.trim().is_empty() {
        let (before, after) = editor.text.split_at(editor.caret());
        return html! { <pre class="editor-under" aria-hidden="true">{ before }<span class="caret" />{ after }{ "\n" }</pre> };
    }
    let lines = highlight::lines(&editor.text, &marks(editor), Some(editor.caret()));
    let line =
        |(pieces, number)| html! { <Line {pieces} ran={lit.contains(&number)} threw={thrown == Some(number)} /> };
    html! { <pre class="editor-under" aria-hidden="true">{ for lines.into_iter().zip(0..).map(line) }</pre> }
}

fn marks(editor: &EditorState) -> Vec<(Range<usize>, Mark)> {
    let mut marks = highlight::syntax(&editor.tokens);
    marks.extend(editor.mistakes.iter().map(|it| (it.span.start as usize..it.span.end as usize, Mark::Mistake)));
    match brackets::at_caret(&editor.text, &editor.tokens, editor.caret()).filter(|_| editor.selection.is_empty()) {
        Some((one, Some(other))) => marks.extend([one, other].map(|at| (at..at + 1, Mark::Bracket))),
        Some((alone, None)) => marks.push((alone..alone + 1, Mark::UnmatchedBracket)),
        None => {}
    }
    for found in search::matches(&editor.text, &editor.query) {
        marks.extend((found == editor.selection).then(|| (found.clone(), Mark::CurrentMatch)));
        marks.push((found, Mark::Match));
    }
    marks
}

#[derive(Properties, PartialEq)]
struct LineProps {
    pieces: Vec<Piece>,
    ran: bool,
    threw: bool,
}

/// A component, so that a keystroke renders only the lines that it changes.
#[component]
fn Line(LineProps { pieces, ran, threw }: &LineProps) -> Html {
    html! { <span class={classes!("editor-line", ran.then_some("lit"), threw.then_some("thrown"))}>{ for pieces.iter().map(piece) }{ "\n" }</span> }
}

/// A piece of a line, in its colours.
pub(in crate::app::panels) fn piece(piece: &Piece) -> Html {
    match piece {
        Piece::Text(text, marks) => {
            html! { <span class={Classes::from_iter(highlight::classes(*marks))}>{ text }</span> }
        }
        Piece::Caret => html! { <span class="caret" /> },
    }
}
