//! The input and output of every exporter: part of a run with each event described, and the exported file.

use netsplit_analysis::transcript::{Told, Transcript};
use netsplit_analysis::{Bodies, Conclusion};
use netsplit_run::Session;
use netsplit_sim::trace::{EventRow, Fate, MessageRow};
use netsplit_sim::{EventId, NodeId};
use netsplit_text::line;
use std::io::{self, Write};
use std::ops::Range;

/// A picture shows so many characters of the verdict.
const LONGEST_VERDICT: usize = 125;

/// A file that is made whole before it is written.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Export {
    /// The file.
    pub text: String,
    /// The events in it: fewer than were asked for, if they are more than the format can hold.
    pub events: Range<u32>,
}

impl Export {
    /// Writes the file, and returns its events.
    pub(crate) fn write_to(self, out: &mut dyn Write) -> io::Result<Range<u32>> {
        out.write_all(self.text.as_bytes())?;
        Ok(self.events)
    }
}

/// What an export may hold.
#[derive(Clone, Copy, Debug)]
pub struct Extent {
    /// Whether messages have their bodies, if the format has a place for them.
    pub has_bodies: bool,
    /// A log for ShiViz ends with the event that fills so many bytes. Only that format grows with both events and nodes, and has
    /// no limit of its own.
    pub most_bytes: usize,
}

/// What to export.
pub(crate) struct Selection {
    pub events: Range<u32>,
    /// The end of what was asked for, which may be more than the format can hold.
    pub wanted: u32,
    pub extent: Extent,
    /// The verdict, if the caller knows more than the run shows.
    pub verdict: Option<Conclusion>,
}

/// A stretch of a run, with each of its events in words.
pub struct Story<'a> {
    session: &'a dyn Session,
    events: Range<u32>,
    told: Vec<Told>,
    /// The end of what was asked for, which may be more than the format can hold.
    wanted: u32,
    conclusion: Option<Conclusion>,
    pub(crate) bodies: Option<Bodies>,
}

/// One event of a story.
#[derive(Clone, Copy)]
pub(crate) struct Scene<'a> {
    pub id: EventId,
    pub row: &'a EventRow,
    pub told: &'a Told,
}

/// What became of a message, as far as a story goes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Outcome {
    Arrived(EventId),
    Lost,
    OnItsWay,
}

impl<'a> Story<'a> {
    /// Tells a stretch of a run.
    pub(crate) fn of(
        session: &'a mut dyn Session,
        Selection { events, wanted, extent, verdict }: Selection,
    ) -> Story<'a> {
        let bodies = extent.has_bodies.then(|| Bodies::of(session, events.clone()));
        let (transcript, conclusion) = (Transcript::of(session), conclusion(session, wanted, verdict));
        let mut told = Vec::with_capacity(events.len());
        for event in events.clone().map(EventId) {
            session.seek(event.0 + 1);
            told.push(transcript.tell(session, event, bodies.as_ref()));
        }
        Story { session, events, told, wanted, conclusion, bodies }
    }
    /// In a format that has room for all of it.
    pub(crate) fn whole(self, write: fn(&Story<'_>) -> String) -> Export {
        Export { text: write(&self), events: self.events }
    }
    pub(crate) fn session(&self) -> &'a dyn Session {
        self.session
    }
    pub(crate) fn events(&self) -> Range<u32> {
        self.events.clone()
    }
    /// The end of what was asked for.
    pub(crate) fn wanted(&self) -> u32 {
        self.wanted
    }
    /// The verdict on the run, if the end of the run was asked for.
    pub(crate) fn conclusion(&self) -> Option<&Conclusion> {
        self.conclusion.as_ref()
    }
    /// The same in a line that fits into a picture.
    pub(crate) fn short_verdict(&self) -> Option<String> {
        let whole = format!("verdict: {}", self.conclusion()?);
        let cut = whole.char_indices().nth(LONGEST_VERDICT).map(|(end, _)| format!("{}…", &whole[..end]));
        Some(cut.unwrap_or(whole))
    }
    pub(crate) fn scenes(&self) -> impl Iterator<Item = Scene<'_>> {
        let trace = self.session.trace();
        let scene = move |(id, told): (u32, _)| Some(Scene { id: EventId(id), row: trace.event(EventId(id))?, told });
        self.events.clone().zip(&self.told).filter_map(scene)
    }
    pub(crate) fn name(&self, node: NodeId) -> &'a str {
        self.session.names().get(node.index()).map_or("?", String::as_str)
    }
    pub(crate) fn outcome(&self, message: &MessageRow) -> Outcome {
        match message.fate {
            Fate::Delivered(event) if event.0 < self.events.end => Outcome::Arrived(event),
            Fate::Lost | Fate::NobodyThere => Outcome::Lost,
            Fate::Delivered(_) | Fate::InFlight | Fate::Doomed => Outcome::OnItsWay,
        }
    }
    /// The run in a line: protocol and seed.
    pub(crate) fn title(&self) -> String {
        title(self.session)
    }
}

/// The verdict on a run, if an export that ends before event `end` has the last event that is recorded.
pub(crate) fn conclusion(session: &dyn Session, end: u32, given: Option<Conclusion>) -> Option<Conclusion> {
    (end == session.trace().len()).then(|| given.unwrap_or_else(|| Conclusion::of(session)))
}

pub(crate) fn title(session: &dyn Session) -> String {
    let scenario = session.scenario();
    let named = if scenario.prose.title.is_empty() { String::new() } else { format!(": {}", scenario.prose.title) };
    format!("{}{named} (seed {})", session.about().name, scenario.seed)
}

impl Scene<'_> {
    /// All that is said of the event, in one line.
    pub fn line(&self) -> String {
        let Told { what, told, sent, answers, violated, .. } = self.told;
        let mut parts = vec![what.clone()];
        parts.extend((!told.is_empty()).then(|| told.clone()));
        parts.extend(answers.iter().cloned());
        parts.extend((!sent.is_empty()).then(|| format!("[{sent}]")));
        parts
            .extend(violated.iter().map(|violated| format!("VIOLATED {}: {}", violated.invariant, violated.statement)));
        line(&parts.join("; ")).into_owned()
    }
}
