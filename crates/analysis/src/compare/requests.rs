//! What clients can notice of the difference between two runs.
//!
//! A request's counterpart asks the same at the same node, and as many like it came before. Its time does not count, because a
//! client that waits for answers asks later once one answer is late.

use super::Side;
use crate::picture;
use netsplit_protocols::any::Invoked;
use netsplit_run::state::tree;
use netsplit_run::{OpNow, Recorded, Session};
use netsplit_sim::{NodeId, Time};
use netsplit_text::SharedSort;
use std::collections::BTreeMap;

/// How a request differs, the gravest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Noticed {
    /// Both runs answer it, but differently.
    OtherAnswer,
    /// Only the other run has answered it.
    Unanswered(Side),
    /// This run takes more than twice as long.
    Slower(Side),
    /// Only this run has it.
    OnlyAsked(Side),
}

/// A request that differs between two runs.
#[derive(Clone, PartialEq, Debug)]
pub struct ComparedRequest {
    /// How it differs.
    pub noticed: Noticed,
    /// The request in each run, in the order of [`Side::BOTH`].
    pub sides: [Option<OpNow>; 2],
}

/// The requests that differ up to a time, wherever the cursors stand. The gravest come first, and of those the earliest.
/// Nothing if neither run has a request.
pub fn compare_requests(runs: [&dyn Session; 2], until: Time) -> Option<Vec<ComparedRequest>> {
    let mut alike: BTreeMap<(NodeId, String), [Vec<OpNow>; 2]> = BTreeMap::new();
    for (side, run) in runs.into_iter().enumerate() {
        let Recorded::Run(recording) = run.recorded() else { return None };
        recording.operations(&mut |Invoked { id, node, op, invoked, answer }| {
            if invoked.1 <= until {
                let answer = answer.filter(|(_, at, _)| *at <= until);
                let answer = answer.map(|(event, at, body)| (event, at, tree(body, run.names())));
                let request = OpNow { id, node, life: 0, op: tree(op, run.names()), invoked, answer };
                alike.entry((node, request.op.to_string())).or_default()[side].push(request);
            }
        });
    }
    let mut differing = Vec::new();
    for [here, there] in alike.values() {
        for sides in (0..here.len().max(there.len())).map(|nth| [here.get(nth), there.get(nth)]) {
            let compared = |noticed| ComparedRequest { noticed, sides: sides.map(Option::<&OpNow>::cloned) };
            differing.extend(noticed(runs, sides).map(compared));
        }
    }
    differing.shared_sort_by_key(|it| (it.noticed, it.sides.iter().flatten().map(|request| request.invoked.1).min()));
    (!alike.is_empty()).then_some(differing)
}

fn noticed(runs: [&dyn Session; 2], sides: [Option<&OpNow>; 2]) -> Option<Noticed> {
    let [Some(here), Some(there)] = sides else {
        return Some(Noticed::OnlyAsked(if sides[0].is_some() { Side::Here } else { Side::There }));
    };
    // An answer as people see it lacks the bookkeeping that differs after any fault, such as a log's index.
    let answers = picture::operation(runs[0], here).1.zip(picture::operation(runs[1], there).1);
    if answers.is_some_and(|(here, there)| here != there) {
        return Some(Noticed::OtherAnswer);
    }
    let took = |request: &OpNow| Some(request.answer.as_ref()?.1.since(request.invoked.1).0);
    [(Side::Here, here, there), (Side::There, there, here)].into_iter().find_map(|(side, one, other)| {
        let usual = took(other)?;
        took(one).map_or(Some(Noticed::Unanswered(side)), |took| (took / 2 > usual).then_some(Noticed::Slower(side)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const END: Time = Time(4_000_000_000);

    /// Raft with a write at 1 s, a read at 3 s, and one more entry of the timeline.
    fn run(more: &str) -> Box<dyn Session> {
        let text = format!(
            r#"protocol = "raft"
            seed = 3
            until = "4s"
            timeline = [
                {{ at = "1s", invoke = "c1", op = {{ put = {{ key = "x", value = "1" }} }} }},
                {{ at = "3s", invoke = "c1", op = {{ get = {{ key = "x" }} }} }},
                {more}
            ]"#
        );
        let mut run = netsplit_run::file::open(&text).unwrap();
        run.advance(END, u32::MAX);
        run.seek(0);
        run
    }

    #[test]
    fn clients_notice_other_late_and_missing_answers_and_nothing_else() {
        let calm = run("");
        let write = r#"{ at = "2s", invoke = "c1", op = { put = { key = "x", value = "2" } } }"#;
        for (more, expected) in [
            (r#"{ at = "3500ms", crash = "leader" }"#, vec![]),
            (r#"{ at = "2999ms", crash = "leader" }"#, vec![Noticed::Slower(Side::There)]),
            (
                r#"{ at = "2s", partition = [["c1"], ["n1", "n2", "n3", "n4", "n5"]] }"#,
                vec![Noticed::Unanswered(Side::There)],
            ),
            (write, vec![Noticed::OtherAnswer, Noticed::OnlyAsked(Side::There)]),
        ] {
            let differing = compare_requests([&*calm, &*run(more)], END).unwrap();
            assert_eq!(differing.iter().map(|it| it.noticed).collect::<Vec<_>>(), expected, "{more}");
        }
        assert_eq!(compare_requests([&*calm, &*calm], Time(1)), None);
    }
}
