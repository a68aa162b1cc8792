//! Random moves in every sandbox.

use super::player::Player;
use netsplit_analysis::picture::{BeforeCrashes, Logs};
use netsplit_analysis::{Conclusion, picture};
use netsplit_run::open::{Verdict, open_link};
use netsplit_run::sandbox::sandbox_name;
use netsplit_run::start_table::{StartTable, edited, form};
use netsplit_run::{Scenario, Session, catalogue, file, gallery, link, names, open};
use netsplit_sample::sample;
use netsplit_search::sweep::Draw;
use netsplit_sim::{Intervention, NodeId};

const MOVES: u32 = 80;

/// What people write into the start of any protocol, and some rubbish.
const CELLS: &str = "0|1|2|3|6|40|200|-|-5|1 1|1 2|1 1 2 2|1 3 3|122|2.2|1 A|2.2 B|3.1 A|A|B|n1|n2|n3|prepared|commit|abort|\
    prepared abort|commit end|true|false|none|[]|[1, 2]|[n1, n2]|{}|{n1}|{x: 1}|99999999999999999999|[[[|é 日";

/// Computes all that the figure can show.
fn draw(session: &dyn Session) {
    picture::cards(session);
    picture::requests(session);
    picture::quorums(session);
    picture::in_flight(session, &|_| true);
    picture::arrows(session, None);
    picture::replicas(session);
    picture::own(session, &mut Default::default());
    Logs::of(session, session.names(), &mut BeforeCrashes::default());
}

/// Checks that the link and the saved file give the same run, and that the protocol is not blamed.
fn check(player: &Player) -> Result<(), String> {
    let session = &*player.session;
    let text = link::encode(&player.link()).unwrap();
    let fail = |what: &str| Err(format!("{what}\n{text}"));
    let linked = link::decode(&text).map_err(|error| error.to_string())?;
    if open_link(&linked).expect("it was played").verdict != Verdict::Verified {
        return fail("the link differs");
    }
    let saved = file::print(&linked.scenario.with_deeds(&linked.interventions));
    let mut again = open(file::parse(&saved).map_err(|error| error.to_string())?).expect("it was played");
    again.fast_forward(session.cursor());
    if again.hash() != session.hash() {
        return fail("the file differs");
    }
    let conclusion = Conclusion::of(session);
    if conclusion.holds() == Some(false) {
        return fail(&conclusion.to_string());
    }
    Ok(())
}

pub fn play(scenario: Scenario, seed: u64) -> Result<(), String> {
    let mut player = Player::new(scenario, seed);
    for nth in 0..MOVES {
        player.play();
        if nth % 8 == 0 {
            draw(&*player.session);
        }
    }
    // After a step back, this brings the cursor to the end of its branch.
    player.make(Intervention::Heal);
    check(&player)?;
    player.finish();
    draw(&*player.session);
    check(&player)
}

#[test]
fn random_moves_in_every_sandbox_are_replayed_and_blame_no_protocol() {
    for (nth, about) in (0..).zip(catalogue::protocols()) {
        let sandbox = gallery::find(&sandbox_name(about.name)).expect("every protocol has a sandbox");
        for seed in sample(nth..nth + 11) {
            play(sandbox.clone(), seed).unwrap_or_else(|why| panic!("{}, seed {seed}: {why}", about.name));
        }
    }
}

/// Writes random cells into the table of the start, and keeps those that the protocol takes.
fn with_random_start(mut scenario: Scenario, seed: u64) -> Option<Scenario> {
    let (columns, cells) = (form(&scenario).columns, Vec::from_iter(CELLS.split('|')));
    let (mut draw, mut table) = (Draw::new(seed), StartTable::default());
    for _ in 0..draw.between(20, 120) {
        let column = draw.0.pick(&columns)?;
        let node = NodeId(draw.between(1, names::size(&scenario) as u64) as u16 - 1);
        let mut tried = table.clone();
        tried.set((!column.parts.is_empty()).then_some(node), column.name, draw.0.pick(&cells)?);
        if let Ok(changed) = edited(&scenario, &tried) {
            (scenario, table) = (changed, tried);
        }
    }
    (!table.is_empty()).then_some(scenario)
}

#[test]
fn random_moves_from_a_random_start_are_replayed_and_blame_no_protocol() {
    let mut played = Vec::new();
    for (nth, about) in (0..).zip(catalogue::protocols()) {
        let sandbox = gallery::find(&sandbox_name(about.name)).expect("every protocol has a sandbox");
        for seed in sample(nth..nth + 11) {
            let Some(scenario) = with_random_start(sandbox.clone(), seed) else { continue };
            play(scenario, seed).unwrap_or_else(|why| panic!("{}, seed {seed}: {why}", about.name));
            played.push(about.name);
        }
    }
    for name in ["raft", "raft-kv", "paxos", "quorum-kv", "chord"] {
        assert!(played.contains(&name), "{name} got no table");
    }
}

#[test]
fn random_moves_that_take_a_scenario_over_are_replayed_and_blame_no_protocol() {
    for (seed, about) in sample((0..).zip(catalogue::protocols())) {
        let calm = netsplit_run::gallery::base(about);
        play(calm, seed).unwrap_or_else(|why| panic!("{}: {why}", about.name));
    }
}
