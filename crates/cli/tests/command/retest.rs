//! `netsplit retest`, and `--program` with scripts and scenarios.

use super::{code, err, hash, last_line, netsplit, out, switches};
use serde_json::Value;
use std::fs;
use std::path::PathBuf;
use std::process::Output;

/// A register that a crash empties.
const FORGETS: &str = "promise linearizable
memory store = {}
on request put(key, value) {
    store[key] = value
    reply
}
on request get(key) { reply store[key] }
";

const PLAN: &str = "until = '50ms'
nodes = { node = 1 }
timeline = [
    { at = '10ms', invoke = 'n1', op = { put = { key = 'x', value = '1' } } },
    { at = '20ms', crash = 'n1' },
    { at = '30ms', restart = 'n1' },
    { at = '40ms', invoke = 'n1', op = { get = { key = 'x' } } },
]";

/// A test's own folder, with a find, a harmless edit of its script, and the fix.
struct Folder(PathBuf);

impl Folder {
    fn new(name: &str) -> Folder {
        let folder = Folder(PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("retest-{name}")));
        let _is_usually_absent = fs::remove_dir_all(&folder.0);
        folder.write("found.toml", format!("{PLAN}\n[protocol]\nscript = '''\n{FORGETS}'''"));
        folder.write("edited.script", format!("// Edited.\n{FORGETS}"));
        folder.write("fixed.script", FORGETS.replace("memory", "disk"));
        folder.write("fixed.toml", "[protocol]\nscript = 'fixed.script'");
        folder
    }

    fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        let path = self.0.join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.join(name)).unwrap()
    }

    /// Runs a command line, which must exit with this code and say these words.
    #[track_caller]
    fn expect(&self, line: &str, exit: i32, words: &str) -> Output {
        let mut command = netsplit();
        command.current_dir(&self.0).args(line.split_whitespace());
        // This code is small, so a part of the usual work is enough.
        if line.starts_with("retest") && !line.contains("--work") {
            command.args(["--work", "4"]);
        }
        let output = command.output().unwrap();
        let said = out(&output) + &err(&output);
        assert!(code(&output) == exit && said.contains(words), "{line}: {}: {said}", code(&output));
        output
    }
}

#[test]
fn a_find_still_fails_after_an_edit_and_is_not_found_after_the_fix() {
    let here = Folder::new("answers");
    let failed = out(&here.expect("retest found.toml --program edited.script --save again.toml", 1, "It still fails"));
    assert!(here.read("again.toml").contains("// Edited."));
    for find in ["again.toml", failed.lines().nth(1).unwrap()] {
        here.expect(&format!("run {find}"), 1, "verdict: fails");
        here.expect(&format!("retest {find} --program fixed.toml --save none.toml"), 0, "It was not found again");
    }
    assert!(!here.0.join("none.toml").exists());
    here.write("other.script", here.read("fixed.script").replace("= value", "= 1 / (len(nodes) - 1)"));
    here.expect("retest found.toml --program other.script", 1, "It fails in another way: no-mistakes");
}

#[test]
fn too_little_work_has_its_own_answer() {
    let here = Folder::new("unsure");
    here.expect("retest found.toml --program fixed.script --work 1", 1, "Give it more with --work ");
    here.expect("retest found.toml --program fixed.script --work 1 --json", 1, r#""answer":"too-few-runs""#);
    here.expect("retest found.toml --program fixed.script --work 0", 2, "--work");
}

#[test]
fn a_folder_is_a_suite_that_goes_on_after_a_bad_file() {
    let here = Folder::new("suite");
    for name in ["finds/a.toml", "finds/more/a.toml", "finds/.hidden.toml", "finds/notes.txt"] {
        here.write(name, here.read("found.toml"));
    }
    let passed = here.expect("retest finds --program fixed.script", 0, "a.toml: It was not found again");
    assert_eq!(last_line(&passed), "2 finds: 2 not found again");
    here.write("finds/bad.toml", "rubbish");
    let mixed = out(&here.expect("retest finds --program edited.script --json", 2, "cannot retest finds"));
    let lines: Vec<Value> = mixed.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!(Vec::from_iter(lines[..3].iter().map(|it| &it["answer"])), ["still-fails", "error", "still-fails"]);
    assert_eq!(["finds", "gone", "still-fails", "error"].map(|key| lines[3][key].clone()), [3, 0, 2, 1]);
}

#[test]
fn saving_replaces_no_input_and_nothing_in_a_folder() {
    let here = Folder::new("save");
    let find = here.read("found.toml");
    here.expect("retest found.toml --program edited.script --save ./found.toml", 2, "overwrite");
    here.expect("retest found.toml --program fixed.toml --save fixed.toml", 2, "overwrite");
    here.expect("retest found.toml --program edited.script --save fixed.script", 2, "NAME.toml");
    here.expect("retest found.toml found.toml --program edited.script --save one.toml", 2, "name a folder");
    here.expect("retest found.toml found.toml --program edited.script --save .", 1, "found-3.toml");
    assert_eq!(here.read("found.toml"), find);
}

#[test]
fn wrong_input_is_refused_with_what_to_give_instead() {
    let here = Folder::new("input");
    here.write("empty/notes.txt", "");
    here.write("broken.script", "\non start { nope }");
    here.expect("retest found.toml", 2, "--program FILE");
    here.expect("retest empty --program fixed.script", 2, "holds no find");
    here.expect("retest found.toml --program broken.script", 2, "broken.script: line 2");
    here.expect("retest found.toml --program raft/calm", 2, "this run takes a script");
    here.expect("retest fixed.toml --program fixed.script", 2, "does not fail with its own code");
}

#[test]
fn a_hunt_saves_the_old_script_and_the_faults_of_only() {
    let here = Folder::new("hunt");
    here.write("mine.toml", "nodes = { node = 1 }\n[protocol]\nscript = 'edited.script'");
    let hunt = "hunt mine.toml --only crash=1 --first --for 10m --threads 1 --save small.toml";
    here.expect(hunt, 1, "netsplit retest small.toml --program");
    assert!(here.read("small.toml").contains("[tolerates]\nfaults = \"crash=1\""));
    here.write("edited.script", here.read("fixed.script"));
    here.expect("retest small.toml --program mine.toml", 0, "It was not found again");
}

#[test]
fn a_saved_program_can_be_retested_after_it_was_changed_in_place() {
    let here = Folder::new("program");
    here.write("node.wasm", switches::wasm("unique-ids constant"));
    here.expect(
        "test --bin node.wasm -w unique-ids --node-count 1 --time-limit 2 --save whole.netsplit",
        1,
        "netsplit retest",
    );
    here.expect("retest whole.netsplit --program node.wasm --save again.netsplit", 1, "It still fails");
    here.write("named.toml", here.expect("show whole.netsplit", 0, "").stdout);
    let link = out(&here.expect("link whole.netsplit", 0, ""));
    here.write("node.wasm", switches::wasm("unique-ids"));
    here.expect("retest again.netsplit --program node.wasm --work 10", 0, "It was not found again");
    for find in ["named.toml", &link] {
        here.expect(&format!("retest {find} --program node.wasm"), 2, "does not hold the program");
    }
}

#[test]
fn a_built_in_protocol_takes_the_bugs_of_a_scenario() {
    let here = Folder::new("built-in");
    here.expect("retest raft/vote-not-durable --program raft/vote-not-durable", 1, "It still fails");
    here.expect("retest raft/vote-not-durable --program raft/calm --work 20", 0, "the bug vote-not-durable is off");
    here.expect("retest raft/vote-not-durable --program ping/hello", 2, "a scenario of raft");
}

#[test]
fn run_takes_another_script_and_is_unknown_without_what_that_has_no_place_for() {
    let here = Folder::new("run");
    let [bare, in_file] =
        ["script", "toml"].map(|it| here.expect(&format!("run found.toml --program fixed.{it}"), 0, ""));
    assert_eq!((hash(&bare), err(&bare)), (hash(&in_file), String::new()));
    here.write("renamed.script", FORGETS.replace("request get", "request look").replace("promise linearizable", ""));
    here.expect("retest found.toml --program renamed.script", 1, "It cannot be followed");
    here.expect("run found.toml --program renamed.script", 1, "has no place for the timeline's `invoke` at 40ms");
}

/// n1 asks n2 to add 1, and a duplicate, a cut or a crash breaks that.
const ADDS: &str = "memory total = 0  disk is_asked = false
on start { if me == nodes[0] { start timer go in 10ms  start timer end in 90ms } }
on timer go { send add(1) to nodes[1] }
on timer end { is_asked = true }
on add(n) { total += n }
on hi() { }
invariant once { if nodes[0].is_asked and nodes[1].total != 1 { fail \"is off\" } }";

#[test]
fn a_find_whose_faults_hit_something_else_is_unknown_with_other_code() {
    let here = Folder::new("displaced");
    let twice = "{ at = '11ms', duplicate = { from = 'n1', to = 'n2', nth = 0 } }";
    let cut = "{ at = '9ms', cut = ['n1', 'n2'] }, { at = '20ms', heal = true }";
    let crash = "{ at = '20ms', crash = 'n2' }, { at = '21ms', restart = 'n2' }";
    let later = ("go in 10ms", "go in 30ms");
    for (faults, (old, new), exit, said) in [
        (twice, ("send add", "send hi() to nodes[1]  send add"), 1, "hits `hi` in place of `add`"),
        (twice, ("send add", "send add(0) to nodes[1]  send add"), 1, "hits another `add`"),
        (twice, later, 1, "the `duplicate` at 11ms hits nothing"),
        (twice, ("invariant once", "// "), 1, "verdict: unknown"),
        (cut, later, 1, "no fault hits the `add` that n1 had sent to n2"),
        (crash, later, 1, "hits n2 after other events"),
        (twice, ("+= n", "= n"), 0, "verdict: all holds"),
        (crash, ("memory total", "disk total"), 0, "verdict: all holds"),
        (twice, ("+= n", "+= 2 * n"), 1, "verdict: fails"),
    ] {
        here.write("other.script", ADDS.replace(old, new));
        for expect in ["", "expect = [{ violated = 'once' }]"] {
            let plan = format!("until = '100ms'\nnodes.node = 2\nnetwork.latency = '5ms'\ntimeline = [{faults}]");
            here.write("find.toml", format!("{plan}\n{expect}\nprotocol.script = \'\'\'\n{ADDS}\'\'\'"));
            let verdict = last_line(&here.expect("run find.toml --program other.script --quiet", exit, said));
            assert_eq!(verdict.starts_with("verdict: unknown"), verdict.contains("netsplit retest"), "{verdict}");
        }
    }
    here.write("other.script", ADDS.replace(later.0, later.1));
    here.expect("export find.toml --program other.script --to jsonl", 0, r#""verdict":"unknown""#);
    here.expect("why find.toml --program other.script", 2, "its verdict is unknown");
    here.write("find.toml", here.read("find.toml").replace("expect =", "# "));
    here.expect("sweep find.toml --program other.script --as-written --seeds 0..2", 1, "unknown, because with this");
}
