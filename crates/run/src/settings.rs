//! The settings that a protocol has, for forms: their names, defaults and choices.

use crate::model::Scenario;
use crate::script::design;
use crate::tree::Tree;
use netsplit_protocols::catalogue::{all, usual_settings};
use netsplit_protocols::script::Setting;
use netsplit_protocols::{Words, words};

/// One setting of a protocol.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SettingForm {
    /// Its key under `[config]`.
    pub name: String,
    /// What it means; empty unless a script says so.
    pub meaning: Words,
    /// Its default; nothing if it is off or derived from others by default.
    pub default: Option<Tree>,
    /// All values that it can have; empty if they are not a few.
    pub choices: Vec<Tree>,
}

/// The settings of a scenario's protocol: those that its script declares, or else those of its compiled code.
pub fn forms(scenario: &Scenario) -> Vec<SettingForm> {
    if let Some(design) = design(scenario) {
        return design.settings.iter().map(declared).collect();
    }
    if scenario.protocol == crate::catalogue::SCRIPT {
        return Vec::new();
    }
    let compiled = |(name, default): (String, serde_json::Value)| {
        let default = Tree::try_from(default).ok();
        let choices = truths(default.as_ref()).unwrap_or_else(|| variants(&scenario.protocol, &name));
        SettingForm { name, meaning: words("", ""), default, choices }
    };
    usual_settings(&scenario.protocol).into_iter().flatten().map(compiled).collect()
}

fn declared(setting: &Setting) -> SettingForm {
    let tree = |text: String| text.parse().map(Tree::Int).or(text.parse().map(Tree::Bool)).unwrap_or(Tree::Text(text));
    let default = Some(tree(setting.written()));
    let listed = || setting.choices.iter().map(|choice| Tree::Text(choice.to_string())).collect();
    let choices = truths(default.as_ref()).unwrap_or_else(listed);
    SettingForm { name: setting.name.to_owned(), meaning: setting.meaning, default, choices }
}

fn truths(default: Option<&Tree>) -> Option<Vec<Tree>> {
    matches!(default, Some(Tree::Bool(_))).then(|| vec![Tree::Bool(true), Tree::Bool(false)])
}

/// The variants of a setting that is an enum of plain names. Its reader lists them when it refuses another name.
fn variants(protocol: &str, setting: &str) -> Vec<Tree> {
    let Some(protocol) = all().find(|one| one.about.name == protocol) else { return Vec::new() };
    let refusal = |text: &str| (protocol.refuses)(serde_json::json!({ setting: text })).map(|error| error.to_string());
    let listed = refusal("?").unwrap_or_default();
    let names = listed.strip_prefix("unknown variant `?`").unwrap_or_default().split('`').skip(1).step_by(2);
    names
        .map(|name| refusal(name).is_none().then(|| Tree::Text(name.to_owned())))
        .collect::<Option<_>>()
        .unwrap_or_default()
}
