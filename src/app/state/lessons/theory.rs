//! The state of an open theory page: its runs, their speed, and the selected nodes.

use crate::app::browser;
use crate::app::state::playing::run::{LONGEST_FRAME, NORMAL, SPEEDS};
use crate::app::state::shell::command::Command;
use netsplit_run::{Session, Unplayable};
use netsplit_sim::{NodeId, Span, Time};
use netsplit_teaching::theory::{Count, Game, Page, request_times};

/// A frame's budget for playing, in milliseconds; drawing needs the rest.
const BUDGET: f64 = 6.0;

/// Simulated time that a delivery counts for.
const DELIVERY: Span = Span::millis(10);

/// A page of theory, being played.
pub(crate) struct Theory {
    /// Its runs.
    pub game: Game,
    /// An index into [`SPEEDS`].
    pub speed: usize,
    /// The names of the nodes that are chosen.
    pub picked: Vec<String>,
    playing: bool,
    /// The runs were stopped at their end once; from then on they may be played without limit.
    past_end: bool,
    /// Simulated time that playing owes, below a nanosecond.
    owed: f64,
    /// Something has changed since panels looked.
    unseen: bool,
}

impl Theory {
    /// Begins a page, in one of its set-ups.
    pub fn open(page: &'static Page, variant: usize) -> Result<Theory, Unplayable> {
        let mut game = Game::open(page, variant)?;
        // A page that measures one request begins just before it.
        let measured = game.runs().next().and_then(request_times).filter(|_| page.counts.contains(&Count::Latency));
        if let Some(times) = measured {
            game.advance(times.start, &mut || false);
        }
        // Where people deliver the messages, nothing happens until they do.
        let playing = page.schedule.is_none() && !browser::wants_calm();
        Ok(Theory { game, speed: NORMAL, picked: Vec::new(), playing, past_end: false, owed: 0.0, unseen: false })
    }

    /// Whether simulated time passes.
    pub fn playing(&self) -> bool {
        self.playing
    }
    /// Starts or stops.
    pub fn set_playing(&mut self, playing: bool) {
        self.playing = playing;
        self.owed = 0.0;
    }
    /// Simulated time per second of watching.
    pub fn pace(&self) -> Span {
        let (_, num, den) = SPEEDS[self.speed.min(fastest())];
        self.game.pace().scale(num, den)
    }
    /// The time that the bar stands for. Runs that were played past their end make it longer.
    pub fn end(&self) -> Time {
        self.game.until().max(self.game.recorded_until())
    }
    /// Stops at a time. What is not recorded yet is played, unless the player delivers the messages.
    pub fn go_to(&mut self, time: Time) {
        self.set_playing(false);
        self.game.seek(time.min(self.game.recorded_until()));
        if self.game.page().schedule.is_none() {
            self.game.advance(time, &mut || false);
        }
    }
    /// Those of the chosen nodes that are in a run.
    pub fn picked_in(&self, run: &dyn Session) -> Vec<NodeId> {
        let names = run.names().iter().enumerate();
        names.filter(|(_, name)| self.picked.contains(name)).map(|(id, _)| NodeId(id as u16)).collect()
    }
    /// Chooses a node, or no longer.
    pub fn pick(&mut self, name: &str) {
        match self.picked.iter().position(|it| it == name) {
            Some(at) => drop(self.picked.remove(at)),
            None => self.picked.push(name.to_owned()),
        }
    }

    /// Plays for a frame. Answers with whether time has passed, and whether panels should look again, which they do at the end
    /// or if it is time for it.
    pub fn frame(&mut self, wall: f64, breath: bool) -> (bool, bool) {
        let begun = browser::now();
        let was = self.playing;
        let moved = self.play(wall, &mut || browser::now() - begun > BUDGET);
        self.unseen |= moved;
        let news = (was && !self.playing) || (self.unseen && breath);
        if news {
            self.unseen = false;
            self.game.check();
        }
        (moved, news)
    }

    /// Plays for a frame; true if time has passed.
    fn play(&mut self, wall: f64, enough: &mut dyn FnMut() -> bool) -> bool {
        if self.game.page().schedule.is_some() {
            return self.play_adversary(wall, enough);
        }
        let drawn = self.game.draw();
        if !self.playing {
            return drawn;
        }
        self.owed += wall.min(LONGEST_FRAME) / 1000.0 * self.pace().0 as f64;
        let due = self.owed.floor();
        self.owed -= due;
        let end = self.game.until();
        let stop = if self.past_end || self.game.time() >= end { Time::NEVER } else { end };
        let until = (self.game.time() + Span(due as u64)).min(stop);
        let there = self.game.advance(until, enough);
        if there && until == stop {
            self.past_end = true;
            self.playing = false;
        }
        true
    }
}

impl Theory {
    /// Looks ahead and, while it plays, delivers as the hints say: one message in so much time.
    fn play_adversary(&mut self, wall: f64, enough: &mut dyn FnMut() -> bool) -> bool {
        let busy = self.game.look_ahead(enough);
        if !self.playing {
            return busy;
        }
        self.owed += wall.min(LONGEST_FRAME) / 1000.0 * self.pace().0 as f64;
        if self.owed >= DELIVERY.0 as f64 && self.game.follow_hint() {
            self.owed = 0.0;
        }
        self.playing = self.game.scheduler().is_none_or(|scheduler| scheduler.decision().is_none());
        true
    }
}

/// The last of the speeds that has a limit: several runs without one would drift apart.
pub(crate) fn fastest() -> usize {
    SPEEDS.len() - 2
}

impl Theory {
    /// Does a command of the transport.
    pub fn command(&mut self, command: Command) {
        match command {
            Command::PlayPause => self.set_playing(!self.playing),
            Command::Slower => self.speed = self.speed.saturating_sub(1),
            Command::Faster => self.speed = (self.speed + 1).min(fastest()),
            Command::StepBack | Command::StepOn | Command::Start | Command::End => {
                self.set_playing(false);
                match command {
                    Command::StepBack => self.game.step_back(),
                    Command::StepOn if self.game.page().schedule.is_some() => {
                        self.game.follow_hint();
                    }
                    Command::StepOn => self.game.step(),
                    Command::Start => self.game.seek(Time::ZERO),
                    _ => self.game.seek(self.game.recorded_until()),
                }
            }
            _ => {}
        }
    }
}
