//! `cargo xtask publish`: adds a built page to a site as a release (docs/publishing.md). Each release stays under `v/NAME/`
//! for ever, and the newest is also at the top. Other files of the site, such as a teacher's, are left alone.
//!
//! A build does not know its release. Publishing adds the name, and the way to the top of the site, to its `index.html`
//! (`src/app/browser/releases.rs`). So the same files work alone, at the top of a site, and under `v/NAME/`.
//!
//! Under `v/NAME/`, a release keeps the page and all that it loads, which is also what its service worker lists. The plain
//! pages are most of a site, so only the top has them. A released page links to them by fixed paths, so each leaves a small
//! file that forwards to the top. Every publication brings all releases into this form, also those that are whole.
//!
//! Old links name no release, and a table of hashes could only know the gallery's runs. So `www/releases/find.js` has
//! each release replay the link in a frame.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use crate::project::entries;
use crate::site_changes::{self, Change, Changes, Sizes};
use crate::{Failure, folders, styles};

/// The megabytes that GitHub Pages allows a site.
pub const PAGES_LIMIT: u64 = 1_000;
const MEGABYTE: u64 = 1_000_000;

const RELEASES: &str = "v";
const PAGE: &str = "index.html";
/// Lists the files at the top that belong to the newest release, and not to the site's owner.
const TOP_FILES: &str = "v/top-files.txt";
const PLAIN_PAGES: &str = "read/";
/// These lead programs to the plain pages (tools/xtask/site/crawlers.mjs).
const FOR_CRAWLERS: [&str; 2] = ["llms.txt", "sitemap.xml"];
/// The endings of compressed copies (compress.rs).
const COMPRESSED: [&str; 2] = [".br", ".gz"];
/// Lists the stills that the loading screen may ask for (www/boot.js).
const STILLS: &str = "data-stills";
/// Tells the page its release and where the top of its site is (src/app/browser/releases.rs).
const STAMP: &str = "<meta name=\"netsplit-release\"";
/// Search engines shall find each page once, at the top.
const NO_INDEX: &str = "<meta name=\"robots\" content=\"noindex\">";

/// Orders releases from the oldest to the newest. Nothing if `name` is no name of a release.
pub fn rank(name: &str) -> Option<Vec<u32>> {
    let number = |part: &str| part.parse().ok().filter(|number: &u32| number.to_string() == part);
    name.split('.').map(number).collect()
}

/// Adds the page in `built` to `site` as the release `name`, and returns a sentence with the sizes. `root` is the checkout.
/// Nothing is changed if the site would exceed `limit` megabytes.
pub fn publish(root: &Path, site: &Path, name: &str, built: &Path, limit: u64) -> Result<String, Failure> {
    check(site, name, built)?;
    let Plan { release, others, before } = plan(root, site, name, built)?;
    let release_size = site_changes::size_after(&Sizes::new(), &release);
    let site_size = (release_size + site_changes::size_after(&before, &others)).div_ceil(MEGABYTE);
    if site_size > limit {
        return Err(format!(
            "with release {name}, {} would take {site_size} MB, and the limit is {limit} MB. Nothing was changed. \
             GitHub Pages allows {PAGES_LIMIT} MB: remove large files of your own, or a release that no link needs. \
             For another host, give `cargo xtask publish` its limit with `--limit MB`",
            site.display()
        ));
    }

    // The release appears at its path whole or not at all.
    let (partial, kept) = (site.join(RELEASES).join(".partial"), site.join(RELEASES).join(name));
    folders::empty(&partial)?;
    site_changes::apply(&partial, &release)?;
    fs::rename(&partial, &kept).map_err(folders::failure(&partial))?;
    site_changes::apply(site, &others)?;
    let (kept, release_size) = (kept.display(), release_size.div_ceil(MEGABYTE));
    Ok(format!("release {name} is in {kept}, and takes {release_size} MB. The site takes {site_size} of {limit} MB"))
}

fn check(site: &Path, name: &str, built: &Path) -> Result<(), Failure> {
    let is_lab = |page: &str| page.contains("boot.js") && page.contains(".wasm");
    let page = |folder: &Path| fs::read_to_string(folder.join(PAGE)).ok();
    let whole =
        |path: &Path| path.canonicalize().or_else(|_| std::path::absolute(path)).map_err(folders::failure(path));
    let (site_name, built_name) = (site.display(), built.display());
    if rank(name).is_none() {
        Err(format!("`{name}` is no name for a release: write numbers with dots between them, such as 0.2.0"))
    } else if !page(built).is_some_and(|page| is_lab(&page)) {
        Err(format!("{built_name} holds no built page: `cargo xtask dist` builds one"))
    } else if page(built).is_some_and(|page| page.contains(STAMP)) {
        Err(format!("{built_name} is part of a site already: name a folder as `cargo xtask dist` writes it"))
    } else if whole(site)?.starts_with(whole(built)?) {
        Err(format!("{site_name} is inside {built_name}, which the next build empties: name a folder elsewhere"))
    } else if page(site).is_some_and(|page| !is_lab(&page)) {
        Err(format!("{site_name} has an {PAGE} that is not Netsplit's: name a folder of its own"))
    } else if site.join(RELEASES).join(name).exists() {
        Err(format!("{site_name} has a release {name}, and links rely on it: give this one another name"))
    } else {
        Ok(())
    }
}

/// The releases of a site, oldest first.
fn releases(site: &Path) -> Result<Vec<String>, Failure> {
    let folder = site.join(RELEASES);
    let mut names = if folder.is_dir() { entries(&folder)? } else { Vec::new() };
    names.retain(|name| rank(name).is_some());
    names.sort_by_key(|name| rank(name));
    Ok(names)
}

/// All that a publication changes.
struct Plan {
    /// The files of the added release, from its folder.
    release: Changes,
    /// The changes to the rest of the site, from its top.
    others: Changes,
    before: Sizes,
}

fn plan(root: &Path, site: &Path, name: &str, built: &Path) -> Result<Plan, Failure> {
    let (before, earlier) = (site_changes::sizes(site)?, releases(site)?);
    let mut all = [earlier.as_slice(), &[name.to_owned()]].concat();
    all.sort_by_key(|name| rank(name));
    let newest = all.last().map_or(name, String::as_str);
    let www = root.join("www");
    let page = folders::read(&built.join(PAGE))?;

    let mut others = release_list(&www, &all)?;
    let mut top_files = top_files(site, earlier.last())?;
    // The site's owner may have removed some.
    top_files.retain(|file| before.contains_key(file));
    if newest == name {
        others.extend(top_files.into_iter().map(|file| (file, Change::Remove)));
        top_files = folders::files(built)?.into_iter().collect();
        others.extend(top_files.iter().map(|file| (file.clone(), Change::Copy(built.join(file)))));
        others.insert(PAGE.to_owned(), Change::Write(with_head(&page, &stamp(name, "./"))?));
    }
    others.insert(TOP_FILES.to_owned(), Change::Write(top_files.iter().map(|file| format!("{file}\n")).collect()));

    let top = Top { files: top_files, forwarding_page: folders::read(&www.join("releases/forward.html"))? };
    for other in &earlier {
        let folder = site.join(RELEASES).join(other);
        for (file, change) in top.trim(&folder, other == newest)? {
            others.insert(format!("{RELEASES}/{other}/{file}"), change);
        }
    }

    let mut release: Changes =
        folders::files(built)?.into_iter().map(|file| (file.clone(), Change::Copy(built.join(file)))).collect();
    release.extend(top.trim(built, name == newest)?);
    release.retain(|_, change| !matches!(change, Change::Remove));
    let page = if name == newest { page } else { without_stills(&page) };
    release.insert(PAGE.to_owned(), Change::Write(with_head(&page, &(stamp(name, "../../") + NO_INDEX))?));
    Ok(Plan { release, others, before })
}

/// The files that the release `newest` has put at the top of `site`.
fn top_files(site: &Path, newest: Option<&String>) -> Result<BTreeSet<String>, Failure> {
    if site.join(TOP_FILES).is_file() {
        return Ok(folders::read(&site.join(TOP_FILES))?.lines().map(str::to_owned).collect());
    }
    // A site without the list has its releases whole.
    let Some(newest) = newest else { return Ok(BTreeSet::new()) };
    Ok(folders::files(&site.join(RELEASES).join(newest))?.into_iter().collect())
}

/// The top of a site, to which its releases forward.
struct Top {
    files: BTreeSet<String>,
    forwarding_page: String,
}

impl Top {
    /// The changes that leave only what is kept of the release in `folder`. Copied links name the newest one, so it also
    /// keeps what makes it load quickly: its compressed copies, and the use of the stills at the top.
    fn trim(&self, folder: &Path, is_newest: bool) -> Result<Changes, Failure> {
        let mut changes = Changes::new();
        for file in folders::files(folder)? {
            let is_plain = file.starts_with(PLAIN_PAGES) || FOR_CRAWLERS.contains(&file.as_str());
            let original = COMPRESSED.iter().find_map(|ending| file.strip_suffix(ending));
            let is_copy = original.is_some_and(|original| folder.join(original).is_file());
            let change = if is_plain && file.ends_with(".html") {
                Change::Write(self.forward(&file))
            } else if is_plain || (is_copy && !is_newest) {
                Change::Remove
            } else if file == PAGE && !is_newest {
                Change::Write(without_stills(&folders::read(&folder.join(PAGE))?))
            } else {
                continue;
            };
            changes.insert(file, change);
        }
        Ok(changes)
    }

    /// The file that stands for a release's plain page. If the top lacks that page, it leads to the nearest index above it.
    fn forward(&self, page: &str) -> String {
        let indexes = page.rmatch_indices('/').map(|(at, _)| format!("{}/{PAGE}", &page[..at]));
        let target = [page.to_owned()].into_iter().chain(indexes).find(|file| self.files.contains(file));
        let site = format!("../../{}", "../".repeat(page.matches('/').count()));
        self.forwarding_page.replace("{site}", &site).replace("{page}", &target.unwrap_or_default())
    }
}

/// The stills at the top show the runs of the newest release, which an earlier one may play differently.
fn without_stills(page: &str) -> String {
    match styles::attribute(page, STILLS) {
        Some(names) => page.replace(&format!(" {STILLS}=\"{names}\""), ""),
        None => page.to_owned(),
    }
}

fn stamp(name: &str, site: &str) -> String {
    format!("{STAMP} content=\"{name}\" data-site=\"{site}\">")
}

fn with_head(page: &str, element: &str) -> Result<String, Failure> {
    let (head, rest) = page.split_once("</head>").ok_or_else(|| format!("the built {PAGE} has no head"))?;
    Ok(format!("{head}{element}</head>{rest}"))
}

/// The page that lists the releases and finds the one that made a link, and the files that the releases share.
fn release_list(www: &Path, names: &[String]) -> Result<Changes, Failure> {
    let row = |name: &String| format!("<li><a href=\"{name}/\" data-release=\"{name}\">{name}</a> <span></span></li>");
    let rows: Vec<String> = names.iter().rev().map(row).collect();
    let page = folders::read(&www.join("releases/index.html"))?.replace("<!-- releases -->", &rows.join("\n"));
    let styles = ["styles/tokens.css", "read/read.css", "releases/releases.css"].map(|it| folders::read(&www.join(it)));
    let files = [
        (PAGE, Change::Write(page)),
        ("releases.css", Change::Write(styles.into_iter().collect::<Result<String, _>>()?)),
        ("find.js", Change::Copy(www.join("releases/find.js"))),
        ("forward.js", Change::Copy(www.join("releases/forward.js"))),
        ("netsplit.svg", Change::Copy(www.join("icons/netsplit.svg"))),
    ];
    Ok(files.into_iter().map(|(file, change)| (format!("{RELEASES}/{file}"), change)).collect())
}

#[cfg(test)]
pub mod tests {
    use super::*;
    use std::path::PathBuf;

    pub fn root() -> PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
    }

    /// Writes a tiny built page, whose program is `NAME.wasm`.
    pub fn build(folder: &Path, name: &str) {
        let page = format!("<head></head><script src=\"boot.js\" data-wasm=\"{name}.wasm\"></script>");
        for (file, text) in [(PAGE, &*page), (&format!("{name}.wasm"), name), ("lessons/a.toml", name)] {
            folders::write(&folder.join(file), text).expect("a file");
        }
    }

    fn add(scratch: &tempfile::TempDir, name: &str) -> Result<(), Failure> {
        let built = scratch.path().join("dist");
        folders::empty(&built)?;
        build(&built, name);
        publish(&root(), &scratch.path().join("site"), name, &built, PAGES_LIMIT).map(drop)
    }

    #[test]
    fn every_release_keeps_its_path_and_the_newest_is_at_the_top() {
        let scratch = tempfile::tempdir().expect("a folder");
        let site = scratch.path().join("site");
        folders::write(&site.join("lessons/mine.toml"), "a teacher's").unwrap();
        for name in ["0.9.0", "0.2.1", "0.10.0", "0.2"] {
            add(&scratch, name).unwrap();
        }
        let read = |file: &str| folders::read(&site.join(file)).unwrap();
        assert_eq!(entries(&site).unwrap(), ["0.10.0.wasm", "index.html", "lessons", "v"]);
        assert_eq!([read("lessons/a.toml"), read("v/0.9.0/lessons/a.toml")], ["0.10.0", "0.9.0"]);
        assert_eq!(read("lessons/mine.toml"), "a teacher's");
        assert!(read(PAGE).contains(&stamp("0.10.0", "./")) && !read(PAGE).contains(NO_INDEX));
        assert!(read("v/0.9.0/index.html").contains(&(stamp("0.9.0", "../../") + NO_INDEX)));
        let list = read("v/index.html");
        let listed: Vec<_> = list.split("data-release=\"").skip(1).filter_map(|it| it.split('"').next()).collect();
        assert_eq!(listed, ["0.10.0", "0.9.0", "0.2.1", "0.2"]);
    }

    #[test]
    fn nothing_that_is_published_or_somebody_elses_is_overwritten() {
        let scratch = tempfile::tempdir().expect("a folder");
        let [site, dist, other] = ["site", "dist", "other"].map(|name| scratch.path().join(name));
        add(&scratch, "1.0").unwrap();
        folders::write(&other.join(PAGE), "<head></head>My course").unwrap();
        let before = folders::files(scratch.path()).unwrap();
        for (site, name, built, words) in [
            (&site, "1.0", &dist, "links rely on it"),
            (&site, "../2", &dist, "no name for a release"),
            (&site, "1.00", &dist, "no name for a release"),
            (&site, "2.0", &other, "holds no built page"),
            (&other, "2.0", &site, "part of a site already"),
            (&other, "2.0", &dist, "not Netsplit's"),
            (&dist, "2.0", &dist, "is inside"),
        ] {
            let failure = publish(&root(), site, name, built, PAGES_LIMIT).unwrap_err();
            assert!(failure.contains(words), "{failure}");
        }
        assert_eq!(folders::files(scratch.path()).unwrap(), before);
    }

    /// Writes a built page with all that `cargo xtask finish-site` adds. Only this release has the plain page `NAME.html`.
    fn build_whole(folder: &Path, name: &str) {
        folders::empty(folder).unwrap();
        build(folder, name);
        let page = folders::read(&folder.join(PAGE)).unwrap() + "<div data-stills=\"front raft/calm\"></div>";
        folders::write(&folder.join(PAGE), page).unwrap();
        let (copy, own_page) = (format!("{name}.wasm.br"), format!("read/zh/lessons/{name}.html"));
        for file in [&copy, &own_page, "llms.txt", "read/zh/index.html", "read/labs.html", "read/stills/front.svg"] {
            folders::write(&folder.join(file), name).unwrap();
        }
    }

    #[test]
    fn a_release_keeps_what_its_page_loads_and_forwards_its_plain_pages_to_the_top() {
        for (order, first_is_whole) in
            [(["1", "2"], false), (["2", "1"], false), (["1", "2"], true), (["2", "1"], true)]
        {
            let scratch = tempfile::tempdir().expect("a folder");
            let [site, dist] = ["site", "dist"].map(|name| scratch.path().join(name));
            folders::write(&site.join("read/mine.html"), "a teacher's").unwrap();
            for name in order {
                build_whole(&dist, name);
                if first_is_whole && name == order[0] {
                    folders::copy(&dist, &site).unwrap();
                    folders::copy(&dist, &site.join("v").join(name)).unwrap();
                } else {
                    publish(&root(), &site, name, &dist, PAGES_LIMIT).unwrap();
                }
            }
            let files = |folder: &str| folders::files(&site.join(folder)).unwrap().join(" ");
            let read = |file: &str| folders::read(&site.join(file)).unwrap();
            let pages = "index.html lessons/a.toml read/labs.html read/zh/index.html read/zh/lessons";
            assert_eq!(files("v/1"), format!("1.wasm {pages}/1.html"));
            assert_eq!(files("v/2"), format!("2.wasm 2.wasm.br {pages}/2.html"));
            assert_eq!(files("read"), "labs.html mine.html stills/front.svg zh/index.html zh/lessons/2.html");
            assert_eq!(entries(&site).unwrap(), ["2.wasm", "2.wasm.br", PAGE, "lessons", "llms.txt", "read", "v"]);
            assert!(read("v/1/read/labs.html").contains("href=\"../../../read/labs.html\""));
            assert!(read("v/1/read/zh/lessons/1.html").contains("href=\"../../../../../read/zh/index.html\""));
            assert!(read("v/1/index.html").ends_with("<div></div>") && read("v/2/index.html").contains(STILLS));
        }
    }

    #[test]
    fn a_site_that_would_exceed_its_limit_stays_as_it_is() {
        let scratch = tempfile::tempdir().expect("a folder");
        let [site, dist] = ["site", "dist"].map(|name| scratch.path().join(name));
        let megabyte = " ".repeat(1_000_000);
        build(&dist, "page");
        for file in ["dist/page.wasm", "dist/read/large.svg", "site/mine.pdf", "site/.git/pack"] {
            folders::write(&scratch.path().join(file), &megabyte).unwrap();
        }
        // The teacher's file, two files at the top, and each release's program. The small files begin another megabyte.
        assert!(publish(&root(), &site, "1", &dist, 6).unwrap().ends_with("The site takes 5 of 6 MB"));
        assert!(publish(&root(), &site, "2", &dist, 6).unwrap().ends_with("The site takes 6 of 6 MB"));
        let before = site_changes::sizes(&site).unwrap();
        assert_eq!(before.values().sum::<u64>().div_ceil(MEGABYTE), 6);
        let failure = publish(&root(), &site, "3", &dist, 6).unwrap_err();
        assert!(failure.contains("would take 7 MB, and the limit is 6 MB"), "{failure}");
        assert_eq!(site_changes::sizes(&site).unwrap(), before);
    }
}
