//! Lays out logs on the canvases beside the code.

use super::own_picture_tests::flaws;
use super::*;
use crate::scene::{LogsView, Past, Setting, Shape};
use netsplit_analysis::picture::{LogRow, Logs};
use netsplit_program::{LogEntry, Replica};
use netsplit_sim::Prominence;

/// Node n has 20 n entries.
fn row(node: u16) -> LogRow {
    let last = 20 * u64::from(node);
    let state = Replica {
        role: Some("candidate".into()),
        term: Some(12),
        vote: Some("n1".into()),
        entries: (1..=last).map(|index| LogEntry { index, term: Some(11), command: "cas 0 1 2".into() }).collect(),
        last: Some(last),
        committed: Some(5),
        has_stopped: false,
    };
    LogRow { prominence: Prominence::Striving, ..LogRow::new(NodeId(node), state) }
}

#[test]
fn logs_show_their_end_or_the_wrong_index_in_groups_and_without_overlaps() {
    let sizes = [point(680.0, 194.0), point(680.0, 304.0), point(390.0, 174.0)];
    for (count, wrong, lang) in [(3, None, Language::En), (5, Some(17), Language::En), (5, None, Language::Zh)] {
        let names: Vec<String> = (0..count).map(|node| format!("n{node}")).collect();
        let logs = Logs {
            rows: (0..count).map(row).collect(),
            wrong: wrong.map(|index| (index, vec![NodeId(0)])),
            committed: Some(5),
            ..Logs::default()
        };
        let groups = [0, 1].map(|first| (first..count).step_by(2).map(NodeId).collect()).to_vec();
        let partition = Partition { groups, cuts: Vec::new() };
        let direction = &Direction::default();
        let setting = Setting {
            names: &names,
            hidden: Vec::new(),
            tags: &[],
            nodes: &[],
            summaries: Vec::new(),
            requests: Vec::new(),
            partition: &partition,
            planned: &partition.groups,
            selected: None,
            picked: &[],
            subject: None,
            direction,
            symbols: &[],
            lang,
            past: Past::default(),
            caption: None,
            has_inboxes: false,
            is_of_problem: false,
            is_of_lesson: false,
        };
        let view = LogsView { logs: &logs, direction };
        for size in sizes {
            let scene = Scene::of_logs(&view, size, &setting);
            let index = wrong.unwrap_or(20 * u64::from(count - 1)).to_string();
            assert!(scene.shapes.iter().any(|it| matches!(it, Shape::Text { text, .. } if text.ends_with(&index))));
            assert!([0, 2, 1].map(|node| scene.rect(NodeId(node)).unwrap().middle.y).is_sorted());
            let found = flaws(&ClusterView { scene: Some(scene), size, ..ClusterView::default() });
            assert!(found.is_empty(), "{count} nodes in {size:?}: {found:?}");
        }
    }
}
