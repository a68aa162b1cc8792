//! The kinds of timeline entries that the form knows, and how it adds and changes one.

use super::changes::{Changed, length, literal, request, span_at, text};
use super::outline::Outline;
use super::path;
use netsplit_conditions::SECOND_NAMES;
use netsplit_protocols::About;
use netsplit_run::faults::Fault;
use netsplit_run::file::document::Document;
use netsplit_run::{Tree, faults};
use netsplit_sim::Span;

/// What an entry says besides its time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Shape {
    Nothing,
    Node,
    Clock,
    Disk,
    Request,
    TwoNodes,
    Groups,
    AllLinks,
    OneLink,
}

/// A kind of entry.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Kind {
    pub fault: &'static Fault,
    pub shape: Shape,
}

const fn kind(fault: &'static Fault, shape: Shape) -> Kind {
    Kind { fault, shape }
}

pub(crate) const CRASH: Kind = kind(faults::CRASH, Shape::Node);
pub(crate) const PARTITION: Kind = kind(faults::PARTITION, Shape::Groups);
/// So many of the first kinds have a button each.
pub(crate) const COMMON: usize = 5;

static KINDS: [Kind; 23] = [
    CRASH,
    kind(faults::RESTART, Shape::Node),
    PARTITION,
    kind(faults::HEAL, Shape::Nothing),
    kind(faults::NETWORK, Shape::AllLinks),
    kind(faults::LINK, Shape::OneLink),
    kind(faults::CUT_BOTH, Shape::TwoNodes),
    kind(faults::MEND_BOTH, Shape::TwoNodes),
    kind(faults::CUT, Shape::TwoNodes),
    kind(faults::MEND, Shape::TwoNodes),
    kind(faults::PAUSE, Shape::Node),
    kind(faults::RESUME, Shape::Node),
    kind(faults::FIRE, Shape::Node),
    kind(faults::CLOCK, Shape::Clock),
    kind(faults::DISK, Shape::Disk),
    kind(faults::WIPE, Shape::Node),
    kind(faults::INVOKE, Shape::Request),
    kind(faults::SILENCE, Shape::Node),
    kind(faults::EQUIVOCATE, Shape::Node),
    kind(faults::REPLAY, Shape::Node),
    kind(faults::CORRUPT, Shape::Node),
    kind(faults::DECEIVE, Shape::Node),
    kind(faults::HONEST, Shape::Node),
];

/// The kinds that make sense for a protocol.
pub(crate) fn offered(about: &About) -> impl Iterator<Item = &'static Kind> {
    let has_requests = !about.ops.is_empty();
    KINDS.iter().filter(move |kind| kind.shape != Shape::Request || has_requests)
}

/// The kind of an entry. Faults of single messages have none: the form shows them as the file has them.
pub(crate) fn kind_of(document: &Document, entry: usize) -> Option<&'static Kind> {
    let fault = fault_of(document, entry)?;
    KINDS.iter().find(|kind| kind.fault == fault)
}

/// What an entry does.
pub(crate) fn fault_of(document: &Document, entry: usize) -> Option<&'static Fault> {
    faults::ALL.iter().copied().find(|fault| document.get(&path!["timeline", entry, fault.key]).is_some())
}

/// Adds an entry: at a time, or a fifth of the run after the last one.
pub(crate) fn add(document: &mut Document, kind: &Kind, at: Option<Span>) -> Changed {
    let times =
        (0..document.list(&path!["timeline"]).len()).filter_map(|it| span_at(document, &path!["timeline", it, "at"]));
    let end = length(document);
    let at = at.unwrap_or((times.max().unwrap_or_default() + Span(end.0 / 5)).min(end));
    if at > end {
        document.set(&path!["until"], Some(text(&(at + Span::secs(1)).exact())))?;
    }
    let fields = [vec![("at", text(&at.exact()))], usual(document, kind, None)].concat();
    document.push("timeline", &fields)
}

/// Makes an entry one of another kind, at the same time and, if both are about one node, about the same.
pub(crate) fn set_kind(document: &mut Document, entry: usize, kind: &Kind) -> Changed {
    let old = fault_of(document, entry).map(|fault| fault.key);
    let node =
        old.and_then(|key| document.get(&path!["timeline", entry, key])).filter(|it| matches!(it, Tree::Text(_)));
    let fields = usual(document, kind, node.cloned());
    // The file may call the fault by the name that it has in searches.
    let other_names = SECOND_NAMES.map(|(name, _)| name).into_iter().chain(["slow", "liar"]);
    for key in old.into_iter().chain(other_names).chain([
        "effects",
        "emptied",
        "power-cut",
        "timer",
        "offset",
        "drift",
        "write",
        "lies",
        "op",
    ]) {
        document.set(&path!["timeline", entry, key], None)?;
    }
    fields.into_iter().try_for_each(|(key, value)| document.set(&path!["timeline", entry, key], Some(value)))
}

/// The keys that an entry begins with.
fn usual(document: &Document, kind: &Kind, node: Option<Tree>) -> Vec<(&'static str, Tree)> {
    let outline = Outline::of(document);
    let nth = |nth: usize| text(outline.names().nth(nth).map_or("", String::as_str));
    let own = |value| vec![(kind.fault.key, value)];
    let with = |node: Tree, key, value| vec![(kind.fault.key, node), (key, value)];
    let node = node.unwrap_or_else(|| if kind.fault == faults::RESTART { text("down") } else { nth(0) });
    match kind.shape {
        Shape::Nothing => own(Tree::Bool(true)),
        Shape::Node => own(node),
        Shape::Clock => with(node, "offset", text("100ms")),
        Shape::Disk => with(node, "write", text("20ms")),
        Shape::Request => {
            let client = netsplit_run::names::clients(outline.about, &outline.scenario).next();
            let op = outline.about.ops.first().map_or(text(""), |form| request(form, false));
            with(client.map_or(node, |client| nth(client.index())), "op", op)
        }
        Shape::TwoNodes => own(Tree::List(vec![nth(0), nth(1)])),
        Shape::Groups => {
            // The first site, or else a minority.
            let minority = outline.parts.first().map_or(0, |part| part.len().saturating_sub(1) / 2).max(1);
            let site = document.list(&path!["network", "sites"]).first().cloned();
            own(Tree::List(vec![site.unwrap_or_else(|| Tree::List((0..minority).map(nth).collect()))]))
        }
        Shape::AllLinks => own(literal("{ loss = '20%' }")),
        Shape::OneLink => {
            let fields = [("from", nth(0)), ("to", nth(1)), ("latency", text("100ms"))];
            own(Tree::Map(fields.map(|(key, value)| (key.to_owned(), value)).into()))
        }
    }
}
