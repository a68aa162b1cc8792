//! Why a server decides as it does, with the ballots and values that it compared. `lines.rs` says what it does.

use super::card::shown;
use super::{Ballot, Proposal, Value};
use netsplit_common::narration::causes;
use netsplit_common::picture::mention;
use netsplit_sim::card::words;
use netsplit_sim::{Bilingual, NodeId, told};

fn text(value: &Value) -> String {
    shown(value).text
}

pub(super) fn promises(have: usize, needed: usize) -> Bilingual {
    causes::count(have, needed, words("promises", "个承诺"))
}

pub(super) fn acceptances(have: usize, needed: usize) -> Bilingual {
    causes::count(have, needed, words("acceptances", "个接受"))
}

pub(super) fn promised_higher(promised: Ballot, asked: Ballot) -> Bilingual {
    told!("it has promised ballot {promised}, which is higher than {asked}", "它承诺的编号 {promised} 大于 {asked}")
}

/// `promised` is its promise before the request.
pub(super) fn not_below(asked: Ballot, promised: Option<Ballot>) -> Bilingual {
    match promised {
        None => told!("{asked} is the only ballot that it knows", "{asked} 是它知道的唯一提案"),
        Some(promised) if promised == asked => {
            told!("it has promised this ballot, {asked}", "它承诺的正是提案 {asked}")
        }
        Some(promised) if promised < asked => {
            told!("ballot {asked} is higher than its promise, {promised}", "提案编号 {asked} 大于它承诺过的 {promised}")
        }
        Some(promised) => told!(
            "the bug lets it overlook that ballot {asked} is below its promise, {promised}",
            "缺陷使它忽视提案编号 {asked} 小于它承诺过的 {promised}"
        ),
    }
}

pub(super) fn may_promise(asked: Ballot, promised: Option<Ballot>, accepted: Option<&Proposal>) -> Bilingual {
    let why = not_below(asked, promised);
    let Some(Proposal { ballot, value }) = accepted else { return why };
    let value = text(value);
    told!([why], "{why}; it reports {value} from ballot {ballot}", "{why}；它报告在提案 {ballot} 中接受的 {value}")
}

/// Why a proposer takes the highest of the reported values. A proposer keeps only the highest so far, so it compares two.
pub(super) fn highest(so_far: Option<&Proposal>, reported: Option<&Proposal>) -> Bilingual {
    let Some(Proposal { ballot, value }) = so_far.max(reported) else {
        return told!("none of them has accepted a value", "其中无人接受过任何值");
    };
    let winner = text(value);
    match so_far.min(reported).filter(|lower| lower.value != *value) {
        Some(lower) => told!(
            "{winner} was accepted in ballot {ballot}, which is higher than {}'s ballot {}",
            "{winner} 的提案编号 {ballot} 大于 {} 的 {}",
            text(&lower.value),
            lower.ballot
        ),
        None => told!(
            "of the reported values, {winner} has the highest ballot, {ballot}",
            "在报告的值中，{winner} 的提案编号 {ballot} 最大"
        ),
    }
}

pub(super) fn overlooks(found: &Proposal) -> Bilingual {
    let (value, ballot) = (text(&found.value), found.ballot);
    told!("the bug lets it overlook {value} from ballot {ballot}", "缺陷使它忽视提案 {ballot} 中的 {value}")
}

/// Why an answer in the ballot `of` is of no use to a server that leads `current`.
pub(super) fn past_ballot(of: Ballot, current: Option<Ballot>) -> Bilingual {
    match current {
        Some(current) if current == of => {
            told!("it already has the promises that it waited for in ballot {of}", "它的提案 {of} 已等到所需的承诺")
        }
        Some(current) => {
            told!("that is for ballot {of}, and it has begun {current}", "那属于提案 {of}，而它已开始 {current}")
        }
        None => told!("it no longer leads ballot {of}", "它已不再主持提案 {of}"),
    }
}

/// Without a `refuser`, the proposer's own acceptor has refused what it has just asked the others to accept.
pub(super) fn outbid(own: Ballot, refuser: Option<NodeId>, promised: Ballot) -> Bilingual {
    match refuser.map(mention) {
        Some(refuser) => told!(
            "{refuser} has promised ballot {promised}, which is higher than {own}",
            "{refuser} 已承诺提案 {promised}，编号大于 {own}"
        ),
        None => told!(
            "it sends Accept for ballot {own}, but has itself promised {promised} meanwhile",
            "它发出了提案 {own} 的 Accept，但自己在此期间已承诺 {promised}"
        ),
    }
}

pub(super) fn chosen(proposal: &Proposal, votes: usize, servers: usize) -> Bilingual {
    let (value, ballot) = (text(&proposal.value), proposal.ballot);
    told!(
        "{votes} of {servers} servers have accepted {value} in ballot {ballot}",
        "{servers} 台服务器中有 {votes} 台在提案 {ballot} 中接受了 {value}"
    )
}

pub(super) fn told_chosen(proposal: &Proposal) -> Bilingual {
    told!(
        "the message says that {} was chosen in ballot {}",
        "消息称 {} 已被选定（提案 {}）",
        text(&proposal.value),
        proposal.ballot
    )
}

pub(super) fn knows(learned: &Proposal) -> Bilingual {
    told!("it already considers {} chosen", "它已认定 {} 被选定", text(&learned.value))
}

pub(super) fn answers_at_once(learned: &Proposal) -> (Bilingual, Bilingual) {
    (told!("answers at once", "立即响应"), knows(learned))
}

pub(super) fn request_waits() -> (Bilingual, Bilingual) {
    (
        told!("lets the request wait", "让请求等待"),
        told!("it is already trying to get a value chosen", "它已在争取选定一个值"),
    )
}
