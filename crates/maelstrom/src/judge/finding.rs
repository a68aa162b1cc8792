//! The results of judging.

use netsplit_text::Bilingual;

/// The verdict on one property of a test.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Finding {
    /// The property's name, such as `linearizable` or `available`.
    pub property: &'static str,
    /// Whether it holds; `None` if that is unknown.
    pub holds: Option<bool>,
    /// The name of what is wrong, such as `lost-write`.
    pub anomaly: Option<&'static str>,
    /// The verdict in a sentence.
    pub sentence: Bilingual,
    /// The indexes of a few records that show the anomaly, or why the verdict is unknown, in ascending order.
    pub operations: Vec<usize>,
    /// Whether the verdict is unknown only because the checker could not decide it.
    pub(super) is_too_hard: bool,
    /// What the history lacks for a verdict.
    pub(super) missing: Option<Missing>,
}

/// What a history lacks for a verdict.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Missing {
    /// Enough operations that succeeded.
    Successes,
    /// An answer to the final reads.
    FinalRead,
    /// Service at the end: a node is silent, or a kind of operation fails.
    Service,
    /// A read of what somebody else has written.
    Sharing,
}

impl Finding {
    pub(super) fn kept(property: &'static str, sentence: Bilingual) -> Finding {
        let operations = Vec::new();
        Finding { property, holds: Some(true), anomaly: None, sentence, operations, is_too_hard: false, missing: None }
    }

    pub(super) fn unknown(property: &'static str, sentence: Bilingual) -> Finding {
        Finding { holds: None, ..Finding::kept(property, sentence) }
    }

    pub(super) fn lacking(property: &'static str, missing: Missing, sentence: Bilingual) -> Finding {
        Finding { missing: Some(missing), ..Finding::unknown(property, sentence) }
    }

    pub(super) fn too_hard(property: &'static str, sentence: Bilingual) -> Finding {
        Finding { is_too_hard: true, ..Finding::unknown(property, sentence) }
    }

    pub(super) fn broken(
        property: &'static str,
        anomaly: &'static str,
        sentence: Bilingual,
        operations: Vec<usize>,
    ) -> Finding {
        Finding { holds: Some(false), anomaly: Some(anomaly), operations, ..Finding::kept(property, sentence) }
    }
}

/// The verdict on a property that no client's operation shows.
pub fn finding(property: &'static str, holds: bool, sentence: Bilingual) -> Finding {
    Finding { holds: Some(holds), ..Finding::kept(property, sentence) }
}

/// Whether nothing has failed, but the checker has given up. That is no fault of the program.
pub fn is_too_hard(report: &Report) -> bool {
    report.failure().is_none() && report.findings.iter().any(|finding| finding.is_too_hard)
}

/// What the history lacks, if that is why it has no verdict.
pub fn missing(report: &Report) -> Option<Missing> {
    report.findings.iter().find_map(|finding| finding.missing)
}

/// The verdicts on a history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Report {
    /// One for each of the test's [properties](crate::Test::properties), in their order.
    pub findings: Vec<Finding>,
    /// What a reader should know, although it breaks no promise.
    pub remarks: Vec<Bilingual>,
}

impl Report {
    /// Whether the test passed; `None` if nothing failed but something is unknown.
    pub fn holds(&self) -> Option<bool> {
        if self.failure().is_some() {
            return Some(false);
        }
        self.findings.iter().all(|finding| finding.holds.is_some()).then_some(true)
    }

    /// The first property that fails.
    pub fn failure(&self) -> Option<&Finding> {
        self.findings.iter().find(|finding| finding.holds == Some(false))
    }
}
