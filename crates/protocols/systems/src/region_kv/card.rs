//! What the picture shows of the regions: who leads which range of keys, the data and locks there, and the known routes.

use super::transaction::Transaction;
use super::{Answer, Command, Deal, Msg, Op, Order, Outcome, Region, Request, Ret, Routes, State, Status, Text, Txn};
use netsplit_common::shared::{kv, kv_card};
use netsplit_raft::raft::{self, Raft};
use netsplit_sim::card::{Card, Content, Item, Row, Value, Words, words};
use netsplit_sim::{Protocol, SharedSort, told};

/// `replicas` are the states of a store's regions, each with whether the store leads it.
pub(super) fn store<'a>(replicas: impl Iterator<Item = (&'a State, bool)>) -> Card {
    let mut replicas: Vec<(&State, bool)> = replicas.collect();
    replicas.shared_sort_by_key(|(state, _)| &state.region.start);
    let ranges = |led| replicas.iter().filter(move |(_, leads)| *leads == led).map(|(state, _)| range(&state.region));
    let data = replicas.iter().flat_map(|(state, _)| pairs_of(state));
    let locks = replicas.iter().flat_map(|(state, _)| state.rows.rows()).filter_map(|(key, row)| {
        Some(row.row.lock.as_ref()?.value.as_ref().map_or_else(|| Item::number(key), |value| pending(key, value)))
    });
    Card::new([
        Row::new(words("leads", "领导"), ranges(true)),
        Row::keys(words("data", "数据"), data),
        Row::new(words("follows", "跟随"), ranges(false)),
        Row::new(words("locks", "锁"), locks),
    ])
}

/// The committed data of a region, sorted by key.
pub(super) fn pairs_of(state: &State) -> impl Iterator<Item = Value> {
    let rows = state.rows.rows().iter();
    let committed = rows.filter_map(|(key, row)| Some((key, &row.row.versions.iter().max_by_key(|it| it.at)?.value)));
    let mut pairs: Vec<(&Text, &Text)> = state.pairs.rows().iter().chain(committed).collect();
    pairs.shared_sort();
    pairs.into_iter().map(|(key, value)| Value::keyed(key, value))
}

/// How many regions have reported to a driver, and its routes to them.
pub(super) fn driver(known: Option<&Routes>) -> Card {
    let count = known.map(|it| match it.all().count() {
        1 => Item::word(words("1 region", "1 个 Region")),
        count => Item::word(told!("{count} regions", "{count} 个 Region")),
    });
    Card::new([Row::new(words("knows", "已知"), count)].into_iter().chain(routes(known).rows))
}

/// A client's routes, and before them what its transaction has read. An account that nobody has written contains `funds`.
pub(super) fn client(known: &Routes, transaction: Option<&Transaction>, funds: u32) -> Card {
    let read = transaction.into_iter().flat_map(|it| it.balances(funds)).map(|(key, amount)| Value::keyed(key, amount));
    Card::new([Row::keys(words("has read", "已读到"), read)].into_iter().chain(routes(Some(known)).rows))
}

/// The routing table of a driver or a client.
pub(super) fn routes(routes: Option<&Routes>) -> Card {
    let all = routes.into_iter().flat_map(Routes::all);
    Card::new([Row::new(
        words("routes", "路由"),
        all.map(|it| Item::group([range(&it.region), Item::Node(it.leader)])),
    )])
}

fn span(start: &str, end: Option<&str>) -> Item {
    match (start, end.unwrap_or("")) {
        ("", "") => Item::word(words("all keys", "所有键")),
        (start, end) => Item::number(format!("[{start}…{end})")),
    }
}

fn range(region: &Region) -> Item {
    span(&region.start, region.end.as_deref())
}

fn pending(key: &Text, value: &Text) -> Item {
    Value::keyed(key, value).settled(false).into()
}

fn txn(txn: &Txn) -> Item {
    Item::note(told!("txn {}", "事务 {}", txn.start))
}

fn pairs(pairs: &[(Text, Text)]) -> Vec<Item> {
    pairs.iter().map(|(key, value)| Value::keyed(key, value).into()).collect()
}

fn asked(request: &Request) -> Item {
    let doing = |verb: Words, what| Item::group([Item::note(verb), what]);
    let key = Item::number(request.key());
    match request {
        Request::Run(op) => kv_card::entry(op).settled(false).into(),
        Request::Scan { key, until } => doing(words("scan", "扫描"), span(key, Some(until))),
        Request::Read { .. } => doing(words("read", "读取"), key),
        Request::Lock { .. } => doing(words("lock", "加锁"), key),
        Request::Prewrite { key, value, .. } => doing(words("prewrite", "预写"), pending(key, value)),
        Request::Commit { .. } => doing(words("commit", "提交"), key),
        Request::RollBack { .. } => doing(words("roll back", "回滚"), key),
        Request::Status { .. } => doing(words("status", "状态"), key),
    }
}

fn answered(answer: &Answer) -> Vec<Item> {
    match answer {
        Answer::Ret(ret) => kv_card::answer(None, ret),
        Answer::Pairs(found, _) => pairs(found),
        Answer::Value(Some((value, _))) => vec![Value::new(value).into()],
        Answer::Value(None) => kv_card::answer(None, &kv::Ret::Absent),
        Answer::Time(at) => vec![Item::word(told!("time {at}", "时间戳 {at}"))],
        Answer::Done => kv_card::answer(None, &kv::Ret::Ok),
        Answer::Conflict => vec![Item::refusal(words("conflict", "冲突"))],
        Answer::Locked { txn: holder, .. } => vec![Item::refusal(words("locked", "已加锁")), txn(holder)],
        Answer::Status(Status::Pending) => vec![Item::word(words("pending", "未决"))],
        Answer::Status(Status::Committed(_)) => vec![Item::yes(words("committed", "已提交"))],
        Answer::Status(Status::RolledBack) => vec![Item::refusal(words("rolled back", "已回滚"))],
        Answer::NotLeader(hint) => kv_card::answer(None, &kv::Ret::NotLeader { hint: *hint }),
        Answer::Stale(_) => vec![Item::refusal(words("old route", "路由过期"))],
    }
}

/// Raft's own description, with the commands that it cannot read filled in.
fn replicated(body: &raft::Msg) -> Content {
    let mut content = Raft::content(body).unwrap_or_default();
    let raft::Msg::AppendEntries(append) = body else { return content };
    for (item, entry) in content.items.iter_mut().zip(&append.entries) {
        let raft::Command::Foreign(foreign) = &entry.command else { continue };
        *item = match foreign.get::<Command>() {
            Some(Command::Request { request, .. }) => asked(request),
            Some(Command::Split { at, .. }) => Item::word(told!("split at {at}", "在 {at} 分裂")),
            Some(Command::Freeze { .. }) => Item::word(words("freeze", "冻结")),
            Some(Command::Absorb { .. }) => Item::word(words("merge", "合并")),
            Some(Command::Thaw { .. }) => Item::word(words("thaw", "解冻")),
            None => continue,
        };
    }
    content
}

pub(super) fn content(msg: &Msg) -> Content {
    let region = |id| Item::note(told!("region {id}", "Region {id}"));
    match msg {
        Msg::Raft { body, .. } | Msg::Driver { body } => replicated(body),
        Msg::Ask { request, .. } => Content::new([asked(request)]),
        Msg::AskTime { .. } => Content::default(),
        Msg::Answer { answer, .. } => Content::new(answered(answer)),
        Msg::Locate { key } => Content::new([Item::number(key)]),
        Msg::Route { route } => Content::new([range(&route.region), Item::Node(route.leader)]),
        Msg::Beat { .. } | Msg::Report { .. } => Content::default().heartbeat(true),
        Msg::Awake { region: id } => Content::new([region(id)]),
        Msg::Order(order) => {
            let (verb, id) = match order {
                Order::Remove { region, .. } => (words("remove", "移除"), region),
                Order::Split { region, .. } => (words("split", "分裂"), region),
                Order::Merge { region, .. } => (words("merge", "合并"), region),
                Order::Transfer { region, .. } => (words("transfer", "移交"), region),
                Order::Configure { region, .. } => (words("configure", "变更成员"), region),
            };
            Content::new([Item::word(verb), region(id)])
        }
        Msg::Absorb { source } => Content::new([range(&source.region)]),
        Msg::RefuseMerge { region: id, .. } => Content::new([region(id)]).agreeing(false),
        Msg::Waits { txn: waiter, holder } if waiter == holder => {
            Content::new([txn(waiter), Item::note(words("waits?", "在等待？"))])
        }
        Msg::Waits { txn: waiter, holder } => {
            Content::new([txn(waiter), Item::note(words("for", "等待")), txn(holder)])
        }
        Msg::Deadlock { txn: victim } => Content::new([txn(victim)]).agreeing(false),
    }
}

pub(super) fn request(op: &Op) -> Row {
    match op {
        Op::Key(op) => kv_card::request(op),
        Op::Deal(Deal::Scan { from, until }) => Row::new(words("scan", "扫描"), [span(from, Some(until))]),
        Op::Deal(Deal::Transfer { from, to, amount }) => Row::new(
            words("transfer", "转账"),
            [Item::group([Item::number(amount), Item::number(format!("{from}→{to}"))])],
        ),
        Op::Deal(Deal::Withdraw { from, amount, .. }) => {
            Row::new(words("withdraw", "取款"), [Item::number(amount), Item::note(told!("from {from}", "从 {from}"))])
        }
        Op::Deal(Deal::Audit { accounts }) => {
            Row::new(words("audit", "合计"), accounts.split_whitespace().map(Item::number))
        }
    }
}

pub(super) fn answer(op: &Op, ret: &Ret) -> Vec<Item> {
    match ret {
        Ret::Key(ret) => kv_card::answer(if let Op::Key(op) = op { Some(&**op.key()) } else { None }, ret),
        Ret::Deal(Outcome::Pairs(found)) => pairs(found),
        Ret::Deal(Outcome::Done { .. }) => vec![Item::yes(words("committed", "已提交"))],
        Ret::Deal(Outcome::Insufficient { .. }) => vec![Item::refusal(words("too little", "余额不足"))],
        Ret::Deal(Outcome::Total { sum, .. }) => vec![Item::word(told!("total {sum}", "合计 {sum}"))],
    }
}
