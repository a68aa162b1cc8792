//! Which steps are in view, and what stands for the others.

use super::Sequence;
use netsplit_text::told;

/// The steps that are folded into one.
#[derive(Clone)]
pub struct Fold {
    /// The index of the step that they belong to.
    pub owner: usize,
    /// Whether they are in view.
    pub is_open: bool,
    /// `9 steps`.
    pub label: String,
    /// `9 steps before step 15`.
    pub name: String,
}

impl Sequence<'_> {
    /// The indexes of the steps that have a row.
    pub fn in_view(self) -> Vec<usize> {
        (0..self.story.steps.len()).filter(|index| self.is_in_view(*index)).collect()
    }

    /// The index of the step that a step is folded into, or else its own.
    pub fn owner(self, index: usize) -> usize {
        index + self.story.steps[index..].iter().take_while(|step| step.is_folded).count()
    }

    pub(super) fn is_in_view(self, index: usize) -> bool {
        !self.story.steps[index].is_folded || !self.opened.is_empty() && self.opened.contains(&self.owner(index))
    }

    /// The fold whose label a row has. An open fold has it in its first row, so that it stays under the pointer.
    pub(super) fn fold_at(self, index: usize) -> Option<Fold> {
        let owner = self.owner(index);
        let folded = self.story.fold(owner);
        let is_open = self.opened.contains(&owner);
        if folded.is_empty() || (is_open && index != folded.start) {
            return None;
        }
        let count = folded.len();
        let label =
            self.say(&if count == 1 { told!("1 step", "1 步") } else { told!("{count} steps", "{count} 步") });
        let number = self.story.steps[owner].number;
        let name = self.say(&told!("{label} before step {number}", "第 {number} 步之前的 {label}"));
        Some(Fold { owner, is_open, label, name })
    }

    /// What a step's closed fold hides. Empty if it has none.
    pub(super) fn folded_note(self, index: usize) -> String {
        match self.story.fold_text(index) {
            Some(text) if !self.opened.contains(&index) => {
                self.say(&told!([text], "{text} (folded)", "{text}（已折叠）"))
            }
            _ => String::new(),
        }
    }
}
