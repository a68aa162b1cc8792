//! What stays of a lesson or a problem while its reader explores the run. It is plain text, so that the tab can store it.

use super::lesson::LessonState;
use crate::app::browser::RunStorage;
use netsplit_run::Session;
use netsplit_run::lesson::Show;
use netsplit_sim::NodeId;
use netsplit_teaching::address::Address;
use netsplit_teaching::lesson::Direction;
use netsplit_text::Bilingual;
use serde::{Deserialize, Serialize};

/// Its name in the tab's storage.
const KEY: &str = "lesson";

/// The lesson that a run has come from.
#[derive(Serialize, Deserialize)]
pub(crate) struct LeftLesson {
    /// A lesson's scenario seldom has a title of its own.
    #[serde(with = "StoredText")]
    pub title: Bilingual,
    /// Nothing if the reader has left before the end.
    pub last_step: Option<LastStep>,
}

/// The step that ends a lesson, and often says what to try.
#[derive(Serialize, Deserialize)]
pub(crate) struct LastStep {
    /// The lesson's address, by which the course knows it.
    pub address: Address,
    #[serde(with = "StoredText")]
    pub text: Bilingual,
    names: Vec<Name>,
}

/// What the text calls a node.
#[derive(Serialize, Deserialize)]
struct Name {
    /// Such as `c1`. Its id would change when somebody adds a server.
    node: String,
    #[serde(with = "StoredText")]
    name: Bilingual,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Bilingual")]
struct StoredText {
    en: String,
    zh: String,
}

impl LeftLesson {
    /// What stays of a lesson that is left at its current step.
    pub fn of(lesson: &LessonState, session: &dyn Session) -> LeftLesson {
        let last_step = lesson
            .is_finished()
            .then(|| LastStep::new(lesson.file.address.clone(), lesson.text(), lesson.direction(), session));
        LeftLesson { title: lesson.file.title().clone(), last_step }
    }

    /// Stores it.
    pub fn keep(&self, storage: RunStorage) {
        storage.keep(KEY, self);
    }

    /// That of a run which the person has reloaded, or has come back to.
    pub fn recall(storage: RunStorage) -> Option<LeftLesson> {
        storage.recall(KEY)
    }
}

impl LastStep {
    /// A text of the item at `address`, which calls the nodes as `direction` does.
    pub fn new(address: Address, text: &Bilingual, direction: &Direction, session: &dyn Session) -> LastStep {
        let name =
            |(id, node): (u16, &String)| Some(Name { node: node.clone(), name: direction.name(NodeId(id))?.clone() });
        LastStep { address, text: text.clone(), names: (0..).zip(session.names()).filter_map(name).collect() }
    }

    /// Shows all of the run, under the names that the text has.
    pub fn direction(&self, session: &dyn Session) -> Direction {
        let mut show = Show::default();
        for Name { node, name } in &self.names {
            if let Some(id) = session.names().iter().position(|known| known == node) {
                show.names.push((NodeId(id as u16), name.clone()));
            }
        }
        Direction::of_show(&show, session)
    }
}
