//! The description of the protocol. Requests and invariants depend on the workload.

use crate::config::Config;
use crate::own_invariant::{OwnInvariant, When};
use crate::own_request::RequestForm;
use crate::request::forms;
use netsplit_common::shared::flood::BOUNDED;
use netsplit_common::{About, Impossible, Invariant, OpForm, Part, Role, Words, lines, words};
use netsplit_maelstrom::{MOST_NODES, Test, Workload};
use netsplit_sim::{Bilingual, told};
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

/// The protocol's name.
pub const PROGRAM: &str = "program";
/// The part and the role of the nodes that run the program.
pub const NODE: &str = "node";
/// The part and the role of the clients.
pub const CLIENT: &str = "client";
pub(crate) const SERVICE: &str = "service";
pub(crate) const STOPPED: &str = "stopped";
/// The invariant that a node violates when its program stops.
pub const KEEPS_RUNNING: &str = "keeps-running";

/// Programs in general. Its parts are the nodes, the clients, and each service.
pub const ABOUT: About = About {
    name: PROGRAM,
    title: words("Your own program", "自己的程序"),
    summary: words(
        "A program that speaks Maelstrom's protocol runs as WebAssembly on every node.",
        "一个遵循 Maelstrom 协议的程序以 WebAssembly 形式运行在每个节点上。",
    ),
    source: "You",
    parts: &[
        Part { name: NODE, prefix: "n", usual: 5, least: 1, is_client: false },
        Part { name: CLIENT, prefix: "c", usual: 5, least: 1, is_client: true },
        service("lin-kv"),
        service("seq-kv"),
        service("lww-kv"),
        service("lin-tso"),
    ],
    roles: &[
        Role { name: NODE, word: words("node", "节点"), letter: "N" },
        Role { name: CLIENT, word: words("client", "客户端"), letter: "C" },
        Role { name: SERVICE, word: words("service", "服务"), letter: "S" },
        Role { name: STOPPED, word: words("stopped", "已停止"), letter: "X" },
    ],
    invariants: &[RUNNING],
    lines: LINES,
    page: PAGE,
    ..About::PLAIN
};

const PAGE: &str = "# Your own program

Every node runs your program. It reads messages from its standard input and writes messages to its standard output, one \
JSON object on each line. Its clock, its random numbers and its files are simulated, so the same seed gives the same run.

Clients make requests until the time limit. Then the nodes get time to recover, clients read again what was \
written, and the history is judged. After a fault during the recovery, the final reads of a set, a counter or a log do not count.

Partitions and loss affect only messages between nodes. A crash leaves a node its files, and it gets `init` again.
";

const fn service(name: &'static str) -> Part {
    Part { name, prefix: name, usual: 1, least: 0, is_client: false }
}

const RUNNING: Invariant = Invariant {
    name: KEEPS_RUNNING,
    statement: words(
        "Every node answers its set-up, keeps running, and writes only messages to its standard output.",
        "每个节点都响应初始化请求、持续运行，且标准输出中只有消息。",
    ),
    source: "docs/your-own-program.md",
};

/// Whether a line of a trace says that the program wrote to its standard error.
pub fn line_prints(line: u16) -> bool {
    line == u16::from(Line::Print)
}

lines! {
    /// What is done around the program.
    pub enum Line, LINES;
    "A node" | "节点" {
        Start 2: "On start: run the program, and give it init, and its topology if the workload has one." | "启动时：运行程序，向它发送 init；若工作负载有拓扑，再发送 topology。"
            => "{node} starts its program" | "{node} 启动了程序";
        Read 0: "On a message: write it to the program's standard input." | "收到消息时：把它写入程序的标准输入。";
        Wake 0: "When the program's sleep is over: wake it." | "程序休眠结束时：唤醒它。";
        Send 0: "Send each line of its standard output as a message." | "把其标准输出的每一行作为消息发出。";
        Print 0: "Show what it prints to standard error." | "显示它写到标准错误的内容。";
        Stop 3: "If it exits, panics, hangs, or writes something that is no message: stop the node." | "若它退出、panic、卡住或输出了不是消息的内容：停止该节点。"
            => "{node} stops" | "{node} 已停止";
    }
    "A client" | "客户端" {
        Ask 0: "Send the request to the client's node, once." | "把请求发给该客户端的节点，只发一次。";
        Answered 0: "Record the answer." | "记录响应。";
        GiveUp 1: "Without an answer in time, the outcome is unknown." | "若未及时收到响应，结果即为未知。"
            => "{node} gets no answer in time" | "{node} 未能及时收到响应";
    }
    "A service" | "服务" {
        Serve 0: "Answer each request at once." | "立即响应每个请求。";
    }
}

/// The description for a test that has these further invariants of ours, and the user's invariants and requests. Each is kept.
pub(crate) fn of(test: &Test, checked: &[&Invariant], config: &Config) -> Result<&'static About, Impossible> {
    type Key = (Option<Workload>, Vec<&'static str>, [Vec<String>; 4]);
    static KNOWN: Mutex<BTreeMap<Key, &'static About>> = Mutex::new(BTreeMap::new());
    let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    let names: Vec<_> = test.properties().into_iter().chain(checked.iter().map(|it| it.name)).collect();
    let own = [&config.invariants, &config.eventually, &config.sometimes, &config.requests].map(Vec::clone);
    let key = (test.workload, names, own);
    if let Some(about) = known.get(&key) {
        return Ok(about);
    }
    let mut invariants = vec![RUNNING];
    // A node that fails its set-up stops.
    for name in test.properties().into_iter().filter(|name| *name != "set-up") {
        invariants.push(Invariant { name, statement: statement(name, test.workload), source: "docs/workloads.md" });
    }
    invariants.extend(checked.iter().map(|it| Invariant { ..**it }).chain([BOUNDED]));
    let taken = [&key.1[..], &[RUNNING.name, BOUNDED.name]].concat();
    invariants.extend(own_invariants(config, taken)?);
    let ops = requests(test, &config.requests).map_err(|why| Impossible::told("requests", why))?;
    let about = Box::leak(Box::new(About { invariants: invariants.leak(), ops: ops.leak(), ..ABOUT }));
    known.insert(key, about);
    Ok(about)
}

/// The statement of each is its condition. No run can violate a `sometimes`, so those are left out.
fn own_invariants(config: &Config, mut taken: Vec<&str>) -> Result<Vec<Invariant>, Impossible> {
    let mut all = Vec::new();
    // The settings do not have the number of nodes.
    for OwnInvariant { when, name, text, .. } in OwnInvariant::all(config, MOST_NODES)? {
        if taken.contains(&name) {
            let why = told!("the test has an invariant {name} already", "该测试已经有不变式 {name}");
            return Err(Impossible::told(when.setting(), why));
        }
        taken.push(name);
        let statement = match when {
            When::Always => words(text, text),
            When::Eventually => words(format!("In the end: {text}").leak(), format!("最终：{text}").leak()),
            When::Sometimes => continue,
        };
        all.push(Invariant { name, statement, source: ABOUT.source });
    }
    Ok(all)
}

/// Those of the workload, and then the user's.
fn requests(test: &Test, entries: &[String]) -> Result<Vec<OpForm>, Bilingual> {
    let mut all: Vec<_> = test.workload.into_iter().flat_map(forms).map(|it| OpForm { ..*it }).collect();
    for entry in entries {
        let form = RequestForm::read(entry)?;
        let name = &form.name;
        let is_sent =
            test.set_up().iter().any(|op| op.name() == name) || test.workload == Some(Workload::GSet) && name == "add";
        if is_sent || all.iter().any(|it| it.name == name) {
            return Err(told!("the test has a request {name} already", "该测试已经有请求 {name}"));
        }
        all.push(form.leak());
    }
    Ok(all)
}

fn statement(property: &str, workload: Option<Workload>) -> Words {
    match (property, workload) {
        ("well-formed", _) => {
            words("Every answer has the form that the workload asks for.", "每个响应都符合工作负载要求的格式。")
        }
        ("available", _) => words("The required share of operations succeeds.", "成功的操作达到要求的比例。"),
        (_, None | Some(Workload::Echo)) => words("Every echo comes back unchanged.", "每条回声都原样返回。"),
        (_, Some(Workload::UniqueIds)) => words("No identifier is given out twice.", "没有标识符被分配两次。"),
        (_, Some(Workload::Broadcast | Workload::GSet | Workload::GCounter | Workload::PnCounter)) => words(
            "After the recovery, every node has every acknowledged update, and nothing that nobody asked for.",
            "恢复期结束后，每个节点都有所有已确认的更新，且没有无人请求过的内容。",
        ),
        (_, Some(Workload::LinKv)) => words("Every key is linearizable.", "每个键都是线性一致的。"),
        (_, Some(Workload::Kafka)) => {
            words("Clients see each log in one order, without gaps.", "客户端按同一顺序完整地看到每个日志。")
        }
        (_, Some(Workload::TxnRwRegister | Workload::TxnListAppend)) => {
            words("Transactions show no anomaly that this model forbids.", "事务不出现该模型禁止的异常。")
        }
    }
}
