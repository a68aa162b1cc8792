//! A run's network, requests and faults, carried over to another protocol for a comparison.

use crate::check::check_interventions;
use crate::edit::{Moved, carry_over};
use crate::model::{Code, GivenStart};
use crate::{Scenario, Session, Tree, faults, names};
use netsplit_protocols::About;
use netsplit_sim::{Intervention, Target};
use netsplit_text::{Bilingual, Localise, told};
use std::collections::BTreeMap;

/// The scenario of the other protocol.
pub struct Rival {
    /// It has that protocol's usual settings and servers.
    pub scenario: Scenario,
    /// What that protocol cannot take, each once.
    pub left_out: Vec<Bilingual>,
}

impl Rival {
    /// Carries a run over, with the user's interventions. Nodes are matched by name.
    pub fn of(run: &dyn Session, about: &'static About) -> Rival {
        let mut own = run.scenario().clone().with_deeds(run.interventions());
        let timeline = std::mem::take(&mut own.timeline);
        let mut next = Scenario {
            protocol: about.name.to_owned(),
            nodes: BTreeMap::new(),
            code: Code::blank(about.name),
            picture: None,
            config: BTreeMap::new(),
            start: GivenStart::default(),
            bugs: Vec::new(),
            expect: Vec::new(),
            ..own.clone()
        };
        let clients = |about: &'static About| about.parts.iter().find(|part| part.is_client);
        if let (Some(ours), Some(theirs)) = (clients(run.about()), clients(about)) {
            next.nodes.insert(theirs.name.to_owned(), names::count(&own, ours));
        }
        let moved = Moved::by_name(run.names(), about, &next);
        let mut rival = Rival { scenario: carry_over(&own, next, &moved).scenario, left_out: Vec::new() };
        for planned in &timeline {
            match moved.planned(planned) {
                Some(carried)
                    if means_the_same(&planned.what, &carried.what)
                        && check_interventions(&rival.scenario, about, std::slice::from_ref(&carried)).is_ok() =>
                {
                    rival.scenario.timeline.push(carried);
                }
                _ => rival.leave_out(run, faults::of(&planned.what).name.localise(), &planned.what.targets()),
            }
        }
        for &(from, to, _) in &own.special {
            if moved.node(from).is_none() || moved.node(to).is_none() {
                rival.leave_out(run, told!("Link settings", "链路设置"), &[&from.into(), &to.into()]);
            }
        }
        for workload in &own.workload {
            if moved.workload(workload).is_none_or(|carried| carried.ops.len() < workload.ops.len()) {
                rival.leave_out(run, told!("Requests", "请求"), &[&workload.at]);
            }
        }
        rival
    }

    fn leave_out(&mut self, run: &dyn Session, what: Bilingual, targets: &[&Target]) {
        let name = |target: &&Target| match target {
            Target::Node(node) => run.names()[node.index()].clone(),
            Target::Role(role) => role.clone(),
        };
        let names = targets.iter().map(name).collect::<Vec<_>>().join(", ");
        let text = if names.is_empty() { what } else { told!([what], "{what} ({names})", "{what}（{names}）") };
        if !self.left_out.contains(&text) {
            self.left_out.push(text);
        }
    }
}

/// Another protocol has other messages and timers, and a partition that lacks a node is another partition.
fn means_the_same(own: &Intervention<Tree>, carried: &Intervention<Tree>) -> bool {
    use Intervention::{Damage, Delay, Deliver, Drop, Duplicate, Fire};
    match own {
        Drop(_) | Duplicate(_) | Deliver(_) | Delay(..) | Damage(_) | Fire(_, Some(_)) => false,
        _ => own.targets().len() == carried.targets().len(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{catalogue, file, open};
    use netsplit_sim::NodeId;

    #[test]
    fn faults_keep_their_nodes_and_the_others_are_listed() {
        let text = "protocol = 'raft'\nnodes = { server = 7, client = 1 }\ntimeline = [\
            { at = '1s', crash = 'leader' }, { at = '1s', crash = 'n7' }, { at = '2s', pause = 'c1' }]";
        let mut run = file::open(text).unwrap();
        let by_hand = Intervention::crash(NodeId(0).into());
        run.intervene(by_hand.clone()).unwrap();
        let abd = catalogue::about("abd").unwrap();
        let Rival { scenario, left_out } = Rival::of(&*run, abd);
        assert_eq!(left_out.iter().map(|it| &it.en).collect::<Vec<_>>(), ["Crash (leader)", "Crash (n7)"]);
        let client = names::find(abd, &scenario, "c1").unwrap();
        let kept: Vec<_> = scenario.timeline.iter().map(|it| it.what.clone()).collect();
        assert_eq!(kept, [Intervention::Pause(client.into()), by_hand]);
        assert!(open(scenario).is_ok());
    }
}
