//! Goes through lessons as the page does: nodes keep still, and the picture has the evidence for the text.

use super::gallery_tests::{CANVASES, written};
use super::*;
use crate::Now;
use crate::fixture::glance;
use crate::lesson_step::LessonStep;
use netsplit_protocols::picture::PictureKind;
use netsplit_teaching::lesson;

/// Calls `see` with the picture at the beginning of each step, and the step's number from 1.
fn take(text: &str, (width, height): (f64, f64), mut see: impl FnMut(usize, &ClusterView)) {
    let lesson = lesson::read(text).unwrap();
    let (mut view, mut now) = (ClusterView::new(), Now::default());
    let mut session = lesson::begin(&lesson).unwrap();
    view.follow_lesson(Some(&lesson), false, Language::En);
    for (place, step) in lesson.steps.iter().enumerate() {
        if step.show.picture != PictureKind::Diagram {
            now.direct(&Direction::of(step, &*session), &*session, Language::En);
            now.step = Some(LessonStep::new(place, session.cursor(), &step.text.en));
            now.look(&*session);
            view.show(step.show.picture);
            view.layout(width, height, &*session);
            view.frame(&Glance { calm: true, ..glance(&*session, &now, 0.0) });
            see(place + 1, &view);
        }
        lesson::take(step, &mut session, lesson.scenario.until).unwrap();
        if step.rerun.is_some() {
            view.another_future();
        }
    }
}

#[test]
fn in_every_lesson_a_node_has_one_form_and_one_seat_and_pills_are_in_order() {
    let mut found = Vec::new();
    for (name, size) in lesson::NAMES.iter().flat_map(|name| CANVASES.map(|size| (name, size))) {
        let steps = lesson::read(lesson::text(name).unwrap()).unwrap().steps;
        let mut known = Map::new();
        take(lesson::text(name).unwrap(), size, |step, view| {
            // On a ring, a node's place is its hash, which a rerun may choose in another way.
            let reruns = steps[..step - 1].iter().filter(|it| it.rerun.is_some()).count();
            let ring = (view.kind == PictureKind::Ring).then_some(reruns);
            // Another partition has other seats, and so has a step that shows other nodes.
            let arrangement = (view.scene.is_some(), ring, view.planned.clone(), Vec::from_iter(view.shown()));
            for (node, rect) in view.shown().filter_map(|node| Some((node, view.rect(node)?))) {
                let look = if view.scene.is_some() { (None, rect) } else { (view.form(node), view.seat_of(node)) };
                let was = known.insert((arrangement.clone(), node), look).unwrap_or(look);
                if was.0 != look.0 || was.1.middle.distance(look.1.middle) > 1.0 {
                    found.push(format!("{name}/{step} {size:?}: {node:?} was {was:?}, and is {look:?}"));
                }
            }
            let pills = &view.pills.pills;
            assert!(pills.iter().all(|a| pills.iter().all(|b| a.is_in_order_with(b))), "{name}/{step}");
        });
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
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
