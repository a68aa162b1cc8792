//! Reads the names in a zip file. Windows writes them in a code page, and does not say which.

use super::encoding::Encoding;

/// The letters of code page 850, which Windows uses in Western Europe, from byte 128 on. A dash stands for any other sign.
const LETTERS_OF_850: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø-Ø--áíóúñÑ---------------ÁÂÀ--------\
    ------ãÃ--------ðÐÊËÈıÍÎÏ-----Ì-ÓßÔÒõÕ-þÞÚÛÙýÝ------------------";

/// A path with slashes. `unicode` is its extra field 0x7075: a version, the checksum of `path`, and the same path in UTF-8.
pub fn decode(path: &[u8], unicode: Option<&[u8]>) -> Result<String, String> {
    // A tool that renames a file may leave the field as it was.
    let current = unicode.and_then(|field| field.strip_prefix(&[1])?.strip_prefix(&rawzip::crc32(path).to_le_bytes()));
    let path = current.filter(|it| !it.is_empty() && str::from_utf8(it).is_ok()).unwrap_or(path);
    // Each part is read alone, so that the guess gives a folder the same name for all its files.
    let mut parts = Vec::new();
    for part in path.split(|byte| *byte == b'/') {
        parts.push(match in_850(part) {
            Some(name) => name,
            None => Encoding::read(part, None, &[])?.0,
        });
    }
    // Some of Windows' tools write backslashes.
    Ok(parts.join("/").replace('\\', "/"))
}

/// The name, if it reads as Latin words with a few accents. Chinese and Japanese have a byte above 127 in every sign.
fn in_850(name: &[u8]) -> Option<String> {
    if str::from_utf8(name).is_ok() {
        return None;
    }
    let letter = |byte: &u8| match byte.checked_sub(128) {
        Some(place) => LETTERS_OF_850.chars().nth(place.into()).filter(|it| *it != '-'),
        None => Some(char::from(*byte)),
    };
    let text: String = name.iter().map(letter).collect::<Option<_>>()?;
    let is_latin = |word: &str| {
        let accents = word.chars().filter(|it| !it.is_ascii()).count();
        let has_stray_capital =
            word.contains(char::is_lowercase) && word.chars().skip(1).any(|it| !it.is_ascii() && it.is_uppercase());
        accents == 0 || 2 * accents < word.chars().count() && !has_stray_capital
    };
    text.split(|it: char| !it.is_alphabetic()).all(is_latin).then_some(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_read_in_the_code_page_of_their_windows() {
        assert_eq!(LETTERS_OF_850.chars().count(), 128);
        assert_eq!(decode(b"J\x81rgen M\x81ller\\a.script", None).unwrap(), "Jürgen Müller/a.script");
        assert_eq!(decode(b"Jos\x82 Garc\xa1a/S\x9bren", None).unwrap(), "José García/Søren");
        for (page, name) in
            [(encoding_rs::GBK, "李波"), (encoding_rs::SHIFT_JIS, "山田"), (encoding_rs::WINDOWS_1252, "José")]
        {
            assert_eq!(in_850(&page.encode(name).0), None, "{name}");
        }
    }

    #[test]
    fn the_field_with_the_unicode_path_counts_unless_it_is_outdated() {
        let field = |of: &[u8]| [&[1][..], &rawzip::crc32(of).to_le_bytes(), "Łukasz".as_bytes()].concat();
        assert_eq!(decode(b"?ukasz", Some(&field(b"?ukasz"))).unwrap(), "Łukasz");
        assert_eq!(decode(b"Ada", Some(&field(b"?ukasz"))).unwrap(), "Ada");
    }
}
