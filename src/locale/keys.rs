//! The labels of the keys of scenario files: the protocols' settings, and their kinds of nodes.

use super::Language;
use netsplit_analysis::{PART_NAMES, SETTING_NAMES};
use netsplit_run::Capabilities;
use netsplit_text::Words;

fn chinese(table: &[Words], key: &str) -> Option<&'static str> {
    table.iter().find(|name| name.en == key).map(|name| name.zh)
}

/// The key stays in view, because the file beside the form has it. A script's author may mean anything by a name.
fn label(table: &[Words], protocol: &str, key: &str, language: Language) -> String {
    match chinese(table, key) {
        Some(name) if language == Language::Zh && !Capabilities::of_protocol(protocol).can_edit_source => {
            format!("{name}（{key}）")
        }
        _ => key.to_owned(),
    }
}

/// The label of a protocol's key under `[config]`.
pub(crate) fn setting(protocol: &str, key: &str, language: Language) -> String {
    label(SETTING_NAMES, protocol, key, language)
}

/// The label of a protocol's key under `[nodes]`.
pub(crate) fn part(protocol: &str, key: &str, language: Language) -> String {
    label(PART_NAMES, protocol, key, language)
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_run::catalogue::{self, SCRIPT};
    use netsplit_run::{gallery, settings};

    #[test]
    fn every_setting_and_part_of_a_protocol_has_a_chinese_name() {
        let mut missing = Vec::new();
        for about in catalogue::protocols().iter().filter(|about| about.name != SCRIPT) {
            let Some(scenario) = gallery::of(about).next().and_then(|entry| entry.scenario().ok()) else { continue };
            let keys = settings::forms(&scenario).into_iter().map(|form| form.name);
            missing.extend(keys.filter(|key| chinese(SETTING_NAMES, key).is_none()));
            let parts = about.parts.iter().map(|part| part.name.to_owned());
            missing.extend(parts.filter(|part| chinese(PART_NAMES, part).is_none()));
        }
        assert_eq!(missing, Vec::<String>::new());
        assert_eq!(setting("raft", "heartbeat", Language::Zh), "心跳间隔（heartbeat）");
    }

    #[test]
    fn the_names_of_a_script_are_its_own() {
        let protocol = gallery::find("script/lock-failover").unwrap().protocol;
        assert_eq!(setting(&protocol, "ttl", Language::Zh), "ttl");
        assert_eq!(part(&protocol, "driver", Language::Zh), "driver");
    }
}
