//! The page's Content-Security-Policy: strict as index.html has it, and relaxed only for the inline
//! script and the socket by which `trunk serve` reloads the page.

use crate::Failure;

const RELAXATIONS: [(&str, &str); 2] =
    [("script-src 'self'", "script-src 'self' 'unsafe-inline'"), ("connect-src 'self'", "connect-src 'self' ws: wss:")];

/// Whether Trunk has added the script, which names the path of its socket.
pub fn has_reload_script(html: &str) -> bool {
    html.contains(".well-known/trunk/ws")
}

/// The page with a policy that admits the script.
pub fn relaxed(html: &str) -> Result<String, Failure> {
    RELAXATIONS.iter().try_fold(html.to_owned(), |html, (strict, loose)| {
        if html.contains(strict) {
            Ok(html.replacen(strict, loose, 1))
        } else {
            Err(format!("the policy in index.html has no `{strict}`"))
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = include_str!("../../../index.html");

    #[test]
    fn the_page_is_strict_as_written() {
        assert!(PAGE.contains("Content-Security-Policy"));
        assert!(!PAGE.contains("unsafe-inline") && !has_reload_script(PAGE));
    }

    #[test]
    fn a_debug_build_admits_the_reload_script() {
        let relaxed = relaxed(PAGE).expect("index.html carries the policy");
        assert!(relaxed.contains("script-src 'self' 'unsafe-inline' 'wasm-unsafe-eval'"));
        assert!(relaxed.contains("connect-src 'self' ws: wss:"));
    }

    #[test]
    fn a_page_without_the_policy_is_refused() {
        assert!(relaxed("<html></html>").is_err());
    }
}
