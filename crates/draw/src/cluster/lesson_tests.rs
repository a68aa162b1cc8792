//! Goes through lessons as the page does: nodes keep still, and the picture has the evidence for the text.

use super::gallery_tests::{flaws, written};
use super::*;
use crate::Now;
use crate::fixture::{CANVASES, glance};
use crate::lesson_step::LessonStep;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::Session;
use netsplit_teaching::lesson;

/// The beginning of a step.
struct AtStep<'a> {
    /// From 1.
    number: usize,
    /// How many earlier steps have begun another run.
    reruns: usize,
    session: &'a dyn Session,
    direction: Direction,
    /// The picture in each size. There is none if the step shows the diagram.
    views: &'a [ClusterView],
}

/// Plays a lesson once, and calls `see` at the beginning of each step.
fn take_in_sizes(text: &str, sizes: &[(f64, f64)], mut see: impl FnMut(AtStep)) {
    let lesson = lesson::read(text).unwrap();
    let mut views = Vec::from_iter(sizes.iter().map(|_| ClusterView::new()));
    let (mut now, mut reruns) = (Now::default(), 0);
    let mut session = lesson::begin(&lesson).unwrap();
    for view in &mut views {
        view.follow_lesson(Some(&lesson), false, Language::En);
    }
    for (place, step) in lesson.steps.iter().enumerate() {
        let direction = Direction::of(step, &*session);
        let shows_cluster = step.show.picture != PictureKind::Diagram;
        if shows_cluster {
            now.direct(&direction, &*session, Language::En);
            now.step = Some(LessonStep::new(place, session.cursor(), &step.text.en));
            now.look(&*session);
            for (view, (width, height)) in views.iter_mut().zip(sizes) {
                view.show(step.show.picture);
                view.layout(*width, *height, &*session);
                view.frame(&Glance { calm: true, ..glance(&*session, &now, 0.0) });
            }
        }
        let shown = if shows_cluster { &views[..] } else { &[] };
        see(AtStep { number: place + 1, reruns, session: &*session, direction, views: shown });
        lesson::take(step, &mut session, lesson.scenario.until).unwrap();
        if step.rerun.is_some() {
            views.iter_mut().for_each(ClusterView::another_future);
            reruns += 1;
        }
    }
}

/// Calls `see` with the picture at the beginning of each step, and the step's number from 1.
fn take(text: &str, size: (f64, f64), mut see: impl FnMut(usize, &ClusterView)) {
    take_in_sizes(text, &[size], |step| step.views.iter().for_each(|view| see(step.number, view)));
}

#[test]
fn in_every_lesson_cards_have_no_flaws_a_node_keeps_its_form_and_seat_and_pills_are_in_order() {
    let mut found = Vec::new();
    for name in lesson::NAMES {
        let mut known = CANVASES.map(|_| Map::new());
        take_in_sizes(lesson::text(name).unwrap(), &CANVASES, |step| {
            let place = format!("{name}/{}", step.number);
            found.extend(flaws(step.session, &step.direction).into_iter().map(|flaw| format!("{place} {flaw}")));
            for ((view, known), size) in step.views.iter().zip(&mut known).zip(CANVASES) {
                // On a ring, a node's place is its hash, which a rerun may choose in another way.
                let ring = (view.kind == PictureKind::Ring).then_some(step.reruns);
                // Another partition has other seats, and so has a step that shows other nodes.
                let arrangement = (view.scene.is_some(), ring, view.planned.clone(), Vec::from_iter(view.shown()));
                for (node, rect) in view.shown().filter_map(|node| Some((node, view.rect(node)?))) {
                    let look = if view.scene.is_some() { (None, rect) } else { (view.form(node), view.seat_of(node)) };
                    let was = known.insert((arrangement.clone(), node), look).unwrap_or(look);
                    if was.0 != look.0 || was.1.middle.distance(look.1.middle) > 1.0 {
                        found.push(format!("{place} {size:?}: {node:?} was {was:?}, and is {look:?}"));
                    }
                }
                let pills = &view.pills.pills;
                if !pills.iter().all(|a| pills.iter().all(|b| a.is_in_order_with(b))) {
                    found.push(format!("{place} {size:?}: the pills are out of order"));
                }
            }
        });
    }
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}

#[test]
fn a_step_shows_what_was_lost_on_the_way_to_it() {
    let text = include_str!("lost_messages.toml");
    for size in [CANVASES[0], CANVASES[2]] {
        let mut said = Vec::new();
        take(text, size, |step, view| {
            let labels = view.losses.all.iter().flat_map(|loss| &loss.label);
            said.extend(labels.map(|label| format!("{step}: {}", written(&label.phrase))));
        });
        assert_eq!(said, ["4: Data B lost", "6: Ack lost"]);
    }
}

#[test]
fn an_answer_to_a_client_has_the_words_of_the_lesson() {
    let mut said = Vec::new();
    take(lesson::text("one-server").unwrap(), CANVASES[0], |step, view| {
        said.extend(view.pills.pills.iter().map(|pill| format!("{step}: {}", written(&pill.phrase))));
    });
    assert_eq!(said[..2], ["2: ok", "3: 1"]);
}

#[test]
fn the_count_that_has_made_a_leader_is_on_its_card() {
    let text = "title = 'T'\nabout = 'A'\nminutes = 1\nscenario = 'raft/calm'\n\
        [[step]]\ntext = 'Wait.'\nuntil = 'count(servers.role == leader) == 1'\n[[step]]\ntext = 'Look.'";
    let mut counts = Vec::new();
    take(text, CANVASES[0], |step, view| {
        for item in view.cards.nodes.iter().flat_map(|data| &data.rows).flat_map(|shown| &shown.row.items) {
            if let netsplit_sim::card::Item::Votes { from, needed } = item {
                counts.push((step, from.len(), *needed));
            }
        }
    });
    assert_eq!(counts, [(2, 3, 3)]);
}
