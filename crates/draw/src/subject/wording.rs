//! The words on the labels of a subject. Each function gives several wordings, the fullest first.

use super::{Backdrop, Form};
use crate::message_label::{self, Wording, in_words};
use crate::phrase::{Look, Phrase, Typesetter};
use crate::requests::request_row;
use crate::scene::mark_pending;
use crate::wording::Term;
use crate::{Glance, wording};
use netsplit_protocols::label;
use netsplit_protocols::picture::Progress;
use netsplit_sim::card::{Item, Quorum, Row, words};
use netsplit_sim::{InterventionKind, Span, told};
use netsplit_teaching::lesson::subject::{Acts, Labelled, Mark, Message, Said};

/// The room for the items of a row, and less of it. In pixels.
const ROOMS: [f64; 2] = [240.0, 130.0];

pub(super) fn of_acts(
    acts: &Labelled,
    is_numbered: bool,
    backdrop: &dyn Backdrop,
    glance: &Glance,
) -> (Form, Vec<Phrase>) {
    let (form, mut phrases) = match &acts.what {
        Acts::Messages(messages, said) => of_message(&messages[0], said, backdrop, glance),
        Acts::Mark(.., mark) => of_mark(mark, backdrop, glance),
    };
    // After the label's own number, a bare one would read as a part of it.
    let is_bare = |phrase: &Phrase| phrase.pieces[0].text.starts_with(|letter: char| letter.is_ascii_digit());
    let needs_name = is_numbered || !backdrop.explains_numbers();
    if let Some(message) = acts.messages().first().filter(|_| needs_name) {
        // Alone, it would read as a step or a version, so it is only for where the name has no room.
        let last_resort = phrases.last().filter(|it| !is_numbered && is_bare(it)).cloned();
        for phrase in phrases.iter_mut().filter(|it| is_bare(it)) {
            let data = std::mem::replace(phrase, Phrase::of(in_words(message.row.tag.name), Look::Name, false));
            phrase.append(data);
        }
        phrases.extend(last_resort);
    }
    if acts.times > 1 {
        let times = glance.lang.pick(told!("{} times", "{} 次", acts.times));
        phrases.iter_mut().for_each(|phrase| phrase.append(Phrase::of(times.clone(), Look::Note, false)));
    }
    (form, phrases)
}

fn of_message(message: &Message, said: &Said, backdrop: &dyn Backdrop, glance: &Glance) -> (Form, Vec<Phrase>) {
    let mut said = said.clone();
    glance.now.direction().trim(&mut said.content.items);
    mark_pending(&mut said.content.items, backdrop.pending());
    let worded = |(is_long, has_figures)| {
        message_label::phrase(&said, message.row.tag, message.row.name.to, glance, Wording { is_long, has_figures })
    };
    // Some of its figures and a count of the others would say less than none.
    let has_room_for_figures = said.is_lie || message_label::fits(&said.content.items, glance);
    let usual = [(true, has_room_for_figures), (true, false), (false, false)].map(worded);
    let mut phrases = whole(backdrop.words(message, glance).into_iter().chain(usual));
    let is_lost = message.progress == Progress::Lost;
    if is_lost {
        let lost = Phrase::of(wording::say(glance.lang, Term::Lost).to_owned(), Look::Warning, false);
        // After the content, the word would seem to be about that.
        for phrase in &mut phrases {
            let message = std::mem::replace(phrase, lost.clone());
            phrase.append(message);
        }
    }
    (if is_lost || said.is_lie { Form::BadMessage } else { Form::Message }, phrases)
}

fn of_mark(mark: &Mark, backdrop: &dyn Backdrop, glance: &Glance) -> (Form, Vec<Phrase>) {
    let lang = glance.lang;
    let plain = |text: String| vec![Phrase::of(text, Look::Name, false)];
    match mark {
        Mark::Timeout(name) => {
            let name = in_words(lang.of(label(name)));
            let whole = lang.pick(told!("timer fires: {name}", "定时器触发：{name}"));
            (Form::Tag, [plain(whole), plain(lang.of(words("timer fires", "定时器触发")).to_owned())].concat())
        }
        Mark::Request(request) => {
            // A node that says yes at once has only taken the request in, and a tick would claim more.
            let is_yes = |items: &[Item]| items.iter().all(|it| matches!(it, Item::Yes(_)));
            let is_only_taken =
                request.answer.as_ref().is_some_and(|(items, took)| *took == Span::ZERO && is_yes(items));
            let mut row = if is_only_taken && !request.asked.items.is_empty() {
                request.asked.clone()
            } else {
                request_row(request, glance.now.cursor().time, glance.asked)
            };
            mark_pending(&mut row.items, backdrop.pending());
            (Form::Tag, of_row(&row, glance))
        }
        Mark::Fault(kind) => {
            let text = match kind {
                _ if let Some(outage) = wording::outage(*kind) => lang.of(outage),
                InterventionKind::Fire => lang.of(words("timer fires", "定时器触发")),
                InterventionKind::Clock => lang.of(words("its clock is skewed", "时钟被调偏")),
                InterventionKind::Disk => lang.of(words("its disk changes speed", "磁盘速度改变")),
                InterventionKind::Partition => lang.of(words("the network splits", "网络分区")),
                InterventionKind::Heal => lang.of(words("the network heals", "网络恢复")),
                InterventionKind::Cut => lang.of(words("a link is cut", "链路被切断")),
                InterventionKind::Mend => lang.of(words("a link works again", "链路恢复")),
                other => wording::deed(lang, *other),
            };
            let is_fault = kind.is_crash() || *kind == InterventionKind::Pause;
            (if is_fault { Form::Fault } else { Form::Tag }, plain(text.to_owned()))
        }
    }
}

pub(super) fn of_row(row: &Row, glance: &Glance) -> Vec<Phrase> {
    let typesetter = Typesetter { names: glance.names(), lang: glance.lang };
    whole(ROOMS.map(|room| {
        let mut phrase = Phrase::of(glance.lang.either(&row.label).to_owned(), Look::Name, false);
        phrase.append(typesetter.row(row, None, room));
        phrase
    }))
}

/// What its members have done, who they are, and how many are needed.
pub(super) fn of_count(count: &Quorum, glance: &Glance) -> Vec<Phrase> {
    let typesetter = Typesetter { names: glance.names(), lang: glance.lang };
    let votes = Item::votes(count.members.iter().copied(), count.needed);
    let members = Vec::from_iter(count.members.iter().copied().map(Item::Node));
    whole(
        [&members[..], &[]].map(|members| {
            typesetter.phrase(&[&count.label[..], members, std::slice::from_ref(&votes)].concat(), None)
        }),
    )
}

/// Those wordings that are not cut, each once. If all are cut, it is the first.
fn whole(phrases: impl IntoIterator<Item = Phrase>) -> Vec<Phrase> {
    let mut phrases: Vec<Phrase> = phrases.into_iter().filter(|it| !it.pieces.is_empty()).collect();
    phrases.dedup();
    if phrases.iter().all(|it| it.is_cut) {
        phrases.truncate(1);
    } else {
        phrases.retain(|it| !it.is_cut);
    }
    phrases
}
