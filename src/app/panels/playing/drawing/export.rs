//! Saves the figure as it is shown, without the cursor and the unused steps.

use super::FIGURE;
use crate::app::browser;
use crate::app::handle::App;
use crate::canvas;
use netsplit_draw::Font;
use wasm_bindgen::JsCast;
use web_sys::Element;

/// A file has no style sheet, so these become attributes.
const SHAPE_STYLES: &[&str] = &["fill", "fill-opacity", "stroke", "stroke-opacity", "stroke-width", "stroke-dasharray"];
/// Without the halo, which some programs for slides would paint over the letters.
const TEXT_STYLES: &[&str] = &["fill", "font-size", "font-style", "font-weight", "text-anchor"];
/// The longer side of the picture, in pixels. A PNG file has twice as many.
const SIDE: f64 = 1920.0;
const MARGIN: f64 = 24.0;

/// False if the figure is not in the page.
pub(crate) fn save_svg(app: &App) -> bool {
    let Some(svg) = svg() else { return false };
    browser::save(&format!("{}.svg", app.state().run.file_name()), "image/svg+xml", &svg);
    true
}

/// False if the figure is not in the page. Calls `saved` once the file is.
pub(crate) fn save_png(app: &App, saved: fn(&App)) -> bool {
    let Some(svg) = svg() else { return false };
    app.save_png(format!("{}.png", app.state().run.file_name()), svg, saved);
    true
}

fn svg() -> Option<String> {
    let shown = browser::document().get_element_by_id(FIGURE)?;
    let length = |name: &str| shown.get_attribute(name)?.parse::<f64>().ok();
    let (figure_width, figure_height) = (length("data-width")?, length("data-height")?);
    let caption = netsplit_text::markup(&shown.get_attribute("data-caption").unwrap_or_default());
    let width = figure_width.max(Font::Small.width(&caption) * 1.4).ceil() + 2.0 * MARGIN;
    let baseline = figure_height + 2.0 * MARGIN;
    let height = if caption.is_empty() { baseline } else { baseline + MARGIN };
    let [outer_width, outer_height] = [width, height].map(|side| (side * SIDE / width.max(height)).round());
    let palette = canvas::palette();
    let (background, ink) = (palette.surface.css(), palette.text.css());
    // XML does not know this entity of HTML.
    let figure = with_styles(&shown)?.inner_html().replace("&nbsp;", "&#160;");
    let (left, middle) = ((width - figure_width) / 2.0, width / 2.0);
    Some(format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" width="{outer_width}" height="{outer_height}"
 font-family="Arial, sans-serif" viewBox="0 0 {width} {height}">
<rect width="{width}" height="{height}" fill="{background}"/>
<svg x="{left}" y="{MARGIN}" width="{figure_width}" height="{figure_height}">{figure}</svg>
<text x="{middle}" y="{baseline}" fill="{ink}" font-size="15" text-anchor="middle">{caption}</text>
</svg>
"#
    ))
}

fn with_styles(shown: &Element) -> Option<Element> {
    let copy: Element = shown.clone_node_with_deep(true).ok()?.unchecked_into();
    for (selector, properties) in [("circle, rect, polyline", SHAPE_STYLES), ("text", TEXT_STYLES)] {
        let originals = shown.query_selector_all(selector).ok()?;
        let copies = copy.query_selector_all(selector).ok()?;
        for index in 0..originals.length() {
            let style = browser::window().get_computed_style(originals.get(index)?.unchecked_ref()).ok()??;
            let element: Element = copies.get(index)?.unchecked_into();
            for property in properties {
                element.set_attribute(property, &style.get_property_value(property).ok()?).ok()?;
            }
        }
    }
    Some(copy)
}
