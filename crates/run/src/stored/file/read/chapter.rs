//! Parses the reading of a chapter.

use super::lesson::{bilingual, text, translated};
use crate::chapter::{Figure, Part, Reading};
use crate::file::value::{Fields, Read, Value};
use crate::notes::name_and_note;
use toml::Spanned;
use toml::de::DeTable;

pub(in crate::stored::file) fn reading(document: &Spanned<DeTable<'_>>) -> Read<Reading> {
    let mut top = Fields::document(document);
    let title = top.need("title")?.string()?;
    let about = top.need("about")?.string()?;
    let (title_zh, about_zh) = top.read("zh", translated)?.unwrap_or_default();
    // They are in the table of chapters, which `build.rs` of netsplit-analysis writes.
    top.need("articles")?.list()?;
    let sources = top.need("sources")?.list()?.into_iter().map(Value::string).collect::<Read<_>>()?;
    let parts = top.need("part")?.tables()?.into_iter().map(part).collect::<Read<_>>()?;
    top.done()?;
    Ok(Reading { title: bilingual(title, title_zh), about: bilingual(about, about_zh), sources, parts })
}

fn part(mut fields: Fields<'_, '_>) -> Read<Part> {
    let caption = bilingual(fields.need("caption")?.string()?, fields.read("caption-zh", Value::string)?);
    let text = text(&mut fields)?;
    let address = fields.need("figure")?.string()?;
    let (run, note) = name_and_note(&address);
    let figure = match run.strip_prefix("figures/") {
        Some(name) => Figure::Own(name.to_owned()),
        None => Figure::Gallery(run.to_owned()),
    };
    fields.done()?;
    Ok(Part { caption, text, figure, note })
}
