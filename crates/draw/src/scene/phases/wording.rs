//! The words on the label of a subject's message.

use super::marks::phrase;
use crate::message_label::in_words;
use crate::phrase::{Look, Phrase};
use crate::scene::setting::Setting;
use netsplit_protocols::picture::{Column, PhaseArrow, first_value};
use netsplit_sim::card::{Item, text, words};
use netsplit_teaching::lesson::subject::Message;

/// A message's type and its value. The round's title and the marks have the rest.
pub(super) fn of_message(
    arrow: &PhaseArrow,
    message: &Message,
    column: &Column,
    title: &[Item],
    setting: &Setting,
) -> Phrase {
    if arrow.is_lie {
        let mut lie = Phrase::of(setting.lang.of(words("Lie:", "谎言：")).to_owned(), Look::Warning, false);
        lie.append(phrase(&arrow.items, setting));
        return lie;
    }
    let (tag, value) = (message.row.tag.name, first_value(&arrow.items));
    let letters = |text: &str| text.replace(['-', ' '], "").to_lowercase();
    let plain = |items: &[Item]| letters(&text(items, setting.names).en);
    // Some types have their value in their name.
    let bare = value.and_then(|it| tag.strip_suffix(&it.text)?.strip_suffix(' ')).unwrap_or(tag);
    let is_heading = letters(bare) == letters(column.name.en);
    let name = if is_heading { setting.lang.of(column.name).to_owned() } else { in_words(bare) };
    let mut wording = Phrase::of(name, Look::Name, false);
    if let Some(value) = value {
        wording.append(phrase(&[Item::from(value.clone())], setting));
    } else if ![letters(tag), plain(title)].contains(&plain(&arrow.items)) {
        wording.append(phrase(&arrow.items, setting));
    }
    wording
}
