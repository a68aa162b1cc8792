//! The page's words in every language it speaks.

mod error;
pub(crate) mod keys;
pub(crate) mod word;

pub(crate) use error::ErrorMessage;
pub(crate) use netsplit_draw::Language;
pub(crate) use netsplit_text::{Localise, Words};

/// Each language has its own name, so that a reader finds it on a page in the other.
pub(crate) const LANGUAGES: Words = Words { en: "English / 中文", zh: "中文 / English" };
