//! Shrinks a failing run to what the failure needs.
//!
//! The run is read as steps (`steps/`). A pass changes them, another run follows the changed steps, and it takes the place of the
//! first if it is smaller and fails in the same way. [`pipeline`] lists the passes, and `shrinker.rs` keeps the smallest run and the
//! budget. Protocols, scripts and programs all go this way.
//!
//! The passes remove steps, requests, keys, clients and nodes, and a last one checks that every entry of the timeline
//! is needed. They can also add early timeouts and dropped messages, because one early timeout can replace a long wait
//! for an election. They do so only if the search allows any number of those, and the run becomes much shorter.
//! If a script must survive any order of events, its run is shortened by hand instead (`by_hand.rs`), which takes far less time.

mod by_hand;
mod needed;
mod nodes;
mod passes;
mod settings;
mod shrinker;
mod variants;

pub(crate) use by_hand::may_play_by_hand;
pub(crate) use nodes::can_lose_nodes;
pub(crate) use shrinker::SHRINK_BUDGET;
pub use shrinker::{Scope, Shrinking, open_branch};

use netsplit_analysis::flaws::Flaw;
use netsplit_analysis::replay::{Replay, fails_at};
use netsplit_run::model::{Prose, Scenario};
use netsplit_run::open::open_to_judge;
use netsplit_text::{Bilingual, Localise, told};
use shrinker::Shrinker;

fn pipeline(shrinker: &mut Shrinker) {
    settings::list_requests(shrinker);
    settings::list_random_faults(shrinker);
    shrinker.begin();
    if !by_hand::shorten(shrinker) {
        shorten_on_clock(shrinker);
    }
    shrinker.note_giving_up();
    settings::simplify_requests(shrinker);
    settings::order_listed_values(shrinker);
    settings::end_early(shrinker);
    nodes::remove_clients(shrinker);
    // Nothing may be removed after this: the faults could go, and leave a failure of the smaller system.
    nodes::remove_nodes(shrinker);
    settings::put_clients_beside_nodes(shrinker);
}

fn shorten_on_clock(shrinker: &mut Shrinker) {
    // Cheap tries come first: a large run is cut into few parts, and a gain makes every later try cheaper.
    let mut most_parts = 8;
    loop {
        let before = shrinker.size();
        needed::keep_needed(shrinker);
        passes::begin_later(shrinker);
        passes::remove_groups(shrinker);
        passes::remove_ranges(shrinker, most_parts);
        passes::shorten_waits(shrinker, most_parts);
        settings::simplify_network(shrinker);
        variants::try_variants(shrinker);
        if most_parts >= shrinker.scenario.timeline.len() && !shrinker.has_gained_since(before) {
            break;
        }
        most_parts = most_parts.saturating_mul(4);
    }
    shrinker.begin_clean_up();
    passes::spread(shrinker);
    passes::remove_entries(shrinker);
}

/// The sentence for a run whose shrinking ran out of budget, or was stopped.
pub fn shrinking_gave_up() -> Bilingual {
    told!(
        "Shrinking gave up, so the run may have faults and requests that it does not need.",
        "缩减未能完成，因此这次运行可能含有不必要的故障和请求。"
    )
}

/// The scenario with what it takes to have this flaw, and little else. It ends soon after. `progress` is called after every
/// replay, and says whether to go on. This is not for branches.
pub fn shrink(
    scenario: Scenario,
    flaw: &Flaw,
    mut scope: Scope,
    progress: &mut dyn FnMut(Shrinking) -> bool,
) -> Scenario {
    let mut replay = |scenario: &Scenario| {
        let Ok(mut session) = open_to_judge(scenario.clone()) else { return Replay::default() };
        let at = fails_at(&mut *session, flaw, SHRINK_BUDGET);
        Replay::of(&*session, at)
    };
    // What a scenario expects can count its nodes.
    scope.removes_nodes &= !matches!(flaw, Flaw::Expectation(_));
    let (scenario, gave_up) = Shrinker::run(scenario, flaw.is_final(), scope, &mut replay, progress, pipeline);
    let found = flaw.localise();
    let needed = told!("It has only the faults and requests that this takes.", "其中只留下了造成它所需的故障和请求。");
    let size = if gave_up { shrinking_gave_up() } else { needed };
    let bugs = match scenario.bugs.join(", ") {
        none if none.is_empty() => Bilingual::default(),
        bugs => told!(" Switched-on bug: {bugs}.", "已开启的缺陷：{bugs}。"),
    };
    let watch = told!(
        [found, size, bugs],
        "A search found this run: {found}. {size}{bugs}",
        "这次运行由搜索找到：{found}。{size}{bugs}"
    );
    Scenario {
        prose: Prose { watch: watch.en, ..scenario.prose },
        prose_zh: scenario.prose_zh.map(|prose| Prose { watch: watch.zh, ..prose }),
        ..scenario
    }
}

/// The smallest scenario to be had by leaving out workloads and what is on the timeline, in which something still happens.
/// `replay` says when; if it is `settled` at that moment, what comes later does not matter. `progress` is called after every
/// replay, and says whether to go on.
pub fn smallest(
    scenario: Scenario,
    settled: bool,
    scope: Scope,
    replay: &mut dyn FnMut(&Scenario) -> Replay,
    progress: &mut dyn FnMut(Shrinking) -> bool,
) -> Scenario {
    Shrinker::run(scenario, settled, scope, replay, progress, pipeline).0
}
