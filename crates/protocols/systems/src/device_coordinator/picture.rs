//! The picture of the devices: the commands that the coordinators agree on, and those that each device has executed.

use super::{DeviceCoordinator, Msg, View};
use netsplit_common::picture::{Emphasis, Entries, Picture, Pipeline, mention};
use netsplit_sim::card::{Item, RowKind, words};
use netsplit_sim::{Bilingual, EventId, NodeId, Prominence, Span, Time, World, told};

/// `message` is the one that an event has delivered.
pub(super) fn picture(world: &World<DeviceCoordinator>, message: &dyn Fn(EventId) -> Option<Msg>) -> Option<Picture> {
    let running = world.ids().find_map(|node| world.view(node))?;
    let settings = running.settings();
    let mut pipeline = Pipeline::new([settings.coordinators.clone(), settings.devices.clone()]);
    for from in &settings.coordinators {
        for to in &settings.devices {
            pipeline.add_arrow(*from, *to, words("commands in one order", "顺序统一的命令"), Emphasis::Plain);
        }
    }
    let honest = settings.coordinators.iter().filter(|node| !world.has_lied(**node));
    let agreed = honest.map(|node| list(world, *node)).max_by_key(Entries::end).unwrap_or_default();
    let wanted = commands(agreed.clone());
    let mut standings = Vec::new();
    for node in world.ids() {
        let (station, mut entries) = (pipeline.station_mut(node), list(world, node));
        let differs =
            |index: &usize| text(&entries, *index).zip(text(&agreed, *index)).is_some_and(|(own, it)| own != it);
        entries.wrong = (entries.first..entries.end()).filter(differs).map(|index| index as u32).collect();
        let mut entries = commands(entries);
        station.leads = world.face(node).is_some_and(|face| face.prominence == Prominence::Leading);
        station.role = told!("coordinator", "协调者");
        if settings.devices.contains(&node) {
            let standing = Standing::of(&entries, &wanted, world.view(node).is_some(), message(world.latest(node)));
            station.role = told!("device", "设备");
            station.note.extend(match standing {
                // The agreed list has only its last entries, so a longer gap cannot be counted.
                Standing::Off(count) if count == 0 || entries.end() < wanted.first => {
                    Some(Item::no(words("down", "已崩溃")))
                }
                Standing::Off(count) => Some(Item::no(told!("down, missed {count}", "已崩溃，错过 {count} 条"))),
                Standing::CaughtUp(count) => {
                    Some(Item::yes(told!("fetched the {count} it missed", "已补上 {count} 条")))
                }
                _ => level(world, node),
            });
            if standing == Standing::Skipped
                && let Some(last) = text(&entries, entries.end() - 1)
            {
                station.note.push(Item::refusal(told!("skips {last}", "跳过 {last}")));
            }
            // What it has yet to execute is dashed.
            for index in entries.end()..wanted.end() {
                entries.items.push(match wanted.get(index) {
                    Some(Item::Value(value)) => Some(value.clone().settled(false).into()),
                    _ => None,
                });
            }
            standings.push((standing, node));
        }
        station.entries = Some(entries);
    }
    let caption = match standings.into_iter().max() {
        Some((standing, node)) if standing != Standing::InStep || agreed.end() > 0 => standing.caption(&mention(node)),
        _ => told!("The coordinators must first agree on one order of commands", "协调者须先商定命令的统一顺序"),
    };
    Some(Picture::new(pipeline).captioned(caption))
}

fn level(world: &World<DeviceCoordinator>, node: NodeId) -> Option<Item> {
    let View::Device(device) = world.view(node)? else { return None };
    Some(Item::group([Item::note(words("at level", "档位")), Item::number(device.level()?)]))
}

/// The log on a node's card, which a crashed node has too.
fn list(world: &World<DeviceCoordinator>, node: NodeId) -> Entries {
    let mut rows = world.node(node).card(node, Time::ZERO, Span::ZERO).into_iter().flat_map(|card| card.rows);
    let Some(log) = rows.find(|row| row.kind == RowKind::Log) else { return Entries::default() };
    let first = log.more as usize;
    Entries::new(first + log.items.len(), |index| log.items.get(index.checked_sub(first)?).cloned())
}

/// Leaves out the entries that only keep the books, unless they are wrong.
fn commands(mut entries: Entries) -> Entries {
    for index in entries.first..entries.end() {
        if matches!(text(&entries, index), Some("empty" | "register")) && !entries.is_wrong(index) {
            entries.items[index - entries.first] = None;
        }
    }
    entries
}

/// An operation without effect is grey at a device, so only the texts can be compared.
fn text(entries: &Entries, index: usize) -> Option<&str> {
    if let Item::Value(value) = entries.get(index)? { Some(&value.text) } else { None }
}

/// How a device stands to the agreed list, with a count of commands. The caption tells the greatest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Standing {
    InStep,
    /// Its latest command had no effect.
    Skipped,
    CaughtUp(usize),
    Behind(usize),
    Off(usize),
    Wrong,
}

impl Standing {
    /// `received` is the message of the device's latest event. Only the answer to a fetch has several places.
    fn of(own: &Entries, agreed: &Entries, is_up: bool, received: Option<Msg>) -> Standing {
        let commands_from = |first: usize| (first..agreed.end()).filter_map(|index| agreed.get(index)).count();
        let missing = commands_from(own.end());
        match received {
            _ if !own.wrong.is_empty() || own.end() > agreed.end() => Standing::Wrong,
            _ if !is_up => Standing::Off(missing),
            _ if missing > 0 || own.end() < agreed.first => Standing::Behind(missing),
            Some(Msg::Places { after, slots }) if slots.len() > 1 && commands_from(after as usize) > 0 => {
                Standing::CaughtUp(commands_from(after as usize))
            }
            _ if matches!(own.items.last(), Some(Some(Item::Value(last))) if last.neutral) => Standing::Skipped,
            _ => Standing::InStep,
        }
    }

    fn caption(self, who: &str) -> Bilingual {
        match self {
            Standing::InStep => {
                told!("All devices execute the same commands, in the same order", "所有设备按相同顺序执行相同的命令")
            }
            Standing::Skipped => told!(
                "The grey command is not allowed at its position, so the devices skip it",
                "灰色的命令在它所处的位置上不被允许，所以设备跳过它"
            ),
            Standing::CaughtUp(_) => told!(
                "{who} has fetched what it missed, and executed it in order",
                "{who} 取回了错过的命令，并按顺序执行"
            ),
            Standing::Behind(_) => {
                told!("{who} has yet to get the rest of the agreed commands", "{who} 还需要取得其余已商定的命令")
            }
            Standing::Off(_) => told!(
                "{who} is down, and the coordinators keep what it misses",
                "{who} 已崩溃，协调者保留着它错过的命令"
            ),
            Standing::Wrong => told!("{who} has not followed the agreed list", "{who} 没有按商定的列表执行"),
        }
    }
}
