//! Reports exactly what an exploration has covered.

use crate::locale::{Language, Word};
use crate::worker::{Coverage, Extent, Limits};
use netsplit_explore::space::MOST_NODES;
use netsplit_text::grouped;
use yew::prelude::*;

/// How an exploration stands after so many milliseconds.
pub(super) fn coverage(coverage: &Coverage, limits: Limits, took: f64, language: Language) -> Html {
    let Coverage { extent, states, depth, requests, gambled } = coverage;
    let (word, invariant) = match extent {
        Extent::Underway => (Word::ExploredSome, ""),
        Extent::Whole => (Word::ExploredAll, ""),
        Extent::Full => (Word::ExploredFull, ""),
        Extent::Violated(invariant) => (Word::ExploredViolated, invariant.as_str()),
        Extent::NoInvariants => (Word::ExploreNoInvariants, ""),
        Extent::TooLarge => (Word::ExploreTooLarge, ""),
    };
    let gaps = [
        ("states", *states as u64),
        ("rate", (*states as f64 * 1_000.0 / took.max(1.0)) as u64),
        ("depth", *depth as u64),
        ("step", *depth as u64 + 1),
        ("nodes", MOST_NODES as u64),
        ("requests", u64::from(*requests)),
        ("timeouts", limits.timeouts.into()),
        ("crashes", limits.crashes.into()),
    ]
    .map(|(name, number)| (name, grouped(number)));
    let gaps: Vec<_> = gaps.iter().map(|(name, it)| (*name, it.as_str())).chain([("invariant", invariant)]).collect();
    html! {
        <>
            <p class="hunt-wanted" data-explored="">{ language.fill(word, &gaps) }</p>
            if *states > 0 { <p class="faint">{ language.fill(Word::ExploreWithin, &gaps) }</p> }
            if *gambled { <p class="faint">{ language.say(Word::ExploreGambled) }</p> }
        </>
    }
}
