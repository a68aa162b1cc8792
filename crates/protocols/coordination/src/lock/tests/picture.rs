//! What the protocol's own picture shows.

use netsplit_coordination::lock::{Lock, Op};
use netsplit_lab::{Plan, constant, n};

#[test]
fn a_lease_ends_at_its_holder_first_unless_that_is_paused() {
    let mut lab = Plan::<Lock> { link: constant(10), ..Plan::of(&[1, 2, 1]) }.start();
    assert_eq!(
        lab.ask(n(2), Op::TryLock {}).run(50).picture()[..3],
        [
            "n2 holds the lock with token 1",
            "n1: lock server; lease for n2 token 1 (50 to 310 ms)",
            "n2: holds token 1 (50 to 200 ms); lease expires (199 to 200 ms)"
        ]
    );
    assert_eq!(
        lab.pause(n(2)).run(350).ask(n(3), Op::TryLock {}).run(50).picture(),
        [
            "n2 and n3 both believe that they hold the lock",
            "n1: lock server; lease for n3 token 2 (450 to 710 ms)",
            "n2: has not noticed expired (from 200 ms)",
            "n4: resource",
            "n3: holds token 2 (450 to 600 ms); lease expires (599 to 600 ms)"
        ]
    );
}
