//! The parameters of a script's requests for which a hunt never sends a value twice. So it cannot find what goes wrong when a
//! client tries again, and its report must say so.

use crate::sweep;
use crate::sweep::storm::unused_values;
use netsplit_protocols::OpForm;
use netsplit_run::arguments::Arguments;
use netsplit_run::{Scenario, Tree, check};
use netsplit_text::{Bilingual, Localise, told};

/// The sentence names so many parameters.
const NAMED: usize = 4;

/// Some such parameters; at least one.
#[derive(Clone, Debug)]
pub struct NeverRepeated {
    /// Each with its request.
    parameters: Vec<(&'static OpForm, &'static str)>,
}

impl NeverRepeated {
    /// Those of a scenario, if it has any.
    pub fn of(scenario: &Scenario) -> Option<NeverRepeated> {
        unused_values(scenario)?;
        let about = check::protocol(scenario).ok()?;
        let arguments = Arguments::of(about, scenario);
        let mut parameters = Vec::new();
        for template in sweep::requests(about) {
            let Tree::Map(variant) = template else { continue };
            for op in about.ops {
                let Some(Tree::Map(fields)) = variant.get(op.name) else { continue };
                for field in op.fields {
                    let is_fresh = matches!(fields.get(field.name), Some(Tree::Text(gap)) if gap == "{n}");
                    // What a compare-and-set expects is an earlier value, as a rule.
                    let is_expected = field.name == "expect" && fields.contains_key("value");
                    if is_fresh && !is_expected && arguments.listed(op.name, field.name).is_none() {
                        parameters.push((op, field.name));
                    }
                }
            }
        }
        (!parameters.is_empty()).then_some(NeverRepeated { parameters })
    }

    /// Each parameter in its request, such as `pay(token)`.
    pub fn names(&self) -> Vec<String> {
        self.parameters.iter().map(|(op, name)| format!("{}({name})", op.name)).collect()
    }
}

impl Localise for NeverRepeated {
    fn localise(&self) -> Bilingual {
        let mut names = self.names();
        let more = if names.len() > NAMED { ", …" } else { "" };
        names.truncate(NAMED);
        let names = names.join(", ");
        let (op, first) = self.parameters[0];
        told!(
            "The hunt's requests repeated no value of {names}{more}. To try a client that sends one again, write `{first} in 1..3` in `on request {}`.",
            "搜索发出的请求从未重复 {names}{more} 的值。若要尝试客户端重发同一个值，请在 `on request {}` 中写 `{first} in 1..3`。",
            op.name
        )
    }
}
