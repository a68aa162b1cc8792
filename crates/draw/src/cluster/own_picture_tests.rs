//! Lays out protocols' own pictures. gallery_tests.rs does so for every scenario that has one, with `own_picture_flaws`.

use super::*;
use crate::fixture::{CANVASES, glance, look};
use crate::scene::Shape;
use netsplit_analysis::moments::go_to_key_moment;
use netsplit_analysis::picture::{Logs, PictureHistory, named_kind, of_kind, own, own_kind};
use netsplit_protocols::picture::{Body, PictureKind};
use netsplit_run::{Session, gallery, open_unhashed};
use netsplit_sim::Time;

pub(super) fn shown_kind(session: &dyn Session) -> Option<PictureKind> {
    named_kind(session).filter(|it| *it == PictureKind::Phases).or_else(|| own_kind(session))
}

pub(super) fn laid_out(session: &dyn Session, (width, height): (f64, f64), lang: Language) -> ClusterView {
    let (mut view, now) = (ClusterView::new(), look(session));
    view.show(shown_kind(session).unwrap());
    view.layout(width, height, session);
    view.frame(&Glance { lang, calm: true, ..glance(session, &now, 0.0) });
    view
}

/// What is wrong with a picture that is laid out.
pub(super) fn flaws(view: &ClusterView) -> Vec<String> {
    let scene = view.scene.as_ref().unwrap();
    let words = |shape: &Shape| match shape {
        Shape::Text { text, .. } => text.clone(),
        Shape::Phrase { phrase, .. } => phrase.pieces.iter().map(|it| it.text.as_str()).collect::<Vec<_>>().join(" "),
        _ => String::new(),
    };
    let labels = scene.shapes.iter().filter_map(|shape| Some((format!("{:?}", words(shape)), shape.label_rect()?)));
    // The box of a disc has empty corners.
    let solid =
        |seat: &crate::scene::Seat| seat.rect.grown(seat.disc.as_ref().map_or(0.0, |_| -0.15 * seat.rect.size.y));
    let seats =
        scene.seats.iter().enumerate().filter_map(|(node, seat)| Some((format!("node {node}"), solid(seat.as_ref()?))));
    let boxes: Vec<(String, Rect)> = labels.chain(seats).collect();
    let picture = Rect::from_corner(Point::default(), view.size).grown(0.5);
    let mut found = Vec::new();
    for (nth, (name, rect)) in boxes.iter().enumerate() {
        if !picture.contains(rect.corner()) || !picture.contains(rect.at(1.0, 1.0)) {
            found.push(format!("{name} leaves the picture"));
        }
        // An ellipsis by itself stands for whole items, as a count does.
        if name.ends_with("…\"") && !name.ends_with(" …\"") && name.chars().count() > 12 {
            found.push(format!("{name} is cut"));
        }
        let covered = boxes[nth + 1..].iter().filter(|(_, other)| rect.grown(-0.5).overlaps(other.grown(-0.5)));
        found.extend(covered.map(|(other, _)| format!("{name} overlaps {other}")));
    }
    found
}

/// Labels that lie on an arrow of a grid, a pipeline or the logs. Other kinds write an arrow's name on it.
fn covered_arrows(view: &ClusterView) -> Vec<String> {
    let scene = view.scene.as_ref().unwrap();
    let mut found = Vec::new();
    for shape in &scene.shapes {
        let Shape::Curve { start, control, end, is_arrow: true, .. } = *shape else { continue };
        let points = || (0..=60).map(|step| start.along_curve(control, end, f64::from(step) / 60.0));
        let covering = scene.labels().filter(|label| points().any(|at| label.grown(-2.0).contains(at)));
        found.extend(covering.map(|label| format!("the label at {:.0?} covers an arrow", label.middle)));
    }
    found
}

/// Two nodes that a partition separates have a break between them, and two of one side have none.
fn wrong_sides(view: &ClusterView, session: &dyn Session) -> Option<String> {
    let (scene, partition) = (view.scene.as_ref().unwrap(), Partition::of(session));
    let seats: Vec<_> = view.ids().filter_map(|node| Some((node, scene.rect(node)?))).collect();
    for (one, a) in &seats {
        for (other, b) in &seats {
            let side = |seat: &Rect| view.sides.division.side_at(seat.middle);
            if (side(a) != side(b)) != partition.separates(*one, *other) {
                return Some(format!("{one:?} is on the wrong side of {other:?}"));
            }
        }
    }
    None
}

#[test]
fn in_a_split_brain_each_client_stands_with_its_leader_and_the_crosses_are_few() {
    let entry = gallery::entries().find(|entry| entry.full_name().ends_with("/minority-partition")).unwrap();
    let mut session = open_unhashed(entry.scenario().unwrap()).unwrap();
    session.advance(Time(1_030_000_000), u32::MAX);
    for size in CANVASES {
        let view = laid_out(&*session, size, Language::En);
        assert_eq!((view.sides.borders.len(), wrong_sides(&view, &*session)), (1, None), "{size:?}");
        assert!((1..=3).contains(&view.losses.all.len()), "{size:?}");
    }
}

#[test]
fn both_sides_of_the_logs_have_a_caption_and_the_leaders_follower_is_not_called_cut_off() {
    let entry = gallery::entries().find(|entry| entry.full_name().ends_with("/minority-partition")).unwrap();
    let mut session = open_unhashed(entry.scenario().unwrap()).unwrap();
    session.advance(Time(1_030_000_000), u32::MAX);
    for size in [(1068.0, 560.0), (840.0, 560.0), (390.0, 608.0)] {
        let view = laid_out(&*session, size, Language::En);
        let captions: Vec<_> = view.sides.captions.iter().map(|it| it.phrase.pieces[0].text.as_str()).collect();
        assert_eq!(captions, ["2 of 5: no majority", "3 of 5: a majority"], "{size:?}");
        let is_remark = |shape: &Shape| matches!(shape, Shape::Text { text, .. } if text == "cut off");
        assert!(!view.scene.as_ref().unwrap().shapes.iter().any(is_remark), "{size:?}");
    }
}

#[test]
fn a_leader_and_the_client_that_is_cut_off_with_it_are_behind_one_break() {
    let entry = gallery::entries().find(|entry| entry.full_name().ends_with("/cut-off-read-index")).unwrap();
    let mut session = open_unhashed(entry.scenario().unwrap()).unwrap();
    session.advance(Time(700_000_000), u32::MAX);
    for size in CANVASES {
        let view = laid_out(&*session, size, Language::En);
        assert_eq!((view.sides.borders.len(), wrong_sides(&view, &*session)), (1, None), "{size:?}");
    }
}

/// A node is selected where it is drawn.
fn unreachable_nodes(view: &ClusterView) -> impl Iterator<Item = String> {
    let is_hit = |node: &NodeId| {
        view.rect(*node).is_some_and(|it| view.hit(it.middle.x, it.middle.y) == Some(Thing::Node(*node)))
    };
    view.ids().filter(move |node| !is_hit(node)).map(|node| format!("{node:?} cannot be selected"))
}

/// What is wrong with a run's own picture at its cursor, on each screen and in both languages. It must keep its `kind`.
pub(super) fn own_picture_flaws(session: &dyn Session, kind: PictureKind) -> Vec<String> {
    match of_kind(session, kind, &mut PictureHistory::default()) {
        Some(picture) if picture.kind() != kind => return vec![format!("it is {:?}, not {kind:?}", picture.kind())],
        Some(picture) if picture.caption.en.starts_with("Line ") => return vec![picture.caption.en],
        None if !Logs::are_built_in(session) => return Vec::new(),
        _ => {}
    }
    let mut found = Vec::new();
    for (size, lang) in CANVASES.into_iter().flat_map(|it| [(it, Language::En), (it, Language::Zh)]) {
        let view = laid_out(session, size, lang);
        let mut all = flaws(&view);
        if matches!(kind, PictureKind::Grid | PictureKind::Pipeline) {
            all.extend(covered_arrows(&view));
        }
        let first = all.into_iter().chain(unreachable_nodes(&view)).chain(wrong_sides(&view, session)).next();
        found.extend(first.map(|flaw| format!("{size:?} {lang:?}: {flaw}")));
    }
    found
}

#[test]
fn on_a_ruler_no_edge_of_a_bar_cuts_a_label() {
    let intros = gallery::entries().filter(|entry| entry.full_name().ends_with("/intro"));
    let mut sessions = intros.map(|entry| open_unhashed(entry.scenario().unwrap()).unwrap());
    let has_leases = |it: &dyn Session| it.about().ops.iter().any(|op| op.name == "try-lock");
    let mut session = sessions.find(|it| own_kind(&**it) == Some(PictureKind::Ruler) && has_leases(&**it)).unwrap();
    for millis in (40..460).step_by(20) {
        session.advance(Time(millis * 1_000_000), u32::MAX);
        let view = laid_out(&*session, (1068.0, 558.0), Language::En);
        let scene = view.scene.as_ref().unwrap();
        for (bar, label) in scene.boxes().flat_map(|bar| scene.labels().map(move |label| (bar, label.grown(-1.0)))) {
            let is_inside = bar.contains(label.corner()) && bar.contains(label.at(1.0, 1.0));
            assert!(is_inside || !bar.overlaps(label), "at {millis} ms: {bar:?} cuts {label:?}");
        }
    }
}

#[test]
fn above_a_story_on_a_phone_the_lanes_of_phases_have_room_for_their_names() {
    let has_phases =
        |it: &dyn Session| own(it, &mut Default::default()).is_some_and(|it| matches!(it.body, Body::Phases(_)));
    let mut sessions = gallery::entries().map(|entry| open_unhashed(entry.scenario().unwrap()).unwrap());
    let mut session = sessions.find(|it| it.names().len() == 4 && has_phases(&**it)).unwrap();
    session.advance(session.scenario().until, 10);
    let view = laid_out(&*session, (390.0, 195.0), Language::En);
    assert!(view.ids().all(|node| view.rect(node).unwrap().size.y >= 18.0));
    assert_eq!(flaws(&view), [""; 0]);
}

#[test]
fn in_a_low_picture_on_a_phone_the_rows_of_a_grid_keep_their_names() {
    let entry = gallery::entries().find(|entry| entry.full_name().ends_with("/modulo-placement")).unwrap();
    let mut session = open_unhashed(entry.scenario().unwrap()).unwrap();
    go_to_key_moment(&mut *session);
    // The caption takes 46 pixels of this.
    let view = laid_out(&*session, (390.0, 236.0), Language::Zh);
    assert!(view.ids().all(|node| view.rect(node).unwrap().size.y >= 14.0));
    assert_eq!(flaws(&view), [""; 0]);
}
