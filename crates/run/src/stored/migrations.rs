//! Recognises what earlier releases have stored, and brings it up to date.

use crate::check::LONGEST;
use crate::exam::as_written;
use crate::model::Scenario;
use crate::program_test::{end, test_of};
use netsplit_maelstrom::{Op, Workload};
use netsplit_sim::digest::digest;
use netsplit_sim::{Span, Time};

/// The digests of the exams that the gallery's exercises had in earlier releases. Links to those keep their own exam.
/// Whoever changes an exam adds its old digest here, and leaves the scenario around it as it is.
const EARLIER_EXAMS: [(&str, &[u64]); 7] = [
    ("script/unique-ids", &[0x8845_0774_748f_44f0, 0xe22f_323c_1dd4_03e4]),
    ("script/broadcast", &[0x58c8_0f17_8441_3366, 0xe763_2f89_7910_b173]),
    ("script/counter", &[0xacd5_efc2_70ab_28ab, 0xc109_0ced_02e4_e715]),
    ("script/mutual-exclusion", &[0x6dbe_8778_e93f_da7b, 0x64ba_3b95_cf6e_dd54]),
    ("script/leader-election", &[0x0935_b96f_854b_e734, 0xa806_5e4e_df32_1a6a]),
    ("script/register", &[0xf874_c0ad_7ea3_29f0, 0x6fbd_59ed_9666_8117]),
    ("script/replicated-log", &[0x4799_5eec_b13a_3ac2, 0x1d1b_5e9c_b188_28a0]),
];

/// Whether a scenario has an exam that the gallery's exercise of this name had in an earlier release.
pub fn is_earlier_exam(name: &str, scenario: &Scenario) -> bool {
    let own = digest(as_written(scenario).as_str());
    EARLIER_EXAMS.iter().any(|(exercise, all)| *exercise == name && all.contains(&own))
}

/// The same scenario, with time for the final reads of a store. Links and files of a release without them end one timeout
/// after the time limit, and would get no verdict.
pub(super) fn with_final_reads(scenario: Scenario) -> Scenario {
    let lacks_time = test_of(&scenario).is_some_and(|test| {
        let op = match test.workload {
            Some(Workload::LinKv) => Op::Get { key: 0 },
            Some(Workload::TxnRwRegister | Workload::TxnListAppend) => Op::Txn([].into()),
            _ => return false,
        };
        scenario.until == Time::ZERO + Span::micros(test.time_limit + test.timeout(&op))
    });
    let until = end(&scenario).filter(|end| lacks_time && *end <= Time::ZERO + LONGEST).unwrap_or(scenario.until);
    Scenario { until, ..scenario }
}
