//! The pseudo-code of a protocol, under the name that programs of earlier releases use.

use netsplit_protocols::{About, Line};

/// The same as [`About::lines`].
pub fn rules(about: &'static About) -> &'static [Line] {
    about.lines
}
