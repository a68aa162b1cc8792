//! Real processes. Only their messages are known. What they show comes through another pipe, in no order with those.

use super::interface::{Code, Wanted, Wording};
use super::recording::Recording;
use crate::why::record::Record;
use crate::why::story::Story;
use netsplit_sim::{MsgId, Trace, told};

impl Code for Recording {
    fn has_hidden_state(&self) -> bool {
        true
    }

    fn has_variables(&self) -> bool {
        false
    }

    fn wordings(&self, record: &Record, events: &[Wanted]) -> Vec<Wording> {
        let mut all = Vec::new();
        for Wanted { event, .. } in events {
            let mut wording = Wording::default();
            if let Some(node) = record[*event].node
                && self.stop == Some(*event)
            {
                wording.sentence = Some(told!("The test stops because of {}", "测试因 {} 而停止", record.name(node)));
            }
            if record.requests.iter().any(|request| request.asked == *event && request.answered.is_none()) {
                wording.remark = Some(told!("no reply to it is recorded", "记录中没有对它的回复"));
            }
            all.push(wording);
        }
        all
    }
}

impl Recording {
    /// Gives a story the log's numbers. A log has no message where the receiver's clock knew of the send already.
    pub fn renumber(&self, story: &mut Story, log: &Trace) {
        for step in &mut story.steps {
            for event in step.faults.iter_mut().chain([&mut step.event]) {
                *event = self.events[event.index()];
            }
        }
        for arrow in &mut story.arrows {
            arrow.message = log.sent_by(self.sends[arrow.message.index()]).next().map_or(MsgId(u32::MAX), |(id, _)| id);
        }
    }
}
