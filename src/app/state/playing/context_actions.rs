//! The actions available on a node, message or link. The context menu, the inspector and the command palette show the
//! same list.

use super::describe;
use super::run::CurrentRun;
use crate::app::icons::Icon;
use crate::app::state::shell::command::Command;
use crate::locale::{ErrorMessage, Language, Words, word};
use netsplit_analysis::picture::server_count;
use netsplit_protocols::{FieldKind, OpForm, words};
use netsplit_run::edit::Change;
use netsplit_run::faults::Fault;
use netsplit_run::{Problem, Selection, Tree, faults, form};
use netsplit_sim::time::NotASpan;
use netsplit_sim::{Condition, Intervention, Manner, MsgName, NodeId, Prominence, Ratio, Span, Target};
use netsplit_teaching::{best_scenarios, lesson};
use netsplit_text::Bilingual;
use netsplit_text::told;
use netsplit_text::words::Misspelt;

/// An action on a node, a message or a link.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct ContextAction {
    /// What it is called.
    pub label: String,
    /// Its sign.
    pub icon: Icon,
    /// What to do.
    pub act: Act,
}

/// What to do.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Act {
    /// Intervene at once.
    Do(Intervention<Tree>),
    /// Intervene twice at once, such as in both directions of a link.
    Both(Intervention<Tree>, Intervention<Tree>),
    /// Ask for particulars first.
    Ask(Form),
    /// Change the network; the run begins anew.
    Edit(Change),
    /// Leave a node out of the diagram, or show it again.
    Turn(NodeId),
    /// Ask why a node has the role that it has.
    WhyRole(NodeId),
    /// Open the inspector for the selection.
    Inspect,
    /// Give a command.
    Give(Command),
    /// Open a scenario of the gallery.
    Open(String),
}

/// Particulars to be asked for.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Form {
    /// How a node's clock is wrong.
    Clock(NodeId),
    /// How slow a node's disk is.
    Disk(NodeId),
    /// What a client asks for.
    Invoke(NodeId),
    /// How slow a link is.
    Slow(NodeId, NodeId),
    /// How much a link loses.
    Lose(NodeId, NodeId),
    /// How much longer a message takes.
    Delay(MsgName),
}

impl Form {
    /// The fault that it describes.
    pub fn fault(self) -> &'static Fault {
        match self {
            Form::Clock(_) => faults::CLOCK,
            Form::Disk(_) => faults::DISK,
            Form::Invoke(_) => faults::INVOKE,
            Form::Slow(..) | Form::Lose(..) => faults::LINK,
            Form::Delay(_) => faults::DELAY,
        }
    }
}

impl ContextAction {
    /// An action with the name and the icon of a fault.
    fn of(fault: &Fault, act: Act, language: Language) -> ContextAction {
        let more = if matches!(act, Act::Ask(_)) { language.of(words("…", "……")) } else { "" };
        ContextAction { label: format!("{}{more}", language.of(fault.name)), icon: fault.icon.into(), act }
    }

    /// An intervention in words that name its target.
    fn labelled(label: String, what: Intervention<Tree>) -> ContextAction {
        ContextAction { label, icon: faults::of(&what).icon.into(), act: Act::Do(what) }
    }
}

struct ContextActions<'a> {
    run: &'a CurrentRun,
    language: Language,
    list: Vec<ContextAction>,
}

impl ContextActions<'_> {
    fn put_fault(&mut self, fault: &Fault, act: Act) {
        self.list.push(ContextAction::of(fault, act, self.language));
    }
    fn offer(&mut self, what: Intervention<Tree>) {
        self.put_fault(faults::of(&what), Act::Do(what));
    }
    fn ask(&mut self, form: Form) {
        self.put_fault(form.fault(), Act::Ask(form));
    }
    fn put(&mut self, word: Words, icon: Icon, act: Act) {
        self.list.push(ContextAction { label: self.language.of(word).to_owned(), icon, act });
    }
    fn put_for(&mut self, text: fn(String) -> Bilingual, icon: Icon, to: NodeId, act: Act) {
        let label = self.language.pick(text(self.run.name(to).to_owned()));
        self.list.push(ContextAction { label, icon, act });
    }
}

/// What can be done with a thing as it is now, the most common first.
pub(crate) fn actions(run: &CurrentRun, thing: Selection, language: Language) -> Vec<ContextAction> {
    let mut actions = ContextActions { run, language, list: Vec::new() };
    if !run.capabilities().can_branch {
        if let Selection::Node(node) = thing {
            turn(&mut actions, node);
        }
        return actions.list;
    }
    match thing {
        Selection::Node(node) if run.editing => {
            let label = language.pick(word::remove_node(run.name(node)));
            actions.list.push(ContextAction { label, icon: Icon::Remove, act: Act::Edit(Change::Remove(node)) });
        }
        Selection::Link(from, to) if run.editing => actions.list.push(wire(run, from, to, language)),
        Selection::Node(node) => of_node(&mut actions, node),
        Selection::Link(from, to) => of_link(&mut actions, from, to),
        Selection::Message(name) => of_message(&mut actions, name),
        Selection::Event(_) => {}
    }
    actions.list
}

/// A link to be drawn between two nodes or, if there is one, to be taken out.
pub(crate) fn wire(run: &CurrentRun, from: NodeId, to: NodeId, language: Language) -> ContextAction {
    let (one, other) = (run.name(from), run.name(to));
    if run.session().neighbours(from).binary_search(&to).is_ok() {
        let label = language.pick(word::take_link_out(one, other));
        return ContextAction { label, icon: Icon::Cut, act: Act::Edit(Change::Unlink(from, to)) };
    }
    ContextAction {
        label: language.pick(word::draw_link(one, other)),
        icon: Icon::Mend,
        act: Act::Edit(Change::Link(from, to)),
    }
}

fn of_node(actions: &mut ContextActions, node: NodeId) {
    let nodes = actions.run.session().nodes();
    let Some(now) = nodes.get(node.index()) else { return };
    let target = || Target::Node(node);
    // A node that is about to start does so before any intervention.
    let condition = if now.latest.is_none() { Condition::Up } else { now.condition };
    match condition {
        Condition::Down => actions.offer(Intervention::Restart(target())),
        Condition::Paused => {
            actions.offer(Intervention::Resume(target()));
            actions.offer(Intervention::crash(target()));
        }
        Condition::Up => {
            actions.offer(Intervention::crash(target()));
            actions.offer(Intervention::Pause(target()));
        }
    }
    actions.put(word::CUT_OFF, Icon::Cut, Act::Do(Intervention::Partition(vec![vec![target()]])));
    if condition == Condition::Up {
        actions.list.extend(ready_requests(actions.run, node, actions.language));
        if !actions.run.served_requests(node).is_empty() {
            actions.ask(Form::Invoke(node));
        }
        if !now.timers.is_empty() && !actions.run.is_by_hand() {
            let ring = now.face.as_ref().and_then(|face| face.ring).map(str::to_owned);
            let armed = ring.filter(|name| now.timers.iter().any(|timer| timer.name == name));
            actions.offer(Intervention::Fire(target(), armed));
        }
    }
    actions.ask(Form::Clock(node));
    actions.ask(Form::Disk(node));
    actions.offer(Intervention::Wipe(target()));
    for manner in [Manner::Honest].into_iter().chain(Manner::LIES).filter(|manner| *manner != now.manner) {
        actions.offer(Intervention::Turn(target(), manner));
    }
    turn(actions, node);
}

/// A node's most common requests, with their fields filled in.
pub(crate) fn ready_requests(run: &CurrentRun, node: NodeId, language: Language) -> Vec<ContextAction> {
    let ready = |op: &&OpForm| {
        let fields = run.sample_fields(node, op);
        let (word, given) = (capitalised(language.of(op.word)), fields.join(" "));
        let label = if given.is_empty() { word } else { language.pick(told!("{word}: {given}", "{word}：{given}")) };
        ContextAction::labelled(label, Intervention::Invoke(node.into(), form::operation(op, &fields)))
    };
    let taken = run.taken_requests(node);
    let are_short = taken.iter().map(|op| op.fields.len()).sum::<usize>() <= 1;
    taken.iter().take(if are_short { 4 } else { 2 }).map(ready).collect()
}

/// What concerns the diagram and not the run.
fn turn(actions: &mut ContextActions, node: NodeId) {
    match actions.run.showing.hides(node) {
        true => actions.put(word::UNHIDE_NODE, Icon::Eye, Act::Turn(node)),
        false => actions.put(word::HIDE_NODE, Icon::EyeOff, Act::Turn(node)),
    }
}

fn of_link(actions: &mut ContextActions, from: NodeId, to: NodeId) {
    let network = actions.run.session().network();
    let (there, back) = (network.cut.contains(&(from, to)), network.cut.contains(&(to, from)));
    let special = network.special.contains_key(&(from, to));
    let plain = network.link;
    let ends = || (Target::Node(from), Target::Node(to));
    let one = |make: fn(Target, Target) -> Intervention<Tree>| Act::Do(make(ends().0, ends().1));
    let other = |make: fn(Target, Target) -> Intervention<Tree>| Act::Do(make(ends().1, ends().0));
    if there {
        actions.put_for(word::mend_towards, Icon::Mend, to, one(Intervention::Mend));
    } else {
        actions.put_for(word::cut_towards, Icon::Cut, to, one(Intervention::Cut));
    }
    if back {
        actions.put_for(word::mend_towards, Icon::Mend, from, other(Intervention::Mend));
    } else {
        actions.put_for(word::cut_towards, Icon::Cut, from, other(Intervention::Cut));
    }
    let both =
        |make: fn(Target, Target) -> Intervention<Tree>| Act::Both(make(ends().0, ends().1), make(ends().1, ends().0));
    if there && back {
        actions.put_fault(faults::MEND_BOTH, both(Intervention::Mend));
    } else if !there && !back {
        actions.put_fault(faults::CUT_BOTH, both(Intervention::Cut));
    }
    actions.put_for(word::slow_towards, Icon::Slow, to, Act::Ask(Form::Slow(from, to)));
    actions.put_for(word::lose_towards, Icon::Lose, to, Act::Ask(Form::Lose(from, to)));
    if special {
        let usual = Intervention::Relink(ends().0, ends().1, plain);
        actions.put_for(word::usual_towards, Icon::Mend, to, Act::Do(usual));
    }
}

fn of_message(actions: &mut ContextActions, name: MsgName) {
    if !actions.run.session().in_flight().iter().any(|mail| mail.name == name) {
        return;
    }
    actions.offer(Intervention::Drop(name));
    actions.offer(Intervention::Duplicate(name));
    actions.offer(Intervention::Deliver(name));
    actions.ask(Form::Delay(name));
    if actions.run.session().can_be_damaged(name) {
        actions.offer(Intervention::Damage(name));
    }
}

/// Things to try, made from what the protocol is and how the run stands.
pub(crate) fn to_try(run: &CurrentRun, is_figure_only: bool, language: Language) -> Vec<ContextAction> {
    if !run.capabilities().can_branch {
        return Vec::new();
    }
    if run.at_end() && !run.capabilities().can_play_by_hand {
        return vec![command(Command::NewSeed, Icon::Die, language), command(Command::Break, Icon::Search, language)];
    }
    let nodes = run.session().nodes();
    let mut list = Vec::new();
    let down = nodes.iter().find(|node| node.condition != Condition::Up && node.latest.is_some());
    match (run.leader(), down) {
        (leader, None) => list.extend(crash(run, leader, language)),
        // The restart takes the place of the crash, so that the other buttons stay where they are.
        _ if is_figure_only => {}
        (Some(leader), Some(_)) if nodes.iter().filter(|node| node.condition != Condition::Up).count() < 2 => {
            list.extend(crash(run, Some(leader), language));
        }
        _ => {}
    }
    if let Some(node) = down {
        let (label, what) = match node.condition {
            Condition::Paused => (word::try_resume(run.name(node.id)), Intervention::Resume(node.id.into())),
            _ => (word::try_restart(run.name(node.id)), Intervention::Restart(node.id.into())),
        };
        list.push(ContextAction::labelled(language.pick(label), what));
    }
    list.push(cut_in_two(run, language));
    list.extend(run.first_request().map(|(node, op)| send(run, node, op, language)));
    if run.at_end() {
        list.push(command(Command::Break, Icon::Search, language));
        list.extend(next_scenario(run, language));
    } else if is_figure_only && run.capabilities().can_search {
        list.push(command(Command::Break, Icon::Search, language));
    } else if let Some(leader) = run.leader().filter(|leader| has_role(run, *leader)) {
        let role = nodes.get(leader.index()).and_then(|now| run.role(now.face.as_ref()?.role));
        let role = role.map_or("", |role| language.of(role.word));
        let label = language.pick(word::why_leads(run.name(leader), role));
        list.push(ContextAction { label, icon: Icon::Help, act: Act::WhyRole(leader) });
    }
    list
}

/// What a lesson asks people to do, in a few words.
pub(crate) fn asked(run: &CurrentRun, what: &Intervention<Tree>, language: Language) -> String {
    let names = |targets: &[Target]| {
        let nodes = targets.iter().filter_map(|target| lesson::hit(target, run.session()));
        nodes.map(|node| run.name(node).to_owned()).collect::<Vec<_>>().join(", ")
    };
    let one = |target: &Target| names(std::slice::from_ref(target));
    match what {
        Intervention::Crash(target, _) => language.pick(word::try_crash_node(one(target))),
        Intervention::Restart(target) => language.pick(word::try_restart(one(target))),
        Intervention::Partition(groups) => language.pick(word::try_cut_off(names(&groups.concat()))),
        Intervention::Drop(_) => language.pick(told!("Drop the message", "丢弃这条消息")),
        Intervention::Wipe(target) => language.pick(told!("Wipe {}'s disk", "清空 {} 的磁盘", one(target))),
        Intervention::Invoke(target, Tree::Map(op)) => {
            let form = op
                .iter()
                .next()
                .and_then(|(name, fields)| Some((run.about().ops.iter().find(|form| form.name == name)?, fields)));
            let Some((form, Tree::Map(fields))) = form else { return language.of(word::SHOW_ME).to_owned() };
            let given = form.fields.iter().filter_map(|field| match fields.get(field.name)? {
                Tree::Text(text) if field.kind == FieldKind::Node => {
                    let node = run.session().names().iter().position(|name| name == text)?;
                    Some(format!("→ {}", run.name(NodeId(node as u16))))
                }
                Tree::Text(text) => Some(text.clone()),
                _ => None,
            });
            let (who, given) = (names(std::slice::from_ref(target)), given.collect::<Vec<_>>().join(" = "));
            format!("{who}: {} {given}", language.of(form.word))
        }
        _ => match what.targets()[..] {
            [target] => format!("{}: {}", one(target), language.of(faults::of(what).name)),
            _ => language.of(faults::of(what).name).to_owned(),
        },
    }
}

fn command(command: Command, icon: Icon, language: Language) -> ContextAction {
    ContextAction { label: language.of(command.word()).to_owned(), icon, act: Act::Give(command) }
}

/// Opens the scenario that the run's notes name as the next, or else the one of the same protocol that follows it.
pub(crate) fn next_scenario(run: &CurrentRun, language: Language) -> Option<ContextAction> {
    let here = &run.notes_file().map_or(run.session().scenario(), |file| &file.scenario).name;
    let next = match run.notes_file().and_then(|file| file.next.as_ref()) {
        Some(named) => netsplit_run::gallery::find(named)?,
        None => best_scenarios::after(here)?.scenario().ok()?,
    };
    let label = language.pick(word::next_scenario(describe::title(&next, language)));
    Some(ContextAction { label, icon: Icon::StepOn, act: Act::Open(next.name) })
}

/// Whether a node's role is a part of its state, so that one can ask for its reasons.
fn has_role(run: &CurrentRun, node: NodeId) -> bool {
    run.session().state(node).is_some_and(|state| state.volatile.as_ref().is_some_and(|it| it.get("role").is_some()))
}

fn crash(run: &CurrentRun, leader: Option<NodeId>, language: Language) -> Option<ContextAction> {
    let nodes = run.session().nodes();
    let inside =
        |node: &&netsplit_run::NodeNow| node.face.as_ref().is_some_and(|face| face.prominence != Prominence::Outside);
    // The first thing to try should not break what the protocol assumes.
    let tolerance = run.session().scenario().tolerates();
    let node = leader.or_else(|| Some(nodes.iter().filter(inside).min_by_key(|it| !tolerance.may_fail(it.id))?.id))?;
    let role = nodes.get(node.index()).and_then(|now| run.role(now.face.as_ref()?.role)).filter(|_| leader.is_some());
    let label = match role {
        Some(role) => language.pick(word::try_crash_role(run.name(node), language.of(role.word))),
        None => language.pick(word::try_crash_node(run.name(node))),
    };
    Some(ContextAction::labelled(label, Intervention::crash(node.into())))
}

/// The fewer, with whoever leads among them: what follows is worth watching on both sides.
pub(crate) fn cut_in_two(run: &CurrentRun, language: Language) -> ContextAction {
    let network = run.session().network();
    if !network.sides.is_empty() || !network.cut.is_empty() {
        return ContextAction::of(faults::HEAL, Act::Do(Intervention::Heal), language);
    }
    let servers = run.session().parts().iter().take_while(|part| **part == 0).count();
    // Clients do not count towards a leader's majority.
    let is_led = servers >= 3 && run.leader().is_some_and(|leader| leader.index() < servers);
    let count = server_count(run.session()).unwrap_or(if is_led { servers } else { run.session().names().len() });
    let first = run.leader().map_or(0, NodeId::index);
    let fewer = count.saturating_sub(1).max(2) / 2;
    let group: Vec<_> = (0..fewer).map(|step| NodeId(((first + step) % count.max(1)) as u16)).collect();
    let label = match group[..] {
        [one] => word::try_cut_off(run.name(one)),
        [one, other] => word::try_cut_off(format!("{}, {}", run.name(one), run.name(other))),
        _ => word::try_cut_off_many(fewer),
    };
    let group = group.into_iter().map(Target::Node).collect();
    ContextAction::labelled(language.pick(label), Intervention::Partition(vec![group]))
}

/// As a sentence begins.
fn capitalised(words: &str) -> String {
    let mut letters = words.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

fn send(run: &CurrentRun, node: NodeId, op: &OpForm, language: Language) -> ContextAction {
    let label = capitalised(language.of(op.word));
    ContextAction::labelled(label, Intervention::Invoke(node.into(), run.sample_request(node, op)))
}

/// A form's fields as they are first shown: the word for each, and what stands in it.
pub(crate) fn fields(run: &CurrentRun, form: Form) -> Vec<(Words, String)> {
    let network = run.session().network();
    match form {
        Form::Clock(node) => {
            let drift = run.session().state(node).map_or(0, |state| state.drift);
            vec![(word::FIELD_OFFSET, "+50ms".to_owned()), (word::FIELD_DRIFT, percent(drift))]
        }
        Form::Disk(_) => vec![(word::FIELD_DISK, "100ms".to_owned())],
        Form::Invoke(_) => Vec::new(),
        Form::Slow(..) => vec![(word::FIELD_LATENCY, "100ms".to_owned())],
        Form::Lose(from, to) => {
            let now = network.link(from, to).loss;
            vec![(word::FIELD_LOSS, if now == Ratio::ZERO { "30%".to_owned() } else { now.to_string() })]
        }
        Form::Delay(_) => vec![(word::FIELD_DELAY, "50ms".to_owned())],
    }
}

fn percent(drift: i32) -> String {
    let sign = if drift < 0 { "-" } else { "" };
    let drift = drift.unsigned_abs();
    let part = format!("{:04}", drift % 10_000);
    let part = part.trim_end_matches('0');
    let dot = if part.is_empty() { "" } else { "." };
    format!("{sign}{}{dot}{part}%", drift / 10_000)
}

/// The intervention that a form's fields describe, or why they describe none.
pub(crate) fn fill_in(
    run: &CurrentRun,
    form: Form,
    values: &[String],
    lies: bool,
) -> Result<Intervention<Tree>, ErrorMessage> {
    let text = |at: usize| values.get(at).map_or("", String::as_str);
    let span = |at: usize| text(at).parse::<Span>();
    Ok(match form {
        Form::Clock(node) => Intervention::Clock(node.into(), offset(text(0))?, drift(text(1))?),
        Form::Disk(node) => Intervention::Disk(node.into(), span(0)?, lies),
        Form::Delay(name) => Intervention::Delay(name, span(0)?),
        Form::Slow(from, to) => {
            let link = *run.session().network().link(from, to);
            let latency = netsplit_sim::Latency::Constant(span(0)?);
            Intervention::Relink(from.into(), to.into(), netsplit_sim::Link { latency, ..link })
        }
        Form::Lose(from, to) => {
            let link = *run.session().network().link(from, to);
            let loss = text(0).parse::<Ratio>()?;
            Intervention::Relink(from.into(), to.into(), netsplit_sim::Link { loss, ..link })
        }
        Form::Invoke(node) => {
            let about = run.about();
            let names: Vec<_> = about.ops.iter().map(|op| op.name).collect();
            let unknown = || Problem::NoOperation { protocol: about.name, op: Misspelt::new(text(0), &names) };
            let op = about.ops.iter().find(|op| op.name == text(0)).ok_or_else(unknown)?;
            Intervention::Invoke(node.into(), form::operation(op, values.get(1..).unwrap_or_default()))
        }
    })
}

fn offset(text: &str) -> Result<i64, NotASpan> {
    let text = text.trim();
    let (sign, rest) = match text.strip_prefix(['-', '−']) {
        Some(rest) => (-1, rest),
        None => (1, text.strip_prefix('+').unwrap_or(text)),
    };
    let span: Span = rest.parse()?;
    i64::try_from(span.0).map(|nanos| sign * nanos).map_err(|_| NotASpan(text.to_owned()))
}

/// `-2.5%` as parts per million.
fn drift(text: &str) -> Result<i32, ErrorMessage> {
    let wrong = || ErrorMessage::from(word::bad_drift(text));
    let body = text.trim().trim_end_matches('%').trim();
    let (sign, body) = match body.strip_prefix(['-', '−']) {
        Some(rest) => (-1, rest),
        None => (1, body.strip_prefix('+').unwrap_or(body)),
    };
    let (whole, part) = body.split_once('.').unwrap_or((body, ""));
    if part.len() > 4 || !whole.bytes().chain(part.bytes()).all(|b| b.is_ascii_digit()) {
        return Err(wrong());
    }
    let whole: i32 = whole.parse().map_err(|_| wrong())?;
    let part: i32 = format!("{part:0<4}").parse().map_err(|_| wrong())?;
    let drift = whole.checked_mul(10_000).and_then(|whole| whole.checked_add(part)).ok_or_else(wrong)?;
    if drift > netsplit_sim::Clock::MAX_DRIFT { Err(wrong()) } else { Ok(sign * drift) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_is_skewed_by_what_people_write() {
        assert_eq!(offset("+50ms"), Ok(50_000_000));
        assert_eq!(offset("-1.5s"), Ok(-1_500_000_000));
        assert!(offset("soon").is_err());
        assert_eq!(drift("0.1%"), Ok(1_000));
        assert_eq!(drift("-2.5"), Ok(-25_000));
        for text in ["", "60%", "1.23456%", "fast", "--1%", "99999999999"] {
            assert!(drift(text).unwrap_err().told(Language::En).contains("between"), "{text}");
        }
        assert_eq!(percent(-25_000), "-2.5%");
        assert_eq!(percent(0), "0%");
    }
}
