//! Reads a table of names and links, as forms and spreadsheets export it. It finds the separator, the headings and the
//! columns by what the cells hold, and says what it has found.

use super::cells::SEPARATORS;
use super::feedback::without_feedback;
use super::links::has_link;
use netsplit_text::words::{listed, quoted};
use std::collections::BTreeMap;
use std::ops::Range;

/// Words in the heading of a column with names, with addresses for mail, and with links.
const NAMES: &[&str] = &[
    "name",
    "names",
    "firstname",
    "lastname",
    "fullname",
    "surname",
    "student",
    "vorname",
    "nachname",
    "nom",
    "prénom",
    "nombre",
    "姓名",
    "名字",
    "学生",
    "全名",
    "學生",
    "氏名",
    "名前",
    "이름",
    "성명",
    "имя",
    "фамилия",
    "фио",
];
const MAILS: &[&str] = &["email", "mail", "username", "邮箱"];
const LINKS: &[&str] = &["link", "links", "url", "solution", "链接"];
/// The headings of the column with the numbers that a platform puts into the names of files.
const IDS: &[&str] = &[
    "id",
    "identifier",
    "student id",
    "student number",
    "id number",
    "identifiant",
    "identificador",
    "标识符",
    "学号",
];
/// Words in the headings of other columns that identify a student.
const LOGINS: &[&str] = &["login", "sis", "netid", "orgdefinedid", "matrikelnummer"];
/// The last word in the label of a row that sums up the class, and labels that can also be a student's name.
const SUMMARIES: &[&str] = &[
    "total",
    "totals",
    "subtotal",
    "average",
    "avg",
    "median",
    "stdev",
    "deviation",
    "highest",
    "lowest",
    "minimum",
    "maximum",
    "possible",
    "summe",
    "gesamt",
    "durchschnitt",
    "moyenne",
    "promedio",
    "mittelwert",
    "合计",
    "总计",
    "平均",
    "平均分",
];
const SUMMARIES_OR_NAMES: &[&str] = &["min", "max", "mean", "sum", "count", "std dev"];
/// Brightspace puts this after the name of an assignment.
const POINTS_GRADE: &str = " Points Grade";
/// A larger table is no class.
const MOST_COLUMNS: usize = 1_000;
const MOST_LINES: usize = 100_000;

/// The rows of a table.
pub struct Roster {
    /// All rows below the headings that are not empty.
    pub rows: Vec<Row>,
    /// Which columns were taken, in words.
    pub reading: String,
    /// The columns of names and links.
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
}

/// A line of a table, or several if a cell has line breaks.
pub struct Record {
    /// The number of its first line.
    pub line: usize,
    /// Where it stands in the text, with its line break.
    pub span: Range<usize>,
    /// Its cells with the spaces around them...
    pub written: Vec<String>,
    /// ...and without these and our feedback.
    cells: Vec<String>,
    /// The columns in which it has a link.
    links: Vec<usize>,
}

impl Record {
    /// Empty beyond the last one.
    pub fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }
    fn columns_about(&self, words: &[&str]) -> Vec<usize> {
        (0..self.cells.len()).filter(|column| mentions(self.cell(*column), words)).collect()
    }
}

/// Whether a text has one of the words.
pub fn mentions(heading: &str, words: &[&str]) -> bool {
    let heading = heading.to_lowercase();
    // Chinese has no spaces between words.
    let is_it = |word: &str| words.iter().any(|known| word == *known || !known.is_ascii() && word.contains(known));
    heading.split(|c: char| !c.is_alphanumeric()).any(is_it)
}

/// The columns that the teacher has named, by their headings or their numbers from 1.
pub struct Columns<'a> {
    pub names: &'a [String],
    pub link: Option<&'a str>,
    /// Those for grades and feedback.
    pub written: Vec<&'a str>,
    /// False if the solutions may be in a folder instead.
    pub needs_links: bool,
}

impl Columns<'_> {
    fn all(&self) -> Vec<&str> {
        self.names.iter().map(String::as_str).chain(self.link).chain(self.written.iter().copied()).collect()
    }

    /// Words that the table's headings may have.
    pub fn likely_headings(&self) -> Vec<&str> {
        [&self.all()[..], NAMES, MAILS, LINKS, IDS].concat()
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
    Ok(Roster { rows, reading, columns_read: [names, vec![link]].concat(), warnings, layout: table })
}

/// How many records below the headings are no students. Canvas has a row without a name that says how grades are posted,
/// and then one with the possible points. It translates that row's name, but indents it and gives it no ID.
fn subheadings(header: &Record, records: &[Record]) -> usize {
    let name = header.columns_about(NAMES).first().copied().unwrap_or(0);
    let nameless = records.iter().take_while(|it| it.cell(name).is_empty() && it.links.is_empty()).count();
    let has_points = |record: &Record| {
        let lacks_id = header.cells.iter().position(|it| it == "ID").is_some_and(|id| record.cell(id).is_empty());
        let is_named = record.cell(name).eq_ignore_ascii_case("points possible");
        record.links.is_empty()
            && (is_named || lacks_id && record.written.get(name).is_some_and(|it| it.starts_with("    ")))
    };
    if records.get(nameless).is_some_and(has_points) { nameless + 1 } else { 0 }
}

/// Whether a record has no link, and begins with a label such as "Class average". In doubt it is a student's.
fn is_summary(record: &Record, follows_summary: bool) -> bool {
    let mut filled = record.cells.iter().filter(|cell| !cell.is_empty());
    let label = filled.next().map_or(String::new(), |cell| cell.to_lowercase().replace(['.', ':', '：'], ""));
    // A formula, or its error such as `#DIV/0!`, is no part of a name.
    let is_alone = filled.next().is_none_or(|it| it.starts_with(['=', '#']) || !it.contains(char::is_alphabetic));
    let is_label = label.rsplit(' ').next().is_some_and(|word| SUMMARIES.contains(&word))
        || follows_summary && SUMMARIES_OR_NAMES.contains(&label.as_str());
    record.links.is_empty() && is_alone && is_label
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

/// Which record has the headings. Titles may stand above it, and rows without a link below. A student's row that is taken
/// for headings would get no grade, so in doubt there are none. `asked_for` are the columns that somebody has named.
fn header(records: &[Record], asked_for: &[&str], warnings: &mut Vec<(usize, String)>) -> Option<usize> {
    let top = &records[..records.iter().take_while(|record| record.links.is_empty()).count()];
    let student = records.get(top.len());
    let filled = |record: &Record| record.cells.iter().filter(|cell| !cell.is_empty()).count();
    let width = student.map_or(2, |first| filled(first).min(2));
    // For each time, number or address in the student's row, whether a record has one above it.
    let data_above = |record: &Record| -> Vec<bool> {
        let is_data = |cell: &str| cell.contains(|c: char| c.is_ascii_digit() || c == '@') && !has_link(cell);
        let cells = student.into_iter().flat_map(|it| it.cells.iter().zip(&record.cells));
        cells.filter(|(own, above)| is_data(own) && !above.is_empty()).map(|(_, above)| is_data(above)).collect()
    };
    let is_heading = |cell: &String| {
        let cell = cell.to_lowercase();
        let is_asked_for = |given: &&str| given.parse::<usize>().is_err() && given.trim().to_lowercase() == cell;
        [NAMES, MAILS, LINKS].concat().contains(&cell.replace(' ', "").as_str()) || asked_for.iter().any(is_asked_for)
    };
    let known =
        |record: &Record| [NAMES, MAILS, LINKS].iter().filter(|it| !record.columns_about(it).is_empty()).count();
    let candidates = || top.iter().enumerate().filter(|(_, record)| filled(record) >= width);
    let is_sure = |record: &Record| {
        let is_like_student = data_above(record).first() == Some(&true);
        record.cells.iter().any(is_heading) || known(record) >= 2 && !is_like_student
    };
    if let Some((at, _)) = candidates().filter(|(_, it)| is_sure(it)).min_by_key(|(_, it)| known(it) < 2) {
        return Some(at);
    }
    let is_likely = |record: &Record| {
        let data = data_above(record);
        let has_names = !record.columns_about(NAMES).is_empty() || !record.columns_about(MAILS).is_empty();
        let is_full = student.is_none_or(|it| !record.cell(it.links[0]).is_empty());
        is_full && data.first().map_or(has_names, |is_data| !is_data)
    };
    let likely = candidates().find(|(_, record)| is_likely(record));
    let (_, record) = likely.or_else(|| candidates().next())?;
    let warning = match likely {
        Some(_) => {
            "this row is taken for the headings. If it is a student's, add headings such as Name and Link above it"
        }
        None => {
            "this row has no link, and is graded as a student's. It may be headings: then name one with --link-column"
        }
    };
    warnings.push((record.line, warning.to_owned()));
    likely.map(|(at, _)| at)
}

/// A table as it was written.
pub struct Layout {
    /// All of it, with line feeds...
    pub text: String,
    /// ...in the place of these.
    pub line_end: &'static str,
    pub separator: char,
    pub header: Option<Record>,
    /// The rows between the headings and the students. The last has the possible points.
    pub subheadings: Vec<Record>,
    /// The students' rows that are not empty.
    pub records: Vec<Record>,
    /// The most cells in a row.
    pub width: usize,
}

impl Layout {
    /// What is ambiguous in a row. `is_chosen` says whether somebody has named the column of links.
    fn doubt(&self, record: &Record, link: usize, is_chosen: bool) -> Option<String> {
        let headed = self.header.as_ref().map_or(self.width, |header| header.cells.len());
        let found = || self.titles(&record.links);
        match record.links.as_slice() {
            _ if record.cells.iter().skip(headed).any(|cell| !cell.is_empty()) => {
                Some("this row has more cells than there are headings, so some may be in the wrong column".to_owned())
            }
            _ if is_chosen => None,
            [] => None,
            [only] if *only == link => None,
            [first, ..] => {
                let graded = self.titles(&[if record.links.contains(&link) { link } else { *first }]);
                Some(format!("this row has links in {}, and the one in {graded} is graded", found()))
            }
        }
    }

    /// Empty if there is none.
    pub fn heading(&self, column: usize) -> &str {
        self.header.as_ref().map_or("", |header| header.cell(column))
    }
    /// A heading without what platforms add to an assignment's name, as in "Lab 1 (4711)".
    fn assignment(&self, column: usize) -> &str {
        let heading = self.heading(column);
        heading
            .rsplit_once(['(', '[', '<', '（'])
            .map_or(heading, |(name, _)| name)
            .trim()
            .trim_end_matches(POINTS_GRADE)
    }
    /// That name, or the whole heading if another column has the same.
    pub fn unique_name(&self, column: usize) -> &str {
        let name = self.assignment(column);
        let is_shared = (0..self.width).any(|other| other != column && self.assignment(other) == name);
        if is_shared { self.heading(column) } else { name }
    }
    /// The columns whose heading has one of the words.
    pub fn columns_about(&self, words: &[&str]) -> Vec<usize> {
        self.header.as_ref().map(|header| header.columns_about(words)).unwrap_or_default()
    }
    /// Some columns in words.
    pub fn titles(&self, columns: &[usize]) -> String {
        let title = |column: &usize| match self.heading(*column) {
            "" => format!("column {}", column + 1),
            heading => quoted(heading),
        };
        listed(columns.iter().map(title).collect::<Vec<_>>().iter().map(String::as_str))
    }

    /// The column with this heading, or with this number from 1.
    pub fn column(&self, given: &str) -> Result<usize, String> {
        let by_heading = (0..self.width).find(|it| self.heading(*it).to_lowercase() == given.trim().to_lowercase());
        let by_number = given.parse::<usize>().ok().filter(|it| (1..=self.width).contains(it)).map(|it| it - 1);
        let all: Vec<usize> = (0..self.width).collect();
        let name = given.trim().trim_end_matches(POINTS_GRADE).to_lowercase();
        let mut alike = (0..self.width).filter(|it| self.assignment(*it).to_lowercase() == name);
        let found = by_heading.or(by_number).or(alike.next().filter(|_| alike.next().is_none()));
        found.ok_or_else(|| format!("no column {}: there are {}", quoted(given), self.titles(&all)))
    }

    fn link_column(&self) -> Result<usize, String> {
        let count = |column: usize| self.records.iter().filter(|record| record.links.contains(&column)).count();
        let counts: Vec<usize> = (0..self.width).map(count).collect();
        let most = counts.iter().copied().max().unwrap_or(0);
        let mut columns: Vec<usize> = (0..self.width).filter(|it| 2 * counts[*it] > most).collect();
        // Links beyond the last heading are in cells that have moved.
        let is_headed = |column: &usize| self.header.as_ref().is_none_or(|header| *column < header.cells.len());
        if most == 0 {
            columns = self.columns_about(LINKS);
        } else if columns.iter().any(is_headed) {
            columns.retain(is_headed);
        }
        match columns.as_slice() {
            [one] => Ok(*one),
            [] => {
                Err("no cell has a link. Each row needs a name, and the link from \"Copy link\" in the page".to_owned())
            }
            several => Err(format!("there are links in {}: choose one with --link-column", self.titles(several))),
        }
    }

    /// Those whose heading says so, or else the first one with words in it: forms begin with the time.
    fn name_columns(&self, link: usize) -> Vec<usize> {
        let cells = |column: usize| self.records.iter().map(move |it| it.cell(column)).filter(|it| !it.is_empty());
        let is_used = |column: &usize| *column != link && cells(*column).next().is_some();
        let has_words = |column: &usize| cells(*column).any(|cell| !cell.starts_with(|c: char| c.is_ascii_digit()));
        let is_name = |column: &usize| !mentions(self.heading(*column), &["id", "number", "email"]);
        let others = || (0..self.width).filter(is_used);
        let choices: [Vec<usize>; 5] = [
            self.columns_about(NAMES).into_iter().filter(is_used).filter(is_name).collect(),
            self.columns_about(NAMES).into_iter().filter(is_used).collect(),
            self.columns_about(MAILS).into_iter().filter(is_used).take(1).collect(),
            others().filter(has_words).take(1).collect(),
            others().next_back().into_iter().collect(),
        ];
        choices.into_iter().find(|columns| !columns.is_empty()).unwrap_or_default()
    }
}

/// The separator, with its records, that gives headings as wide as a student's row. Next, it leaves the most links in cells
/// of their own, and cuts the most rows.
fn best_records(text: &str) -> (char, Vec<Record>) {
    let score = |(_, records): &(char, Vec<Record>)| {
        let is_alone = |cell: &str| !cell.contains(SEPARATORS) && !cell.contains('"');
        let alone = records.iter().filter(|it| it.links.iter().any(|column| is_alone(it.cell(*column)))).count();
        let (top, rows) = records.split_at(records.iter().take_while(|it| it.links.is_empty()).count());
        let fits =
            |it: &Record| it.cells.len() > 1 && rows.iter().take(10).any(|row| row.cells.len() == it.cells.len());
        let is_headed = top.iter().any(|it| fits(it) && !it.columns_about(NAMES).is_empty());
        (is_headed, alone, records.iter().filter(|it| it.cells.len() > 1).count())
    };
    // Of equals, the last one counts.
    let all = SEPARATORS.into_iter().rev().map(|separator| (separator, records(text, separator)));
    all.max_by_key(score).unwrap_or_default()
}

/// The records that are not empty. The text's lines end in line feeds.
fn records(text: &str, separator: char) -> Vec<Record> {
    let mut builder = csv::ReaderBuilder::new();
    builder.has_headers(false).flexible(true).delimiter(separator as u8);
    // The reader has begun at `start`, and the next record begins at `at`.
    let (mut reader, mut start, mut at) = (builder.from_reader(text.as_bytes()), 0, 0);
    let (mut records, mut line) = (Vec::new(), 1);
    while let Some(Ok(record)) = reader.records().next() {
        let begin = text.len() - text[at..].trim_start_matches('\n').len();
        let mut end = start + reader.position().byte() as usize;
        let mut written: Vec<String> = record.iter().map(str::to_owned).collect();
        // A quote that is never closed would swallow the rows below it.
        let is_row = |line: &str| line.contains(separator) && line.split(separator).any(has_link);
        let is_closed = |cell: &str| {
            let after = text[begin..end].split_once(&format!("\"{}\"", cell.replace('"', "\"\"")));
            after.is_some_and(|(_, rest)| rest.is_empty() || rest.starts_with([separator, '\n']))
        };
        if written.iter().any(|cell| cell.lines().skip(1).any(is_row) && !is_closed(cell)) {
            let own = text[begin..].lines().next().unwrap_or_default();
            (written, end) = (own.split(separator).map(str::to_owned).collect(), text.len().min(begin + own.len() + 1));
            (reader, start) = (builder.from_reader(&text.as_bytes()[end..]), end);
        }
        let cells: Vec<String> = written.iter().map(|cell| bare(&without_feedback(cell))).collect();
        // A line of dashes counts as empty.
        if cells.iter().any(|cell| cell.contains(char::is_alphanumeric)) {
            let links = (0..cells.len()).filter(|column| has_link(&cells[*column])).collect();
            records.push(Record { line: line + begin - at, span: begin..end, written, cells, links });
        }
        line += text[at..end].matches('\n').count();
        at = end;
    }
    records
}

/// A cell without spaces around it. After a space, the library leaves quotes as they stand.
fn bare(cell: &str) -> String {
    let cell = cell.trim();
    cell.strip_prefix('"').and_then(|it| it.strip_suffix('"')).unwrap_or(cell).to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn columns<'a>(names: &'a [String], link: Option<&'a str>) -> Columns<'a> {
        Columns { names, link, written: Vec::new(), needs_links: true }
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
