//! Makes the processes of a run from its settings.

use crate::about::{self, ABOUT};
use crate::checks;
use crate::config::Config;
use crate::deployment::Deployment;
use crate::execution::interpreter::module;
use crate::judge::Judge;
use crate::own_invariant::OwnInvariant;
use crate::processes::{client::Client, node::Node, service::Service};
use crate::protocol::Program;
use netsplit_common::any::AnyProtocol;
use netsplit_common::impossible::within;
use netsplit_common::shared::answers::EVERY_REQUEST;
use netsplit_common::{About, Bugs, Cast, Entry, Impossible, Words, words};
use netsplit_maelstrom::ServiceKind;
use netsplit_sim::Seat;
use std::rc::Rc;
use std::sync::Arc;

/// The protocol with its types erased.
pub static PROTOCOL: AnyProtocol = AnyProtocol::of::<Program>();

/// What is said when a scenario is opened whose program was not [added](crate::add_program).
pub const MISSING: Words = words(
    "this run needs the program {name}{digest}, which is not here. A link or a scenario file holds only its name and digest",
    "这次运行需要程序 {name}{digest}，但这里没有。链接和场景文件只包含它的名称和摘要",
);

impl Entry for Program {
    const ABOUT: &'static About = &ABOUT;
    const HAS_LEADERS: bool = false;
    type Config = Config;
    type Monitor = Judge;

    fn about(config: &Config) -> Result<&'static About, Impossible> {
        if config.program.is_empty() {
            let words =
                words("name the program's file: program = \"node.wasm\"", "请写明程序文件：program = \"node.wasm\"");
            return Err(Impossible::new("program", words));
        }
        let mut checked = checks::invariants(config.checks());
        if config.must_answer.is_some() {
            checked.push(&EVERY_REQUEST);
        }
        about::of(&config.test(1, 1)?, &checked, config)
    }

    fn processes(
        config: &Config,
        _: Bugs,
        cast: &Cast,
    ) -> Result<Vec<Rc<dyn netsplit_sim::Node<Program>>>, Impossible> {
        let count = |part: usize| cast.playing(part).len() as u16;
        let test = config.test(count(0), count(1))?;
        let mut services = Vec::new();
        for (number, part) in ABOUT.parts.iter().enumerate().skip(2) {
            within(part.name, count(number), 0..=1)?;
            services.extend(ServiceKind::named(part.name).filter(|_| count(number) == 1));
        }
        Self::about(config)?;
        let invariants = OwnInvariant::all(config, test.nodes)?;
        let module = config.digest.and_then(module).ok_or_else(|| {
            let digest = config.digest.map(|digest| format!(" (SHA-256 {:.12}…)", digest.to_string()));
            Impossible::new("program", MISSING).with("digest", digest.unwrap_or_default()).with("name", &config.program)
        })?;
        let (node, client) = (Seat::<Self, Node>::new, Seat::<Self, Client>::new);
        let service = Seat::<Self, Service>::new;
        let (limits, instruction_budget) = (config.limits()?, config.instruction_budget);
        let (checks, is_lab) = (config.checks(), config.lab);
        let deployment = Arc::new(Arc::new(Deployment {
            module,
            limits,
            launch: config.launch()?,
            has_power_cuts: config.power_cuts,
            must_answer: config.must_answer.as_ref().map(|it| it.times(&test)),
            test,
            services,
            checks,
            invariants,
            instruction_budget,
            is_lab,
        }));
        cast.seats(&ABOUT, &deployment, &[node, client, service, service, service, service])
    }
}
