//! Figures for paper, which are light in any theme.

use super::run_picture::RunPicture;
use crate::app::state::shell::settings::apply_theme;
use crate::app::state::shell::ui::Theme;
use crate::canvas;
use netsplit_draw::surface::Recording;
use netsplit_draw::{Language, Palette};
use netsplit_teaching::practice::Scene;
use netsplit_text::Bilingual;

/// The size for which a problem's figure is laid out, in CSS pixels.
const FIGURE: (f64, f64) = (760.0, 360.0);

/// The colours of the light theme. The page goes on in `theme`.
pub(crate) fn light_palette(theme: Theme) -> Palette {
    palette_of(Theme::Light, theme)
}

/// The colours of the `wanted` theme. The page goes on in `theme`.
pub(crate) fn palette_of(wanted: Theme, theme: Theme) -> Palette {
    apply_theme(wanted);
    let palette = canvas::palette();
    apply_theme(theme);
    palette
}

/// The figure of a problem as an SVG file. Nothing if its run cannot be played.
pub(crate) fn svg(figure: &Scene, palette: &Palette, language: Language) -> Option<String> {
    Some(record(figure, FIGURE, palette, language)?.svg_file(&palette.surface))
}

fn record(figure: &Scene, size: (f64, f64), palette: &Palette, language: Language) -> Option<Recording> {
    let run = figure.open().ok()?;
    let mut picture = RunPicture::default();
    picture.show_note(0, &figure.note(&Bilingual::default(), &*run), &*run, language);
    picture.hide_verdict(&*run);
    Some(picture.record(size, &*run, palette, language))
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_teaching::practice::Kind;

    /// The requests, values and ring positions that a figure has, in order of their text.
    fn data(recording: &Recording) -> Vec<&str> {
        let is_data = |text: &&str| {
            text.contains('=') || text.starts_with('N') || ["put", "get", "append", "a", "b", "c"].contains(text)
        };
        let mut all = Vec::from_iter(recording.texts().filter(is_data));
        all.sort_unstable();
        all
    }

    /// The figures of these kinds have data that their text does not repeat.
    #[test]
    fn paper_and_phones_show_all_that_a_problem_gives() {
        let palette = &Palette::of_site()[0];
        for name in ["possible-reads", "which-model", "quorum-read", "chord-lookup"] {
            for seed in [5, 15, 33, 1291, 1293, 4511, 4515, 4520, 4547] {
                let problem = Kind::named(name).unwrap().problem(seed).unwrap();
                let drawn = |size| record(&problem.figure, size, palette, Language::En).unwrap();
                let large = drawn((1100.0, 800.0));
                assert!(data(&large).len() >= 3, "{name}/{seed}");
                for size in [FIGURE, (390.0, 340.0), (320.0, 213.0)] {
                    let small = drawn(size);
                    assert_eq!(data(&small), data(&large), "{name}/{seed} at {size:?}");
                    assert_eq!(small.flaws(&palette.surface), [], "{name}/{seed} at {size:?}");
                }
            }
        }
    }
}
