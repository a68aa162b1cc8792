//! Settings are read with their units, and impossible ones are refused.

use netsplit_common::{Bugs, Cast, Entry};
use netsplit_raft::raft::Raft;

#[test]
fn settings_are_read_with_units_and_refused_by_name() {
    let read = |text: &str| serde_json::from_str::<<Raft as Entry>::Config>(text);
    let config = read(r#"{"election-timeout": ["100ms", "200ms"], "noop-on-election": true}"#).expect("settings");
    assert!(config.noop_on_election && config.heartbeat == netsplit_sim::Span::millis(50));
    let unknown = read(r#"{"election-timeuot": ["100ms", "200ms"]}"#).expect_err("misspelt").to_string();
    assert!(unknown.contains("election-timeout"), "{unknown}");

    let impossible = [
        (r#"{"election-timeout": ["0s", "1ms"]}"#, "election-timeout"),
        (r#"{"election-timeout": ["200ms", "100ms"]}"#, "election-timeout"),
        (r#"{"heartbeat": "1us"}"#, "heartbeat"),
        (r#"{"client-timeout": "0s"}"#, "client-timeout"),
        (r#"{"max-entries": 0}"#, "max-entries"),
    ];
    for (text, setting) in impossible {
        let refused = <Raft as Entry>::processes(&read(text).expect(text), Bugs::NONE, &Cast { parts: vec![0] });
        assert_eq!(refused.err().map(|refusal| refusal.setting), Some(setting));
    }
    assert_eq!(
        <Raft as Entry>::processes(&config, Bugs::NONE, &Cast::default()).err().map(|why| why.setting),
        Some("server")
    );
    assert!(<Raft as Entry>::processes(&config, Bugs::NONE, &Cast { parts: vec![0, 7] }).is_err());
}
