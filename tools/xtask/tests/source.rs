//! Reads Rust as the rules see it.

/// The lines of a file, but for the items that only its tests have. An item ends where rustfmt closes it: on the next line that
/// is indented like its attribute, and ends a block, a statement or a field.
pub fn without_tests(text: &str) -> Vec<&str> {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let (mut lines, mut kept) = (text.lines(), Vec::new());
    while let Some(line) = lines.next() {
        if ["#[cfg(test)]", "#[cfg(all(test,"].iter().any(|attribute| line.trim_start().starts_with(attribute)) {
            let is_code = |next: &str| !next.trim_start().starts_with("//");
            lines.find(|next| indent(next) == indent(line) && is_code(next) && next.ends_with(['}', ';', ',']));
        } else {
            kept.push(line);
        }
    }
    kept
}

/// The code of a file: without comments, and without its tests.
pub fn code(text: &str) -> String {
    without_tests(text).iter().map(|line| line.split("//").next().unwrap_or(line)).collect::<Vec<_>>().join("\n")
}
