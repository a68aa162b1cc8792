//! The command palette: finds any action by name.
//!
//! Keys can come faster than the page renders, so each acts on the latest query and row.

use crate::app::actions::analysis::compare;
use crate::app::actions::playing::{interventions, run};
use crate::app::actions::shell::dialog::close;
use crate::app::actions::shell::visit;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::playing::network;
use crate::app::panels::use_app;
use crate::app::panels::widgets::dialog::Frame;
use crate::app::state::analysis::comparison::name_of;
use crate::app::state::playing::context_actions::{self, Act};
use crate::app::state::playing::describe;
use crate::app::state::shell::command::{Command, key_name};
use crate::app::state::shell::ui::Dialog;
use crate::locale::{Language, word};
use netsplit_run::{Selection, gallery};
use netsplit_sim::NodeId;
use netsplit_teaching::address::Address;
use netsplit_teaching::theory::PAGES;
use netsplit_text::{Words, words};
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Clone)]
enum Effect {
    Command(Command),
    Act(Act),
    Compare(u32),
    Select(Selection),
    Open(Address),
}

#[derive(Clone)]
struct Entry {
    label: String,
    hint: String,
    icon: Icon,
    effect: Effect,
}

/// An entry, and the other words that find it: its label in the other language, and synonyms.
type Indexed = (Entry, String);

/// A part of an English label in lower case, and what else people type for it.
const SYNONYMS: [(&str, Words); 10] = [
    ("crash", words("kill stop fail", "宕机 故障 杀死")),
    ("restart", words("recover reboot", "恢复")),
    ("pause", words("freeze hang", "卡住 挂起")),
    ("cut ", words("partition isolate disconnect split sever", "切断 断开 断网 分区 脑裂")),
    ("cut off", words("the network in two", "把网络一分为二")),
    ("heal", words("reconnect repair mend", "恢复 修复 重连")),
    ("lose the disk", words("wipe erase format amnesia", "清空 擦除 格式化")),
    ("lie:", words("byzantine malicious", "拜占庭 作恶")),
    ("drop", words("lose", "丢包")),
    ("theme", words("dark light", "深色 浅色 暗色")),
];

/// So many entries are shown at a time.
const SHOWN: usize = 12;
/// Clusters larger than this are searched by selecting first.
const NODES: u16 = 50;

/// What is typed, and the row of the entries found that Enter runs.
#[derive(Clone, Default)]
struct Choice {
    query: String,
    row: usize,
}

#[component]
pub(crate) fn Palette() -> Html {
    let app = use_app();
    let language = app.language();
    let embedded = app.state().ui.embedded;
    let open = app.state().ui.dialog == Some(Dialog::Palette);
    let choice = use_mut_ref(Choice::default);
    let render = use_force_update();
    let all = use_memo(open, |open| if *open { index(&app) } else { Vec::new() });
    let ask = {
        let (choice, render) = (choice.clone(), render.clone());
        Callback::from(move |query: String| {
            choice.replace(Choice { query, row: 0 });
            render.force_update();
        })
    };
    let onclose = ask.reform(|()| String::new());
    let oninput = ask.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let Choice { query, row: current } = choice.borrow().clone();
    let found: Vec<&Entry> = search(&all, &query).collect();
    let onkeydown = {
        let (app, all) = (app.clone(), all.clone());
        Callback::from(move |event: KeyboardEvent| {
            let Choice { query, row } = choice.borrow().clone();
            let count = search(&all, &query).count().max(1);
            match event.key().as_str() {
                "ArrowDown" => choice.borrow_mut().row = (row + 1) % count,
                "ArrowUp" => choice.borrow_mut().row = (row + count - 1) % count,
                "Enter" => search(&index(&app), &query).nth(row).into_iter().for_each(|entry| run(&app, entry)),
                _ => return,
            }
            event.prevent_default();
            render.force_update();
        })
    };
    let option = |(row, entry): (usize, &&Entry)| {
        let onclick = {
            let (app, entry) = (app.clone(), (*entry).clone());
            Callback::from(move |_: MouseEvent| run(&app, &entry))
        };
        html! {
            <li role="option" id={format!("palette-{row}")} class="palette-row" aria-selected={(row == current).to_string()} {onclick}>
                { icon(entry.icon) }<span>{ &entry.label }</span><span class="palette-hint">{ &entry.hint }</span>
            </li>
        }
    };
    html! {
        <Frame of={Dialog::Palette} label={language.of(word::OPEN_PALETTE)} {onclose}>
            <input class="palette-input" role="combobox" aria-expanded="true" aria-controls="palette-list" autofocus={!embedded}
                aria-activedescendant={(!found.is_empty()).then(|| format!("palette-{current}"))} autocomplete="off"
                aria-label={language.of(word::OPEN_PALETTE)} placeholder={language.of(word::PALETTE_HINT)}
                value={query.clone()} {oninput} {onkeydown} />
            <ul class="palette-list" id="palette-list" role="listbox" aria-label={language.of(word::OPEN_PALETTE)}>
                { for found.iter().enumerate().map(option) }
            </ul>
            if found.is_empty() { <p class="empty">{ language.of(word::NOTHING_FOUND) }</p> }
        </Frame>
    }
}

/// All entries in the page's language.
fn index(app: &App) -> Vec<Indexed> {
    let (english, chinese) = (entries(app, Language::En), entries(app, Language::Zh));
    let indexed = |(english, chinese): (Entry, Entry)| {
        let label = english.label.to_ascii_lowercase();
        let synonyms =
            SYNONYMS.iter().filter(|(part, _)| label.contains(part)).flat_map(|(_, others)| [others.en, others.zh]);
        let terms = [label.as_str(), chinese.label.as_str()].into_iter().chain(synonyms).collect::<Vec<_>>().join(" ");
        (if app.language() == Language::Zh { chinese } else { english }, terms)
    };
    english.into_iter().zip(chinese).map(indexed).collect()
}

/// What a query finds, as many as are shown: first by label, then by other words.
fn search<'a>(all: &'a [Indexed], query: &'a str) -> impl Iterator<Item = &'a Entry> {
    let by_label = all.iter().filter(move |(entry, _)| matches(&entry.label, query));
    let by_terms = all.iter().filter(move |(entry, terms)| !matches(&entry.label, query) && matches(terms, query));
    by_label.chain(by_terms).map(|(entry, _)| entry).take(SHOWN)
}

/// Whether every word of the query is in the label.
fn matches(label: &str, query: &str) -> bool {
    let label = label.to_ascii_lowercase();
    query.to_ascii_lowercase().split_whitespace().all(|word| label.contains(word))
}

fn run(app: &App, entry: &Entry) {
    close(app, Dialog::Palette);
    match &entry.effect {
        Effect::Command(command) => command.run(app),
        Effect::Act(act) => interventions::act(app, act),
        Effect::Compare(branch) => compare::begin(app, *branch),
        Effect::Select(thing) => run::select(app, Some(*thing)),
        Effect::Open(address) => visit::go_to(app, address),
    }
}

/// Everything that can be done now: first with what is selected, then with the page, with every node, with the gallery.
fn entries(app: &App, language: Language) -> Vec<Entry> {
    let state = app.state();
    let run = &state.run;
    if app.address().borrow().is_unanswered() {
        return commands(language, |command| !command.needs_run()).chain(places(language)).collect();
    }
    if app.state().has_theory() {
        return commands(language, Command::is_of_theory).chain(places(language)).collect();
    }
    if state.is_posed() {
        return commands(language, Command::is_of_practice).chain(places(language)).collect();
    }
    if state.hides_answers() {
        return commands(language, Command::keeps_answers_hidden).chain(places(language)).collect();
    }
    let mut list = Vec::new();
    let mut actions = |thing: Selection, name: &str| {
        for action in context_actions::actions(run, thing, language) {
            let label = format!("{name}: {}", action.label);
            list.push(Entry { label, hint: String::new(), icon: action.icon, effect: Effect::Act(action.act) });
        }
    };
    match run.selection {
        Some(thing @ Selection::Message(name)) => actions(thing, &describe::message(run, name)),
        Some(thing @ Selection::Link(from, to)) => actions(thing, &format!("{} → {}", run.name(from), run.name(to))),
        Some(thing @ Selection::Node(node)) => actions(thing, run.name(node)),
        _ => {}
    }
    for action in network::actions(run, language) {
        list.push(Entry {
            label: action.label,
            hint: String::new(),
            icon: action.icon,
            effect: Effect::Act(action.act),
        });
    }
    for action in context_actions::to_try(run, false, language) {
        list.push(Entry {
            label: action.label,
            hint: String::new(),
            icon: action.icon,
            effect: Effect::Act(action.act),
        });
    }
    list.extend(commands(language, |command| !matches!(command, Command::Palette | Command::Clear)));
    for branch in run.branches().all().iter().filter(|branch| branch.number != run.branches().current()) {
        let label = language.pick(word::compare_branch(name_of(branch, language)));
        list.push(Entry { label, hint: String::new(), icon: Icon::Compare, effect: Effect::Compare(branch.number) });
    }
    let nodes = (0..run.session().names().len() as u16).take(usize::from(NODES)).map(NodeId);
    for node in nodes {
        let (name, thing) = (run.name(node), Selection::Node(node));
        let label = language.pick(word::go_to_node(name));
        list.push(Entry { label, hint: String::new(), icon: Icon::Target, effect: Effect::Select(thing) });
        if run.selection != Some(thing) {
            for action in context_actions::actions(run, thing, language) {
                let label = format!("{name}: {}", action.label);
                list.push(Entry { label, hint: String::new(), icon: action.icon, effect: Effect::Act(action.act) });
            }
        }
    }
    list.extend(places(language));
    list
}

fn commands(language: Language, wanted: fn(Command) -> bool) -> impl Iterator<Item = Entry> {
    Command::ALL.iter().copied().filter(move |command| wanted(*command)).map(move |command| {
        let hint = command.keys().first().map(|key| key_name(key, language)).unwrap_or_default();
        let label = language.of(command.word()).to_owned();
        Entry { label, hint, icon: Icon::Target, effect: Effect::Command(command) }
    })
}

/// The runs of the gallery and the pages of theory.
fn places(language: Language) -> impl Iterator<Item = Entry> {
    let open = move |what: &str| format!("{}: {what}", language.of(word::OPEN_RUN));
    let entry = |label, effect| Entry { label, hint: String::new(), icon: Icon::File, effect };
    let runs = gallery::entries()
        .map(move |run| entry(open(&run.full_name()), Effect::Open(Address::Scenario(run.full_name()))));
    runs.chain(PAGES.iter().map(move |page| {
        let address = Address::Theory(page);
        entry(open(&format!("{address}, {}", language.of(page.title))), Effect::Open(address))
    }))
}
