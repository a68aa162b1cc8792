//! Reads and writes a table in its own encoding. Excel uses its system's code page, and does not say which.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{GB18030, GBK, UTF_8};

/// How a table's letters are written.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Encoding {
    Utf8,
    /// With a byte-order mark, by which spreadsheets know it. A table in UTF-16 becomes this, too.
    MarkedUtf8,
    CodePage(&'static encoding_rs::Encoding),
}

impl Encoding {
    /// A file's text and encoding: the given one, Unicode if it can be read so, or else a guess.
    pub fn read(bytes: &[u8], given: Option<&'static encoding_rs::Encoding>) -> Result<(String, Encoding), String> {
        let page = match given.filter(|page| page.output_encoding() != UTF_8) {
            Some(page) => page,
            None => {
                let (text, _, has_errors) = given.unwrap_or(UTF_8).decode(bytes);
                if !has_errors {
                    let encoding = if text.as_bytes() == bytes { Encoding::Utf8 } else { Encoding::MarkedUtf8 };
                    return Ok((text.into_owned(), encoding));
                }
                if given.is_some() {
                    return Err("the table is not in Unicode: choose another --encoding".to_owned());
                }
                guess(bytes)
            }
        };
        let text = page.decode_without_bom_handling_and_without_replacement(bytes);
        let text = text.ok_or_else(|| format!("the table is not in {}: choose another --encoding", page.name()))?;
        // Both are read alike, but only GB 18030 can write all that was read.
        let page = if page == GBK && GBK.encode(&text).2 { GB18030 } else { page };
        Ok((text.into_owned(), Encoding::CodePage(page)))
    }

    /// A text's bytes. A letter that the encoding lacks becomes `?`.
    pub fn write(self, text: &str) -> Vec<u8> {
        let Encoding::CodePage(page) = self else { return text.as_bytes().to_vec() };
        let is_lacking = |c: char| !c.is_ascii() && page.encode(c.encode_utf8(&mut [0; 4])).2;
        page.encode(&text.replace(is_lacking, "?")).0.into_owned()
    }
}

/// The most likely code page of a text that is not in Unicode.
pub fn guess(bytes: &[u8]) -> &'static encoding_rs::Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    detector.guess(None, Utf8Detection::Deny)
}

#[cfg(test)]
mod tests {
    use super::*;
    use encoding_rs::{BIG5, EUC_KR, SHIFT_JIS, WINDOWS_1251, WINDOWS_1252};

    #[test]
    fn code_pages_are_recognised_and_written_back() {
        for (page, text) in [
            (GBK, "姓名,Link\n李波,"),
            (GB18030, "姓名,Link\n刘𬀩,"),
            (BIG5, "姓名,連結\n許功蓋,\n陳怡君,\n林志明,"),
            (SHIFT_JIS, "なまえ,リンク\nポール,"),
            (EUC_KR, "이름,링크\n김민수,"),
            (WINDOWS_1251, "Фамилия;Ссылка\nИванова;"),
            (WINDOWS_1252, "Name;Lösung\nJürgen Weiß;"),
        ] {
            let bytes = page.encode(text).0;
            let (read, encoding) = Encoding::read(&bytes, None).unwrap();
            assert_eq!((read.as_str(), &encoding.write(&read)[..]), (text, &bytes[..]));
        }
        assert_eq!(Encoding::read(b"Zo\x91", Some(encoding_rs::MACINTOSH)).unwrap().0, "Zoë");
        assert_eq!(Encoding::read(b"Z\0o\0\xeb\0", Some(encoding_rs::UTF_16LE)).unwrap().0, "Zoë");
        assert_eq!(Encoding::CodePage(WINDOWS_1252).write("é→"), b"\xe9?");
    }
}
