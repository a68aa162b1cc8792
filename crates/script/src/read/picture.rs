//! Parses a script's `picture` block, and its `draw` steps.

use super::{Read, Reader, Scope};
use crate::intrinsic::{Intrinsic, numbered};
use crate::mistake::Mistake;
use crate::picture::{kinds, marks};
use crate::program::{Deed, Expr, Handler};
use netsplit_common::picture::PictureKind;
use netsplit_sim::told;

impl Reader<'_> {
    /// `picture ruler { }`. It sees all nodes, as an invariant does.
    pub(super) fn picture(&mut self) -> Read<()> {
        if self.design.picture.is_some() || self.owner.is_some() {
            return Err(self.wrong(told!(
                "a script has one `picture`, outside its kinds of nodes",
                "脚本只能有一个 `picture`，且须位于节点种类之外"
            )));
        }
        self.at += 1;
        let span = self.span();
        let name = self.name(("the kind of picture", "图的种类"))?;
        let Some(kind) = kinds().find(|kind| kind.name() == name) else {
            let known: Vec<_> = kinds().map(PictureKind::name).collect();
            return Err(self.unknown(("picture", "图"), name, span, &known));
        };
        (self.scope, self.drawing) = (Scope::Invariant, Some(kind));
        let body = self.block()?;
        self.design.picture = Some((kind, Handler { line: 0, places: self.places as u16, body }));
        Ok(())
    }

    /// `draw cell(node, column, label)`.
    pub(super) fn draw(&mut self) -> Read<Deed> {
        let from = self.span().start;
        let Some(kind) = self.drawing else {
            return Err(self.wrong(told!("only a `picture` can draw", "只有 `picture` 中可以使用 `draw`")));
        };
        self.at += 1;
        let span = self.span();
        let name = self.name(("what to draw", "要画的内容"))?;
        let Some((number, mark)) = marks(kind).enumerate().find(|(_, mark)| mark.name == name) else {
            let known: Vec<_> = marks(kind).map(|mark| mark.name).collect();
            return Err(self.unknown(("mark", "图形"), name, span, &known));
        };
        self.take("(")?;
        let given = self.several(")")?;
        if !(mark.takes.len() - mark.optional..=mark.takes.len()).contains(&given.len()) {
            let takes = mark.takes.join(", ");
            return Err(Mistake { span, what: told!("write `draw {name}({takes})`", "请写 `draw {name}({takes})`") });
        }
        let term = Intrinsic::Draw.call(std::iter::once(numbered(number, span)).chain(given));
        Ok(Deed::Call(Expr { span: self.since(from), term }))
    }
}
