//! Clients find the leader, follow it, and are answered.

use crate::raft::tests::cluster::{Cluster, Plan};
use crate::raft::tests::lone::n;
use netsplit_common::shared::kv::Op;
use netsplit_raft::raft::{self, Line, Ret, View};
use netsplit_sim::{Intervention, Latency, Link, OpId, Ratio, Span};

/// Three servers, of which n1 leads, and a client: node 4.
fn with_client(seed: u64) -> Cluster {
    let mut cluster = Plan::by_hand(3).clients(1).seed(seed).start();
    cluster.times_out(1);
    cluster
}

const CLIENT: u16 = 4;

#[test]
pub fn a_client_that_asks_the_wrong_server_is_sent_to_the_leader() {
    let mut redirected = 0;
    for seed in 0..20 {
        let mut cluster = with_client(seed);
        cluster.put(CLIENT, "1").settle();
        assert_eq!(cluster.replies(), [(OpId(0), Ret::Ok)]);
        let Some(View::Client(client)) = cluster.world().view(n(CLIENT)) else { panic!() };
        assert_eq!((client.leader(), client.open()), (n(1), 0));
        redirected += u32::from(cluster.ran(Line::Redirect));
    }
    assert!((5..20).contains(&redirected), "a client begins with any server: {redirected} of 20 were redirected");
}

#[test]
pub fn a_client_does_one_thing_after_another() {
    let mut cluster = with_client(1);
    let key = || "x".into();
    cluster.put(CLIENT, "1");
    cluster.invoke(CLIENT, Op::Cas { key: key(), expect: "1".into(), value: "2".into() });
    cluster.invoke(CLIENT, Op::Cas { key: key(), expect: "1".into(), value: "3".into() });
    cluster.invoke(CLIENT, Op::Get { key: key() });
    cluster.invoke(CLIENT, Op::Delete { key: key() });
    cluster.invoke(CLIENT, Op::Get { key: key() });
    cluster.settle();
    let rets: Vec<_> = cluster.replies().iter().map(|(_, ret)| ret.clone()).collect();
    assert_eq!(rets, [Ret::Ok, Ret::Ok, Ret::CasFailed, Ret::Value("2".into()), Ret::Ok, Ret::Absent]);
}

#[test]
pub fn a_client_that_hears_nothing_asks_the_next_server() {
    let mut cluster = with_client(1);
    cluster.put(CLIENT, "1").settle();
    cluster.crash(1).put(CLIENT, "2").times_out(2);
    assert_eq!(cluster.leads(2), Some(2));
    cluster.run(Span::secs(2));
    assert!(cluster.ran(Line::Retry));
    assert_eq!(cluster.replies(), [(OpId(0), Ret::Ok), (OpId(1), Ret::Ok)]);
    assert_eq!(cluster.value(3).unwrap(), "2");
}

/// The leader is to hand over to a server that hears nothing of it: each of the two names the other.
#[test]
fn a_client_that_is_sent_to_and_fro_does_not_ask_more_and_more_often() {
    let link = Link { latency: Latency::Constant(Span::millis(1)), duplicate: Ratio::new(50, 100), ..Link::default() };
    let mut cluster = Plan { link, ..Plan::by_hand(3).clients(1) }.start();
    cluster.times_out(1).put(CLIENT, "1").settle();
    cluster.apply(Intervention::Cut(n(1).into(), n(2).into())).invoke(1, raft::Op::Transfer { to: n(2) });
    cluster.count_from_here();
    cluster.put(CLIENT, "2").run(Span::millis(200));
    assert!(cluster.sent("Request") < 300, "{} in 200 ms", cluster.sent("Request"));
}

#[test]
fn a_client_that_crashes_forgets_what_it_asked() {
    let mut cluster = with_client(1);
    cluster.put(CLIENT, "1").crash(CLIENT).restart(CLIENT).put(CLIENT, "2").settle();
    assert_eq!(cluster.replies(), [(OpId(1), Ret::Ok)]);
}

#[test]
fn whoever_speaks_to_a_server_directly_is_answered_by_it() {
    let mut cluster = with_client(1);
    cluster.put(2, "1").put(1, "2").settle();
    let hint = Some(n(1));
    assert_eq!(cluster.replies(), [(OpId(0), Ret::NotLeader { hint }), (OpId(1), Ret::Ok)]);
}
