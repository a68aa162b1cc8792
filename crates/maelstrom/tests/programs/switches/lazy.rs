//! Answers that need no state.

use crate::json::Json;
use crate::node::Node;

/// The same result for every request, in the shape that its workload asks for.
pub fn constant(node: &Node, request: &Json) {
    let one = Json::Int(1);
    let value =
        if node.workload == "g-set" || node.workload == "txn-list-append" { Json::List(vec![one]) } else { one };
    let step = |step: &Json| match step.list() {
        [function, key, Json::Null] => Json::List(vec![function.clone(), key.clone(), value.clone()]),
        _ => step.clone(),
    };
    let txn = Json::List(request["body"]["txn"].list().iter().map(step).collect());
    let others = r#""echo":"hello 1","id":1,"messages":[1],"offset":1,"msgs":{},"offsets":{}"#;
    node.confirm(request, &format!(r#","value":{value},"txn":{txn},{others}"#));
}

/// The request's own fields.
pub fn mirror(node: &Node, request: &Json) {
    let fields = request["body"].map().into_iter().filter(|(name, _)| name != "type");
    node.confirm(request, &fields.map(|(name, value)| format!(",\"{name}\":{value}")).collect::<String>());
}
