//! Plays every scenario of the gallery once, and lays it out on each screen and in both languages.
//! A further check of every scenario's drawing belongs in that one test.

use super::cards::Form;
use super::own_picture_tests::{own_picture_flaws, shown_kind};
use super::*;
use crate::Now;
use crate::fixture::{CANVASES, glance, look};
use crate::phrase::Phrase;
use netsplit_analysis::moments::go_to_key_moment;
use netsplit_protocols::picture::{PictureKind, first_value};
use netsplit_run::{Session, gallery, open_unhashed};
use netsplit_sim::card::{Item, RowKind};
use netsplit_sim::{Intervention, Time};
use netsplit_teaching::lesson;

/// What is wrong with the picture of a run at its cursor.
pub(super) fn flaws(session: &dyn Session, direction: &Direction) -> Vec<String> {
    let mut found = untrue_values(session);
    for ((width, height), lang) in CANVASES.into_iter().flat_map(|it| [(it, Language::En), (it, Language::Zh)]) {
        let (mut view, mut now) = (ClusterView::new(), Now::default());
        now.direct(direction, session, lang);
        now.look(session);
        view.layout(width, height, session);
        view.frame(&Glance { lang, calm: true, ..glance(session, &now, 0.0) });
        let mut all = overlaps(&view);
        all.extend(cut_texts(&view));
        all.extend(needless(&view));
        all.extend(wrong_areas(&view));
        all.extend(folded_siblings(&view));
        all.extend(unlabelled_messages(&view, session));
        if session.names().len() <= 6 && !matches!(view.detail, Detail::Cards(_)) {
            all.push(format!("no room for cards that need {:?}", view.demand));
        }
        found.extend(all.into_iter().take(1).map(|flaw| format!("{width}x{height} {lang:?}: {flaw}")));
    }
    found
}

fn overlaps(view: &ClusterView) -> Vec<String> {
    // The box of a disc has empty corners.
    let solid = |rect: Rect| if view.detail == Detail::Discs { rect.grown(-0.15 * rect.size.x) } else { rect };
    let nodes = view.shown().map(|node| (format!("{node:?}"), solid(view.rect(node).unwrap())));
    let pills = view.pills.pills.iter().map(|pill| (pill.spot.tag.name.to_owned(), pill.rect));
    let captions = view.captions().map(|caption| (format!("\"{}\"", written(&caption.phrase)), caption.rect));
    let boxes: Vec<(String, Rect)> = nodes.chain(pills).chain(captions).collect();
    let picture = Rect::from_corner(Point::default(), view.size).grown(0.5);
    let mut found = Vec::new();
    for (nth, (name, rect)) in boxes.iter().enumerate() {
        if !picture.contains(rect.corner()) || !picture.contains(rect.at(1.0, 1.0)) {
            found.push(format!("{name} leaves the picture"));
        }
        let covered = boxes[nth + 1..].iter().filter(|(_, other)| rect.overlaps(*other));
        found.extend(covered.map(|(other, _)| format!("{name} overlaps {other}")));
    }
    found
}

/// A partition presses cards together. Some message still shows its content, if any carries a value.
fn unlabelled_messages(view: &ClusterView, session: &dyn Session) -> Option<String> {
    let mail = picture::in_flight(session, &|id| view.mail.spots.iter().any(|spot| spot.id == id));
    let carries = mail.iter().any(|(_, content)| !content.is_heartbeat && first_value(&content.items).is_some());
    let is_due = carries && !view.partition.is_empty() && matches!(view.detail, Detail::Cards(_));
    (is_due && view.pills.pills.is_empty()).then(|| "no message shows its content".to_owned())
}

pub(super) fn written(phrase: &Phrase) -> String {
    phrase.pieces.iter().map(|piece| piece.text.as_str()).collect::<Vec<_>>().join(" ")
}

fn cut_texts(view: &ClusterView) -> Vec<String> {
    let lines = || view.texts.iter().flat_map(|text| &text.lines);
    let phrases = lines().map(|line| &line.phrase).chain(view.pills.pills.iter().map(|pill| &pill.phrase));
    let phrases = phrases.chain(view.captions().map(|caption| &caption.phrase)).filter(|phrase| phrase.is_cut);
    let words = lines().map(|line| &line.label).chain(view.texts.iter().map(|text| &text.name));
    let texts = phrases.map(written).chain(words.filter(|word| word.ends_with('…')).cloned());
    texts.map(|text| format!("cut: {text}")).collect()
}

/// Empty rows, and a second pill for one broadcast.
fn needless(view: &ClusterView) -> Vec<String> {
    let lines = view.texts.iter().flat_map(|text| &text.lines);
    let empty = lines.filter(|line| line.phrase.pieces.iter().all(|piece| piece.text == "–"));
    let pills = &view.pills.pills;
    let said =
        |pill: &pills::Pill| (pill.spot.name.from, pill.spot.tag, pill.spot.lie, view.pills.content(pill.spot.id));
    let twice = pills.iter().filter(|pill| pills.iter().filter(|other| said(other) == said(pill)).count() > 1);
    let twice = twice.map(|pill| format!("two pills say {}", written(&pill.phrase)));
    empty.map(|line| format!("the row {:?} is empty", line.label)).chain(twice).collect()
}

/// Nodes that lie within the area of a quorum or on the ground of a side, and do not belong there; or the reverse.
fn wrong_areas(view: &ClusterView) -> Vec<String> {
    let is_wrong = |node: &NodeId| {
        let Some(at) = view.rect(*node).map(|rect| rect.middle) else { return false };
        view.areas.iter().any(|it| crate::area::encloses(&it.outline, at) != it.members.contains(node))
            || view.sides.division.side_at(at) != view.partition.get(node.index()).copied()
    };
    view.ids().filter(is_wrong).map(|node| format!("{node:?} is in the wrong area")).collect()
}

/// Rows with two values of one key that show no such pair.
fn folded_siblings(view: &ClusterView) -> Vec<String> {
    let mut found = Vec::new();
    for (data, text) in view.cards.nodes.iter().zip(&view.texts).filter(|_| matches!(view.detail, Detail::Cards(2..))) {
        for (number, shown) in data.rows.iter().enumerate().filter(|(_, shown)| shown.row.kind == RowKind::Keys) {
            let lines = text.lines.iter().filter(|line| line.row == Some(number));
            let written: Vec<&String> = lines.flat_map(|line| &line.phrase.pieces).map(|piece| &piece.text).collect();
            let siblings = |pair: &[Item]| match pair {
                [Item::Value(a), Item::Value(b)] if a.key == b.key => Some([a, b].map(|it| picture::value_text(it).en)),
                _ => None,
            };
            let pairs: Vec<[String; 2]> = shown.row.items.windows(2).filter_map(siblings).collect();
            let is_shown = |pair: &[String; 2]| pair.iter().all(|value| written.contains(&value));
            if !written.is_empty() && !pairs.is_empty() && !pairs.iter().any(is_shown) {
                found.push(format!("the siblings {pairs:?} are folded"));
            }
        }
    }
    found
}

/// The values of stores and logs on a card that are nowhere in the state of its node.
fn untrue_values(session: &dyn Session) -> Vec<String> {
    let mut found = Vec::new();
    for (node, card) in picture::cards(session).iter().enumerate().take(12) {
        let state = session.state(NodeId(node as u16)).unwrap();
        let state = format!("{} {}", state.durable, state.volatile.unwrap_or_default());
        for item in card.rows.iter().flat_map(|row| &row.items).flat_map(Item::parts) {
            let Item::Value(value) = item else { continue };
            let held = |text: &str| state.contains(&format!("\"{text}\"")) || state.contains(&format!(":{text}"));
            // A transaction keeps no balance for an account that nobody has written: that has the one of the settings.
            let is_unwritten = |key: &String| state.contains(&format!("\"{key}\":null"));
            if !value.neutral && value.key.as_ref().is_some_and(|key| !is_unwritten(key)) && !held(&value.text) {
                found.push(format!("{} shows {value}, which it does not hold", session.names()[node]));
            }
        }
    }
    found
}

/// What the checks have met. A check that meets nothing cannot fail.
#[derive(Default, Debug)]
struct Seen {
    tags: usize,
    pills: usize,
    partitions: usize,
    own_kinds: Vec<PictureKind>,
}

#[test]
fn every_scenario_is_laid_out_without_flaws() {
    let (mut found, mut seen) = (Vec::new(), Seen::default());
    for entry in gallery::entries() {
        let mut session = open_unhashed(entry.scenario().unwrap()).unwrap();
        let session = &mut *session;
        let mut report = |check: &str, session: &dyn Session, flaws: Vec<String>| {
            let place = format!("{} at {}", entry.full_name(), session.cursor().time);
            found.extend(flaws.into_iter().map(|flaw| format!("{place}, {check}: {flaw}")));
        };
        let own_kind = shown_kind(session);
        if let Some(kind) = own_kind {
            seen.own_kinds.extend(Some(kind).filter(|kind| !seen.own_kinds.contains(kind)));
            report("own picture", session, own_picture_flaws(session, kind));
        }

        go_to_key_moment(session);
        report("cards", session, flaws(session, &Direction::default()));
        report("tags and pills", session, covering_labels(session, &mut seen));

        if let Some(kind) = own_kind {
            report("own picture", session, own_picture_flaws(session, kind));
            let (key, end) = (session.cursor().time, session.scenario().until);
            session.advance(Time(key.0.midpoint(end.0)), 5_000);
            report("own picture", session, own_picture_flaws(session, kind));
        }

        let partitions = session.scenario().timeline.iter().filter(|it| matches!(it.what, Intervention::Partition(_)));
        if let Some(at) = partitions.map(|it| Time(it.when.at.0 + 1)).min() {
            session.seek_time(at);
            let view = picture_at(session, at);
            report("sides of the partition", session, flaws_of_sides(&view, &mut seen));
        }
    }
    assert!(found.is_empty(), "\n{}", found.join("\n"));
    assert!(seen.tags > 1_000 && seen.pills > 500 && seen.partitions >= 20 && seen.own_kinds.len() == 5, "{seen:?}");
}

/// Tags and pills that cover a node, an arrow or another one, beside a story or on a phone.
fn covering_labels(session: &dyn Session, seen: &mut Seen) -> Vec<String> {
    let mut found = Vec::new();
    let mut now = look(session);
    now.wrong = now.nodes().iter().take(2).map(|it| (it.id, "conflict".to_owned())).collect();
    for kind in [PictureKind::Cards].into_iter().chain(picture::own_kind(session)) {
        for (width, height) in [(390.0, 195.0), (390.0, 720.0), (1400.0, 700.0)] {
            let mut view = ClusterView::new();
            view.show(kind);
            view.layout(width, height, session);
            view.frame(&Glance { calm: true, ..glance(session, &now, 0.0) });
            let mut taken: Vec<Rect> = view.shown().filter_map(|node| view.rect(node)).collect();
            taken.extend(view.scene.iter().flat_map(Scene::arrows));
            for label in view.tags.iter().flatten().chain(view.pills.pills.iter().map(|pill| &pill.rect)) {
                if taken.iter().any(|it| it.overlaps(*label)) {
                    found
                        .push(format!("{kind:?} {width}x{height}: the label at {:.0?} covers something", label.middle));
                }
                taken.push(*label);
            }
            seen.tags += view.tags.iter().flatten().count();
            seen.pills += view.pills.pills.len();
        }
    }
    found
}

/// The picture of a scenario of the gallery at a time.
fn picture_at(session: &mut dyn Session, at: Time) -> ClusterView {
    while session.cursor().time < at && session.advance(at, u32::MAX) == netsplit_run::Progress::Violated {}
    let mut view = ClusterView::new();
    view.layout(CANVASES[0].0, CANVASES[0].1, session);
    view.frame(&Glance { calm: true, ..glance(session, &look(session), 0.0) });
    view
}

/// The sides of a planned partition sit together and have captions.
fn flaws_of_sides(view: &ClusterView, seen: &mut Seen) -> Vec<String> {
    if view.topology != Topology::Mesh || !view.grounds.is_empty() || view.partition.is_empty() {
        return Vec::new();
    }
    seen.partitions += 1;
    let scattered = view.ids().filter(|node| view.sides.is_scattered(*node));
    let mut found = Vec::from_iter(scattered.map(|node| format!("{node:?} is apart from its side")));
    if view.sides.captions.is_empty() && view.sides.tabs.is_empty() {
        found.push("no side has a caption".to_owned());
    }
    found
}

#[test]
fn siblings_stand_one_below_the_other_and_clients_are_people() {
    let entry = gallery::entries().find(|entry| entry.full_name().ends_with("/siblings")).unwrap();
    let mut session = open_unhashed(entry.scenario().unwrap()).unwrap();
    let view = picture_at(&mut *session, Time(400_000_000));
    let lines: Vec<String> = view.texts[0].lines.iter().take(2).map(|line| written(&line.phrase)).collect();
    assert_eq!(lines, ["cart=a book", "cart=a pen"]);
    assert_eq!([0, 5].map(|node| view.form(NodeId(node))), [Some(Form::Card), Some(Form::Person)]);
}

#[test]
fn hidden_nodes_take_no_seat_and_the_others_have_the_lessons_names_and_rows() {
    let text = "title = 'T'\nabout = 'A'\nminutes = 1\nscenario = 'raft/calm'\n[[step]]\ntext = 'Look.'\n\
        show = { nodes = ['n2', 'n4'], rows = ['log'], names = { n2 = { text = 'Paris', zh = 'Bali' } } }";
    let lesson = lesson::read(text).unwrap();
    let mut session = lesson::begin(&lesson).unwrap();
    go_to_key_moment(&mut *session);
    let (session, mut view, mut now) = (&*session, ClusterView::new(), Now::default());
    now.direct(&Direction::of(&lesson.steps[0], session), session, Language::Zh);
    now.look(session);
    view.layout(840.0, 517.0, session);
    view.frame(&Glance { lang: Language::Zh, calm: true, ..glance(session, &now, 0.0) });
    let seated: Vec<_> = view.ids().filter(|node| view.rect(*node).is_some()).collect();
    assert_eq!(seated, [NodeId(1), NodeId(3)]);
    assert_eq!(view.texts[1].name, "Bali");
    assert!(view.cards.nodes[1].rows.iter().all(|shown| shown.row.label.en == "log"));
    assert!(now.mail().iter().all(|mail| seated.contains(&mail.name.from) && seated.contains(&mail.name.to)));
    assert_eq!(overlaps(&view), [""; 0]);
}
