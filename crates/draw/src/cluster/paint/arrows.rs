//! Paints the protocol's arrows between nodes, and their caption.

use super::Painter;
use crate::signs;
use netsplit_analysis::picture::tone;
use netsplit_protocols::picture::first_value;

impl Painter<'_> {
    /// An arrow on a loop is red, and thicker.
    pub(super) fn arrows(&self) {
        let Some(arrows) = &self.view.arrows else { return };
        let usual = first_value(&arrows.caption).map_or(&self.palette.accent, |it| &self.palette.tones[tone(it)]);
        // Many arrows cross each other, so they are thinner.
        let size = (self.view.node_size.y * 0.45).clamp(5.0, if arrows.all.len() > 24 { 8.0 } else { 14.0 });
        for (is_in_loop, ink, width) in [(false, usual, size / 5.5), (true, &self.palette.danger, size / 3.5)] {
            let those = arrows.all.iter().filter(|arrow| arrow.is_in_loop == is_in_loop);
            let lanes: Vec<_> = those.filter_map(|arrow| self.view.arrow_lane(arrow)).collect();
            self.surface.begin_path();
            // The line ends within the head, which would otherwise lose its tip.
            lanes.iter().for_each(|it| self.add_lane(it.until(1.0 - 0.7 * size / it.start.distance(it.end).max(size))));
            self.surface.stroke(ink, width);
            self.surface.begin_path();
            lanes.iter().for_each(|lane| signs::arrow_head(self.surface, lane.end, lane.along(1.0), size));
            self.surface.fill(ink);
        }
        if let Some(caption) = &self.view.arrows_caption {
            self.caption(caption);
        }
    }
}
