//! What a form needs to know of a file's protocol, even while the rest of the file has a mistake.

use super::path;
use netsplit_program::PROGRAM;
use netsplit_protocols::About;
use netsplit_run::catalogue::SCRIPT;
use netsplit_run::check::MOST_NODES;
use netsplit_run::file::document::Document;
use netsplit_run::sites::MOST_SITES;
use netsplit_run::{Scenario, Tree, catalogue, check, names};
use netsplit_text::CollectMap;

/// A file's protocol, with its nodes and settings.
pub(crate) struct Outline {
    pub about: &'static About,
    /// A scenario of these alone.
    pub scenario: Scenario,
    /// The names of the nodes, part by part.
    pub parts: Vec<Vec<String>>,
}

impl Outline {
    pub fn of(document: &Document) -> Outline {
        let table = |key: &str| match document.get(&path![key]) {
            Some(Tree::Map(fields)) => fields.clone(),
            _ => Default::default(),
        };
        let mut scenario = Scenario::new(match document.get(&path!["protocol"]) {
            Some(Tree::Text(name)) => name,
            Some(Tree::Map(fields)) if fields.contains_key(PROGRAM) => PROGRAM,
            Some(Tree::Map(_)) => SCRIPT,
            _ => "",
        });
        for (key, value) in table("config").into_iter().chain(table("protocol")) {
            // The form shows the mistakes when it reads the whole file.
            _ = netsplit_run::file::set_config(&mut scenario, &key, value);
        }
        let count = |(part, count)| match count {
            Tree::Int(count) => Some((part, u16::try_from(count).ok()?.min(MOST_NODES))),
            _ => None,
        };
        scenario.nodes = table("nodes").into_iter().filter_map(count).collect_map();
        let about = check::protocol(&scenario).ok().or_else(|| catalogue::about(&scenario.protocol));
        let about = about.unwrap_or(&About::PLAIN);
        let mut all = names::names(about, &scenario).into_iter();
        let parts = about.parts.iter().map(|part| all.by_ref().take(names::count(&scenario, part).into()).collect());
        Outline { about, parts: parts.collect(), scenario }
    }

    /// The names of all nodes.
    pub fn names(&self) -> impl Iterator<Item = &String> {
        self.parts.iter().flatten()
    }

    /// The most sites over which the nodes can be spread without leaving one empty.
    pub fn most_sites(&self) -> usize {
        self.parts.iter().map(Vec::len).max().unwrap_or(0).min(MOST_SITES)
    }

    /// So many sites, each with its share of every part: of seven servers, the first of three sites gets n1 to n3.
    pub fn spread(&self, sites: usize) -> Tree {
        let share = |site: usize, part: &Vec<String>| {
            let first = |site: usize| site * (part.len() / sites) + site.min(part.len() % sites);
            part[first(site)..first(site + 1)].to_vec()
        };
        let group = |site| Tree::List(self.parts.iter().flat_map(|part| share(site, part)).map(Tree::Text).collect());
        Tree::List((0..sites).map(group).collect())
    }
}
