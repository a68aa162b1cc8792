//! Tells a failure in at most eight notes, as a teacher would.
//!
//! `listing.rs` lists what happens, as the data of `facts.rs`, and `ending.rs` finds what has failed. `paragraphs.rs` gathers
//! the facts into notes, and `wording.rs` puts them into words. This file adds what the original would have done where the change
//! acts. The facts that a note's words keep are also its subject, which its figure draws.

mod ending;
mod facts;
pub(super) mod find;
mod listing;
mod paragraphs;
pub(crate) mod voice;
mod wording;

use super::explain::{Gathered, after_failure};
use super::failure::Failure;
use super::findings::Findings;
use super::mended::Divergence;
use super::mended::original::OriginalRun;
use super::record::Record;
use super::text::{because, capitalised};
use super::value::shortened;
use crate::picture::{Act, card};
use ending::{Ending, LONGEST_HEADLINE};
use facts::Fact;
use netsplit_run::file::document::written;
use netsplit_run::notes::{LONGEST_NOTE, LONGEST_TITLE};
use netsplit_run::{Recorded, Scenario, Session, Tree};
use netsplit_sim::{Bilingual, EventId, NodeId, told};
use netsplit_text::words;
use paragraphs::{Layout, Paragraph};
use std::collections::BTreeMap;
use voice::Voice;
use wording::{Brevity, caption, sentence};

/// A failure in a few notes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ToldRun {
    /// What has failed, without a full stop.
    pub headline: Bilingual,
    /// Whether something never happens that should.
    pub is_stall: bool,
    /// One to eight, in the order of the run. The last one tells the failure.
    pub notes: Vec<ToldNote>,
    /// The indexes of the notes in which the change or a bug acts.
    pub marked: Vec<usize>,
    /// What becomes of the run with the original's script, if there is one.
    pub original: Option<OriginalRun>,
    /// A sentence on that, unless a note says where the change acts.
    pub remark: Option<Bilingual>,
}

/// One sentence at an event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ToldNote {
    /// The last event that it tells.
    pub event: EventId,
    /// What has happened since the note before.
    pub text: Bilingual,
    /// The same in a few words.
    pub caption: Bilingual,
    /// The messages, timeouts, requests and faults that its text tells.
    pub acts: Vec<Act>,
    /// The English labels of the rows of each node's card that its text tells.
    pub rows: BTreeMap<NodeId, Vec<String>>,
    /// The nodes that act in it.
    pub look: Vec<NodeId>,
    /// The nodes at which the failure shows, each with a word.
    pub wrong: Vec<(NodeId, Bilingual)>,
}

/// Tells a failure of a run that can be replayed. If its script is a changed one of the `original`'s, notes say where the
/// change acts. The cursor ends where it was.
pub fn tell_failure(session: &mut dyn Session, failure: &Failure, original: Option<&Scenario>) -> ToldRun {
    after_failure(session, failure, |session| {
        let gathered = Gathered::of(session, failure, &mut |_| {});
        let mut findings = gathered.findings(session, failure, original);
        findings.finish();
        let voice = Voice::of(session, original, findings.outline.end);
        let facts = listing::facts(&findings, &voice);
        Teller { findings: &findings, record: findings.outline.record, ending: Ending::of(&findings, &voice) }
            .tell(&facts)
    })
}

struct Teller<'a> {
    findings: &'a Findings<'a>,
    record: &'a Record,
    ending: Ending<'a>,
}

impl Teller<'_> {
    fn tell(&self, facts: &[Fact]) -> ToldRun {
        let (findings, end) = (self.findings, self.findings.outline.end);
        let mut stops = Vec::from_iter(findings.divergences.iter().map(|it| it.event).filter(|event| *event < end));
        stops.push(end);
        let note_length = &|paragraph: &Paragraph, brevity| self.text(paragraph, brevity).en.chars().count();
        let paragraphs = Layout { record: self.record, stops, note_length }.paragraphs(facts);
        let mut notes = Vec::from_iter(paragraphs.iter().map(|paragraph| self.note(paragraph)));
        let headline = fitted(&self.ending.headline(), LONGEST_HEADLINE);
        let is_stall = findings.failure.is_stall();
        if let Some(last) = notes.last_mut() {
            let word = if is_stall {
                told!("waits", "在等待")
            } else {
                told!("the check fails here", "检查在此失败")
            };
            last.caption = headline.clone();
            last.look.retain(|node| !self.ending.nodes.contains(node));
            last.wrong.extend(self.ending.nodes.iter().map(|node| (*node, word.clone())));
        }
        ToldRun {
            headline,
            is_stall,
            marked: (0..notes.len()).filter(|nth| self.divergence(notes[*nth].event).is_some()).collect(),
            notes,
            original: findings.original.clone(),
            remark: findings.remark_on_original(),
        }
    }

    fn divergence(&self, event: EventId) -> Option<&Divergence> {
        self.findings.divergences.iter().find(|it| it.event == event)
    }

    /// With the longest wording that fits.
    fn note(&self, paragraph: &Paragraph) -> ToldNote {
        let (record, event) = (self.record, paragraph.event);
        let fits = |brevity: &Brevity| self.text(paragraph, *brevity).en.chars().count() <= LONGEST_NOTE;
        let brevity = Brevity::ALL.into_iter().find(fits).unwrap_or(Brevity::Least);
        let (mut acts, mut variables, mut look) = (Vec::new(), Vec::new(), Vec::new());
        for fact in paragraph.facts.iter().filter(|fact| brevity.keeps(fact)) {
            acts.extend(&fact.acts);
            if let Some(node) = fact.node {
                variables.extend(fact.variables().into_iter().map(|name| (node, name.to_owned())));
                push_new(&mut look, node);
            }
        }
        if let Some(instead) = self.divergence(event).and_then(|it| it.difference(record)) {
            let sent = record[event].sent.iter().filter(|id| Some(record[**id].kind.as_str()) == instead.sent_kind());
            acts.extend(sent.map(|id| Act::Message(*id)));
            variables.extend(record[event].node.zip(instead.variable().map(str::to_owned)));
        }
        if event == self.findings.outline.end {
            acts.extend(self.ending.acts(brevity));
        }
        ToldNote {
            event,
            text: fitted(&self.text(paragraph, brevity), LONGEST_NOTE),
            caption: fitted(&paragraph.main_fact().map(|it| caption(record, it)).unwrap_or_default(), LONGEST_TITLE),
            acts: self.happened(acts, event),
            rows: self.rows(variables, event),
            look,
            wrong: Vec::new(),
        }
    }

    fn text(&self, paragraph: &Paragraph, brevity: Brevity) -> Bilingual {
        let record = self.record;
        let mut sentences = Vec::new();
        let own = sentence(record, &paragraph.facts, brevity);
        if !own.en.is_empty() {
            sentences.push(told!([own], "{own}.", "{own}。"));
        }
        if let Some(divergence) = self.divergence(paragraph.event) {
            let culprit = divergence.culprit.name();
            let mut text = match divergence.is_again {
                true => told!([culprit], "{culprit} acts here again", "{culprit}在这里再次起作用"),
                false => told!([culprit], "{culprit} acts here", "{culprit}在这里起作用"),
            };
            if let Some(instead) = divergence.instead(record, 1) {
                let instead =
                    because(instead, if brevity < Brevity::NoReason { divergence.reason(record) } else { None });
                text = told!([text, instead], "{text}: {instead}", "{text}：{instead}");
            }
            sentences.push(told!([text], "{text}.", "{text}。"));
        }
        if paragraph.event == self.findings.outline.end {
            // Beside the words on the change, the caption is enough to say how the check fails.
            let is_crowded = self.divergence(paragraph.event).is_some() && brevity >= Brevity::NoMinorFacts;
            let is_short = is_crowded && !self.findings.failure.is_stall();
            sentences.push(self.ending.text(if is_short { Brevity::Least } else { brevity }));
        }
        Bilingual::joined(&sentences, words(" ", ""))
    }

    /// Each of some acts once, without the messages that still wait for the disk after an event.
    fn happened(&self, acts: Vec<Act>, event: EventId) -> Vec<Act> {
        let sent = self.findings.session.trace().sent_before(event.0 + 1);
        let mut all = Vec::new();
        for act in acts {
            if !matches!(act, Act::Message(id) if id.0 >= sent) {
                push_new(&mut all, act);
            }
        }
        all
    }

    /// The variables that have a row on their node's card after an event.
    fn rows(&self, variables: Vec<(NodeId, String)>, event: EventId) -> BTreeMap<NodeId, Vec<String>> {
        let session = self.findings.session;
        let mut rows: BTreeMap<NodeId, Vec<String>> = BTreeMap::new();
        if let Recorded::Run(recording) = session.recorded()
            && !variables.is_empty()
        {
            let world = recording.world_after(event.0 + 1);
            for (node, name) in variables {
                if card(session, &*world, node).rows.iter().any(|row| row.label.en == name) {
                    push_new(rows.entry(node).or_default(), name);
                }
            }
        }
        rows
    }
}

fn push_new<T: PartialEq>(all: &mut Vec<T>, item: T) {
    if !all.contains(&item) {
        all.push(item);
    }
}

/// A text of at most so many characters.
fn fitted(text: &Bilingual, room: usize) -> Bilingual {
    let fit = |text: &str| match text.chars().count() <= room {
        true => text.to_owned(),
        false => shortened(text, room - " …".chars().count()),
    };
    capitalised(Bilingual { en: fit(&text.en), zh: fit(&text.zh) })
}

impl ToldRun {
    /// The file of these notes, without `scenario`. The session is the run that they tell.
    pub fn file(&self, session: &dyn Session) -> String {
        let names = session.names();
        let quoted = |text: &str| written(&Tree::Text(text.to_owned()));
        let list = |texts: Vec<String>| written(&Tree::List(texts.into_iter().map(Tree::Text).collect()));
        let name = |node: &NodeId| names.get(node.index()).cloned().unwrap_or_default();
        let Bilingual { en, zh } = &self.headline;
        let mut file = format!("title = {}\nzh.title = {}\n", quoted(en), quoted(zh));
        for ToldNote { event, text, caption, acts, rows, look, wrong } in &self.notes {
            file += &format!("\n[[note]]\nevent = {}\nlook = {}\n", event.0, list(look.iter().map(name).collect()));
            for (key, it) in
                [("text", &text.en), ("zh", &text.zh), ("caption", &caption.en), ("caption-zh", &caption.zh)]
            {
                file += &format!("{key} = {}\n", quoted(it));
            }
            let conditions = acts.iter().filter_map(|act| act.condition(session.trace(), names, *event));
            file += &format!("subject.acts = {}\n", list(conditions.collect()));
            for (node, labels) in rows {
                file += &format!("subject.rows.{} = {}\n", quoted(&name(node)), list(labels.clone()));
            }
            for (node, Bilingual { en, zh }) in wrong {
                file += &format!("wrong.{} = {{ text = {}, zh = {} }}\n", quoted(&name(node)), quoted(en), quoted(zh));
            }
        }
        file
    }
}
