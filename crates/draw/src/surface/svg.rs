//! Writes a recording as SVG. Text stays text, and there are only attributes, because the site's policy forbids inline styles.

use super::HALO;
use super::recording::{Form, Recording, Segment, Shape, Text};
use crate::geometry::{Point, Rect, point};
use crate::palette::Ink;
use netsplit_text::markup;

/// For a file, which is opened on machines without the site's typeface.
const FONTS: &str = "Inter, 'Segoe UI', Helvetica, Arial, sans-serif";

impl Recording {
    /// A file of its own, in the colours that it was painted in.
    pub fn svg_file(&self, background: &Ink) -> String {
        self.file(background, "", "")
    }

    /// The same with a title for screen readers, and with texts that appear when the pointer rests on their places.
    pub fn titled_svg_file(&self, background: &Ink, title: &str, tooltips: &[(Point, String)]) -> String {
        let mut targets = String::new();
        for (at, text) in tooltips {
            let circle = format!("cx=\"{}\" cy=\"{}\" r=\"6\" pointer-events=\"all\"", number(at.x), number(at.y));
            targets += &format!("<g><title>{}</title><circle {circle}/></g>\n", markup(text));
        }
        self.file(background, &format!("<title>{}</title>\n", markup(title)), &targets)
    }

    fn file(&self, background: &Ink, before: &str, after: &str) -> String {
        let (width, height) = (number(self.size.x), number(self.size.y));
        let background = format!("<rect width=\"{width}\" height=\"{height}\" fill=\"{}\"/>\n", background.css());
        let attributes = format!("width=\"{width}\" height=\"{height}\" font-family=\"{FONTS}\"");
        self.svg(&attributes, &[before, &background, &self.elements(self), after].concat())
    }

    /// An element for a page of the site, whose theme and typeface it follows. `dark` is the same picture in the dark theme.
    pub fn svg_element(&self, dark: &Recording) -> String {
        self.svg(&format!("width=\"{}\" height=\"{}\"", number(self.size.x), number(self.size.y)), &self.elements(dark))
    }

    fn svg(&self, attributes: &str, elements: &str) -> String {
        let view = format!("viewBox=\"0 0 {}\"", pair(self.size));
        let defaults = "fill=\"none\" stroke-linejoin=\"round\" xml:space=\"preserve\"";
        format!("<svg xmlns=\"http://www.w3.org/2000/svg\" {view} {attributes} {defaults}>\n{elements}</svg>\n")
    }

    fn elements(&self, dark: &Recording) -> String {
        let pairs: Vec<(&Shape, &Shape)> = self.shapes.iter().zip(&dark.shapes).collect();
        let mut out = String::new();
        for alike in pairs.chunk_by(|(one, _), (next, _)| one.clip == next.clip) {
            let inner: String = alike.iter().map(|(light, dark)| element(light, dark)).collect();
            out += &match alike[0].0.clip {
                Some(clip) => clipped(clip, &inner),
                None => inner,
            };
        }
        out
    }
}

/// An inner `svg` clips its contents. Unlike a `clipPath`, it needs no id, which would clash with those of a page's other figures.
fn clipped(clip: Rect, elements: &str) -> String {
    let [x, y, width, height] = [clip.corner().x, clip.corner().y, clip.size.x, clip.size.y].map(number);
    let place = format!("x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\"");
    format!("<svg {place} viewBox=\"{x} {y} {width} {height}\">\n{elements}</svg>\n")
}

fn element(shape: &Shape, dark: &Shape) -> String {
    let ink = colour(&shape.ink, &dark.ink);
    let opacity = if shape.opacity < 1.0 { format!(" opacity=\"{:.2}\"", shape.opacity) } else { String::new() };
    match &shape.form {
        Form::Fill(path) => format!("<path d=\"{}\" fill=\"{ink}\"{opacity}/>\n", path_data(path)),
        Form::Stroke(stroke) => {
            let mut pen = format!("stroke=\"{ink}\" stroke-width=\"{}\"", number(stroke.width));
            if !stroke.dashes.is_empty() {
                let lengths: Vec<String> = stroke.dashes.iter().copied().map(number).collect();
                pen += &format!(" stroke-dasharray=\"{}\"", lengths.join(" "));
            }
            format!("<path d=\"{}\" {pen}{opacity}/>\n", path_data(&stroke.path))
        }
        Form::Text(text) => {
            let mut out = String::new();
            // The halo is an element of its own, because some programs for slides ignore `paint-order`.
            if let (Some(halo), Form::Text(Text { halo: Some(dark), .. })) = (&text.halo, &dark.form) {
                out +=
                    &text_element(text, &format!("stroke=\"{}\" stroke-width=\"{HALO}\"{opacity}", colour(halo, dark)));
            }
            out + &text_element(text, &format!("fill=\"{ink}\"{opacity}"))
        }
    }
}

/// With its length given, a text fits its place in any typeface.
fn text_element(text: &Text, paint: &str) -> String {
    let [x, y, size, length] = [text.start.x, text.start.y, text.size, text.width].map(number);
    let weight = if text.is_bold { " font-weight=\"600\"" } else { "" };
    let words = markup(&text.text);
    let fit = format!("textLength=\"{length}\" lengthAdjust=\"spacingAndGlyphs\"");
    format!("<text x=\"{x}\" y=\"{y}\" font-size=\"{size}\"{weight} {fit} {paint}>{words}</text>\n")
}

/// The page's switches choose between two colours (`www/styles/tokens.css`).
fn colour(light: &Ink, dark: &Ink) -> String {
    if light == dark {
        light.css().to_owned()
    } else {
        format!("var(--light,{})var(--dark,{})", light.css(), dark.css())
    }
}

/// Only the start of a part is absolute. So equal shapes have equal text wherever they are, and compress well.
fn path_data(path: &[Segment]) -> String {
    // Ways between rounded points add up without an error.
    let rounded = |at: Point| point((at.x * 10.0).round() / 10.0, (at.y * 10.0).round() / 10.0);
    let (mut data, mut start, mut here) = (String::new(), Point::default(), Point::default());
    for segment in path {
        let way = |to: Point| pair(rounded(to).minus(rounded(here)));
        let (command, end) = match *segment {
            Segment::Move(end) => {
                start = end;
                (format!("M{}", pair(end)), end)
            }
            Segment::Line(end) => (format!("l{}", way(end)), end),
            Segment::Curve { control, end } => (format!("q{} {}", way(control), way(end)), end),
            Segment::Cubic { first, second, end } => (format!("c{} {} {}", way(first), way(second), way(end)), end),
            Segment::Arc { middle, end, is_clockwise } => {
                let radius = number(middle.distance(end));
                (format!("a{radius} {radius} 0 0 {} {}", u8::from(is_clockwise), way(end)), end)
            }
            Segment::Close => ("z".to_owned(), start),
        };
        data += &command;
        here = end;
    }
    data
}

fn pair(at: Point) -> String {
    format!("{} {}", number(at.x), number(at.y))
}

/// A tenth of a pixel is exact enough.
fn number(value: f64) -> String {
    ((value * 10.0).round() / 10.0).to_string()
}

#[cfg(test)]
mod tests {
    use crate::geometry::{Point, Rect, point};
    use crate::palette::Palette;
    use crate::surface::recording::Recording;
    use crate::surface::{Align, Surface};

    fn record(theme: &Palette, paint: impl Fn(&Surface, &Palette)) -> Recording {
        let surface = Surface::recorder((100.0, 50.0));
        surface.begin();
        paint(&surface, theme);
        surface.take_recording()
    }

    #[test]
    fn a_text_of_a_script_cannot_become_markup() {
        let [light, _] = Palette::of_site();
        let write = |surface: &Surface, palette: &Palette| {
            surface.text("</text><a>&\u{7}", 0.0, 10.0, &palette.fonts.small, &palette.text, Align::Start);
        };
        assert!(record(&light, write).svg_file(&light.surface).contains(">&lt;/text&gt;&lt;a&gt;&amp; </text>"));
    }

    #[test]
    fn an_element_has_the_colours_of_both_themes_and_a_turned_arc_bends_the_other_way() {
        let [light, dark] = Palette::of_site().map(|theme| {
            record(&theme, |surface, palette| {
                surface.turn(true);
                surface.clipped(Rect::from_corner(Point::default(), point(30.0, 80.0)), || {
                    surface.begin_path();
                    surface.add_arc(10.0, 20.0, 5.0, 0.0, std::f64::consts::FRAC_PI_2);
                    surface.stroke(&palette.accent, 2.0);
                });
            })
        });
        let expected = "<svg x=\"0\" y=\"0\" width=\"80\" height=\"30\" viewBox=\"0 0 80 30\">\n\
            <path d=\"M20 15a5 5 0 0 0 5 -5\" stroke=\"var(--light,#0067a8)var(--dark,#56b4e9)\" stroke-width=\"2\"/>";
        assert!(light.svg_element(&dark).contains(expected), "{}", light.svg_element(&dark));
    }
}
