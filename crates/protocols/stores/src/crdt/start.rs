//! What questions about CRDTs vary: the type.

use super::{Config, Crdt, Type};
use netsplit_common::start::{Form, Given, Setup, Varied};
use netsplit_common::{Cast, Entry, words};
use netsplit_sim::told;

pub(super) const SETUP: Setup<Crdt> =
    Setup { form, processes: |config, bugs, cast, _| Ok(Crdt::processes(config, bugs, cast)?) };

fn form(config: &Config, _cast: &Cast, _given: &Given) -> Form {
    let written = |types: &[Type]| types.iter().map(|kind| name(*kind)).collect();
    let choices = vec![
        (written(&[Type::GCounter]), told!("G-counter", "G 计数器")),
        (written(&[Type::PnCounter]), told!("PN-counter", "PN 计数器")),
        (written(&[Type::OrSet]), told!("OR-set", "OR 集合")),
        (written(&[Type::LwwRegister]), told!("LWW register", "LWW 寄存器")),
        (written(&Config::default().types), told!("all four", "全部四种")),
    ];
    let (word, meaning) = (words("Type", "类型"), words("the data type of the replicas", "副本的数据类型"));
    Form {
        varied: vec![Varied { name: "types", word, meaning, choices, current: written(&config.types) }],
        ..Form::default()
    }
}

/// As a scenario names it.
fn name(kind: Type) -> &'static str {
    match kind {
        Type::GCounter => "g-counter",
        Type::PnCounter => "pn-counter",
        Type::OrSet => "or-set",
        Type::LwwRegister => "lww-register",
    }
}
