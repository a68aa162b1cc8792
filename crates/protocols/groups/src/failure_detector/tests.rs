//! Failure detection: every rule, completeness and accuracy where they can be had, and crashes everywhere.

mod card;
mod picture;

use netsplit_groups::failure_detector::{Arrivals, Config, FailureDetection, Line, Method, Op, Ret, phi_thousandths};
use netsplit_lab::{Lab, Plan, n, refused, rules, violations};
use netsplit_sample::sample;
use netsplit_sim::{Intervention, Latency, Link, MsgName, Ratio, Span, Time, Timing, Topology};

type Detectors = Lab<FailureDetection>;

fn plan(nodes: usize) -> Plan<FailureDetection> {
    Plan::of(&[nodes])
}

fn ms(millis: u64) -> Span {
    Span::millis(millis)
}

/// Whom a node suspects, as the page calls them.
fn suspects(detectors: &Detectors, node: u16) -> Vec<u16> {
    detectors.view(n(node)).suspects().map(|peer| peer.0 + 1).collect()
}

#[test]
fn a_crashed_node_is_suspected_by_all_within_the_time_out_and_for_ever() {
    let mut detectors = plan(4).start();
    detectors.run(500).crash(n(3)).run(240);
    assert!([1, 2, 4].iter().all(|node| suspects(&detectors, *node).is_empty()));
    detectors.run(130); // the last heartbeat left at 500 ms, and came 10 ms later
    assert!([1, 2, 4].iter().all(|node| suspects(&detectors, *node) == [3]));
    detectors.run(60_000);
    assert!([1, 2, 4].iter().all(|node| suspects(&detectors, *node) == [3]));
    assert_eq!(detectors.figures(), [0, 0, 360], "10 ms on the way, and the time-out");
}

#[test]
fn a_timer_that_is_fired_right_before_a_pause_is_not_the_detectors_fault() {
    let mut detectors = plan(2).start();
    detectors.run(20).fire(n(1), "silence").pause(n(1)).run(10).resume(n(1)).run(1);
    assert_eq!((suspects(&detectors, 1), detectors.violated()), (vec![2], None));
}

#[test]
fn a_suspicion_is_withdrawn_when_the_heartbeat_returns() {
    let mut detectors = plan(2).start();
    detectors.run(500).crash(n(2)).run(500);
    assert_eq!(detectors.figures()[..2], [0, 0]);
    detectors.restart(n(2));
    assert_eq!(detectors.figures()[..2], [1, 0], "for the moment, wrongly");
    detectors.run(50);
    assert_eq!(suspects(&detectors, 1), [0u16; 0]);
    assert_eq!(detectors.times(Line::Withdraw), 1);
}

#[test]
fn where_delays_have_a_bound_nobody_that_is_up_is_ever_suspected() {
    for seed in 0..20 {
        let latency = Latency::Uniform(Span::ZERO, ms(240)); // the period and the bound are below the time-out
        let link = Link { latency, duplicate: Ratio::new(1, 5), ..Link::default() };
        let mut detectors = Plan { link, seed, ..plan(5) }.start();
        detectors.run(20_000);
        assert_eq!((detectors.violation(), detectors.times(Line::Suspect)), (None, 0), "seed {seed}");
    }
    let mut detectors = Plan { timing: Timing::Synchronous { round: ms(50) }, ..plan(5) }.start();
    detectors.run(20_000);
    assert_eq!((detectors.violation(), detectors.times(Line::Suspect)), (None, 0), "in lock step");
}

#[test]
fn where_they_have_none_somebody_is_suspected_wrongly() {
    let link = Link { latency: Latency::Exponential(ms(1), ms(150)), ..Link::default() };
    let mut detectors = Plan { link, ..plan(4) }.start();
    detectors.run(20_000);
    let (wrong, withdrawn) = (detectors.times(Line::Suspect), detectors.times(Line::Withdraw));
    assert!(wrong > 10 && wrong - withdrawn < 5, "{wrong} suspicions, {withdrawn} withdrawn");
    assert_eq!(detectors.violation(), None);
}

#[test]
fn an_old_heartbeat_proves_nothing() {
    let mut detectors = plan(2).start();
    detectors.run(305); // the fourth heartbeat is on its way
    let name = MsgName { from: n(2), to: n(1), nth: 3, copy: 0 };
    detectors.apply(Intervention::Delay(name, ms(700))).run(200).crash(n(2)).run(450);
    assert_eq!((suspects(&detectors, 1), detectors.times(Line::Stale)), (vec![2], 0));
    detectors.run(200);
    assert_eq!((suspects(&detectors, 1), detectors.times(Line::Stale)), (vec![2], 1));
}

#[test]
fn heartbeats_of_a_new_life_are_newer_than_all_of_the_old() {
    let mut detectors = plan(2).start();
    detectors.run(5_000).crash(n(2)).restart(n(2)).run(5_000);
    assert_eq!((detectors.times(Line::Stale), detectors.times(Line::Suspect)), (0, 0));
    let newest = detectors.view(n(1)).peers()[&n(2)].newest;
    assert!(newest.is_some_and(|(epoch, number)| epoch == 2 && number >= 48), "{newest:?}");
}

#[test]
fn a_wrong_clock_makes_no_difference() {
    let mut detectors = plan(3).start();
    for offset in [3_000, -5_000, 700] {
        detectors.run(500).apply(Intervention::Clock(n(2).into(), offset * 1_000_000, 0)).run(50);
    }
    detectors.run(2_000);
    assert_eq!((detectors.violation(), detectors.times(Line::Suspect)), (None, 0));
}

#[test]
fn only_neighbours_are_watched() {
    let mut detectors = Plan { topology: Topology::Ring, ..plan(5) }.start();
    detectors.run(500).crash(n(1)).run(500);
    let all: Vec<Vec<u16>> = (2..=5).map(|node| suspects(&detectors, node)).collect();
    assert_eq!(all, [vec![1], vec![], vec![], vec![1]]);
}

#[test]
fn a_node_says_whom_it_suspects() {
    let mut detectors = plan(3).start();
    detectors.ask(n(1), Op::Suspects {}).crash(n(2)).run(500).ask(n(1), Op::Suspects {});
    assert_eq!(detectors.answers(), [Ret::Suspects(vec![]), Ret::Suspects(vec![n(2)])]);
    let face = detectors.face(n(1));
    assert_eq!((face.role, face.note.as_deref(), face.levels[0].value), ("suspecting", Some("suspects n2"), 1_000));
}

#[test]
fn phi_is_the_decimal_logarithm_of_how_improbable_a_silence_is() {
    // Deviations above the mean, and -log10 of the chance of a longer silence, from tables of the normal distribution.
    let phi = |deviations: f64| phi_thousandths((deviations * 1_000.0) as u64) as f64 / 1_000.0;
    for (deviations, expected) in [(1.281_6, 1.0), (2.326_3, 2.0), (3.090_2, 3.0)] {
        assert!((phi(deviations) - expected).abs() < 0.05 * expected, "{deviations}: {}", phi(deviations));
    }
    assert!((7.9..8.2).contains(&phi(5.2)), "{}: the approximation's 8 is the normal distribution's 7", phi(5.2));
    assert_eq!(phi_thousandths(0), 0);
    assert!(phi_thousandths(u64::MAX) > 1_000_000);
}

#[test]
fn patience_with_phi_follows_how_regular_the_heartbeats_are() {
    let config = Config { method: Method::Phi, ..Config::default() };
    let patience = |gaps: &[u64]| {
        let mut arrivals = Arrivals::since(Time::ZERO);
        let mut now = Time::ZERO;
        for gap in gaps.iter().cycle().take(40) {
            now += ms(*gap);
            arrivals.heard(now, true, &config);
        }
        arrivals.patience(&config)
    };
    let (regular, restless) = (patience(&[100]), patience(&[20, 180]));
    assert!((ms(150)..ms(165)).contains(&regular), "{regular}: the mean and 5.2 times the least deviation");
    assert!((ms(500)..ms(580)).contains(&restless), "{restless}");
}

#[test]
fn phi_learns_what_a_fixed_time_out_cannot() {
    let wrong = |method| {
        let mut late = 0;
        for seed in 0..10 {
            let latency = Latency::Exponential(ms(1), ms(80));
            let link = Link { latency, loss: Ratio::new(15, 100), ..Link::default() };
            let config = Config { method, ..Config::default() };
            let mut detectors = Plan { config, link, seed, ..plan(4) }.start();
            let before = detectors.run(5_000).times(Line::Suspect);
            late += detectors.run(20_000).times(Line::Suspect) - before;
            assert_eq!(detectors.violation(), None);
        }
        late
    };
    let (timeout, phi) = (wrong(Method::Timeout), wrong(Method::Phi));
    assert!(timeout > 20 * phi.max(1), "time-out {timeout}, phi {phi}");
}

#[test]
fn a_crash_at_any_event_and_a_restart_end_in_trust() {
    for disk in [0, 7] {
        let (mut base, mut crashes) = (plan(3).disk(ms(disk)).start(), 0);
        while base.world().now() < Time::ZERO + ms(450) && base.run.step().is_some() {
            for node in 1..=3 {
                let mut detectors = base.clone();
                detectors.crash(n(node)).run(500);
                assert!((1..=3).filter(|other| *other != node).all(|other| suspects(&detectors, other) == [node]));
                detectors.restart(n(node)).run(300);
                assert!((1..=3).all(|node| suspects(&detectors, node).is_empty()));
                assert_eq!(detectors.violation(), None);
                crashes += 1;
            }
        }
        assert!(crashes > 100, "{crashes}");
    }
}

/// Late heartbeats, faults drawn from a seed, and some calm.
fn faulty(seed: u64) -> Detectors {
    let method = if seed.is_multiple_of(3) { Method::Phi } else { Method::Timeout };
    let config = Config { method, ..Config::default() };
    Lab::faulty(plan(2 + seed as usize % 4).config(config), seed, &[(0, Op::Suspects {})], &[])
}

#[test]
fn with_every_rule_in_place_nothing_is_found_and_all_trust_each_other_in_the_end() {
    for seed in sample(0..400) {
        let detectors = faulty(seed);
        assert_eq!(detectors.violation(), None, "seed {seed}");
        assert_eq!(detectors.figures()[..2], [0, 0], "seed {seed}");
    }
}

#[test]
fn impossible_settings_are_refused_by_name() {
    let refused = |config: Config| refused::<FailureDetection>(&config, &[0, 0]);
    assert_eq!(refused(Config { period: Span::ZERO, ..Config::default() }), Some("period"));
    assert_eq!(refused(Config { timeout: Span::ZERO, ..Config::default() }), Some("timeout"));
    assert_eq!(refused(Config { threshold: 0, ..Config::default() }), Some("threshold"));
    assert_eq!(refused(Config { window: 1, ..Config::default() }), Some("window"));
}

rules! {
    FailureDetection:
    Epoch => heartbeats_of_a_new_life_are_newer_than_all_of_the_old,
    Trust => a_crashed_node_is_suspected_by_all_within_the_time_out_and_for_ever,
    Beat => only_neighbours_are_watched,
    Stale => an_old_heartbeat_proves_nothing,
    Hear => a_crashed_node_is_suspected_by_all_within_the_time_out_and_for_ever,
    Withdraw => a_suspicion_is_withdrawn_when_the_heartbeat_returns,
    Suspect => a_crashed_node_is_suspected_by_all_within_the_time_out_and_for_ever,
    Tell => a_node_says_whom_it_suspects,
}

violations! { FailureDetection: }
