//! The script of a protocol of the catalogue, to be read, with the button that opens it in the editor.

use crate::app::actions::editor::script;
use crate::app::handle::App;
use crate::locale::{Language, word};
use netsplit_script::Design;
use netsplit_script::token::Kind;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// A part of a line, and the class of its colour.
type Piece = (String, Option<&'static str>);
type Lines = Rc<Vec<Vec<Piece>>>;

thread_local! {
    /// The latest script and its lines. Panels render ten times a second while a run plays.
    static LATEST: RefCell<(String, Lines)> = RefCell::default();
}

fn lines(text: &str) -> Lines {
    LATEST.with_borrow_mut(|latest| {
        if latest.0 != text {
            *latest = (text.to_owned(), coloured(text).into());
        }
        latest.1.clone()
    })
}

fn coloured(text: &str) -> Vec<Vec<Piece>> {
    let mut classes = vec![None; text.len()];
    for token in netsplit_script::highlight(text) {
        classes[token.span()].fill(match token.kind {
            Kind::Keyword => Some("word"),
            Kind::Number | Kind::Text => Some("value"),
            Kind::Comment => Some("comment"),
            Kind::Name | Kind::Sign | Kind::Wrong => None,
        });
    }
    let (mut lines, mut line) = (Vec::new(), Vec::<Piece>::new());
    for (at, letter) in text.char_indices().chain([(text.len(), '\n')]) {
        match line.last_mut() {
            _ if letter == '\n' => lines.push(std::mem::take(&mut line)),
            Some((text, class)) if *class == classes[at] => text.push(letter),
            _ => line.push((letter.into(), classes[at])),
        }
    }
    lines
}

/// The whole script. `executable` makes the item of a line that can run, from its number among those and its text.
pub(crate) fn source(app: &App, design: &Design, executable: &dyn Fn(usize, Html) -> Html) -> Html {
    let language = app.language();
    let lines = lines(&design.text);
    let is_wanted = |text: &str| language == Language::Zh || !text.trim_start().starts_with("// zh:");
    let wanted = design.text.lines().zip(lines.iter()).zip(0..).filter(|((text, _), _)| is_wanted(text));
    let item = |((text, pieces), row): ((&str, &Vec<Piece>), u32)| {
        let line =
            html! { <Line {row} indent={text.len() - text.trim_start_matches(' ').len()} pieces={pieces.clone()} /> };
        match design.lines.iter().position(|line| line.row == row) {
            Some(number) => executable(number, line),
            None => html! { <li class="code-line">{ line }</li> },
        }
    };
    let onclick = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| script::edit_protocol(&app))
    };
    html! {
        <>
            <div class="source-head">
                <button type="button" class="button" {onclick} data-action="edit-protocol">{ language.of(word::EDIT_PROTOCOL) }</button>
                <span class="faint">{ language.of(word::EDIT_PROTOCOL_HOW) }</span>
            </div>
            <ol class="code script-source">{ for wanted.map(item) }</ol>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct LineProps {
    /// From 0.
    row: u32,
    /// The number of spaces at its start.
    indent: usize,
    pieces: Vec<Piece>,
}

#[component]
fn Line(LineProps { row, indent, pieces }: &LineProps) -> Html {
    let mut pieces = pieces.clone();
    if let Some((text, _)) = pieces.first_mut() {
        text.drain(..*indent);
    }
    html! {
        <span class="source-line" data-row={(row + 1).to_string()}>
            <span>{ str::repeat(" ", *indent) }</span><span>{ for pieces.into_iter().map(|(text, class)| html! { <span {class}>{ text }</span> }) }</span>
        </span>
    }
}
