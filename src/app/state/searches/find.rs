//! The state of the Find panel: the condition being typed, and a message pattern with its matches.

use crate::app::state::playing::run::CurrentRun;
use netsplit_analysis::find::{Lexicon, Match, Mistake, Names, Pattern, Query, pattern};
use netsplit_draw::Lit;
use netsplit_sim::Time;

/// The field for conditions in the page.
pub(crate) const FIELD: &str = "find-condition";
/// So many places of a pattern are kept.
const MOST: usize = 2_000;

/// What is looked for.
#[derive(Default)]
pub(crate) struct Finder {
    /// The condition as it stands in the field.
    pub text: String,
    /// Whoever has just opened the panel wants to write.
    pub eager: bool,
    /// What is wrong with it, once somebody has asked for it.
    pub mistake: Option<Mistake>,
    /// The line of the pseudo-code that one can be taken to.
    pub line: Option<usize>,
    /// The pattern that is looked for: one of [`Pattern::ALL`], of its size, and with messages of what type.
    pub shape: usize,
    pub size: Option<u32>,
    pub kind: Option<String>,
    /// Conditions to begin with, and the types of messages there are.
    pub examples: Vec<String>,
    pub messages: Vec<String>,
    pub found: Option<Found>,
    lexicon: Option<Lexicon>,
}

/// The places where a pattern was found, and which of them is shown.
pub(crate) struct Found {
    pub matches: Vec<Match>,
    /// How many there are, if not all are kept.
    pub all: usize,
    pub at: usize,
    lit: Lit,
}

impl Finder {
    /// Another run has taken the place of one: what was kept goes along, as far as it makes sense.
    pub fn follow(&mut self, before: &mut CurrentRun, now: &mut CurrentRun) {
        (self.mistake, self.found, self.line) = (None, None, None);
        let mut breakpoints = std::mem::take(&mut now.breakpoints);
        breakpoints.take_over(&mut before.breakpoints, || self.names(now));
        now.breakpoints = breakpoints;
    }
    /// What stands out in the diagram.
    pub fn lit(&self) -> Option<&Lit> {
        self.found.as_ref().map(|found| &found.lit)
    }
    /// Whether a place stands out in the diagram, or a line has its buttons.
    pub fn shows_something(&self) -> bool {
        self.line.is_some() || self.found.is_some()
    }
    /// Shows nothing any longer.
    pub fn put_away(&mut self) {
        (self.line, self.found) = (None, None);
    }

    /// Gets ready for a run: whoever opens the panel sees what can be asked of it.
    pub fn prepare(&mut self, run: &CurrentRun) {
        let lexicon = self.lexicon(run);
        let messages = lexicon.messages().map(str::to_owned).collect();
        (self.examples, self.messages) = (lexicon.examples(run.session()), messages);
        self.kind = self.kind.take().filter(|kind| self.messages.contains(kind));
    }
    /// What the protocol of a run knows; its scenarios are listened to when it is first asked for.
    fn lexicon(&mut self, run: &CurrentRun) -> &Lexicon {
        let known = self.lexicon.take().filter(|lexicon| lexicon.fits(run.session()));
        self.lexicon.insert(known.unwrap_or_else(|| Lexicon::of(run.session())))
    }
    fn names(&mut self, run: &CurrentRun) -> Names {
        self.lexicon(run).names(run.session())
    }
    /// Reads a condition in the words of a run.
    pub fn understand(&mut self, run: &CurrentRun, text: &str) -> Result<Query, Mistake> {
        Query::read(text, &self.names(run))
    }
    /// Reads the condition in the field.
    pub fn read(&mut self, run: &CurrentRun) -> Option<Query> {
        let text = std::mem::take(&mut self.text);
        let read = self.understand(run, &text);
        self.text = text;
        match read {
            Ok(query) => {
                self.mistake = None;
                Some(query)
            }
            Err(mistake) => {
                self.mistake = Some(mistake);
                None
            }
        }
    }

    /// The pattern as it is chosen.
    pub fn pattern(&self) -> Pattern {
        let pattern = Pattern::ALL[self.shape.min(Pattern::ALL.len() - 1)];
        self.size.map_or(pattern, |size| pattern.sized(size))
    }
    /// Looks for the pattern in all that is recorded.
    pub fn search(&mut self, run: &CurrentRun) {
        let mut matches = pattern::find(run.session().trace(), self.pattern(), self.kind.as_deref());
        let all = matches.len();
        matches.truncate(MOST);
        // The first that ends after the moment that is shown, as in a text that is searched from where one reads.
        let now = run.cursor().latest();
        let at = matches.iter().position(|found| found.events.last().copied() >= now).unwrap_or(0);
        self.found = Some(Found { matches, all, at, lit: Lit::default() });
        self.show(at);
    }
    /// Shows one of the places.
    pub fn show(&mut self, at: usize) {
        let Some(found) = &mut self.found else { return };
        let Some(shown) = found.matches.get(at) else { return };
        found.at = at;
        found.lit = Lit::exactly(shown.events.clone(), shown.messages.clone());
    }
}

impl Found {
    /// The place that is shown.
    pub fn shown(&self) -> Option<&Match> {
        self.matches.get(self.at)
    }
}

/// A place of a pattern in words: its messages.
pub(crate) fn told(found: &Match, run: &CurrentRun) -> String {
    let rows = found.messages.iter().filter_map(|id| run.session().trace().message(*id));
    let told = rows.map(|row| format!("{} {} → {}", row.tag.name, run.name(row.name.from), run.name(row.name.to)));
    told.collect::<Vec<_>>().join(", ")
}

/// When it is complete.
pub(crate) fn moment(found: &Match, run: &CurrentRun) -> Time {
    let last = found.events.last().and_then(|event| run.session().trace().event(*event));
    last.map_or(Time::ZERO, |row| row.at)
}
