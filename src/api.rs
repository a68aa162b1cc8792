//! The JavaScript API: plays a run from JavaScript or TypeScript. Arguments and results are plain data. An invalid
//! argument throws an `Error` that says what is accepted.

mod crossing;
mod entry;

use crossing::{declared, error, list, own, time, timed, whole};
use js_sys::Reflect;
use netsplit_analysis::curve::{Curve, curves};
use netsplit_analysis::performance::{LIMIT, measure, report};
use netsplit_run::branches::Branches;
use netsplit_run::{
    Cursor, JUDGED_WITHIN, Link, MailNow, NodeNow, OpNow, Progress, Scenario, Session, Verdict, View, catalogue, file,
    gallery, link, open, open_link, verdicts,
};
use netsplit_sim::trace::{EventRow, What};
use netsplit_sim::{EventId, Evidence, MsgId, MsgName, NodeId, Span, Violation};
use serde_json::{Value, json};
use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = include_str!("api.d.ts");

/// The version of this module.
#[wasm_bindgen]
pub fn version() -> String {
    env!("CARGO_PKG_VERSION").to_owned()
}

/// The names of the scenarios in the gallery.
#[wasm_bindgen]
pub fn scenarios() -> Vec<String> {
    gallery::entries().map(|entry| entry.full_name()).collect()
}

/// The names of the protocols.
#[wasm_bindgen]
pub fn protocols() -> Vec<String> {
    catalogue::protocols().iter().map(|about| about.name.to_owned()).collect()
}

/// A run: it plays, stops, goes back, and can be interfered with.
#[wasm_bindgen]
pub struct Run {
    session: Box<dyn Session>,
    verified: Option<bool>,
}

#[wasm_bindgen]
impl Run {
    /// Opens a scenario of the gallery by its name (`raft/calm`), a scenario file (its text, as TOML), or a link.
    /// A `seed`, if given, replaces the scenario's own.
    pub fn open(
        source: &str,
        #[wasm_bindgen(unchecked_optional_param_type = "bigint | number | null")] seed: JsValue,
    ) -> Result<Run, JsValue> {
        let seed = whole(&seed, "a seed")?;
        let text = source.trim();
        if let Some(scenario) = gallery::find(text) {
            return Run::start(Scenario { seed: seed.unwrap_or(scenario.seed), ..scenario });
        }
        if text.contains('\n') || text.contains('=') {
            let session = file::open(source).map_err(error)?;
            return match seed {
                Some(seed) => Run::start(Scenario { seed, ..session.scenario().clone() }),
                None => Ok(Run { session, verified: None }),
            };
        }
        let link = link::decode(text).map_err(error)?;
        match seed {
            Some(seed) => {
                let mut run = Run::start(Scenario { seed, ..link.scenario })?;
                run.session.plan(&link.interventions).map_err(error)?;
                Ok(run)
            }
            None => Run::follow(&link),
        }
    }

    fn start(scenario: Scenario) -> Result<Run, JsValue> {
        open(scenario).map(|session| Run { session, verified: None }).map_err(error)
    }
    fn follow(link: &Link) -> Result<Run, JsValue> {
        let opened = open_link(link).map_err(error)?;
        Ok(Run { session: opened.session, verified: Some(opened.verdict == Verdict::Verified) })
    }

    /// For a run opened from a link: whether it is, event by event, the run that the link was made from.
    #[wasm_bindgen(getter)]
    pub fn verified(&self) -> Option<bool> {
        self.verified
    }
    /// The scenario as a scenario file, with its seed.
    #[wasm_bindgen(getter)]
    pub fn scenario(&self) -> String {
        file::print(self.session.scenario())
    }
    /// The nodes' names, by id.
    #[wasm_bindgen(getter)]
    pub fn names(&self) -> Vec<String> {
        self.session.names().to_vec()
    }
    /// Where the cursor is.
    #[wasm_bindgen(getter, unchecked_return_type = "Cursor")]
    pub fn cursor(&self) -> Result<JsValue, JsValue> {
        let Cursor { events, time } = self.session.cursor();
        timed(json!({ "events": events }), &[("time", time.0)])
    }
    /// The hash of the run up to the cursor: sixteen hexadecimal digits.
    #[wasm_bindgen(getter)]
    pub fn hash(&self) -> String {
        format!("{:016x}", self.session.hash())
    }
    /// How many events are recorded, before and after the cursor.
    #[wasm_bindgen(getter)]
    pub fn recorded(&self) -> u32 {
        self.session.trace().len()
    }
    /// The link to the run as it stands, without an address and `#` before it. Throws if the run is too large for a link.
    #[wasm_bindgen(getter)]
    pub fn link(&self) -> Result<String, JsValue> {
        link::encode(&Link {
            scenario: self.session.scenario().clone(),
            interventions: self.session.interventions().to_vec(),
            cursor: self.session.cursor(),
            hash: self.session.hash(),
            view: View::default(),
            branches: Branches::default(),
        })
        .map_err(error)
    }

    /// Plays up to a time in nanoseconds, but at most `budget` events (all there are, if not given).
    #[wasm_bindgen(unchecked_return_type = "Progress")]
    pub fn advance(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "bigint | number")] until: JsValue,
        budget: Option<u32>,
    ) -> Result<String, JsValue> {
        let progress = match self.session.advance(time(&until)?, budget.unwrap_or(u32::MAX)) {
            Progress::Reached => "reached",
            Progress::Paused => "paused",
            Progress::Violated => "violated",
            Progress::Full => "full",
        };
        Ok(progress.to_owned())
    }
    /// Goes one event forward; false if nothing is left to happen.
    pub fn step(&mut self) -> bool {
        self.session.step()
    }
    /// Goes to the moment right after the first `events` events, back or (as far as recorded) forward.
    pub fn seek(&mut self, events: u32) {
        self.session.seek(events);
    }
    /// Goes to a time in nanoseconds, back or (as far as recorded) forward.
    #[wasm_bindgen(js_name = seekTime)]
    pub fn seek_time(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "bigint | number")] to: JsValue,
    ) -> Result<(), JsValue> {
        self.session.seek_time(time(&to)?);
        Ok(())
    }

    /// Intervenes at the cursor, and returns the number of the event.
    pub fn intervene(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Intervention")] what: JsValue,
    ) -> Result<u32, JsValue> {
        let entry = match what.as_string() {
            Some(text) => text,
            None => {
                let value: Value = serde_wasm_bindgen::from_value(what).map_err(error)?;
                entry::toml(&value).ok_or_else(|| error(entry::NOT_AN_ENTRY))?
            }
        };
        let what = entry::planned(self.session.scenario(), &entry).map_err(error)?;
        self.session.intervene(what).map(|EventId(event)| event).map_err(error)
    }
    /// Takes back the latest intervention; false if there is none.
    pub fn undo(&mut self) -> bool {
        self.session.undo()
    }

    /// Every node as it is at the cursor.
    #[wasm_bindgen(unchecked_return_type = "NodeNow[]")]
    pub fn nodes(&self) -> Result<JsValue, JsValue> {
        let trace = self.session.trace();
        let one = |node: NodeNow| {
            let mut value = serde_json::to_value(&node).map_err(error)?;
            value["name"] = self.name(node.id).into();
            value["lamport"] = node.latest.and_then(|latest| trace.event(latest)).map_or(0, |row| row.lamport).into();
            declared(value)
        };
        list(self.session.nodes().into_iter().map(one))
    }
    /// One node in full, by name.
    #[wasm_bindgen(unchecked_return_type = "StateNow")]
    pub fn state(&self, node: &str) -> Result<JsValue, JsValue> {
        let names = self.session.names();
        let id = names.iter().position(|name| name == node).and_then(|id| u16::try_from(id).ok());
        let state = id.and_then(|id| self.session.state(NodeId(id)));
        let state =
            state.ok_or_else(|| error(format!("no node is called {node:?}: there are {}", names.join(", "))))?;
        declared(own(serde_json::to_value(&state).map_err(error)?))
    }
    /// The recorded events from one number up to another.
    #[wasm_bindgen(unchecked_return_type = "RunEvent[]")]
    pub fn events(&self, from: Option<u32>, to: Option<u32>) -> Result<JsValue, JsValue> {
        let rows = self.session.trace().events_in(from.unwrap_or(0)..to.unwrap_or(u32::MAX));
        list(rows.map(|(id, row)| timed(self.event(id, row), &[("at", row.at.0)])))
    }
    /// The messages on their way at the cursor.
    #[wasm_bindgen(js_name = inFlight, unchecked_return_type = "MailNow[]")]
    pub fn in_flight(&self) -> Result<JsValue, JsValue> {
        let one = |mail: MailNow| {
            let MsgName { from, to, nth, copy } = mail.name;
            let (from, to) = (self.name(from), self.name(to));
            let value = json!({
                "id": mail.id, "type": mail.tag.name, "from": from, "to": to, "nth": nth, "copy": copy,
                "doomed": mail.doomed, "lie": mail.lie,
            });
            timed(value, &[("sent", mail.sent.0), ("due", mail.due.0)])
        };
        list(self.session.in_flight().into_iter().map(one))
    }
    /// What a message of the recorded run says, by its number.
    #[wasm_bindgen(unchecked_return_type = "unknown")]
    pub fn message(&self, id: u32) -> Result<JsValue, JsValue> {
        declared(own(self.session.message(MsgId(id)).unwrap_or_default()))
    }
    /// The client operations invoked up to the cursor, in order.
    #[wasm_bindgen(unchecked_return_type = "OpNow[]")]
    pub fn history(&self) -> Result<JsValue, JsValue> {
        let one = |op: OpNow| {
            let (answered, answer) = op.answer.map_or((None, Value::Null), |(_, at, answer)| (Some(at.0), answer));
            let value = json!({
                "id": op.id, "node": self.name(op.node), "op": own(op.op), "answered": null, "answer": own(answer),
            });
            let answered = answered.map(|at| ("answered", at));
            let times: Vec<_> = [("invoked", op.invoked.1.0)].into_iter().chain(answered).collect();
            timed(value, &times)
        };
        list(self.session.history().into_iter().map(one))
    }
    /// What the clients of a store of keys and values saw up to the cursor, judged by one consistency model after the other:
    /// its name, and the verdict with what shows it, operations by their places in the history; nothing for other protocols.
    #[wasm_bindgen(unchecked_return_type = "Judged[]")]
    pub fn verdicts(&self) -> Result<JsValue, JsValue> {
        let history = verdicts::as_judged(self.session.scenario(), self.session.history());
        let mut all = Vec::new();
        verdicts::judge(self.session.about(), &history, JUDGED_WITHIN, |judged| all.push(judged));
        declared(serde_json::to_value(&all).map_err(error)?)
    }
    /// All violations recorded so far: the first of each invariant.
    #[wasm_bindgen(unchecked_return_type = "Violation[]")]
    pub fn violations(&self) -> Result<JsValue, JsValue> {
        let piece = |it: &Evidence| json!({ "node": self.name(it.node), "event": it.event, "text": it.text });
        let one = |it: &Violation| {
            let evidence: Vec<Value> = it.evidence.iter().map(piece).collect();
            json!({ "invariant": it.invariant, "event": it.event, "evidence": evidence })
        };
        declared(self.session.violations().iter().map(one).collect())
    }
    /// The protocol's measures over what is recorded, each as a step curve.
    #[wasm_bindgen(unchecked_return_type = "MeasureOverRun[]")]
    pub fn measures(&self) -> Result<JsValue, JsValue> {
        list(curves(&*self.session).iter().map(measured))
    }
    /// How well the run went up to the cursor. A request is answered in time within `limit` nanoseconds: a second, if not
    /// given.
    #[wasm_bindgen(unchecked_return_type = "Performance")]
    pub fn performance(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "bigint | number | null")] limit: JsValue,
    ) -> Result<JsValue, JsValue> {
        let limit = whole(&limit, "a length of time in nanoseconds")?;
        let performance = measure(&*self.session, limit.map_or(LIMIT, Span));
        declared(report::json(&performance, self.session.names()))
    }
    /// How each expectation of the scenario stands.
    #[wasm_bindgen(unchecked_return_type = "Outcome[]")]
    pub fn expectations(&self) -> Result<JsValue, JsValue> {
        declared(serde_json::to_value(self.session.expectations()).map_err(error)?)
    }
}

/// A measure with its points, each of which has its time.
fn measured(curve: &Curve) -> Result<JsValue, JsValue> {
    let Curve { name, unit, points, until } = curve;
    let written: Vec<Value> = points.iter().map(|(at, value)| json!({ "at": at.0, "value": value })).collect();
    let measure = timed(json!({ "name": name, "unit": unit, "points": written }), &[("until", until.0)])?;
    let points = points.iter().map(|(at, value)| timed(json!({ "value": value }), &[("at", at.0)]));
    Reflect::set(&measure, &"points".into(), &list(points)?)?;
    Ok(measure)
}

impl Run {
    fn name(&self, node: NodeId) -> &str {
        self.session.names().get(node.index()).map_or("", String::as_str)
    }

    /// An event without its time.
    fn event(&self, id: EventId, row: &EventRow) -> Value {
        let trace = self.session.trace();
        let (kind, what, message) = match row.what {
            What::Boot => ("boot", None, None),
            What::Durable => ("durable", None, None),
            What::Timer(name) => ("timer", Some(name), None),
            What::Deliver(msg) => ("deliver", trace.message(msg).map(|row| row.tag.name), Some(msg.0)),
            What::Fault(index) => ("fault", trace.faults().get(index as usize).map(|fault| fault.name()), None),
        };
        json!({
            "id": id,
            "node": row.somewhere().map(|node| self.name(node)),
            "kind": kind,
            "what": what,
            "message": message,
            "cause": row.cause.some(),
            "before": row.before.some(),
            "lamport": row.lamport,
            "lines": trace.lines_of(id).collect::<Vec<_>>(),
        })
    }
}
