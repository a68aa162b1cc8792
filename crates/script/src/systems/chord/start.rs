//! The start as exams give it: the number of bits, and the id of each node.
//!
//! Every node computes the ids of the others, so they are no state on a disk. Like settings, they are written into the
//! script's text, and every line keeps its number.

use crate::systems::OwnStart;
use crate::token::{Kind, tokens};
use netsplit_common::start::{Column, Form, Given, WrongCell};
use netsplit_common::words;
use netsplit_sim::{NodeId, told};

const BITS: &str = "bits";
const ID: &str = "id";

/// The script is written for so many bits.
const USUAL_BITS: u64 = 8;
/// A node refreshes one finger in a period, and `fast_lookups` waits for 16 periods.
const MOST_BITS: u64 = 16;
/// The head of the function whose one line computes a node's id.
const ID_OF: &str = "function id_of(node) {";

pub(in crate::systems) const START: OwnStart = OwnStart { form, script };

fn form(given: &Given) -> Form {
    let columns = vec![Column::new(BITS, words("bits", "位数"), &[]), Column::new(ID, words("id", "位置"), &[0])];
    let help = words(
        "With `6` bits, the ring has the ids 0 to 63; the default is 8 bits. Write the ids in ascending order. \
         Nodes without one share the free room.",
        "位数为 `6` 时，环上的 id 是 0 到 63；默认为 8 位。请按升序填写 id。未填的节点均分剩余的位置。",
    );
    // Far round the ring, so that a lookup from the first node takes several hops.
    let key = size(given).ok().filter(|size| *size != 1 << USUAL_BITS).map(|size| (size * 3 / 4).to_string());
    Form { columns, help: Some(help), key, ..Form::default() }
}

/// The number of ids on the ring.
fn size(given: &Given) -> Result<u64, WrongCell> {
    let cell = given.shared(BITS);
    Ok(1 << if cell.is_empty() { USUAL_BITS } else { cell.number(cell.text, 1..=MOST_BITS)? })
}

fn script(script: &str, given: &Given) -> Result<String, WrongCell> {
    let (size, count) = (size(given)?, given.names.len() as u64);
    if count > size {
        return Err(given.shared(BITS).wrong(told!(
            "this ring has {size} ids, too few for {count} nodes: use more bits",
            "这个环只有 {size} 个 id，容不下 {count} 个节点：请增加位数"
        )));
    }
    let mut lines: Vec<String> = resized(script, size).lines().map(str::to_owned).collect();
    if let Some(ids) = ids(given, size)? {
        let head = lines.iter().position(|line| line == ID_OF).expect("the script has this function");
        lines[head + 1] = format!("    return {ids:?}[number(node) - 1]");
    }
    Ok(lines.join("\n"))
}

/// The script with another number in place of the ring's size, and of half of it.
fn resized(script: &str, size: u64) -> String {
    let mut text = script.to_owned();
    // From the end, so that the places of earlier tokens stay right.
    for token in tokens(script).iter().rev().filter(|token| token.kind == Kind::Number) {
        match token.of(script).parse::<u64>() {
            Ok(number) if number == 1 << USUAL_BITS => text.replace_range(token.span(), &size.to_string()),
            Ok(number) if number == 1 << (USUAL_BITS - 1) => text.replace_range(token.span(), &(size / 2).to_string()),
            _ => {}
        }
    }
    text
}

/// The id of every node; nothing if the table has none.
fn ids(given: &Given, size: u64) -> Result<Option<Vec<u64>>, WrongCell> {
    let count = given.names.len();
    let mut ids: Vec<u64> = Vec::new();
    for place in 0..count {
        let cell = given.cell(NodeId(place as u16), ID);
        if cell.is_empty() {
            continue;
        }
        let id = cell.number(cell.text, 0..=size - 1)?;
        // The script compares nodes in place of their ids, and each node between two given ones needs an id, too.
        let least = next_free(&ids) + (place - ids.len()) as u64;
        let most = size - (count - place) as u64;
        if !(least..=most).contains(&id) {
            return Err(cell.wrong(told!(
                "the ids must ascend from the first node to the last, so this one is from {least} to {most}",
                "id 须从第一个节点到最后一个节点递增，所以这里须在 {least} 到 {most} 之间"
            )));
        }
        spread(&mut ids, place, id);
        ids.push(id);
    }
    if ids.is_empty() {
        return Ok(None);
    }
    spread(&mut ids, count, size);
    Ok(Some(ids))
}

fn next_free(ids: &[u64]) -> u64 {
    ids.last().map_or(0, |last| last + 1)
}

/// Adds ids at even distances below `end`, until there are `count`.
fn spread(ids: &mut Vec<u64>, count: usize, end: u64) {
    let (first, missing) = (next_free(ids), (count - ids.len()) as u64);
    ids.extend((1..=missing).map(|nth| first + nth * (end - first + 1) / (missing + 1) - 1));
}
