//! The advance widths of Inter's letters, in thousandths of the font's size, from the table `hmtx` of the font that the site has
//! (`tools/xtask/src/typeface.rs`). Kerning is left out: it makes most texts a little narrower.
//!
//! `tests/e2e/plain.spec.mjs` compares the widths with those in a browser.

/// From the space to the tilde, at the weights 400 and 600.
const REGULAR: [u16; 95] = [
    281, 288, 466, 633, 642, 982, 644, 300, 365, 365, 501, 662, 288, 460, 288, 360, 631, 407, 610, 618, 646, 593, 620,
    566, 619, 620, 288, 302, 662, 662, 662, 511, 966, 690, 654, 730, 722, 601, 590, 746, 743, 269, 571, 672, 565, 903,
    753, 765, 639, 765, 644, 642, 646, 744, 690, 985, 682, 679, 629, 365, 360, 365, 471, 456, 323, 562, 612, 571, 612,
    583, 370, 613, 591, 242, 242, 549, 242, 876, 591, 600, 612, 612, 376, 528, 327, 591, 562, 818, 546, 562, 552, 426,
    333, 426, 662,
];
const SEMIBOLD: [u16; 95] = [
    252, 321, 523, 644, 650, 1004, 663, 326, 373, 373, 540, 673, 319, 465, 319, 379, 660, 423, 623, 636, 666, 612, 640,
    576, 640, 640, 319, 329, 673, 673, 673, 543, 999, 728, 659, 737, 722, 605, 588, 749, 746, 277, 580, 703, 565, 922,
    759, 769, 645, 773, 652, 650, 660, 736, 728, 1020, 720, 713, 652, 373, 379, 373, 481, 469, 351, 574, 624, 583, 624,
    591, 389, 625, 612, 262, 262, 569, 262, 900, 612, 609, 624, 624, 397, 549, 353, 612, 587, 839, 569, 588, 566, 455,
    359, 455, 673,
];
/// Other signs, at both weights.
const SIGNS: [(char, u16, u16); 15] = [
    ('…', 864, 956),
    ('–', 500, 500),
    ('—', 1000, 1000),
    ('·', 288, 319),
    ('•', 562, 503),
    ('×', 662, 673),
    ('±', 662, 673),
    ('µ', 586, 614),
    ('−', 662, 673),
    ('’', 261, 294),
    ('“', 440, 507),
    ('”', 440, 501),
    ('↑', 834, 881),
    ('↓', 834, 881),
    ('°', 456, 458),
];
/// Another font has the rest. Chinese characters are as wide as they are high, and arrows nearly so.
const WIDE: u16 = 1000;
/// The width of a letter with an accent, or of another alphabet.
const USUAL: u16 = 620;

/// The width of a text, as a multiple of the font's size.
pub(super) fn width(text: &str, is_bold: bool) -> f64 {
    let ascii = if is_bold { &SEMIBOLD } else { &REGULAR };
    let width_of = |letter: char| match letter {
        ' '..='~' => ascii[letter as usize - ' ' as usize],
        '\u{a0}' => ascii[0],
        _ => match SIGNS.iter().find(|(sign, ..)| *sign == letter) {
            Some((_, regular, semibold)) => *(if is_bold { semibold } else { regular }),
            None if letter >= '\u{2190}' => WIDE,
            None => USUAL,
        },
    };
    text.chars().map(|letter| f64::from(width_of(letter))).sum::<f64>() / 1000.0
}
