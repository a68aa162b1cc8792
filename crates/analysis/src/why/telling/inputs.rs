//! What sets an event off, in words.

use crate::why::code::interface::Wording;
use crate::why::record::{Input, Record};
use crate::why::text::same;
use netsplit_sim::{Bilingual, EventId, told};

/// For any event but the arrival of a message.
pub(in crate::why) fn input_text(record: &Record, event: EventId, wording: &Wording) -> Bilingual {
    let node = record[event].node.map_or("", |node| record.name(node));
    match (record[event].input, &wording.timer) {
        (Input::Timer(_), Some(timer)) => told!([timer], "{node}'s {timer} expires", "{node} 的{timer}到期"),
        (Input::Timer(timer), None) => told!("{node}'s timer `{timer}` expires", "{node} 的定时器 `{timer}` 到期"),
        (Input::Request(index), _) => {
            told!("{node} gets the request `{}`", "{node} 收到请求 `{}`", record.requests[index].text)
        }
        (Input::Fault(index), _) => record.faults[index].text.clone(),
        (Input::Unknown, _) => same(node),
        (Input::Start, _) => told!("{node} starts", "{node} 启动"),
        (Input::Continues(earlier), _) => told!("{node} finishes {earlier}", "{node} 完成 {earlier}"),
        (Input::Message(_) | Input::Outside, _) => {
            told!("{node} runs none of the code under test", "{node} 没有运行被测代码")
        }
    }
}
