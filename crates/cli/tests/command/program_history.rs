//! The exported history of a program's test gets the test's own verdict from `netsplit check`.

use super::{code, err, file, out, run, switches};

#[test]
fn an_exported_history_gets_the_verdict_of_its_run() {
    for workload in ["unique-ids", "broadcast", "pn-counter", "lin-kv", "kafka", "txn-list-append"] {
        for (flaw, expected) in [("", 0), ("wrong", 1)] {
            let name = format!("exported-{workload}-{flaw}");
            file(&format!("{name}.wasm"), &switches::wasm(format!("{workload} {flaw}").trim()));
            let settings = format!("workload = '{workload}'\ntime-limit = '1s'\nrecovery = '1s'\nrate = 120");
            let text = format!("[protocol]\nprogram = '{name}.wasm'\n{settings}\n[nodes]\nnode = 2");
            let scenario = file(&format!("{name}.toml"), text.as_bytes());
            assert_eq!(code(&run(&["run", &scenario, "--quiet"])), expected, "{name}");
            for format in ["history", "edn"] {
                let exported = out(&run(&["export", &scenario, "--to", format]));
                let checked =
                    run(&["check", "--model", workload, &file(&format!("{name}.{format}"), exported.as_bytes())]);
                let verdict = if expected == 0 { "\ttrue\t" } else { "\tfalse\t" };
                assert!(out(&checked).contains(verdict), "{name} {format}: {}{}", out(&checked), err(&checked));
            }
        }
    }
}
