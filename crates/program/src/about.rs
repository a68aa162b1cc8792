//! The description of the protocol. Requests and invariants depend on the workload.

use crate::request::forms;
use netsplit_common::shared::flood::BOUNDED;
use netsplit_common::{About, Invariant, Part, Role, Words, lines, words};
use netsplit_maelstrom::{Test, Workload};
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
        Part { name: NODE, prefix: "n", usual: 5, least: 1 },
        Part { name: CLIENT, prefix: "c", usual: 5, least: 1 },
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
    Part { name, prefix: name, usual: 1, least: 0 }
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

/// The description for a test that has these further invariants. There are a few dozen, and each is kept.
pub(crate) fn of(test: &Test, checked: &[&Invariant]) -> &'static About {
    type Known = BTreeMap<(Workload, Vec<&'static str>, Vec<&'static str>), &'static About>;
    static KNOWN: Mutex<Known> = Mutex::new(BTreeMap::new());
    let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    let names = checked.iter().map(|it| it.name).collect();
    known.entry((test.workload, test.properties(), names)).or_insert_with_key(|(workload, properties, _)| {
        // A node that fails its set-up stops.
        let judged = properties.iter().filter(|name| **name != "set-up");
        let judged =
            judged.map(|name| Invariant { name, statement: statement(name, *workload), source: "docs/workloads.md" });
        let judged = judged.chain(checked.iter().map(|it| Invariant { ..**it }));
        let invariants = [RUNNING].into_iter().chain(judged).chain([BOUNDED]).collect::<Vec<_>>().leak();
        Box::leak(Box::new(About { invariants, ops: forms(*workload), ..ABOUT }))
    })
}

fn statement(property: &str, workload: Workload) -> Words {
    match (property, workload) {
        ("well-formed", _) => {
            words("Every answer has the form that the workload asks for.", "每个响应都符合工作负载要求的格式。")
        }
        ("available", _) => words("The required share of operations succeeds.", "成功的操作达到要求的比例。"),
        (_, Workload::Echo) => words("Every echo comes back unchanged.", "每条回声都原样返回。"),
        (_, Workload::UniqueIds) => words("No identifier is given out twice.", "没有标识符被分配两次。"),
        (_, Workload::Broadcast | Workload::GSet | Workload::GCounter | Workload::PnCounter) => words(
            "After the recovery, every node has every acknowledged update, and nothing that nobody asked for.",
            "恢复期结束后，每个节点都有所有已确认的更新，且没有无人请求过的内容。",
        ),
        (_, Workload::LinKv) => words("Every key is linearizable.", "每个键都是线性一致的。"),
        (_, Workload::Kafka) => {
            words("Clients see each log in one order, without gaps.", "客户端按同一顺序完整地看到每个日志。")
        }
        (_, Workload::TxnRwRegister | Workload::TxnListAppend) => {
            words("Transactions show no anomaly that this model forbids.", "事务不出现该模型禁止的异常。")
        }
    }
}
