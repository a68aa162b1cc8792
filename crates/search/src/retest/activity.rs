//! The things that nodes get done, and that a fix must keep. `idleness.rs` looks for them.

use netsplit_text::{Bilingual, Localise, told};

/// Something that the nodes get done.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Activity {
    /// A request of this name succeeds.
    Serves(String),
    /// A variable that the checks read changes after a node's start.
    Changes(String),
    /// It is a number that grows.
    Rises(String),
    /// It is one that shrinks.
    Falls(String),
    /// It becomes true, or false, or a text that the checks name.
    Becomes(String, String),
    /// It has such a value after a node's start.
    StartsAs(String, String),
    /// A node sends another a message.
    Sends,
    /// It sends one of this type, which the checks name.
    SendsMessage(&'static str),
    /// The variable changes at several nodes.
    Spreads(String),
    /// A node sends a message when this timer expires.
    SendsAtTimeout(&'static str),
    /// An `assert` runs in this handler.
    Asserts(String),
}

/// A clause that says that it is lost.
impl Localise for Activity {
    fn localise(&self) -> Bilingual {
        match self {
            Activity::Serves(request) => told!("no `{request}` succeeds", "没有任何 `{request}` 成功"),
            Activity::Changes(name) => told!("`{name}` never changes", "`{name}` 从不改变"),
            Activity::Rises(name) => told!("`{name}` never rises", "`{name}` 从不增大"),
            Activity::Falls(name) => told!("`{name}` never falls", "`{name}` 从不减小"),
            Activity::Becomes(name, value) => told!("`{name}` never becomes {value}", "`{name}` 从不变为 {value}"),
            Activity::StartsAs(name, value) => {
                told!("no node starts with `{name}` = {value}", "没有节点以 `{name}` = {value} 启动")
            }
            Activity::Sends => told!("the nodes send each other nothing", "节点之间不发送任何消息"),
            Activity::SendsMessage(tag) => told!("no `{tag}` is sent", "从不发送 `{tag}`"),
            Activity::Spreads(name) => told!("`{name}` changes at one node only", "`{name}` 只在一个节点上改变"),
            Activity::SendsAtTimeout(timer) => {
                told!("the timer `{timer}` never sends anything", "定时器 `{timer}` 从不发送任何消息")
            }
            Activity::Asserts(handler) => {
                told!("no `assert` runs in `{handler}`", "`{handler}` 中的 `assert` 从不执行")
            }
        }
    }
}
