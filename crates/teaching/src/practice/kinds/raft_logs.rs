//! Logs that Raft can leave behind, and an election among them.

use super::numbered_nodes::{id, name};
use crate::practice::Scene;
use crate::practice::draw::Draw;
use crate::practice::play::Play;
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::{Intervention, Span, Time};
use netsplit_text::{Bilingual, told, words};

/// By then every vote has been counted, and no new leader has been heard.
const COUNTED: Time = Time(Span::millis(21).0);

/// The terms of each server's entries. No log is empty.
#[derive(Clone, Debug)]
pub(super) struct Logs(pub Vec<Vec<u64>>);

impl Logs {
    /// Makes up a history, so that the logs are reachable. In each term, a server that a majority can vote for appends entries, and
    /// some followers receive a part of its log before it crashes. All have heard of the last term, whose votes no longer matter.
    pub fn draw(draw: &mut Draw, terms: u64) -> Option<Logs> {
        let mut logs = Logs(vec![vec![1; 1 + draw.index(draw.by_size([2, 3, 3]))]; draw.by_size([3, 5, 5])]);
        for term in 1..=terms {
            let possible = logs.not_behind_a_majority(&end);
            // The logs diverge when a server leads that is behind, so it is preferred.
            let some = [(); 3].map(|()| possible[draw.index(possible.len())]);
            let leader = some.into_iter().min_by_key(|server| end(&logs.0[*server]))?;
            let appended = draw.within(u64::from(term > 1)..=2);
            logs.0[leader].extend((0..appended).map(|_| term));
            let own = logs.0[leader].clone();
            for log in &mut logs.0 {
                let sent = &own[..own.len().saturating_sub(draw.index(3)).max(1)];
                if draw.one_in(2) && !log.starts_with(sent) {
                    *log = sent.to_vec();
                }
            }
        }
        let longest = draw.by_size([5, 6, 7]);
        logs.0.iter().all(|log| log.len() <= longest).then_some(logs)
    }

    /// The servers whose logs measure at least as much as those of a majority. This only selects instances: a run gives the answer.
    pub fn not_behind_a_majority(&self, measure: &dyn Fn(&[u64]) -> (u64, usize)) -> Vec<usize> {
        let voters = |own: &[u64]| self.0.iter().filter(|log| measure(log) <= measure(own)).count();
        (0..self.0.len()).filter(|server| voters(&self.0[*server]) * 2 > self.0.len()).collect()
    }

    /// A run that starts from these logs. With `appends`, a new leader appends an entry at once.
    pub fn start(&self, appends: bool) -> Option<Play> {
        let mut file = format!(
            "protocol = 'raft'\npace = '10ms'\nnodes = {{ server = {}, client = 0 }}\nnetwork.latency = '10ms'\n\
             disk.write = '0ms'\nconfig.noop-on-election = {appends}\n[start]\n",
            self.0.len()
        );
        for (server, log) in self.0.iter().enumerate() {
            file += &format!("{}.log = '{}'\n", name(server), written(log));
        }
        Play::of(&file)
    }

    /// A run in which one server has asked all others for their votes, and has their answers.
    pub fn election(&self, candidate: usize, appends: bool) -> Option<Play> {
        let mut play = self.start(appends)?;
        play.act(Intervention::Fire(id(candidate).into(), None))?;
        play.run_to(COUNTED);
        Some(play)
    }

    pub fn in_words(&self) -> Bilingual {
        let log = |(server, log): (usize, &Vec<u64>)| told!("{}: {}", "{}：{}", name(server), written(log));
        let all = Bilingual::joined(&Vec::from_iter(self.0.iter().enumerate().map(log)), words("; ", "；"));
        told!([all], "The terms of the entries, from index 1 on: {all}.", "各条目的任期（从索引 1 起）：{all}。")
    }

    /// Logs as exams write them: `"112 1 13"`.
    #[cfg(test)]
    pub fn of(text: &str) -> Logs {
        Logs(text.split(' ').map(|log| log.bytes().map(|digit| u64::from(digit - b'0')).collect()).collect())
    }
}

/// The term and the index of the last entry.
pub(super) fn end(log: &[u64]) -> (u64, usize) {
    (log.last().copied().unwrap_or(0), log.len())
}

pub(super) fn leads(play: &Play, server: usize) -> bool {
    play.role(id(server)).is_some_and(|role| role == "leader")
}

/// The other servers that have voted for a candidate.
pub(super) fn voters(play: &Play, candidate: usize) -> Vec<usize> {
    let has_voted = |server: usize| play.state(id(server), "/votedFor").is_some_and(|vote| vote == name(candidate));
    (0..play.names().len()).filter(|server| *server != candidate && has_voted(*server)).collect()
}

/// The picture of the logs.
pub(super) fn scene(play: &Play, look: &[usize]) -> Scene {
    let mut scene = Scene { look: look.iter().copied().map(id).collect(), ..play.scene(PictureKind::Grid) };
    scene.show.rows = Some(["log", "votes", "voted for"].map(String::from).into());
    scene
}

fn written(log: &[u64]) -> String {
    Vec::from_iter(log.iter().map(u64::to_string)).join(" ")
}
