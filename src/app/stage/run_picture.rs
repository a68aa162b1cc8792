//! The large picture of a run outside the laboratory: in a thumbnail, on a theory page, in a strip of notes, or as SVG.

use crate::app::state::analysis::consistency;
use crate::app::state::lessons::lesson::LessonState;
use crate::app::state::playing::run::CurrentRun;
use netsplit_draw::surface::Recording;
use netsplit_draw::{
    Asked, ClusterView, Glance, Language, LessonStep, Now, Palette, Showing, SpaceTimeView, Surface, Thing,
};
use netsplit_protocols::picture::PictureKind;
use netsplit_run::{Session, Tree};
use netsplit_sim::{Intervention, NodeId, Time};
use netsplit_teaching::lesson::Direction;
use netsplit_teaching::lesson::notes::PlacedNote;
use std::ops::Range;

/// A picture of any kind, with what it has read of its run.
#[derive(Default)]
pub(crate) struct RunPicture {
    /// The nodes that are marked as wrong, each with a word that says how.
    pub wrong: Vec<(NodeId, String)>,
    /// The nodes that a note says to look at, and what else the picture knows of that note.
    marked: Vec<NodeId>,
    step: Option<LessonStep>,
    /// Whether a sentence stands beside the picture between its notes, too.
    pub(super) stays_told: bool,
    /// The verdict on what clients have seen, which marks a stale answer.
    asked: Asked,
    /// The times that a diagram shows, if it does not choose them itself.
    pub times: Option<Range<Time>>,
    /// What the reader may do to the run. The nodes are seated so that they need not move then.
    pub deeds: Vec<Intervention<Tree>>,
    /// Whether a diagram shows all of the run so far.
    shows_whole: bool,
    pub(super) kind: PictureKind,
    direction: Direction,
    cluster: ClusterView,
    diagram: SpaceTimeView,
    now: Now,
    /// The size that it is laid out for.
    size: Option<(f64, f64)>,
}

/// How one frame differs from a run that stands still. The fields are those of a [`Glance`].
#[derive(Clone, Copy)]
pub(super) struct Frame<'a> {
    pub palette: &'a Palette,
    pub lang: Language,
    pub hover: Option<Thing>,
    pub group: &'a [NodeId],
    pub wall_ms: f64,
    pub pace: f64,
    pub calm: bool,
    /// Whether it is painted even if nothing has changed.
    pub stale: bool,
}

impl<'a> Frame<'a> {
    pub fn still(palette: &'a Palette, lang: Language) -> Frame<'a> {
        Frame { palette, lang, hover: None, group: &[], wall_ms: 0.0, pace: 0.0, calm: true, stale: true }
    }
}

impl RunPicture {
    pub fn new(kind: PictureKind, direction: Direction) -> RunPicture {
        let mut picture = RunPicture::default();
        picture.show(kind, direction);
        picture
    }

    fn show(&mut self, kind: PictureKind, direction: Direction) {
        if self.cluster.show(kind) || self.kind != kind {
            self.size = None;
        }
        (self.kind, self.direction) = (kind, direction);
    }

    /// Keeps room for all notes of a run.
    pub fn follow_notes(&mut self, notes: &[PlacedNote], run: &dyn Session, lang: Language) {
        self.cluster.follow_notes(notes, run, lang);
    }

    /// Turns to a note, whose place is counted from 0. `run` stands at it.
    pub fn show_note(&mut self, place: usize, note: &PlacedNote, run: &dyn Session, lang: Language) {
        self.show(note.picture, note.direction.clone());
        self.marked.clone_from(&note.marks.look);
        self.wrong = note.marks.wrong.iter().map(|(node, word)| (*node, lang.either(word).to_owned())).collect();
        self.step = Some(LessonStep::of_note(place, note));
        self.judge(run);
    }

    /// Shows the clients' operations with the verdict on them.
    pub fn judge(&mut self, run: &dyn Session) {
        self.asked = consistency::as_promised_now(run);
    }

    /// Puts nodes where people have dragged them to.
    pub fn set_places(&mut self, places: &[(NodeId, u16, u16)]) {
        self.cluster.set_places(places);
    }

    /// Shows the clients' operations without the verdict on them, which would give a problem's answer away.
    pub fn hide_verdict(&mut self, run: &dyn Session) {
        self.asked = Asked::of(run.history());
    }

    /// Turns to the step at which a lesson has been begun. A step with a diagram shows only that, as on a phone.
    pub fn show_step(&mut self, lesson: &LessonState, run: &CurrentRun, lang: Language) {
        let kind = if lesson.step().diagram { PictureKind::Diagram } else { run.picture() };
        self.show(kind, lesson.direction().clone());
        self.marked = lesson.marked().to_vec();
        self.wrong = lesson.wrong(run, lang);
        self.asked = consistency::as_promised_now(run.session());
        // Each step has a run of its own, in which a fix may have changed the past.
        self.cluster.another_future();
        self.cluster.follow_lesson(Some(lesson.lesson()), self.step.is_some(), lang);
        self.cluster.pick(lesson.quorums(run));
        (self.diagram, self.now, self.size) = (SpaceTimeView::default(), Now::default(), None);
        self.step = lesson.drawn_step(run);
        self.shows_whole = true;
    }

    /// Paints the run as it stands. As in the laboratory, a diagram of few events is enlarged.
    pub fn paint_still(&mut self, surface: &mut Surface, run: &dyn Session, palette: &Palette, lang: Language) {
        self.paint_enlarged(surface, run, &Frame::still(palette, lang));
    }

    /// The same for any frame.
    pub(super) fn paint_enlarged(&mut self, surface: &mut Surface, run: &dyn Session, frame: &Frame) {
        self.paint(surface, run, frame);
        let (width, height) = surface.outer_size();
        surface.enlarge(if self.kind == PictureKind::Diagram { self.diagram.enlargement(width, height) } else { 1.0 });
        if surface.fit() {
            self.paint(surface, run, frame);
        }
    }

    /// The same as shapes, in a picture of this size.
    pub fn record(&mut self, size: (f64, f64), run: &dyn Session, palette: &Palette, lang: Language) -> Recording {
        let mut surface = Surface::recorder(size);
        self.paint_still(&mut surface, run, palette, lang);
        surface.take_recording()
    }

    /// The marked nodes, and the tags of the wrong ones.
    #[cfg(test)]
    pub fn marks(&self) -> Vec<netsplit_draw::surface::Meaning> {
        use netsplit_draw::surface::Meaning;
        let wrong = || self.wrong.iter().map(|(node, _)| *node);
        self.marked.iter().copied().chain(wrong()).map(Meaning::Node).chain(wrong().map(Meaning::Wrong)).collect()
    }

    /// Goes on from a note, as playing does.
    pub fn leave_note(&mut self) {
        (self.step, self.marked, self.wrong) = Default::default();
    }

    /// What its note or step is about.
    #[cfg(test)]
    pub fn subject(&self) -> std::rc::Rc<netsplit_teaching::lesson::Subject> {
        self.step.as_ref().map(|step| step.subject.clone()).unwrap_or_default()
    }

    /// The words of the tags that could be taken for another node's.
    #[cfg(test)]
    pub fn stray_tags(&self) -> Vec<String> {
        if self.kind == PictureKind::Diagram { Vec::new() } else { self.cluster.stray_tags() }
    }

    /// The node at a place of the picture.
    pub fn node_at(&self, at: (f64, f64)) -> Option<NodeId> {
        if let Some(Thing::Node(node)) = self.thing_at(at) { Some(node) } else { None }
    }
    pub(super) fn thing_at(&self, (x, y): (f64, f64)) -> Option<Thing> {
        if self.kind == PictureKind::Diagram { self.diagram.hit(x, y) } else { self.cluster.hit(x, y) }
    }

    /// Paints the run at its cursor, if something has changed or still moves.
    pub(super) fn paint(&mut self, surface: &Surface, run: &dyn Session, frame: &Frame) {
        let size = (surface.width(), surface.height());
        let is_redirected = self.now.direct(&self.direction, run, frame.lang);
        let is_new = self.size.replace(size) != Some(size) || is_redirected;
        let has_moved = self.now.cursor() != run.cursor();
        self.now.look(run);
        self.now.wrong.clone_from(&self.wrong);
        self.now.step.clone_from(&self.step);
        // A note's sentence stands beside the picture, whose own headline then stands back.
        self.now.is_told = self.step.is_some() || self.stays_told;
        let Frame { lang, hover, group, wall_ms, pace, calm, .. } = *frame;
        let glance = Glance {
            lang,
            hover,
            group,
            wall_ms,
            pace,
            calm,
            marked: &self.marked,
            ..Glance::bare(run, &self.now, &self.asked)
        };
        if self.kind != PictureKind::Diagram {
            if is_new {
                self.cluster.layout(size.0, size.1, run);
                self.cluster.prepare_for(&self.deeds);
            }
            if self.cluster.frame(&glance) || is_new || frame.stale {
                self.cluster.paint(surface, frame.palette, &glance);
            }
        } else if is_new || has_moved || frame.stale {
            if is_new {
                self.diagram.set_large(true, run);
                self.diagram.redirect(glance.names());
                self.diagram.layout(size.0, size.1, run);
            }
            // The types of the messages are known only when the events have been read.
            self.diagram.frame(&glance);
            self.diagram.show(&Showing::default().directed(&self.direction, self.diagram.kinds()), run);
            if let Some(times) = self.times.as_ref().or(self.direction.times()) {
                self.diagram.hold_times(times);
            } else if self.shows_whole {
                self.diagram.zoom_out(run);
            }
            self.diagram.frame(&Glance { pace: 0.0, ..glance });
            self.diagram.paint(surface, frame.palette, &glance);
        }
    }
}
