//! The catalogue description of a script. The rest of Netsplit needs descriptions as `'static` data, so each distinct
//! script text keeps one until the program ends: a few kilobytes for each version that the user tries.

use super::judge::NO_MISTAKES;
use crate::design::CLIENT;
use crate::intern::translated;
use crate::parameter::{Container, NodeParameter};
use crate::{Design, NODE, lasting};
use netsplit_common::about::{
    About, Bug, Field, FieldKind, Invariant, Line, Measure, OpForm, Part, Role, Words, words,
};
use netsplit_common::shared::answers::EVERY_REQUEST;
use netsplit_common::shared::flood::BOUNDED;
use netsplit_common::shared::kv;
use netsplit_sim::Span;
use std::collections::BTreeMap;
use std::sync::Mutex;

/// Scripts in general, described.
pub const ABOUT: About = About {
    name: "script",
    title: words("Your own protocol", "自己的协议"),
    summary: words(
        "Write what nodes do, in a few lines that read like pseudo-code, and see it run and break.",
        "用几行类似伪代码的文字写出节点的行为，看它运行，也看它出错。",
    ),
    source: "You",
    parts: &[Part { name: "node", prefix: "n", usual: 5, least: 1, is_client: false }],
    roles: &[ROLE],
    invariants: &[NO_MISTAKE, BOUNDED],
    bugs: &[],
    lines: &[],
    ops: kv::OPS,
    measures: &[],
    settles: Span::secs(2),
    scenarios: super::starts::SCENARIOS,
    best_scenarios: &[
        "cache-order",
        "outbox",
        "late-cancel",
        "clock-steps-back",
        "retry-jitter",
        "consumer-rebalance",
        "producer-retries",
        "lock-failover",
    ],
    ..About::PLAIN
};

const ROLE: Role = Role { name: NODE, word: words("node", "节点"), letter: "N" };
const NO_MISTAKE: Invariant = Invariant {
    name: NO_MISTAKES,
    statement: words("The script makes no mistake while it runs.", "脚本运行时没有错误。"),
    source: "docs/protocols/script.md",
};
/// What is asked of a script that does not say `promise answers`.
const UNLESS_CRASHED: Invariant = Invariant {
    statement: words(
        "Every request is answered once everything has worked for long enough, unless two or more nodes, and half of all, have crashed.",
        "只要一切正常运行了足够长的时间，每个请求都会得到响应，除非至少两个且至少一半的节点崩溃过。",
    ),
    ..EVERY_REQUEST
};

static KNOWN: Mutex<BTreeMap<(String, String), &'static About>> = Mutex::new(BTreeMap::new());

/// What a script says about itself, with the invariants of its exam.
pub fn of(design: &Design, exam: Option<&Design>) -> &'static About {
    let texts = (design.text.clone(), exam.map_or(String::new(), |exam| exam.text.clone()));
    let mut known = KNOWN.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
    known.entry(texts).or_insert_with(|| Box::leak(Box::new(described(design, exam))))
}

fn described(design: &Design, exam: Option<&Design>) -> About {
    let own = design.invariants.iter().chain(exam.iter().flat_map(|exam| &exam.invariants));
    let answers = exam.is_some() || design.answers_within.is_some() && !design.requests.is_empty();
    let every_request = if exam.is_some() || design.states_answers { EVERY_REQUEST } else { UNLESS_CRASHED };
    let usual = [Some(NO_MISTAKE), Some(BOUNDED), answers.then_some(every_request)];
    let invariants = usual.into_iter().flatten().chain(own.map(|invariant| Invariant {
        name: invariant.name,
        statement: translated(&invariant.statement),
        source: "docs/protocols/script.md",
    }));
    let role = |name: &&'static str| Role {
        name,
        word: same(name),
        letter: lasting(&name.chars().take(1).flat_map(char::to_uppercase).collect::<String>()),
    };
    let line = |line: &crate::program::Line| Line {
        block: same(&line.block),
        text: same(&line.text),
        say: Words { en: lasting(&line.says.en), zh: lasting(&line.says.zh) },
        weight: weight(line),
    };
    let measure = |name| Measure { name, word: words(name, name), unit: words("", "") };
    let kinds = design.kinds.iter().map(|kind| if kind.name == NODE { ROLE } else { role(&kind.name) });
    let asked_for = exam.iter().flat_map(|exam| &exam.compared_roles).filter(|name| !design.roles.contains(name));
    let roles = design.roles.iter().chain(asked_for).filter(|name| design.kinds().all(|kind| kind != **name));
    let parts = design.kinds.iter().map(|it| Part {
        name: it.name,
        prefix: it.prefix,
        usual: it.usual,
        least: it.usual.min(1),
        is_client: it.name == CLIENT,
    });
    // Clients know a request by the exam's names, even while the script has no handler for it.
    let declared = exam.iter().flat_map(|exam| &exam.exam_requests).map(|it| (it.name, it.fields));
    let all: Vec<_> = declared.chain(design.requests.iter().map(|it| (it.name, it.fields))).collect();
    let requests = all.iter().enumerate().filter(|(at, it)| all[..*at].iter().all(|earlier| earlier.0 != it.0));
    let deadlines =
        design.eventually.iter().chain(exam.iter().flat_map(|exam| &exam.eventually)).map(|(_, within)| *within);
    let deadline = deadlines.chain(design.answers_within).max().unwrap_or_default();
    About {
        parts: lasting_slice(parts),
        bugs: lasting_slice(design.bugs.iter().map(|bug| Bug {
            name: bug.name,
            rule: None,
            what: bug.what,
            breaks: bug.breaks,
        })),
        settles: ABOUT.settles.max(deadline.scale(2, 1)),
        roles: lasting_slice(kinds.chain(roles.map(role))),
        invariants: lasting_slice(invariants),
        lines: lasting_slice(design.lines.iter().map(line)),
        ops: lasting_slice(requests.map(|(_, (name, fields))| op(name, fields, design, exam))),
        measures: lasting_slice(design.measured.iter().copied().map(measure)),
        scenarios: &[],
        best_scenarios: &[],
        ..ABOUT
    }
}

/// What changes a role matters most, and then what came from outside.
fn weight(line: &crate::program::Line) -> u8 {
    match (line.says.en.is_empty(), line.text.starts_with("on ")) {
        (true, _) => 0,
        (false, true) => 2,
        (false, false) => 7,
    }
}

/// A request as a form. Those of stores are the usual ones; others take nodes, numbers or texts.
fn op(name: &'static str, fields: &'static [&'static str], design: &Design, exam: Option<&Design>) -> OpForm {
    // What an exercise sends must not depend on the solution.
    let field = |field: &&'static str| match (design.node_parameter(name, field), exam) {
        (Some(parameter), None) => node_field(parameter, design),
        _ => Field { name: field, sample: "1", kind: FieldKind::Number },
    };
    let usual = |form: &OpForm| OpForm { name: form.name, word: form.word, fields: form.fields, cluster: form.cluster };
    kv::OPS.iter().find(|form| form.name == name).map_or_else(
        || OpForm {
            name,
            word: same(&name.replace('_', " ")),
            fields: lasting_slice(fields.iter().map(field)),
            cluster: false,
        },
        usual,
    )
}

fn node_field(parameter: &NodeParameter, design: &Design) -> Field {
    let first = (0..design.kinds.len()).find(|kind| parameter.takes(*kind)).unwrap_or(0);
    let prefix = design.kinds[first].prefix;
    let (sample, kind) = match parameter.container {
        Container::One => (format!("{prefix}1"), FieldKind::Node),
        _ if design.kinds[first].usual < 2 => (format!("{prefix}1"), FieldKind::Nodes),
        _ => (format!("{prefix}1 {prefix}2"), FieldKind::Nodes),
    };
    Field { name: parameter.name, sample: lasting(&sample), kind }
}

/// Words of the script's author, the same in every language.
fn same(text: &str) -> Words {
    let text = lasting(text);
    words(text, text)
}

fn lasting_slice<T>(items: impl Iterator<Item = T>) -> &'static [T] {
    Box::leak(items.collect::<Vec<_>>().into_boxed_slice())
}
