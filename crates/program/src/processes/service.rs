//! One of Maelstrom's services.

use super::{Settings, send, skip};
use crate::about::{Line, SERVICE};
use crate::activity::Activity;
use crate::deployment::Deployment;
use crate::letter::{Envelope, Letter, short};
use crate::protocol::{Program, View};
use crate::request::Request;
use netsplit_maelstrom::{self as maelstrom, Address, ServiceKind};
use netsplit_sim::card::{Card, Row, Value, words};
use netsplit_sim::{Cx, Face, Fixed, NodeId, OpId, Process, Span, Time};
use serde::{Serialize, Serializer};
use std::sync::Arc;

#[derive(Clone, Hash, Serialize)]
pub(crate) struct Service {
    #[serde(skip)]
    deployment: Settings,
    #[serde(skip)]
    data: Data,
    #[serde(skip)]
    activity: Activity,
}

/// A service keeps everything through a crash. It is empty until its first request.
#[derive(Clone, Hash, Default)]
pub(crate) struct Data(Option<maelstrom::Service>);

impl Data {
    fn entries(&self) -> Vec<(String, String)> {
        self.0.as_ref().map(maelstrom::Service::entries).unwrap_or_default()
    }
    fn card(&self) -> Card {
        let values = self.entries().into_iter().map(|(key, value)| Value::keyed(short(&key), short(&value)).into());
        Card::new(self.0.is_some().then(|| Row::new(words("data", "数据"), values)))
    }
}

impl Serialize for Data {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.entries())
    }
}

impl Process<Program> for Service {
    type Config = Arc<Deployment>;
    type Disk = Data;

    fn boot(deployment: &Arc<Arc<Deployment>>, data: Data, _: &mut Cx<Program>) -> Service {
        Service { deployment: Fixed::new(deployment), data, activity: Activity::default() }
    }

    fn on_msg(&mut self, _from: NodeId, letter: Letter, cx: &mut Cx<Program>) {
        let request = &letter.envelope.message;
        self.activity = Activity::receiving(request);
        let kind = if let Address::Service(kind) = request.dest { kind } else { ServiceKind::LinKv };
        let service = self.data.0.get_or_insert_with(|| maelstrom::Service::new(kind));
        let answer = service.handle(request, &mut |bound| cx.choose(bound));
        cx.line(Line::Serve);
        send(&self.deployment, Envelope::new(answer), &mut self.activity, cx);
    }

    fn on_op(&mut self, id: OpId, request: Request, cx: &mut Cx<Program>) {
        self.activity = Activity::default();
        skip(id, request, cx);
    }

    fn disk(&self) -> &Data {
        &self.data
    }
    fn view(&self) -> View<'_> {
        View::idle(&self.deployment, &self.activity)
    }
    fn face(&self) -> Face {
        Face { role: SERVICE, ..Face::default() }
    }
    fn card(&self, _me: NodeId, _clock: Time, _counted: Span) -> Option<Card> {
        Some(self.data.card())
    }
    fn disk_card(_: &Arc<Deployment>, data: &Data) -> Option<Card> {
        Some(data.card())
    }
}
