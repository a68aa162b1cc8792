//! Shows which nodes hold which parts of a store. Each column is one part, such as a region of keys.

use crate::app::state::playing::run::CurrentRun;
use netsplit_run::{NodeNow, OpNow};
use netsplit_sim::Cell;
use netsplit_text::SharedSort;
use serde_json::Value;
use yew::prelude::*;

/// The requests of more clients at once would light every part.
const MOST_FOLLOWED: usize = 4;
/// How high a row is.
const HEIGHT: u64 = 10;
/// How high a part is filled that nobody asks for.
const IDLE: u64 = 4;

/// The parts, and what there is to know of them.
pub(super) struct Bands {
    /// Where each part begins, in order.
    starts: Vec<String>,
    /// Those that waiting requests are about.
    asked: Vec<usize>,
    /// How much the busiest part is asked for.
    most: u64,
}

impl Bands {
    /// Those of a run, if its nodes share any.
    pub fn of(run: &CurrentRun, nodes: &[NodeNow]) -> Option<Bands> {
        let faces = || nodes.iter().filter_map(|node| node.face.as_ref()).filter(|face| face.shares);
        let mut starts: Vec<String> = faces().flat_map(|face| &face.strip).map(|cell| start(cell).to_owned()).collect();
        starts.shared_sort();
        starts.dedup();
        if starts.is_empty() {
            return None;
        }
        let most = faces().flat_map(|face| &face.levels).map(|level| level.value).max().unwrap_or(0);
        let mut bands = Bands { starts, asked: Vec::new(), most };
        let history = run.session().history();
        let waiting: Vec<&OpNow> = history.iter().filter(|op| op.answer.is_none()).collect();
        if waiting.len() <= MOST_FOLLOWED {
            waiting.iter().for_each(|op| bands.follow(&op.op));
        }
        Some(bands)
    }

    /// Adds the parts that a request is about: every text in it is a key, or several with spaces between.
    fn follow(&mut self, op: &Value) {
        match op {
            Value::String(keys) => {
                let places = keys.split_whitespace().filter_map(|key| self.place(key));
                self.asked.extend(places.collect::<Vec<_>>());
            }
            Value::Object(fields) => {
                fields.iter().filter(|(name, _)| *name != "value").for_each(|(_, value)| self.follow(value));
            }
            _ => {}
        }
    }
    /// The part that has a key.
    fn place(&self, key: &str) -> Option<usize> {
        self.starts.partition_point(|start| start.as_str() <= key).checked_sub(1)
    }

    /// What a node has of them: a line for each part, and a column for each that it leads, as high as that is busy.
    pub fn row(&self, node: &NodeNow) -> Html {
        let Some(face) = node.face.as_ref().filter(|face| face.shares) else { return Html::default() };
        let (mut has, mut leads) = (String::new(), String::new());
        for cell in &face.strip {
            let Some(at) = self.place(start(cell)) else { continue };
            if cell.solid {
                let load = face.levels.iter().find(|level| level.tone == cell.tone).map_or(0, |level| level.value);
                let height = IDLE + load * (HEIGHT - IDLE) / self.most.max(1);
                leads += &format!("M{at} {HEIGHT}v-{height}h.8v{height}z");
            } else {
                has += &format!("M{at} {HEIGHT}v-1h.8v1z");
            }
        }
        let asked: String = self.asked.iter().map(|at| format!("M{at} 0h.8v{HEIGHT}h-.8z")).collect();
        html! {
            <svg class="bands" viewBox={format!("0 0 {} {HEIGHT}", self.starts.len())} preserveAspectRatio="none" aria-hidden="true">
                <path class="band-asked" d={asked} />
                <path class="band-has" d={has} />
                <path class="band-leads" d={leads} />
            </svg>
        }
    }
}

/// The first key of a part; the first part has none.
fn start(cell: &Cell) -> &str {
    if cell.text == "-" { "" } else { &cell.text }
}
