//! A script knows only the names of its variables, requests and fields. The catalogue has the Chinese for those of its own
//! scripts.

use netsplit_protocols::Words;
use netsplit_protocols::script::systems;
use netsplit_run::Session;
use netsplit_sim::Bilingual;
use netsplit_sim::card::{Item, Row};

/// Gives the label of a row, and the names of the fields in it, their Chinese.
pub(super) fn translate_row(row: &mut Row, session: &dyn Session) {
    let labels = labels(session);
    translate_word(&mut row.label, labels);
    translate_fields(&mut row.items, labels);
}

/// Gives the names of fields their Chinese. Values stay as they are.
pub(super) fn translate(items: &mut [Item], session: &dyn Session) {
    translate_fields(items, labels(session));
}

fn labels(session: &dyn Session) -> &'static [Words] {
    systems::find(session.about().name).map_or(&[], |system| system.labels)
}

/// A field is a group that begins with its name.
fn translate_fields(items: &mut [Item], labels: &[Words]) {
    for item in items {
        if let Item::Group(parts) = item
            && let Some(Item::Note(name) | Item::Text(name)) = parts.first_mut()
        {
            translate_word(name, labels);
        }
    }
}

fn translate_word(word: &mut Bilingual, labels: &[Words]) {
    if let Some(label) = labels.iter().find(|label| label.en == word.en) {
        label.zh.clone_into(&mut word.zh);
    }
}
