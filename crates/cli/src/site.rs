//! Finds the built site.

use std::path::{Path, PathBuf};
use std::{env, fs};

/// The whole path of a folder, without symbolic links.
pub fn folder(path: &Path) -> Result<PathBuf, String> {
    let whole = path.canonicalize().map_err(|error| format!("{}: {error}", path.display()))?;
    if whole.is_dir() {
        return Ok(whole);
    }
    Err(format!("{} is no folder. `netsplit open` shows a single file", path.display()))
}

/// Whether a folder holds the built page. The index.html of a checkout names no program yet.
pub fn is_site(folder: &Path) -> bool {
    fs::read_to_string(folder.join("index.html")).is_ok_and(|page| page.contains(" data-wasm=\""))
}

/// The site that was named, or else the first that is in one of the usual places.
pub fn find(named: Option<&Path>) -> Result<PathBuf, String> {
    let variable = env::var_os("NETSPLIT_SITE").filter(|value| !value.is_empty()).map(PathBuf::from);
    let places = named.map(Path::to_owned).or(variable).map_or_else(usual_places, |named| vec![named]);
    if let Some(site) = places.iter().find(|place| is_site(place)) {
        return folder(site);
    }
    let places: Vec<String> = places.iter().map(|place| place.display().to_string()).collect();
    Err(format!(
        "there is no built site in {}. A downloaded release has it in the folder `site`, and `cargo xtask dist` builds it \
         in a checkout. Name its folder in NETSPLIT_SITE, or give --site to `open` or `serve`",
        places.join(" or ")
    ))
}

/// Beside a downloaded command, in the checkout that the command was built in, and in the current folder.
fn usual_places() -> Vec<PathBuf> {
    // People link to the command from a folder on their PATH.
    let command = env::current_exe().and_then(fs::canonicalize).unwrap_or_default();
    let checkout = command.ancestors().find(|folder| folder.join("Trunk.toml").is_file());
    let places = [command.parent().map(|it| it.join("site")), checkout.map(|it| it.join("dist")), Some("dist".into())];
    places.into_iter().flatten().collect()
}
