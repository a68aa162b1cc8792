//! Tells a failure in at most eight notes, as a teacher would.
//!
//! `facts.rs` lists what happens, in the author's moments if the script has any. `paragraphs.rs` gathers those facts into
//! sentences, and leaves out the least important ones until they fit. `ending.rs` says what has failed. This file adds what
//! the original would have done where the change acts.

mod ending;
mod facts;
mod paragraphs;
pub(crate) mod voice;

use super::explain::{Gathered, after_failure};
use super::failure::Failure;
use super::findings::Findings;
use super::mended::original::OriginalRun;
use super::text::{because, capitalised};
use super::value::shortened;
use ending::{LONGEST_HEADLINE, add_ending};
use netsplit_run::file::document::written;
use netsplit_run::notes::{LONGEST_NOTE, LONGEST_TITLE};
use netsplit_run::{Scenario, Session, Tree};
use netsplit_sim::{Bilingual, EventId, NodeId, told};
use paragraphs::{Brevity, Paragraph, paragraphs};
use voice::Voice;

/// A failure in a few notes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ToldRun {
    /// What has failed, without a full stop.
    pub headline: Bilingual,
    /// Whether something never happens that should.
    pub is_stall: bool,
    /// One to eight, in the order of the run. The last one tells the failure.
    pub notes: Vec<ToldNote>,
    /// The index of the note in which the change or a bug acts.
    pub change: Option<usize>,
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
    /// The nodes that act in it.
    pub look: Vec<NodeId>,
    /// The nodes at which the failure shows, each with a word.
    pub wrong: Vec<(NodeId, Bilingual)>,
}

/// Tells a failure of a run that can be replayed. If its script is a changed one of the `original`'s, one note says where the
/// change acts. The cursor ends where it was.
pub fn tell_failure(session: &mut dyn Session, failure: &Failure, original: Option<&Scenario>) -> ToldRun {
    after_failure(session, failure, |session| {
        let gathered = Gathered::of(session, failure, &mut |_| {});
        let mut findings = gathered.findings(session, failure, original);
        findings.finish();
        tell(&findings, &Voice::of(session, original, findings.outline.end))
    })
}

fn tell(findings: &Findings, voice: &Voice) -> ToldRun {
    let (record, end) = (findings.outline.record, findings.outline.end);
    let change = findings.divergence.as_ref().map(|it| it.event);
    let mut facts = facts::facts(findings, voice);
    let ending = add_ending(findings, voice, &mut facts);
    let mut notes = Vec::new();
    for paragraph in paragraphs(record, facts, change, end) {
        notes.push(ToldNote {
            event: paragraph.event(),
            text: fitted(&text(findings, &paragraph), LONGEST_NOTE),
            caption: fitted(&paragraph.caption(record), LONGEST_TITLE),
            look: paragraph.nodes(),
            wrong: Vec::new(),
        });
    }
    let headline = fitted(&ending.headline, LONGEST_HEADLINE);
    let is_stall = findings.failure.is_stall();
    if let Some(last) = notes.last_mut() {
        let word =
            if is_stall { told!("waits", "在等待") } else { told!("the check fails here", "检查在此失败") };
        last.caption = headline.clone();
        last.look.retain(|node| !ending.nodes.contains(node));
        last.wrong.extend(ending.nodes.iter().map(|node| (*node, word.clone())));
    }
    ToldRun {
        headline,
        is_stall,
        change: notes.iter().position(|note| Some(note.event) == change),
        notes,
        original: findings.original.clone(),
        remark: findings.remark_on_original(),
    }
}

/// The longest wording that fits a note. What the original would do, and why, is the last to go.
fn text(findings: &Findings, paragraph: &Paragraph) -> Bilingual {
    let record = findings.outline.record;
    let divergence = findings.divergence.as_ref().filter(|it| it.event == paragraph.event());
    let mut text = Bilingual::default();
    for brevity in Brevity::ALL {
        let own = paragraph.sentence(record, brevity);
        text = told!([own], "{own}.", "{own}。");
        if let Some(divergence) = divergence {
            let reason = if brevity < Brevity::Least { divergence.reason(record) } else { None };
            let instead = divergence.instead(&findings.outline, 1).map(|it| because(it, reason));
            let instead = instead.map(|it| told!([it], ": {it}", "：{it}")).unwrap_or_default();
            let culprit = divergence.culprit.name();
            text = told!(
                [text, culprit, instead],
                "{text} {culprit} acts here{instead}.",
                "{text}{culprit}在这里起作用{instead}。"
            );
        }
        if text.en.chars().count() <= LONGEST_NOTE {
            break;
        }
    }
    text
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
    /// The file of these notes, without `scenario`, for a run whose nodes have these `names`.
    pub fn file(&self, names: &[String]) -> String {
        let quoted = |text: &str| written(&Tree::Text(text.to_owned()));
        let name = |node: &NodeId| quoted(names.get(node.index()).map_or("", String::as_str));
        let Bilingual { en, zh } = &self.headline;
        let mut file = format!("title = {}\nzh.title = {}\n", quoted(en), quoted(zh));
        for ToldNote { event, text, caption, look, wrong } in &self.notes {
            let look = Vec::from_iter(look.iter().map(name)).join(", ");
            file += &format!("\n[[note]]\nevent = {}\nlook = [{look}]\n", event.0);
            for (key, it) in
                [("text", &text.en), ("zh", &text.zh), ("caption", &caption.en), ("caption-zh", &caption.zh)]
            {
                file += &format!("{key} = {}\n", quoted(it));
            }
            for (node, Bilingual { en, zh }) in wrong {
                file += &format!("wrong.{} = {{ text = {}, zh = {} }}\n", name(node), quoted(en), quoted(zh));
            }
        }
        file
    }
}
