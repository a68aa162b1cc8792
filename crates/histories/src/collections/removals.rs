//! Searches for a linearization of a set with both `remove` and `read`.
//!
//! Two kinds of choice would each double the states of the plain search until the next read, so they are taken away:
//!
//! - A pending update matters only to an answer that needs it. So it takes effect just before the first such answer.
//! - If an element's only add and only remove overlap, any later answer about that element shows their order.
//!
//! If values are distinct, the operations that have taken effect then nearly fix the state. For a fixed number of clients,
//! the states that the search visits grow linearly with the history.

use super::set::{Set, Step};
use super::{Members, NEVER, answered, by_key, search};
use crate::verdict::{Budget, Order, Verdict};
use crate::{Effect, KeyedOperation, Model, Operation};
use std::collections::{BTreeMap, BTreeSet};

/// An operation as the search takes it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum Input {
    Plain(Step),
    /// A pending update has begun: the element may be added (true) or removed once, from now on.
    Pending(usize, bool),
    /// A removal that is known to come after its element's add, or before it.
    OrderedRemove {
        element: usize,
        after_add: bool,
    },
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct State {
    members: Members,
    /// The pending updates that have begun and not taken effect, by [`update_number`].
    pending: Members,
}

fn update_number(element: usize, present: bool) -> usize {
    2 * element + usize::from(present)
}

impl State {
    /// The updates without which an operation's answer is wrong.
    fn missing_updates<'a>(&'a self, step: &'a Step) -> impl Iterator<Item = (usize, bool)> + 'a {
        let (read, asked) = match *step {
            Step::Read(ref members) if *members != self.members => (Some(members), None),
            Step::Contains(element, found) if self.members.contains(element) != found => (None, Some((element, found))),
            _ => (None, None),
        };
        let differing = read.into_iter().flat_map(|members| {
            let adds = members.difference(&self.members).map(|element| (element, true));
            adds.chain(self.members.difference(members).map(|element| (element, false)))
        });
        differing.chain(asked)
    }
}

/// A set whose pending updates take effect when an answer needs them.
#[derive(Clone, Copy)]
struct LazySet;

impl Model for LazySet {
    type State = State;
    type Input = Input;
    type Output = ();

    fn start(&self) -> State {
        State::default()
    }

    fn apply(&self, state: &State, input: &Input, output: Option<&()>) -> Option<State> {
        let State { mut members, mut pending } = state.clone();
        match *input {
            Input::Pending(element, present) => pending = pending.with(update_number(element, present), true),
            Input::Plain(Step::Update(element, present)) => members = members.with(element, present),
            Input::OrderedRemove { element, after_add } => {
                if output.is_some() && members.contains(element) != after_add {
                    return None;
                }
                members = members.with(element, false);
            }
            Input::Plain(ref step) if output.is_some() => {
                for (element, present) in state.missing_updates(step) {
                    let update = Some(update_number(element, present)).filter(|update| pending.contains(*update))?;
                    (members, pending) = (members.with(element, present), pending.with(update, false));
                }
            }
            Input::Plain(_) => {}
        }
        Some(State { members, pending })
    }

    fn effect(&self, input: &Input, output: Option<&()>) -> Effect {
        match (input, output) {
            (Input::Pending(..) | Input::Plain(Step::Update(..)), _) => Effect::Adds,
            (Input::Plain(_), None) => Effect::Reads,
            _ => Effect::Changes,
        }
    }

    fn weight(&self, state: &State) -> usize {
        size_of_val(state) + state.members.bytes() + state.pending.bytes()
    }
}

/// Whether the history is linearizable.
pub fn judge(history: &[KeyedOperation<Set>], budget: Budget, explain: bool) -> Verdict {
    let mut lazy = with_lazy_updates(history);
    // By removal, the add and the answer on which its constraint rests. They belong to any evidence that has it.
    let mut grounds: BTreeMap<usize, [usize; 2]> = BTreeMap::new();
    for places in by_key(history.iter().map(|operation| operation.input.0.as_str())) {
        for (place, removal, reasons) in ordered_removals(history, &places) {
            lazy[place].input.1 = removal;
            grounds.insert(place, reasons);
        }
        for &place in &places {
            if let (Input::Plain(Step::Update(element, false)), None) = (&lazy[place].input.1, lazy[place].answer)
                && let Some(reasons @ [_, shown_by]) = gone_for_good(history, &places, *element)
            {
                // From then on the removal changes nothing, so it may as well have happened.
                lazy[place].answer = Some((answered(&history[shown_by]).max(history[place].invoked), ()));
                grounds.insert(place, reasons);
            }
        }
    }
    let grounds = |place: usize| grounds.get(&place).copied();
    match search(&LazySet, Order::RealTime, &lazy, budget, explain) {
        Verdict::Holds { order } => Verdict::Holds { order: order.map(|order| plain_order(&lazy, &order)) },
        Verdict::Fails(mut refutation) => {
            let minimal =
                refutation.minimal.iter().flat_map(|place| grounds(*place).into_iter().flatten().chain([*place]));
            refutation.minimal = minimal.collect::<BTreeSet<usize>>().into_iter().collect();
            refutation.stuck = refutation.stuck.map(|place| grounds(place).map_or(place, |[_, shown_by]| shown_by));
            refutation.longest = plain_order(&lazy, &refutation.longest);
            Verdict::Fails(refutation)
        }
        unknown @ Verdict::Unknown(_) => unknown,
    }
}

/// The history in which a pending update is over as soon as it begins. One that another update repeats stays as it
/// is: no answer would ever show whether it has been used.
fn with_lazy_updates(history: &[KeyedOperation<Set>]) -> Vec<KeyedOperation<LazySet>> {
    let mut counts: BTreeMap<(&str, usize, bool), usize> = BTreeMap::new();
    for operation in history {
        if let (ref key, Step::Update(element, present)) = operation.input {
            *counts.entry((key.as_str(), element, present)).or_default() += 1;
        }
    }
    let lazy = history.iter().map(|Operation { client, input: (key, step), invoked, answer }| {
        let (input, answer) = match *step {
            Step::Update(element, present) if answer.is_none() && counts[&(key.as_str(), element, present)] == 1 => {
                (Input::Pending(element, present), Some((*invoked, ())))
            }
            _ => (Input::Plain(step.clone()), *answer),
        };
        Operation { client: *client, input: (key.clone(), input), invoked: *invoked, answer }
    });
    lazy.collect()
}

/// Among the operations of one key, the removals that overlap their add and whose outcome a later answer shows. Each
/// comes with the indexes of that add and that answer.
fn ordered_removals(history: &[KeyedOperation<Set>], places: &[usize]) -> Vec<(usize, Input, [usize; 2])> {
    let mut updates: BTreeMap<usize, Vec<(bool, usize)>> = BTreeMap::new();
    // When the last `contains` of each element was invoked and its index, and the same of the last read.
    let (mut last_contains, mut last_read) = (BTreeMap::new(), None);
    for &place in places {
        let this = Some((history[place].invoked, place));
        match history[place].input.1 {
            Step::Update(element, present) => updates.entry(element).or_default().push((present, place)),
            Step::Contains(element, _) => {
                let last = last_contains.entry(element).or_insert(this);
                *last = this.max(*last);
            }
            Step::Read(_) => last_read = this.max(last_read),
            Step::Unanswered => {}
        }
    }
    let ordered = updates.into_iter().filter_map(|(element, updates)| {
        let ([(true, add), (false, remove)] | [(false, remove), (true, add)]) = updates[..] else { return None };
        let ends = [answered(&history[add]), answered(&history[remove])];
        let overlap = history[add].invoked < ends[1] && history[remove].invoked < ends[0] && !ends.contains(&NEVER);
        let (invoked, shown_by) = last_contains.get(&element).copied().flatten().max(last_read)?;
        let after_add = !history[shown_by].input.1.found(element)?;
        let is_later = ends.iter().all(|end| *end < invoked);
        (overlap && is_later).then_some((remove, Input::OrderedRemove { element, after_add }, [add, shown_by]))
    });
    ordered.collect()
}

/// The indexes of an element's only add, and of the first answer that shows that it has been removed since.
fn gone_for_good(history: &[KeyedOperation<Set>], places: &[usize], element: usize) -> Option<[usize; 2]> {
    let mut adds = places.iter().copied().filter(|place| history[*place].input.1 == Step::Update(element, true));
    let (Some(add), None) = (adds.next(), adds.next()) else { return None };
    let later = places.iter().copied().filter(|place| history[*place].invoked > answered(&history[add]));
    let lacking = later.filter(|place| history[*place].input.1.found(element) == Some(false));
    Some([add, lacking.min_by_key(|place| answered(&history[*place]))?])
}

/// The same order with each pending update just before the answer that needs it, or left out.
fn plain_order(lazy: &[KeyedOperation<LazySet>], order: &[usize]) -> Vec<usize> {
    let (mut states, mut begun, mut plain) = (BTreeMap::<&str, State>::new(), BTreeMap::new(), Vec::new());
    for &place in order {
        let Operation { input: (key, input), .. } = &lazy[place];
        let state = states.entry(key).or_default();
        match input {
            Input::Pending(element, present) => drop(begun.insert((key, (*element, *present)), place)),
            Input::Plain(step) => {
                plain.extend(state.missing_updates(step).filter_map(|update| begun.remove(&(key, update))));
                plain.push(place);
            }
            Input::OrderedRemove { .. } => plain.push(place),
        }
        if let Some(after) = LazySet.apply(state, input, lazy[place].output()) {
            *state = after;
        }
    }
    plain
}
