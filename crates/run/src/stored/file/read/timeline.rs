//! Parses a scenario file's timeline of planned interventions.

use super::by_type::ByType;
use super::network::behaviour;
use super::{Doubt, Reader};
use crate::capabilities::Capabilities;
use crate::check::TimelineSize;
use crate::faults::{self, POWER_CUT};
use crate::file::misread::Misread;
use crate::file::value::{Fields, Read, Value};
use crate::problem::Problem;
use crate::puzzle::WaitingMessage;
use crate::tree::Tree;
use crate::workload::GAPS;
use netsplit_conditions::{SECOND_NAMES, timeline_key};
use netsplit_protocols::{Impossible, Words, words};
use netsplit_sim::stored::crash_of_timer;
use netsplit_sim::{Control, CrashMode, Intervention, Manner, Moment, MsgName, Planned, Span, Target};

/// Keys of an entry that say more about what happens there.
const MORE: [(&str, &str); 9] = [
    ("effects", "crash"),
    ("emptied", "crash"),
    ("power-cut", "crash"),
    ("timer", "fire"),
    ("offset", "clock"),
    ("drift", "clock"),
    ("write", "disk"),
    ("lies", "disk"),
    ("op", "invoke"),
];

/// The keys of the entries that name one message.
const ON_MESSAGE: [&str; 5] = ["drop", "duplicate", "deliver", "damage", "delay"];

/// A timeline that has been read.
#[derive(Default)]
pub(super) struct Timeline {
    pub entries: Vec<Planned<Tree>>,
    /// For each entry, the `[[timeline]]` table that it came from.
    pub origins: Vec<u32>,
    /// The places of the entries whose message is still to be found.
    pub by_type: Vec<(usize, ByType)>,
}

impl Reader<'_> {
    pub(super) fn timeline(&self, value: Value<'_, '_>) -> Read<Timeline> {
        let (mut timeline, mut size) = (Timeline::default(), TimelineSize::default());
        for (index, mut fields) in value.tables()?.into_iter().enumerate() {
            fields.companions(&MORE);
            let repeats = repeats(&mut fields)?;
            self.in_time(&repeats, &mut fields);
            let (what, by_type) = match self.on_message_by_type(&mut fields)? {
                Some((what, by_type)) => (vec![what], Some(by_type)),
                None => (self.interventions(&mut fields)?, None),
            };
            for what in &what {
                size.add(what, repeats.times).or_else(|flaw| fields.bad(*flaw.problem))?;
            }
            fields.done()?;
            let first = timeline.entries.len();
            for what in what {
                let planned = |when| Planned { when, what: what.clone() };
                timeline.entries.extend(repeats.moments().map(planned));
            }
            if let Some(by_type) = by_type {
                timeline.by_type.extend((first..timeline.entries.len()).map(|place| (place, by_type.clone())));
            }
            timeline.origins.resize(timeline.entries.len(), index as u32);
        }
        Ok(timeline)
    }

    /// Whether an entry happens before the run is over, as often as it says.
    fn in_time(&self, repeats: &Repeats, fields: &mut Fields<'_, '_>) {
        let (end, first) = (self.scenario.until, repeats.first.at);
        if first > end {
            let late = Misread::Late { at: first, end };
            let at = fields.get("at").map(|at| Doubt::Late(first, at.wrong(late)));
            return at.into_iter().for_each(|doubt| self.doubt(doubt));
        }
        let in_time = end.since(first).0.checked_div(repeats.every.0).unwrap_or(0) + 1;
        let late = u64::from(repeats.times).saturating_sub(in_time);
        if let Some(times) = fields.get("times").filter(|_| late > 0) {
            self.doubt(Doubt::Odd(times.wrong(Misread::PartlyLate { late, times: repeats.times, end })));
        }
    }

    /// What one entry of the timeline does: one thing, or the same in both directions.
    pub(super) fn interventions(&self, fields: &mut Fields<'_, '_>) -> Read<Vec<Intervention<Tree>>> {
        let (key, value) = fault(fields)?;
        if let Some(manner) = Manner::turned(key) {
            return Ok(vec![Intervention::Turn(self.target(value)?, manner)]);
        }
        let one = match key {
            "crash" => self.crash(value, fields)?,
            POWER_CUT => self.crash_with(value, Some(0), fields)?,
            "restart" => Intervention::Restart(self.target(value)?),
            "wipe" => Intervention::Wipe(self.target(value)?),
            "pause" => Intervention::Pause(self.target(value)?),
            "resume" => Intervention::Resume(self.target(value)?),
            "fire" => self.fire(value, fields)?,
            "clock" => {
                let offset = fields.read("offset", Value::offset)?.unwrap_or(0);
                let drift = fields.read("drift", Value::drift)?.unwrap_or(0);
                Intervention::Clock(self.target(value)?, offset, drift)
            }
            "disk" => {
                let write = fields.read("write", Value::span)?.unwrap_or(Span::ZERO);
                let lies = fields.read("lies", Value::bool)?.unwrap_or(false);
                Intervention::Disk(self.target(value)?, write, lies)
            }
            "invoke" => Intervention::Invoke(self.target(value)?, self.once(fields.need("op")?)?),
            "cut" | "mend" => {
                let [from, to] = self.target_pair(value)?;
                along(key, from, to)
            }
            "cut-both" | "mend-both" => return self.both_ways(key, value),
            "partition" => {
                let group = |value: Value<'_, '_>| value.list()?.into_iter().map(|node| self.target(node)).collect();
                Intervention::Partition(value.list()?.into_iter().map(group).collect::<Read<_>>()?)
            }
            "heal" => {
                if !value.clone().bool()? {
                    return value.bad(Misread::HealFalse);
                }
                Intervention::Heal
            }
            "by-hand" => Intervention::Control(Control::ByHand(value.bool()?)),
            "link" => self.relink(value)?,
            "network" => {
                let mut fields = value.table()?;
                let link = behaviour(&mut fields, self.scenario.link)?;
                fields.done()?;
                Intervention::Network(link)
            }
            _ => self.on_message(key, value)?,
        };
        Ok(vec![one])
    }

    fn crash(&self, node: Value<'_, '_>, fields: &mut Fields<'_, '_>) -> Read<Intervention<Tree>> {
        let power_cut = fields.read(POWER_CUT, power_cut)?.flatten();
        self.crash_with(node, power_cut, fields)
    }

    fn crash_with(
        &self,
        node: Value<'_, '_>,
        power_cut: Option<u32>,
        fields: &mut Fields<'_, '_>,
    ) -> Read<Intervention<Tree>> {
        const IGNORED: Words = words(
            "`power-cut`, `effects` and `emptied` apply only to programs, so this is an ordinary crash. To lose writes, make the `disk` slow",
            "`power-cut`、`effects` 和 `emptied` 只适用于程序，因此这是一次普通崩溃。若要丢失写入，请用 `disk` 让磁盘变慢",
        );
        let effects = fields.read("effects", |value| value.whole(0..=u16::MAX))?;
        let emptied = fields.read("emptied", |value| value.whole(1..=u16::MAX))?;
        let mode = CrashMode { effects, emptied, power_cut };
        if !mode.is_ordinary() && !Capabilities::of_protocol(&self.scenario.protocol).needs_runtime {
            self.warn(&node, IGNORED);
        }
        Ok(Intervention::Crash(self.target(node)?, mode))
    }

    fn fire(&self, node: Value<'_, '_>, fields: &mut Fields<'_, '_>) -> Read<Intervention<Tree>> {
        const RESERVED: Words = words(
            "this `fire` crashes the node, because the name of its timer is reserved for crashes. Write `crash`, or name another timer",
            "这个 `fire` 会让节点崩溃，因为该定时器名称保留给崩溃使用。请改写为 `crash`，或指定其他定时器",
        );
        let target = self.target(node.clone())?;
        let timer = fields.read("timer", Value::string)?;
        // A link would read that name as a crash, and a file must mean the same.
        if let Some(mode) = timer.as_deref().and_then(crash_of_timer) {
            self.warn(&node, RESERVED);
            return Ok(Intervention::Crash(target, mode));
        }
        Ok(Intervention::Fire(target, timer))
    }

    fn warn(&self, place: &Value<'_, '_>, words: Words) {
        let problem = Problem::Impossible(Impossible::new("timeline", words));
        self.doubt(Doubt::Odd(place.wrong(Misread::Problem(problem))));
    }

    /// An operation for once: nothing in it is drawn.
    fn once(&self, op: Value<'_, '_>) -> Read<Tree> {
        op.texts(&mut |place, text| {
            if let Some((gap, _)) = GAPS.iter().find(|(gap, _)| text.contains(gap)) {
                self.doubt(Doubt::Odd(place.wrong(Misread::GapHere(gap))));
            }
            Ok(())
        })?;
        op.tree()
    }

    fn both_ways(&self, key: &str, value: Value<'_, '_>) -> Read<Vec<Intervention<Tree>>> {
        let [a, b] = self.target_pair(value.clone())?;
        if a == b {
            return value.bad(Misread::SameEnds);
        }
        let key = key.trim_end_matches("-both");
        Ok(vec![along(key, a.clone(), b.clone()), along(key, b, a)])
    }

    fn relink(&self, value: Value<'_, '_>) -> Read<Intervention<Tree>> {
        let mut fields = value.table()?;
        let (from, to) = (self.target(fields.need("from")?)?, self.target(fields.need("to")?)?);
        let link = behaviour(&mut fields, self.scenario.link)?;
        fields.done()?;
        Ok(Intervention::Relink(from, to, link))
    }

    fn on_message(&self, key: &str, value: Value<'_, '_>) -> Read<Intervention<Tree>> {
        let mut fields = value.table()?;
        let [from, to] = self.ends(&mut fields)?;
        let nth = fields.need("nth")?.whole(0..=u32::MAX)?;
        let copy = fields.read("copy", |value| value.whole(0..=u8::MAX))?.unwrap_or(0);
        on_named_message(key, MsgName { from, to, nth, copy }, fields)
    }

    /// What an entry does, if it names a message by its type.
    fn on_message_by_type(&self, entry: &mut Fields<'_, '_>) -> Read<Option<(Intervention<Tree>, ByType)>> {
        const PROGRAM: Words =
            words("in a program's run, name a message by `nth`", "在程序的运行中，请用 `nth` 指定消息");
        const BOTH: Words = words("write `type` or `nth`, and not both", "请写 `type` 或 `nth`，不要同时写两者");
        let (key, value) = fault(entry)?;
        if !ON_MESSAGE.contains(&key) {
            return Ok(None);
        }
        let mut fields = value.table()?;
        let Some(tag) = fields.get("type") else { return Ok(None) };
        // The program may not be there yet when its file is read.
        if Capabilities::of_protocol(&self.scenario.protocol).needs_runtime {
            return tag.bad(Problem::Impossible(Impossible::new("timeline", PROGRAM)));
        }
        if fields.inner().get("nth").is_some() {
            return tag.bad(Problem::Impossible(Impossible::new("timeline", BOTH)));
        }
        let [from, to] = self.ends(&mut fields)?;
        let skip = fields.read("skip", |value| value.whole(0..=u16::MAX))?.map_or(0, usize::from);
        let span = tag.span_in_file();
        let by_type = ByType { message: WaitingMessage { tag: tag.string()?, from, to, skip }, span };
        Ok(Some((on_named_message(key, by_type.placeholder(), fields)?, by_type)))
    }
}

/// What the entry of this key does to a message. `fields` are the rest of its table.
fn on_named_message(key: &str, name: MsgName, mut fields: Fields<'_, '_>) -> Read<Intervention<Tree>> {
    let what = match key {
        "drop" => Intervention::Drop(name),
        "duplicate" => Intervention::Duplicate(name),
        "deliver" => Intervention::Deliver(name),
        "damage" => Intervention::Damage(name),
        _ => {
            debug_assert_eq!(key, "delay", "a key that is known and not read");
            Intervention::Delay(name, fields.need("by")?.span()?)
        }
    };
    fields.done()?;
    Ok(what)
}

/// The fault of an entry, by its usual key, and its value. The names that it has in searches and in the nemesis are read too.
fn fault<'a, 't>(fields: &mut Fields<'a, 't>) -> Read<(&'static str, Value<'a, 't>)> {
    const WHICH_LIE: Words = words(
        "say how the node lies: write `silence`, `equivocate`, `replay`, `corrupt` or `deceive` in place of `liar`",
        "请说明节点如何说谎：把 `liar` 改为 `silence`、`equivocate`、`replay`、`corrupt` 或 `deceive`",
    );
    let table = fields.inner();
    let has = |key: &&str| table.get(*key).is_some();
    let mut keys: Vec<_> = faults::ALL.iter().map(|fault| fault.key).collect();
    // An error that lists the keys should name each fault once.
    keys.extend(SECOND_NAMES.map(|(name, _)| name).into_iter().chain(["slow", "liar"]).filter(has));
    // Beside a crash, this key only says what kind of crash it is.
    let names_node = table.get(POWER_CUT).is_some_and(|value| value.get_ref().is_str());
    if names_node && !keys.iter().any(has) {
        keys.push(POWER_CUT);
    }
    let (key, value) = fields.one_of(&keys)?;
    match key {
        "liar" => value.bad(Problem::Impossible(Impossible::new("timeline", WHICH_LIE))),
        "slow" => {
            let link = value.clone().table()?.inner();
            let has_ends = link.get("from").is_some() || link.get("to").is_some();
            Ok((if has_ends { "link" } else { "network" }, value))
        }
        _ => Ok((timeline_key(key), value)),
    }
}

/// The seed of a power cut. `true` stands for 0.
fn power_cut(value: Value<'_, '_>) -> Read<Option<u32>> {
    match value.clone().bool() {
        Ok(is_cut) => Ok(is_cut.then_some(0)),
        Err(error) if value.is_text() => Err(error),
        Err(_) => value.whole(0..=u32::MAX).map(Some),
    }
}

fn along(key: &str, from: Target, to: Target) -> Intervention<Tree> {
    if key == "cut" { Intervention::Cut(from, to) } else { Intervention::Mend(from, to) }
}

/// When an entry of the timeline happens.
struct Repeats {
    first: Moment,
    every: Span,
    times: u32,
}

impl Repeats {
    fn moments(&self) -> impl Iterator<Item = Moment> {
        let Repeats { first, every, times } = *self;
        (0..times).map(move |nth| Moment { at: first.at + every.scale(u64::from(nth), 1), after: first.after })
    }
}

fn repeats(fields: &mut Fields<'_, '_>) -> Read<Repeats> {
    let at = fields.need("at")?.time()?;
    let after = fields.read("after", |value| value.whole(0..=u32::MAX))?.unwrap_or(0);
    let times = fields.get("times");
    let every = fields.get("every");
    let first = Moment { at, after };
    let (Some(times), Some(every)) = (&times, &every) else {
        let (Some(lonely), missing) =
            (times.as_ref().or(every.as_ref()), if times.is_some() { "every" } else { "times" })
        else {
            return Ok(Repeats { first, every: Span::ZERO, times: 1 });
        };
        return lonely.bad(Misread::HalfRepeat(missing));
    };
    let span = every.clone().span()?;
    if span == Span::ZERO {
        return every.bad(Misread::EveryZero);
    }
    Ok(Repeats { first, every: span, times: times.clone().whole(1..=u32::MAX)? })
}
