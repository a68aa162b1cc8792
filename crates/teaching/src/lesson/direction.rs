//! A step's `show`, applied to the run as it stands when the step begins. Every picture and text asks here what
//! is shown and what it is called, so that they agree.

use super::{Show, Step, Subject, filled, nodes};
use netsplit_analysis::picture;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::{MailNow, Session};
use netsplit_sim::card::{Item, Quorum, Row};
use netsplit_sim::{NodeId, Time};
use netsplit_text::Bilingual;
use std::ops::Range;

/// What `rows` calls the row with the last request of a node that is no client.
pub(super) const REQUEST: &str = "request";

/// What is shown of a run, and under which names. The default shows all.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Direction {
    show: Show,
    /// In order.
    hidden: Vec<NodeId>,
    has_caption: bool,
    /// Set for the figure of a problem: the times that its diagram shows.
    problem: Option<Range<Time>>,
}

impl Direction {
    /// The direction of a step that begins at the cursor.
    pub fn of(step: &Step, session: &dyn Session) -> Direction {
        Direction { has_caption: step.caption.is_some(), ..Direction::of_show(&step.show, session) }
    }

    /// That of a picture without a caption. If nobody has the roles that `nodes` names, all nodes are shown.
    pub fn of_show(show: &Show, session: &dyn Session) -> Direction {
        let shown: Vec<_> = show.nodes.iter().flatten().flat_map(|target| nodes(target, session)).collect();
        let all = (0..session.names().len() as u16).map(NodeId);
        let hidden = all.filter(|node| !shown.is_empty() && !shown.contains(node)).collect();
        Direction { show: show.clone(), hidden, has_caption: false, problem: None }
    }

    /// The same, but it leaves out no node, row or count of a subject. The subject's messages are drawn apart from all others.
    #[must_use]
    pub fn with(mut self, subject: &Subject) -> Direction {
        self.hidden.retain(|hidden| subject.nodes().all(|node| node != *hidden));
        if let Some(rows) = &mut self.show.rows {
            for (_, row) in &subject.rows {
                if !rows.contains(&row.label.en) {
                    rows.push(row.label.en.clone());
                }
            }
        }
        if let Some(quorums) = &mut self.show.quorums {
            quorums.extend(subject.counts.iter().filter_map(|count| quorum_words(count).next()));
        }
        self
    }

    /// That of a problem's figure, which has no headline. A diagram shows these `times`.
    pub(crate) fn of_problem(show: &Show, times: Range<Time>, session: &dyn Session) -> Direction {
        Direction { has_caption: true, problem: Some(times), ..Direction::of_show(show, session) }
    }

    /// Whether its text is written for the diagram.
    pub fn asks_for_diagram(&self) -> bool {
        self.show.picture == PictureKind::Diagram
    }
    /// The times that a diagram shows, if it does not choose them itself.
    pub fn times(&self) -> Option<&Range<Time>> {
        self.problem.as_ref().or(self.show.times.as_ref()).filter(|times| !times.is_empty())
    }
    /// Whether it is the figure of a problem. That shows all that is given, and nothing of how its run was set up.
    pub fn is_of_problem(&self) -> bool {
        self.problem.is_some()
    }

    /// Whether the step has a caption, so that the picture needs none of its own.
    pub fn has_caption(&self) -> bool {
        self.has_caption
    }
    /// The nodes that are left out, in order.
    pub fn hidden(&self) -> &[NodeId] {
        &self.hidden
    }
    /// Whether a node is shown.
    pub fn shows_node(&self, node: NodeId) -> bool {
        self.hidden.binary_search(&node).is_err()
    }
    /// Whether messages of a type are shown.
    pub fn shows_type(&self, name: &str) -> bool {
        allows(&self.show.messages, name)
    }
    /// Whether only some types of messages are shown, or none.
    pub fn chooses_messages(&self) -> bool {
        self.show.messages.is_some()
    }
    /// Whether heartbeats are shown.
    pub fn shows_heartbeats(&self) -> bool {
        !self.show.hides_heartbeats
    }
    /// The messages in flight that are shown. A message is hidden with either of its ends.
    pub fn mail(&self, session: &dyn Session) -> Vec<MailNow> {
        let mut mail = session.in_flight();
        mail.retain(|it| self.shows_type(it.tag.name) && self.shows_node(it.name.from) && self.shows_node(it.name.to));
        if self.show.hides_heartbeats {
            let contents = picture::in_flight(session, &|_| true);
            mail.retain(|it| !contents.iter().any(|(id, content)| *id == it.id && content.is_heartbeat));
        }
        mail
    }
    /// The labels of the only rows that are shown, if the lesson names some.
    pub fn named_rows(&self) -> Option<&[String]> {
        self.show.rows.as_deref()
    }
    /// Whether the rows with a label are shown.
    pub fn shows_row(&self, label: &Bilingual) -> bool {
        allows(&self.show.rows, &label.en)
    }
    /// Whether a node that is no client shows its last request.
    pub fn shows_requests(&self) -> bool {
        allows(&self.show.rows, REQUEST)
    }
    /// Whether a quorum is shown.
    pub fn shows_quorum(&self, quorum: &Quorum) -> bool {
        self.show.quorums.as_ref().is_none_or(|only| quorum_words(quorum).any(|word| only.contains(&word)))
    }
    /// Whether terms, indices and other figures are shown.
    pub fn shows_figures(&self) -> bool {
        !self.show.hides_figures
    }
    /// Whether the bars of timers are shown.
    pub fn shows_timers(&self) -> bool {
        !self.show.hides_timers
    }
    /// Whether the words for roles are shown.
    pub fn shows_roles(&self) -> bool {
        !self.show.hides_roles
    }

    /// The rows of a card that are shown. A row that the lesson names keeps its figures.
    pub fn rows(&self, rows: &[Row]) -> Vec<Row> {
        let mut rows: Vec<_> = rows.iter().filter(|row| self.shows_row(&row.label)).cloned().collect();
        if self.show.rows.is_none() {
            rows.iter_mut().for_each(|row| self.trim(&mut row.items));
        }
        rows
    }
    /// Takes the figures out of a row or a message, unless they are shown.
    pub fn trim(&self, items: &mut Vec<Item>) {
        let is_figure = |item: &Item| match item.parts() {
            [Item::Vector(_), ..] => true,
            parts => parts.iter().all(|part| matches!(part, Item::Text(_) | Item::Note(_))),
        };
        items.retain(|item| self.shows_figures() || !is_figure(item));
    }

    /// What the lesson calls a node, if it has a name for it.
    pub fn name(&self, node: NodeId) -> Option<&Bilingual> {
        self.show.names.iter().find(|(named, _)| *named == node).map(|(_, name)| name)
    }
    /// The names of all nodes in the language that `pick` chooses. Nothing if the lesson renames none.
    pub fn names(&self, session: &dyn Session, pick: impl Fn(&Bilingual) -> &str) -> Option<Vec<String>> {
        let name = |(id, own): (u16, &String)| self.name(NodeId(id)).map_or(own.as_str(), &pick).to_owned();
        (!self.show.names.is_empty()).then(|| (0..).zip(session.names()).map(name).collect())
    }
    /// For each of so many nodes, a number for its place. Nothing unless all have a place.
    pub fn sites(&self, nodes: usize) -> Option<Vec<u16>> {
        let place = |node: usize| self.show.places.iter().find(|(at, _)| at.index() == node).map(|(_, name)| name);
        let site = |node: usize| {
            let own = place(node)?;
            (0..nodes).position(|other| place(other) == Some(own)).map(|first| first as u16)
        };
        (0..nodes).map(site).collect()
    }
    /// What the site or side with these nodes is called: the names of their places, each once.
    pub fn place(&self, members: &[NodeId]) -> Option<Bilingual> {
        let (mut en, mut zh) = (Vec::new(), Vec::new());
        for (_, place) in self.show.places.iter().filter(|(node, _)| members.contains(node)) {
            if !en.contains(&place.en.as_str()) {
                en.push(place.en.as_str());
                zh.push(place.zh.as_str());
            }
        }
        (!en.is_empty()).then(|| Bilingual { en: en.join(", "), zh: zh.join("、") })
    }

    /// A text of the lesson as the reader sees it: [`filled`], and with the lesson's names.
    pub fn say(&self, text: &Bilingual, session: &dyn Session) -> Bilingual {
        self.renamed(&filled(text, session), session)
    }
    /// A text with the lesson's names in place of `n1` and the like. Code and values stay as they are.
    pub fn renamed(&self, text: &Bilingual, session: &dyn Session) -> Bilingual {
        let name = |word: &str| self.name(NodeId(session.names().iter().position(|name| name == word)? as u16));
        Bilingual {
            en: replace_words(&text.en, &|word| Some(name(word)?.en.as_str())),
            zh: replace_words(&text.zh, &|word| Some(name(word)?.zh.as_str())),
        }
    }
}

fn allows(only: &Option<Vec<String>>, name: &str) -> bool {
    only.as_ref().is_none_or(|only| only.iter().any(|it| it == name))
}

/// The values and English words by which `quorums` can name a quorum.
pub(super) fn quorum_words(quorum: &Quorum) -> impl Iterator<Item = String> {
    quorum.label.iter().flat_map(Item::parts).filter_map(|item| match item {
        Item::Value(value) => Some(value.to_string()),
        Item::Text(word) | Item::Note(word) | Item::Yes(word) | Item::No(word) | Item::Refusal(word) => {
            Some(word.en.clone())
        }
        _ => None,
    })
}

/// Replaces whole words outside code, values and addresses.
fn replace_words<'a>(text: &str, replacement: &dyn Fn(&str) -> Option<&'a str>) -> String {
    let is_letter = |letter: char| letter.is_ascii_alphanumeric() || "_/".contains(letter);
    let is_chinese = |letter: Option<char>| letter.is_some_and(|letter| letter >= '\u{3000}');
    let (mut done, mut rest) = (String::with_capacity(text.len()), text);
    while let Some(first) = rest.chars().next() {
        let enclosed = |open: &str, close: &str| Some(open.len() + rest.strip_prefix(open)?.find(close)? + close.len());
        let word = rest.find(|letter| !is_letter(letter)).unwrap_or(rest.len()).max(first.len_utf8());
        let (piece, after) = rest.split_at(enclosed("`", "`").or_else(|| enclosed("[[", "]]")).unwrap_or(word));
        rest = after;
        let Some(name) = replacement(piece) else {
            done.push_str(piece);
            continue;
        };
        // Chinese sets Latin words off with spaces, but not its own.
        if is_chinese(name.chars().next()) && done.ends_with(' ') && is_chinese(done.chars().nth_back(1)) {
            done.pop();
        }
        done.push_str(name);
        if is_chinese(name.chars().last()) && rest.starts_with(' ') && is_chinese(rest.chars().nth(1)) {
            rest = &rest[1..];
        }
    }
    done
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_words_outside_code_and_values_are_replaced() {
        let replaced = |text, name| replace_words(text, &|word| (word == "n1").then_some(name));
        assert_eq!(replaced("n1's n10 `n1` [[x=n1]] a.b/n1 (n1)", "Paris"), "Paris's n10 `n1` [[x=n1]] a.b/n1 (Paris)");
        assert_eq!(replaced("让 n1 和 n2 向 n1 [[x=1]]", "巴黎"), "让巴黎和 n2 向巴黎 [[x=1]]");
    }
}
