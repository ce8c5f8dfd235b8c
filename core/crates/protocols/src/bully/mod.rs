//! The bully algorithm: a node that misses the leader asks all higher nodes whether they are alive,
//! and takes over if none answers.

mod check;
mod declare;
mod member;
mod picture;
mod situation;
#[cfg(test)]
mod tests;

use crate::common::explain::evidence::{PriorEvents, cause};
use crate::kit::*;
use declare::{Config, Event, Invariant, Message, Timer};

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

impl Protocol for Bully {
    type Process = Node;
    type Machine = NoMachine;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["bully-election", "bully-algorithm"]).related(&[
        "election",
        "elections",
        "leader-election",
    ]);

    hooks! {
        config = Config::new,
        request = |_, _| None,
        judgement = |view, check| view.checker().judgement(check, view.kernel()),
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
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
        cause(PriorEvents::new(violation, trace, names).latest(event, did), rule)
    }
}
