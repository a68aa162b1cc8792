//! Finds the pictures, rows, message types and quorums that a lesson's `show` names, and that its runs never have.

use super::direction::{REQUEST, quorum_words};
use super::puzzle::play_solution;
use super::{Lesson, Step, begin, take};
use netsplit_analysis::picture;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::{Recorded, Refusal, Session};
use netsplit_sim::{Span, Time};
use netsplit_text::words::Misspelt;
use std::collections::BTreeSet;

/// A name in `show` that never occurs.
pub struct Unseen {
    /// The first step that has it, from 0.
    pub place: usize,
    /// `picture`, `rows`, `messages` or `quorums`.
    pub key: &'static str,
    /// The name, with those that do occur.
    pub name: Misspelt,
}

/// The names that occur in a lesson's runs.
#[derive(Default)]
struct Seen {
    rows: BTreeSet<String>,
    messages: BTreeSet<String>,
    quorums: BTreeSet<String>,
}

/// Plays a lesson as it is meant, and returns each name that never occurs, once.
///
/// # Errors
/// The lesson cannot be played.
pub fn unseen(lesson: &Lesson) -> Result<Vec<Unseen>, Refusal> {
    let (mut session, mut seen) = (begin(lesson)?, Seen::default());
    seen.rows.insert(REQUEST.to_owned());
    if let Some(puzzle) = &lesson.puzzle {
        play_solution(puzzle, &mut *session);
    }
    for step in &lesson.steps {
        if step.rerun.is_some() {
            seen.add(&*session);
        }
        take(step, &mut session, Time(Span::secs(60).0))?;
    }
    seen.add(&*session);
    let kinds = [PictureKind::Cards, PictureKind::Diagram].into_iter().chain(picture::own_kind(&*session));
    let logs = picture::has_logs(&*session).then_some(picture::Logs::KIND);
    let pictures: BTreeSet<_> = kinds.chain(logs).map(|kind| kind.name().to_owned()).collect();
    let mut found: Vec<Unseen> = Vec::new();
    for (place, Step { show, .. }) in lesson.steps.iter().enumerate() {
        for (key, named, known) in [
            ("picture", &Some(vec![show.picture.name().to_owned()]), &pictures),
            ("rows", &show.rows, &seen.rows),
            ("messages", &show.messages, &seen.messages),
            ("quorums", &show.quorums, &seen.quorums),
        ] {
            for name in named.iter().flatten().filter(|name| !known.contains(*name)) {
                if !found.iter().any(|it| it.key == key && it.name.given == *name) {
                    let known: Vec<_> = known.iter().map(String::as_str).collect();
                    found.push(Unseen { place, key, name: Misspelt::new(name, &known) });
                }
            }
        }
    }
    Ok(found)
}

impl Seen {
    /// Adds what a run has had up to its cursor.
    fn add(&mut self, session: &dyn Session) {
        let Recorded::Run(recording) = session.recorded() else { return };
        let trace = session.trace();
        self.messages.extend(trace.messages_in(0..trace.sent()).map(|(_, row)| row.tag.name.to_owned()));
        self.rows.extend(picture::cards(session).into_iter().flat_map(|card| card.rows).map(|row| row.label.en));
        if let Some(arrows) = picture::arrows(session, None) {
            let figures = session.nodes().into_iter().filter_map(|node| arrows.figure(node.id));
            self.rows.extend(figures.map(|row| row.label.en.clone()));
        }
        recording.watch(0..session.cursor().events, &mut |event, world| {
            if let Some(node) = trace.event(event).and_then(|row| row.somewhere()) {
                self.rows.extend(picture::card(session, world, node).rows.into_iter().map(|row| row.label.en));
            }
            self.quorums.extend(world.quorums().iter().flat_map(quorum_words));
        });
    }
}
