//! Shows how the run of a puzzle or a question has ended.

use crate::app::icons::{Icon, icon};
use crate::app::state::lessons::puzzle::PuzzleState;
use crate::app::state::playing::run::CurrentRun;
use crate::locale::Language;
use netsplit_teaching::lesson::puzzle::violation;
use netsplit_text::{Bilingual, Words, told, words};
use yew::prelude::*;

pub(super) const TRY_WITH_RULE: Words = words("Try it with the rule on", "开启规则再试");

pub(super) fn outcome(is_good: bool, text: Bilingual, language: Language) -> Html {
    let (class, sign) = if is_good { ("outcome good", Icon::Check) } else { ("outcome other", Icon::Alert) };
    html! { <p {class}>{ icon(sign) }<span>{ language.pick(text) }</span></p> }
}

/// What the violated invariant says of the nodes.
pub(super) fn evidence(open: &PuzzleState, run: &CurrentRun, language: Language) -> Html {
    let mut facts = Vec::new();
    for fact in violation(&open.puzzle, run.session()).iter().flat_map(|it| &it.evidence) {
        let clause = Bilingual { en: fact.text.clone(), zh: fact.zh.clone() };
        let sentence = told!([clause], "{} {clause}.", "{} {clause}。", run.session().names()[fact.node.index()]);
        facts.push(html! { <li>{ language.pick(run.direction().renamed(&sentence, run.session())) }</li> });
    }
    html! { <ul>{ for facts }</ul> }
}
