//! Tells an event in a protocol's own words: what the node did, and why. The page, transcripts and stories all use this.
//!
//! The action is the sentence of the weightiest line that ran. The cause is what the handler has said of that line
//! ([`Remark`]). If no line with a sentence ran, the handler's last remark tells the event: the node waits, or ignores a message.

pub mod causes;

use crate::about::About;
use crate::picture::with_names;
use netsplit_sim::trace::{Trace, What};
use netsplit_sim::{Bilingual, EventId, NodeId, Remark, Said, Span, told};

/// An event in words. Neither part ends with a full stop.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Narration {
    /// What the node did: `n3 refuses its vote to n2`.
    pub action: Bilingual,
    /// Why, as a clause: `its log ends in term 3, and n2's in term 2`.
    pub cause: Option<Bilingual>,
    /// The rule that decided, by its position in [`About::lines`].
    pub line: Option<u16>,
    /// Whether the event has a value for each placeholder. The others read `?`.
    pub is_complete: bool,
}

impl Narration {
    /// Both parts as one sentence.
    pub fn sentence(&self) -> Bilingual {
        let action = &self.action;
        match &self.cause {
            Some(cause) => told!([action, cause], "{action}: {cause}", "{action}：{cause}"),
            None => action.clone(),
        }
    }
}

/// Of the lines that ran in an event and have a sentence, the weightiest.
pub fn told_line(about: &About, trace: &Trace, event: EventId) -> Option<u16> {
    let ran = trace.lines_of(event).filter_map(|number| Some((number, about.lines.get(usize::from(number))?)));
    let told = ran.filter(|(_, line)| !line.say.en.is_empty()).max_by_key(|(_, line)| line.weight);
    told.map(|(number, _)| number)
}

/// Tells the recorded events of a run, wherever its cursor is. It is fastest if they are asked for in order.
pub struct Narrator<'a> {
    /// The protocol.
    pub about: &'a About,
    /// The run.
    pub trace: &'a Trace,
    /// Replays one of its events: `Recording::said`.
    pub replay: &'a dyn Fn(EventId, bool) -> Said,
    /// The names of its nodes.
    pub names: &'a [String],
    /// Whether its handlers make remarks. If not, only a sentence with a figure needs a replay.
    pub has_remarks: bool,
    /// Writes how long a timer ran.
    pub span: fn(Span) -> String,
}

impl Narrator<'_> {
    /// An event, if the protocol has words for it.
    pub fn tell(&self, event: EventId) -> Option<Narration> {
        let trace = self.trace;
        let row = trace.event(event)?;
        let node = self.name(row.somewhere()?);
        let message = if let What::Deliver(id) = row.what { trace.message(id) } else { None };
        let from = message.map(|message| self.name(message.name.from));
        let line = told_line(self.about, trace, event);
        let say = line.map(|line| self.about.lines[usize::from(line)].say);
        let has_figure = say.is_some_and(|say| say.en.contains("{figure}"));
        let Said { remarks, figure } =
            if self.has_remarks || has_figure { (self.replay)(event, has_figure) } else { Said::default() };

        let Some(say) = say else {
            let (kind, from) = (message.map_or("?", |message| message.tag.name), from.unwrap_or("?"));
            let (action, cause, line) = remarks.into_iter().rev().find_map(|remark| match remark {
                Remark::Does(line, action, cause) => {
                    Some((told!([action], "{node} {action}", "{node} {action}"), cause, Some(line)))
                }
                Remark::Ignores(cause) if message.is_some() => {
                    Some((told!("{node} ignores {kind} from {from}", "{node} 忽略 {from} 的 {kind}"), cause, None))
                }
                Remark::Refuses(cause) if message.is_some() => {
                    Some((told!("{node} refuses {kind} from {from}", "{node} 拒绝 {from} 的 {kind}"), cause, None))
                }
                Remark::Cause(..) | Remark::Ignores(_) | Remark::Refuses(_) => None,
            })?;
            return Some(Narration {
                action: self.named(&action),
                cause: Some(self.named(&cause)),
                line,
                is_complete: true,
            });
        };

        let figure = figure.map(|figure| figure.to_string());
        let armed = row.cause.some().and_then(|cause| trace.event(cause));
        let waited = (self.span)(armed.map_or(Span::ZERO, |armed| row.at.since(armed.at)));
        let gaps = [
            ("{node}", Some(node)),
            ("{from}", from),
            ("{figure}", figure.as_deref()),
            ("{waited}", matches!(row.what, What::Timer(_) | What::Fault(_)).then_some(waited.as_str())),
        ];
        let cause = remarks.iter().rev().find_map(|remark| match remark {
            Remark::Cause(of, cause) if Some(*of) == line => Some(self.named(cause)),
            _ => None,
        });
        Some(Narration {
            action: Bilingual { en: fill(say.en, &gaps), zh: fill(say.chinese(), &gaps) },
            cause,
            line,
            is_complete: gaps.iter().all(|(gap, value)| value.is_some() || !say.en.contains(gap)),
        })
    }

    fn name(&self, node: NodeId) -> &str {
        self.names.get(node.index()).map_or("?", String::as_str)
    }

    fn named(&self, text: &Bilingual) -> Bilingual {
        Bilingual { en: with_names(&text.en, self.names), zh: with_names(&text.zh, self.names) }
    }
}

/// A line's sentence, with each placeholder replaced by its value.
fn fill(sentence: &str, gaps: &[(&str, Option<&str>)]) -> String {
    let mut text = sentence.trim_end_matches(['.', '。']).to_owned();
    for (gap, value) in gaps {
        if text.contains(gap) {
            text = text.replace(gap, value.unwrap_or("?"));
        }
    }
    text
}
