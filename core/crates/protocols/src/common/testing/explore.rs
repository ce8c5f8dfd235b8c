//! Helpers for tests that run the model checker with a checker of their own.

use crate::kit::*;
use crate::testing::world;
use core::hash::Hash;
use core::marker::PhantomData;
use happens_before::explore::exhaust::{Bounds, Ends, Explorer, Outcome};
use happens_before::world::{CommandOf, ConfigOf, MessageOf};

/// The protocol `P` with the checker `C` in place of its own.
struct Checked<P, C>(PhantomData<(P, C)>);

impl<P: Explored, C: Checker<P::Process> + 'static> Protocol for Checked<P, C> {
    type Process = P::Process;
    type Machine = P::Machine;
    type Check = C;
    const DECLARATION: &'static Declaration = P::DECLARATION;

    fn config(setup: &Setup) -> ConfigOf<P> {
        P::config(setup)
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<CommandOf<P>> {
        P::request(call, fresh)
    }

    fn election_timer() -> Option<<P::Process as Process>::Timer> {
        P::election_timer()
    }
}

impl<P: Explored, C: Checker<P::Process> + Hash + 'static> Explored for Checked<P, C> {
    fn is_inert(message: &MessageOf<P>, ends: &Ends<Self>) -> bool {
        let Ends { from, to, sender, epochs_end, may_crash } = *ends;
        P::is_inert(message, &Ends { from, to, sender, epochs_end, may_crash })
    }
}

/// Bounds for one request, with the given numbers of timeouts and crashes.
pub(crate) fn bounds(timeouts: u8, crashes: u8) -> Bounds {
    Bounds { campaigns: timeouts, crashes, ..Bounds::default() }
}

/// Like [`bounds`], but a crash can also come between a write and its sync.
pub(crate) fn with_split_syncs(timeouts: u8, crashes: u8) -> Bounds {
    Bounds { split_sync: true, ..bounds(timeouts, crashes) }
}

/// Explores a scenario from the end of its first instant. Returns the statement of the first
/// violation, if there is one.
pub(crate) fn explore<P: Explored, C: Checker<P::Process> + Hash + 'static>(
    scenario: &str,
    bounds: Bounds,
) -> Option<String> {
    let mut world = world::<Checked<P, C>>(scenario);
    while world.next_time() == Some(0) && world.step() {}
    let begin = Explorer::of::<Checked<P, C>>().begin;
    let mut search = begin(&world, &bounds, None).expect("it can be explored");
    search.advance(u64::MAX);
    std::println!("{:?} in {scenario:?}", search.count());
    match search.outcome() {
        Outcome::Clean => None,
        Outcome::Violated(way) => Some(alloc::format!("{} {:#?}", way.statement, way.steps)),
        unfinished => panic!("{unfinished:?}"),
    }
}
