//! Parses the `[drawing]` table.

use super::Reader;
use crate::drawing::{Annotations, LONGEST_NAME, MOST_STEPS, Position, is_name};
use crate::file::value::{Read, Value};
use crate::problem::Problem;
use netsplit_protocols::{Impossible, Words, words};

const BAD_NAME: Words = words("a name is one line of at most {most} characters", "名称只能有一行，最多 {most} 个字符");

impl Reader<'_> {
    pub(super) fn annotations(&self, value: Value<'_, '_>) -> Read<Annotations> {
        let mut fields = value.table()?;
        let is_exercise = fields.read("exercise", Value::bool)?.unwrap_or(false);
        let mut names = Vec::new();
        for mut entry in fields.read("names", Value::tables)?.unwrap_or_default() {
            let node = self.node(entry.need("node")?)?;
            let step = entry.need("step")?.whole(1..=MOST_STEPS)?;
            let name = entry.need("name")?;
            if !is_name(name.text()?) {
                return name.bad(Problem::Impossible(Impossible::new("name", BAD_NAME).with("most", LONGEST_NAME)));
            }
            names.push((Position { step, node }, name.string()?));
            entry.done()?;
        }
        fields.done()?;
        Ok(Annotations { names, is_exercise })
    }
}
