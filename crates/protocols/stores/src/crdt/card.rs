//! What the picture shows of the replicated data types: one row for each type that the replicas keep.

use super::{GCounter, Msg, Op, Ret, Settings, State, Type, Values};
use netsplit_sim::card::{Card, Content, Item, Row, Value, Words, words};
use netsplit_sim::ordered::Set;
use netsplit_sim::told;

const COUNT: Words = words("count", "计数");
const BALANCE: Words = words("balance", "余额");

pub(super) fn replica(settings: &Settings, state: &State) -> Card {
    let State { count, balance, set, register } = state;
    let row = |kind: &Type| match kind {
        Type::GCounter if count.value() == 0 => Row::new(COUNT, []),
        Type::PnCounter if balance.up.value() == 0 && balance.down.value() == 0 => Row::new(BALANCE, []),
        Type::GCounter => Row::new(COUNT, [Value::new(count.value()).into(), vector(count)]),
        Type::PnCounter => {
            let parts = Item::note(told!("+{} −{}", "+{} −{}", balance.up.value(), balance.down.value()));
            Row::new(BALANCE, [Value::new(balance.value()).into(), parts])
        }
        Type::OrSet => Row::new(words("set", "集合"), set.elements().iter().map(|it| Value::new(it).into())),
        Type::LwwRegister => {
            let stamped = |it| [Value::new(it).into(), Item::note(told!("#{}", "#{}", register.dot.number))];
            Row::new(words("register", "寄存器"), register.value.iter().flat_map(stamped))
        }
    };
    let all = [Type::OrSet, Type::GCounter, Type::PnCounter, Type::LwwRegister];
    Card::new(all.iter().filter(|kind| settings.keeps(**kind)).map(row)).with_requests()
}

/// What each replica has counted.
fn vector(counter: &GCounter) -> Item {
    let mut entries = Vec::new();
    for (replica, counted) in counter.entries() {
        entries.resize(entries.len().max(replica.index() + 1), 0);
        entries[replica.index()] = counted;
    }
    Item::Vector(entries)
}

fn items(values: &Values) -> Vec<Item> {
    let named = |name: Words, value: Value| Item::group([Item::note(name), value.into()]);
    let set = values.set.iter().flatten().map(|it| Value::new(it).into());
    let count = values.count.map(|it| named(COUNT, Value::new(it)));
    count
        .into_iter()
        .chain(values.balance.map(|it| named(BALANCE, Value::new(it))))
        .chain(set)
        .chain(values.register.as_ref().map(|it| named(words("register", "寄存器"), Value::new(it))))
        .collect()
}

/// The types that have been updated.
pub(super) fn content(Msg::State { state, .. }: &Msg) -> Content {
    // A counter travels as its numbers: totals could not be merged.
    let mut all =
        Vec::from_iter((state.count.value() > 0).then(|| Item::group([Item::note(COUNT), vector(&state.count)])));
    if state.balance.up.value() > 0 || state.balance.down.value() > 0 {
        all.push(Item::group([Item::note(words("added", "增加")), vector(&state.balance.up)]));
        all.push(Item::group([Item::note(words("taken", "减少")), vector(&state.balance.down)]));
    }
    all.extend(items(&Values {
        count: None,
        balance: None,
        set: Some(state.set.elements()),
        register: state.register.value.clone(),
    }));
    // A remove is news, too.
    let gone: Set<_> = state.set.added.iter().map(|(it, _)| it).filter(|it| state.set.seen(it).is_empty()).collect();
    if !gone.is_empty() {
        all.push(Item::group(
            [Item::note(words("removed", "已移除"))].into_iter().chain(gone.iter().map(Item::number)),
        ));
    }
    let is_empty = all.is_empty() && state.set.removed.is_empty();
    Content::new(all).heartbeat(is_empty)
}

pub(super) fn request(op: &Op) -> Row {
    match op {
        Op::Count { by } => Row::new(COUNT, [Item::number(format!("+{by}"))]),
        Op::Increment { by } => Row::new(words("raise", "增加"), [Item::number(by)]),
        Op::Decrement { by } => Row::new(words("subtract", "减少"), [Item::number(by)]),
        Op::Add { element } => Row::new(words("add", "添加"), [Value::new(element).into()]),
        Op::Remove { element } => Row::new(words("remove", "移除"), [Value::new(element).into()]),
        Op::Assign { value } => Row::new(words("write", "写入"), [Value::new(value).into()]),
        Op::Read {} => Row::new(words("read", "读取"), []),
    }
}

pub(super) fn answer(_op: &Op, ret: &Ret) -> Vec<Item> {
    match ret {
        Ret::Ok => vec![Item::yes(words("ok", "成功"))],
        Ret::Values(values) => items(values),
        Ret::Unsupported => vec![Item::refusal(words("unsupported", "不支持"))],
    }
}
