//! A change of a script, as the lines that were removed and added.

use crate::app::handle::App;
use netsplit_run::edits::Edit;
use netsplit_text::{Words, words};
use yew::prelude::*;

const CHANGE: Words = words("The change", "改动");

pub(crate) fn edits(app: &App, edits: &[Edit]) -> Html {
    let one = |Edit { was, now, .. }: &Edit| {
        let (was, now) = (code(was), code(now));
        // The column is narrow, so the indentation that all lines share is left out.
        let depths = was.iter().chain(&now).map(|line| line.len() - line.trim_start_matches(' ').len());
        let depth = depths.min().unwrap_or(0);
        html! {
            if was != now {
                <p>
                    <>{ for was.iter().map(|line| html! { <del>{ &line[depth..] }</del> }) }</>
                    <>{ for now.iter().map(|line| html! { <ins>{ &line[depth..] }</ins> }) }</>
                </p>
            }
        }
    };
    html! {
        if !edits.is_empty() {
            // A long change scrolls.
            <div class="edits" role="group" tabindex="0" aria-label={app.say(CHANGE)}>{ for edits.iter().map(one) }</div>
        }
    }
}

/// The lines without their comments, which would describe the original.
fn code(lines: &[String]) -> Vec<&str> {
    let all = lines.iter().filter_map(|line| line.split("//").next()).map(str::trim_end);
    all.filter(|line| !line.is_empty()).collect()
}
