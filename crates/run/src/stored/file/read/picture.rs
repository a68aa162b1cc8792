//! Parses the name of a picture, for a scenario and for a lesson's `show`.

use crate::file::value::{Read, Value};
use crate::problem::Problem;
use netsplit_protocols::picture::PictureKind;
use netsplit_protocols::{Impossible, words};
use netsplit_sim::Localise;
use netsplit_text::words::Misspelt;

/// The logs are the grid of a run whose nodes keep logs, so links know them as that.
const LOGS: &str = "logs";

pub(super) fn picture(value: Value<'_, '_>) -> Read<PictureKind> {
    let name = value.text()?;
    if name == LOGS {
        return Ok(PictureKind::Grid);
    }
    let Some(picture) = PictureKind::named(name) else {
        let known: Vec<&str> = PictureKind::ALL.iter().map(|kind| kind.name()).chain([LOGS]).collect();
        let told = Misspelt::new(name, &known).localise();
        let impossible = Impossible::new("picture", words("there is no picture {en}", "没有这种图：{zh}"));
        return value.bad(Problem::Impossible(impossible.with("zh", told.zh).with("en", told.en)));
    };
    Ok(picture)
}
