//! `netsplit practice`: lists the kinds of problem, or prints one problem with its answer.

use crate::args::PracticeArgs;
use crate::input::{self, InputError};
use crate::{CommandError, ExitStatus};
use netsplit_teaching::address::{Address, AddressError};
use netsplit_teaching::course;
use netsplit_teaching::lesson::plain;
use netsplit_teaching::practice::{Field, Form, KINDS, Picks, Quantity};
use netsplit_text::{Bilingual, Localise, Words, told, words};
use serde_json::json;
use std::io::Write;

/// Prints a problem, or lists the kinds.
pub fn practice(how: &PracticeArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    match &how.kind {
        Some(given) => print_problem(given, how, out)?,
        None => list(how, out)?,
    }
    Ok(ExitStatus::Well)
}

fn say(how: &PracticeArgs, text: &Bilingual) -> String {
    plain(if how.chinese { &text.zh } else { &text.en })
}

fn list(how: &PracticeArgs, out: &mut impl Write) -> Result<(), CommandError> {
    let width = KINDS.iter().map(|kind| kind.name.len()).max().unwrap_or(0);
    let (mut kinds, mut text) = (Vec::new(), String::new());
    for (number, section) in (1..).zip(course::built_in().sections) {
        let chapter = say(how, &section.title);
        text += &format!("{number}. {chapter}\n");
        for item in &section.items {
            let Ok((Address::Practice(kind), _)) = Address::parse(item) else { continue };
            let (name, title) = (kind.name, say(how, &kind.title.localise()));
            text += &format!("  {name:<width$}  {title}\n");
            kinds.push(json!({ "name": name, "title": title, "chapter": chapter }));
        }
    }
    Ok(if how.json { writeln!(out, "{}", json!({ "kinds": kinds })) } else { write!(out, "{text}") }?)
}

fn print_problem(given: &str, how: &PracticeArgs, out: &mut impl Write) -> Result<(), CommandError> {
    let (kind, mut seed) = input::practice::read(given).map_err(InputError::Unknown)?;
    if let Some(other) = how.seed {
        seed = other.try_into().map_err(|_| InputError::Unknown(AddressError::Seed(other.to_string()).to_string()))?;
    }
    let address = Address::Problem(kind, seed);
    let missing = || InputError::Unknown(format!("there is no problem {address}. Take the next number"));
    let problem = kind.problem(seed).ok_or_else(missing)?;

    let title = say(how, &kind.title.localise());
    let given = format!("{}\n{}", say(how, &problem.given), say(how, &problem.figure_in_words)).trim_end().to_owned();
    let question = format!("{}\n{}", say(how, &problem.question), how_to_answer(&problem.form, how));
    let answers = Vec::from_iter(problem.right.iter().map(|answer| say(how, &problem.form.write(answer))));
    let word = |text: Words| if how.chinese { text.zh } else { text.en };
    let answer = say(how, &problem.write_right());
    let why = problem.explain(problem.key()).map(|why| say(how, &why.sentence)).unwrap_or_default();
    let link = address.to_string();
    if how.json {
        let all = json!({
            "given": given, "question": question, "answer": answer, "link": link,
            "kind": kind.name, "seed": seed, "title": title, "answers": answers, "why": why,
        });
        return Ok(writeln!(out, "{all}")?);
    }
    writeln!(out, "{title}\n\n{given}\n\n{question}\n")?;
    writeln!(out, "{}{answer}\n{why}\n", word(words("Answer: ", "答案：")))?;
    Ok(writeln!(out, "{}{link}", word(words("Link: ", "链接：")))?)
}

/// A line that says how to answer, and one for each choice or field.
fn how_to_answer(form: &Form, how: &PracticeArgs) -> String {
    let instruction = match form {
        Form::Choices(Picks::One, _) => told!("Pick one:", "请选一个："),
        Form::Choices(Picks::Set, _) => told!("Pick all that fit, or none:", "请选出所有符合的，也可能都不符合："),
        Form::Choices(Picks::Sequence, _) => told!("Pick in order, from:", "请从中按顺序选出："),
        Form::Fields(_) => told!("Fill in:", "请填写："),
    };
    let labels = form.choices().iter().map(|choice| choice.label.clone()).chain(form.fields().iter().map(blank));
    labels.fold(say(how, &instruction), |lines, label| format!("{lines}\n  {}", say(how, &label)))
}

/// A field's label, and the shape of its value.
fn blank(Field { label, quantity, .. }: &Field) -> Bilingual {
    let shape = match quantity {
        Quantity::Number(_) => "_".to_owned(),
        Quantity::Vector(width) => format!("[{}]", vec!["_"; *width].join(", ")),
        Quantity::Millis | Quantity::Seconds | Quantity::Tolerance => format!("_ {}", quantity.unit()),
    };
    told!([label], "{label}: {shape}", "{label}：{shape}")
}
