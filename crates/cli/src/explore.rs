//! `netsplit explore`: goes through every order of events within bounds.

use crate::args::ExploreArgs;
use crate::input::{self, InputError};
use crate::threads::threads;
use crate::{CommandError, ExitStatus, patience};
use netsplit_explore::space::{Bounds, Explored, MOST_NODES, Standing, requests, shared};
use netsplit_scenario::{check::check, names};
use netsplit_study::sweep::link_to;
use serde_json::json;
use std::io::Write;

/// Explores, and says what holds in all that was gone through.
pub fn explore(how: &ExploreArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let mut input = input::read(&how.run)?;
    input.add_bugs(&how.bug);
    let base = input.scenario.with_deeds(&input.interventions);
    let about = check(&base).map_err(InputError::Unplayable)?;
    if names::size(&base) > MOST_NODES {
        let large = format!("with more than {MOST_NODES} nodes, there are too many orders to try: use `netsplit hunt`");
        return Err(InputError::Unknown(large).into());
    }
    let asks = requests(about, &base, how.requests);
    let bounds = Bounds {
        timeouts: how.timeouts,
        crashes: how.crashes,
        requests: asks.len() as u8,
        depth: how.depth.unwrap_or(u32::MAX),
        memory: how.memory << 20,
        judging: true,
        reduced: true,
    };
    let threads = threads(how.threads);
    let patience = patience::until_interrupted(None);
    let explored = shared::explore(&base, &asks, bounds, threads, &mut |_| patience.is_over());
    let Some(explored) = explored.map_err(InputError::Unplayable)? else {
        let nothing = format!("{} has no invariants about states alone: use `netsplit hunt`", base.protocol);
        return Err(InputError::Unknown(nothing).into());
    };
    let link = explored.scenario.clone().map(link_to).transpose().map_err(InputError::Unplayable)?;
    if how.json {
        writeln!(out, "{}", in_json(&explored, link.as_deref()))?;
    } else {
        writeln!(out, "{}", explored.statement())?;
        link.iter().try_for_each(|link| writeln!(out, "  {link}"))?;
    }
    Ok(if explored.standing == Standing::Whole || explored.standing == Standing::Deep {
        ExitStatus::Well
    } else {
        ExitStatus::Violated
    })
}

fn in_json(explored: &Explored, link: Option<&str>) -> serde_json::Value {
    let Explored { bounds, standing, states, depth, invariants, clock, gambled, .. } = explored;
    let found = if let Standing::Found(find) = standing { Some(find.invariant) } else { None };
    json!({
        "statement": explored.statement(),
        "states": states,
        "depth": depth,
        "whole": *standing == Standing::Whole,
        "found": found,
        "link": link,
        "invariants": invariants,
        "requests": bounds.requests,
        "timeouts": bounds.timeouts,
        "crashes": bounds.crashes,
        "clock-read": clock,
        "choices-left-out": gambled,
    })
}
