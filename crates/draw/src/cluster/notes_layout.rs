//! Gives a note the same figure, however the reader has come to it. The cards of all notes are measured ahead, and at a note
//! the picture forgets what the way there has needed.

use super::ClusterView;
use super::layout::Demand;
use crate::{Asked, Glance, Language, LessonStep, Now};
use netsplit_protocols::picture::PictureKind;
use netsplit_run::{Cursor, Session};
use netsplit_sim::NodeId;
use netsplit_teaching::lesson::Direction;
use netsplit_teaching::lesson::notes::{PlacedNote, begin};

/// The room that the cards need does not depend on the size of the picture. This one is large enough for quorums, in pixels.
const MEASURED_IN: (f64, f64) = (1000.0, 600.0);

/// The room that the notes of a run need.
#[derive(Default)]
pub struct NotesLayout {
    /// The moments of the notes that were measured, and the language.
    basis: (Vec<Cursor>, Language),
    /// One for each note with cards.
    rooms: Vec<Room>,
    /// The groups of the run's first partition.
    planned: Vec<Vec<NodeId>>,
    /// Whether the nodes are seated anew when the cards have been read.
    pub needs_seats: bool,
}

struct Room {
    direction: Direction,
    demand: Demand,
    needs_captions: bool,
}

impl ClusterView {
    /// Keeps room for all notes of a run.
    pub fn follow_notes(&mut self, notes: &[PlacedNote], session: &dyn Session, lang: Language) {
        let (moments, known_lang) = &self.notes.basis;
        if *known_lang == lang && moments.iter().eq(notes.iter().map(|note| &note.at)) {
            return;
        }
        let basis = (notes.iter().map(|note| note.at).collect(), lang);
        (self.notes, self.step) = (NotesLayout { basis, ..NotesLayout::default() }, None);
        if !notes.is_empty()
            && let Ok(mut run) = begin(&[], session.scenario(), session.interventions())
        {
            self.notes.planned = super::planned::of_scenario(&*run);
            for (place, note) in notes.iter().enumerate().filter(|(_, note)| note.picture == PictureKind::Cards) {
                run.fast_forward(note.at);
                self.notes.rooms.push(Room::of(place, note, &*run, lang));
            }
        }
    }

    /// Notes that show the same nodes and rows share their seats.
    pub(super) fn arrive_at_note(&mut self) {
        self.another_future();
        (self.cards, self.pills) = Default::default();
        (self.demand, self.needs_captions) = (Demand::default(), false);
        let shown = &self.direction;
        let is_alike =
            |it: &&Room| it.direction.hidden() == shown.hidden() && it.direction.named_rows() == shown.named_rows();
        for room in self.notes.rooms.iter().filter(is_alike) {
            self.demand = self.demand.max(room.demand);
            self.needs_captions |= room.needs_captions;
        }
        if !self.notes.basis.0.is_empty() {
            self.planned.clone_from(&self.notes.planned);
        }
        self.notes.needs_seats = true;
    }
}

impl Room {
    /// `run` stands at the note.
    fn of(place: usize, note: &PlacedNote, run: &dyn Session, lang: Language) -> Room {
        let (mut view, mut now, asked) = (ClusterView::new(), Now::default(), Asked::default());
        now.direct(&note.direction, run, lang);
        now.look(run);
        now.step = Some(LessonStep::of_note(place, note));
        let glance = Glance { lang, ..Glance::bare(run, &now, &asked) };
        view.layout(MEASURED_IN.0, MEASURED_IN.1, run);
        view.follow_direction(&glance);
        view.read_data(&glance, false);
        Room { direction: note.direction.clone(), demand: view.demand, needs_captions: view.needs_captions }
    }
}
