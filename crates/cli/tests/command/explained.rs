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
