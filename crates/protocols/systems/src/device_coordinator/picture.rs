//! The picture of the devices: the commands that the coordinators agree on, and those that each device has executed.

use super::{DeviceCoordinator, Settings};
use netsplit_common::picture::{Emphasis, Entries, Picture, Pipeline, mention};
use netsplit_sim::card::{Item, RowKind, words};
use netsplit_sim::{Bilingual, NodeId, Prominence, Span, Time, World, told};

pub(super) fn picture(world: &World<DeviceCoordinator>) -> Option<Picture> {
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
    for node in world.ids() {
        let (station, mut entries) = (pipeline.station_mut(node), list(world, node));
        let differs =
            |index: &usize| text(&entries, *index).zip(text(&agreed, *index)).is_some_and(|(own, it)| own != it);
        entries.wrong = (entries.first..entries.end()).filter(differs).map(|index| index as u32).collect();
        station.entries = Some(commands(entries));
        station.leads = world.face(node).is_some_and(|face| face.prominence == Prominence::Leading);
        station.role = match (settings.devices.contains(&node), world.view(node)) {
            (false, _) => told!("coordinator", "协调者"),
            (true, Some(_)) => told!("device", "设备"),
            (true, None) => told!("device, switched off", "设备，已关闭"),
        };
        if let Some(super::View::Device(device)) = world.view(node) {
            let level = device.level().map(|level| [Item::note(words("at level", "档位")), Item::number(level)]);
            station.note = level.into_iter().flatten().collect();
        }
    }
    let caption = caption(&pipeline, settings, agreed.end());
    Some(Picture::new(pipeline).captioned(caption))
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

fn caption(pipeline: &Pipeline, settings: &Settings, agreed: usize) -> Bilingual {
    let lists = || settings.devices.iter().filter_map(|node| Some((*node, pipeline.station(*node)?.entries.as_ref()?)));
    if let Some((node, _)) = lists().find(|(_, list)| !list.wrong.is_empty() || list.end() > agreed) {
        return told!("{} has not followed the agreed list", "{} 没有按商定的列表执行", mention(node));
    }
    match lists().min_by_key(|(_, list)| list.end()).filter(|(_, list)| list.end() < agreed) {
        Some((node, _)) => told!("{} is behind the agreed list", "{} 落后于商定的列表", mention(node)),
        None => told!("All devices execute the same list, in the same order", "所有设备按相同顺序执行同一个列表"),
    }
}
