//! Unpacks a zip file in memory, within limits.

use super::encoding;
use super::file::{Data, File, is_ignored};
use encoding_rs::Encoding;
use netsplit_text::words::quoted;
use oem_cp::code_table::DECODING_TABLE_CP850;
use oem_cp::decode_string_complete_table;
use std::io::{Cursor, Read};
use zip::result::ZipError;
use zip::{CompressionMethod, ZipArchive};

const MOST_BYTES: u64 = 256 << 20;
const MOST_FILES: usize = 5_000;
const DAMAGED: &str = "the zip file is damaged, or has a password";

/// What has been unpacked for one student, or of a class's zip file.
#[derive(Default)]
pub struct Usage {
    bytes: u64,
    files: usize,
}

/// By its name, since documents and Java's archives are zip files too.
pub fn is_zip(name: &str) -> bool {
    name.to_lowercase().ends_with(".zip")
}

/// The files in a zip file, without symbolic links and what systems leave behind.
pub fn unpack(zip: &File, usage: &mut Usage) -> Result<Vec<File>, String> {
    let bytes = zip.bytes()?;
    let mut archive = ZipArchive::new(Cursor::new(&bytes[..])).map_err(|_| DAMAGED)?;
    let code_page = code_page_of_names(&mut archive).map_err(|_| DAMAGED)?;
    let mut files = Vec::new();
    for index in 0..archive.len() {
        let header = archive.by_index_raw(index).map_err(|_| DAMAGED)?;
        let path = match (str::from_utf8(header.name_raw()), code_page) {
            (Ok(name), _) => name.into(),
            (Err(_), Some(page)) => page.decode_without_bom_handling(header.name_raw()).0,
            (Err(_), None) => decode_string_complete_table(header.name_raw(), &DECODING_TABLE_CP850).into(),
        };
        // Some of Windows' tools write backslashes.
        let path = path.replace('\\', "/");
        let parts: Vec<_> = path.split('/').filter(|part| !["", "."].contains(part)).collect();
        if parts.contains(&"..") {
            return Err(format!("{} leads out of the zip file", quoted(&path)));
        }
        let is_file = !parts.is_empty() && !path.ends_with('/') && !header.is_symlink();
        if !is_file || parts.iter().any(|part| is_ignored(part)) {
            continue;
        }
        let size = header.size();
        usage.bytes = usage.bytes.saturating_add(size.max(header.compressed_size()));
        usage.files += 1;
        if usage.bytes > MOST_BYTES || usage.files > MOST_FILES {
            return Err(format!("the zip file holds over {} MB or {MOST_FILES} files: unpack it", MOST_BYTES >> 20));
        }
        if ![CompressionMethod::STORE, CompressionMethod::DEFLATE].contains(&header.compression()) {
            return Err("the zip file has a password or an unusual compression: unpack it".to_owned());
        }
        drop(header);
        // The limits count the size that the header declares, so the content must have no more.
        let mut content = Vec::new();
        let entry = archive.by_index(index).map_err(|_| DAMAGED)?;
        entry.take(size + 1).read_to_end(&mut content).map_err(|_| DAMAGED)?;
        if content.len() as u64 > size {
            return Err(DAMAGED.to_owned());
        }
        let name = parts.join("/");
        files.push(File { source: format!("{}/{name}", zip.source), name, data: Data::Memory(content.into()) });
    }
    files.sort_by(|one, other| one.name.cmp(&other.name));
    Ok(files)
}

/// The likely encoding of the names that are not in UTF-8. Windows writes them in its DOS code page, and does not say which.
/// Nothing for Latin letters: the detector knows no such code page of DOS, and 850 has those of Western Europe.
fn code_page_of_names(archive: &mut ZipArchive<Cursor<&[u8]>>) -> Result<Option<&'static Encoding>, ZipError> {
    let mut names = Vec::new();
    for index in 0..archive.len() {
        let header = archive.by_index_raw(index)?;
        if str::from_utf8(header.name_raw()).is_err() {
            names.extend_from_slice(header.name_raw());
            names.push(b'\n');
        }
    }
    // Latin words do not have three accents in a row.
    let is_other_script = names.windows(3).any(|bytes| !bytes.iter().any(u8::is_ascii));
    Ok(is_other_script.then(|| encoding::guess(&names)))
}

/// Takes the folders that hold all files out of their names.
pub fn strip_common_folders(files: &mut [File]) {
    while let Some(folder) = files.first().and_then(|file| Some(file.name[..=file.name.find('/')?].to_owned()))
        && files.iter().all(|file| file.name.starts_with(&folder))
    {
        for file in files.iter_mut() {
            file.name.drain(..folder.len());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use zip::write::{SimpleFileOptions, ZipWriter};

    /// The name of the one file in a zip file that spells it with these bytes.
    fn name(raw: &[u8]) -> String {
        let stand_in = "?".repeat(raw.len());
        let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
        writer.start_file(stand_in.as_str(), SimpleFileOptions::default()).unwrap();
        let mut bytes = writer.finish().unwrap().into_inner();
        while let Some(at) = bytes.windows(raw.len()).position(|it| it == stand_in.as_bytes()) {
            bytes[at..at + raw.len()].copy_from_slice(raw);
        }
        let zip = File { source: String::new(), name: String::new(), data: Data::Memory(bytes.into()) };
        unpack(&zip, &mut Usage::default()).unwrap().remove(0).name
    }

    #[test]
    fn names_are_read_in_the_code_page_of_their_windows() {
        assert_eq!(name(b"J\x81rgen M\x81ller\\a.script"), "Jürgen Müller/a.script");
        assert_eq!(name(b"Jos\x82 Garc\xa1a/S\x9bren.script"), "José García/Søren.script");
        assert_eq!(name(b"Concei\x87\xc6o.script"), "Conceição.script");
        for (page, text) in [(encoding_rs::GBK, "王小明/作业.script"), (encoding_rs::IBM866, "Иванова Мария/a.script")]
        {
            assert_eq!(name(&page.encode(text).0), text);
        }
    }
}
