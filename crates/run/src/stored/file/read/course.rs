//! Parses a course file.

use super::lesson::{bilingual, pair, translated};
use crate::course::{Course, Section};
use crate::file::value::{Fields, Read, Value};
use toml::Spanned;
use toml::de::DeTable;

pub(in crate::stored::file) fn course(document: &Spanned<DeTable<'_>>) -> Read<Course> {
    let mut top = Fields::document(document);
    let title = top.need("title")?.string()?;
    let about = top.read("about", Value::string)?.unwrap_or_default();
    let (title_zh, about_zh) = top.read("zh", translated)?.unwrap_or_default();
    let sections = top.need("section")?.tables()?.into_iter().map(section).collect::<Read<_>>()?;
    let files = top.read("files", paths)?.unwrap_or_default();
    top.done()?;
    Ok(Course { title: bilingual(title, title_zh), about: bilingual(about, about_zh), sections, files })
}

fn paths(list: Value<'_, '_>) -> Read<Vec<String>> {
    list.list()?.into_iter().map(Value::string).collect()
}

fn section(mut fields: Fields<'_, '_>) -> Read<Section> {
    let title = bilingual(fields.need("title")?.string()?, fields.read("zh", Value::string)?);
    let about = pair(&mut fields, "about", "about-zh")?.unwrap_or_default();
    let items = paths(fields.need("items")?)?;
    fields.done()?;
    Ok(Section { title, about, items })
}
