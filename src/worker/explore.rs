//! Runs an exploration: every order of events within limits. It uses one worker, because workers share no memory.
//!
//! Workers could share the visited states only with HTTP headers that a plain host does not send.

use super::news::Pace;
use super::search_report::{Exploration, Extent, FoundRun, Gaps, Limits, Scope, SearchReport};
use netsplit_run::check::check;
use netsplit_run::{Scenario, Unplayable, names};
use netsplit_search::hunt::{Hunter, why_exploration_not_green};
use netsplit_search::idle_warnings;
use netsplit_search::space::{self, Bounds, Explored, MOST_NODES, Standing};
use netsplit_text::{Bilingual, Localise};

/// An exploration ends when its states take so many bytes. A telephone must have room for twice as much.
const MEMORY: usize = 192 << 20;

/// It looks for variables that grow in every so many reports of its progress.
const GROWTH_EVERY: u32 = 5;

/// Explores a scenario, and tells how far it is and what it finds.
pub fn explore(
    base: &Scenario,
    limits: Limits,
    constraint: Option<String>,
    tell: &mut dyn FnMut(SearchReport),
) -> Result<(), Unplayable> {
    let about = check(base)?;
    let Limits { requests, timeouts, crashes } = limits;
    let bounds = Bounds { requests, timeouts, crashes, depth: u32::MAX, memory: MEMORY, judging: true, reduced: true };
    let scope = Scope::from(space::Scope::of(base, bounds)?);
    let begun = |extent, limits| Exploration {
        extent,
        at_start: false,
        states: 0,
        depth: 0,
        limits,
        gambled: false,
        fixed: Vec::new(),
        constraint: constraint.clone(),
        cut_off: 0,
        growth: None,
        scope: scope.clone(),
        gaps: Gaps::default(),
    };
    if names::size(base) > MOST_NODES {
        tell(SearchReport::Explored(begun(Extent::TooLarge, limits)));
        return Ok(());
    }
    let mut exploration = netsplit_search::space::Exploration::new(about, base, bounds);
    let limits = Limits { requests: exploration.bounds.requests, timeouts, crashes: exploration.bounds.crashes };
    if let Some(text) = &constraint
        && let Err(bad) = exploration.constrain(text)?
    {
        let Bilingual { en, zh } = bad.localise();
        tell(SearchReport::Explored(begun(Extent::BadConstraint(en, zh), limits)));
        return Ok(());
    }
    let (mut pace, mut reports, mut growth) = (Pace::begin(), 0, None);
    let explored = exploration.run(1, &mut |progress| {
        if pace.is_due() {
            reports += 1;
            if reports % GROWTH_EVERY == 0 {
                growth = progress.growth();
            }
            let space = progress.space;
            tell(SearchReport::Explored(Exploration {
                states: space.len(),
                depth: space.depth(),
                gambled: space.has_gambled(),
                fixed: progress.fixed(),
                cut_off: space.cut_off(),
                growth: growth.clone(),
                ..begun(Extent::Underway, limits)
            }));
        }
        false
    })?;
    let Some((explored, covered)) = explored else {
        tell(SearchReport::Explored(begun(Extent::NoInvariants, limits)));
        return Ok(());
    };
    let at_start = matches!(&explored.standing, Standing::Found(find) if find.is_at_start());
    let extent = match explored.standing {
        Standing::Found(find) => Extent::Violated(find.invariant.to_owned()),
        Standing::Whole => Extent::Whole,
        Standing::Full => Extent::Full,
        Standing::Underway | Standing::Deep | Standing::Stopped => Extent::Underway,
    };
    let Explored { states, depth, gambled, fixed, cut_off, growth, .. } = explored;
    let mut last = Exploration { at_start, states, depth, gambled, fixed, cut_off, growth, ..begun(extent, limits) };
    if !matches!(explored.standing, Standing::Found(_)) {
        let both = |text: Bilingual| (text.en, text.zh);
        let not_green = why_exploration_not_green(base, scope.checks_a_promise);
        last.gaps = Gaps {
            not_green: not_green.iter().map(|reason| both(reason.localise())).collect(),
            unsent: exploration.requests.unsent(about, base),
            warnings: idle_warnings(base, &covered).iter().map(|warning| both(warning.localise())).collect(),
        };
    }
    tell(SearchReport::Explored(last));
    let Some(run) = explored.scenario else { return Ok(()) };
    // The scenario's own timeline or seed can spoil the order. The find is then a run of its own, and no branch.
    let hunter = Hunter::new(base.clone(), None, 0, 1)?;
    let alone = hunter.replay(0, &run)?;
    if let Some(caught) = hunter.among_branches().replay(0, &run)?.or(alone) {
        let mut gave_up = false;
        let small = caught.shrink(&mut |shrinking| {
            gave_up = shrinking.gave_up;
            // The way is the shortest already. Shrinking a branch could leave nothing of it, if the scenario fails by itself.
            caught.trunk.is_none()
        })?;
        tell(SearchReport::Found(FoundRun::of(&caught, small, gave_up, base)));
    }
    Ok(())
}
