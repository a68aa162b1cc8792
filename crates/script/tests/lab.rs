//! Nodes that run a script, on a network without faults.

use netsplit_common::{Bugs, Cast, Entry};
use netsplit_script::script::{Config, Judge};
use netsplit_script::{Answer, Request, Script, design};
use netsplit_sim::{Intervention, NodeId, Played, Recording, Seed, Setup, Span, Topology, World};
use std::iter::{repeat, repeat_n};

pub struct Lab(pub Recording<Script, Judge>);

impl Lab {
    /// So many nodes that run a script.
    pub fn new(script: &str, nodes: u16) -> Lab {
        if let Err(mistakes) = design(script) {
            let said: Vec<_> = mistakes.iter().map(|one| format!("{:?} {one}", one.place(script))).collect();
            panic!("{said:#?}")
        }
        let config = Config { script: script.to_owned(), exam: String::new() };
        // Each kind has its usual number of nodes, and the last kind has those that are left.
        let kinds = Script::about(&config).expect("the script can run").parts;
        let usual = kinds.iter().enumerate().flat_map(|(part, kind)| repeat_n(part, kind.usual.into()));
        let cast = Cast { parts: usual.chain(repeat(kinds.len() - 1)).take(nodes.into()).collect() };
        let world = World::new(Setup {
            seed: Seed(1),
            nodes: Script::processes(&config, Bugs::NONE, &cast).expect("the script can run"),
            topology: Topology::default(),
            network: Default::default(),
            disk: (Span::ZERO, false),
            hashing: true,
        });
        Lab(Recording::new(world, Vec::new()))
    }
    pub fn play(&mut self, millis: u64) -> &mut Lab {
        let until = self.0.world().now() + Span::millis(millis);
        while self.0.advance(until, u32::MAX) == Played::Violated {}
        self
    }
    pub fn with(&mut self, what: Intervention<Request>) -> &mut Lab {
        self.0.intervene(what);
        self
    }
    /// Each violated invariant, with the words of its evidence.
    pub fn violated(&self) -> Vec<(&str, Vec<&str>)> {
        let all = self.0.violations().iter();
        all.map(|it| (it.invariant, it.evidence.iter().map(|piece| piece.text.as_str()).collect())).collect()
    }
    pub fn ask(&mut self, node: u16, request: &str) -> &mut Lab {
        let request: Request = serde_json::from_str(request).expect("a request");
        self.0.intervene(Intervention::Invoke(NodeId(node).into(), request));
        self
    }
    pub fn value(&self, node: u16, name: &str) -> String {
        let node = self.0.world().view(NodeId(node)).expect("it is up");
        assert_eq!(node.mistake().map(|mistake| &mistake.what.en), None);
        node.value(name).expect("there is such a variable").to_string()
    }
    /// What went wrong at the first node: the place in the script, and the words.
    pub fn mistake(&self, script: &str) -> Option<(String, String)> {
        let mistake = self.0.world().view(NodeId(0))?.mistake()?;
        let place = &script[mistake.span.start as usize..mistake.span.end as usize];
        Some((place.to_owned(), mistake.to_string()))
    }
    pub fn answers(&self) -> Vec<Answer> {
        let answers = self.0.history().operations().iter().filter_map(|operation| operation.answer.clone());
        answers.map(|(.., answer)| answer).collect()
    }
}

/// What a script computes: the value of `result` after its nodes have started.
pub fn result(steps: &str) -> String {
    let mut lab = Lab::new(&format!("memory result = none\non start {{\n{steps}\n}}"), 3);
    lab.play(1).value(0, "result")
}
