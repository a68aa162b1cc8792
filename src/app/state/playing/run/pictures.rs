//! The large pictures that a run has, and which of them is shown.

use super::CurrentRun;
use netsplit_analysis::picture::{self, BeforeCrashes, Logs, PictureHistory, has_logs, named_kind, own_kind};
use netsplit_protocols::picture::PictureKind;
use netsplit_run::{Capabilities, Session};
use std::cell::Cell;

pub(super) struct Pictures {
    /// The one that somebody has switched to.
    chosen: Option<PictureKind>,
    /// The one that a scenario or a lesson wants to open on.
    named: Option<PictureKind>,
    /// The protocol's own.
    own: Option<PictureKind>,
    /// Whether the nodes have shown logs at any moment that was looked at.
    has_logs: Cell<bool>,
    /// Whether its own picture, or that of its logs, has a headline.
    has_headline: bool,
}

impl Pictures {
    pub fn of(session: &dyn Session) -> Pictures {
        let named = named_kind(session);
        let own = own_kind(session);
        // People's own pictures may have none.
        let is_built_in = !Capabilities::of(session.scenario()).can_edit_source;
        let has_headline = match own {
            Some(_) if Logs::are_drawn(session) => {
                Logs::of(session, session.names(), &mut BeforeCrashes::default()).is_some_and(|it| it.caption.is_some())
            }
            Some(_) => {
                is_built_in
                    || picture::own(session, &mut PictureHistory::default()).is_some_and(|it| !it.caption.en.is_empty())
            }
            None => named == Some(PictureKind::Phases),
        };
        Pictures { chosen: None, named, own, has_headline, has_logs: Cell::new(has_logs(session)) }
    }

    /// Takes the choice that a link holds.
    pub fn follow(&mut self, chosen: Option<PictureKind>) {
        self.chosen = chosen;
    }
}

impl CurrentRun {
    /// Whether this picture of the run is the one of logs.
    pub fn is_logs(&self, kind: PictureKind) -> bool {
        let has_logs = &self.pictures.has_logs;
        has_logs.set(has_logs.get() || Logs::are_shown(self.session()));
        kind == Logs::KIND && has_logs.get()
    }

    /// Whether this picture of the run says in a headline what is going on.
    pub fn has_headline(&self, kind: PictureKind) -> bool {
        self.pictures.has_headline && !matches!(kind, PictureKind::Cards | PictureKind::Diagram)
    }

    /// The pictures to choose from: the one that the run opens on first.
    pub fn pictures(&self) -> Vec<PictureKind> {
        let Pictures { named, own, .. } = self.pictures;
        let others = own.or(self.is_logs(Logs::KIND).then_some(Logs::KIND)).into_iter().chain([PictureKind::Cards]);
        named.into_iter().chain(others.filter(|kind| Some(*kind) != named)).collect()
    }

    /// The large picture: the first, until somebody chooses another.
    pub fn picture(&self) -> PictureKind {
        let all = self.pictures();
        self.pictures.chosen.filter(|kind| all.contains(kind)).unwrap_or(all[0])
    }

    /// Shows a picture.
    pub fn choose_picture(&mut self, kind: PictureKind) {
        self.pictures.chosen = Some(kind);
    }

    /// Takes over the choice that was made before an edit of the code.
    pub fn keep_picture_of(&mut self, before: &CurrentRun) {
        self.pictures.chosen = before.pictures.chosen;
    }

    /// Shows a picture, and offers it first.
    pub fn open_on(&mut self, kind: PictureKind) {
        (self.pictures.chosen, self.pictures.named) = (None, Some(kind));
    }

    /// Shows the next picture, and after the last one the first.
    pub fn next_picture(&mut self) {
        let shown = self.picture();
        self.pictures.chosen = self.pictures().into_iter().skip_while(|kind| *kind != shown).nth(1);
    }

    /// The picture that is shown, unless it is the first.
    pub fn chosen_picture(&self) -> Option<PictureKind> {
        Some(self.picture()).filter(|kind| *kind != self.pictures()[0])
    }
}
