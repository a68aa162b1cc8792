//! How many of the runs with one fault, two faults and so on a hunt has played.

use netsplit_text::{Bilingual, grouped, told};
use serde::{Deserialize, Serialize};

/// How far a hunt has come with trying every fault at every point.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct PointCoverage {
    /// The points of the run without faults.
    pub points: u64,
    /// The runs with one fault, with two, and so on, as far as their number is known. Empty before the search begins.
    pub runs: Vec<RunCount>,
}

/// The runs with a certain number of faults.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct RunCount {
    /// So many were played.
    pub tried: u64,
    /// So many there are. Every part of a hunt knows all single faults, and only its own share of the others.
    pub all: u64,
}

impl PointCoverage {
    /// Adds what another part of the hunt has covered.
    pub fn add(&mut self, other: &PointCoverage) {
        if self.runs.is_empty() {
            return self.clone_from(other);
        }
        if !other.runs.is_empty() {
            self.runs.truncate(other.runs.len());
        }
        for (nth, (sum, more)) in self.runs.iter_mut().zip(&other.runs).enumerate() {
            sum.tried = sum.tried.saturating_add(more.tried);
            sum.all = if nth == 0 { sum.all } else { sum.all.saturating_add(more.all) };
        }
    }

    /// What was tried, and what that is worth. Nothing before the first fault.
    pub fn statement(&self) -> Option<Bilingual> {
        if self.runs.first()?.all == 0 {
            return Some(told!("No fault was tried at any point.", "没有在任何点上尝试故障。"));
        }
        let runs: Vec<_> = self.runs.iter().take_while(|runs| runs.all > 0).collect();
        let complete = runs.iter().take_while(|runs| runs.tried >= runs.all).count();
        let share = runs.get(complete).filter(|runs| runs.tried > 0).map(|runs| runs.share());
        let points = match self.points {
            1 => told!("1 point", "1 个点"),
            count => told!("{} points", "{} 个点", grouped(count)),
        };
        let whole = match complete {
            0 => {
                let share = share.clone()?;
                told!(
                    [share, points],
                    "Of the single faults at {points}, {share} were tried",
                    "在 {points}上，已尝试{share} 的单个故障"
                )
            }
            1 => told!([points], "Every single fault at {points} was tried", "已尝试 {points}上的每个单个故障"),
            2 => told!(
                [points],
                "Every single fault at {points} and every pair were tried",
                "已尝试 {points}上的每个单个故障和每对故障"
            ),
            most => told!(
                [points],
                "Every single fault at {points} and every combination of up to {most} were tried",
                "已尝试 {points}上的每个单个故障，以及最多 {most} 个故障的所有组合"
            ),
        };
        let rest = match (complete, share) {
            (0, _) | (_, None) => told!("", ""),
            (1, Some(share)) => told!([share], ", and {share} of the pairs", "，以及{share} 的故障对"),
            (2, Some(share)) => told!([share], ", and {share} of the triples", "，以及{share} 的三故障组合"),
            (_, Some(share)) => {
                told!([share], ", and {share} of those with one more", "，以及{share} 的再多一个故障的运行")
            }
        };
        Some(told!(
            [whole, rest],
            "{whole}{rest}. That is about one load and one timing, with faults of fixed lengths, and is no proof.",
            "{whole}{rest}。这只针对一种负载、一种时序和固定的故障时长，并非证明。"
        ))
    }
}

impl RunCount {
    /// Rounded down, so that it never claims too much.
    fn share(self) -> Bilingual {
        match u128::from(self.tried) * 100 / u128::from(self.all) {
            0 => told!("less than 1 %", "不到 1%"),
            percent => told!("{percent} %", " {percent}%"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn part(runs: &[(u64, u64)]) -> PointCoverage {
        PointCoverage { points: 212, runs: runs.iter().map(|&(tried, all)| RunCount { tried, all }).collect() }
    }

    fn first_sentence(parts: &[&[(u64, u64)]]) -> Option<String> {
        let mut sum = PointCoverage::default();
        parts.iter().for_each(|runs| sum.add(&part(runs)));
        Some(sum.statement()?.en.split_once(". ")?.0.to_owned())
    }

    #[test]
    fn parts_add_up_and_claim_no_more_than_all_of_them_have_done() {
        let (far, near) = (&[(5, 10), (60, 60), (1, 900)][..], &[(5, 10), (4, 40)][..]);
        let said = |parts: &[&[(u64, u64)]]| first_sentence(parts).expect("a fault was tried");
        assert_eq!(said(&[far, near]), "Every single fault at 212 points was tried, and 64 % of the pairs");
        assert_eq!(said(&[near, far]), said(&[far, near]));
        assert_eq!(said(&[far, &[]]), "Of the single faults at 212 points, 50 % were tried");
        assert_eq!(said(&[far, &[(4, 10)]]), "Of the single faults at 212 points, 90 % were tried");
        assert_eq!(
            said(&[far, far]),
            "Every single fault at 212 points and every pair were tried, and less than 1 % of the triples"
        );
        assert_eq!(said(&[&[(3, 3), (0, 0), (0, 0)]]), "Every single fault at 212 points was tried");
        assert_eq!(first_sentence(&[&[(0, 10)]]), None);
        assert!(part(&[(0, 0)]).statement().is_some_and(|said| said.en.starts_with("No fault was tried")));
    }
}
