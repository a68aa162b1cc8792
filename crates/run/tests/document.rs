//! A form's changes to a scenario file, and the settings that a form offers.

use netsplit_run::check::Step;
use netsplit_run::file::document::{Document, value};
use netsplit_run::{Scenario, Tree, catalogue, file, gallery, settings};

fn path(dotted: &str) -> Vec<Step> {
    dotted.split('.').map(|step| step.parse::<usize>().map_or(step.into(), Step::Index)).collect()
}

/// The text after setting each path to a value; an empty one removes it.
fn changed(text: &str, changes: &[(&str, &str)]) -> String {
    let mut document = Document::read(text).unwrap();
    for (place, written) in changes {
        document.set(&path(place), value(written)).unwrap();
    }
    document.text().to_owned()
}

#[test]
fn a_change_leaves_all_other_text_as_it_is() {
    let text = "# Week 3\nprotocol='raft' # why not\n\n[network] # slow\nloss   = \"1%\"  # lossy\n\n# later\n[[timeline]]\nat = \"1s\"\nheal = true";
    assert_eq!(changed(text, &[("network.loss", "'5%'")]), text.replace("1%", "5%"));
    assert_eq!(changed(text, &[("seed", "4")]), text.replace("not\n", "not\nseed = 4\n"));
    assert_eq!(changed(text, &[("nodes.server", "7")]), text.replace("lossy\n", "lossy\n\n[nodes]\nserver = 7\n"));
    assert_eq!(changed(text, &[("nodes.server", "7"), ("nodes.server", "")]), text);
    assert_eq!(changed(text, &[("timeline.0.after", "2")]), format!("{text}\nafter = 2\n"));
    assert_eq!(
        changed(text, &[("network.loss", ""), ("timeline.0", "")]),
        "# Week 3\nprotocol='raft' # why not\n\n# slow\n# lossy\n\n# later\n"
    );
}

#[test]
fn every_way_to_write_a_table_can_be_changed() {
    let set = [("network.loss", "'5%'")];
    assert_eq!(changed("network = { fifo = true }\n", &set), "network = { fifo = true, loss = \"5%\" }\n");
    assert_eq!(changed("network.fifo = true\n", &set), "network.fifo = true\nnetwork.loss = \"5%\"\n");
    assert_eq!(changed("[ \"network\" ]\r\n'loss' = 0.5\r\n", &set), "[ \"network\" ]\r\n'loss' = \"5%\"\r\n");
    let links = "a = 1\n[[network.link]]\nloss = \"1%\"\n[[network.link]]\nloss = \"2%\"\n";
    assert_eq!(changed(links, &set), links.replace("a = 1\n", "a = 1\n\n[network]\nloss = \"5%\"\n"));
    assert_eq!(changed(links, &[("network.link.1.loss", "'3%'")]), links.replace("2%", "3%"));
    let table = "[network.latency]\nconstant = \"1ms\"\n";
    assert_eq!(changed(table, &[("network.latency", "'2ms'")]).trim(), "[network]\nlatency = \"2ms\"");
    let mut inline = Document::read("timeline = [ # all\n  { at = \"1s\" }, # first\n] # end\n").unwrap();
    inline.push("timeline", &[("at", Tree::Text("2s".into()))]).unwrap();
    assert_eq!(inline.text(), "# all\n# first\ntimeline = [{ at = \"1s\" }, { at = \"2s\" }] # end\n");
}

#[test]
fn what_stands_in_a_text_is_no_statement() {
    let text = "a = '''\n[network]\nloss = 1 # ''''\nb = \"\\\" # [\"\nc = \"\"\nd = \"中\"";
    assert_eq!(changed(text, &[("network.loss", "2")]), format!("{text}\n\n[network]\nloss = 2\n"));
    let document = Document::read(text).unwrap();
    assert_eq!([2, 4, 6].map(|line| document.path_at(line).unwrap().to_vec()), ["a", "b", "d"].map(path));
}

#[test]
fn a_change_that_cannot_be_made_changes_nothing() {
    let mut document = Document::read("a = 1\n").unwrap();
    assert!(document.set(&path("timeline.3.at"), value("1")).is_err());
    assert!(document.set(&path("a"), Some(Tree::Text("x".repeat(file::LONGEST_FILE)))).is_err());
    assert_eq!(document.text(), "a = 1\n");
}

#[test]
fn every_file_of_the_gallery_takes_a_change_and_keeps_the_rest() {
    for (name, text) in catalogue::protocols().iter().flat_map(|about| about.scenarios) {
        let (mut document, before) = (Document::read(text).unwrap(), file::parse(text).unwrap());
        document.set(&path("seed"), value("77")).unwrap();
        document.push("timeline", &[("at", Tree::Text("0s".into())), ("heal", Tree::Bool(true))]).unwrap();
        let mut after = file::parse(document.text()).unwrap();
        assert_eq!(after.timeline.pop().unwrap().what.name(), "heal", "{name}");
        assert_eq!(after, Scenario { seed: 77, ..before }, "{name}");
        assert_eq!(document.text().matches('#').count(), text.matches('#').count(), "{name}");
    }
}

#[test]
fn a_form_offers_every_setting_that_the_gallery_uses_with_a_default_that_is_accepted() {
    for about in catalogue::protocols().iter().filter(|about| about.name != catalogue::SCRIPT) {
        let mut usual = Scenario::new(about.name);
        let forms = settings::forms(&usual);
        for (key, value) in gallery::of(about).flat_map(|entry| entry.scenario().unwrap().config) {
            let form = forms.iter().find(|form| form.name == key).unwrap_or_else(|| panic!("{}: {key}", about.name));
            assert!(form.choices.is_empty() || form.choices.contains(&value), "{}: {key}", about.name);
        }
        let plays = netsplit_run::open(usual.clone()).is_ok();
        usual.config.extend(forms.into_iter().filter_map(|form| Some((form.name, form.default?))));
        assert_eq!(netsplit_run::open(usual).is_ok(), plays, "{}", about.name);
    }
    let reads = settings::forms(&Scenario::new("raft")).into_iter().find(|form| form.name == "reads").unwrap();
    assert!(reads.choices.contains(&Tree::Text("read-index".into())), "{reads:?}");
}
