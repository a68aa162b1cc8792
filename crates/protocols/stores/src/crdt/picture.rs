//! The picture of one replicated data type: each replica's state, part by part, and the rule that merges the parts.

use super::{Bug, Crdt, GCounter, Lattice, Msg, State, Text, Type};
use netsplit_common::picture::{Cell, Grid, Picture, mention};
use netsplit_sim::card::{Item, Value, words};
use netsplit_sim::ordered::Set;
use netsplit_sim::{NodeId, World, told};

/// More replicas or elements have no room for a column each.
const MOST: usize = 8;

pub(super) fn picture(world: &World<Crdt>) -> Option<Picture> {
    let types = &world.ids().find_map(|id| world.view(id)).filter(|_| world.size() <= MOST)?.settings().config.types;
    let states: Vec<&State> = world.ids().filter_map(|id| Some(world.view(id)?.state())).collect();
    let is_used = |kind: &&Type| states.iter().any(|state| has_news(**kind, state, &State::default()));
    let kind = *types.iter().find(is_used).or(types.first())?;
    let elements: Set<&Text> = states.iter().flat_map(|state| state.set.added.iter().map(|(it, _)| it)).collect();
    let elements: Vec<&Text> = elements.into_iter().take(MOST).collect();
    let mut grid = Grid::new(words("has", "持有"), heads(kind, world, &elements));
    let mut merge = None;
    for id in world.ids() {
        let Some(mine) = world.view(id).map(|replica| replica.state()) else {
            grid.add_row(id, []);
            continue;
        };
        let mail = world.in_flight().filter(|(_, mail)| mail.name.to == id && !mail.doomed);
        let coming = mail.filter_map(|(due, mail)| {
            let Msg::State { state, .. } = &mail.body;
            has_news(kind, state, mine).then_some((due, mail.name.from, state))
        });
        let next = coming.min_by_key(|(due, ..)| *due);
        merge = merge.or(next.map(|(_, from, _)| (mention(from), mention(id))));
        let theirs = next.map_or(mine, |(.., state)| state);
        let cells = match kind {
            Type::GCounter => counter(world, id, &mine.count, &theirs.count),
            Type::PnCounter => balance(world, mine),
            Type::OrSet => elements.iter().map(|it| element(mine, it)).collect(),
            Type::LwwRegister => register(mine),
        };
        grid.add_row(id, cells);
    }
    let name = match kind {
        Type::GCounter | Type::PnCounter => told!("counter", "计数器"),
        Type::OrSet => told!("set", "集合"),
        Type::LwwRegister => told!("register", "寄存器"),
    };
    let differ = states.windows(2).any(|it| has_news(kind, it[0], it[1]) || has_news(kind, it[1], it[0]));
    Some(Picture::new(grid).captioned(match merge {
        Some((from, to)) => {
            told!([name], "{to} is about to merge {from}'s {name} into its own", "{to} 即将合并 {from} 的{name}")
        }
        None if differ => {
            told!([name], "Each replica updates its own {name}, so they differ", "各副本独自更新{name}，所以彼此不同")
        }
        None if is_used(&&kind) => {
            told!([name], "After merging, the replicas have the same {name}", "合并之后，各副本的{name}相同")
        }
        None => told!("Each replica takes updates without asking the others", "各副本接受更新，无需询问其他副本"),
    }))
}

/// Whether one state says something about a type that the other does not.
fn has_news(kind: Type, state: &State, other: &State) -> bool {
    !match kind {
        Type::GCounter => state.count.within(&other.count),
        Type::PnCounter => state.balance.within(&other.balance),
        Type::OrSet => state.set.within(&other.set),
        Type::LwwRegister => state.register.within(&other.register),
    }
}

fn heads(kind: Type, world: &World<Crdt>, elements: &[&Text]) -> Vec<Vec<Item>> {
    let has = |bug| world.ids().filter_map(|id| world.view(id)).any(|replica| replica.has_bug(bug));
    match kind {
        Type::GCounter | Type::PnCounter => {
            let rule = Item::note(match kind == Type::GCounter && has(Bug::NonIdempotentMerge) {
                true => words("merge, with the bug: add the counts", "合并（有缺陷）：把计数相加"),
                false => words("merge: keep the larger count", "合并：取较大的计数"),
            });
            let counts = world.ids().map(|id| vec![Item::Node(id), rule.clone()]);
            counts.chain([vec![Item::word(words("sum", "总和"))]]).collect()
        }
        Type::OrSet => {
            let rule = Item::note(match has(Bug::NoTombstone) {
                true => words("with the bug, a remove leaves no trace", "有缺陷时，移除不留痕迹"),
                false => words("merge: keep all adds and removes", "合并：保留所有添加和移除"),
            });
            elements.iter().map(|it| vec![Item::number(it), rule.clone()]).collect()
        }
        Type::LwwRegister => {
            let rule = Item::note(words("merge: keep the later stamp", "合并：取较晚的时间戳"));
            vec![vec![Item::word(words("stamp", "时间戳")), rule], vec![Item::word(words("value", "值"))]]
        }
    }
}

fn entry(counter: &GCounter, replica: NodeId) -> u64 {
    counter.entries().find(|(id, _)| *id == replica).map_or(0, |(_, count)| count)
}

/// `theirs` is the counter that arrives next.
fn counter(world: &World<Crdt>, me: NodeId, mine: &GCounter, theirs: &GCounter) -> Vec<Cell> {
    let cell = |id: NodeId| match (entry(mine, id), entry(theirs, id)) {
        (here, there) if there > here => Cell::new([
            Item::number(here),
            Item::note(told!("next: max({here}, {there})", "随后：max({here}, {there})")),
        ]),
        (0, _) => Cell::new([Item::number(0)]),
        (here, _) if id == me => Cell::new([Value::new(here).into(), Item::note(words("own count", "本地计数"))]),
        (here, _) => Cell::new([Value::new(here).into(), Item::note(words("merged", "合并而来"))]),
    };
    let terms: Vec<String> = world.ids().map(|id| entry(mine, id).to_string()).collect();
    world
        .ids()
        .map(cell)
        .chain([Cell::new([Value::new(mine.value()).into(), Item::number(terms.join(" + "))])])
        .collect()
}

fn balance(world: &World<Crdt>, State { balance, .. }: &State) -> Vec<Cell> {
    let cell = |id| Cell::new([Item::number(format!("+{} −{}", entry(&balance.up, id), entry(&balance.down, id)))]);
    world.ids().map(cell).chain([Cell::new([Value::new(balance.value()).into()])]).collect()
}

fn element(State { set, .. }: &State, element: &Text) -> Cell {
    let added = set.added.iter().filter(|(it, _)| it == element).count();
    let removed = added - set.seen(element).len();
    let counts = Item::note(told!("adds: {added}, removed: {removed}", "添加 {added}，移除 {removed}"));
    match added {
        0 => Cell::new([Item::note(words("unknown", "未知"))]),
        _ if removed == added => Cell::new([Item::note(words("gone", "已不在")), counts]),
        _ => Cell::new([Value::new(element).into(), counts]),
    }
}

fn register(State { register, .. }: &State) -> Vec<Cell> {
    let Some((value, writer)) = register.value.as_ref().zip(register.dot.replica) else { return Vec::new() };
    let stamp = [Item::number(register.dot.number), Item::note(words("from", "来自")), Item::Node(writer)];
    vec![Cell::new(stamp), Cell::new([Value::new(value).into()])]
}
