//! A link as text: the version's digit, then base64url of a checksum and the compressed content.

use super::{Link, v1, v2};
use crate::check::{Unplayable, check_link};
use crate::problem::Problem;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use base64::{DecodeError, Engine};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
use netsplit_sim::{Bilingual, Control, Localise, told};

/// The longest link that is read, in characters. It has room for the largest content, even if that cannot be compressed.
pub const LONGEST_LINK: usize = LARGEST_RUN / 2 * 3;
/// The most bytes that the link of a run may inflate to. It has room for the longest timeline.
const LARGEST_RUN: usize = 2 << 20;
/// The most thorough compression.
const LEVEL: u8 = 10;
const CHECKSUM: usize = 4;

/// Why a text is not a link that opens.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
pub enum LinkError {
    /// There is nothing.
    Empty,
    /// A version that this build does not know.
    Newer(char),
    /// It does not begin like a link.
    Foreign(char),
    /// Something was changed or cut off on the way.
    Damaged(Damage),
    /// It holds more than any link should.
    TooLarge(Excess),
    /// It holds a run that cannot be.
    Impossible(Unplayable),
}

impl Localise for LinkError {
    fn localise(&self) -> Bilingual {
        match self {
            LinkError::Empty => told!(
                "there is no link here: a link is a text that begins with 1, with or without the page's address and # \
                 before it",
                "这里没有链接：链接是以 1 开头的文本，前面可以有页面地址和 #"
            ),
            LinkError::Newer(version) => told!(
                "this link was made by a newer Netsplit (link version {version}; this one knows versions 1 to 3): \
                 reload the page, or update the command",
                "此链接由更新的 Netsplit 生成（链接版本 {version}，此版本支持 1 到 3）：请重新加载页面"
            ),
            LinkError::Foreign(first) => told!(
                "this is not a link: links begin with 1, this begins with {first:?}",
                "这不是链接：链接以 1 开头，而这个以 {first:?} 开头"
            ),
            LinkError::Damaged(damage) => {
                let damage = damage.localise();
                told!(
                    [damage],
                    "this link is damaged, perhaps cut off or changed on its way: ask for it again ({damage})",
                    "此链接已损坏，可能被截断或改动：请重新索取（{damage}）"
                )
            }
            LinkError::TooLarge(excess) => {
                let excess = excess.localise();
                told!([excess], "this link is too large: {excess}", "此链接太大：{excess}")
            }
            LinkError::Impossible(unplayable) => {
                let why = unplayable.localise();
                told!([why], "this link holds an impossible run: {why}", "此链接包含无法进行的运行：{why}")
            }
        }
    }
}

/// What shows that a link was damaged.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
#[allow(missing_docs)] // The messages below say it.
pub enum Damage {
    Letters,
    Length,
    Checksum,
    Packing,
    Content,
}

impl Localise for Damage {
    fn localise(&self) -> Bilingual {
        match self {
            Damage::Letters => told!("it has letters that links do not have", "含有链接中没有的字符"),
            Damage::Length => told!("almost nothing is left", "几乎没有内容"),
            Damage::Checksum => told!("its checksum is wrong", "校验和不符"),
            Damage::Packing => told!("it does not unpack", "无法解压"),
            Damage::Content => told!("its content makes no sense", "内容没有意义"),
        }
    }
}

/// How a link is too large.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
#[allow(missing_docs)] // The messages below say what the fields are.
pub enum Excess {
    Text { characters: usize, most: usize },
    Content { most: usize },
}

impl Localise for Excess {
    fn localise(&self) -> Bilingual {
        match self {
            Excess::Text { characters, most } => {
                told!("{characters} characters, and {most} are the most", "{characters} 个字符，最多 {most} 个")
            }
            Excess::Content { most } => told!("it inflates to more than {most} bytes", "解压后超过 {most} 字节"),
        }
    }
}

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

/// The digit of the earliest version that can hold a link, and its content in that version.
fn content_of(link: &Link) -> (char, Vec<u8>) {
    let (version, content) = match link.branches.all() {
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
        Some(version @ '1'..='3') => read(version, &unpack(rest.as_str(), LARGEST_RUN)?),
        Some(version) if version.is_ascii_digit() && version != '0' => Err(LinkError::Newer(version)),
        Some(other) => Err(LinkError::Foreign(other)),
    }
}

/// Reads the content of a link. Its version says how that becomes today's model.
fn read(version: char, content: &[u8]) -> Result<Link, LinkError> {
    let link = match version {
        '1' => postcard::from_bytes(content).map(v1::Link::unpack),
        _ => postcard::from_bytes(content).map(v2::Link::unpack),
    };
    let mut link = link.map_err(|_| LinkError::Damaged(Damage::Content))?.map_err(LinkError::Impossible)?;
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

/// CRC-32 as in gzip: it notices every change of up to 32 bits in a row.
fn crc32(bytes: &[u8]) -> u32 {
    let mut crc = u32::MAX;
    for byte in bytes {
        crc ^= u32::from(*byte);
        for _ in 0..8 {
            crc = crc >> 1 ^ if crc & 1 == 1 { 0xedb8_8320 } else { 0 };
        }
    }
    !crc
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_checksum_is_that_of_gzip() {
        assert_eq!(crc32(b"123456789"), 0xcbf4_3926);
    }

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
