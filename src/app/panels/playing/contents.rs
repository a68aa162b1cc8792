//! What the cluster shows in a node's card and on a message, as HTML: for the list of nodes, and for the inspector.

use crate::app::panels::widgets::items::{Items, outcome};
use crate::app::state::playing::run::CurrentRun;
use crate::locale::{Language, Words, word};
use netsplit_analysis::picture::diagram::is_client;
use netsplit_analysis::picture::{self, Request};
use netsplit_draw::{Asked, client_rows};
use netsplit_run::{MailNow, Selection};
use netsplit_sim::card::{Content, Item, words};
use netsplit_sim::{MsgName, NodeId};
use yew::prelude::*;

/// The truth is shown beside so many lies of a list: finding each replays events.
const MOST_TRUTHS: usize = 8;

/// So many arrows and figures are listed.
const MOST_ARROWS: usize = 64;

/// Reads cards and messages at the cursor.
pub(crate) struct Contents<'a> {
    run: &'a CurrentRun,
    items: Items<'a>,
}

impl<'a> Contents<'a> {
    pub fn of(run: &'a CurrentRun, language: Language) -> Contents<'a> {
        Contents { run, items: Items { names: run.names(), language } }
    }

    /// A node's card with at most `most` items in a row, and its last request if the card shows that. `asked` says which
    /// answer the checker blames.
    pub fn node(&self, node: NodeId, requests: &[Request], asked: &Asked, most: usize) -> Html {
        let mut card = picture::card_of(self.run.session(), node);
        card.rows = self.run.direction().rows(&card.rows);
        card.shows_requests &= self.run.direction().shows_requests();
        let shows_requests = card.shows_requests || is_client(self.run.session(), node);
        if let Some(request) = requests.iter().find(|request| request.node == node).filter(|_| shows_requests) {
            // As in the cluster: a client's request comes first, and another node's comes after its data.
            let at = if card.shows_requests { card.rows.len() } else { 0 };
            card.rows.splice(at..at, client_rows(Some(request), self.run.cursor().time, asked));
        }
        self.items.rows(&card.rows, most)
    }

    /// The protocol's arrows between nodes, and the figures that go with them.
    pub fn arrows(&self) -> Html {
        let selected = if let Some(Selection::Node(node)) = self.run.selection { Some(node) } else { None };
        let arrows = picture::arrows(self.run.session(), selected).filter(|it| !it.caption.is_empty());
        let Some(arrows) = arrows else { return Html::default() };
        let line = |node: NodeId| {
            let targets = arrows.all.iter().filter(|arrow| arrow.from == node);
            let targets = targets.flat_map(|arrow| [Item::note(words("→", "→")), Item::Node(arrow.to)]);
            let figure = arrows.figure(node).into_iter().flat_map(|row| row.items.clone());
            let items: Vec<Item> = targets.chain(figure).collect();
            (!items.is_empty())
                .then(|| html! { <li>{ self.items.all(&[Item::Node(node)]) }{ self.items.all(&items) }</li> })
        };
        let lines = (0..self.items.names.len() as u16).map(NodeId).filter_map(line).take(MOST_ARROWS);
        html! { <div data-arrows=""><h3>{ self.items.all(&arrows.caption) }</h3><ul class="rows">{ for lines }</ul></div> }
    }

    /// What each of these messages in flight carries.
    pub fn in_flight(&self, mail: &[MailNow]) -> Vec<Html> {
        let contents = picture::in_flight(self.run.session(), &|id| mail.iter().any(|it| it.id == id));
        let mut untrue = 0;
        let one = |mail: &MailNow| {
            let Some((_, content)) = contents.iter().find(|(id, _)| *id == mail.id) else { return Html::default() };
            untrue += usize::from(self.untruth(mail).is_some());
            self.carried(mail, content, untrue <= MOST_TRUTHS)
        };
        mail.iter().map(one).collect()
    }

    /// What a message of the run carries, in flight or not.
    pub fn message(&self, name: MsgName) -> Html {
        let session = self.run.session();
        let Some((id, row)) = self.run.message(name).and_then(|id| Some((id, session.trace().message(id)?))) else {
            return Html::default();
        };
        let (tag, sent, due, lie) = (row.tag, row.sent, row.ends, session.trace().is_lie(id));
        let mail = MailNow { id, name, tag, sent, due, doomed: false, lie };
        let mut content = picture::in_flight(session, &|it| it == id).pop().map(|(_, content)| content);
        // A replay tells only what was sent, which is not what a damaged message brought.
        if content.is_none() && !self.is_damaged(name) {
            let cause = row.cause.0;
            picture::sent(session, cause..cause + 1, &mut |it, sent| {
                content = content.take().or((it == id).then_some(sent))
            });
        }
        content.map(|content| self.carried(&mail, &content, true)).unwrap_or_default()
    }

    fn carried(&self, mail: &MailNow, content: &Content, with_truth: bool) -> Html {
        let (language, untruth) = (self.items.language, self.untruth(mail));
        if content.items.is_empty() && content.agrees.is_none() && untruth.is_none() {
            return Html::default();
        }
        let truth = untruth.filter(|_| with_truth).and_then(|_| picture::truth(self.run.session(), mail.id));
        html! {
            <span class="carried">
                { self.items.content(content) }
                if let Some(word) = untruth { { outcome(false, language.of(word)) } }
                if let Some(truth) = truth {
                    { " " }<span class="item-note">{ language.of(word::INSTEAD_OF) }</span>{ " " }{ self.items.content(&truth) }
                }
            </span>
        }
    }

    /// Why a message does not say what its sender's process said, if it does not.
    fn untruth(&self, mail: &MailNow) -> Option<Words> {
        if self.is_damaged(mail.name) { Some(word::DAMAGE_CALLED) } else { mail.lie.then_some(word::LIE_CALLED) }
    }

    /// Whether a message was damaged before the cursor.
    pub fn is_damaged(&self, name: MsgName) -> bool {
        self.run.session().trace().damage(name).is_some_and(|event| event.0 < self.run.cursor().events)
    }
}
