//! A protocol's sandbox: its nodes on a plain network, with nothing planned.
//!
//! It is made from the protocol's first scenario, and [`About::sandbox`] says what differs. `offers.rs` finds the requests
//! that a node serves.

use crate::drawing::Annotations;
use crate::drawing::is_textbook;
use crate::file;
use crate::model::{Prose, Scenario};
use crate::session::{Progress, Session};
use crate::start_table::has_start;
use netsplit_protocols::About;
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::{Intervention, Link, Time, told};

/// A sandbox opens after at most so many events, even if it is so large that it is not ready then.
const MOST_EVENTS_TO_READY: u32 = 20_000;
/// A calm moment is sought for so many seconds of watching. In a large system, some message is always on its way.
const SECONDS_TO_CALM: u64 = 10;

/// A sandbox's name among the scenarios of its protocol.
pub const SANDBOX: &str = "sandbox";

/// The full name of a protocol's sandbox: `raft/sandbox`.
pub fn sandbox_name(protocol: &str) -> String {
    format!("{protocol}/{SANDBOX}")
}

/// Whether a scenario is a sandbox, perhaps with other nodes or settings.
pub fn is_sandbox(scenario: &Scenario) -> bool {
    scenario.name.split_once('/') == Some((&scenario.protocol, SANDBOX))
}

/// Whether a scenario is a sandbox without the moves of a saved run. Wrong clocks at the start are a part of the scene.
pub fn is_unplayed_sandbox(scenario: &Scenario) -> bool {
    let mut plan = scenario.timeline.iter();
    is_sandbox(scenario) && plan.all(|it| it.when.at == Time::ZERO && matches!(it.what, Intervention::Clock(..)))
}

/// Plays a sandbox that has just been opened until it is ready for a person's first action. Any other run stays as it is.
pub fn get_ready(session: &mut dyn Session) {
    let scenario = session.scenario();
    // A mistake in a person's own script must stop the run where they see it happen.
    if !is_unplayed_sandbox(scenario) || scenario.script().is_some() {
        return;
    }
    // A given start is what the person wants to see.
    let ready_after = if has_start(scenario) { None } else { session.about().sandbox.ready_after };
    let Some(after) = ready_after else {
        session.advance(Time::ZERO, MOST_EVENTS_TO_READY);
        return;
    };
    let latest = Time::ZERO + after + scenario.pace.scale(SECONDS_TO_CALM, 1);
    session.advance(Time::ZERO + after, MOST_EVENTS_TO_READY);
    while let Some(last) = session.in_flight().iter().map(|mail| mail.due).max() {
        let left = MOST_EVENTS_TO_READY.saturating_sub(session.cursor().events);
        if last > latest || session.advance(last, left) != Progress::Reached {
            return;
        }
    }
}

/// A protocol's sandbox, made from its first scenario.
pub(crate) fn sandbox_of(first: Scenario, about: &About) -> Scenario {
    let mut sandbox = sandbox_like(first, about);
    let setup = about.sandbox;
    sandbox.pace = setup.pace.unwrap_or(sandbox.pace);
    sandbox.until += setup.ready_after.unwrap_or_default();
    if !setup.changes.is_empty() {
        let text = format!("protocol = \"{}\"\n{}", about.name, setup.changes);
        let changes = file::parse(&text).expect("a test opens every sandbox");
        sandbox.nodes.extend(changes.nodes);
        sandbox.config.extend(changes.config);
        sandbox.picture = changes.picture.or(sandbox.picture);
        sandbox.timeline = changes.timeline;
    }
    sandbox
}

/// The sandbox with the nodes, settings, picture and pace of a scenario.
pub fn sandbox_like(mut model: Scenario, about: &About) -> Scenario {
    let (en, zh) = (about.title.en, about.title.chinese());
    let title = told!("{en}: sandbox", "{zh}：沙盒");
    let mut watch = told!(
        "Nothing is planned here. Send requests, crash nodes and cut links, or play by hand and deliver each message yourself.",
        "这里没有任何预定的安排。你可以发送请求、让节点崩溃、切断链路，也可以切换到手动，亲自送达每条消息。"
    );
    if is_textbook(&model) {
        // The names and the exercise go with the events.
        model.drawing = Annotations::default();
        model.picture = Some(PictureKind::Diagram);
        watch = told!(
            "Draw the diagram as you would on paper. The protocol runs on what you draw, and computes the numbers.",
            "像在纸上一样画出时空图。协议会按你画的图运行，并算出各个数字。"
        );
    }
    Scenario {
        name: sandbox_name(&model.protocol),
        prose: Prose { title: title.en, watch: watch.en },
        prose_zh: Some(Prose { title: title.zh, watch: watch.zh }),
        bugs: Vec::new(),
        link: Link { latency: model.link.latency, fifo: model.link.fifo, ..Link::default() },
        special: Vec::new(),
        disk_lies: false,
        timeline: Vec::new(),
        workload: Vec::new(),
        expect: Vec::new(),
        ..model
    }
}
