//! The passed levels of an exercise or a lab. The browser keeps them for the exam that was passed, so a pass does not
//! count for a later exam under the same name.
//!
//! Releases up to a5d4e88 kept one number for each name, under `exercise.NAME`. Those are only read.

use super::origin::Origin;
use super::sites;
use crate::app::state::editor::code::key_of;
use netsplit_run::lab::{LabFile, SiteLab};
use netsplit_run::{Scenario, exercise_digest, gallery};
use netsplit_teaching::address::SitePath;

/// One version of an exercise or a lab.
#[derive(Clone, Default, PartialEq, Debug)]
pub(crate) struct Exam {
    /// The same for all versions.
    pub name: String,
    /// Of what decides the grade.
    pub digest: String,
    version: Version,
    /// The names under which earlier releases kept its levels.
    released_names: Vec<String>,
    released_for: ReleasedFor,
}

#[derive(Clone, Copy, Default, PartialEq, Debug)]
enum Version {
    Current,
    Earlier,
    /// Anybody may have changed it, so the original does not mention its passes.
    #[default]
    Unconfirmed,
}

/// The exam that a number of an earlier release counts for.
#[derive(Clone, Copy, Default, PartialEq, Debug)]
enum ReleasedFor {
    This,
    Another,
    /// A teacher's earlier files are unknown, so it is the first version that this browser meets.
    #[default]
    FirstSeen,
}

/// The most levels that were passed in this browser.
#[derive(Clone, Copy, Default, PartialEq, Debug)]
pub(crate) struct Passed {
    /// Of an exam itself.
    pub levels: usize,
    /// Of its earlier versions.
    pub earlier: usize,
}

impl Exam {
    /// The exam of a lab whose drafts are kept under `key`.
    pub fn of_lab(lab: &LabFile, key: String) -> Exam {
        let of_site = lab.address.as_deref().and_then(SiteLab::at);
        Exam {
            name: if lab.address.is_some() { key.clone() } else { format!("own-lab/{}", lab.title.en) },
            digest: format!("{:x}", lab.exam_digest()),
            version: if lab.newer_address().is_some() { Version::Earlier } else { Version::Current },
            released_names: vec![key],
            released_for: match of_site {
                Some(lab) if lab.is_first_version() => ReleasedFor::This,
                Some(_) => ReleasedFor::Another,
                None => ReleasedFor::FirstSeen,
            },
        }
    }

    /// The exam of the exercise that is checked.
    pub fn of_exercise(scenario: &Scenario, origin: &Origin) -> Exam {
        let (name, by_title) = (key_of(scenario), key_of(&Scenario { name: String::new(), ..scenario.clone() }));
        let is_file = SitePath::is_in_name(&name);
        let (version, released_names, released_for) = match origin {
            Origin::Loading => (Version::Unconfirmed, Vec::new(), ReleasedFor::Another),
            Origin::Changed(..) => (Version::Unconfirmed, vec![by_title], ReleasedFor::FirstSeen),
            Origin::Unknown if is_file => (Version::Unconfirmed, vec![by_title], ReleasedFor::FirstSeen),
            Origin::Earlier(_) => (Version::Earlier, vec![name.clone(), by_title], ReleasedFor::This),
            // Three releases with three exams used this name, and the number does not say which one stored it.
            _ if gallery::find(&name).is_some() => {
                (Version::Current, vec![name.clone(), by_title], ReleasedFor::Another)
            }
            _ => (Version::Current, vec![name.clone()], ReleasedFor::FirstSeen),
        };
        Exam { name, digest: format!("{:x}", exercise_digest(scenario)), version, released_names, released_for }
    }

    /// Reads what was passed.
    pub fn passed(&self) -> Passed {
        let others = self.versions().into_iter().filter(|digest| *digest != self.digest);
        let mut earlier = others.map(|digest| number(&self.key(&digest))).max().unwrap_or(0);
        let mut levels = number(&self.key(&self.digest));
        for name in &self.released_names {
            match number(&format!("exercise.{name}")) {
                0 => {}
                released if self.claims(name) => levels = levels.max(released),
                released => earlier = earlier.max(released),
            }
        }
        Passed { levels, earlier: if self.version == Version::Current { earlier } else { 0 } }
    }

    /// Notes that so many levels were passed. Another tab may have come further.
    pub fn pass(&self, levels: usize) {
        let (key, mut versions) = (self.key(&self.digest), self.versions());
        sites::store(&key, &levels.max(number(&key)).to_string());
        if self.version != Version::Unconfirmed && !versions.contains(&self.digest) {
            versions.push(self.digest.clone());
            sites::store(&format!("exams.{}", self.name), &versions.join(" "));
        }
    }

    /// The batch at which a check failed last.
    pub fn failed_last(&self) -> Option<usize> {
        sites::recall(&self.failure_key())?.parse().ok()
    }
    /// Notes that one.
    pub fn fail(&self, batch: usize) {
        sites::store(&self.failure_key(), &batch.to_string());
    }
    fn failure_key(&self) -> String {
        format!("failed.{}.{}", self.name, self.digest)
    }

    /// Whether the number that an earlier release kept under a name counts for this exam. The first answer is stored.
    fn claims(&self, name: &str) -> bool {
        if self.released_for != ReleasedFor::FirstSeen {
            return self.released_for == ReleasedFor::This;
        }
        let key = format!("first-exam.{name}");
        let first = sites::recall(&key);
        if first.is_none() {
            sites::store(&key, &self.digest);
        }
        first.is_none_or(|first| first == self.digest)
    }

    /// The digests of the versions with a passed level.
    fn versions(&self) -> Vec<String> {
        let all = sites::recall(&format!("exams.{}", self.name)).unwrap_or_default();
        all.split_whitespace().map(str::to_owned).collect()
    }

    fn key(&self, digest: &str) -> String {
        format!("passed.{}.{digest}", self.name)
    }
}

fn number(key: &str) -> usize {
    sites::recall(key).and_then(|text| text.parse().ok()).unwrap_or(0)
}
