//! The changes of a form that touch more than one place of the file.

use super::outline::Outline;
use super::path;
use netsplit_protocols::picture::PictureKind;
use netsplit_protocols::{DRAWING_SETTINGS, Notation};
use netsplit_protocols::{FieldKind, OpForm};
use netsplit_run::check::{Step, prefix};
use netsplit_run::file::FileError;
use netsplit_run::file::document::{Document, value, written};
use netsplit_run::{Scenario, Tree, file};
use netsplit_sim::{Planned, Span};
use netsplit_text::SharedSort;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// A change fails only if the file would be too long, or has a table where a list belongs.
pub(crate) type Changed = Result<(), FileError>;

/// For another protocol, at most so many places are removed. Each takes a reading of the file.
const MOST_DROPPED: usize = 100;

pub(crate) fn text(text: &str) -> Tree {
    Tree::Text(text.to_owned())
}

/// The place of the file that an error is about. One that has none stands at the very beginning.
pub(crate) fn place_of<'d>(document: &'d Document, error: &FileError) -> Option<&'d [Step]> {
    document.path_at(error.line).filter(|_| (error.line, error.column) != (1, 1))
}

/// The time at a place, if one is written there.
pub(crate) fn span_at(document: &Document, path: &[Step]) -> Option<Span> {
    if let Tree::Text(text) = document.get(path)? { text.parse().ok() } else { None }
}

/// How long the run is.
pub(crate) fn length(document: &Document) -> Span {
    span_at(document, &path!["until"]).filter(|span| *span > Span::ZERO).unwrap_or(Span(Scenario::new("").until.0))
}

/// Makes a file that plans nothing an empty diagram, if its protocol can be drawn.
pub(crate) fn begin_drawing(document: &mut Document, protocol: &str) -> Changed {
    let has_plan = !document.list(&path!["timeline"]).is_empty() || !document.list(&path!["workload"]).is_empty();
    if has_plan || Notation::of(protocol).is_none() {
        return Ok(());
    }
    for (setting, value) in DRAWING_SETTINGS {
        document.set(&path!["config", setting], Some(Tree::Bool(value)))?;
    }
    document.set(&path!["picture"], Some(text(PictureKind::Diagram.name())))
}

/// What another protocol has changed in a file.
#[derive(Default)]
pub(crate) struct Adapted {
    /// The places that were removed, named as they were in the file before.
    pub dropped: Vec<String>,
    /// Whether a node has left its site.
    pub moved_sites: bool,
}

/// Changes the protocol, and removes what the other one has no place for. What was a mistake before stays, to be mended.
pub(crate) fn set_protocol(document: &mut Document, name: &str) -> Result<Adapted, FileError> {
    let (mistakes, sites, is_even) = (misfits(document)?, members(document), has_even_sites(document));
    document.set(&path!["protocol"], Some(text(name)))?;
    keep_sites(document, is_even)?;
    let moved_sites = !sites.is_subset(&members(document));
    let mut dropped = keep_known_bugs(document)?;
    let mut places = misfits(document)?;
    places.retain(|place| !mistakes.contains(place));
    dropped.extend(places.iter().map(|place| prefix(place).trim_end_matches(": ").to_owned()));
    // Later items of a list go first, so that earlier ones keep their numbers.
    places.shared_sort_by_key(|place| Reverse(index(place)));
    places.iter().try_for_each(|place| document.set(place, None))?;
    Ok(Adapted { dropped, moved_sites })
}

/// Removes the bugs that the protocol does not have, and returns their names.
fn keep_known_bugs(document: &mut Document) -> Result<Vec<String>, FileError> {
    let about = Outline::of(document).about;
    let is_known = |name: &Tree| about.bugs.iter().any(|bug| *name == text(bug.name));
    let (known, others): (Vec<_>, Vec<_>) = document.list(&path!["bugs"]).iter().cloned().partition(is_known);
    if !others.is_empty() {
        document.set(&path!["bugs"], (!known.is_empty()).then_some(Tree::List(known)))?;
    }
    Ok(others.iter().map(|name| format!("bugs: {}", written(name))).collect())
}

/// Removes the expectations that the run fails. A run without its bug would fail for not meeting them.
pub(crate) fn expect_no_failure(document: &mut Document) -> Changed {
    for entry in (0..document.list(&path!["expect"]).len()).rev() {
        let Some(Tree::Map(fields)) = document.get(&path!["expect", entry]) else { continue };
        if fields.iter().any(|(key, value)| key == "violated" || *value == Tree::Bool(false)) {
            document.set(&path!["expect", entry], None)?;
        }
    }
    Ok(())
}

fn index(place: &[Step]) -> Option<usize> {
    if let Some(Step::Index(index)) = place.last() { Some(*index) } else { None }
}

/// All entries that keep the file from being played. The reader names one at a time, so they are taken out of a copy.
fn misfits(document: &Document) -> Result<Vec<Vec<Step>>, FileError> {
    let (mut rest, mut found) = (document.clone(), Vec::<Vec<Step>>::new());
    while let Some(mut place) = misfit(&rest).filter(|_| found.len() < MOST_DROPPED) {
        rest.set(&place, None)?;
        if let Some((Step::Index(now), list)) = place.split_last_mut() {
            let is_left = |nth: &usize| !found.contains(&[list, &path![*nth][..]].concat());
            *now = (0..).filter(is_left).nth(*now).unwrap_or(*now);
        }
        found.push(place);
    }
    Ok(found)
}

/// The first entry that keeps the file from being played, if it is one that depends on the protocol.
fn misfit(document: &Document) -> Option<Vec<Step>> {
    let place = place_of(document, &file::open(document.text()).err()?)?;
    let Step::Key(key) = place.first()? else { return None };
    let depth = match key.as_str() {
        "bugs" => 1,
        "nodes" | "config" | "timeline" | "workload" | "expect" | "tolerates" | "start" => 2,
        "network" if place.get(1).is_some_and(|key| path!["link", "topology"].contains(key)) => 3,
        _ => return None,
    };
    Some(place[..depth.min(place.len())].to_vec())
}

/// Changes how many nodes play a part.
pub(crate) fn set_count(document: &mut Document, part: &str, count: Option<Tree>) -> Changed {
    let is_even = has_even_sites(document);
    document.set(&path!["nodes", part], count)?;
    keep_sites(document, is_even)
}

/// Whether the sites are as the form spreads them, and so not chosen by anybody.
fn has_even_sites(document: &Document) -> bool {
    let sites = document.list(&path!["network", "sites"]);
    Outline::of(document).spread(sites.len()) == Tree::List(sites.to_vec())
}

/// Each node that is at a site, after the number of that site.
fn members(document: &Document) -> BTreeSet<(usize, String)> {
    let nodes = |site: usize| document.list(&path!["network", "sites", site]).iter().map(move |it| (site, written(it)));
    (0..document.list(&path!["network", "sites"]).len()).flat_map(nodes).collect()
}

/// Fits the sites to other nodes: spreads those evenly, or only takes out the nodes that are gone.
fn keep_sites(document: &mut Document, evenly: bool) -> Changed {
    let (place, outline) = (path!["network", "sites"], Outline::of(document));
    let mut sites = document.list(&place).to_vec();
    if sites.is_empty() || outline.names().next().is_none() {
        return Ok(());
    }
    for site in &mut sites {
        if let Tree::List(nodes) = site {
            nodes.retain(|node| outline.names().any(|name| matches!(node, Tree::Text(it) if it == name)));
        }
    }
    if evenly || sites.iter().all(|site| *site == Tree::List(Vec::new())) {
        return set_sites(document, sites.len());
    }
    document.set(&place, Some(Tree::List(sites)))
}

/// Spreads the nodes over so many sites, or as many as they fill. With fewer than two, there are none.
pub(crate) fn set_sites(document: &mut Document, count: usize) -> Changed {
    let count = count.min(Outline::of(document).most_sites());
    if count < 2 {
        return ["site-pairs", "site-latency", "sites"]
            .iter()
            .try_for_each(|key| document.set(&path!["network", *key], None));
    }
    let pairs: Vec<String> = match document.get(&path!["network", "site-pairs"]) {
        Some(Tree::Map(pairs)) => pairs.keys().cloned().collect(),
        _ => Vec::new(),
    };
    let is_gone = |pair: &&String| pair.split('-').any(|site| site.parse().is_ok_and(|site: usize| site > count));
    pairs.iter().filter(is_gone).try_for_each(|pair| document.set(&path!["network", "site-pairs", &**pair], None))?;
    let sites = Outline::of(document).spread(count);
    document.set(&path!["network", "sites"], Some(sites))
}

/// A request of this kind: for a workload with placeholders, and else with the form's samples.
pub(crate) fn request(form: &OpForm, is_drawn: bool) -> Tree {
    let drawn = |field: &netsplit_protocols::Field| match (field.kind, field.name) {
        (FieldKind::Node, _) if is_drawn => "{node}",
        (FieldKind::Nodes, _) if is_drawn => "{nodes}",
        (FieldKind::Text, "key") if is_drawn => "{k}",
        (FieldKind::Text, "value") if is_drawn => "{n}",
        _ => field.sample,
    };
    let texts: Vec<String> = form.fields.iter().map(|field| drawn(field).to_owned()).collect();
    netsplit_run::form::operation(form, &texts)
}

/// Adds a workload of the protocol's first two kinds of request, and a client if there is none.
pub(crate) fn add_workload(document: &mut Document) -> Changed {
    let outline = Outline::of(document);
    let mut parts = outline.about.parts.iter().zip(&outline.parts);
    if let Some((part, _)) = parts.find(|(part, nodes)| part.is_client && nodes.is_empty()) {
        set_count(document, part.name, Some(Tree::Int(1)))?;
    }
    let ops = outline.about.ops.iter().filter(|form| !form.cluster).take(2).map(|form| request(form, true));
    let from = Span(length(document).0 / 10).exact();
    document.push("workload", &[("from", text(&from)), ("every", text("100ms")), ("ops", Tree::List(ops.collect()))])
}

/// Moves a value to another key of its table.
pub(crate) fn rename(document: &mut Document, table: &[Step], from: &str, to: &str) -> Changed {
    let key = |key: &str| [table, &path![key]].concat();
    let value = document.get(&key(from)).cloned();
    document.set(&key(to), value)?;
    document.set(&key(from), None)
}

/// A file of this scenario, if `text` is one but for its seed; with what people did in the run on its timeline.
pub(crate) fn resume(text: &str, scenario: &Scenario, deeds: &[Planned<Tree>]) -> Option<String> {
    let written = file::parse(text).ok()?;
    if (Scenario { seed: scenario.seed, ..written.clone() }) != *scenario {
        return None;
    }
    let done = Scenario { timeline: Vec::new(), ..scenario.clone() }.with_deeds(deeds);
    let (mut document, printed) = (Document::read(text).ok()?, Document::read(&file::print(&done)).ok()?);
    for (key, _) in
        [("seed", written.seed != done.seed), ("until", written.until != done.until)].iter().filter(|it| it.1)
    {
        document.set(&path![*key], printed.get(&path![*key]).cloned()).ok()?;
    }
    for entry in printed.list(&path!["timeline"]) {
        let Tree::Map(fields) = entry else { continue };
        let mut fields: Vec<_> = fields.iter().map(|(key, value)| (key.as_str(), value.clone())).collect();
        fields.shared_sort_by_key(|(key, _)| *key != "at");
        document.push("timeline", &fields).ok()?;
    }
    Some(document.text().to_owned())
}

/// A value that this program itself has written.
pub(crate) fn literal(written: &str) -> Tree {
    value(written).unwrap_or_else(|| text(written))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::state::gallery::builder::faults;
    use netsplit_run::catalogue;
    use netsplit_run::catalogue::SCRIPT;

    fn sites(document: &Document) -> String {
        document.get(&path!["network", "sites"]).map(written).unwrap_or_default().replace(['"', ' '], "")
    }

    #[test]
    fn even_sites_follow_the_number_of_nodes_and_chosen_ones_stay() {
        let mut document = Document::read("protocol = \"raft\"\nnodes.client = 0\n").unwrap();
        set_sites(&mut document, 3).unwrap();
        set_count(&mut document, "server", Some(Tree::Int(7))).unwrap();
        assert_eq!(sites(&document), "[[n1,n2,n3],[n4,n5],[n6,n7]]");
        document.set(&path!["network", "sites"], value("[['n7', 'n1'], ['n2']]")).unwrap();
        set_count(&mut document, "server", Some(Tree::Int(3))).unwrap();
        assert_eq!(sites(&document), "[[n1],[n2]]");
    }

    #[test]
    fn another_protocol_keeps_what_fits_and_names_the_rest() {
        let text = "protocol = \"raft\" # mine\n[nodes]\nserver = 7\n[config]\npre-vote = true\n[network]\nloss = \"5%\"\n\
                    [[timeline]]\nat = \"1s\"\ncrash = \"leader\"\n[[timeline]]\nat = \"2s\"\ncrash = \"n1\"\n";
        let mut document = Document::read(text).unwrap();
        let mut dropped = set_protocol(&mut document, "ping").unwrap().dropped;
        dropped.shared_sort();
        assert_eq!(dropped, ["config.pre-vote", "nodes.server", "timeline[1]"]);
        assert_eq!(file::parse(document.text()).unwrap().timeline.len(), 1);
        assert!(document.text().contains("# mine") && document.text().contains("5%"));
    }

    #[test]
    fn another_protocol_keeps_chosen_sites_or_says_that_they_changed() {
        let text = "protocol = 'raft'\nnetwork.sites = [['n2', 'n4'], ['n1', 'n3', 'n5']]\n";
        let mut document = Document::read(text).unwrap();
        assert!(!set_protocol(&mut document, "raft-kv").unwrap().moved_sites);
        assert_eq!(sites(&document), "[[n2,n4],[n1,n3,n5]]");
        assert!(set_protocol(&mut document, "ping").unwrap().moved_sites);
        assert!(file::open(document.text()).is_ok(), "{}", document.text());
    }

    #[test]
    fn another_protocol_leaves_a_mistake_that_was_there_before() {
        let entry = |at, node| format!("[[timeline]]\nat = '{at}'\ncrash = '{node}'\n");
        let timeline = [entry("1s", "leader"), entry("9s", "n1"), entry("1s", "leader"), entry("2s", "n2")].concat();
        let mut document = Document::read(&format!("protocol = 'raft'\nuntil = '3s'\n{timeline}")).unwrap();
        assert_eq!(set_protocol(&mut document, "ping").unwrap().dropped, ["timeline[1]", "timeline[3]"]);
        let times = [0usize, 1, 2].map(|entry| span_at(&document, &path!["timeline", entry, "at"]));
        assert_eq!(times, [Some(Span::secs(9)), Some(Span::secs(2)), None]);
    }

    #[test]
    fn no_site_is_made_empty() {
        let mut document = Document::read("protocol = 'raft'\nnodes = { server = 3, client = 0 }\n").unwrap();
        set_sites(&mut document, 9).unwrap();
        assert_eq!(sites(&document), "[[n1],[n2],[n3]]");
        set_count(&mut document, "server", Some(Tree::Int(2))).unwrap();
        assert_eq!(sites(&document), "[[n1],[n2]]");
    }

    #[test]
    fn whatever_the_form_adds_can_be_played_with_every_protocol() {
        for about in catalogue::protocols().iter().filter(|it| it.name != SCRIPT && !it.scenarios.is_empty()) {
            let mut document = Document::read(&format!("protocol = \"{}\"\n", about.name)).unwrap();
            set_sites(&mut document, 2).unwrap();
            if !about.ops.is_empty() {
                add_workload(&mut document).unwrap();
            }
            for kind in faults::offered(about) {
                faults::add(&mut document, kind, None).unwrap();
            }
            let session = file::open(document.text()).unwrap_or_else(|error| panic!("{}: {error}", about.name));
            assert_eq!(session.scenario().workload.is_empty(), about.ops.is_empty(), "{}", about.name);
        }
    }
}
