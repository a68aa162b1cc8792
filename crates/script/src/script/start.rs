//! The start of a script: a column for each `disk` variable, whose cells hold values as a script writes them.

use super::{Config, Script};
use crate::node::{Deployment, ScriptNode};
use crate::program::Term;
use crate::read::constant;
use crate::{Design, Disk, Value};
use netsplit_common::start::{Cell, Column, Form, Given, Nodes, Setup, Unfit, WrongCell};
use netsplit_common::{Bugs, Cast, words};
use netsplit_sim::{NodeId, Seat, told};
use std::sync::Arc;

pub(super) const SETUP: Setup<Script> = Setup { form, processes };

fn form(config: &Config, _cast: &Cast, _given: &Given) -> Form {
    let Ok((design, _)) = config.designs() else { return Form::default() };
    let mut columns: Vec<Column> = Vec::new();
    for (part, kind) in design.kinds.iter().enumerate() {
        for (place, name) in kind.disk.iter().enumerate().filter(|(_, name)| !name.is_empty()) {
            match columns.iter_mut().find(|column| column.name == *name) {
                Some(column) => column.parts.push(part),
                None => {
                    let is_short = !matches!(first(&design, place), Some(Term::List(_) | Term::Map(_)));
                    columns.push(Column {
                        is_short,
                        names_nodes: true,
                        ..Column::new(name, words(name, name), &[part])
                    });
                }
            }
        }
    }
    let help = words(
        "Write the `disk` variables as in a script: `3`, `true`, `n2`, `[1, 2]`, `{x: 1}`. An empty cell keeps the first value.",
        "按脚本的写法填写 `disk` 变量：`3`、`true`、`n2`、`[1, 2]`、`{x: 1}`。留空则保持初始值。",
    );
    Form { columns, help: Some(help), ..Form::default() }
}

fn processes(config: &Config, bugs: Bugs, cast: &Cast, given: &Given) -> Result<Nodes<Script>, Unfit> {
    let deployment = Arc::new(config.deployment(bugs, cast)?);
    let mut nodes = Vec::new();
    for node in (0..deployment.size()).map(NodeId) {
        nodes.push(Seat::<Script, ScriptNode>::with_disk(deployment.clone(), disk(&deployment, node, given)?));
    }
    Ok(nodes)
}

fn disk(deployment: &Deployment, node: NodeId, given: &Given) -> Result<Disk, WrongCell> {
    let names = deployment.kind_of(node).disk;
    let mut values = Vec::new();
    for (place, name) in names.iter().enumerate() {
        let cell = given.cell(node, name);
        values.push(if cell.is_empty() { None } else { Some(value(cell, first(&deployment.design, place), given)?) });
    }
    Ok(Disk::given(names, values))
}

/// The expression that gives a variable its first value.
fn first(design: &Design, place: usize) -> Option<&Term> {
    design.disk.first.get(place).map(|expr| &expr.term)
}

/// A value of another type than the first one would stop the node with a mistake, far from its cause.
fn value(cell: Cell, first: Option<&Term>, given: &Given) -> Result<Value, WrongCell> {
    let (text, value) = (cell.text, constant(cell.text, &|name| given.node(name)));
    let wanted = match (first, value) {
        (_, Some(value @ Value::None))
        | (Some(Term::Value(Value::Number(_))), Some(value @ (Value::Number(_) | Value::Node(_))))
        | (Some(Term::Value(Value::Bool(_))), Some(value @ Value::Bool(_)))
        | (Some(Term::List(_)), Some(value @ Value::List(_)))
        | (Some(Term::Map(_)), Some(value @ Value::Map(_))) => return Ok(value),
        (Some(Term::Value(Value::Number(_))), _) => told!("a whole number", "整数"),
        (Some(Term::Value(Value::Bool(_))), _) => told!("true or false", " true 或 false"),
        (Some(Term::List(_)), _) => told!("a list, such as [1, 2]", "列表，例如 [1, 2]"),
        (Some(Term::Map(_)), _) => {
            told!("a map or a set, such as {{x: 1}} or {{n1}}", "映射或集合，例如 {{x: 1}} 或 {{n1}}")
        }
        (_, Some(value)) => return Ok(value),
        (_, None) => told!("a value, such as 3, n2, \"a text\" or [1, 2]", "一个值，例如 3、n2、\"a text\" 或 [1, 2]"),
    };
    Err(cell.wrong(told!([wanted], "\"{text}\" does not fit: write {wanted}", "“{text}”不合适：请写{wanted}")))
}
