//! The bully algorithm: a node that misses the leader asks all higher nodes whether they are alive,
//! and takes over if none answers.

mod check;
mod declare;
mod member;
#[cfg(test)]
mod tests;

use crate::common::election::picture::{look, role, with_counts};
use crate::common::explain::evidence::{Evidence, cause};
use crate::kit::*;
use declare::{Config, Event, Invariant, Kind, Message, Timer};

/// The track that holds each node's role.
const ROLE: &str = "role";

/// The protocol.
pub struct Bully;

nodes! {
    /// A member of the group. There are no clients.
    #[derive(Clone, Debug)]
    pub enum Node {
        Member(member::Member),
    }
    impl Process for Node {
        type Message = Message;
        type Record = ();
        type Request = UnitRequest;
        type Response = Done;
        type Timer = Timer;
        type Config = Config;
    }
}

fn role_of(view: &WorldView<Bully>, node: NodeId) -> Option<Chip> {
    let Node::Member(member) = view.process(node)?;
    Some(role(node, member.leader, member.state.row().name))
}

impl Protocol for Bully {
    type Process = Node;
    type Machine = NoMachine;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;

    fn config(setup: &Setup) -> Config {
        Config::new(setup)
    }

    fn request(_: &OperationCall, _fresh: u64) -> Option<UnitRequest> {
        None
    }

    fn adjust_random_run(draft: &mut Draft, latency_us: u64, _: &mut Rng) {
        crate::common::random::shorten(draft, latency_us, 400);
    }

    fn election_timer() -> Option<Timer> {
        Some(Timer::Silence)
    }

    /// A leader needs no quorum, which is the algorithm's weakness.
    fn can_commit(_: &Node, _: u16, _: &[(NodeId, &Node)]) -> bool {
        true
    }

    fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        let (event, did, rule) = match Invariant::at(violation.check) {
            Some(Invariant::OneLeader | Invariant::HighestWins) => (
                Event::Leader,
                "declared itself the leader",
                "Silence proves a crash only if every answer arrives within the timeout.",
            ),
            Some(Invariant::AllLearn) => (
                Event::Election,
                "began the last election",
                "Nodes must hold elections until the highest live node has announced itself.",
            ),
            Some(Invariant::OneElection) => (
                Event::Election,
                "began another election",
                "A node that is already in an election only needs to answer.",
            ),
            _ => return Cause::default(),
        };
        cause(Evidence::new(violation, trace, names).latest(event, did), rule)
    }

    fn judgement(view: &WorldView<Bully>, check: u8) -> Judgement {
        view.checker().judgement(check, view.kernel())
    }

    fn diagram(view: &WorldView<Bully>, past: &Past) -> Diagram {
        let look_of = |node| Some(look(node, role_of(view, node)?, u64::from(node.0) + 1));
        let lane = |node| Lane::of(view, node).spans(past.spans(ROLE, node));
        let diagram = Diagram::new(Arrangement::Ring)
            .link(view.servers(), view.servers())
            .looks(view.servers().filter_map(look_of))
            .panel(Lanes::new("Who leads", "as each node sees it").lanes(view.servers().map(lane)));
        let kinds = &Kind::TABLE[..Kind::Heartbeat.index().into()];
        with_counts(diagram, &view.checker().referee, kinds)
    }

    fn observe(view: &WorldView<Bully>, node: NodeId, _: &[TraceEvent], history: &mut History) {
        history.state(ROLE, node, role_of(view, node));
    }
}
