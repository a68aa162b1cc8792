//! Every mechanical one-line change of the textbook scripts, and `disk` to `memory` in the other seven protocols, each with the
//! answer that `changes.tsv` has for it. `NETSPLIT_BLESS=1` rewrites the answers, and keeps the reasons. The notes of each find must
//! pass the checks of `told_finds.rs`.

use crate::told_finds::{Mistake, mistakes_in_link, mistakes_in_notes};
use netsplit_analysis::flaws::flaws;
use netsplit_run::script::with_other_script;
use netsplit_run::{Scenario, gallery, open_to_judge};
use netsplit_sample::sample;
use netsplit_script::script::NO_MISTAKES;
use netsplit_script::token::{Kind, Token, tokens};
use netsplit_script::{Changed, appendix_line};
use netsplit_search::hunt::change::{ChangeSearch, Finding};
use netsplit_search::why_change_is_unknown;
use netsplit_teaching::changed_rule::original;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Mutex;

const TABLE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/changes.tsv");
const HEAD: &str = "scenario\tline\twas\tnow\tanswer\twhy\n";
const TEXTBOOKS: [&str; 3] = ["script/textbook-2pc", "script/textbook-paxos", "script/textbook-raft"];
/// Mutual exclusion has two algorithms in one script.
const OTHERS: [&str; 8] = [
    "mutual-exclusion/ricart-agrawala",
    "mutual-exclusion/token-ring",
    "primary-backup/calm",
    "kafka-replication/calm",
    "chain-replication/calm",
    "spanner/calm",
    "chord/calm",
    "cache/calm",
];
const COMPARISONS: [&str; 6] = ["==", "!=", "<", "<=", ">", ">="];
/// These words begin something that has a block.
const HEADS: [&str; 7] = ["kind", "on", "function", "if", "else", "for", "while"];

/// A part of a script, and what takes its place.
type Edit = (Range<usize>, &'static str);

/// The tokens of a script's rules.
struct Rules<'a> {
    script: &'a str,
    tokens: Vec<Token>,
}

impl<'a> Rules<'a> {
    fn of(script: &'a str) -> Rules<'a> {
        let end: usize = script.lines().take(appendix_line(script).unwrap() as usize - 1).map(|it| it.len() + 1).sum();
        let mut tokens = tokens(&script[..end]);
        tokens.retain(|token| token.kind != Kind::Comment);
        Rules { script, tokens }
    }
    fn word(&self, at: usize) -> &'a str {
        self.tokens.get(at).map_or("", |token| token.of(self.script))
    }
    fn span(&self, tokens: Range<usize>) -> Range<usize> {
        self.tokens[tokens.start].span().start..self.tokens[tokens.end - 1].span().end
    }
    fn places(&self, words: &[&str]) -> Vec<usize> {
        (0..self.tokens.len()).filter(|at| words.contains(&self.word(*at))).collect()
    }
    /// The first of some places that is outside the brackets which open on the way, and at which the search `ends`.
    fn scan(&self, mut places: impl Iterator<Item = usize>, ends: impl Fn(usize) -> bool) -> usize {
        let mut depth = 0;
        let found = places.find(|at| {
            if depth == 0 && ends(*at) {
                return true;
            }
            depth += i32::from(["(", "[", "{"].contains(&self.word(*at)));
            depth -= i32::from([")", "]", "}"].contains(&self.word(*at)));
            false
        });
        found.unwrap_or(self.tokens.len())
    }
    fn after(&self, at: usize, words: &[&str]) -> usize {
        self.scan(at + 1..self.tokens.len(), |it| self.tokens[it].first || words.contains(&self.word(it)))
    }

    fn disks(&self) -> Vec<Edit> {
        self.places(&["disk"]).into_iter().map(|at| (self.span(at..at + 1), "memory")).collect()
    }

    fn comparisons(&self) -> Vec<Edit> {
        let mut edits = Vec::new();
        for at in self.places(&COMPARISONS) {
            let others = COMPARISONS.into_iter().filter(|other| *other != self.word(at));
            edits.extend(others.map(|other| (self.span(at..at + 1), other)));
        }
        let memberships = self.places(&["in"]).into_iter().filter(|at| self.word(at - 2) == "if");
        edits.extend(memberships.map(|at| (self.span(at..at + 1), "not in")));
        edits.extend(self.places(&["not"]).into_iter().map(|at| (self.span(at..at + 1), "")));
        edits
    }

    fn conditions(&self) -> Vec<Edit> {
        let mut edits = Vec::new();
        for at in self.places(&["if"]) {
            let block = self.after(at, &["{"]);
            edits.push((self.span(at + 1..block), "true"));
            // Otherwise it is the same as dropping the block's only statement.
            if self.word(self.after(block + 1, &[";", "}"])) != "}" || self.tokens[block + 1].first {
                edits.push((self.span(at + 1..block), "false"));
            }
        }
        for at in self.places(&["and", "or"]) {
            let neutral = if self.word(at) == "and" { "true" } else { "false" };
            let first = self.scan((0..at).rev(), |it| ["if", "=", "(", "and", "or"].contains(&self.word(it))) + 1;
            let end = self.after(at, &["{", ")", "and", "or"]);
            edits.extend([(self.span(first..at), neutral), (self.span(at + 1..end), neutral)]);
        }
        edits
    }

    fn statements(&self) -> Vec<Edit> {
        let (mut edits, mut at) = (Vec::new(), 0);
        while at < self.tokens.len() {
            at = match self.word(at) {
                "}" | ";" => at + 1,
                word if HEADS.contains(&word) => self.scan(at..self.tokens.len(), |it| self.word(it) == "{") + 1,
                // Without its declaration, a name is a mistake.
                "let" | "disk" | "memory" => self.after(at, &[";", "}"]),
                _ => {
                    let end = self.after(at, &[";", "}"]);
                    edits.push((self.span(at..end), ""));
                    end
                }
            };
        }
        edits
    }
}

struct Change {
    /// Its first four columns.
    key: String,
    original: Scenario,
    text: String,
}

fn changes() -> Vec<Change> {
    let mut all = Vec::new();
    for name in TEXTBOOKS.into_iter().chain(OTHERS) {
        let original = original(&gallery::find(name).expect(name)).unwrap();
        let script = original.script().unwrap();
        let rules = Rules::of(script);
        let mut edits = rules.disks();
        if TEXTBOOKS.contains(&name) {
            edits.extend([rules.comparisons(), rules.conditions(), rules.statements()].concat());
        }
        edits.sort_by_key(|(span, _)| (span.start, span.end));
        edits.dedup();
        for (span, replacement) in edits {
            let row = script[..span.start].matches('\n').count();
            let text = [&script[..span.start], replacement, &script[span.end..]].concat();
            let [was, now] = [script, &text].map(|it| it.lines().nth(row).unwrap().split("//").next().unwrap().trim());
            all.push(Change { key: format!("{name}\t{}\t{was}\t{now}", row + 1), original: original.clone(), text });
        }
    }
    all
}

/// What one round of the page's search answers, in a word, what it adds to that, and its find.
fn answer(Change { original, text, key }: &Change) -> (&'static str, String, Option<Scenario>) {
    let changed = match Changed::between(original.script().unwrap(), text) {
        Changed::Rules(script) => with_other_script(original, &script).expect(key),
        Changed::Blinds(why) => return ("unknown", why.en, None),
        other => panic!("{key}: {other:?}"),
    };
    let failure = |find: &Scenario| {
        let mut session = open_to_judge(find.clone()).unwrap();
        session.advance(find.until, u32::MAX);
        flaws(&*session)[0].1.subject()
    };
    let (mut search, mut stall) = (ChangeSearch::new(original, &changed, 0, 1).unwrap(), None);
    while search.progress().percent < 100 {
        match search.turn().unwrap() {
            Some(Finding::Unsafe(find)) => {
                let failure = failure(&find.scenario);
                return (if failure == NO_MISTAKES { "mistake" } else { "unsafe" }, failure, Some(find.scenario));
            }
            Some(Finding::Stalls(find)) => stall = Some(find.scenario),
            None => {}
        }
    }
    let progress = search.progress();
    let doubt = why_change_is_unknown(&changed, &progress.covered, progress.sizes.iter().map(|it| it.runs).sum());
    match (stall, doubt) {
        (Some(find), _) => ("stalls", failure(&find), Some(find)),
        (None, Some(why)) => ("unknown", why.en, None),
        (None, None) => ("nothing", String::new(), None),
    }
}

fn mistakes(find: &Scenario, original: &Scenario) -> Vec<Mistake> {
    [mistakes_in_notes(find, original), mistakes_in_link(find, original)].concat()
}

/// The answer and the reason of each row, by its first four columns.
fn table() -> BTreeMap<String, (String, String)> {
    let row = |line: &str| {
        let [why, answer, key] = Vec::from_iter(line.rsplitn(3, '\t'))[..] else { panic!("six columns: {line}") };
        (key.to_owned(), (answer.to_owned(), why.to_owned()))
    };
    std::fs::read_to_string(TABLE).unwrap().lines().skip(1).map(row).collect()
}

#[test]
fn the_table_has_each_change_and_a_reason_wherever_nothing_is_found() {
    let (table, changes) = (table(), changes());
    assert_eq!(table.len(), changes.len());
    for Change { key, .. } in changes {
        let (answer, why) = table.get(&key).unwrap_or_else(|| panic!("the table lacks {key}"));
        let is_explained = why.starts_with("harmless: ") || why.starts_with("missed: ");
        assert!(answer != "nothing" || is_explained, "say why nothing is found: {key}");
    }
}

#[test]
fn every_mechanical_change_gets_the_answer_of_the_table() {
    let (table, changes) = (table(), changes());
    let (open, answers) = (Mutex::new(changes.iter()), Mutex::new(BTreeMap::new()));
    let next = || open.lock().unwrap().next();
    std::thread::scope(|scope| {
        for _ in 0..std::thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| {
                while let Some(change) = next() {
                    let (answer, detail, find) = answer(change);
                    let wrong = find.map(|find| mistakes(&find, &change.original)).unwrap_or_default();
                    answers.lock().unwrap().insert(&change.key, (answer, detail, wrong));
                }
            });
        }
    });

    let (answers, mut written, mut differences) = (answers.into_inner().unwrap(), HEAD.to_owned(), String::new());
    for Change { key, .. } in &changes {
        let (answer, detail, mistakes) = &answers[key];
        for mistake in mistakes {
            differences += &format!("{key}: {mistake:?}\n");
        }
        match table.get(key) {
            Some((known, why)) if known == answer => written += &format!("{key}\t{answer}\t{why}\n"),
            known => {
                differences += &format!("{key}: {answer} {detail}, and the table has {known:?}\n");
                written += &format!("{key}\t{answer}\t{detail}\n");
            }
        }
    }
    if std::env::var_os("NETSPLIT_BLESS").is_some() {
        return std::fs::write(TABLE, written).unwrap();
    }
    assert!(differences.is_empty(), "{differences}");
}

/// The search for a stall takes a whole round, so only the test above has those.
#[test]
fn the_finds_of_unsafe_changes_of_two_phase_commit_are_told_truly() {
    let table = table();
    let is_quick = |change: &Change| change.original.name == TEXTBOOKS[0] && table[&change.key].0 == "unsafe";
    for change in sample(changes().into_iter().filter(is_quick)) {
        let (.., find) = answer(&change);
        assert_eq!(mistakes(&find.expect(&change.key), &change.original), [], "{}", change.key);
    }
}

/// A check that is idle makes an answer unknown, so none may be in an original.
#[test]
fn a_variable_that_nothing_uses_is_harmless_in_every_original() {
    let mut originals: Vec<Scenario> = Vec::new();
    for original in gallery::entries().filter_map(|entry| original(&entry.scenario().unwrap())) {
        if !originals.contains(&original) {
            originals.push(original);
        }
    }
    let mut wrong = Vec::new();
    for original in originals {
        let text = format!("{}\nmemory unused = 0\n", original.script().unwrap());
        let change = Change { key: original.name.clone(), original, text };
        let (answer, detail, _) = answer(&change);
        wrong.extend((answer != "nothing").then_some((change.key, answer, detail)));
    }
    assert_eq!(wrong, []);
}
