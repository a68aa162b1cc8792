//! Decides which exam an open exercise is checked by.
//!
//! A link can hold any exam under any name. So the open exercise is compared with its original: the gallery's, or the
//! file beside the page that its name stands for.
//!
//! That only informs an honest reader. A grade comes from the command, which takes nothing but the solution from a
//! link.

use netsplit_search::grade::{Difference, Exercise};

/// How the open exercise stands to its original.
#[derive(Clone, Default, PartialEq, Debug)]
pub(crate) enum Origin {
    /// It is the original.
    #[default]
    Original,
    /// It has the original's name and exam in another run, such as one that a check has found. The original is checked.
    OtherRun,
    /// It is the original of an earlier release, and is checked by its own exam. This one has replaced it.
    Earlier(Box<Exercise>),
    /// It is a lab of an earlier release, and is checked by its own levels.
    EarlierLab,
    /// It differs so from this original, and is checked as it is.
    Changed(Difference, Box<Exercise>),
    /// There is no original to compare it with.
    Unknown,
    /// The original is on its way.
    Loading,
}

/// The exercise that is checked for an open one, and how the open one stands to its original.
pub(crate) fn to_check(open: Exercise, original: Option<Exercise>) -> (Exercise, Origin) {
    let (exercise, origin) = match original.map(|original| (open.difference(&original), original)) {
        None => (open, Origin::Unknown),
        Some((None, original)) => (original, Origin::Original),
        Some((Some(Difference::Scenario), original)) if !open.scenario().name.is_empty() => {
            (original, Origin::OtherRun)
        }
        Some((Some(difference), original)) => (open, Origin::Changed(difference, original.into())),
    };
    let newer = exercise.newer_version().filter(|_| matches!(origin, Origin::Original | Origin::OtherRun));
    (exercise, newer.map_or(origin, |newer| Origin::Earlier(newer.into())))
}
