//! Reads a table of names and links, as forms and spreadsheets export it. It finds the separator, the headings and the
//! columns by what the cells hold, and says what it has found.

mod header;
mod layout;
mod records;
mod vocabulary;

use header::{header, is_summary, subheadings};
pub use layout::Layout;
use netsplit_text::words::quoted;
pub use records::Record;
use records::best_records;
use std::collections::BTreeMap;
pub use vocabulary::mentions;
use vocabulary::{IDS, LOGINS, MAILS};

/// A larger table is no class.
const MOST_COLUMNS: usize = 1_000;
const MOST_LINES: usize = 100_000;

/// The rows of a table.
pub struct Roster {
    /// All rows below the headings that are not empty.
    pub rows: Vec<Row>,
    /// Which columns were taken, in words.
    pub reading: String,
    /// The columns of names, links and files.
    pub columns_read: Vec<usize>,
    /// What is ambiguous, each with its line.
    pub warnings: Vec<(usize, String)>,
    /// The table as it was written, with a record for each row.
    pub layout: Layout,
}

/// Somebody's row.
pub struct Row {
    /// The line of the file on which it begins, from 1.
    pub line: usize,
    /// May be empty.
    pub name: String,
    /// The student's number; may be empty.
    pub id: String,
    /// The user names, and the mail addresses without their hosts.
    pub logins: Vec<String>,
    /// Whether another cell has a link that may be meant.
    pub has_other_link: bool,
    /// The cell that should have the link.
    pub link: String,
    /// The path of the student's file or folder, if the teacher has named it.
    pub file: String,
}

/// The columns that the teacher has named, by their headings or their numbers from 1.
pub struct Columns<'a> {
    pub names: &'a [String],
    pub link: Option<&'a str>,
    pub file: Option<&'a str>,
    /// Those for grades and feedback.
    pub written: Vec<&'a str>,
    /// False if the solutions may be in a folder instead.
    pub needs_links: bool,
}

impl Columns<'_> {
    fn all(&self) -> Vec<&str> {
        self.names
            .iter()
            .map(String::as_str)
            .chain(self.link)
            .chain(self.file)
            .chain(self.written.iter().copied())
            .collect()
    }
}

/// Reads a table.
pub fn read(text: &str, columns: &Columns<'_>) -> Result<Roster, String> {
    let line_end = ["\r\n", "\n", "\r"].into_iter().find(|end| text.contains(end)).unwrap_or("\n");
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    if text.trim_end().lines().count() > MOST_LINES {
        return Err(format!("the table has more than {MOST_LINES} lines"));
    }
    let (separator, mut records) = best_records(&text);
    // Excel writes this line to name the separator.
    records.retain(|record| !record.cell(0).starts_with("sep="));
    let mut warnings = Vec::new();
    let header = header(&records, &columns.all(), &mut warnings).and_then(|at| records.drain(..=at).next_back());
    let width = records.iter().chain(&header).map(|it| it.cells.len()).max().unwrap_or(0);
    let count = header.as_ref().map_or(0, |header| subheadings(header, &records));
    let subheadings = records.drain(..count).collect();
    let mut follows_summary = false;
    records.retain(|record| {
        // A table that was joined from several repeats its headings.
        if header.as_ref().is_some_and(|header| header.cells == record.cells) {
            return false;
        }
        follows_summary = is_summary(record, follows_summary);
        let warning = "this row is taken for a summary of the class, and is not graded";
        warnings.extend(follows_summary.then(|| (record.line, warning.to_owned())));
        !follows_summary
    });
    let mut table = Layout { text, separator, line_end, header, subheadings, records, width };
    if table.width > MOST_COLUMNS {
        return Err(format!("the table has {} columns, and at most {MOST_COLUMNS} are read", table.width));
    }
    if table.records.is_empty() {
        return Err("the table has no rows".to_owned());
    }
    // The feedback of an earlier grading links to failing runs, which nobody has handed in.
    let written: Vec<_> = columns.written.iter().flat_map(|given| table.column(given)).collect();
    let has_other = |record: &Record| record.links.iter().any(|column| !written.contains(column));
    if !columns.needs_links || table.records.iter().any(has_other) {
        table.records.iter_mut().for_each(|record| record.links.retain(|column| !written.contains(column)));
    }
    let asked = columns.link.is_some();
    let link = match columns.link {
        Some(given) => table.column(given)?,
        // The column after the last is empty.
        None if !columns.needs_links && table.records.iter().all(|it| it.links.is_empty()) => table.width,
        None => table.link_column()?,
    };
    let id = (0..table.width).find(|column| IDS.contains(&&*table.heading(*column).to_lowercase()));
    let names = match columns.names {
        [] => table.name_columns(link),
        given => given.iter().map(|given| table.column(given)).collect::<Result<_, _>>()?,
    };
    let file = columns.file.map(|given| table.column(given)).transpose()?;
    let logins = table.columns_about(&[MAILS, LOGINS].concat());
    let row = |record: &Record| {
        // A separator in a name without quotes moves the cells after it.
        let moved = record.links.first().filter(|_| !asked && !record.links.contains(&link));
        let mut parts: Vec<&str> =
            names.iter().filter(|it| !record.links.contains(it)).map(|it| record.cell(*it)).collect();
        parts.dedup();
        let name = parts.iter().flat_map(|part| part.split_whitespace()).collect::<Vec<_>>().join(" ");
        let id = id.map_or("", |column| record.cell(column)).to_owned();
        let logins = logins.iter().filter_map(|column| record.cell(*column).split('@').next());
        let logins = logins.filter(|login| !login.is_empty()).map(str::to_owned).collect();
        Row {
            line: record.line,
            name,
            id,
            logins,
            has_other_link: !asked && record.links.len() > 1,
            file: file.map_or("", |column| record.cell(column)).to_owned(),
            link: record.cell(*moved.unwrap_or(&link)).to_owned(),
        }
    };
    let headings = table.header.as_ref().map_or("no headings".to_owned(), |it| format!("headings in line {}", it.line));
    let named = if names.is_empty() { "no names".to_owned() } else { format!("names in {}", table.titles(&names)) };
    let linked = if link < table.width { format!("links in {}", table.titles(&[link])) } else { "no links".into() };
    let reading = format!("{headings}, {named}, {linked}");
    let rows: Vec<Row> = table.records.iter().map(row).collect();
    warnings.extend(table.records.iter().filter_map(|record| Some((record.line, table.doubt(record, link, asked)?))));
    warnings.extend(same_names(&rows));
    warnings.sort();
    Ok(Roster {
        rows,
        reading,
        columns_read: [names, vec![link], Vec::from_iter(file)].concat(),
        warnings,
        layout: table,
    })
}

/// A warning for each row whose name an earlier one has.
fn same_names(rows: &[Row]) -> impl Iterator<Item = (usize, String)> {
    let mut lines = BTreeMap::new();
    rows.iter().filter(|row| !row.name.is_empty()).filter_map(move |row| {
        let first = *lines.entry(row.name.to_lowercase()).or_insert(row.line);
        (first != row.line)
            .then(|| (row.line, format!("{} is also in line {first}. Both rows are graded", quoted(&row.name))))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::grade::links::has_link;

    fn columns<'a>(names: &'a [String], link: Option<&'a str>) -> Columns<'a> {
        Columns { names, link, file: None, written: Vec::new(), needs_links: true }
    }

    /// Names, and whether each has a link. `@` in the table stands for one.
    fn rows(table: &str, names: &[&str], link: Option<&str>) -> Result<String, String> {
        let table = table.replace('@', &format!("https://a.b/#1{}", "Ab-".repeat(30)));
        let names: Vec<String> = names.iter().map(|name| (*name).to_owned()).collect();
        let row = |row: Row| format!("{}:{}{}", row.line, row.name, if has_link(&row.link) { "+" } else { "-" });
        Ok(read(&table, &columns(&names, link))?.rows.into_iter().map(row).collect::<Vec<_>>().join(" "))
    }

    #[test]
    fn tables_are_read_as_forms_and_spreadsheets_write_them() {
        for (table, expected) in [
            ("Ada,@\nBo,@", "1:Ada+ 2:Bo+"),
            ("@\n@\n", "1:+ 2:+"),
            ("@;Lovelace, Ada\r\n\r\n@;Li, Bo\r\n", "1:Lovelace, Ada+ 3:Li, Bo+"),
            ("sep=;\nName;Link\nAda;@\n;\n", "3:Ada+"),
            ("Homework 3\t\nExported\t2026-01-05\nName\tLink\nAda\tsorry\nBo\t@", "4:Ada- 5:Bo+"),
            ("Timestamp,Username,Your name,Paste it here\n1/5/2026 9:00,a,Ada,\"see @, thanks\"", "2:Ada+"),
            ("ID,Email,Name,Answer\n1,ada,,@", "2:ada+"),
            ("First name,Last name,URL,Note\nAda,Lovelace,@,\"two\nlines\"\nBo,Li,,", "2:Ada Lovelace+ 4:Bo Li-"),
            ("提交时间,您的姓名,作业\n2026/1/5,李波,@", "2:李波+"),
            ("Aika,Nimi,Vastaus\n5.1.2026,Aino,@", "2:Aino+"),
            ("Ada,https://a.b/#raft/calm\nBo,@", "1:Ada- 2:Bo+"),
            ("Name,Link\nAda,\"Hello,\nsee @, thanks\"\nBo,@", "2:Ada+ 4:Bo+"),
            ("Ada,tomorrow\nBo,@", "1:Ada- 2:Bo+"),
            ("Ada,I lost the link\nBo,@", "1:Ada- 2:Bo+"),
            ("Student 1,no link yet\nStudent 2,@", "1:Student 1- 2:Student 2+"),
            ("Full name,Online text\nAda,<p>&nbsp;@&nbsp;</p>", "2:Ada+"),
            ("Student,ID,Notes,Lab\n,,,Muted\n    Mögliche Punkte,,,5\nAda,1,@,", "4:Ada+"),
            ("Lab,Notes,Student\nMuted,,\n5,,Points Possible\n,@,Ada", "4:Ada+"),
            ("Name,Link,Lab\nAda,@,\nTotal:,,0\n,平均分,#DIV/0!", "2:Ada+"),
            ("Name,Link\nAda,@\nA Total,1,checked\nMean,@\nMin,\nAverage,\nStd. Dev.,\nMax,", "2:Ada+ 4:Mean+ 5:Min-"),
            ("Last name,First name,Link\nLi,Bo,@\nTotal,,\nMean,Sok,", "2:Li Bo+ 4:Mean Sok-"),
            ("Name,Link\nAda,\nBo,", "2:Ada- 3:Bo-"),
        ] {
            assert_eq!(rows(table, &[], None).as_deref(), Ok(expected), "{table}");
        }
    }

    #[test]
    fn a_broken_row_leaves_the_others_alone() {
        assert_eq!(rows("Name,Link\n\"Ada,@\nBo,@\nCy,@", &[], None).as_deref(), Ok("2:\"Ada+ 3:Bo+ 4:Cy+"));
        assert_eq!(rows("Name,Link\nLi, Bo,@\nCy\nAda,@", &[], None).as_deref(), Ok("2:Li+ 3:Cy- 4:Ada+"));
    }

    #[test]
    fn what_is_ambiguous_gets_a_warning_with_its_line() {
        for (table, expected) in [
            ("Ada,tomorrow\nBo,@", Some((1, "may be headings"))),
            ("Aika,Nimi,Vastaus\n5.1.2026,Aino,@", Some((1, "taken for the headings"))),
            ("Name,Link\nAda,@\nBo,@\nada,@", Some((4, "also in line 2"))),
            ("Name,Link\nAda,@\nLi, Bo,@", Some((3, "more cells"))),
            ("Name,Link,Note\nAda,@,@\nBo,@,\nCy,@,", Some((2, "the one in \"Link\" is graded"))),
            ("Name,Link,Note\nAda,,@\nBo,@,\nCy,@,", Some((2, "the one in \"Note\" is graded"))),
            ("Name,Link\nAda,@\nTotal,1", Some((3, "is not graded"))),
            ("Identifier,Full name,Online text\nParticipant 1,Ada,@", None),
            ("Week 3\nName,Link\nAda,@\n,\nBo,", None),
        ] {
            let text = table.replace('@', &format!("#1{}", "Ab-".repeat(30)));
            let warnings = read(&text, &columns(&[], None)).expect("a table").warnings;
            assert_eq!(warnings.len(), expected.iter().len(), "{table}: {warnings:?}");
            for ((line, warning), (expected_line, words)) in warnings.iter().zip(expected) {
                assert!(*line == expected_line && warning.contains(words), "{table}: {warnings:?}");
            }
        }
    }

    #[test]
    fn two_columns_of_links_need_a_choice() {
        let table = "Name,Group,Task 1,Task 2\nAda,red,@,@\nBo,blue,@,\nCy,red,@,@";
        assert!(rows(table, &[], None).unwrap_err().contains("\"Task 1\" and \"Task 2\": choose one"));
        assert_eq!(rows(table, &["2"], Some("task 2")).as_deref(), Ok("2:red+ 3:blue- 4:red+"));
        assert!(rows(table, &[], Some("Task 3")).unwrap_err().contains("no column \"Task 3\""));
    }
}
