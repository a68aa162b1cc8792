//! Lays out every scenario of the gallery at its key moment, and every step of every lesson, on each screen and in both
//! languages.

use super::*;
use crate::draw::Now;
use crate::draw::fixture::glance;
use crate::draw::phrase::first_value;
use netsplit_scenario::{Session, gallery, open_unhashed};
use netsplit_sim::card::Item;
use netsplit_study::{lesson, moments::go_to_key_moment};

/// The least canvas of the cluster in a window of 1440x900, in present mode at 1280x720, and on a telephone of 390x844.
/// Present mode enlarges the canvas; its size is the one before that. tests/e2e/room.spec.mjs reads these sizes, and holds
/// that the page gives the cluster that much.
const CANVASES: [(f64, f64); 3] = [(840.0, 517.0), (578.0, 400.0), (390.0, 440.0)];

/// What is wrong with the picture of a run at its cursor.
fn flaws(session: &dyn Session, direction: &Direction) -> Vec<String> {
    let mut found = untrue_values(session);
    for ((width, height), lang) in CANVASES.into_iter().flat_map(|it| [(it, Language::En), (it, Language::Zh)]) {
        let (mut view, mut now) = (ClusterView::new(), Now::default());
        now.direct(direction, session, lang);
        now.look(session);
        view.layout(width, height, session);
        view.frame(&Glance { lang, calm: true, ..glance(session, &now, 0.0) });
        let mut all = overlaps(&view);
        all.extend(cut_texts(&view));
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
    let legend = view.legend.iter().map(|entry| ("the legend".to_owned(), entry.rect()));
    let captions = view.sides.all.iter().filter_map(|side| Some(("a caption".to_owned(), side.caption_rect()?)));
    let boxes: Vec<(String, Rect)> = nodes.chain(pills).chain(legend).chain(captions).collect();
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

fn cut_texts(view: &ClusterView) -> Vec<String> {
    let rows = || view.texts.iter().flat_map(|text| &text.rows);
    let phrases = rows().map(|(_, phrase)| phrase).chain(view.pills.pills.iter().map(|pill| &pill.phrase));
    let phrases = phrases.chain(view.legend.iter().map(|entry| &entry.phrase)).filter(|phrase| phrase.is_cut);
    let phrases =
        phrases.map(|phrase| phrase.pieces.iter().map(|piece| piece.text.as_str()).collect::<Vec<_>>().join(" "));
    let words = rows().map(|(label, _)| label).chain(view.texts.iter().map(|text| &text.name));
    phrases.chain(words.filter(|word| word.ends_with('…')).cloned()).map(|text| format!("cut: {text}")).collect()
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
            if !value.neutral && value.key.is_some() && !held(&value.text) {
                found.push(format!("{} shows {value}, which it does not hold", session.names()[node]));
            }
        }
    }
    found
}

#[test]
fn every_scenario_shows_its_data_without_overlaps_or_cut_values() {
    let mut found = Vec::new();
    for entry in gallery::entries() {
        let mut session = open_unhashed(entry.scenario().unwrap()).unwrap();
        go_to_key_moment(&mut *session);
        found.extend(
            flaws(&*session, &Direction::default()).into_iter().map(|flaw| format!("{} {flaw}", entry.full_name())),
        );
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn every_step_of_every_lesson_shows_its_data_without_overlaps_or_cut_values() {
    let mut found = Vec::new();
    for name in lesson::NAMES {
        let (lesson, aids) = lesson::read_with_aids(lesson::text(name).unwrap()).unwrap();
        let mut session = lesson::begin(&lesson).unwrap();
        for (nth, (step, aids)) in lesson.steps.iter().zip(&aids).enumerate() {
            let flaws = flaws(&*session, &Direction::of(aids, &*session));
            found.extend(flaws.into_iter().map(|flaw| format!("{name}/{} {flaw}", nth + 1)));
            lesson::play_with_aids(step, aids, &mut session, lesson.scenario.until).unwrap();
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn hidden_nodes_take_no_seat_and_the_others_have_the_lessons_names_and_rows() {
    let text = "title = 'T'\nabout = 'A'\nminutes = 1\nscenario = 'raft/calm'\n[[step]]\ntext = 'Look.'\n\
        show = { nodes = ['n2', 'n4'], rows = ['log'], names = { n2 = { text = 'Paris', zh = 'Bali' } } }";
    let (lesson, aids) = lesson::read_with_aids(text).unwrap();
    let mut session = lesson::begin(&lesson).unwrap();
    go_to_key_moment(&mut *session);
    let (session, mut view, mut now) = (&*session, ClusterView::new(), Now::default());
    now.direct(&Direction::of(&aids[0], session), session, Language::Zh);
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
