//! The options of a test as people type them. They are those of `netsplit test`, and the browser remembers them.

use crate::app::browser;
use netsplit_run::program::maelstrom::{Consistency, Test, Topology, Workload, workload_name};
use netsplit_run::program::{Additions, Nemesis, Options};
use netsplit_text::{Bilingual, Localise, Words, told, words};

const KEY: &str = "program-options";

/// An option.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Field {
    Workload,
    Nodes,
    Clients,
    TimeLimit,
    Rate,
    Latency,
    Faults,
    Topology,
    Consistency,
    Invariants,
    Eventually,
    Sometimes,
    Requests,
}

impl Field {
    /// Those with one value, in the order of the form.
    pub const SINGLE: [Field; 9] = [
        Field::Workload,
        Field::Faults,
        Field::Nodes,
        Field::Clients,
        Field::TimeLimit,
        Field::Rate,
        Field::Latency,
        Field::Topology,
        Field::Consistency,
    ];

    /// Those with an entry on each line, and an example of each: the person's own conditions and requests.
    pub const OWN: [(Field, &'static str); 4] = [
        (Field::Requests, "put(value in 1..100)"),
        (Field::Invariants, "no-debt=all nodes.balance >= 0"),
        (Field::Eventually, "agree=no pair with a.max != b.max"),
        (Field::Sometimes, "raised=some node.max > 0"),
    ];

    /// The flag of `netsplit test`, the value to begin with, and the label.
    fn about(self) -> (&'static str, &'static str, Words) {
        match self {
            Field::Workload => ("workload", Workload::Broadcast.name(), words("Workload", "工作负载")),
            Field::Nodes => ("node-count", "5", words("Nodes", "节点数")),
            Field::Clients => ("concurrency", "1", words("Clients for each node", "每个节点的客户端数")),
            Field::TimeLimit => ("time-limit", "20", words("Seconds of requests", "发送请求的秒数")),
            Field::Rate => ("rate", "10", words("Requests per second", "每秒请求数")),
            Field::Latency => ("latency", "100", words("Latency in ms", "延迟（毫秒）")),
            Field::Faults => ("nemesis", "", words("Faults", "故障")),
            Field::Topology => ("topology", Topology::Grid.name(), words("Topology", "拓扑")),
            Field::Consistency => {
                ("consistency-models", Consistency::StrictSerializable.name(), words("Consistency model", "一致性模型"))
            }
            Field::Invariants => {
                ("invariant", "", words("Invariants: true after every event", "不变式：每个事件之后都成立"))
            }
            Field::Eventually => {
                ("eventually", "", words("Eventually: true after the recovery", "最终（eventually）：恢复期结束时成立"))
            }
            Field::Sometimes => {
                ("sometimes", "", words("Sometimes: a search must see it true", "有时（sometimes）：搜索须见到它成立"))
            }
            Field::Requests => ("request", "", words("Requests", "请求")),
        }
    }
    /// Its flag in `netsplit test`, without the dashes.
    pub fn flag(self) -> &'static str {
        self.about().0
    }
    /// What it is called.
    pub fn label(self) -> Words {
        self.about().2
    }
    /// The values to choose from; none for a number or a text.
    pub fn choices(self) -> Vec<&'static str> {
        match self {
            Field::Workload => Workload::ALL.iter().map(|it| it.name()).chain([workload_name(None)]).collect(),
            Field::Faults => [""].into_iter().chain(Nemesis::ALL.iter().map(|it| it.name())).collect(),
            Field::Topology => Topology::ALL.iter().map(|it| it.name()).collect(),
            Field::Consistency => Consistency::ALL.iter().map(|it| it.name()).collect(),
            Field::Nodes | Field::Clients | Field::TimeLimit | Field::Rate | Field::Latency => Vec::new(),
            Field::Invariants | Field::Eventually | Field::Sometimes | Field::Requests => Vec::new(),
        }
    }
}

/// The text of each field.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Form([String; Field::SINGLE.len() + Field::OWN.len()]);

impl Default for Form {
    fn default() -> Form {
        let mut form = Form(Default::default());
        Field::SINGLE.into_iter().for_each(|field| form.0[field as usize] = field.about().1.to_owned());
        form
    }
}

impl Form {
    /// As the person left it.
    pub fn recalled() -> Form {
        Form::from_stored(&browser::recall(KEY).unwrap_or_default())
    }
    /// Earlier releases have stored fewer fields.
    fn from_stored(stored: &str) -> Form {
        let mut form = Form::default();
        for (field, text) in form.0.iter_mut().zip(serde_json::from_str::<Vec<String>>(stored).unwrap_or_default()) {
            *field = text;
        }
        form
    }
    /// Keeps it for later visits.
    pub fn remember(&self) {
        browser::remember(KEY, &serde_json::to_string(&self.0).unwrap_or_default());
    }

    /// The text of a field.
    pub fn get(&self, field: Field) -> &str {
        &self.0[field as usize]
    }
    /// Changes a field.
    pub fn set(&mut self, field: Field, text: String) {
        self.0[field as usize] = text;
    }
    /// Whether a field matters for the chosen workload.
    pub fn shows(&self, field: Field) -> bool {
        match field {
            Field::Topology => self.workload() == Some(Workload::Broadcast),
            Field::Consistency => matches!(self.workload(), Some(Workload::TxnRwRegister | Workload::TxnListAppend)),
            _ => true,
        }
    }

    fn workload(&self) -> Option<Workload> {
        let name = self.get(Field::Workload);
        (name != workload_name(None)).then(|| Workload::named(name).unwrap_or(Workload::Broadcast))
    }

    /// The person's own conditions and requests. The start of the run says what is wrong with them.
    pub fn additions(&self) -> Additions {
        let lines =
            |field| self.get(field).lines().map(str::trim).filter(|it| !it.is_empty()).map(str::to_owned).collect();
        Additions {
            invariants: lines(Field::Invariants),
            eventually: lines(Field::Eventually),
            sometimes: lines(Field::Sometimes),
            requests: lines(Field::Requests),
        }
    }

    fn number(&self, field: Field, least: u16) -> Result<u32, Bilingual> {
        let number = self.get(field).trim().parse::<u16>().ok().filter(|number| *number >= least);
        let (label, most) = (field.label().localise(), u16::MAX);
        number.map(u32::from).ok_or_else(|| {
            told!(
                [label],
                "{label}: enter a whole number from {least} to {most}.",
                "{label}：请输入 {least} 到 {most} 之间的整数。"
            )
        })
    }

    /// The options, or what is wrong with the first field that has a mistake.
    pub fn options(&self) -> Result<Options, Bilingual> {
        let mut test = Test::new(self.workload().unwrap_or(Workload::Echo));
        test.workload = self.workload();
        test.nodes = self.number(Field::Nodes, 1)?;
        test.concurrency = test.nodes * self.number(Field::Clients, 1)?;
        test.time_limit = u64::from(self.number(Field::TimeLimit, 1)?) * 1_000_000;
        test.period = Some(1_000_000 / u64::from(self.number(Field::Rate, 1)?));
        test.latency = u64::from(self.number(Field::Latency, 0)?) * 1_000;
        let chosen = |field| if self.shows(field) { self.get(field) } else { "" };
        test.topology = Topology::named(chosen(Field::Topology)).unwrap_or(test.topology);
        test.consistency = Consistency::named(chosen(Field::Consistency)).unwrap_or(test.consistency);
        test.check()?;
        let mut options = Options::new(test);
        options.nemesis = Nemesis::named(self.get(Field::Faults)).into_iter().collect();
        Ok(options)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_form_gives_options_and_names_a_field_with_a_mistake() {
        let mut form = Form::default();
        form.set(Field::Clients, " 2 ".to_owned());
        let test = form.options().expect("the values to begin with are right").test;
        assert_eq!((test.nodes, test.concurrency, test.period), (5, 10, Some(100_000)));
        for rubbish in ["", "0", "-1", "1.5", "99999999999"] {
            form.set(Field::Rate, rubbish.to_owned());
            assert!(form.options().is_err_and(|reason| reason.en.starts_with("Requests per second:")), "{rubbish}");
        }
    }

    #[test]
    fn a_stored_form_of_an_earlier_release_keeps_its_values() {
        let form = Form::from_stored(r#"["g-set","3","1","20","10","100","kill","grid","serializable"]"#);
        assert_eq!((form.get(Field::Nodes), form.get(Field::Faults)), ("3", "kill"));
        assert!(form.additions().is_empty());
        assert!(Form::from_stored("rubbish") == Form::default());
    }
}
