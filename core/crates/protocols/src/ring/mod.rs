//! Chang and Roberts's election: IDs travel one way around a ring, and each node passes on only
//! those that are larger than its own. The node whose ID comes back has won.

mod check;
mod declare;
mod member;
mod picture;
mod situation;
#[cfg(test)]
mod tests;

use crate::common::explain::evidence::{PriorEvents, cause};
use crate::kit::*;
use alloc::format;
use declare::{Config, Event, Invariant, Message, Timer};

/// The protocol.
pub struct RingElection;

nodes! {
    /// A member of the ring. There are no clients.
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

impl Protocol for RingElection {
    type Process = Node;
    type Machine = NoMachine;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["ring-election", "chang-roberts"]).related(&[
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

    /// Random nodes start elections of their own accord.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        const LATENCIES: u64 = 600;
        for _ in 0..rng.between(0, 6) {
            draft
                .put(format!("at {}us timeout random", rng.between(1, LATENCIES * latency_us / 2)));
        }
        crate::common::random::shorten(draft, latency_us, LATENCIES);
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
                "A node may only win once its own, unique ID has passed every live node.",
            ),
            Some(Invariant::AllLearn | Invariant::OneLap) => (
                Event::Skip,
                "skipped a silent node",
                "Only a candidate removes its own ID, so a skipped candidate's ID must expire.",
            ),
            Some(Invariant::SmallerStops) => (
                Event::Forward,
                "forwarded an ID",
                "An ID that meets a larger one cannot win, so it need not travel further.",
            ),
            _ => return Cause::default(),
        };
        cause(PriorEvents::new(violation, trace, names).latest(event, did), rule)
    }
}
