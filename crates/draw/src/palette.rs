//! The page's design tokens (`www/styles/tokens.css`) as the canvases use them.

use super::Standing;

/// A colour.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Ink {
    css: String,
    rgb: [u8; 3],
}

impl Ink {
    /// Reads `#rrggbb`.
    pub fn parse(text: &str) -> Option<Ink> {
        let digits = text.trim().strip_prefix('#').filter(|digits| digits.len() == 6)?;
        let channel = |at: usize| u8::from_str_radix(digits.get(at..at + 2)?, 16).ok();
        Some(Ink::new([channel(0)?, channel(2)?, channel(4)?]))
    }
    fn new(rgb: [u8; 3]) -> Ink {
        Ink { css: format!("#{:02x}{:02x}{:02x}", rgb[0], rgb[1], rgb[2]), rgb }
    }
    /// As CSS writes it.
    pub fn css(&self) -> &str {
        &self.css
    }
    /// A share `t` of `other`, the rest of this colour.
    pub(crate) fn mix(&self, other: &Ink, t: f64) -> Ink {
        let channel = |at: usize| {
            let (a, b) = (f64::from(self.rgb[at]), f64::from(other.rgb[at]));
            (a + (b - a) * t.clamp(0.0, 1.0)).round() as u8
        };
        Ink::new([channel(0), channel(1), channel(2)])
    }
    /// How bright it is, from 0 to 1, as WCAG 2 defines it.
    pub(crate) fn luminance(&self) -> f64 {
        let linear = |value: u8| {
            let c = f64::from(value) / 255.0;
            if c <= 0.03928 { c / 12.92 } else { ((c + 0.055) / 1.055).powf(2.4) }
        };
        0.2126 * linear(self.rgb[0]) + 0.7152 * linear(self.rgb[1]) + 0.0722 * linear(self.rgb[2])
    }
    /// Its contrast with another colour, from 1 to 21.
    pub(crate) fn contrast(&self, other: &Ink) -> f64 {
        let (a, b) = (self.luminance(), other.luminance());
        (a.max(b) + 0.05) / (a.min(b) + 0.05)
    }
}

macro_rules! inks {
    ($($(#[$doc:meta])* $field:ident = $token:literal, $fallback:literal;)*) => {
        /// Every colour and font that drawings use.
        #[derive(Clone, PartialEq, Debug)]
        pub struct Palette {
            $($(#[$doc])* pub $field: Ink,)*
            /// The lines of values, by [`tone`](super::phrase::tone).
            pub tones: [Ink; 8],
            /// The fills of settled values, likewise.
            pub fills: [Ink; 8],
            /// Grounds of the sides of a partition.
            pub sides: [Ink; 4],
            /// Type.
            pub fonts: Fonts,
        }

        impl Palette {
            /// A palette from the values of the tokens; what is missing or unreadable is as in the light theme.
            pub fn from_tokens(value: impl Fn(&str) -> Option<String>) -> Palette {
                let ink = |token: &str, fallback: &str| {
                    let read = value(token).and_then(|text| Ink::parse(&text));
                    read.or_else(|| Ink::parse(fallback)).unwrap_or_else(|| Ink::new([128; 3]))
                };
                Palette {
                    $($field: ink($token, $fallback),)*
                    tones: std::array::from_fn(|n| ink(&format!("--tone-{n}"), "#67717f")),
                    fills: std::array::from_fn(|n| ink(&format!("--fill-{n}"), "#d0d6df")),
                    sides: std::array::from_fn(|n| ink(&format!("--side-{n}"), "#0072b2")),
                    fonts: Fonts::from_tokens(&value),
                }
            }
        }
    };
}

inks! {
    /// The ground of drawings.
    surface = "--surface", "#ffffff";
    /// The ground of what floats: labels.
    raised = "--raised", "#ffffff";
    /// A sunken ground: tracks.
    well = "--well", "#f1f3f6";
    /// The ground of what is pointed at.
    hovered = "--hover", "#eef1f5";
    /// What is read.
    text = "--text", "#171b22";
    /// What is read second.
    muted = "--text-muted", "#59626f";
    /// What is read last.
    faint = "--text-faint", "#626b78";
    /// Hairlines.
    line = "--line", "#e3e7ec";
    /// Fainter hairlines: a grid.
    line_soft = "--line-soft", "#edf0f4";
    /// Lines that carry meaning.
    line_strong = "--line-strong", "#858e9b";
    /// Selection and the cursor.
    accent = "--accent", "#0067a8";
    /// Text on the accent.
    on_accent = "--on-accent", "#ffffff";
    /// Text on the fill of a value.
    on_fill = "--on-fill", "#0e1216";
    /// What broke.
    danger = "--danger", "#c41c2a";
    /// Faults people make.
    warn = "--tone-1", "#cf7c00";
    /// One of many.
    plain = "--role-plain", "#5d6b7e";
    /// Striving to lead.
    striving = "--role-striving", "#0067a8";
    /// Leading.
    leading = "--role-leading", "#171b22";
    /// Outside the group.
    outside = "--role-outside", "#5d6b7e";
    /// Down.
    down = "--role-down", "#79828f";
    /// Text on a role's colour.
    on_role = "--on-role", "#ffffff";
    /// A message that asks.
    request = "--msg-request", "#0072b2";
    /// A message that answers.
    reply = "--msg-reply", "#00855f";
    /// A message to or from a client.
    client = "--msg-client", "#a34d80";
    /// What is not the same in the run beside.
    differs = "--differs", "#6a4fb0";
    /// What happened before an event.
    past = "--cone-past", "#6a4fb0";
    /// What came of an event.
    future = "--cone-future", "#b05a00";
    /// A message that was lost.
    lost = "--danger", "#c41c2a";
}

/// Fonts as canvases take them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fonts {
    /// Small text.
    pub small: String,
    /// Small text that stands out.
    pub small_strong: String,
    /// Names.
    pub name: String,
    /// Figures of equal width.
    pub figures: String,
    /// The same, standing out.
    pub figures_strong: String,
}

impl Fonts {
    fn from_tokens(value: &impl Fn(&str) -> Option<String>) -> Fonts {
        let family = |token: &str, fallback: &str| {
            let read = value(token).map(|text| text.split_whitespace().collect::<Vec<_>>().join(" "));
            read.filter(|text| !text.is_empty()).unwrap_or_else(|| fallback.to_owned())
        };
        let (ui, mono) = (family("--font-ui", "system-ui, sans-serif"), family("--font-mono", "monospace"));
        Fonts {
            small: format!("12px {ui}"),
            small_strong: format!("600 12px {ui}"),
            name: format!("600 13px {ui}"),
            figures: format!("12px {mono}"),
            figures_strong: format!("600 12px {mono}"),
        }
    }
}

impl Palette {
    /// The light and the dark palette, from the text of `www/styles/tokens.css`.
    pub fn of_themes(tokens: &str) -> [Palette; 2] {
        ["var(--light, ", "var(--dark, "].map(|switch| {
            Palette::from_tokens(|token| {
                let both = tokens.split_once(&format!("  {token}: "))?.1.split(';').next()?;
                let value = both.split_once(switch).map_or(both, |(_, rest)| rest);
                value.split(')').next().map(str::to_owned)
            })
        })
    }
    /// Those of this checkout.
    pub fn of_site() -> [Palette; 2] {
        Palette::of_themes(TOKENS)
    }
    /// The colour of how a node stands.
    pub(crate) fn standing(&self, standing: Standing) -> &Ink {
        match standing {
            Standing::Plain => &self.plain,
            Standing::Striving => &self.striving,
            Standing::Leading => &self.leading,
            Standing::Outside => &self.outside,
            Standing::Down => &self.down,
        }
    }
    /// A darker ground, for the entries of vectors.
    pub(crate) fn shaded(&self) -> Ink {
        self.surface.mix(&self.plain, 0.18)
    }
    /// The yellow ground of what has just changed.
    pub(crate) fn changed(&self) -> Ink {
        self.surface.mix(&Ink::new([255, 200, 0]), if self.surface.luminance() > 0.5 { 0.45 } else { 0.3 })
    }
    /// The fill of a settled value.
    pub(crate) fn fill(&self, tone: usize) -> &Ink {
        &self.fills[tone % self.fills.len()]
    }
    /// The ground of a value that is not settled.
    pub(crate) fn pale(&self, tone: usize) -> Ink {
        self.surface.mix(self.fill(tone), 0.16)
    }
    /// The colour of the words that belong to a line: its own, unless that is too light to be read.
    pub(crate) fn legible<'a>(&'a self, line: &'a Ink) -> &'a Ink {
        if line.contrast(&self.surface) >= 4.5 { line } else { &self.text }
    }
    /// The green of a yes.
    pub(crate) fn ok(&self) -> &Ink {
        &self.tones[3]
    }
}

const TOKENS: &str = include_str!("../../../www/styles/tokens.css");

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::point;
    use std::collections::BTreeMap;

    /// What the first block that begins with `from` declares.
    fn block(from: &str) -> BTreeMap<String, String> {
        let start = TOKENS.find(from).unwrap() + from.len();
        let body = TOKENS[start..].split('}').next().unwrap();
        let body: String = body.split("/*").map(|part| part.rsplit("*/").next().unwrap()).collect();
        let declarations = body.split(';').filter_map(|line| line.split_once(':'));
        declarations.map(|(name, value)| (name.trim().to_owned(), value.trim().to_owned())).collect()
    }
    /// The colours as each theme has them: `var(--light, ...) var(--dark, ...)`.
    fn themes() -> [(&'static str, BTreeMap<String, String>); 2] {
        let colours = block(":root {\n  /* Grounds");
        ["light", "dark"].map(|theme| {
            let switch = format!("var(--{theme}, ");
            let worn = colours.iter().map(|(token, both)| {
                let value = both.split(&switch).nth(1).unwrap_or(both);
                (token.clone(), value.split(')').next().unwrap().to_owned())
            });
            (theme, worn.collect())
        })
    }
    fn ink(theme: &BTreeMap<String, String>, token: &str) -> Ink {
        Ink::parse(&theme[token]).unwrap_or_else(|| panic!("{token}: {}", theme[token]))
    }

    #[test]
    fn both_ways_to_dark_are_the_same_dark() {
        let dark = block(":root[data-theme=\"dark\"] {");
        assert_eq!(block(":root:not([data-theme=\"light\"]) {"), dark);
        let light = block(":root {");
        assert_eq!((&light["--light"], &light["--dark"]), (&dark["--dark"], &dark["--light"]));
    }

    #[test]
    fn what_is_read_and_what_is_seen_stands_out() {
        for (name, theme) in themes() {
            let check = |token: &str, ground: &str, least: f64| {
                let contrast = ink(&theme, token).contrast(&ink(&theme, ground));
                assert!(contrast >= least, "{name}: {token} on {ground} has {contrast:.2} : 1, not {least} : 1");
            };
            for ground in ["--bg", "--surface", "--raised", "--hover", "--well"] {
                for token in ["--text", "--text-muted", "--text-faint", "--accent", "--ok", "--warn", "--danger"] {
                    check(token, ground, 4.5);
                }
            }
            for ground in ["--bg", "--surface", "--raised"] {
                let seen = |token: &&String| {
                    ["--role-", "--tone-", "--msg-", "--side-", "--line-strong", "--focus", "--differs"]
                        .iter()
                        .any(|kind| token.starts_with(kind))
                };
                theme.keys().filter(seen).for_each(|token| check(token, ground, 3.0));
            }
            for role in ["--role-plain", "--role-striving", "--role-leading", "--role-outside"] {
                check("--on-role", role, 4.5);
            }
            for tone in 0..8 {
                check("--on-fill", &format!("--fill-{tone}"), 4.5);
            }
            let palette = Palette::from_tokens(|token| theme.get(token).cloned());
            for ground in (0..8).map(|tone| palette.pale(tone)).chain([palette.changed(), palette.shaded()]) {
                assert!(palette.text.contrast(&ground) >= 4.5, "{name}: text on {}", ground.css());
            }
            for meaning in ["--accent", "--ok", "--warn", "--danger"] {
                check(meaning, &format!("{meaning}-soft"), 4.5);
            }
            check("--on-accent", "--accent", 4.5);
        }
    }

    /// Without red or green cones, one mix of red and green is left, and blue. Cube roots make equal steps look about equal.
    #[test]
    fn values_differ_for_readers_who_confuse_red_and_green() {
        for (name, theme) in themes() {
            for share_of_red in [0.11, 0.29] {
                let seen = |tone: usize| {
                    let rgb = ink(&theme, &format!("--fill-{tone}")).rgb;
                    let [red, green, blue] = rgb.map(|it| Ink::new([it; 3]).luminance());
                    point((share_of_red * red + (1.0 - share_of_red) * green).cbrt(), blue.cbrt())
                };
                for one in 1..=6 {
                    for other in 1..one {
                        assert!(seen(one).distance(seen(other)) >= 0.1, "{name}: {one} and {other}");
                    }
                }
            }
        }
    }

    #[test]
    fn every_token_a_drawing_asks_for_is_there() {
        for (name, theme) in themes() {
            let rest = block(":root {\n  --font");
            Palette::from_tokens(|token| {
                let is_there = theme.contains_key(token) || rest.contains_key(token) || token == "--font-ui";
                assert!(is_there, "{name}: {token} is missing");
                theme.get(token).cloned()
            });
        }
    }

    #[test]
    fn colours_mix() {
        let (black, white) = (Ink::parse("#000000").unwrap(), Ink::parse("#ffffff").unwrap());
        assert_eq!(black.mix(&white, 0.5).css(), "#808080");
        assert_eq!(black.contrast(&white), 21.0);
        for text in ["", "#fff", "red", "#gggggg", "#ééé", "#12345"] {
            assert_eq!(Ink::parse(text), None);
        }
    }
}
