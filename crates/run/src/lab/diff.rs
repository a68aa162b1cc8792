//! Applies the output of `diff -U1`. The site keeps the earlier versions of its labs in that form.

/// The text with the changes of a diff. Hunks are found by their lines and not by their numbers, so a correction elsewhere in
/// the text does no harm. Nothing if a hunk does not fit.
pub fn patched(text: &str, diff: &str) -> Option<String> {
    let lines: Vec<&str> = text.lines().collect();
    let mut rest = &lines[..];
    let mut result = Vec::new();
    let diff: Vec<&str> = diff.lines().collect();
    for hunk in diff.split(|line| line.starts_with("@@")).skip(1) {
        let without =
            |sign| hunk.iter().filter(move |line| !line.starts_with(sign)).map(|it| it.get(1..).unwrap_or(""));
        let old: Vec<&str> = without('+').collect();
        let start = (0..rest.len()).find(|start| rest[*start..].starts_with(&old))?;
        result.extend_from_slice(&rest[..start]);
        result.extend(without('-'));
        rest = &rest[start + old.len()..];
    }
    result.extend_from_slice(rest);
    // A server may answer with a page of its own, which has no hunk.
    (diff.is_empty() || rest.len() < lines.len()).then(|| result.join("\n") + "\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hunks_are_found_in_their_order_and_one_that_does_not_fit_is_refused() {
        let diff = "@@ -1 +1 @@\n a\n-b\n+x\n@@\n a\n+y\n";
        assert_eq!(patched("first\na\nb\na\nb\n", diff).as_deref(), Some("first\na\nx\na\ny\nb\n"));
        assert_eq!(patched("a\nc\n", diff), None);
        assert_eq!(patched("a\n", "<html>"), None);
        assert_eq!(patched("a\n", "").as_deref(), Some("a\n"));
    }
}
