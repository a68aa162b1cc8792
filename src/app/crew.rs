//! Workers who play other runs beside the page, each its share of one search.

use super::browser;
use super::clerk::{Clerk, Said};
use crate::worker::{Coverage, Found, SearchNews, Task};

/// More workers than this are not hired.
const MOST: u64 = 8;

/// Those who take part in a search.
#[derive(Default)]
pub(crate) struct Crew {
    clerks: Vec<Clerk>,
    /// What each has played: runs, events, different situations.
    pub done: Vec<[u64; 3]>,
    /// What an exploration has gone through.
    pub coverage: Option<Coverage>,
    /// Why they cannot go on, in the words of the program; empty if this browser has no workers.
    pub failed: Option<String>,
}

impl Crew {
    /// Hires as many as the machine has room for. Each gets the task for its share: which one, of how many.
    pub fn hire(task: impl Fn(u64, u64) -> Task) -> Crew {
        Crew::of(browser::cores().saturating_sub(1).clamp(1, MOST), task)
    }
    /// The same with so many.
    pub fn of(of: u64, task: impl Fn(u64, u64) -> Task) -> Crew {
        let mut clerks: Vec<Clerk> = (0..of).filter_map(|_| Clerk::hire()).collect();
        for (part, clerk) in (0..).zip(&mut clerks) {
            clerk.give(&task(part, of));
        }
        Crew { done: vec![[0; 3]; clerks.len()], coverage: None, failed: clerks.is_empty().then(String::new), clerks }
    }
    /// Whether anybody is at work.
    pub fn is_out(&self) -> bool {
        !self.clerks.is_empty()
    }
    /// Whether all have come to the end of their tasks.
    pub fn is_done(&self) -> bool {
        self.is_out() && self.clerks.iter().all(|clerk| !clerk.is_busy())
    }
    /// Calls them back.
    pub fn dismiss(&mut self) {
        self.clerks.clear();
    }

    /// What they have found since one listened last; nothing if nobody has said a word.
    pub fn listen(&mut self) -> Option<Vec<Found>> {
        let mut finds = None;
        for (clerk, done) in self.clerks.iter_mut().zip(&mut self.done) {
            for said in clerk.listen() {
                let finds = finds.get_or_insert_with(Vec::new);
                match said {
                    Said::Part(text) => match serde_json::from_str(&text) {
                        Ok(SearchNews::Done { runs, events, reached }) => *done = [runs, events, reached],
                        Ok(SearchNews::Explored(coverage)) => self.coverage = Some(coverage),
                        Ok(SearchNews::Found(found)) => finds.push(found),
                        Err(error) => self.failed = Some(error.to_string()),
                    },
                    Said::Failed(reason) => self.failed = Some(reason),
                    Said::Done => {}
                }
            }
        }
        if self.failed.is_some() {
            self.dismiss();
        }
        finds
    }
}
