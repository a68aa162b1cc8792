//! Finds a lab: one of the site's, or the one that a scenario belongs to.

use super::error::InputError;
use super::files::file_text;
use crate::site;
use netsplit_run::lab::{LabFile, NAMES, Origin, PREFIX, SiteLab};
use netsplit_run::{Scenario, file, lab};

/// The site's lab at an address such as `lab/echo`. Nothing if the address does not begin so.
pub fn at(address: &str) -> Option<Result<LabFile, InputError>> {
    address.starts_with(PREFIX).then(|| {
        let known =
            || format!("there is no lab {address:?}. The labs are {PREFIX}{}", NAMES.join(&format!(", {PREFIX}")));
        let paths = SiteLab::at(address).ok_or_else(|| InputError::Unknown(known()))?.paths();
        let site = site::release_folder()
            .map_err(|why| InputError::Unknown(format!("labs are files of the site, but {why}")))?;
        let paths: Vec<String> = paths.iter().map(|path| site.join(path).display().to_string()).collect();
        let mut files = Vec::new();
        for path in &paths {
            files.push(file_text(path).ok_or_else(|| InputError::Unknown(format!("{path} is missing")))??);
        }
        let misfit = || InputError::Unknown(format!("{} do not fit each other", paths.join(" and ")));
        let text = SiteLab::text(&files).ok_or_else(misfit)?;
        LabFile::read(&text, Some(address)).map_err(|error| InputError::File(paths[0].clone(), error))
    })
}

/// The lab that a scenario belongs to.
pub fn of(scenario: &Scenario) -> Option<Result<LabFile, InputError>> {
    Some(match lab::origin(scenario)? {
        Origin::Text(text) => LabFile::read(text, None).map_err(|error| InputError::File("the lab".to_owned(), error)),
        Origin::Address(address) => at(&address).unwrap_or_else(|| {
            Err(InputError::Unknown(format!("this run names the lab {address:?}, and does not hold it: give its file")))
        }),
    })
}

/// The file that the TOML file of a lab or an exercise names beside itself: the lab before it, or its script.
pub fn needed_file(text: &str) -> Result<Option<String>, String> {
    Ok(match file::kind(text) {
        file::Kind::Lab => LabFile::read(text, None).map_err(|error| error.to_string())?.after.map(|it| it + ".toml"),
        _ => file::script_file(text).map(|(_, script)| script),
    })
}
