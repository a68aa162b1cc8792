//! Finds a practice problem.

use super::error::InputError;
use netsplit_teaching::address::{Address, AddressError};
use netsplit_teaching::practice::{KINDS, Kind};
use netsplit_text::words::nearest;

/// What the address of every problem begins with.
const PREFIX: &str = "practice/";
const DEFAULT_SEED: u32 = 1;

/// The error of another subcommand that is given an address of practice. Nothing if this is none.
pub fn refusal(given: &str) -> Option<InputError> {
    let path = fragment(given).strip_prefix(PREFIX)?;
    Some(InputError::Unknown(match read(path) {
        Ok(_) => format!(
            "{PREFIX}{path} is a practice problem. `netsplit practice {path}` prints it with its link, and \
             `netsplit open {PREFIX}{path}` shows it"
        ),
        Err(reason) => reason,
    }))
}

/// What follows the `#` of a link, or all of a text that has none.
fn fragment(given: &str) -> &str {
    given.rsplit('#').next().unwrap_or(given).trim()
}

/// Reads `KIND`, `KIND/SEED`, or the address or the link of one of them. The error says what is wrong.
pub fn read(given: &str) -> Result<(&'static Kind, u32), String> {
    let path = fragment(given);
    let path = path.strip_prefix(PREFIX).unwrap_or(path);
    let reason = match Address::parse(&format!("{PREFIX}{path}")) {
        Ok((Address::Practice(kind), _)) => return Ok((kind, DEFAULT_SEED)),
        Ok((Address::Problem(kind, seed), _)) => return Ok((kind, seed)),
        Ok((address, _)) => format!("{address} is a page, which `netsplit open {address}` shows"),
        Err(error @ AddressError::Seed(_)) => error.to_string().trim_end_matches('.').to_owned(),
        Err(_) => {
            let name = path.split('/').next().unwrap_or(path);
            let names = Vec::from_iter(KINDS.iter().map(|kind| kind.name));
            let meant = nearest(name, &names).map(|name| format!(" (did you mean {name}?)")).unwrap_or_default();
            format!("no such kind of problem: {:?}{meant}", String::from_iter(path.chars().take(60)))
        }
    };
    Err(format!("{reason}. `netsplit practice` lists the kinds"))
}
