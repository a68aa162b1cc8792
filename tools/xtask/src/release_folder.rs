//! Moves all that the page loads into one folder, which is named after its content.
//!
//! `index.html` names that folder, and the page finds every other file beside its program. So a page gets the files of its own
//! release or none, whatever a host, a cache or a service worker does.

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};

use crate::project::entries;
use crate::{Failure, folders, styles};

/// Browsers know these by their addresses, which must outlast a release.
const AT_TOP: [&str; 4] = ["index.html", "offline.js", "manifest.webmanifest", "netsplit.svg"];

/// Moves the files of `site`, and returns the page with their new paths.
pub fn gather(site: &Path, html: &str) -> Result<String, Failure> {
    let moves = |name: &String| !AT_TOP.contains(&name.as_str());
    let files: Vec<String> = folders::files(site)?.into_iter().filter(moves).collect();
    let mut hasher = DefaultHasher::new();
    for file in &files {
        let path = site.join(file);
        (file, fs::read(&path).map_err(folders::failure(&path))?).hash(&mut hasher);
    }
    // www/offline.js knows this form.
    let folder = format!("release-{:016x}", hasher.finish());
    let moved = entries(site)?.into_iter().filter(moves);
    folders::empty(&site.join(&folder))?;
    for name in moved {
        fs::rename(site.join(&name), site.join(&folder).join(&name)).map_err(folders::failure(&site.join(&name)))?;
    }
    let with_path = |html: String, file: &String| html.replace(&format!("{file}\""), &format!("{folder}/{file}\""));
    Ok(files.iter().fold(html.to_owned(), with_path))
}

/// That folder of a built site.
pub fn of(site: &Path) -> Result<PathBuf, Failure> {
    let page = folders::read(&site.join("index.html"))?;
    let folder = styles::attribute(&page, "data-wasm").and_then(|program| program.rsplit('/').nth(1));
    Ok(site.join(folder.ok_or("the page does not name its program")?))
}

/// Copies the page of a built site, with that folder.
pub fn copy_page(site: &Path, to: &Path) -> Result<(), Failure> {
    folders::copy_file(&site.join("index.html"), &to.join("index.html"))?;
    folders::copy(&of(site)?, &of(to)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_lesson_gives_every_file_another_address() {
        let built = |lesson: &str| {
            let site = tempfile::tempdir().expect("a folder");
            for file in ["boot.js", "page.wasm", "offline.js"] {
                folders::write(&site.path().join(file), "").unwrap();
            }
            folders::write(&site.path().join("lessons/a.toml"), lesson).unwrap();
            let page = gather(site.path(), r#"<script src="boot.js" data-wasm="./page.wasm">"#).unwrap();
            folders::write(&site.path().join("index.html"), &page).unwrap();
            let folder = of(site.path()).unwrap().file_name().unwrap().display().to_string();
            assert_eq!(page, format!(r#"<script src="{folder}/boot.js" data-wasm="./{folder}/page.wasm">"#));
            assert_eq!(entries(site.path()).unwrap(), ["index.html", "offline.js", &folder]);
            assert_eq!(folders::files(&site.path().join(&folder)).unwrap(), ["boot.js", "lessons/a.toml", "page.wasm"]);
            folder
        };
        assert_eq!(built("one"), built("one"));
        assert_ne!(built("one"), built("other"));
    }
}
