//! What holds for every kind. Each kind's own file compares it with the textbook's rule, and with published answers.

use super::draw::Draw;
use super::{Answer, Form, KINDS, Kind, Picks, Problem, Size, Spot};
use std::collections::{BTreeMap, BTreeSet};

/// The seeds that tests try: all sizes, and more of them in the long tests.
pub(super) fn seeds() -> impl Iterator<Item = u32> {
    (0..60).chain(netsplit_sample::sample(60..500))
}

/// The instance behind each seed's problem, with that problem. `draw` and `pose` are the two halves of the kind's `POSE`.
pub(super) fn instances<T>(
    kind: &Kind,
    draw: impl Fn(&mut Draw) -> Option<T>,
    pose: impl Fn(&T) -> Option<Problem>,
) -> Vec<(T, Problem)> {
    let of_seed = |seed| {
        let mut dice = Draw::new(kind.name, seed);
        let mut attempts = (0..super::MOST_ATTEMPTS).filter_map(|_| draw(&mut dice));
        attempts.find_map(|instance| pose(&instance).map(|problem| (instance, problem))).expect("a problem")
    };
    seeds().map(of_seed).collect()
}

/// The laziest answers, and each one that differs from the key in one place.
fn other_answers(problem: &Problem) -> Vec<Answer> {
    let (picks, numbers) = (problem.key().picks(), problem.key().numbers());
    let all = 0..problem.form.choices().len();
    let toggled = |place| match picks.contains(&place) {
        true => picks.iter().copied().filter(|it| *it != place).collect(),
        false => [picks, &[place]].concat(),
    };
    let changed = |place: usize, by| (0..numbers.len()).map(|it| numbers[it] + i64::from(it == place) * by).collect();
    match problem.form {
        Form::Choices(Picks::One, _) => all.map(|place| Answer::Picks(vec![place])).collect(),
        Form::Choices(how, _) => {
            let lazy = [Vec::new(), all.clone().collect(), picks.iter().rev().copied().collect()];
            all.map(toggled).chain(lazy).filter(|it| how == Picks::Set || !it.is_empty()).map(Answer::Picks).collect()
        }
        Form::Fields(_) => {
            let near = (0..numbers.len()).flat_map(|place| [changed(place, 1), changed(place, -1)]);
            near.chain([0, i64::MIN, i64::MAX].map(|it| vec![it; numbers.len()])).map(Answer::Numbers).collect()
        }
    }
}

fn check(kind: &Kind) {
    let (mut different, mut wins) = (BTreeSet::new(), BTreeMap::<String, usize>::new());
    for seed in seeds() {
        let at = format!("{}/{seed}", kind.name);
        let problem = kind.problem(seed).unwrap_or_else(|| panic!("{at} has no problem"));
        let Problem { given, figure_in_words, question, figure, form, right, .. } = &problem;
        different.insert(format!("{}{}{}", given.en, figure_in_words.en, question.en));
        for answer in right {
            assert!(problem.is_right(answer), "{at}");
            *wins.entry(form.write(answer).en).or_default() += 1;
        }
        assert!(given.zh != given.en && question.zh != question.en, "{at} lacks its Chinese");
        let run = figure.open().unwrap_or_else(|error| panic!("{at}: {error}"));
        assert_eq!(run.cursor(), figure.at, "{at}");
        let is_drawn = |spot| {
            matches!(spot, Spot::Node(node) if node.index() < run.names().len()) || matches!(spot, Spot::Event(_))
        };
        assert!(form.choices().iter().filter_map(|it| it.spot).all(is_drawn), "{at}");
        for (field, numbers) in form.filled(problem.key()) {
            assert_eq!(field.quantity.read(&field.quantity.write(numbers)).as_deref(), Ok(numbers), "{at}");
        }

        let others = other_answers(&problem);
        assert!(others.iter().any(|answer| !problem.is_right(answer)), "{at} takes every answer");
        // Explaining plays runs, so only some seeds try every answer.
        for answer in right.iter().take(1).chain(others.iter().filter(|_| seed % 5 == 0)) {
            let why = problem.explain(answer).unwrap_or_else(|| panic!("{at} does not explain {answer:?}"));
            assert_ne!(why.sentence.zh, why.sentence.en, "{at}");
            assert_eq!(why.scene.open().map(|run| run.cursor()), Ok(why.scene.at), "{at}: {answer:?}");
        }
    }
    assert!(different.len() >= 50, "{} has {} different problems", kind.name, different.len());
    for (answer, count) in wins {
        assert!(count * 10 <= seeds().count() * 6, "{}: {answer} wins {count} times", kind.name);
    }
    // A learner begins with small problems, so no answer may win most of those either.
    let small = Vec::from_iter((0..60).map(|nth| kind.problem(Size::Small.seed(nth)).expect("a problem")));
    let small = Vec::from_iter(small.iter().flat_map(|it| it.right.iter().map(|answer| it.form.write(answer).en)));
    for answer in &small {
        assert!(small.iter().filter(|it| *it == answer).count() <= 36, "{}: {answer} wins small ones", kind.name);
    }
}

#[test]
fn every_kind_has_many_problems_that_no_lazy_answer_wins_and_explains_every_answer() {
    KINDS.iter().for_each(check);
}

/// A kind's line is the digest of some of its figures' runs and right answers. Add the line of a further kind. If another changes,
/// links to that kind show other problems.
#[test]
fn a_link_keeps_its_problem() {
    let mut lines = String::new();
    for kind in KINDS {
        let mut all = String::new();
        for seed in (0..100).step_by(3).chain([12_345, u32::MAX]) {
            let problem = kind.problem(seed).expect("a problem");
            all += &format!("{} {:?}", problem.figure.open().expect("a run").hash(), problem.right);
        }
        lines += &format!("{}\t{:016x}\n", kind.name, netsplit_sim::digest::digest(all.as_str()));
    }
    assert!(lines == include_str!("kinds/digests.tsv"), "the problems have these digests:\n{lines}");
}
