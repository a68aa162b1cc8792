//! Adds the typeface to the site: the Latin letters of Inter, from its npm package.

use std::fs;
use std::path::Path;

use crate::{Failure, folders, named, programs};

const PACKAGE: &str = "node_modules/@fontsource-variable/inter";
const FONT: &str = "files/inter-latin-wght-normal.woff2";

/// Copies the font and its licence, and returns the page with links to the font and its style.
pub fn add_to_site(root: &Path, site: &Path, html: &str) -> Result<String, Failure> {
    let package = root.join(PACKAGE);
    let font = package.join(FONT);
    let name = named::write(site, "inter", "woff2", &fs::read(&font).map_err(folders::failure(&font))?)?;
    let licence = folders::read(&package.join("LICENSE"))?;
    folders::write(&site.join(programs::SITE_FOLDER).join("inter-licence.txt"), licence)?;
    let face = format!("font-family: \"Inter Latin\"; font-weight: 100 900; font-display: swap; src: url({name});");
    folders::write(&site.join("typeface.css"), format!("@font-face {{ {face} }}\n"))?;
    let preload = format!("<link rel=\"preload\" href=\"{name}\" crossorigin=\"anonymous\" as=\"font\">");
    Ok(html.replacen("</head>", &format!("<link rel=\"stylesheet\" href=\"typeface.css\">{preload}</head>"), 1))
}
