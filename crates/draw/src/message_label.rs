//! The words on a message's label.

use crate::Glance;
use crate::metrics::Font;
use crate::phrase::{Look, Phrase, Typesetter, name_beside};
use netsplit_analysis::picture::diagram::is_client;
use netsplit_sim::card::{Item, words};
use netsplit_sim::{NodeId, Tag};
use netsplit_teaching::lesson::subject::Said;

/// The room for a message's content in the long and the short form, in pixels.
const ROOM: (f64, f64) = (190.0, 130.0);

/// How much a label says.
#[derive(Clone, Copy)]
pub(crate) struct Wording {
    /// The short form has only the data, or else only the name.
    pub is_long: bool,
    /// Whether it has terms, indices and other figures.
    pub has_figures: bool,
}

/// The name and the content of a message to a node.
pub(crate) fn phrase(said: &Said, tag: Tag, to: NodeId, glance: &Glance, wording: Wording) -> Phrase {
    let Wording { is_long: long, has_figures } = wording;
    let typesetter = Typesetter { names: glance.names(), lang: glance.lang };
    let room = if long { ROOM.0 } else { ROOM.1 };
    let sign = |agrees: bool, text: &str| {
        // Without its figures, an answer needs its name only if the text uses that.
        let is_plain = !has_figures
            && !text.is_empty()
            && !glance.now.step.as_ref().is_some_and(|it| it.mentions.has_type(tag.name));
        let plain = if agrees { words("yes", "同意") } else { words("no", "拒绝") };
        let text = if is_plain { glance.lang.of(plain) } else { text };
        Phrase::of(text.to_owned(), if agrees { Look::Yes } else { Look::Refusal }, false)
    };
    let is_data = |item: &Item| matches!(item, Item::Value(_) | Item::Vector(_) | Item::Refusal(_));
    let has_data = said.content.items.iter().flat_map(Item::parts).any(is_data);
    let is_plain_answer = is_plain_answer(glance, tag, to);
    let named = !has_data || (long && !is_plain_answer);
    // Of a lie, show the items that are forged.
    let honest = |item: &&_| said.truth.as_ref().is_some_and(|truth| truth.items.contains(item));
    let forged: Vec<_> = said.content.items.iter().filter(|item| !honest(item)).cloned().collect();
    let mut shown = if forged.is_empty() { said.content.items.clone() } else { forged };
    shown.retain(|item| has_figures || said.is_lie || item.parts().iter().any(is_data));
    shown.iter_mut().for_each(space_out);
    let content =
        if long || !named || said.is_lie { typesetter.fitted(&shown, 0, false, None, room) } else { Phrase::default() };
    let name = if named { in_words(name_beside(tag.name, &content)) } else { String::new() };
    let name = Font::SmallStrong.shortened(&name, ROOM.0);
    let mut phrase = match said.content.agrees {
        Some(true) if named && is_plain_answer => {
            Phrase::of(glance.lang.of(words("ok", "成功")).to_owned(), Look::Yes, false)
        }
        Some(agrees) => sign(agrees, &name),
        None if named => Phrase::of(name, Look::Name, false),
        None => Phrase::default(),
    };
    phrase.append(content);
    let remark = |text, look| Phrase::of(glance.lang.of(text).to_owned(), look, false);
    if said.is_lie {
        let lie = std::mem::replace(&mut phrase, remark(words("Lie:", "谎言："), Look::Warning));
        phrase.append(lie);
    }
    if let Some(truth) = &said.truth {
        phrase.append(remark(words("instead of", "实为"), Look::Warning));
        let differing: Vec<_> = truth.items.iter().filter(|it| !said.content.items.contains(it)).cloned().collect();
        truth
            .agrees
            .filter(|_| truth.agrees != said.content.agrees)
            .into_iter()
            .for_each(|it| phrase.append(sign(it, "")));
        phrase.append(typesetter.fitted(
            if differing.is_empty() { &truth.items } else { &differing },
            0,
            false,
            None,
            ROOM.1,
        ));
    }
    phrase
}

/// Whether the long form has room for all of some items.
pub(crate) fn fits(items: &[Item], glance: &Glance) -> bool {
    Typesetter { names: glance.names(), lang: glance.lang }.phrase(items, None).width <= ROOM.0
}

/// The names of a script's fields stand between their values, and read as words.
fn space_out(item: &mut Item) {
    match item {
        Item::Note(name) => (name.en, name.zh) = (name.en.replace('_', " "), name.zh.replace('_', " ")),
        Item::Group(items) => items.iter_mut().for_each(space_out),
        _ => {}
    }
}

/// Whether it answers a client in a lesson whose text does not name its type. That name would mean nothing to the reader.
fn is_plain_answer(glance: &Glance, tag: Tag, to: NodeId) -> bool {
    let Some(step) = &glance.now.step else { return false };
    !step.mentions.has_type(tag.name) && is_client(glance.session, to)
}

/// A name from a program as words: `Hand on` for `HandOn`.
pub(crate) fn in_words(name: &str) -> String {
    let letters: Vec<char> = name.chars().collect();
    let is_lower = |nth: usize| letters.get(nth).is_some_and(char::is_ascii_lowercase);
    let mut text = String::new();
    for (nth, letter) in letters.iter().enumerate() {
        match letter {
            'A'..='Z' if nth > 0 && is_lower(nth - 1) && is_lower(nth + 1) => {
                text.extend([' ', letter.to_ascii_lowercase()]);
            }
            '_' => text.push(' '),
            _ => text.push(*letter),
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_written_as_words() {
        let names = ["HandOn", "RequestVoteReply", "read_ok", "pre-prepare", "P1a", "GetTS"];
        assert_eq!(names.map(in_words), ["Hand on", "Request vote reply", "read ok", "pre-prepare", "P1a", "GetTS"]);
    }
}
