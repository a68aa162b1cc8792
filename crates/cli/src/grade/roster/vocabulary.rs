//! The words by which a table says what its columns and rows are, in the languages that we have met.

/// Words in the heading of a column with names, with addresses for mail, and with links.
pub(super) const NAMES: &[&str] = &[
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
pub(super) const MAILS: &[&str] = &["email", "mail", "username", "邮箱"];
pub(super) const LINKS: &[&str] = &["link", "links", "url", "solution", "链接"];
/// The headings of the column with the numbers that a platform puts into the names of files.
pub(super) const IDS: &[&str] = &[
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
pub(super) const LOGINS: &[&str] = &["login", "sis", "netid", "orgdefinedid", "matrikelnummer"];
/// The last word in the label of a row that sums up the class, and labels that can also be a student's name.
pub(super) const SUMMARIES: &[&str] = &[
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
pub(super) const SUMMARIES_OR_NAMES: &[&str] = &["min", "max", "mean", "sum", "count", "std dev"];

/// Whether a text has one of the words.
pub fn mentions(heading: &str, words: &[&str]) -> bool {
    let heading = heading.to_lowercase();
    // Chinese has no spaces between words.
    let is_it = |word: &str| words.iter().any(|known| word == *known || !known.is_ascii() && word.contains(known));
    heading.split(|c: char| !c.is_alphanumeric()).any(is_it)
}
