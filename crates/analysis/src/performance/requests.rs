//! The outcomes of client requests, and the system availability derived from them.

use super::uptime::Uptime;
use crate::variant::variant_name;
use netsplit_protocols::about::{REFUSALS, UNKNOWN, UNSUPPORTED};
use netsplit_run::session::OpNow;
use netsplit_sim::{NodeId, Span, Time};
use serde::Serialize;

/// A client's request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Request {
    /// Where it was made.
    pub node: NodeId,
    /// The type of the operation: `put`.
    pub kind: String,
    /// When it was made.
    pub invoked: Time,
    /// What became of it.
    pub fate: RequestFate,
}

/// What becomes of a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RequestFate {
    /// It was answered within the limit, after so long.
    InTime(Span),
    /// It was answered after the limit.
    Late(Span),
    /// It was answered that nothing was done.
    Refused(Span),
    /// It was not answered, and the limit is over.
    Unanswered,
    /// It is not answered yet, and the limit is not over.
    Open,
    /// There is no such operation: that says nothing of how the system is.
    Unsupported,
}

/// How many requests came to what.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[serde(rename_all = "kebab-case")]
pub struct Tally {
    /// Answered within the limit.
    pub in_time: u32,
    /// Answered later.
    pub late: u32,
    /// Answered that nothing was done.
    pub refused: u32,
    /// Not answered within the limit, nor since.
    pub unanswered: u32,
    /// Not answered yet, and still in time.
    pub open: u32,
    /// Operations that there are none of.
    pub unsupported: u32,
}

impl Request {
    /// An operation as it stands at a time.
    pub fn of(op: &OpNow, now: Time, limit: Span) -> Request {
        let invoked = op.invoked.1;
        let fate = match op.answer.as_ref().filter(|(.., said)| variant_name(said) != UNKNOWN) {
            Some((.., said)) if variant_name(said) == UNSUPPORTED => RequestFate::Unsupported,
            Some((_, at, said)) if REFUSALS.contains(&variant_name(said)) => RequestFate::Refused(at.since(invoked)),
            Some((_, at, _)) if at.since(invoked) <= limit => RequestFate::InTime(at.since(invoked)),
            Some((_, at, _)) => RequestFate::Late(at.since(invoked)),
            None if now.since(invoked) > limit => RequestFate::Unanswered,
            None => RequestFate::Open,
        };
        Request { node: op.node, kind: variant_name(&op.op).to_owned(), invoked, fate }
    }

    /// How long it took, if what was asked for was done.
    pub(crate) fn latency(&self) -> Option<Span> {
        match self.fate {
            RequestFate::InTime(after) | RequestFate::Late(after) => Some(after),
            RequestFate::Refused(_) | RequestFate::Unanswered | RequestFate::Open | RequestFate::Unsupported => None,
        }
    }
    /// Whether it was answered in time; nothing while that is open, or if it never could be.
    pub(crate) fn served(&self) -> Option<bool> {
        match self.fate {
            RequestFate::Open | RequestFate::Unsupported => None,
            fate => Some(matches!(fate, RequestFate::InTime(_))),
        }
    }
    /// When it was known what became of it.
    fn settled(&self, limit: Span) -> Time {
        match self.fate {
            RequestFate::InTime(after) | RequestFate::Refused(after) => self.invoked + after,
            RequestFate::Late(_) | RequestFate::Unanswered | RequestFate::Open | RequestFate::Unsupported => {
                self.invoked + limit
            }
        }
    }
}

impl Tally {
    /// Counts requests.
    pub fn of<'a>(requests: impl IntoIterator<Item = &'a Request>) -> Tally {
        let mut tally = Tally::default();
        for request in requests {
            let count = match request.fate {
                RequestFate::InTime(_) => &mut tally.in_time,
                RequestFate::Late(_) => &mut tally.late,
                RequestFate::Refused(_) => &mut tally.refused,
                RequestFate::Unanswered => &mut tally.unanswered,
                RequestFate::Open => &mut tally.open,
                RequestFate::Unsupported => &mut tally.unsupported,
            };
            *count += 1;
        }
        tally
    }
    /// How many were made.
    pub fn asked(&self) -> u32 {
        self.settled() + self.open + self.unsupported
    }
    /// Of how many it is known whether they were answered in time.
    pub fn settled(&self) -> u32 {
        self.in_time + self.late + self.refused + self.unanswered
    }
    /// How many did what was asked for.
    pub(crate) fn answered(&self) -> u32 {
        self.in_time + self.late
    }
}

/// The system as its clients see it: from one request to the next, it is up if that request is answered in time. Of requests
/// at the same moment one is enough, since a workload may ask every node where only the primary serves. Nothing if nobody asked.
pub fn service(requests: &[Request], limit: Span) -> Option<Uptime> {
    let moments = || requests.chunk_by(|one, next| one.invoked == next.invoked);
    let known = || moments().filter_map(|all| Some((all[0].invoked, served_any(all)?)));
    let (from, _) = known().next()?;
    let until =
        requests.iter().filter(|request| request.served().is_some()).map(|request| request.settled(limit)).max();
    Some(Uptime::of(from, until?, known()))
}

/// Whether one of the requests was answered in time; nothing while one still may be.
fn served_any(requests: &[Request]) -> Option<bool> {
    let served = requests.iter().filter_map(Request::served).max()?;
    let is_open = requests.iter().any(|request| request.fate == RequestFate::Open);
    (served || !is_open).then_some(served)
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::{EventId, OpId};
    use serde_json::{Value, json};

    fn millis(n: u64) -> Time {
        Time::ZERO + Span::millis(n)
    }

    fn op(invoked: u64, answer: Option<(u64, Value)>) -> OpNow {
        let answer = answer.map(|(at, said)| (EventId(1), millis(at), said));
        let op = json!({ "put": { "key": "x", "value": "1" } });
        OpNow { id: OpId(0), node: NodeId(0), life: 0, op, invoked: (EventId(0), millis(invoked)), answer }
    }

    fn requests(ops: &[OpNow], now: u64) -> Vec<Request> {
        ops.iter().map(|op| Request::of(op, millis(now), Span::millis(100))).collect()
    }

    #[test]
    fn in_time_is_within_the_limit_and_not_a_refusal() {
        let ops = [
            op(0, Some((100, json!("ok")))),
            op(0, Some((101, json!({ "value": "1" })))),
            op(0, Some((1, json!({ "not-leader": { "hint": "n2" } })))),
            op(0, None),
            op(400, None),
            op(0, Some((0, json!("unsupported")))),
            op(0, Some((50, json!("timed-out")))),
        ];
        let requests = requests(&ops, 500);
        let fates: Vec<_> = requests.iter().map(|request| request.fate).collect();
        let (limit, more) = (Span::millis(100), Span::millis(101));
        let refused = RequestFate::Refused(Span::millis(1));
        assert_eq!(
            fates,
            [
                RequestFate::InTime(limit),
                RequestFate::Late(more),
                refused,
                RequestFate::Unanswered,
                RequestFate::Open,
                RequestFate::Unsupported,
                RequestFate::Unanswered
            ]
        );
        let tally = Tally::of(&requests);
        assert_eq!(tally, Tally { in_time: 1, late: 1, refused: 1, unanswered: 2, open: 1, unsupported: 1 });
        assert_eq!((tally.asked(), tally.settled(), tally.answered()), (7, 5, 2));
        assert_eq!(requests[0].kind, "put");
        assert!(requests.iter().flat_map(Request::latency).eq([limit, more]), "refusals have no latency");
    }

    #[test]
    fn the_system_is_as_the_latest_request_found_it() {
        let served = |at: u64| op(at, Some((at + 10, json!("ok"))));
        let refused = |at: u64| op(at, Some((at + 5, json!("not-here"))));
        let ops = [served(50), refused(150), op(200, None), served(350), served(450), op(460, None)];
        let service = service(&requests(&ops, 500), Span::millis(100)).expect("somebody asked");
        assert_eq!((service.up, service.down), (Span::millis(210), Span::millis(200)), "50..150, 350..460; 150..350");
        assert_eq!((service.mttf(), service.mttr()), (Some(Span::millis(210)), Some(Span::millis(200))));
        assert_eq!(super::service(&requests(&ops[5..], 500), Span::millis(100)), None, "nothing is known yet");
    }
}
