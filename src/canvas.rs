//! What the drawings get from the browser: canvases, the widths of texts, and the colours of the theme.

use js_sys::{Object, Reflect};
use netsplit_draw::geometry::Point;
use netsplit_draw::palette::{Fonts, Ink};
use netsplit_draw::surface::Canvas;
use netsplit_draw::{Palette, Surface};
use std::any::Any;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// A surface on a canvas in the page; nothing if the browser refuses a 2D context.
pub fn surface(element: HtmlCanvasElement) -> Option<Surface> {
    Some(Surface::new(HtmlCanvas::of(element, &Object::new())?))
}

/// A surface outside the page, of this size in CSS pixels, with `ratio` pixels of its own for each.
pub fn detached(size: (f64, f64), ratio: f64, background: &Ink) -> Option<Surface> {
    // It is there to be read. Otherwise the browser would move it off the graphics card halfway, and paint other pixels.
    let options = Object::new();
    Reflect::set(&options, &"willReadFrequently".into(), &true.into()).ok()?;
    Some(Surface::detached(HtmlCanvas::of(new_element()?, &options)?, size, ratio, background))
}

/// Reads the tokens from the page's root element. Do so again when the theme changes.
pub fn palette() -> Palette {
    let window = web_sys::window();
    let root = window.as_ref().and_then(|window| window.document()).and_then(|page| page.document_element());
    let style = window.zip(root).and_then(|(window, root)| window.get_computed_style(&root).ok().flatten());
    Palette::from_tokens(|token| style.as_ref()?.get_property_value(token).ok().filter(|text| !text.is_empty()))
}

/// Has the browser measure the texts of all layouts.
pub fn measure_texts() {
    thread_local! {
        static RULER: Option<(Surface, Fonts)> = new_element().and_then(surface).map(|it| (it, palette().fonts));
    }
    netsplit_draw::measure_texts_with(|text, font| {
        RULER.with(|ruler| ruler.as_ref().map(|(surface, fonts)| surface.width_of(text, &font.css(fonts))))
    });
}

fn new_element() -> Option<HtmlCanvasElement> {
    web_sys::window()?.document()?.create_element("canvas").ok()?.dyn_into().ok()
}

/// The browser's side of a surface that this module has made. A recorder has none, and must not be asked.
pub trait OnCanvas {
    /// Its element.
    fn canvas(&self) -> &HtmlCanvasElement;
    /// The element's context. Painters do without it, so that they can be recorded.
    fn context(&self) -> &CanvasRenderingContext2d;
}

impl OnCanvas for Surface {
    fn canvas(&self) -> &HtmlCanvasElement {
        &HtmlCanvas::behind(self).element
    }
    fn context(&self) -> &CanvasRenderingContext2d {
        &HtmlCanvas::behind(self).context
    }
}

struct HtmlCanvas {
    element: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
}

impl HtmlCanvas {
    fn of(element: HtmlCanvasElement, options: &Object) -> Option<Box<HtmlCanvas>> {
        let context = element.get_context_with_context_options("2d", options).ok().flatten()?.dyn_into().ok()?;
        Some(Box::new(HtmlCanvas { element, context }))
    }

    fn behind(surface: &Surface) -> &HtmlCanvas {
        let own = surface.target().and_then(|canvas| (canvas as &dyn Any).downcast_ref());
        own.expect("a recorder is only ever given to painters")
    }
}

// The results that are dropped here report only a negative radius or a lost context.
impl Canvas for HtmlCanvas {
    fn size_on_screen(&self) -> ((f64, f64), f64) {
        let ratio = web_sys::window().map_or(1.0, |window| window.device_pixel_ratio()).clamp(0.5, 4.0);
        ((self.element.client_width().into(), self.element.client_height().into()), ratio)
    }
    fn resize(&self, width: u32, height: u32) {
        self.element.set_width(width);
        self.element.set_height(height);
    }
    fn clear(&self, width: f64, height: f64) {
        self.context.set_global_alpha(1.0);
        self.context.set_line_cap("butt");
        self.context.set_line_join("round");
        self.context.set_text_baseline("middle");
        self.context.clear_rect(0.0, 0.0, width, height);
    }
    fn fill_background(&self, width: f64, height: f64, ink: &Ink) {
        self.context.set_fill_style_str(ink.css());
        self.context.fill_rect(0.0, 0.0, width, height);
    }
    fn set_transform(&self, along: f64, across: f64, origin: Point) {
        let _ = self.context.set_transform(along, across, across, along, origin.x, origin.y);
    }
    fn clip(&self) {
        self.context.save();
        self.context.clip();
    }
    fn end_clip(&self) {
        self.context.restore();
    }
    fn begin_path(&self) {
        self.context.begin_path();
    }
    fn move_to(&self, x: f64, y: f64) {
        self.context.move_to(x, y);
    }
    fn line_to(&self, x: f64, y: f64) {
        self.context.line_to(x, y);
    }
    fn curve_to(&self, control: Point, end: Point) {
        self.context.quadratic_curve_to(control.x, control.y, end.x, end.y);
    }
    fn cubic_to(&self, first: Point, second: Point, end: Point) {
        self.context.bezier_curve_to(first.x, first.y, second.x, second.y, end.x, end.y);
    }
    fn round_corner(&self, corner: Point, next: Point, radius: f64) {
        let _ = self.context.arc_to(corner.x, corner.y, next.x, next.y, radius);
    }
    fn arc(&self, middle: Point, radius: f64, from: f64, to: f64) {
        let _ = self.context.arc(middle.x, middle.y, radius, from, to);
    }
    fn rect(&self, x: f64, y: f64, width: f64, height: f64) {
        self.context.rect(x, y, width, height);
    }
    fn close_path(&self) {
        self.context.close_path();
    }
    fn fill(&self, ink: &Ink) {
        self.context.set_fill_style_str(ink.css());
        self.context.fill();
    }
    fn stroke(&self, ink: &Ink, width: f64) {
        self.context.set_stroke_style_str(ink.css());
        self.context.set_line_width(width);
        self.context.stroke();
    }
    fn set_dashes(&self, lengths: &[f64]) {
        let list: js_sys::Array = lengths.iter().map(|length| JsValue::from_f64(*length)).collect();
        let _ = self.context.set_line_dash(&list);
    }
    fn shift_dashes(&self, by: f64) {
        self.context.set_line_dash_offset(by);
    }
    fn set_opacity(&self, alpha: f64) {
        self.context.set_global_alpha(alpha);
    }
    fn text(&self, text: &str, at: Point, font: &str, ink: &Ink, halo: Option<(&Ink, f64)>) {
        self.context.set_font(font);
        if let Some((halo, width)) = halo {
            self.context.set_stroke_style_str(halo.css());
            self.context.set_line_width(width);
            let _ = self.context.stroke_text(text, at.x, at.y);
        }
        self.context.set_fill_style_str(ink.css());
        let _ = self.context.fill_text(text, at.x, at.y);
    }
    fn width_of(&self, text: &str, font: &str) -> f64 {
        self.context.set_font(font);
        self.context.measure_text(text).map_or(0.0, |metrics| metrics.width())
    }
}
