//! The drawing of a problem on a worksheet. It has nothing to do with the current run.

use super::layout::Layout;
use super::{Editor, figure};
use crate::app::panels::use_app;
use netsplit_analysis::drawing::Drawing;
use netsplit_run::drawing::Position;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties)]
pub(crate) struct Props {
    pub drawing: Rc<Drawing>,
    /// The events that get an empty box.
    pub blanks: Vec<Position>,
    /// The drawing in words.
    pub label: AttrValue,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.drawing, &other.drawing)
    }
}

#[component]
pub(crate) fn PrintedDrawing(Props { drawing, blanks, label }: &Props) -> Html {
    let app = use_app();
    let render = use_force_update();
    // Paper is wide enough for lanes from left to right, also if a phone prints it.
    let layout = Layout::directed(drawing, 0.0, 0.0, false);
    let size = layout.size(drawing.last_step() + 1);
    let editor = Editor {
        language: app.language(),
        app,
        drawing: drawing.clone(),
        room: size,
        layout,
        cut_line: None,
        picked: Vec::new(),
        printed_blanks: Some(blanks.clone()),
        interaction: Rc::default(),
        render,
    };
    html! {
        <svg role="img" aria-label={label} width={size.x.to_string()} viewBox={format!("0 0 {} {}", size.x, size.y)}>
            { figure::figure(&editor) }
        </svg>
    }
}
