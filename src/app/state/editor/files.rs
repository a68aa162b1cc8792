//! Scripts as files: their text, their name, and how they differ from scenario files.

/// A file's text with the line ends that a text field has. Nothing for a binary file.
pub(crate) fn editable(text: &str) -> Option<String> {
    (!text.contains('\0')).then(|| with_line_feeds(text))
}

/// The text as a text field returns it: every line ends in a line feed.
pub(crate) fn with_line_feeds(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}

/// Whether a text is meant as a scenario file, with mistakes or without: it has a line that names its protocol.
/// A lab counts as one.
pub(crate) fn is_scenario_file(text: &str) -> bool {
    let names_protocol = |line: &str| {
        let value = line.strip_prefix("protocol").and_then(|rest| rest.trim_start().strip_prefix('='));
        ["[protocol]", "[[level]]"].iter().any(|it| line.trim().starts_with(it))
            || value.is_some_and(|it| it.trim_start().starts_with(['"', '\'', '{']))
    };
    text.lines().nth(1).is_some() && text.lines().any(names_protocol)
}

/// The name under which the script of a scenario is saved.
pub(crate) fn name(scenario: &str) -> String {
    let last = scenario.rsplit('/').next().filter(|last| !last.is_empty());
    format!("{}.script", last.unwrap_or("protocol"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_of_other_systems_open_and_binary_ones_do_not() {
        assert_eq!(editable("// 票\r\na\rb").as_deref(), Some("// 票\na\nb"));
        assert_eq!(editable("PK\x03\x04\0\0"), None);
    }

    #[test]
    fn scenario_files_are_told_from_scripts() {
        assert!(is_scenario_file("title = 'x'\n  [protocol]\nscript = '''"));
        assert!(is_scenario_file("protocol=\"any\"\r\nseed = "));
        assert!(!is_scenario_file("memory protocol = \"a\"\non start {\n    protocol = \"b\"\n}"));
        assert!(!is_scenario_file("protocol = \"b\""));
    }
}
