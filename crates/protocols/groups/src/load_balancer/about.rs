//! The catalogue description of the load balancer: roles, invariants, bugs and scenarios.

use netsplit_common::about::{About, Bug, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_common::shared::answers::EVERY_REQUEST;
use netsplit_common::{Sandbox, TimerAction};
use netsplit_sim::Span;

/// The load balancer, described.
pub const ABOUT: About = About {
    name: "load-balancer",
    title: words("Load balancer", "负载均衡器"),
    summary: words(
        "A balancer spreads requests over servers with queues. It retries what fails, without letting retries overload the servers.",
        "负载均衡器把请求分给各有队列的服务器，并重试失败的请求，同时不让重试压垮服务器。",
    ),
    source: "Mitzenmacher: The Power of Two Choices in Randomized Load Balancing, 2001; Bronson et al.: Metastable Failures in Distributed Systems, 2021",
    parts: &[
        Part { name: "server", prefix: "s", usual: 4, least: 1, is_client: false },
        Part { name: "balancer", prefix: "b", usual: 1, least: 1, is_client: false },
        Part { name: "client", prefix: "c", usual: 2, least: 0, is_client: true },
    ],
    roles: &[
        Role { name: "idle", word: words("idle", "空闲"), letter: "I" },
        Role { name: "busy", word: words("busy", "忙碌"), letter: "S" },
        Role { name: "full", word: words("queue full", "队列已满"), letter: "F" },
        Role { name: "balancer", word: words("balancer", "负载均衡器"), letter: "B" },
        Role { name: "client", word: words("client", "客户端"), letter: "K" },
    ],
    invariants: &[
        Invariant {
            name: "queue-limit",
            statement: words("No queue is longer than its limit.", "任何队列都不超过其上限。"),
            source: "docs/protocols/load-balancer.md",
        },
        Invariant {
            name: "connections-match",
            statement: words(
                "A balancer counts as many connections to each server as it has open requests there.",
                "负载均衡器对每台服务器所计的连接数，等于那里未完成的请求数。",
            ),
            source: "docs/protocols/load-balancer.md",
        },
        Invariant {
            name: "retry-budget",
            statement: words(
                "A retry is sent only while the retry budget allows it.",
                "只有在重试预算允许时才会发送重试。",
            ),
            source: "Envoy: Circuit breakers, RetryBudget",
        },
        Invariant {
            name: "breaker-recovers",
            statement: words(
                "A circuit breaker that has opened tries its server again.",
                "断开的熔断器总会再次试探其服务器。",
            ),
            source: "Fowler: CircuitBreaker, 2014",
        },
        Invariant {
            name: "down-gets-nothing",
            statement: words(
                "A server that was down for more than two health checks, and for longer than the timeout, gets no requests.",
                "离线超过两次健康检查、且超过超时时间的服务器不会收到请求。",
            ),
            source: "docs/protocols/load-balancer.md",
        },
        Invariant {
            name: "refused-stays-refused",
            statement: words(
                "If a client was told that a request is refused, it is never served.",
                "已响应客户端被拒绝的请求，永远不会被处理。",
            ),
            source: "docs/protocols/load-balancer.md",
        },
        EVERY_REQUEST,
    ],
    bugs: &[
        Bug {
            name: "no-back-pressure",
            rule: Some(words("Refuse requests when the queue is full", "队列已满时拒绝请求")),
            what: words("A server adds every request to its queue.", "服务器把每个请求都加入队列。"),
            breaks: "queue-limit",
        },
        Bug {
            name: "timeout-keeps-connection",
            rule: Some(words("Stop counting a connection after its timeout", "超时后减少连接数")),
            what: words(
                "After a timeout, the balancer does not count the connection down. The server seems busy for ever.",
                "超时后负载均衡器不减少连接数，该服务器看起来永远忙碌。",
            ),
            breaks: "connections-match",
        },
        Bug {
            name: "retry-counts-as-new",
            rule: Some(words("Let only new requests add to the retry budget", "只有新请求才增加重试预算")),
            what: words("The retry budget counts a retry as a new request.", "重试预算把重试当作新请求。"),
            breaks: "retry-budget",
        },
        Bug {
            name: "breaker-stays-open",
            rule: Some(words("End a circuit breaker's trial when it times out", "熔断器的试探请求超时后结束试探")),
            what: words(
                "If the trial request of a circuit breaker times out, the trial does not end.",
                "熔断器的试探请求超时后，试探并不结束。",
            ),
            breaks: "breaker-recovers",
        },
        Bug {
            name: "retries-same-server",
            rule: Some(words("Choose the server again for a retry", "重试时重新选择服务器")),
            what: words(
                "A retry goes to the server that has just failed, even if it is down.",
                "重试仍发往刚失败的服务器，即使它已离线。",
            ),
            breaks: "down-gets-nothing",
        },
    ],
    lines: super::LINES,
    ops: &[OpForm { name: "request", word: words("send a request", "发送请求"), fields: &[], cluster: false }],
    measures: &[
        Measure {
            name: "queued",
            word: words("requests at servers", "服务器上的请求"),
            unit: words("requests", "请求"),
        },
        Measure {
            name: "longest-queue",
            word: words("longest queue so far", "迄今最长的队列"),
            unit: words("requests", "请求"),
        },
        Measure {
            name: "spread",
            word: words("served by the busiest server", "最忙服务器的处理量"),
            unit: words("% of the average", "%（相对平均）"),
        },
        Measure { name: "retries", word: words("retries", "重试"), unit: words("requests", "请求") },
    ],
    settles: Span::secs(2),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("random"),
        scenario!("slow-server-in-turn"),
        scenario!("slow-server"),
        scenario!("server-crash"),
        scenario!("metastable"),
        scenario!("retry-budget"),
        scenario!("back-pressure"),
        scenario!("circuit-breaker"),
        scenario!("no-back-pressure"),
        scenario!("timeout-keeps-connection"),
        scenario!("retry-counts-as-new"),
        scenario!("breaker-stays-open"),
        scenario!("retries-same-server"),
    ],
    best_scenarios: &[
        "slow-server-in-turn",
        "slow-server",
        "metastable",
        "retry-budget",
        "back-pressure",
        "circuit-breaker",
    ],
    timers: &[
        TimerAction::new("patience", "give up the request", "放弃请求"),
        TimerAction::new("answer", "give up on the server", "不再等待服务器"),
        TimerAction::new("check", "check the servers", "检查服务器"),
        TimerAction::new("cool-down", "try a server again", "再次尝试服务器"),
        TimerAction::new("work", "finish a request", "完成一个请求"),
    ],
    // Every node greets the others as it starts.
    sandbox: Sandbox { ready_after: Some(Span::ZERO), ..Sandbox::PLAIN },
    ..About::PLAIN
};

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] =
    &[words("queue", "队列"), words("FULL", "已满"), words("cool-down", "冷却")];
