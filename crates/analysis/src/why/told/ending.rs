//! Says what has failed, and for a stall who waits for what.

use super::voice::Voice;
use super::wording::Brevity;
use crate::picture::Act;
use crate::why::failure::contradiction_of;
use crate::why::findings::Findings;
use crate::why::outline::Outline;
use crate::why::record::request::Request;
use crate::why::record::{Message, Record};
use crate::why::text::{because, capitalised};
use netsplit_script::script::NO_MISTAKES;
use netsplit_sim::{Bilingual, MsgId, NodeId, told};
use netsplit_text::words::bilingual_list;

/// With so many messages of a type to one receiver, a node keeps sending them.
const OFTEN: usize = 3;

/// It leaves room for a verdict in front.
pub(super) const LONGEST_HEADLINE: usize = 88;

pub(super) struct Ending<'a> {
    record: &'a Record,
    /// The check that fails.
    name: &'static str,
    is_stall: bool,
    verdict: Verdict<'a>,
    waiting: Option<Waiting>,
    /// The nodes at which the failure shows.
    pub nodes: Vec<NodeId>,
}

enum Verdict<'a> {
    /// What a script's check says of the nodes. It may have any grammar, unless its author has written for notes.
    Evidence {
        text: Bilingual,
        is_quote: bool,
    },
    NoAnswer(&'a Request),
    /// The whole sentence of any other check.
    Contradiction(Bilingual),
}

/// What a waiting node has sent last, and what has become of that.
struct Waiting {
    message: MsgId,
    is_often: bool,
    reply: Option<MsgId>,
    /// A message of the same step that has had no effect.
    unanswered: Option<(MsgId, Silence)>,
}

enum Silence {
    ReceiverDown,
    Lost,
    /// With the condition that has decided that.
    Ignored(Option<Bilingual>),
}

impl<'a> Ending<'a> {
    pub fn of(findings: &Findings<'a>, voice: &Voice) -> Ending<'a> {
        let Findings { session, failure, outline, .. } = findings;
        let (record, is_stall) = (outline.record, failure.is_stall());
        let mut nodes = Vec::from_iter(failure.final_facts.iter().map(|fact| fact.node));
        nodes.dedup();
        let mut verdict = Verdict::Contradiction(contradiction_of(failure));
        if let Some(evidence) = failure.final_facts.first()
            && failure.reads(*session).is_some()
        {
            let text = Bilingual { en: evidence.text.clone(), zh: evidence.zh.clone() };
            verdict = Verdict::Evidence { text, is_quote: matches!(voice, Voice::Changes) };
        } else if is_stall && let Some(wait) = findings.waits.first() {
            nodes = vec![wait.request.node];
            verdict = Verdict::NoAnswer(wait.request);
        }
        if nodes.is_empty() {
            nodes.extend(record[outline.end].node);
        }
        // A node that never answers a request at once need not wait for what it has sent last.
        let may_wait = match verdict {
            Verdict::NoAnswer(request) => record.has_effect(request.asked),
            _ => is_stall,
        };
        let waiting = if may_wait { nodes.first().and_then(|node| Waiting::of(outline, *node)) } else { None };
        Ending { record, name: failure.name, is_stall, verdict, waiting, nodes }
    }

    /// What has failed, without a full stop.
    pub fn headline(&self) -> Bilingual {
        let headline = self.verdict_text();
        if headline.en.chars().count() > LONGEST_HEADLINE { self.violated() } else { headline }
    }

    fn violated(&self) -> Bilingual {
        told!("`{}` is violated", "`{}` 被破坏", self.name)
    }

    fn verdict_text(&self) -> Bilingual {
        let who = bilingual_list(self.nodes.iter().map(|node| self.record.name(*node)));
        match &self.verdict {
            Verdict::Evidence { text, is_quote: true } => {
                told!([who, text], "the check says of {who}: “{text}”", "检查项对 {who} 的判断：“{text}”")
            }
            Verdict::Evidence { text, .. } if self.nodes.len() == 1 => {
                told!([who, text], "{who} {text}", "{who} {text}")
            }
            Verdict::Evidence { text, .. } => told!([who, text], "each of {who} {text}", "{who} 都{text}"),
            Verdict::NoAnswer(Request { text, .. }) => {
                told!([who], "{who} has no answer to `{text}`", "{who} 始终没有对 `{text}` 的响应")
            }
            // A title has no full stop.
            Verdict::Contradiction(Bilingual { en, zh }) => {
                Bilingual { en: en.trim_end_matches('.').to_owned(), zh: zh.trim_end_matches('。').to_owned() }
            }
        }
    }

    /// The last sentences of the last note.
    pub fn text(&self, brevity: Brevity) -> Bilingual {
        let (violated, verdict) = (self.violated(), self.verdict_text());
        let text = match &self.verdict {
            // The error says it all, and is too long for a caption.
            Verdict::Contradiction(whole) if self.name == NO_MISTAKES => whole.clone(),
            _ if brevity == Brevity::Least => told!([violated], "{violated}.", "{violated}。"),
            _ if self.is_stall => capitalised(told!([verdict], "{verdict}.", "{verdict}。")),
            Verdict::Contradiction(whole) => told!([violated, whole], "{violated}. {whole}", "{violated}。{whole}"),
            _ => told!([violated, verdict], "{violated}: {verdict}.", "{violated}：{verdict}。"),
        };
        let Some(waiting) = self.waiting(brevity) else { return text };
        let waiting = waiting.text(self.record, brevity);
        told!([text, waiting], "{text} {waiting}.", "{text}{waiting}。")
    }

    fn waiting(&self, brevity: Brevity) -> Option<&Waiting> {
        if brevity < Brevity::NoReason { self.waiting.as_ref() } else { None }
    }

    /// What its text tells.
    pub fn acts(&self, brevity: Brevity) -> Vec<Act> {
        let mut all = Vec::new();
        if let Verdict::NoAnswer(request) = self.verdict
            && brevity < Brevity::Least
        {
            all.push(Act::Event(request.asked));
        }
        if let Some(Waiting { message, reply, unanswered, .. }) = self.waiting(brevity) {
            let messages = [Some(*message), *reply, unanswered.as_ref().map(|it| it.0)];
            all.extend(messages.into_iter().flatten().map(Act::Message));
        }
        all
    }
}

impl Waiting {
    fn of(outline: &Outline, node: NodeId) -> Option<Waiting> {
        let (record, end) = (outline.record, outline.end);
        let has_ended = |it: &Message| it.is_lost && it.sender <= Some(end) || it.arrival_by(end).is_some();
        let mut own = Vec::from_iter((0..record.messages.len() as u32).map(MsgId));
        own.retain(|id| record[*id].from == node && record[*id].to != node && has_ended(&record[*id]));
        let last = &record[*own.last()?];
        own.retain(|id| record[*id].kind == last.kind);
        // A node that sent many in the beginning may have given up long ago.
        let is_recent = last.sender.is_some_and(|it| record[it].at.0 >= record[end].at.0 / 2);
        let is_often = is_recent && own.iter().filter(|id| record[**id].to == last.to).count() >= OFTEN;
        let (mut answered, mut unanswered) = (None, None);
        for id in own.into_iter().filter(|id| record[*id].sender == last.sender) {
            match record[id].arrival_by(end).filter(|arrival| record.has_effect(*arrival)) {
                Some(arrival) => {
                    let reply = record[arrival].sent.iter().find(|it| record[**it].to == node);
                    answered = answered.or(reply.map(|reply| (id, *reply)));
                }
                None => unanswered = unanswered.or(Some(id)),
            }
        }
        Some(Waiting {
            message: answered.map(|(id, _)| id).or(unanswered)?,
            is_often,
            reply: answered.map(|(_, reply)| reply),
            unanswered: unanswered.map(|id| (id, Silence::of(outline, &record[id]))),
        })
    }

    fn text(&self, record: &Record, brevity: Brevity) -> Bilingual {
        let (from, kind) = (record.name(record[self.message].from), &record[self.message].kind);
        let mut text = match self.is_often {
            true => told!("{from} keeps sending {kind}", "{from} 不断发送 {kind}"),
            false => told!("{from} has last sent {kind}", "{from} 最后发出的是 {kind}"),
        };
        if let Some(reply) = self.reply {
            let (from, kind) = (record.name(record[reply].from), &record[reply].kind);
            text = told!([text], "{text}, and {from} replies with {kind}", "{text}，{from} 回复的是 {kind}");
        }
        let Some((message, silence)) = &self.unanswered else { return text };
        let to = record.name(record[*message].to);
        match silence {
            Silence::ReceiverDown => told!([text], "{text}, but {to} is down", "{text}，但 {to} 已宕机"),
            Silence::Lost => {
                told!([text], "{text}, but the {kind} does not reach {to}", "{text}，但 {kind} 到不了 {to}")
            }
            Silence::Ignored(reason) => {
                let text = told!([text], "{text}, but {to} ignores the {kind}", "{text}，但 {to} 不理会 {kind}");
                if brevity < Brevity::NoMinorFacts { because(text, reason.clone()) } else { text }
            }
        }
    }
}

impl Silence {
    fn of(outline: &Outline, message: &Message) -> Silence {
        let record = outline.record;
        if let Some(arrival) = message.arrival_by(outline.end) {
            let wording = outline.code.wordings(record, &[arrival.into()]).pop();
            return Silence::Ignored(wording.and_then(|mut it| it.conditions.pop()));
        }
        let crash = message.lost_by.map(|fault| &record.faults[fault]).filter(|fault| fault.is_crash());
        let is_still_down = crash.is_some_and(|crash| record.repair(crash).is_none_or(|it| it.event > outline.end));
        if is_still_down { Silence::ReceiverDown } else { Silence::Lost }
    }
}
