//! Where scenarios come from: the front page, the gallery, the form that builds one, and imported logs.

pub(crate) mod builder;
pub(crate) mod front_page;
pub(crate) mod logs;
