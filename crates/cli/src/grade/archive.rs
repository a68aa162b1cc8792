//! Unpacks a zip file in memory, within limits.

use super::file::{Data, File, is_ignored};
use super::zip_names;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use netsplit_text::words::quoted;
use rawzip::extra_fields::ExtraFieldId;
use rawzip::{CompressionMethod, ZipArchive};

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
    let archive = ZipArchive::from_slice(&bytes).map_err(|_| DAMAGED)?;
    let mut files = Vec::new();
    for header in archive.entries() {
        let header = header.map_err(|_| DAMAGED)?;
        let unicode = header.extra_fields().find(|(id, _)| *id == ExtraFieldId::INFO_ZIP_UNICODE_PATH);
        let path = zip_names::decode(header.file_path().as_bytes(), unicode.map(|(_, field)| field))?;
        let parts: Vec<_> = path.split('/').filter(|part| !["", "."].contains(part)).collect();
        if parts.contains(&"..") {
            return Err(format!("{} leads out of the zip file", quoted(&path)));
        }
        let is_file = !parts.is_empty() && !path.ends_with('/') && !header.mode().is_symlink();
        if !is_file || parts.iter().any(|part| is_ignored(part)) {
            continue;
        }
        let size = header.uncompressed_size_hint();
        let packed = archive.get_entry(header.wayfinder()).map_err(|_| DAMAGED)?.data();
        usage.bytes = usage.bytes.saturating_add(size.max(packed.len() as u64));
        usage.files += 1;
        if usage.bytes > MOST_BYTES || usage.files > MOST_FILES {
            return Err(format!("the zip file holds over {} MB or {MOST_FILES} files: unpack it", MOST_BYTES >> 20));
        }
        let content = match header.compression_method() {
            CompressionMethod::STORE => packed.to_vec(),
            CompressionMethod::DEFLATE => {
                decompress_to_vec_with_limit(packed, size as usize + 1).map_err(|_| DAMAGED)?
            }
            _ => return Err("the zip file has a password or an unusual compression: unpack it".to_owned()),
        };
        if rawzip::crc32(&content) != header.crc32() {
            return Err(DAMAGED.to_owned());
        }
        let name = parts.join("/");
        files.push(File { source: format!("{}/{name}", zip.source), name, data: Data::Memory(content.into()) });
    }
    files.sort_by(|one, other| one.name.cmp(&other.name));
    Ok(files)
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
