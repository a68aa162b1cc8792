//! Plays a reliable link that sends one message at a time, for the kinds that ask about retries.

use crate::practice::Scene;
use crate::practice::play::Play;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::Tree;
use netsplit_sim::{Intervention, MsgId, NodeId, Span};

pub(super) const SENDER: NodeId = NodeId(0);
pub(super) const RECEIVER: NodeId = NodeId(1);
pub(super) const TEXTS: [&str; 3] = ["A", "B", "C"];

pub(super) struct StopAndWait {
    pub messages: usize,
    /// The sender gives a message up after so many tries.
    pub most_tries: Option<u64>,
    pub drops_duplicates: bool,
}

/// What happens to a try.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fate {
    Lost,
    AckLost,
    Acknowledged,
}

/// A run to its end.
pub(super) struct Run {
    /// The first loss, and the end of the run.
    pub first_loss: Option<Scene>,
    pub end: Scene,
    /// The text of each try, and of each copy that has arrived.
    pub sent: Vec<String>,
    pub arrived: Vec<String>,
    pub deliveries: i64,
}

impl StopAndWait {
    /// Its run with these entries of a timeline, before anything is sent.
    pub fn open(&self, timeline: &str) -> Option<Play> {
        let bugs = if self.drops_duplicates { "" } else { "'no-deduplication'" };
        Play::of(&format!(
            "protocol = 'reliable-link'\nbugs = [{bugs}]\nuntil = '2s'\npace = '40ms'\nnetwork.latency = '20ms'\n\
             config = {{ window = 1, retry = '60ms', give-up = {} }}\ntimeline = [{timeline}]",
            self.most_tries.unwrap_or(0)
        ))
    }

    /// Gives each try its fate, through all messages. Later ones succeed. Nothing if the sender is done before the last fate.
    pub fn run(&self, fates: &[Fate]) -> Option<Run> {
        let mut play = self.open("")?;
        let (mut sent, mut arrived, mut first_loss) = (Vec::new(), Vec::new(), None);
        let mut texts = TEXTS[..self.messages].iter();
        for id in (0..).map(MsgId) {
            let is_sent = |play: &Play| play.session.trace().message(id).is_some();
            let is_done = |play: &Play| play.session.history().iter().all(|request| request.answer.is_some());
            let now = play.run_until(&|play| is_sent(play) || is_done(play))?;
            // The sender gets each text only when it is done with the one before, so that their bars stand apart.
            if !is_sent(&play) {
                let Some(text) = texts.next() else { break };
                play.run_to(now + Span::millis(10));
                send(&mut play, text)?;
            }
            let now = play.run_until(&is_sent)?;
            let name = play.session.trace().message(id)?.name;
            if name.from == SENDER {
                sent.push(play.session.message(id)?.pointer("/Data/parcel/text")?.as_str()?.to_owned());
            } else {
                arrived.push(sent.last()?.clone());
            }
            let loss = if name.from == SENDER { Fate::Lost } else { Fate::AckLost };
            if fates.get(sent.len() - 1) == Some(&loss) {
                play.run_to(now + Span::millis(14));
                play.act(Intervention::Drop(name))?;
                first_loss.get_or_insert_with(|| diagram(&play, &[]));
            }
        }
        let (_, deliveries) = play.session.nodes().into_iter().nth(RECEIVER.index())?.face?.headline?;
        let end = diagram(&play, &["delivered"]);
        (sent.len() >= fates.len()).then_some(Run { first_loss, end, sent, arrived, deliveries: deliveries as i64 })
    }
}

/// Asks the sender to send a text.
pub(super) fn send(play: &mut Play, text: &str) -> Option<()> {
    let send = Tree::Map([("text".into(), Tree::Text(text.into()))].into());
    play.act(Intervention::Invoke(SENDER.into(), Tree::Map([("send".into(), send)].into())))
}

/// The run as it stands, with these rows of its nodes.
pub(super) fn diagram(play: &Play, rows: &[&str]) -> Scene {
    let mut scene = play.scene(PictureKind::Diagram);
    scene.show.rows = Some(rows.iter().map(|row| (*row).to_owned()).collect());
    (scene.show.hides_figures, scene.show.hides_roles, scene.show.hides_heartbeats) = (true, true, false);
    scene
}
