//! The current run: its session, the selection, and the playback state.

mod latest_moves;
mod milestones;
mod moves;
mod notes;
mod own_notes;
mod pictures;
mod playback;
mod requests;
mod roles;
mod start_time;

use crate::app::state::editor::run_code::RunCode;
use crate::app::state::searches::breakpoints::Breakpoints;
use milestones::Milestones;
pub(crate) use moves::Undone;
use netsplit_draw::{CutLine, Language, Showing};
use netsplit_exchange::{ExportFormat, Extent};
use netsplit_program::EventCode;
use netsplit_protocols::{About, Role};
use netsplit_run::branches::Branches;
use netsplit_run::offers::Offers;
use netsplit_run::sandbox::{get_ready, is_sandbox};
use netsplit_run::{
    Capabilities, Cursor, Link, NodeNow, Scenario, Selection, Session, Tree, Unplayable, Verdict, View, branches, file,
    open,
};
use netsplit_sim::{EventId, MsgId, MsgName, NodeId, Planned, Prominence, Span, Time, Violation};
use netsplit_teaching::lesson::Direction;
use notes::RunNotes;
pub(crate) use notes::reading_time;
use pictures::Pictures;
use roles::Roles;
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

/// How fast runs can be played: a name, and how many times the scenario's own pace. The last one has no limit.
pub(crate) const SPEEDS: [(&str, u64, u64); 13] = [
    ("1/16", 1, 16),
    ("1/8", 1, 8),
    ("1/4", 1, 4),
    ("1/2", 1, 2),
    ("1", 1, 1),
    ("2", 2, 1),
    ("4", 4, 1),
    ("8", 8, 1),
    ("16", 16, 1),
    ("64", 64, 1),
    ("256", 256, 1),
    ("1000", 1000, 1),
    ("", 0, 1),
];
/// The place of the scenario's own pace among [`SPEEDS`].
pub(crate) const NORMAL: usize = 4;

/// So many seconds somebody watches before that for which a scenario was opened.
const LEAD_IN: u64 = 2;

/// Wall time longer than this between two frames is not caught up with, in milliseconds.
pub(crate) const LONGEST_FRAME: f64 = 100.0;

/// So many events of a person's own code are played at once, to come to a moment.
pub(crate) const MOST_AT_ONCE: u32 = 200_000;

/// What a link that was opened has shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Standing {
    /// The run was started here.
    Fresh,
    /// The same events, with the same state after each, as whoever sent it saw.
    Verified,
    /// This build behaves differently.
    Differs,
}

/// A run and how it is looked at.
pub(crate) struct CurrentRun {
    session: Box<dyn Session>,
    branches: Branches,
    /// What is selected, in all views at once.
    pub selection: Option<Selection>,
    /// An event that the selected one is compared with.
    pub pinned: Option<EventId>,
    /// A cut through the run, to see whether it is consistent.
    pub cut: Option<CutLine>,
    /// What the space-time diagram is to show of it, and how.
    pub showing: Showing,
    /// Whether that began as a lesson or notes need it, and not as the person has set it.
    pub has_authors_diagram: bool,
    pictures: Pictures,
    milestones: Milestones,
    notes: RunNotes,
    /// Nodes gathered for a common fate, such as being cut off.
    pub gathered: Vec<NodeId>,
    /// Whether a plain click gathers nodes.
    pub gathering: bool,
    /// What the run is played for.
    pub breakpoints: Breakpoints,
    /// Whether people are at work on the network and not on the run.
    pub editing: bool,
    /// An index into [`SPEEDS`].
    pub speed: usize,
    /// What the link showed that the run was opened from.
    pub standing: Standing,
    /// The code that a program ran. After a change, it is of another run until the next frame.
    pub code: Option<Rc<RunCode>>,
    /// What a lesson shows of the run, and what it calls the nodes in the page's language.
    direction: Direction,
    names: Option<Vec<String>>,
    roles: RefCell<Roles>,
    offers: Offers,
    /// The interventions that one action has made together, each with the time of the last. They are undone together.
    batches: Vec<(Time, Range<usize>)>,
    /// The event of the move that the person has just made.
    latest_move: Option<EventId>,
    /// Where the latest single step has led.
    stepped_to: Option<Cursor>,
    /// The branch that keeps what was undone last, until somebody opens or names it.
    undone_branch: Option<u32>,
    playing: bool,
    /// Time stands still while somebody chooses what to do.
    held: bool,
    /// Violations whose callout has been closed.
    dismissed: Vec<&'static str>,
    /// The run was stopped at its scenario's end once; from then on it may be played without limit.
    past_end: bool,
    /// Simulated time that playing owes, below a nanosecond.
    owed: f64,
}

impl CurrentRun {
    /// Starts a scenario. A sandbox is played until it is ready.
    pub fn start(scenario: Scenario) -> Result<CurrentRun, Unplayable> {
        let mut run = CurrentRun::around(open::open(scenario)?);
        get_ready(&mut *run.session);
        Ok(run)
    }

    /// Opens a link and replays it.
    pub fn follow(link: &Link) -> Result<CurrentRun, Unplayable> {
        let opened = open::open_link(link)?;
        let mut run = CurrentRun::around(opened.session);
        run.standing = match opened.verdict {
            Verdict::Verified => Standing::Verified,
            Verdict::Differs { .. } => Standing::Differs,
        };
        run.past_end = run.session.cursor().time >= run.session.scenario().until;
        run.selection = link.view.selection.filter(|it| run.exists(*it));
        run.pictures.follow(link.view.picture);
        run.branches = link.branches.clone();
        if let Some(branch) = run.branches.get(run.branches.current()).filter(|_| run.branches.all().len() > 1) {
            // As far as it was recorded, for what is done now is done in its past.
            let upto = branch.upto;
            if upto.events > link.cursor.events {
                run.session.fast_forward(upto);
                run.session.seek(link.cursor.events);
            }
        }
        // The moves after the cursor are recorded, too: they stay in view, and another move begins a branch.
        if let Some(last) = link.interventions.last().map(|it| it.when).filter(|_| run.capabilities().can_play_by_hand)
        {
            let is_ahead = branches::begun(last, run.session.trace()).events >= run.cursor().events;
            if is_ahead {
                run.record(last.at, MOST_AT_ONCE);
            }
        }
        Ok(run)
    }

    /// Starts a scenario shortly before what it is about. One can go back to what came before.
    pub fn start_lively(scenario: Scenario) -> Result<CurrentRun, Unplayable> {
        if is_sandbox(&scenario) {
            return CurrentRun::start(scenario);
        }
        let begin = start_time::of(&scenario)?;
        let mut run = CurrentRun::start(scenario)?;
        run.reach(begin, u32::MAX);
        Ok(run)
    }

    /// A run that has just begun.
    pub fn around(session: Box<dyn Session>) -> CurrentRun {
        CurrentRun {
            pictures: Pictures::of(&*session),
            milestones: Milestones::default(),
            notes: RunNotes::of(session.scenario()),
            session,
            branches: Branches::default(),
            selection: None,
            pinned: None,
            cut: None,
            showing: Showing::default(),
            has_authors_diagram: false,
            gathered: Vec::new(),
            gathering: false,
            breakpoints: Breakpoints::default(),
            editing: false,
            speed: NORMAL,
            standing: Standing::Fresh,
            code: None,
            direction: Direction::default(),
            names: None,
            roles: RefCell::default(),
            offers: Offers::default(),
            batches: Vec::new(),
            latest_move: None,
            stepped_to: None,
            undone_branch: None,
            playing: false,
            held: false,
            dismissed: Vec::new(),
            past_end: false,
            owed: 0.0,
        }
    }

    /// The code that a program ran in an event, if that is known.
    pub fn code_of(&self, event: EventId) -> Option<&EventCode> {
        self.code.as_ref()?.of(self.session())?.get(&event)
    }

    /// Cuts through the run at the moment that is shown, or no longer.
    pub fn turn_cut(&mut self) {
        let (nodes, now) = (self.session.names().len(), self.cursor().time);
        self.cut = if self.cut.is_some() { None } else { Some(CutLine::straight(nodes, now)) };
    }
    /// The run.
    pub fn session(&self) -> &dyn Session {
        &*self.session
    }
    /// The run, to be moved through.
    pub fn session_mut(&mut self) -> &mut dyn Session {
        &mut *self.session
    }
    /// What the protocol says about itself.
    pub fn about(&self) -> &'static About {
        self.session.about()
    }
    /// What can be done with the run.
    pub fn capabilities(&self) -> Capabilities {
        Capabilities::of(self.session.scenario())
    }
    /// Whether it runs a protocol of the catalogue, and not somebody's own code or log.
    pub fn is_built_in(&self) -> bool {
        let can = self.capabilities();
        can.can_replay && !can.can_edit_source && !can.needs_runtime
    }
    /// Shows only what `direction` shows, under its names.
    pub fn direct(&mut self, direction: Direction, language: Language) {
        self.names = direction.names(&*self.session, |name| language.either(name));
        self.direction = direction;
    }
    /// What is shown of the run.
    pub fn direction(&self) -> &Direction {
        &self.direction
    }
    /// What the nodes are called on the page, by id. Conditions and files use the session's names.
    pub fn names(&self) -> &[String] {
        self.names.as_deref().unwrap_or(self.session.names())
    }
    /// What a node is called on the page.
    pub fn name(&self, node: NodeId) -> &str {
        self.names().get(node.index()).map_or("?", String::as_str)
    }
    /// How many links there are.
    pub fn links(&self) -> usize {
        let nodes = (0..self.session.names().len() as u16).map(NodeId);
        nodes.map(|node| self.session.neighbours(node).len()).sum::<usize>() / 2
    }
    /// Where the cursor is.
    pub fn cursor(&self) -> Cursor {
        self.session.cursor()
    }
    /// Whether it plays, or would if nobody were choosing.
    pub fn playing(&self) -> bool {
        self.playing
    }
    /// Writes a stretch of the run in the format of another tool. Returns the file, and the events in it.
    pub fn export(&mut self, format: ExportFormat, events: Range<u32>) -> (String, Range<u32>) {
        // The page holds an export in its memory.
        let extent = Extent { has_bodies: false, most_bytes: 256 << 20 };
        let mut bytes = Vec::new();
        let written = netsplit_exchange::export(&mut *self.session, format, events, extent, None, &mut bytes);
        (String::from_utf8(bytes).expect("every format is text"), written.expect("writing to memory cannot fail"))
    }
    /// The run as a scenario file, with all that was done to it in its timeline.
    pub fn scenario_file(&self) -> String {
        file::print(&self.session.scenario().clone().with_deeds(self.session.interventions()))
    }
    /// What files about the run are called.
    pub fn file_name(&self) -> String {
        let scenario = self.session.scenario();
        let name = if scenario.name.is_empty() { &scenario.prose.title } else { &scenario.name };
        let plain = |letter: char| if letter.is_alphanumeric() || "-_.".contains(letter) { letter } else { '-' };
        let name: String = name.chars().take(80).map(plain).collect();
        if name.is_empty() { "netsplit".to_owned() } else { name }
    }
    /// Whether simulated time passes right now.
    pub fn moving(&self) -> bool {
        self.playing && !self.held && !self.notes.holds_run()
    }
    /// Simulated time per second of watching; nothing if there is no limit.
    pub fn pace(&self) -> Option<Span> {
        let (_, num, den) = SPEEDS[self.speed.min(SPEEDS.len() - 1)];
        (num > 0).then(|| self.session.scenario().pace.scale(num, den))
    }

    fn exists(&self, selection: Selection) -> bool {
        let nodes = self.session.names().len();
        match selection {
            Selection::Node(node) => node.index() < nodes,
            Selection::Link(from, to) => from.index() < nodes && to.index() < nodes,
            Selection::Event(event) => event.0 < self.session.trace().len(),
            Selection::Message(name) => self.message(name).is_some(),
        }
    }

    // --- looking ---

    /// Selects something; an event also becomes the moment that is shown.
    pub fn select(&mut self, selection: Option<Selection>) {
        if let Some(Selection::Event(event)) = selection {
            self.go_to(event.0.saturating_add(1));
        }
        self.selection = selection;
    }

    /// Adds a node to those gathered, or takes it out.
    pub fn gather(&mut self, node: NodeId) {
        match self.gathered.iter().position(|it| *it == node) {
            Some(at) => drop(self.gathered.remove(at)),
            None => {
                self.gathered.push(node);
                self.gathered.sort_unstable();
            }
        }
    }

    /// The number of a message in this run.
    pub fn message(&self, name: MsgName) -> Option<MsgId> {
        let trace = self.session.trace();
        trace.messages_in(0..trace.sent()).rev().find(|(_, row)| row.name == name).map(|(id, _)| id)
    }

    /// The event that is being told of: the selected one, or the latest.
    pub fn event_shown(&self) -> Option<EventId> {
        match self.selection {
            Some(Selection::Event(event)) => Some(event),
            _ => self.cursor().latest(),
        }
    }

    /// The violation to be shown: the latest that has happened by now and has not been waved away.
    pub fn alarm(&self) -> Option<&Violation> {
        let events = self.cursor().events;
        let mut seen = self.session.violations().iter().filter(|it| it.event.0 < events);
        seen.rfind(|it| !self.dismissed.contains(&it.invariant))
    }
    /// Closes the callout of a violation.
    pub fn dismiss(&mut self, invariant: &'static str) {
        self.dismissed.push(invariant);
    }
    /// Shows the callouts again.
    pub fn raise_alarms(&mut self) {
        self.dismissed.clear();
    }

    /// Lets everybody start, and no time pass.
    pub fn wake(&mut self) {
        self.session.advance(Time::ZERO, u32::MAX);
    }
    /// Plays so many events, and says which message was the first to go where no link is, if one did: then the
    /// protocol does not ask which links there are.
    pub fn first_stray(&mut self, events: u32) -> Option<(NodeId, NodeId)> {
        self.session.advance(Time::NEVER, events);
        let trace = self.session.trace();
        let linked = |name: MsgName| self.session.neighbours(name.from).binary_search(&name.to).is_ok();
        let mut sent = trace.messages_in(0..trace.sent()).map(|(_, row)| row.name);
        sent.find(|name| name.from != name.to && !linked(*name)).map(|name| (name.from, name.to))
    }

    /// The node in charge, if one is.
    pub fn leader(&self) -> Option<NodeId> {
        leader_among(&self.session.nodes()).map(|node| node.id)
    }
    /// What is known of a role.
    pub fn role(&self, name: &str) -> Option<&'static Role> {
        self.about().roles.iter().find(|role| role.name == name)
    }

    // --- changing the course of things ---

    /// What the run could also have come to.
    pub fn branches(&self) -> &Branches {
        &self.branches
    }
    /// Plays another branch, at the time that is shown if it goes that far.
    pub fn switch_branch(&mut self, to: u32) -> Result<(), Unplayable> {
        if to == self.branches.current() {
            return Ok(());
        }
        self.session = self.branches.switch(to, &*self.session)?;
        self.undone_branch.take_if(|number| *number == to);
        self.set_playing(false);
        self.after_change();
        Ok(())
    }
    /// Plays the branch in which all this is done, at a moment of it. If there is none, it is added under this name, and
    /// leaves the branch `from` if that is still there.
    pub fn open_branch(
        &mut self,
        from: u32,
        interventions: Vec<Planned<Tree>>,
        at: Cursor,
        name: &str,
    ) -> Result<(), Unplayable> {
        if self.branches.get(from).is_some() {
            self.switch_branch(from)?;
        }
        // A branch leaves what is recorded.
        self.reach(at.time, at.events);
        let number = self.add_branch(interventions, at, name);
        self.switch_branch(number).inspect_err(|_| self.branches.remove(number))?;
        self.session.fast_forward(at);
        self.past_end |= at.time >= self.session.scenario().until;
        self.go_to(at.events);
        self.raise_alarms();
        Ok(())
    }
    /// Adds a branch that is recorded up to `at`, unless there is one with these interventions, and returns its number.
    /// A branch that has a name keeps it.
    pub fn add_branch(&mut self, interventions: Vec<Planned<Tree>>, at: Cursor, name: &str) -> u32 {
        let number = self.branches.add(&*self.session, interventions, at);
        if self.branches.get(number).is_some_and(|branch| branch.name.is_empty() && branch.parent.is_some()) {
            self.branches.rename(number, name);
        }
        number
    }
    /// Calls a branch something.
    pub fn rename_branch(&mut self, number: u32, name: &str) {
        self.branches.rename(number, name);
        self.undone_branch.take_if(|undone| *undone == number);
    }
    /// Forgets a branch.
    pub fn remove_branch(&mut self, number: u32) {
        self.branches.remove(number);
    }
    /// What was recorded and is no longer so must not stay selected.
    fn after_change(&mut self) {
        self.breakpoints.forget();
        self.roles.take();
        self.latest_move = None;
        self.selection = self.selection.filter(|it| self.exists(*it));
        self.standing = Standing::Fresh;
        self.dismissed.retain(|name| self.session.violations().iter().any(|it| it.invariant == *name));
    }

    /// Everything that a link to this moment carries.
    pub fn link(&self, view: View) -> Link {
        Link {
            scenario: self.session.scenario().clone(),
            interventions: self.session.interventions().to_vec(),
            cursor: self.cursor(),
            hash: self.session.hash(),
            view: View { selection: self.selection, ..view },
            branches: self.branches.noted(&*self.session),
        }
    }
}

/// Of the nodes in charge, the one with the highest figure.
fn leader_among(nodes: &[NodeNow]) -> Option<&NodeNow> {
    let leads = |node: &&NodeNow| node.face.as_ref().is_some_and(|face| face.prominence == Prominence::Leading);
    let figure = |node: &&NodeNow| node.face.as_ref().and_then(|face| face.headline).map_or(0, |(_, value)| value);
    nodes.iter().filter(leads).max_by_key(|node| (figure(node), std::cmp::Reverse(node.id)))
}
