//! Explains a failure of a linked run.

use netsplit_analysis::why::{Failure, Story, contradiction_of, explain};
use netsplit_run::{Link, Scenario, open_link};
use netsplit_text::Bilingual;
use serde::{Deserialize, Serialize};

/// The failure to explain.
#[derive(Clone, Serialize, Deserialize)]
pub struct ExplainTask {
    /// The run, with its cursor after the failure.
    pub link: Box<Link>,
    /// The invariant or the consistency model.
    pub name: String,
    /// A scenario with the unchanged script, if the run has a changed one.
    pub original: Option<Scenario>,
}

/// What a worker says while it explains, in this order.
#[derive(Serialize, Deserialize)]
pub enum ExplainNews {
    Contradiction { en: String, zh: String },
    Percent(u8),
    Explained(Box<Story>),
}

/// Why an invariant or a consistency model is violated at the link's cursor; nothing if it is not.
pub fn explain_link(task: &ExplainTask, tell: &mut dyn FnMut(ExplainNews)) -> Option<Story> {
    let ExplainTask { link, name, original } = task;
    let mut session = open_link(link).ok()?.session;
    let failure = Failure::named(&*session, name)?;
    let Bilingual { en, zh } = contradiction_of(&failure);
    tell(ExplainNews::Contradiction { en, zh });
    Some(explain(&mut *session, &failure, original.as_ref(), None, &mut |percent| tell(ExplainNews::Percent(percent))))
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_run::{Progress, View, gallery, open};

    #[test]
    fn a_task_and_its_story_survive_the_way_to_the_worker_and_back() {
        let scenario = gallery::find("raft/vote-not-durable").expect("it is in the gallery");
        let mut session = open(scenario.clone()).expect("it can be played");
        assert_eq!(session.advance(scenario.until, u32::MAX), Progress::Violated);
        let (cursor, hash, branches) = (session.cursor(), session.hash(), Default::default());
        let link =
            Box::new(Link { scenario, interventions: Vec::new(), cursor, hash, view: View::default(), branches });
        let sent =
            serde_json::to_string(&ExplainTask { link, name: "election-safety".to_owned(), original: None }).unwrap();
        let task: ExplainTask = serde_json::from_str(&sent).unwrap();
        let story = explain_link(&task, &mut |_| ()).expect("it is violated");
        assert!(story.decisive.is_some());
        let back: Story = serde_json::from_str(&serde_json::to_string(&story).unwrap()).unwrap();
        assert_eq!(back, story);
        assert_eq!(explain_link(&ExplainTask { name: "log-matching".to_owned(), ..task }, &mut |_| ()), None);
    }
}
