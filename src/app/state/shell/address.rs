//! Reads and writes the address bar. It always holds the current run, so reloading, going back and sharing lose
//! nothing.

use super::history_entry::{self, HistoryEntry};
use crate::app::browser::load::Load;
use crate::app::browser::{self, panic_report, releases};
use crate::app::state::playing::run::CurrentRun;
use netsplit_run::branches::Branches;
use netsplit_run::link::{Excess, LinkError};
use netsplit_run::{Link, Tree, View, link};
use netsplit_sim::{Intervention, Moment, Planned};
use netsplit_teaching::address::{Address, AddressError};
use std::collections::BTreeMap;
use web_sys::Url;

pub(crate) use super::history_entry::fragment;

/// While a run plays, the address follows this often, in milliseconds: browsers refuse more than a hundred changes in
/// half a minute.
const PAUSE: f64 = 700.0;
/// The run that was open stays in view for so many milliseconds while another loads. Most loads are over by then, and
/// the page would only flicker.
const SHORT_LOAD: f64 = 200.0;
/// The longest fragment that is looked at: notes, and the link of their run.
const LONGEST: usize = 2 * link::LONGEST_LINK;

/// What the address holds, and whether that is still so.
#[derive(Default)]
pub(crate) struct AddressBar {
    shown: String,
    /// What the reader has brought, until something is opened.
    asked: Option<Address>,
    /// The files of what they want to see next.
    load: Load,
    stale: bool,
    written: f64,
    answer: Answer,
    /// Where to look for the release that made the link that was opened last. The address itself soon holds this
    /// release's run instead.
    release_finder: Option<String>,
    /// The entries of the browser's history that one run and its changes have made hold the same number as their state.
    series: u64,
    /// Whether the current entry has that number. One that the person has just brought has none.
    is_numbered: bool,
    /// The latest own notes of each series. An earlier entry holds earlier ones, and going back must lose no text.
    notes: BTreeMap<u64, String>,
}

/// Whether the page shows what the address asks for. Until it does, the address stays, so that reloading asks for the same again.
#[derive(Clone, Copy, PartialEq, Default)]
enum Answer {
    #[default]
    Open,
    /// It has begun to load at this time of the browser's clock. The run before it is still in view.
    JustAsked(f64),
    Loading,
    /// Nothing is on its way: loading has failed, or a dialog asks the person to choose.
    Missing,
    /// The page shows the worksheet, which has no run.
    Worksheet,
}

/// What a link can hold of a run.
pub(crate) enum Encoded {
    Whole(String),
    /// Only the branch that is played: a link has no room for all.
    PlayedBranch(String),
    TooLarge,
}

impl Encoded {
    pub fn of(run: &Link) -> Encoded {
        match link::encode(run) {
            Ok(text) => Encoded::Whole(text),
            Err(_) if run.branches.all().len() > 1 => {
                let played = Link { branches: Branches::default(), ..run.clone() };
                link::encode(&played).map_or(Encoded::TooLarge, Encoded::PlayedBranch)
            }
            Err(_) => Encoded::TooLarge,
        }
    }
    /// The same with more around its text.
    pub fn map(self, wrap: impl FnOnce(&str) -> String) -> Encoded {
        match self {
            Encoded::Whole(text) => Encoded::Whole(wrap(&text)),
            Encoded::PlayedBranch(text) => Encoded::PlayedBranch(wrap(&text)),
            Encoded::TooLarge => Encoded::TooLarge,
        }
    }
    pub fn text(&self) -> Option<&str> {
        match self {
            Encoded::Whole(text) | Encoded::PlayedBranch(text) => Some(text),
            Encoded::TooLarge => None,
        }
    }
    /// What stands for it in the address bar, which must not go on naming an earlier run.
    pub fn fragment(&self) -> &str {
        self.text().unwrap_or(Address::TOO_LARGE)
    }
}

/// What an address says before its `#` if the page stands in another.
pub(crate) const EMBED: &str = "embed";

/// The value of a parameter before the `#`.
pub(crate) fn parameter(name: &str) -> Option<String> {
    Url::new(&page()).ok()?.search_params().get(name)
}

/// Whether the page stands in another.
pub(crate) fn is_embedded() -> bool {
    parameter(EMBED).is_some()
}

/// The address of the same run in a page of its own.
pub(crate) fn unembedded() -> String {
    in_own_page(&fragment())
}

/// The address of a fragment in a page that stands in no other.
pub(crate) fn in_own_page(fragment: &str) -> String {
    let Ok(address) = Url::new(&page()) else { return joined(&page(), fragment) };
    address.search_params().delete(EMBED);
    joined(&address.href(), fragment)
}

/// The address up to its `#`.
fn page() -> String {
    let address = browser::window().location().href().unwrap_or_default();
    address.split('#').next().unwrap_or_default().to_owned()
}

fn joined(page: &str, fragment: &str) -> String {
    if fragment.is_empty() { page.to_owned() } else { format!("{page}#{fragment}") }
}

/// What a fragment asks for and at which step, or why it asks for nothing.
pub(crate) fn read(fragment: &str) -> Result<(Address, usize), AddressError> {
    if fragment.len() > LONGEST {
        return Err(LinkError::TooLarge(Excess::Text { characters: fragment.len(), most: LONGEST }).into());
    }
    Address::parse(fragment)
}

impl AddressBar {
    /// The run has moved on.
    pub fn stale(&mut self) {
        self.stale = true;
    }
    /// Whether it is time to follow it.
    pub fn due(&self, time: f64) -> bool {
        (self.stale || history_entry::is_behind()) && time - self.written > PAUSE
    }
    /// It was followed.
    pub fn written(&mut self, time: f64) {
        self.written = time;
    }
    /// Whether a fragment is the one that was written last.
    pub fn shows(&self, fragment: &str) -> bool {
        self.shown == fragment
    }
    /// Whether it asks for something that the page does not show.
    pub fn is_unanswered(&self) -> bool {
        self.answer != Answer::Open
    }
    /// Whether what it asks for is on its way.
    pub fn is_loading(&self) -> bool {
        matches!(self.answer, Answer::JustAsked(_) | Answer::Loading)
    }
    /// Takes note of what it asks for.
    pub fn ask(&mut self, address: Address) {
        self.asked = Some(address);
    }
    /// That, for whoever opens it.
    pub fn take_asked(&mut self) -> Option<Address> {
        self.asked.take()
    }
    /// Waits for files, until the reader goes elsewhere.
    pub fn wait(&mut self, load: Load) {
        self.load = load;
    }
    /// Whether the page shows no run, because the current one would be taken for what the address asks for.
    pub fn hides_run(&self) -> bool {
        matches!(self.answer, Answer::Loading | Answer::Missing | Answer::Worksheet)
    }
    /// Shows the worksheet, until something else is opened.
    pub fn show_worksheet(&mut self) {
        (self.answer, self.asked) = (Answer::Worksheet, None);
    }
    /// Whether that is shown.
    pub fn is_worksheet(&self) -> bool {
        self.answer == Answer::Worksheet
    }
    /// The address that opens the link that the person brought in the release that made it, if the site keeps releases.
    pub fn release_finder(&self) -> Option<&str> {
        self.release_finder.as_deref()
    }
    /// Takes a fragment that the person brought as it is. It is unanswered until something is opened.
    pub fn adopt(&mut self, fragment: &str) {
        self.shown = fragment.to_owned();
        (self.asked, self.load) = Default::default();
        self.answer = if self.hides_run() { Answer::Loading } else { Answer::JustAsked(browser::now()) };
        self.release_finder = releases::finder(fragment);
        match HistoryEntry::current().series {
            Some(series) => (self.series, self.is_numbered) = (series, true),
            None => self.begin_series(),
        }
        panic_report::remember(&self.shown, None);
    }
    /// Whether the run before has stayed in view for long enough.
    pub fn is_late(&self, now: f64) -> bool {
        matches!(self.answer, Answer::JustAsked(since) if now - since > SHORT_LOAD)
    }
    /// Takes the run before out of view, if another is loading.
    pub fn hide_run(&mut self) {
        if self.is_loading() {
            self.answer = Answer::Loading;
        }
    }
    /// Loading has ended without a run.
    pub fn stop_loading(&mut self) {
        if self.is_loading() {
            self.answer = Answer::Missing;
        }
    }
    /// Something has been opened: what it asks for, or what the person has chosen instead.
    pub fn answer(&mut self) {
        if self.answer == Answer::Open {
            self.begin_series();
        }
        self.answer = Answer::Open;
        (self.asked, self.load) = Default::default();
    }

    /// What comes next is no change of the run that was open. The clock gives a number that no earlier visit has used.
    pub fn begin_series(&mut self) {
        self.series = (js_sys::Date::now() as u64).max(self.series + 1);
        self.is_numbered = false;
    }
    /// The tab's storage for this series of entries.
    pub fn storage(&self) -> browser::RunStorage {
        browser::RunStorage { series: self.series }
    }
    /// Whether the person has come back to this entry, or has reloaded it.
    pub fn is_revisited(&self) -> bool {
        self.is_numbered
    }
    /// The own notes that were open last in this series of entries.
    pub fn latest_notes(&self) -> Option<String> {
        self.notes.get(&self.series).cloned()
    }
    /// Keeps those.
    pub fn keep_notes(&mut self, file: String) {
        self.notes.insert(self.series, file);
    }

    /// A new entry in the browser's history.
    pub fn push(&mut self, link: &str) {
        let before = std::mem::take(&mut self.shown);
        HistoryEntry { series: Some(self.series), search: None }.push(link);
        panic_report::remember(link, Some(&before));
        self.keep(link);
    }
    /// A new entry with the same address, for a run that has none of its own. Going back then opens that address again.
    pub fn push_again(&mut self) {
        self.push(&fragment());
        self.shown.clear();
    }
    /// The same entry, brought up to date.
    pub fn replace(&mut self, link: &str) {
        if self.shown != link || !self.is_numbered {
            HistoryEntry { series: Some(self.series), ..HistoryEntry::current() }.write(Some(link));
        }
        panic_report::remember(link, None);
        self.keep(link);
    }
    fn keep(&mut self, link: &str) {
        self.shown = link.to_owned();
        self.stale = false;
        self.is_numbered = true;
    }

    /// Before something is done to a run: should the program fail over it, this is the link that shows how.
    pub fn expect(&self, run: &CurrentRun, what: &Intervention<Tree>) {
        let mut link = run.link(View::default());
        let before = Encoded::of(&link);
        let (cursor, trace) = (link.cursor, run.session().trace());
        let earlier = trace.events_in(0..cursor.events).rev().take_while(|(_, row)| row.at == cursor.time);
        let when = Moment { at: cursor.time, after: earlier.count() as u32 };
        link.interventions.push(Planned { when, what: what.clone() });
        link.cursor.events = cursor.events.saturating_add(1);
        panic_report::remember(Encoded::of(&link).fragment(), Some(before.fragment()));
    }
}
