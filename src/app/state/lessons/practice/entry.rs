//! What the reader has picked or typed, before it is an answer.

use netsplit_teaching::practice::{Answer, Form, Picks};
use netsplit_text::{Bilingual, told};
use serde::{Deserialize, Serialize};

/// What stands in a form. The tab stores it, so that a reload loses nothing.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Entry {
    /// The places of the choices, in the order of picking.
    pub picks: Vec<usize>,
    /// Whether the reader has said that no choice is right. Picking nothing does not say that.
    pub is_none: bool,
    /// The text of each field, as far as it was typed.
    typed: Vec<String>,
}

/// Why an entry is no answer yet.
pub(crate) struct Complaint {
    /// The field that it is about, by its place.
    pub field: Option<usize>,
    pub text: Bilingual,
}

impl Entry {
    /// Picks a choice, or takes it back.
    pub fn pick(&mut self, place: usize, how: Picks) {
        self.is_none = false;
        if how == Picks::One {
            self.picks = vec![place];
        } else if self.picks.contains(&place) {
            self.picks.retain(|it| *it != place);
        } else {
            self.picks.push(place);
        }
    }

    pub fn pick_none(&mut self) {
        self.picks.clear();
        self.is_none ^= true;
    }

    pub fn text(&self, field: usize) -> &str {
        self.typed.get(field).map_or("", String::as_str)
    }

    pub fn type_into(&mut self, field: usize, text: String) {
        self.typed.resize(self.typed.len().max(field + 1), String::new());
        self.typed[field] = text;
    }

    /// The answer that it gives.
    pub fn answer(&self, form: &Form) -> Result<Answer, Complaint> {
        let Form::Fields(fields) = form else {
            if self.picks.is_empty() && !self.is_none {
                return Err(Complaint { field: None, text: told!("Pick your answer first.", "请先选出答案。") });
            }
            return Ok(Answer::Picks(self.picks.clone()));
        };
        let mut numbers = Vec::new();
        for (place, field) in fields.iter().enumerate() {
            let label = &field.label;
            let complaint = |advice: Bilingual| Complaint {
                field: Some(place),
                text: if fields.len() > 1 {
                    told!([label, advice], "{label}: {advice}", "{label}：{advice}")
                } else {
                    advice
                },
            };
            numbers.extend(field.quantity.read(self.text(place)).map_err(complaint)?);
        }
        Ok(Answer::Numbers(numbers))
    }
}
