//! Paints which nodes are at which site.

use super::Painter;
use crate::cluster::NO_SITE;
use crate::cluster::layout::Detail;
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::surface::Align;
use netsplit_sim::{NodeId, told};

impl Painter<'_> {
    /// A frame round each site, if its nodes sit together.
    pub(super) fn sites(&self) {
        for (site, ground) in self.view.site_grounds() {
            self.surface.round_rect(ground, 10.0);
            self.surface.stroke(&self.palette.line_strong, 0.75);
            self.site_caption(&self.site_name(site), ground.corner().plus(point(10.0, 13.0)));
        }
    }

    /// Where the nodes of a site do not sit together, each card has a tag on its lower edge.
    pub(super) fn site_tags(&self) {
        if self.view.detail == Detail::Discs || self.view.is_seated_by_site() {
            return;
        }
        for (node, site) in self.placed() {
            let name = self.site_name(site);
            let size = point(Font::SmallStrong.width(&name) + 10.0, 14.0);
            let tag = Rect { middle: self.rect(node).at(1.0, 1.0).plus(point(-size.x / 2.0 - 6.0, 2.0)), size };
            self.surface.round_rect(tag, 7.0);
            self.surface.fill(&self.palette.well);
            self.surface.stroke(&self.palette.line_strong, 0.75);
            self.site_caption(&name, tag.at(0.0, 0.5).plus(point(5.0, 0.0)));
        }
    }

    /// The nodes that the scenario puts at sites, each with its site.
    fn placed(&self) -> impl Iterator<Item = (NodeId, u16)> {
        let all = self.view.ids().zip(self.view.sites.iter().copied());
        all.filter(|(_, site)| self.view.has_planned_sites && *site != NO_SITE)
            .filter(|(node, _)| self.view.direction.shows_node(*node))
    }

    fn site_name(&self, site: u16) -> String {
        let members: Vec<_> = self.view.ids().filter(|node| self.view.sites.get(node.index()) == Some(&site)).collect();
        self.glance
            .lang
            .pick(self.view.direction.place(&members).unwrap_or_else(|| told!("site {}", "站点 {}", site + 1)))
    }

    fn site_caption(&self, text: &str, at: Point) {
        self.surface.text(text, at.x, at.y, &self.palette.fonts.small_strong, &self.palette.muted, Align::Start);
    }
}
