//! Parses kinds of nodes, decides which names each kind sees, and gives each kind its part of the design.

use super::declared::Owner;
use super::{Read, Reader};
use crate::design::{CLIENT, Design, NodeKind};
use crate::intern::{lasting, lasting_list};
use crate::mistake::Mistake;
use crate::program::Shown;
use crate::value::Value;
use netsplit_sim::told;

/// More kinds of nodes are not possible.
const MOST_KINDS: usize = 16;
/// The most nodes that a scenario can have.
const MOST_NODES: i64 = 2_000;

impl Reader<'_> {
    /// The head of `kind server = 3 { }`. The declarations in it are read like all others.
    pub(super) fn kind(&mut self) -> Read<()> {
        self.at += 1;
        let span = self.span();
        let name = self.name(("the name of a kind of node", "节点种类的名称"))?;
        let mut usual = 1;
        if self.took("=") {
            let least = i64::from(self.design.kinds.is_empty());
            let count = self.span();
            usual = match self.literal()? {
                Value::Number(count) if (least..=MOST_NODES).contains(&count) => count as u16,
                _ => {
                    let what =
                        told!("write a number from {least} to {MOST_NODES}", "请写 {least} 到 {MOST_NODES} 之间的数");
                    return Err(Mistake { span: count, what });
                }
            };
        }
        let brace = self.span();
        self.take("{")?;
        let Some(block) = self.owner.and_then(|kind| self.outline.kinds.get(usize::from(kind))) else {
            return Err(Mistake {
                span,
                what: told!("write `kind NAME = COUNT {{ }}`", "请写 `kind 名称 = 数量 {{ }}`"),
            });
        };
        if !block.is_closed {
            return Err(Mistake { span: brace, what: told!("this `{{` is never closed", "此 `{{` 没有闭合") });
        }
        if self.outline.kinds.len() > MOST_KINDS {
            let what = told!("a script can have {MOST_KINDS} kinds of nodes", "脚本最多 {MOST_KINDS} 种节点");
            return Err(Mistake { span, what });
        }
        if let Some(taken) = [name, &block.plural].into_iter().find(|name| self.constants_called(name) > 1) {
            return Err(Mistake { span, what: told!("`{taken}` is there twice", "`{taken}` 重复") });
        }
        if self.outline.kinds.len() > 1 && ["nodes", "peers"].contains(&block.plural.as_str()) {
            let plural = &block.plural;
            let what = told!(
                "`{plural}` means nodes of every kind: give this kind another name, such as `server`",
                "`{plural}` 指所有种类的节点：请给此种类换个名称，例如 `server`"
            );
            return Err(Mistake { span, what });
        }
        let prefix = self.prefix(name);
        self.design.kinds.push(NodeKind { name: lasting(name), prefix, usual, ..NodeKind::default() });
        Ok(())
    }

    /// What the names of a kind's nodes begin with: as few of its letters as no kind above has. Clients are c1, c2...
    fn prefix(&self, name: &str) -> &'static str {
        let has_clients = name != CLIENT && self.outline.kinds.iter().any(|kind| kind.name == CLIENT);
        let is_free = |prefix: &&str| {
            let is_taken = self.design.kinds.iter().any(|kind| kind.prefix == *prefix) || has_clients && *prefix == "c";
            !is_taken && !prefix.ends_with(|c: char| c.is_ascii_digit())
        };
        let mut prefixes = name.char_indices().map(|(at, c)| &name[..at + c.len_utf8()]);
        prefixes.find(is_free).map_or_else(|| lasting(&format!("{name}-")), lasting)
    }

    /// How many settings, kinds and lists of nodes have this name.
    pub(super) fn constants_called(&self, name: &str) -> usize {
        let kinds = self.outline.kinds.iter().filter(|kind| kind.name == name || kind.plural == name);
        kinds.count() + self.outline.settings.iter().filter(|(known, _)| *known == name).count()
    }

    /// The declarations that can be seen from here, each with its number.
    pub(super) fn visible<'s, T>(
        &self,
        all: &'s [T],
        owners: &'s [Owner],
    ) -> impl Iterator<Item = (usize, &'s T)> + use<'s, T> {
        let here = self.owner;
        all.iter().enumerate().filter(move |(at, _)| owners[*at].is_none_or(|owner| Some(owner) == here))
    }

    /// Says whose it is, if a name that is unknown here belongs to a kind of node.
    pub(super) fn of_another_kind(&self, name: &str, span: std::ops::Range<u32>) -> Option<Mistake> {
        let (declared, outline) = (&self.declared, &self.outline);
        let names = declared.disk.iter().chain(&declared.memory).chain(&declared.timers).copied();
        let owners = outline.disk.iter().chain(&outline.memory).chain(&outline.timers).chain(&outline.functions);
        let mut all = names.chain(declared.functions.iter().map(|known| known.name)).zip(owners);
        let kind = all.find_map(|(known, owner)| owner.filter(|_| known == name && *owner != self.owner))?;
        let kind = outline.kinds[usize::from(kind)].name;
        let what = match self.scope {
            super::Scope::Invariant if self.declared.functions.iter().all(|known| known.name != name) => told!(
                "each {kind} has its own `{name}`: write `node.{name}` for the one you mean",
                "每个 {kind} 都有自己的 `{name}`：请写 `node.{name}`"
            ),
            _ => told!(
                "`{name}` belongs to the kind `{kind}`: declare it outside all kinds to use it here",
                "`{name}` 属于节点种类 `{kind}`：若要在此使用，请在所有种类之外声明"
            ),
        };
        Some(Mistake { span, what })
    }

    /// The design of a script that was read without a mistake.
    pub(super) fn finish(mut self) -> Design {
        self.settle_coverage();
        let Reader { outline, mut design, shown_by, .. } = self;
        design.declares_kinds = !design.kinds.is_empty();
        for (number, kind) in (0..).zip(&mut design.kinds) {
            let has = |owner: &Owner| owner.is_none_or(|owner| owner == number);
            let names = |all: &[&'static str], owners: &[Owner]| {
                let names = all.iter().zip(owners).map(|(name, owner)| if has(owner) { *name } else { "" });
                lasting_list(&names.collect::<Vec<_>>())
            };
            let numbers = |owners: &[Owner]| (0..).zip(owners).filter(|(_, it)| has(it)).map(|(at, _)| at).collect();
            let shown = design.shown.iter().zip(&shown_by).filter(|(_, owner)| has(owner));
            kind.shown = shown.map(|(shown, _)| *shown).collect::<Vec<Shown>>();
            kind.disk = names(design.disk.names, &outline.disk);
            kind.memory = names(design.memory.names, &outline.memory);
            kind.messages = numbers(&outline.messages);
            kind.timers = numbers(&outline.timers);
            kind.requests = numbers(&outline.requests);
        }
        design.compared_roles = crate::exam::compared_roles(&design.text);
        if !design.declares_kinds {
            design.kinds = vec![design.only_kind()];
        }
        let starts: Vec<_> = design.kinds.iter().flat_map(|kind| &kind.start).collect();
        design.measured = crate::measured::names(&design, &starts);
        let inferred = crate::inference::node_parameters(&design);
        design.node_parameters.extend(inferred);
        design
    }
}
