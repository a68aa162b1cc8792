//! A link as text: the version's digit, then base64url of a checksum and the compressed content.

use super::checksum::crc32;
use super::error::{Damage, Excess, LinkError};
use super::{Link, v1, v2, v4};
use crate::check::{Unplayable, check_link};
use crate::problem::Problem;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use base64::{DecodeError, Engine};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
use netsplit_sim::Control;

/// The longest link that is read, in characters. It has room for the largest content, even if that cannot be compressed.
pub const LONGEST_LINK: usize = LARGEST_RUN / 2 * 3;
/// The most bytes that the link of a run may inflate to. It has room for the longest timeline.
const LARGEST_RUN: usize = 2 << 20;
/// The most thorough compression.
const LEVEL: u8 = 10;
const CHECKSUM: usize = 4;

/// The text of a link, without `#`.
///
/// # Errors
/// [`decode`] would refuse it: the run is impossible, or it is larger than a link may be, perhaps only with all its branches.
pub fn encode(link: &Link) -> Result<String, Unplayable> {
    let too_large = || Unplayable::new(Problem::NoLink { bytes: LARGEST_RUN, branches: v2::MOST_BRANCHES });
    let (version, content) = content_of(link);
    if content.len() > LARGEST_RUN {
        return Err(too_large());
    }
    match read(version, &content) {
        Ok(_) => Ok(format!("{version}{}", pack(&content))),
        Err(LinkError::Impossible(why)) => Err(why),
        // One of its lists is longer than the format allows.
        Err(_) => Err(too_large()),
    }
}

/// The same for a link that [`decode`] has read, and for tests of what that refuses.
pub fn encode_unchecked(link: &Link) -> String {
    let (version, content) = content_of(link);
    format!("{version}{}", pack(&content))
}

/// The digit of a link's version, and its content in that version. It is the earliest that can hold the link, unless version 4
/// makes it shorter.
fn content_of(link: &Link) -> (char, Vec<u8>) {
    let (version, content) = match link.branches.all() {
        _ if let Some(edited) = v4::Link::of(link) => ('4', postcard::to_allocvec(&edited)),
        _ if has_controls(link) => ('3', postcard::to_allocvec(&v2::Link::from(link))),
        [] | [_] => ('1', postcard::to_allocvec(&v1::Link::from(link))),
        _ => ('2', postcard::to_allocvec(&v2::Link::from(link))),
    };
    (version, content.expect("plain data goes into memory"))
}

/// Whether somebody has taken the run over, or played it by hand. Such a link has version 3: the layout of version 2, with
/// entries that earlier releases would take for damage.
fn has_controls(link: &Link) -> bool {
    let in_branches = link.branches.all().iter().flat_map(|branch| &branch.deeds);
    let mut all = link.scenario.timeline.iter().chain(&link.interventions).chain(in_branches);
    all.any(|planned| Control::of(&planned.what).is_some())
}

/// Bytes as a text that an address can hold: compressed, and with a checksum.
pub(super) fn pack(content: &[u8]) -> String {
    let packed = compress_to_vec(content, LEVEL);
    let mut bytes = crc32(&packed).to_le_bytes().to_vec();
    bytes.extend(packed);
    URL_SAFE_NO_PAD.encode(bytes)
}

/// What parts the link of a puzzle, or of notes, from that of their run.
pub(super) const MOVES: &str = "?moves=";

/// An address without the punctuation that a sentence has left at its end, be it percent-encoded or not.
pub fn without_punctuation(address: &str) -> &str {
    let is_code = |digits: &str| digits.len() == 2 && digits.bytes().all(|digit| digit.is_ascii_hexdigit());
    let mut rest = address;
    loop {
        rest = rest.trim_end_matches(|sign: char| !sign.is_ascii_alphanumeric() && sign != '-' && sign != '_');
        match rest.rsplit_once('%') {
            Some((before, digits)) if is_code(digits) => rest = before,
            _ if rest.is_empty() => return address,
            _ => return rest,
        }
    }
}

/// Reads a link: its bare text, the text with `#` before it, or a whole address. Of a link with notes or a puzzle, it reads the run.
pub fn decode(text: &str) -> Result<Link, LinkError> {
    let text = text.trim();
    let text = text.rsplit_once('#').map_or(text, |(_, fragment)| fragment);
    let text = text.split_once(MOVES).map_or(text, |(_, run)| run);
    if text.len() > LONGEST_LINK {
        return Err(LinkError::TooLarge(Excess::Text { characters: text.len(), most: LONGEST_LINK }));
    }
    let mut rest = without_punctuation(text).chars();
    match rest.next() {
        None => Err(LinkError::Empty),
        Some(version @ '1'..='4') => read(version, &unpack(rest.as_str(), LARGEST_RUN)?),
        Some(version) if version.is_ascii_digit() && version != '0' => Err(LinkError::Newer(version)),
        Some(other) => Err(LinkError::Foreign(other)),
    }
}

/// Reads the content of a link. Its version says how that becomes today's model.
fn read(version: char, content: &[u8]) -> Result<Link, LinkError> {
    let damaged = |_| LinkError::Damaged(Damage::Content);
    let link = match version {
        '1' => postcard::from_bytes::<v1::Link>(content).map_err(damaged)?.unpack(),
        '4' => postcard::from_bytes::<v4::Link>(content).map_err(damaged)?.unpack()?.unpack(),
        _ => postcard::from_bytes::<v2::Link>(content).map_err(damaged)?.unpack(),
    };
    let mut link = link.map_err(LinkError::Impossible)?;
    link.scenario = crate::stored::migrations::with_final_reads(link.scenario);
    check_link(&link).map_err(LinkError::Impossible)?;
    Ok(link)
}

/// The bytes that [`pack`] was given, if they are at most `most`.
pub(super) fn unpack(text: &str, most: usize) -> Result<Vec<u8>, LinkError> {
    if text.len() > LONGEST_LINK {
        return Err(LinkError::TooLarge(Excess::Text { characters: text.len(), most: LONGEST_LINK }));
    }
    let bytes = URL_SAFE_NO_PAD.decode(text).map_err(|error| {
        // Where only the end does not fit, something is missing: then the checksum cannot be right either.
        let damage = if let DecodeError::InvalidByte(..) = error { Damage::Letters } else { Damage::Checksum };
        LinkError::Damaged(damage)
    })?;
    let (checksum, packed) = bytes.split_first_chunk::<CHECKSUM>().ok_or(LinkError::Damaged(Damage::Length))?;
    if u32::from_le_bytes(*checksum) != crc32(packed) {
        return Err(LinkError::Damaged(Damage::Checksum));
    }
    decompress_to_vec_with_limit(packed, most).map_err(|error| match error.status {
        TINFLStatus::HasMoreOutput => LinkError::TooLarge(Excess::Content { most }),
        _ => LinkError::Damaged(Damage::Packing),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_not_a_link_is_said_in_words() {
        for (text, words) in [
            ("", "no link"),
            ("#", "no link"),
            ("7abc", "newer"),
            ("https://example.org/#9abc", "newer"),
            ("hello", "not a link"),
            ("1", "damaged"),
            ("1%%%", "damaged"),
            ("1AAAAAAAA", "damaged"),
        ] {
            let error = decode(text).unwrap_err().to_string();
            assert!(error.contains(words), "{text}: {error}");
        }
    }
}
