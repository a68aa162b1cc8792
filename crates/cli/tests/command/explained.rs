//! `netsplit check --explain`: what is wrong, in words that a user knows.

use super::{code, err, out, run_with};

/// What is said of a register's history, without the lines of single operations, and what beside it.
fn said(arguments: &[&str], history: &str) -> (i32, String, String) {
    let arguments = [&["check", "--model", "register", "--explain"], arguments, &["-"]].concat();
    let judged = run_with(&arguments, history.as_bytes());
    let is_sentence = |line: &&str| line.starts_with("  ") && !line.starts_with("    ");
    let sentences = out(&judged).lines().filter(is_sentence).map(str::trim).collect::<Vec<_>>().join("\n");
    (code(&judged), sentences, err(&judged))
}

#[test]
fn a_stale_read_is_told_with_what_had_been_written() {
    let written = "1 :invoke :write 1\n1 :ok :write 1\n1 :invoke :write 2\n";
    let known = format!("{written}1 :ok :write 2\n2 :invoke :read nil\n2 :ok :read 1\n");
    let told = "process 2 read 1 although process 1 had written 2 before process 2 asked:";
    assert_eq!(said(&[], &known).1, told);
    // The write of 2 is not over, but somebody has read it.
    let seen = format!("{written}3 :invoke :read nil\n3 :ok :read 2\n2 :invoke :read nil\n2 :ok :read 1\n");
    let told = "process 2 read 1 although process 3 had read 2 before process 2 asked:";
    assert_eq!(said(&[], &seen).1, told);
}

#[test]
fn nil_is_shown_where_it_was_written_and_not_as_the_argument_of_a_read() {
    let history = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :write nil\n0 :ok :write nil\n1 :invoke :read nil\n1 :ok :read 1\n";
    let told = out(&run_with(&["check", "--model", "register", "--explain", "-"], history.as_bytes())).to_owned();
    assert!(told.contains("process 0: write nil ->") && told.contains("process 1: read -> 1"), "{told}");
}

#[test]
fn what_nobody_wrote_may_have_been_there_at_first() {
    let history = "0 :invoke :read nil\n0 :ok :read 0\n1 :invoke :cas [0 2]\n1 :ok :cas [0 2]\n";
    let (code, told, beside) = said(&[], history);
    assert_eq!((code, told.as_str()), (1, "process 0 read 0, which nobody wrote:"));
    assert!(beside.contains("say so: --initial 0"), "{beside}");
    let (code, _, beside) = said(&["--initial", "0"], history);
    assert_eq!(code, 0);
    assert!(!beside.contains("--initial"), "{beside}");
    // Once something was written, it is no matter of the beginning.
    let later = "1 :invoke :write 1\n1 :ok :write 1\n0 :invoke :read nil\n0 :ok :read 7\n";
    assert!(!said(&[], later).2.contains("--initial"));
}

/// Explains a failed update and a later read. Each is a function and its value; the read also has an answer.
fn after_failed(model: &str, [update, value]: [&str; 2], [read, asked, answer]: [&str; 3]) -> String {
    let history = format!(
        "{{:process 0, :type :invoke, :f :{update}, :value {value}}}\n\
         {{:process 0, :type :fail, :f :{update}, :value {value}}}\n\
         {{:process 1, :type :invoke, :f :{read}, :value {asked}}}\n\
         {{:process 1, :type :ok, :f :{read}, :value {answer}}}\n"
    );
    out(&run_with(&["check", "--model", model, "--explain", "-"], history.as_bytes())).to_owned()
}

#[test]
fn a_failed_update_whose_value_was_read_is_named() {
    for (model, update, read, did) in [
        ("register", ["write", "52"], ["read", "nil", "52"], "wrote"),
        ("register", ["cas", "[1 52]"], ["read", "nil", "52"], "wrote"),
        ("register", ["write", "52"], ["cas", "[52 1]", "[52 1]"], "wrote"),
        ("register", ["write", "[7 52]"], ["read", "[7 nil]", "[7 52]"], "wrote"),
        ("kv", ["append", "52"], ["get", "nil", "52"], "appended"),
        ("set", ["add", "52"], ["read", "nil", "[52]"], "added"),
        ("set", ["add", "52"], ["contains", "52", "true"], "added"),
        ("broadcast", ["broadcast", "52"], ["read", "nil", "[52]"], "added"),
        ("queue", ["enqueue", "52"], ["dequeue", "nil", "52"], "enqueued"),
        ("queue", ["enqueue", "52"], ["drain", "nil", "[52]"], "enqueued"),
    ] {
        let told = after_failed(model, update, read);
        assert!(told.contains(&format!("line 1 {did} 52, but is marked as failed:")), "{model}: {told}");
        assert!(told.contains("-> failed") && !told.contains("nobody"), "{model}: {told}");
    }
}

#[test]
fn a_failed_write_of_another_value_or_key_or_after_the_read_explains_nothing() {
    for told in [
        after_failed("register", ["write", "51"], ["read", "nil", "52"]),
        after_failed("register", ["write", "[8 52]"], ["read", "[7 nil]", "[7 52]"]),
        said(&[], "1 :invoke :read nil\n1 :ok :read 52\n0 :invoke :write 52\n0 :fail :write 52\n").1,
    ] {
        assert!(told.contains("read 52, which nobody wrote"), "{told}");
    }
}
