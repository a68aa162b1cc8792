//! Packs a view, but for its selection and places, into 32 bits. FROZEN.

use crate::link::{Diagram, Middle, Panels, View};
use netsplit_protocols::picture::PictureKind;

const LEFT_FOLDED: u32 = 1 << 0;
const RIGHT_FOLDED: u32 = 1 << 1;
/// Two bits from here.
const MIDDLE: u32 = 2;
const MEASURES_FOLDED: u32 = 1 << 4;
/// Two bits from here.
const DIAGRAM: u32 = 5;
const RIGHT_UNPINNED: u32 = 1 << 7;
/// The lowest three bits of the picture's number.
const PICTURE_LOW: u32 = 8;
const READING: u32 = 1 << 11;
/// Its next four bits, which pictures from the eighth on need.
const PICTURE_HIGH: u32 = 12;
/// All further bits: the number of the compared branch, plus one.
const COMPARED: u32 = 16;

pub(super) fn pack(view: &View) -> u32 {
    let View { selection: _, places: _, panels, picture, is_reading, compared } = view;
    let Panels { is_left_folded, is_right_folded, is_right_unpinned, are_measures_folded, middle, diagram } = *panels;
    let flag = |is_set: bool, bit: u32| if is_set { bit } else { 0 };
    let middle = match middle {
        Middle::Both => 0,
        Middle::Cluster => 1,
        Middle::SpaceTime => 2,
    };
    let diagram = match diagram {
        Diagram::SpaceTime => 0,
        Diagram::Operations => 1,
        Diagram::Replicas => 2,
    };
    flag(is_left_folded, LEFT_FOLDED)
        | flag(is_right_folded, RIGHT_FOLDED)
        | flag(is_right_unpinned, RIGHT_UNPINNED)
        | flag(are_measures_folded, MEASURES_FOLDED)
        | flag(*is_reading, READING)
        | middle << MIDDLE
        | diagram << DIAGRAM
        | picture_bits(picture.map_or(0, number))
        | compared.map_or(0, |branch| branch.saturating_add(1) << COMPARED)
}

/// Values that this release does not know give the default.
pub(super) fn unpack(bits: u32) -> View {
    let has = |bit: u32| bits & bit != 0;
    let panels = Panels {
        is_left_folded: has(LEFT_FOLDED),
        is_right_folded: has(RIGHT_FOLDED),
        is_right_unpinned: has(RIGHT_UNPINNED),
        are_measures_folded: has(MEASURES_FOLDED),
        middle: match bits >> MIDDLE & 3 {
            1 => Middle::Cluster,
            2 => Middle::SpaceTime,
            _ => Middle::Both,
        },
        diagram: match bits >> DIAGRAM & 3 {
            1 => Diagram::Operations,
            2 => Diagram::Replicas,
            _ => Diagram::SpaceTime,
        },
    };
    View {
        selection: None,
        places: Vec::new(),
        panels,
        picture: PictureKind::ALL.iter().copied().find(|kind| number(*kind) == picture_number(bits)),
        is_reading: has(READING),
        compared: (bits >> COMPARED).checked_sub(1),
    }
}

/// Zero means that nobody has chosen one.
fn number(picture: PictureKind) -> u32 {
    match picture {
        PictureKind::Cards => 1,
        PictureKind::Ruler => 2,
        PictureKind::Ring => 3,
        PictureKind::Pipeline => 4,
        PictureKind::Grid => 5,
        PictureKind::Diagram => 6,
        PictureKind::Phases => 7,
    }
}

fn picture_bits(number: u32) -> u32 {
    (number & 7) << PICTURE_LOW | (number >> 3) << PICTURE_HIGH
}

fn picture_number(bits: u32) -> u32 {
    (bits >> PICTURE_LOW & 7) | (bits >> PICTURE_HIGH & 15) << 3
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_bits_are_those_of_stored_links() {
        let panels = Panels {
            is_left_folded: true,
            is_right_unpinned: true,
            middle: Middle::SpaceTime,
            diagram: Diagram::Operations,
            ..Panels::default()
        };
        let picture = Some(PictureKind::Grid);
        let view = View { panels, picture, is_reading: true, compared: Some(1), ..View::default() };
        assert_eq!(pack(&view), 0x2_0da9);
        assert_eq!(unpack(0x2_0da9), view);
        assert_eq!((pack(&View::default()), unpack(0)), (0, View::default()));
    }

    #[test]
    fn further_pictures_touch_no_other_field() {
        for number in 8..128 {
            assert_eq!(picture_number(picture_bits(number)), number);
            assert_eq!(View { picture: None, ..unpack(picture_bits(number)) }, View::default());
        }
    }
}
