//! Writes frames into a GIF file. Each holds only the pixels that have changed, with a palette of its own.
//!
//! The library's quantiser would shift flat colours a little, and a message would leave a trail. The drawings are flat colours
//! and the blends at their edges, so the most frequent colours are kept exactly.

use gif::{DisposalMethod, Encoder, Frame, Repeat};
use netsplit_text::SharedSort;
use std::cmp::Reverse;

/// The index of the pixels that stay as they are. All lower ones are colours.
const UNCHANGED: u8 = 255;
/// A colour of so many pixels is an area, and no blend.
const AREA: usize = 150;
const IN_MEMORY: &str = "a frame within the picture can be written to memory";

/// Red, green and blue.
type Colour = [u8; 3];

/// A file that is being written.
pub(super) struct GifFile {
    encoder: Encoder<Vec<u8>>,
    width: usize,
    /// The pixels of the latest frame, with four bytes each. Empty before the first.
    shown: Vec<u8>,
    /// That frame. It lasts longer if the next one looks the same.
    latest: Option<Frame<'static>>,
}

impl GifFile {
    /// A picture of this size in pixels, which repeats for ever. Its width is a multiple of four.
    pub fn new(width: u16, height: u16) -> GifFile {
        let mut encoder = Encoder::new(Vec::new(), width, height, &[]).expect(IN_MEMORY);
        encoder.set_repeat(Repeat::Infinite).expect(IN_MEMORY);
        GifFile { encoder, width: width.into(), shown: Vec::new(), latest: None }
    }

    /// Adds a frame of four bytes for each pixel, which is shown for so many milliseconds.
    pub fn add(&mut self, rgba: Vec<u8>, millis: u32) {
        let delay = (millis / 10) as u16;
        let changed = self.changed(&rgba);
        if let Some(latest) = self.latest.as_mut().filter(|_| changed.is_empty()) {
            latest.delay = latest.delay.saturating_add(delay);
            return;
        }
        self.write_latest();
        self.latest = Some(Frame { delay, ..self.frame(rgba.as_chunks().0, &changed) });
        self.shown = rgba;
    }

    /// The file.
    pub fn finish(mut self) -> Vec<u8> {
        self.write_latest();
        self.encoder.into_inner().expect(IN_MEMORY)
    }

    fn write_latest(&mut self) {
        if let Some(frame) = self.latest.take() {
            self.encoder.write_frame(&frame).expect(IN_MEMORY);
        }
    }

    /// The places of the pixels that differ from the latest frame's.
    fn changed(&self, rgba: &[u8]) -> Vec<usize> {
        if self.shown.is_empty() {
            return Vec::from_iter(0..rgba.len() / 4);
        }
        let mut changed = Vec::new();
        // Little changes between two frames, and comparing four pixels at once takes no longer than comparing one.
        let (blocks, shown) = (rgba.as_chunks().0, self.shown.as_chunks().0);
        for block in 0..blocks.len() {
            let difference = u128::from_le_bytes(blocks[block]) ^ u128::from_le_bytes(shown[block]);
            if difference != 0 {
                changed.extend((0..4).filter(|nth| (difference >> (32 * nth)) as u32 != 0).map(|nth| 4 * block + nth));
            }
        }
        changed
    }

    /// The smallest rectangle with the `changed` pixels, of which there is at least one.
    fn frame(&self, pixels: &[[u8; 4]], changed: &[usize]) -> Frame<'static> {
        let (left, right) = changed
            .iter()
            .map(|at| at % self.width)
            .fold((usize::MAX, 0), |(left, right), column| (left.min(column), right.max(column)));
        let (top, bottom) = (changed[0] / self.width, changed[changed.len() - 1] / self.width);
        let (width, height) = (right - left + 1, bottom - top + 1);

        let mut numbers = Vec::from_iter(changed.iter().map(|at| number(pixels[*at])));
        numbers.sort_unstable();
        let counts = Vec::from_iter(numbers.chunk_by(u32::eq).map(|same| (same[0], same.len())));
        let mut palette = palette(&counts);
        let indexes = Vec::from_iter(counts.iter().map(|(number, _)| nearest(&palette, colour(*number))));

        let mut buffer = vec![UNCHANGED; width * height];
        for at in changed {
            let place = counts.partition_point(|(other, _)| *other < number(pixels[*at]));
            buffer[(at / self.width - top) * width + at % self.width - left] = indexes[place];
        }
        palette.resize(usize::from(UNCHANGED) + 1, [0; 3]);
        Frame {
            left: left as u16,
            top: top as u16,
            width: width as u16,
            height: height as u16,
            palette: Some(palette.into_flattened()),
            transparent: Some(UNCHANGED),
            dispose: DisposalMethod::Keep,
            buffer: buffer.into(),
            ..Frame::default()
        }
    }
}

fn number([red, green, blue, _]: [u8; 4]) -> u32 {
    u32::from_be_bytes([0, red, green, blue])
}

fn colour(number: u32) -> Colour {
    let [_, red, green, blue] = number.to_be_bytes();
    [red, green, blue]
}

/// The largest difference in red, green or blue.
fn distance(one: Colour, other: Colour) -> u8 {
    one[0].abs_diff(other[0]).max(one[1].abs_diff(other[1])).max(one[2].abs_diff(other[2]))
}

fn nearest(palette: &[Colour], wanted: Colour) -> u8 {
    (0..palette.len()).min_by_key(|index| distance(palette[*index], wanted)).unwrap_or(0) as u8
}

/// Chooses among colours, each with its number of pixels. It takes the largest areas, and then the blends that differ enough from
/// all that it has. Otherwise the many greys of black text would leave no room for a small red one.
fn palette(counts: &[(u32, usize)]) -> Vec<Colour> {
    let room = usize::from(UNCHANGED);
    let mut counts = counts.to_vec();
    counts.shared_sort_by_key(|(_, count)| Reverse(*count));
    let areas = counts.iter().take(room / 2).take_while(|(_, count)| *count >= AREA).count();
    // Fewer colours also compress better. At the last step, no more than 64 blends differ enough.
    let mut chosen = Vec::new();
    for least in [12, 16, 24, 32, 64] {
        chosen.clear();
        for (place, (number, _)) in counts.iter().enumerate() {
            if place < areas || chosen.iter().all(|other| distance(*other, colour(*number)) >= least) {
                chosen.push(colour(*number));
            }
        }
        if chosen.len() <= room {
            break;
        }
    }
    chosen
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIDE: usize = 100;
    const PAPER: Colour = [251, 251, 250];

    /// What a viewer shows after each frame, and for how many milliseconds.
    fn watched(frames: &[Vec<Colour>]) -> Vec<(Vec<Colour>, u32)> {
        let mut file = GifFile::new(SIDE as u16, SIDE as u16);
        for frame in frames {
            file.add(Vec::from_iter(frame.iter().flat_map(|&[red, green, blue]| [red, green, blue, 255])), 50);
        }
        let mut options = gif::DecodeOptions::new();
        options.set_color_output(gif::ColorOutput::RGBA);
        let file = file.finish();
        let mut screen = vec![[0; 3]; SIDE * SIDE];
        let show = |frame: Result<Frame, _>| {
            let frame = frame.unwrap();
            let (left, top, width) = (usize::from(frame.left), usize::from(frame.top), usize::from(frame.width));
            for (at, &[red, green, blue, alpha]) in frame.buffer.as_chunks().0.iter().enumerate() {
                if alpha > 0 {
                    screen[(top + at / width) * SIDE + left + at % width] = [red, green, blue];
                }
            }
            (screen.clone(), u32::from(frame.delay) * 10)
        };
        options.read_info(&file[..]).unwrap().into_iter().map(show).collect()
    }

    #[test]
    fn a_moving_area_leaves_no_trail_and_a_still_one_adds_no_frame() {
        let with_square = |left: usize| {
            let is_inside = |at: usize| (left..left + 20).contains(&(at % SIDE)) && (30..50).contains(&(at / SIDE));
            Vec::from_iter((0..SIDE * SIDE).map(|at| if is_inside(at) { [245, 248, 250] } else { PAPER }))
        };
        let shown = watched(&[0, 40, 40, 40, 80].map(with_square));
        assert!(shown == [(with_square(0), 50), (with_square(40), 150), (with_square(80), 50)]);
    }

    #[test]
    fn a_rare_colour_survives_thousands_of_others() {
        let blend = |at: usize| [(at % 250) as u8, (at % 250) as u8, (at % 250 + at / 2000) as u8];
        let noise = |at: usize| colour((at as u32).wrapping_mul(2_654_435_761));
        let mut greys = Vec::from_iter((0..SIDE * SIDE).map(blend));
        greys[777] = [200, 30, 30];
        for (frame, most) in [(greys, 12), (Vec::from_iter((0..SIDE * SIDE).map(noise)), 64)] {
            let (shown, _) = watched(std::slice::from_ref(&frame)).remove(0);
            assert!(frame.iter().zip(shown).all(|(wanted, shown)| distance(*wanted, shown) < most));
        }
    }
}
