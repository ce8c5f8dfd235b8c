//! Everything that tools know about a protocol, in one value.

use super::{HangingDisk, Members, Prerequisite, Processes, Protocol, RandomRuns, Setup};
use crate::declare::Declaration;
use crate::language::Draft;
use crate::rng::Rng;
use alloc::boxed::Box;

/// A [`Protocol`] with its types erased, so that different protocols fit in one list. `Run::among`
/// takes such a list and picks the protocol that a scenario names.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Registered {
    /// The protocol's declaration, with its [other names](Protocol::NAMES).
    pub declaration: &'static Declaration,
    /// Creates the protocol's nodes for one run. None of them has booted yet.
    #[doc(hidden)]
    pub members: fn(&Setup) -> Box<dyn Members>,
    /// See [`Protocol::RANDOM_RUNS`].
    #[doc(hidden)]
    pub random_runs: Option<&'static RandomRuns>,
    /// See [`Protocol::HANGING_DISK`].
    #[doc(hidden)]
    pub hanging_disk: Option<HangingDisk>,
    /// See [`Protocol::PREREQUISITES`].
    #[doc(hidden)]
    pub prerequisites: &'static [Prerequisite],
    /// See [`Protocol::adjust_random_run`].
    #[doc(hidden)]
    pub adjust: fn(&mut Draft, u64, &mut Rng),
    /// See [`Protocol::adjust_live_run`].
    #[doc(hidden)]
    pub adjust_live: fn(&mut Draft, u64, u64),
}

impl Registered {
    /// The entry for the protocol `P`.
    pub const fn of<P: Protocol<Process: Clone>>() -> Registered {
        Registered::with_members::<P>(|setup| Box::new(Processes::<P>::new(setup)))
    }

    /// The entry for `P`, whose nodes this function creates.
    #[doc(hidden)]
    pub const fn with_members<P: Protocol>(members: fn(&Setup) -> Box<dyn Members>) -> Registered {
        Registered {
            declaration: Registered::declaration_of::<P>(),
            members,
            random_runs: P::RANDOM_RUNS,
            hanging_disk: P::HANGING_DISK,
            prerequisites: P::PREREQUISITES,
            adjust: P::adjust_random_run,
            adjust_live: P::adjust_live_run,
        }
    }

    /// The [`declaration`](Self::declaration) alone. It refers to none of the protocol's code, so a
    /// program that only parses scenarios stays small.
    #[doc(hidden)]
    pub const fn declaration_of<P: Protocol>() -> &'static Declaration {
        const { &Declaration { names: P::NAMES, ..*P::DECLARATION } }
    }
}
