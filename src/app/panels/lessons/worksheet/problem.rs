//! One problem of a worksheet, and its entry in the key.

use crate::app::browser;
use crate::app::panels::lessons::notes::with_values;
use crate::app::panels::playing::drawing::PrintedDrawing;
use crate::app::stage::printed;
use crate::app::state::lessons::worksheet::Worksheet;
use crate::locale::Language;
use netsplit_analysis::drawing::Drawing;
use netsplit_draw::Palette;
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::plain;
use netsplit_teaching::practice::{Field, Form, Kind, Picks, Problem};
use netsplit_text::{told, words};
use std::net::IpAddr;
use std::rc::Rc;
use yew::prelude::*;

pub(super) struct PrintedProblem {
    kind: &'static Kind,
    /// Its place among the problems of its kind, the first seed of its sheet, and its language.
    nth: usize,
    first_seed: Option<u32>,
    language: Language,
    /// All that it says, to recognise the same problem under another seed.
    words: String,
    pub task: Html,
    pub key: Html,
}

impl PrintedProblem {
    /// Whether it stays after a change of the sheet or of the language.
    pub fn belongs_to(&self, sheet: &Worksheet, language: Language) -> bool {
        self.nth < sheet.count(self.kind) && self.first_seed == sheet.seeds().next() && self.language == language
    }
}

/// Adds the first problem of the sheet that `posed` lacks.
pub(super) fn pose_next(sheet: &Worksheet, posed: &mut Vec<PrintedProblem>, palette: &Palette, language: Language) {
    let is_missing = |(place, kind): &(usize, &&Kind)| posed.get(*place).is_none_or(|it| it.kind != **kind);
    let Some((place, &kind)) = sheet.kinds().iter().enumerate().find(is_missing) else { return };
    let nth = posed.iter().filter(|it| it.kind == kind).count();
    let (first_seed, words) = (sheet.seeds().next(), String::new());
    let mut next =
        PrintedProblem { kind, nth, first_seed, language, words, task: Html::default(), key: Html::default() };
    // Each seed before `nth` has given an earlier problem, or has repeated one.
    for seed in sheet.seeds().skip(nth) {
        let address = Address::Problem(kind, seed).to_string();
        let Some(problem) = kind.problem(seed) else {
            // The search for it was long, and that for the next seed may be as long.
            let text = language.pick(told!("There is no problem {address}.", "没有题目 {address}。"));
            next.task = html! { <li key={address}>{ text }</li> };
            next.key = next.task.clone();
            break;
        };
        let words = format!("{}{}{}", problem.given.en, problem.figure_in_words.en, problem.question.en);
        if posed.iter().all(|it| it.words != words) {
            (next.task, next.key) = (task(&problem, &address, palette, language), key(&problem, &address, language));
            next.words = words;
            break;
        }
    }
    posed.insert(place, next);
}

/// The page's address without its scheme. Nothing if it is on this computer, where no student can open it.
pub(super) fn public_page() -> Option<String> {
    let location = browser::window().location();
    let is_public = !is_loopback(&location.hostname().ok()?);
    is_public.then_some(location.host().ok()? + &location.pathname().ok()?)
}

fn is_loopback(host: &str) -> bool {
    match host.trim_matches(['[', ']']).parse::<IpAddr>() {
        Ok(address) => address.is_loopback() || address.is_unspecified(),
        Err(_) => host.trim_end_matches('.').rsplit('.').next() == Some("localhost"),
    }
}

fn task(problem: &Problem, fragment: &str, palette: &Palette, language: Language) -> Html {
    let short = format!("{}#{fragment}", public_page().unwrap_or_default());
    html! {
        <li key={fragment}>
            <p>{ with_values(language.either(&problem.given), language) }</p>
            { figure(problem, palette, language) }
            <h3>{ with_values(language.either(&problem.question), language) }</h3>
            { room_to_answer(&problem.form, language) }
            <a href={format!("#{fragment}")}>{ short }</a>
        </li>
    }
}

fn figure(problem: &Problem, palette: &Palette, language: Language) -> Html {
    let label = plain(language.either(&problem.figure_in_words));
    if let Some(drawing) = Drawing::of(&problem.figure.scenario) {
        let blanks = Vec::from_iter(problem.form.fields().iter().filter_map(|field| field.at));
        return html! { <PrintedDrawing drawing={Rc::new(drawing)} {blanks} {label} /> };
    }
    match printed::svg(&problem.figure, palette, language) {
        Some(svg) => {
            html! { <img alt={label} src={format!("data:image/svg+xml,{}", String::from(js_sys::encode_uri_component(&svg)))} /> }
        }
        None => html! { <p>{ label }</p> },
    }
}

/// A box for each choice, and a line for each field that has no box in the figure.
fn room_to_answer(form: &Form, language: Language) -> Html {
    let how = match form {
        Form::Choices(Picks::One, _) => words("Tick one.", "请勾选一个。"),
        Form::Choices(Picks::Set, _) => {
            words("Tick all that fit, or write “none”.", "请勾选所有符合的；如果都不符合，请写“没有”。")
        }
        Form::Choices(Picks::Sequence, _) => {
            words("Number the ones you pick, in order.", "请在选中的项前按顺序写上序号。")
        }
        Form::Fields(fields) if fields.iter().any(|field| field.at.is_some()) => {
            words("Fill in the boxes.", "请在图中的方框里填写。")
        }
        Form::Fields(_) => words("", ""),
    };
    let mut parts = Vec::new();
    for choice in form.choices() {
        parts.push(html! { <p><span class="worksheet-box" /><span>{ with_values(language.either(&choice.label), language) }</span></p> });
    }
    for Field { label, quantity, .. } in form.fields().iter().filter(|field| field.at.is_none()) {
        let label = with_values(language.either(label), language);
        parts.push(html! { <p><span>{ label }</span><span class="worksheet-line" />{ quantity.unit() }</p> });
    }
    html! { <><p class="faint">{ language.of(how) }</p><div class="worksheet-answer">{ for parts }</div></> }
}

fn key(problem: &Problem, fragment: &str, language: Language) -> Html {
    let why = problem.explain(problem.key()).map(|why| why.sentence).unwrap_or_default();
    html! {
        <li key={fragment}>
            <p><b>{ with_values(language.either(&problem.write_right()), language) }</b></p>
            <p>{ with_values(language.either(&why), language) }</p>
            // It tells which sheet the key belongs to.
            <a href={format!("#{fragment}")}>{ fragment }</a>
        </li>
    }
}

#[test]
fn only_a_host_that_others_can_reach_is_printed() {
    let own = ["127.0.0.1", "127.1.2.3", "[::1]", "0.0.0.0", "localhost", "course.localhost"];
    let others = ["example.org", "127.example.org", "localhost.example.org", "192.0.2.7"];
    assert!(own.into_iter().all(is_loopback) && !others.into_iter().any(is_loopback));
}
