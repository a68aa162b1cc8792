//! The display data of servers and clients.

use super::client::Client;
use super::progress::Peer;
use super::server::{Role, Server};
use super::{Command, Entry, Index};
use netsplit_common::shared::kv::Op;
use netsplit_sim::{Bilingual, Cell, Face, Prominence, told};

/// How many entries of a log are shown: the last ones.
const SHOWN: u64 = 12;

pub(super) fn server(server: &Server) -> Face {
    let (role, prominence, ring) = match server.role {
        Role::Follower if server.is_outside() => ("non-voter", Prominence::Plain, "election"),
        Role::Follower => ("follower", Prominence::Plain, "election"),
        Role::Candidate { .. } | Role::PreCandidate { .. } => ("candidate", Prominence::Striving, "election"),
        Role::Leader { .. } => ("leader", Prominence::Leading, "heartbeat"),
    };
    let strip_start = server.log().last_index().saturating_sub(SHOWN).max(server.log().base_index());
    let cell = |(index, entry): (Index, &Entry)| Cell {
        tone: entry.term,
        solid: index <= server.commit_index,
        text: brief(entry),
    };
    Face {
        role,
        prominence,
        headline: Some(("term", server.current_term())),
        strip: (strip_start + 1..).zip(server.log().from(strip_start + 1, SHOWN as u32)).map(cell).collect(),
        strip_start,
        ring: Some(ring),
        ..Face::default()
    }
    .noting(note(server))
}

pub(super) fn client(client: &Client) -> Face {
    let waits = client
        .queue
        .front()
        .map(|(_, op)| told!("{op}: waiting for {}", "{op}：等待 {}", client.settings.name(client.leader)));
    Face { role: "client", prominence: Prominence::Outside, ring: Some("retry"), ..Face::default() }.noting(
        match (waits, client.queue.len()) {
            (Some(waits), 2..) => {
                Some(told!([waits], "{waits}, {} more to do", "{waits}，另有 {} 个", client.queue.len() - 1))
            }
            (waits, _) => waits,
        },
    )
}

/// What a server waits for or believes.
fn note(server: &Server) -> Option<Bilingual> {
    match &server.role {
        Role::Candidate { votes } => {
            Some(told!("votes {} of {}", "已得 {}/{} 票", votes.len(), server.configuration().all().count()))
        }
        Role::PreCandidate { votes } => Some(told!(
            "could win? {} of {} say yes",
            "能否当选？{}/{} 认为能",
            votes.len(),
            server.configuration().all().count()
        )),
        Role::Leader { peers } => match *server.transfer {
            Some(transfer) => Some(told!("hands over to {}", "移交给 {}", server.settings.name(transfer.to))),
            None => behind(server, peers),
        },
        Role::Follower => match (server.leader_id, server.disk().voted_for) {
            (Some(leader), _) => Some(told!("follows {}", "跟随 {}", server.settings.name(leader))),
            (None, Some(candidate)) => Some(told!("voted for {}", "已投票给 {}", server.settings.name(candidate))),
            (None, None) => None,
        },
    }
}

fn behind(server: &Server, peers: &[Peer]) -> Option<Bilingual> {
    let last = server.log().last_index();
    let late = peers.iter().filter(|peer| peer.match_index < last);
    let names: Vec<String> = late.map(|peer| server.settings.name(peer.server)).collect();
    match names.len() {
        0 => None,
        1..=3 => {
            let names = Bilingual::list(&names);
            Some(told!([names], "waiting for {names}", "等待 {names}"))
        }
        many => Some(told!("waiting for {many} servers", "等待 {many} 台服务器")),
    }
}

/// A few characters for an entry.
fn brief(entry: &Entry) -> String {
    let full = match (&entry.command, entry.command.op().map(|op| &**op)) {
        (_, Some(Op::Put { key, value })) => format!("{key}={value}"),
        (_, Some(Op::Get { key })) => format!("{key}?"),
        (_, Some(Op::Delete { key })) => format!("{key}✕"),
        (_, Some(Op::Cas { key, value, .. })) => format!("{key}≟{value}"),
        (_, Some(Op::Keys {})) => "keys?".to_owned(),
        (Command::Register, None) => "+".to_owned(),
        (Command::Configure(configuration), None) if configuration.is_joint() => "⚙⚙".to_owned(),
        (Command::Configure(_), None) => "⚙".to_owned(),
        (_, None) => "∅".to_owned(),
    };
    match full.char_indices().nth(7) {
        Some((end, _)) => format!("{}…", &full[..end]),
        None => full,
    }
}
