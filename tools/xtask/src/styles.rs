//! One file of styles: index.html links one for each panel, and a visitor should not wait for thirty.

use std::fs;
use std::path::Path;

use crate::{Failure, named};

/// Joins the styles that a page in `folder` links, in their order, and gives the page with the one link that is left.
pub fn joined(folder: &Path, html: &str) -> Result<String, Failure> {
    let (mut styles, mut words, mut rest) = (String::new(), Vec::new(), html);
    let mut place = None;
    while let Some(Link { before, base, name, after }) = next_link(rest) {
        let file = folder.join(name);
        let cannot = |error| format!("{}: {error}", file.display());
        styles += &fs::read_to_string(&file).map_err(cannot)?;
        fs::remove_file(&file).map_err(cannot)?;
        place.get_or_insert(base);
        words.push(before);
        rest = after;
    }
    let (Some(base), [first, between @ ..]) = (place, words.as_slice()) else {
        return Err("the page links no styles".to_owned());
    };
    let name = named::write(folder, "styles", "css", styles.as_bytes())?;
    let between: String = between.iter().map(|text| text.trim_end()).collect();
    Ok(format!("{first}<link rel=\"stylesheet\" href=\"{base}{name}\">{between}{rest}"))
}

/// A link to a file of styles, in the text around it.
struct Link<'a> {
    before: &'a str,
    /// Where the file is, up to its name.
    base: &'a str,
    name: &'a str,
    after: &'a str,
}

fn next_link(html: &str) -> Option<Link<'_>> {
    let mut from = 0;
    loop {
        let start = from + html[from..].find("<link ")?;
        let end = start + html[start..].find('>')? + 1;
        let element = &html[start..end];
        if attribute(element, "rel") == Some("stylesheet") {
            let address = attribute(element, "href")?;
            let (base, name) = address.split_at(address.rfind('/').map_or(0, |slash| slash + 1));
            return Some(Link { before: &html[..start], base, name, after: &html[end..] });
        }
        from = end;
    }
}

/// The value of an attribute; a page that was made smaller has no quotes round it.
pub fn attribute<'a>(element: &'a str, name: &str) -> Option<&'a str> {
    let value = element.split_once(&format!(" {name}="))?.1;
    match value.strip_prefix('"') {
        Some(quoted) => quoted.split('"').next(),
        None => value.split([' ', '>']).next(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_has_one_file_of_styles_in_the_order_of_its_links() {
        let scratch = tempfile::tempdir().expect("a folder");
        let folder = scratch.path().to_owned();
        for (name, text) in [("a-1.css", "p {}\n"), ("b-2.css", "q {}\n")] {
            fs::write(folder.join(name), text).expect("a file");
        }
        let html = "<link rel=\"icon\" href=\"./i.svg\">\n<link rel=\"stylesheet\" href=\"./b-2.css\"/>\n\
                    <link rel=stylesheet href=./a-1.css>\n<body>";
        let page = joined(&folder, html);
        let left = fs::read_dir(&folder).expect("the folder").flatten().map(|entry| entry.path()).collect::<Vec<_>>();
        let styles = left.iter().map(|path| fs::read_to_string(path).expect("a text")).collect::<Vec<_>>();
        assert_eq!(styles, ["q {}\np {}\n"]);
        let name = left[0].file_name().expect("a name").display().to_string();
        let link = format!("<link rel=\"stylesheet\" href=\"./{name}\">");
        assert_eq!(page, Ok(format!("<link rel=\"icon\" href=\"./i.svg\">\n{link}\n<body>")));
    }

    #[test]
    fn a_page_without_styles_is_refused() {
        assert!(joined(Path::new("."), "<link rel=\"icon\" href=\"./i.svg\">").is_err());
    }
}
