//! Writes a story as an SVG file that needs nothing else.

use super::shapes::{Rect, text};
use super::text::Font;
use super::{Sequence, SequenceDrawing};
use netsplit_plot::{Anchor, Shape, element};
use netsplit_text::{markup, told};

const WIDTH: f64 = 1100.0;
const MARGIN: f64 = 12.0;
const LINE: f64 = 21.0;

/// The page's light theme. Many programs that show SVG do not know `var()`.
const TOKENS: [(&str, &str); 13] = [
    ("hover", "#eef1f5"),
    ("surface", "#ffffff"),
    ("text", "#171b22"),
    ("text-muted", "#59626f"),
    ("line-strong", "#858e9b"),
    ("accent", "#0067a8"),
    ("accent-soft", "#e4f0f9"),
    ("warn", "#8a5a00"),
    ("warn-soft", "#fbf0d9"),
    ("danger", "#c41c2a"),
    ("danger-soft", "#fdeaea"),
    ("font-ui", "system-ui, sans-serif"),
    ("font-mono", "ui-monospace, Menlo, Consolas, monospace"),
];

impl Sequence<'_> {
    /// The steps in view as an SVG file.
    pub fn svg(self) -> String {
        let story = self.story;
        let mut drawing = self.draw(WIDTH, &|_| true);
        for (fold, y) in drawing.folds.iter().filter(|(fold, _)| !fold.is_open) {
            let count = story.fold(fold.owner).len();
            let label = self.say(&told!("{count} folded", "折叠 {count} 步"));
            drawing.shapes.push(text("seq-small seq-muted", (MARGIN, *y), Anchor::Start, &label));
        }
        let title = self.say(&story.contradiction);
        let (mut header, height) = paragraphs(&[
            ("seq-strong", Font::Strong, &self.say(&story.settings)),
            ("seq-title seq-conflict", Font::Title, &title),
            ("seq-code seq-conflict", Font::Code, &self.values()),
            ("", Font::Sentence, &self.say(&story.cause)),
        ]);
        let banner = Rect { centre: (WIDTH / 2.0, height / 2.0), width: WIDTH - 6.0, height: height - 6.0 };
        header.insert(0, banner.shape("seq-banner"));
        let footer = paragraphs(&[
            ("seq-strong", Font::Strong, &self.say(&story.origin)),
            ("", Font::Sentence, &self.say(&story.trigger)),
            ("seq-small seq-muted", Font::Label, &format!("{} {}", self.small_print(), self.say(&story.left_out))),
        ]);
        let rows = ([drawing.bands, drawing.shapes].concat(), drawing.height);
        let (mut body, mut top) = (String::new(), 0.0);
        for (shapes, height) in [(header, height), (drawing.heads, SequenceDrawing::HEAD_HEIGHT), rows, footer] {
            let elements = shapes.iter().map(element).collect::<Vec<_>>().join("\n");
            body.push_str(&format!("<g transform=\"translate(0 {top})\">\n{elements}\n</g>\n"));
            top += height;
        }
        let steps: Vec<String> = self.in_view().into_iter().map(|index| markup(&self.describe(index))).collect();
        let (title, steps, style) = (markup(&title), steps.join("\n"), style());
        let size = format!("width=\"{WIDTH}\" height=\"{top}\"");
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {WIDTH} {top}\" {size} role=\"img\">\n\
             <title>{title}</title>\n<desc>{steps}</desc>\n<style>{style}</style>\n<rect fill=\"#fff\" {size}/>\n{body}</svg>\n"
        )
    }
}

/// Texts below each other, each with its class and font. Also returns their height.
fn paragraphs(texts: &[(&str, Font, &str)]) -> (Vec<Shape>, f64) {
    let (mut shapes, mut top) = (Vec::new(), MARGIN);
    for (class, font, words) in texts {
        for line in font.wrapped(words, WIDTH - 2.0 * MARGIN) {
            shapes.push(text(class, (MARGIN, top + LINE / 2.0), Anchor::Start, &line));
            top += LINE;
        }
    }
    (shapes, top + MARGIN)
}

fn style() -> String {
    let rules = include_str!("sequence.css").lines().filter(|line| !line.starts_with("/*")).map(str::trim).collect();
    TOKENS.iter().fold(rules, |style: String, (name, value)| style.replace(&format!("var(--{name})"), value))
}
