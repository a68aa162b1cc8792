//! Histories of a store: how they are drawn, judged, told, and played by real servers.

use crate::practice::Scene;
use crate::practice::draw::Draw;
use crate::practice::play::Play;
use crate::practice::wording::sentences;
use netsplit_histories::kv::{Input, Key, Output};
use netsplit_histories::verdict::{Budget, Level, Verdict};
use netsplit_histories::{Operation, causal::StoreOperation, store};
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::{NodeId, Span, Time};
use netsplit_text::{Bilingual, told, words};

/// Far more than a few operations need.
pub(super) const BUDGET: Budget = Budget { steps: 100_000, bytes: 1 << 22 };
/// The milliseconds from one beginning or end to the next. There is room between them for all operations to take effect.
const STEP: u64 = 10;

/// What an operation does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Action {
    Read,
    Write,
    Append,
}

/// An operation, with the milliseconds of its request and its answer. No two times of a history are equal.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Bar {
    pub client: usize,
    pub action: Action,
    pub key: char,
    /// What it writes or returns. Empty if a read finds no value.
    pub value: String,
    pub begin: u64,
    pub end: u64,
}

impl Bar {
    /// `x=1`, or that x is empty.
    pub fn data(&self) -> Bilingual {
        let Bar { key, value, .. } = self;
        match value.is_empty() {
            true => told!("{key} empty", "{key} 为空"),
            false => told!("[[{key}={value}]]", "[[{key}={value}]]"),
        }
    }

    /// `c1's write x=1`.
    pub fn name(&self) -> Bilingual {
        let (client, key, value, data) = (self.client + 1, self.key, &self.value, self.data());
        match self.action {
            Action::Read if value.is_empty() => told!("c{client}'s empty read of {key}", "c{client} 读到 {key} 没有值"),
            Action::Read => told!([data], "c{client}'s read {data}", "c{client} 读到 {data}"),
            Action::Write => told!([data], "c{client}'s write {data}", "c{client} 写入 {data}"),
            Action::Append => told!("c{client}'s append of `{value}`", "c{client} 追加 `{value}`"),
        }
    }
}

/// Gives the clients' operations random times, and returns them in the order of their beginnings. Writes get the values 1, 2, 3.
pub(super) fn timed(draw: &mut Draw, programs: &[Vec<(Action, char)>]) -> Vec<Bar> {
    let mut turns = Vec::new();
    for (client, program) in programs.iter().enumerate() {
        turns.resize(turns.len() + 2 * program.len(), client);
    }
    draw.shuffle(&mut turns);
    let (mut bars, mut written) = (Vec::<Bar>::new(), 0);
    for (time, client) in (1..).map(|turn| turn * STEP).zip(turns) {
        if let Some(open) = bars.iter_mut().find(|it| it.client == client && it.end == 0) {
            open.end = time;
            continue;
        }
        let (action, key) = programs[client][bars.iter().filter(|it| it.client == client).count()];
        let value = match action {
            Action::Read => String::new(),
            Action::Write => (written + 1).to_string(),
            Action::Append => char::from(b'a' + written).to_string(),
        };
        written += u8::from(action != Action::Read);
        bars.push(Bar { client, action, key, value, begin: time, end: 0 });
    }
    bars
}

/// The history as the checker takes it.
pub(super) fn operations(bars: &[Bar]) -> Vec<StoreOperation> {
    let operation = |bar: &Bar| {
        let value = bar.value.clone();
        let (input, output) = match bar.action {
            Action::Read => (Input::Get, Output::Read(Some(value).filter(|it| !it.is_empty()))),
            Action::Write => (Input::Put(value), Output::Done),
            Action::Append => (Input::Append(value), Output::Done),
        };
        let (client, input) = (bar.client as u32, (bar.key.to_string(), input));
        Operation { client, input, invoked: bar.begin, answer: Some((bar.end, output)) }
    };
    bars.iter().map(operation).collect()
}

pub(super) fn judge(level: Level, bars: &[Bar]) -> Verdict {
    store::judge(&Key::default(), level, &operations(bars), BUDGET)
}

/// Whether the answers are right if each operation takes effect as it begins, which is what beginners assume.
pub(super) fn fits_starting_order(bars: &[Bar]) -> bool {
    let at_once = Vec::from_iter(bars.iter().map(|bar| Bar { end: bar.begin + 1, ..bar.clone() }));
    matches!(judge(Level::Linearizable, &at_once), Verdict::Holds { .. })
}

/// A sentence for each operation.
pub(super) fn in_words(bars: &[Bar]) -> Bilingual {
    let line = |bar: &Bar| {
        let (name, Bar { begin, end, .. }) = (bar.name(), bar);
        told!([name], "{name} lasts from {begin} to {end} ms.", "{begin} 至 {end} ms：{name}。")
    };
    sentences(&Vec::from_iter(bars.iter().map(line)))
}

/// The operations at these places, with arrows between them.
pub(super) fn chain(bars: &[Bar], places: &[usize]) -> Bilingual {
    let names = Vec::from_iter(places.iter().map(|place| bars[*place].name()));
    Bilingual::joined(&names, words(" → ", " → "))
}

/// Each client uses one server, which answers at once and copies writes to the others. So one server alone is linearizable, and
/// several promise nothing.
fn script(appends: bool) -> String {
    let [request, message, value, old] = match appends {
        true => ["append", "append", "letter", "default(data[key], \"\") + "],
        false => ["put", "write", "value", ""],
    };
    format!(
        "kind client {{
    memory waiting = none
    on request {request}(key, {value}) {{ waiting = request; send {message}(key, {value}) to home() }}
    on request get(key) {{ waiting = request; send read(key) to home() }}
    on done() {{ reply none to waiting }}
    on found(value) {{ reply value to waiting }}
    function home() {{ return servers[find(clients, me) % len(servers)] }}
}}
kind server {{
    disk data = {{}}
    on read(key) from sender {{ send found(data[key]) to sender }}
    on {message}(key, {value}) from sender {{
        data[key] = {old}{value}
        send copy(key, data[key]) to servers - [me]
        send done() to sender
    }}
    on copy(key, value) {{ data[key] = value }}
}}
promise no answers
"
    )
}

/// The servers behind a history.
#[derive(Clone, Copy)]
pub(super) enum Servers<'a> {
    /// One, which the operations reach in this order.
    One(&'a [usize]),
    /// One for each client. The copy of a write arrives just before the first read that returns it there.
    Each,
}

/// Plays a history to its end. Only the network's delays are chosen, so there is no run unless the servers give the same answers.
pub(super) fn play(bars: &[Bar], servers: Servers) -> Option<Play> {
    let (clients, last) = (bars.iter().map(|it| it.client + 1).max()?, bars.iter().map(|it| it.end).max()?);
    let count = if matches!(servers, Servers::Each) { clients } else { 1 };
    let mut effects =
        Vec::from_iter(bars.iter().map(|it| if it.action == Action::Read { it.end - 2 } else { it.begin + 2 }));
    if let Servers::One(order) = servers {
        let mut time = 0;
        for place in order {
            time = bars[*place].begin.max(time) + 1;
            effects[*place] = time;
        }
    }
    let script = script(bars.iter().any(|it| it.action == Action::Append));
    let mut file = format!(
        "until = '{}ms'\nnodes = {{ client = {clients}, server = {count} }}\nnetwork = {{ latency = '1s' }}\n\
         [protocol]\nscript = '''\n{script}'''\n",
        last + STEP
    );
    let mut add = |time: u64, what: String| file += &format!("[[timeline]]\nat = '{time}ms'\n{what}\n");
    let deliver =
        |from: &str, to: &str, nth: usize| format!("deliver = {{ from = '{from}', to = '{to}', nth = {nth} }}");
    for (place, bar @ Bar { key, value, .. }) in bars.iter().enumerate() {
        let (client, server) = (format!("c{}", bar.client + 1), format!("s{}", bar.client % count + 1));
        let op = match bar.action {
            Action::Read => format!("get = {{ key = '{key}' }}"),
            Action::Write => format!("put = {{ key = '{key}', value = '{value}' }}"),
            Action::Append => format!("append = {{ key = '{key}', letter = '{value}' }}"),
        };
        let earlier = || bars[..place].iter().filter(|it| it.client == bar.client);
        add(bar.begin, format!("invoke = '{client}'\nop = {{ {op} }}"));
        add(effects[place], deliver(&client, &server, earlier().count()));
        add(bar.end, deliver(&server, &client, earlier().count()));
        let is_other_server = |other: &usize| bar.action == Action::Write && *other != bar.client % count;
        for other in (0..count).filter(is_other_server) {
            if let Some(read) = bars.iter().find(|it| it.client == other && it.value == *value) {
                let nth = earlier().filter(|it| it.action == Action::Write).count();
                add(read.end - 4, deliver(&server, &format!("s{}", other + 1), nth));
            }
        }
    }
    let mut play = Play::of(&file)?;
    play.run_to(Time::ZERO + Span::millis(last + 1));
    let history = play.session.history();
    for (place, bar) in bars.iter().enumerate() {
        let (.., answer) = history.get(place)?.answer.as_ref()?;
        if bar.action == Action::Read && answer["value"].as_str().unwrap_or("") != bar.value {
            return None;
        }
    }
    Some(play)
}

/// The diagram of one server, with only the requests: each takes effect where it arrives.
pub(super) fn in_order(bars: &[Bar], order: &[usize]) -> Option<Scene> {
    let mut scene = play(bars, Servers::One(order))?.scene(PictureKind::Diagram);
    let change = if bars.iter().any(|it| it.action == Action::Append) { "append" } else { "write" };
    scene.show.messages = Some(vec![change.into(), "read".into()]);
    Some(scene)
}

/// The diagram with only the clients' operations. It points at the clients of those at `look`.
pub(super) fn bars_only(play: &Play, bars: &[Bar], look: &[usize]) -> Scene {
    let mut scene = play.scene(PictureKind::Diagram);
    let clients = Vec::from_iter((0..=bars.iter().map(|it| it.client).max().unwrap_or(0)).map(|it| NodeId(it as u16)));
    scene.look =
        clients.iter().copied().filter(|node| look.iter().any(|it| bars[*it].client == node.index())).collect();
    (scene.show.nodes, scene.show.messages) = (Some(clients.into_iter().map(Into::into).collect()), Some(Vec::new()));
    scene
}

/// The definitions, by trying every order.
#[cfg(test)]
pub(super) mod by_definition {
    use super::{Action, Bar};

    /// Whether some order explains all reads, in which no operation comes after one that it `precedes`.
    pub fn has_order(bars: &[Bar], precedes: &dyn Fn(&Bar, &Bar) -> bool) -> bool {
        fn goes_on(done: &[&Bar], rest: &[&Bar], precedes: &dyn Fn(&Bar, &Bar) -> bool) -> bool {
            let fits = |next: &Bar| {
                let held =
                    done.iter().filter(|it| it.key == next.key).fold(String::new(), |held, it| match it.action {
                        Action::Read => held,
                        Action::Write => it.value.clone(),
                        Action::Append => held + &it.value,
                    });
                (next.action != Action::Read || next.value == held) && !rest.iter().any(|it| precedes(it, next))
            };
            let after =
                |at: usize| goes_on(&[done, &[rest[at]]].concat(), &[&rest[..at], &rest[at + 1..]].concat(), precedes);
            rest.is_empty() || (0..rest.len()).any(|at| fits(rest[at]) && after(at))
        }
        goes_on(&[], &Vec::from_iter(bars), precedes)
    }

    pub(crate) fn is_linearizable(bars: &[Bar]) -> bool {
        has_order(bars, &|first, second| first.end < second.begin)
    }

    /// Operations as client, action, key, value, beginning and end.
    pub fn bars(all: &[(usize, Action, char, &str, u64, u64)]) -> Vec<Bar> {
        all.iter()
            .map(|&(client, action, key, value, begin, end)| Bar {
                client,
                action,
                key,
                value: value.into(),
                begin,
                end,
            })
            .collect()
    }
}
