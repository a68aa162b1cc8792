//! Reads what learning platforms, browsers and editors add to the name of a file.

/// The endings that an editor may put another one after.
const CODE_ENDINGS: [&str; 12] =
    [".js", ".mjs", ".cjs", ".ts", ".json", ".script", ".toml", ".netsplit", ".py", ".java", ".rb", ".sh"];

/// The name of a file or folder as a platform exports it.
#[derive(PartialEq, Eq, Debug)]
pub struct Exported<'a> {
    /// The same for all files of one upload.
    pub prefix: &'a str,
    /// The name of the student or the group; empty if grading is anonymous, and for an [`Attempt`].
    pub student: &'a str,
    /// The student's number in the platform's table; empty if the name has none.
    pub id: &'a str,
    /// The name that the student gave it; empty for a folder.
    pub own: &'a str,
}

pub fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Nothing if no platform names files so.
pub fn exported(name: &str) -> Option<Exported<'_>> {
    moodle(name).or_else(|| blackboard(name)).or_else(|| brightspace(name)).or_else(|| canvas(name))
}

/// `Ada Lovelace_17_assignsubmission_file_main.mjs`
pub fn moodle(name: &str) -> Option<Exported<'_>> {
    let (before, after) = name.split_once("_assignsubmission_")?;
    let (student, id) = before.rsplit_once('_')?;
    let own = after.split_once('_').map_or("", |(_, own)| own);
    Some(Exported { prefix: name.strip_suffix(own)?, student, id, own })
}

/// A name from Blackboard: `Lab 2_alovelace_attempt_2026-01-05-09-00-00_main.mjs`.
pub struct Attempt<'a> {
    /// The assignment, an underscore and the login. Both may have underscores of their own.
    pub title: &'a str,
    time: &'a str,
    rest: &'a str,
}

pub fn attempt(name: &str) -> Option<Attempt<'_>> {
    let (title, after) = name.split_once("_attempt_")?;
    let (time, rest) = after.split_at_checked("2026-01-05-09-00-00".len())?;
    time.split('-').all(is_number).then_some(Attempt { title, time, rest })
}

fn blackboard(name: &str) -> Option<Exported<'_>> {
    let rest = attempt(name)?.rest;
    Some(Exported { prefix: name.strip_suffix(rest)?, student: "", id: "", own: rest.strip_prefix('_').unwrap_or("") })
}

/// `17-4711 - Ada Lovelace - Jan 5, 2026 900 AM - main.mjs`
fn brightspace(name: &str) -> Option<Exported<'_>> {
    let mut parts = name.splitn(4, " - ");
    let (user, assignment) = parts.next()?.split_once('-')?;
    if !is_number(user) || !is_number(assignment) {
        return None;
    }
    let student = parts.next()?;
    let own = parts.nth(1).unwrap_or("");
    Some(Exported { prefix: name.strip_suffix(own)?, student, id: "", own })
}

/// Whether a name says when it was handed in. Only Blackboard and Brightspace export earlier uploads.
pub fn has_upload_time(name: &str) -> bool {
    attempt(name).is_some() || brightspace(name).is_some()
}

/// That time, as a text that sorts. Nothing unless its month has an English name: numbers leave the order of day and month open.
pub fn upload_time(name: &str) -> Option<String> {
    const MONTHS: [&str; 12] = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
    if let Some(attempt) = attempt(name) {
        return Some(attempt.time.to_owned());
    }
    let written = brightspace(name)?.prefix.split(" - ").nth(2)?.to_lowercase().replace([',', '.'], "");
    let parts: Vec<_> = written.split_whitespace().collect();
    let [first, second, year, clock, ref half @ ..] = parts[..] else { return None };
    let (day, month) = if is_number(first) { (first, second) } else { (second, first) };
    let month = MONTHS.iter().position(|it| month.starts_with(it))? + 1;
    let (year, day, clock): (u32, u32, u32) = (year.parse().ok()?, day.parse().ok()?, clock.parse().ok()?);
    let clock = match half {
        [] => clock,
        ["am"] => clock % 1200,
        ["pm"] => clock % 1200 + 1200,
        _ => return None,
    };
    Some(format!("{year:04}-{month:02}-{day:02}-{clock:04}"))
}

/// `lovelaceada_LATE_17_90080_main.mjs`, `lovelaceada_17_link.html`
fn canvas(name: &str) -> Option<Exported<'_>> {
    let start: usize = name.split('_').take_while(|part| !is_number(part)).map(|part| part.len() + 1).sum();
    let (id, rest) = name.get(start..)?.split_once('_')?;
    let own = match rest.split_once('_') {
        // People write lab_2_1_ada.mjs, too.
        Some((file, own)) if is_number(file) && file.len() > 2 => own,
        None if ["link.html", "text.html"].contains(&rest) => rest,
        _ => return None,
    };
    let student = name[..start].trim_end_matches('_').trim_end_matches("_LATE").trim_end_matches("_late");
    Some(Exported { prefix: &name[..start + id.len()], student, id, own })
}

/// The last part of a path with slashes.
pub fn base(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// That part without its ending.
pub fn stem(path: &str) -> &str {
    base(path).rsplit_once('.').map_or(base(path), |(stem, _)| stem)
}

pub fn has_code_ending(name: &str) -> bool {
    let name = name.to_lowercase();
    CODE_ENDINGS.iter().any(|ending| name.ends_with(ending))
}

/// A name without the `.txt` of Notepad, or an ending that was typed where Windows had hidden it.
pub fn without_added_ending(name: &str) -> &str {
    let Some((before, ending)) = name.rsplit_once('.') else { return name };
    if !ending.eq_ignore_ascii_case("txt") && !has_code_ending(name) {
        return name;
    }
    let mut own = before;
    while let Some(shorter) = without_copy_mark(own) {
        own = shorter;
    }
    let is_added = ending.eq_ignore_ascii_case("txt") || own.ends_with(&name[before.len()..]);
    if is_added && has_code_ending(own) { own } else { name }
}

/// A stem without its last `-1` or ` (1)`, or the UUID that Canvas adds after many uploads. Nothing if it has none.
pub fn without_copy_mark(stem: &str) -> Option<&str> {
    let parts: Vec<_> = stem.rsplitn(6, '-').collect();
    if parts.len() == 6 && parts[..5].iter().map(|part| part.len()).eq([12, 4, 4, 4, 8]) {
        return Some(parts[5]);
    }
    let (before, number) = match stem.strip_suffix(')') {
        Some(open) => open.rsplit_once('(')?,
        None => stem.rsplit_once('-')?,
    };
    (is_number(number) && number.len() <= 2 && !before.is_empty()).then(|| before.trim_end_matches([' ', '+']))
}
