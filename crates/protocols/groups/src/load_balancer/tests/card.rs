//! What the cards and messages show.

use netsplit_groups::load_balancer::{LoadBalancer, Op};
use netsplit_lab::{Plan, constant, n};

#[test]
fn a_request_shows_in_the_queue_and_a_crash_at_the_balancer() {
    let mut lab = Plan::<LoadBalancer> { link: constant(2), ..Plan::of(&[1, 1, 1]) }.start();
    assert_eq!(lab.run(10).ask(n(3), Op::Request {}).run(3).contents(), ["Forward #0"]);
    assert_eq!(lab.run(3).card(n(1)), "queue 1 of 10 1/10; requests #0; speed 100%");
    assert_eq!(lab.card(n(2)), "open n1 × 1; down none; breaker all closed; retries 0 budget 3");
    assert_eq!(lab.crash(n(1)).run(500).card(n(2)), "open none; down n1; breaker all closed; retries 0 budget 3");
}
