//! What painters paint on, measured in CSS pixels at any screen resolution: a canvas, or a recording that can be written as SVG.

mod canvas;
pub mod flaws;
mod meaning;
mod outline;
mod recording;
mod svg;

pub use canvas::Canvas;
pub(crate) use meaning::Footprint;
pub use meaning::Meaning;
pub use recording::Recording;

use super::geometry::{Point, Rect, point};
use super::metrics::Font;
use super::palette::Ink;
use netsplit_sim::ordered::Map;
use recording::{Recorder, Transform};
use std::cell::{Cell, RefCell};
use std::f64::consts::TAU;

/// A canvas or a recorder, with its size and transform.
pub struct Surface {
    target: Target,
    /// The size and the resolution of a surface that has no place in the page.
    fixed: Option<((f64, f64), f64)>,
    /// The colour that a picture begins with. Without one, the page shows through.
    background: Option<Ink>,
    size: (f64, f64),
    ratio: f64,
    /// How much larger than usual all is drawn.
    larger: f64,
    /// Whether what is painted is laid on its other side: to the right goes down, and down goes to the right.
    turned: Cell<bool>,
    /// How many times as large as usual the picture is, and where its corner then is.
    closer: Cell<(f64, Point)>,
    /// The widths of texts by font: measuring is slow.
    widths: RefCell<Map<String, Map<String, f64>>>,
}

enum Target {
    Canvas(Box<dyn Canvas>),
    Recorder(Box<RefCell<Recorder>>),
}

/// Beyond so many texts the cache of widths starts anew: times and stamps are ever new.
const REMEMBERED_WIDTHS: usize = 2_000;
/// "middle" is the middle of the em box, and letters sit above it. So texts are moved down by so many pixels.
const TEXT_SHIFT: f64 = 0.5;
/// The width of the line round a haloed text's letters, in pixels.
const HALO: f64 = 3.0;

/// Where a text stands in relation to its point.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Align {
    /// It begins there.
    Start,
    /// Its middle is there.
    Middle,
    /// It ends there.
    End,
}

impl Surface {
    /// A surface on a canvas in the page.
    pub fn new(canvas: Box<dyn Canvas>) -> Surface {
        Surface::on(Target::Canvas(canvas), None)
    }

    /// A surface on a canvas outside the page, of this size in CSS pixels, with `ratio` pixels of its own for each.
    pub fn detached(canvas: Box<dyn Canvas>, size: (f64, f64), ratio: f64, background: &Ink) -> Surface {
        Surface { background: Some(background.clone()), ..Surface::on(Target::Canvas(canvas), Some((size, ratio))) }
    }

    /// A surface of this size that records what is painted. It needs no browser.
    pub fn recorder(size: (f64, f64)) -> Surface {
        Surface::on(Target::Recorder(Box::default()), Some((size, 1.0)))
    }

    fn on(target: Target, fixed: Option<((f64, f64), f64)>) -> Surface {
        let mut surface = Surface {
            target,
            fixed,
            background: None,
            size: (0.0, 0.0),
            ratio: 0.0,
            larger: 1.0,
            turned: Cell::new(false),
            closer: Cell::new((1.0, Point::default())),
            widths: RefCell::default(),
        };
        surface.fit();
        surface
    }

    /// The latest picture of a [`Surface::recorder`]. A canvas has recorded nothing.
    pub fn take_recording(&self) -> Recording {
        let shapes = match &self.target {
            Target::Canvas(_) => Vec::new(),
            Target::Recorder(recorder) => recorder.take().shapes,
        };
        Recording { size: point(self.size.0, self.size.1).times(self.ratio), shapes }
    }

    /// Draws all so many times as large from now on. Its width and height are then so many times smaller.
    pub fn enlarge(&mut self, times: f64) {
        self.larger = times;
    }

    /// Fits the canvas to its place in the page and to the screen's resolution. True if its size changed: lay out and
    /// paint anew.
    pub fn fit(&mut self) -> bool {
        let on_screen = || self.target().map(Canvas::size_on_screen);
        let Some(((width, height), ratio)) = self.fixed.or_else(on_screen) else { return false };
        let size = (width / self.larger, height / self.larger);
        let ratio = ratio * self.larger;
        if size == self.size && ratio == self.ratio {
            return false;
        }
        (self.size, self.ratio) = (size, ratio);
        if let Some(canvas) = self.target() {
            canvas.resize((size.0 * ratio).round() as u32, (size.1 * ratio).round() as u32);
        }
        true
    }

    /// Its width in CSS pixels.
    pub fn width(&self) -> f64 {
        self.size.0
    }
    /// Its height in CSS pixels.
    pub fn height(&self) -> f64 {
        self.size.1
    }
    /// Its width and height before they were [enlarged](Surface::enlarge).
    pub fn outer_size(&self) -> (f64, f64) {
        (self.size.0 * self.larger, self.size.1 * self.larger)
    }
    /// Whether there is nothing to paint on: the canvas is hidden or folded away.
    pub fn is_empty(&self) -> bool {
        self.size.0 < 1.0 || self.size.1 < 1.0
    }
    /// The canvas that it paints on. A recorder has none.
    pub fn target(&self) -> Option<&dyn Canvas> {
        match &self.target {
            Target::Canvas(canvas) => Some(&**canvas),
            Target::Recorder(_) => None,
        }
    }

    /// Makes a call on the canvas, or records it.
    #[inline(always)]
    fn call(&self, paint: impl FnOnce(&dyn Canvas), record: impl FnOnce(&mut Recorder)) {
        match &self.target {
            Target::Canvas(canvas) => paint(&**canvas),
            Target::Recorder(recorder) => record(&mut recorder.borrow_mut()),
        }
    }

    /// Begins a picture: empty, in CSS pixels.
    pub fn begin(&self) {
        self.call(|_| (), |recorder| *recorder = Recorder::default());
        self.look_closer(1.0, Point::default());
        let Some(canvas) = self.target() else { return };
        canvas.clear(self.size.0, self.size.1);
        if let Some(background) = &self.background {
            // The canvas's last pixel may lie a little beyond its size.
            canvas.fill_background(self.size.0 + 1.0, self.size.1 + 1.0, background);
        }
    }

    /// Paints all from here on so many times as large, with the picture's corner there.
    pub(crate) fn look_closer(&self, times: f64, corner: Point) {
        self.closer.set((times, corner));
        self.turn(false);
    }

    /// Lays what is painted from here on on its other side, or back: what goes to the right then goes down, and what goes
    /// down goes to the right. For words, see [`Surface::upright`].
    pub(crate) fn turn(&self, turned: bool) {
        self.turned.set(turned);
        let (times, corner) = self.closer.get();
        let (scale, origin) = (self.ratio * times, corner.times(self.ratio));
        let (along, across) = if turned { (0.0, scale) } else { (scale, 0.0) };
        self.call(
            |canvas| canvas.set_transform(along, across, origin),
            |recorder| recorder.style.transform = Transform { scale, origin, is_turned: turned },
        );
    }
    /// Paints something upright, whatever was turned.
    pub(crate) fn upright(&self, paint: impl FnOnce()) {
        let turned = self.turned.get();
        self.turn(false);
        paint();
        self.turn(turned);
    }
    /// Paints something upright and so many times as large, with its origin at a point.
    pub(crate) fn scaled(&self, origin: Point, scale: f64, paint: impl FnOnce()) {
        let ((times, corner), turned) = (self.closer.get(), self.turned.get());
        self.look_closer(times * scale, corner.plus(origin.times(times)));
        paint();
        self.closer.set((times, corner));
        self.turn(turned);
    }
    /// Paints something of which nothing goes beyond a rectangle.
    pub(crate) fn clipped(&self, rect: Rect, paint: impl FnOnce()) {
        self.begin_path();
        self.add_rect(rect.corner().x, rect.corner().y, rect.size.x, rect.size.y);
        self.call(|canvas| canvas.clip(), |recorder| recorder.clip(rect));
        paint();
        self.call(|canvas| canvas.end_clip(), Recorder::end_clip);
    }

    /// Paints something that stands for these things. A recording keeps that.
    pub(crate) fn standing_for(&self, meanings: &[Meaning], paint: impl FnOnce()) {
        self.call(|_| (), |recorder| recorder.meanings = meanings.to_vec());
        paint();
        self.call(|_| (), |recorder| recorder.meanings.clear());
    }

    /// A coordinate where a line of one CSS pixel is crisp.
    pub(crate) fn crisp(&self, at: f64) -> f64 {
        ((at * self.ratio).floor() + 0.5 * f64::from(self.ratio.round() as u32 % 2)) / self.ratio
    }

    /// Begins an empty path.
    pub fn begin_path(&self) {
        self.call(|canvas| canvas.begin_path(), Recorder::begin_path);
    }
    /// Begins another part of the path.
    pub fn move_to(&self, x: f64, y: f64) {
        self.call(|canvas| canvas.move_to(x, y), |recorder| recorder.move_to(point(x, y)));
    }
    /// A straight line from where the path is. An empty path begins at the point.
    pub fn line_to(&self, x: f64, y: f64) {
        self.call(|canvas| canvas.line_to(x, y), |recorder| recorder.line_to(point(x, y)));
    }
    /// A quadratic Bézier curve from where the path is.
    pub(crate) fn curve_to(&self, control_x: f64, control_y: f64, x: f64, y: f64) {
        self.call(
            |canvas| canvas.curve_to(point(control_x, control_y), point(x, y)),
            |recorder| recorder.curve_to(point(control_x, control_y), point(x, y)),
        );
    }
    /// A cubic one.
    pub(crate) fn cubic_to(&self, first: Point, second: Point, end: Point) {
        self.call(|canvas| canvas.cubic_to(first, second, end), |recorder| recorder.cubic_to(first, second, end));
    }
    /// A line toward `corner` that turns toward `next` with this radius.
    pub(crate) fn round_corner(&self, corner: Point, next: Point, radius: f64) {
        self.call(
            |canvas| canvas.round_corner(corner, next, radius),
            |recorder| recorder.round_corner(corner, next, radius),
        );
    }
    /// A line back to where this part of the path began.
    pub(crate) fn close_path(&self) {
        self.call(|canvas| canvas.close_path(), Recorder::close_path);
    }

    /// Fills the path begun with [`Surface::begin_path`].
    pub fn fill(&self, ink: &Ink) {
        self.call(|canvas| canvas.fill(ink), |recorder| recorder.fill(ink));
    }
    /// Strokes the path.
    pub fn stroke(&self, ink: &Ink, width: f64) {
        self.call(|canvas| canvas.stroke(ink, width), |recorder| recorder.stroke(ink, width));
    }
    /// A line that is meant to cross a text, because that no longer holds.
    pub(crate) fn strike_out(&self, start: Point, end: Point, ink: &Ink, width: f64) {
        self.begin_path();
        self.add_line(start.x, start.y, end.x, end.y);
        self.stroke(ink, width);
        self.call(|_| (), Recorder::mark_as_strike);
    }
    /// A path of one disc.
    pub fn disc(&self, x: f64, y: f64, radius: f64) {
        self.begin_path();
        self.add_disc(x, y, radius);
    }
    /// One more disc in the path.
    pub(crate) fn add_disc(&self, x: f64, y: f64, radius: f64) {
        self.move_to(x + radius, y);
        self.add_arc(x, y, radius, 0.0, TAU);
    }
    /// One more arc in the path, joined to where the path is.
    pub(crate) fn add_arc(&self, x: f64, y: f64, radius: f64, from: f64, to: f64) {
        // Only a negative radius is an error.
        let radius = radius.max(0.0);
        self.call(
            |canvas| canvas.arc(point(x, y), radius, from, to),
            |recorder| recorder.arc(point(x, y), radius, from, to),
        );
    }
    /// One more line in the path.
    pub fn add_line(&self, x1: f64, y1: f64, x2: f64, y2: f64) {
        self.move_to(x1, y1);
        self.line_to(x2, y2);
    }
    /// One more rectangle in the path.
    pub(crate) fn add_rect(&self, x: f64, y: f64, width: f64, height: f64) {
        self.call(
            |canvas| canvas.rect(x, y, width, height),
            |recorder| recorder.rect(Rect::from_corner(point(x, y), point(width, height))),
        );
    }
    /// A path of one rectangle with round corners.
    pub fn rounded(&self, x: f64, y: f64, width: f64, height: f64, radius: f64) {
        let radius = radius.min(width / 2.0).min(height / 2.0);
        let (right, bottom) = (x + width, y + height);
        self.begin_path();
        self.move_to(x + radius, y);
        self.round_corner(point(right, y), point(right, bottom), radius);
        self.round_corner(point(right, bottom), point(x, bottom), radius);
        self.round_corner(point(x, bottom), point(x, y), radius);
        self.round_corner(point(x, y), point(right, y), radius);
        self.close_path();
    }
    /// A path of one [`Rect`] with round corners.
    pub(crate) fn round_rect(&self, rect: Rect, radius: f64) {
        self.rounded(rect.corner().x, rect.corner().y, rect.size.x, rect.size.y, radius);
    }
    /// Dashes for the strokes that follow; none for full lines.
    pub fn dashes(&self, lengths: &[f64]) {
        self.call(|canvas| canvas.set_dashes(lengths), |recorder| recorder.style.dashes = lengths.to_vec());
    }
    /// Moves the dashes along their line, to animate them. A recording stands still.
    pub(crate) fn shift_dashes(&self, by: f64) {
        self.call(|canvas| canvas.shift_dashes(by), |_| ());
    }
    /// The opacity of what follows.
    pub(crate) fn opacity(&self, alpha: f64) {
        let alpha = alpha.clamp(0.0, 1.0);
        self.call(|canvas| canvas.set_opacity(alpha), |recorder| recorder.style.opacity = alpha);
    }

    /// Writes a text, its vertical middle at `y`.
    pub fn text(&self, text: &str, x: f64, y: f64, font: &str, ink: &Ink, align: Align) {
        let left = match align {
            Align::Start => x,
            Align::Middle => x - self.width_of(text, font) / 2.0,
            Align::End => x - self.width_of(text, font),
        };
        self.write(text, point(left, y + TEXT_SHIFT), font, ink, None);
    }
    /// Writes a text from `left` on, with a rim of `ground` that keeps lines behind it from crossing its letters.
    pub(crate) fn haloed(&self, text: &str, left: f64, y: f64, font: &str, ink: &Ink, ground: &Ink) {
        self.write(text, point(left, y + TEXT_SHIFT), font, ink, Some(ground));
    }
    fn write(&self, text: &str, at: Point, font: &str, ink: &Ink, halo: Option<&Ink>) {
        let write = |canvas: &dyn Canvas| canvas.text(text, at, font, ink, halo.map(|ink| (ink, HALO)));
        self.call(write, |recorder| recorder.text(text, at, Font::of_css(font), ink, halo));
    }
    /// How wide a text is.
    pub fn width_of(&self, text: &str, font: &str) -> f64 {
        let Some(canvas) = self.target() else { return Font::of_css(font).exact_width(text) };
        if let Some(width) = self.widths.borrow().get(font).and_then(|texts| texts.get(text)) {
            return *width;
        }
        let width = canvas.width_of(text, font);
        let mut widths = self.widths.borrow_mut();
        if !widths.contains_key(font) {
            widths.insert(font.to_owned(), Map::new());
        }
        if let Some(texts) = widths.get_mut(font) {
            if texts.len() >= REMEMBERED_WIDTHS {
                texts.clear();
            }
            texts.insert(text.to_owned(), width);
        }
        width
    }
    /// Shortens a text with an ellipsis until it fits.
    pub(crate) fn shortened(&self, text: &str, font: &str, most: f64) -> String {
        if self.width_of(text, font) <= most {
            return text.to_owned();
        }
        let mut kept: Vec<char> = text.chars().collect();
        while kept.pop().is_some() {
            let shorter: String = kept.iter().copied().chain(['…']).collect();
            if self.width_of(&shorter, font) <= most {
                return shorter;
            }
        }
        String::new()
    }
}
