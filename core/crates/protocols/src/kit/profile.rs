//! Everything that tools know about a protocol, in one value.

use super::{Param, Settings};
use crate::declare::{Declaration, Parameter, Suffix, Vocabulary};
use crate::language::Draft;
use crate::rng::Rng;
use crate::world::{ConfigOf, HangingDisk, Prerequisite, Protocol, RandomRuns, Registered};

/// A protocol with its other names, its units and its hints for random runs. `Run::among` and the
/// parser take a list of these.
///
/// ```
/// use happens_before::kit::Profile;
/// use happens_before::protocols::echo::Echo;
/// use happens_before::run::Run;
///
/// const KNOWN: &[Profile] = &[Profile::of::<Echo>()];
///
/// assert!(Run::among("protocol echo", KNOWN).is_ok());
/// ```
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Profile {
    /// The protocol.
    pub declaration: &'static Declaration,
    /// How to create its nodes.
    pub registered: Registered,
    /// The words that its scenarios can use.
    pub vocabulary: Vocabulary<'static>,
    /// Its hints, if it has any.
    pub random_runs: Option<&'static RandomRuns>,
    /// See [`Protocol::HANGING_DISK`].
    pub hanging_disk: Option<HangingDisk>,
    /// See [`Protocol::PREREQUISITES`].
    pub prerequisites: &'static [Prerequisite],
    /// Its parameters, each with the way that random runs vary it.
    pub params: &'static [Param],
    /// See [`Protocol::adjust_random_run`].
    pub adjust: fn(&mut Draft, u64, &mut Rng),
    /// See [`Protocol::adjust_live_run`].
    pub adjust_live: fn(&mut Draft, u64, u64),
}

impl Profile {
    /// The profile of a protocol whose configuration is made with [`config!`](crate::config).
    pub const fn of<P: Protocol<Process: Clone>>() -> Profile
    where
        ConfigOf<P>: Settings,
    {
        Profile {
            random_runs: P::RANDOM_RUNS,
            hanging_disk: P::HANGING_DISK,
            prerequisites: P::PREREQUISITES,
            params: <ConfigOf<P>>::PARAMS,
            adjust: P::adjust_random_run,
            adjust_live: P::adjust_live_run,
            ..Profile::new(Registered::of::<P>(), vocabulary::<P>())
        }
    }

    /// A profile without hints for random runs.
    pub const fn new(registered: Registered, vocabulary: Vocabulary<'static>) -> Profile {
        Profile {
            declaration: registered.declaration,
            registered,
            vocabulary,
            random_runs: None,
            hanging_disk: None,
            prerequisites: &[],
            params: &[],
            adjust: |_, _, _| {},
            adjust_live: |_, _, _| {},
        }
    }
}

/// A protocol's vocabulary. Unlike its profile, that refers to none of its code.
pub(crate) const fn vocabulary<P: Protocol>() -> Vocabulary<'static>
where
    ConfigOf<P>: Settings,
{
    Vocabulary::new(P::DECLARATION, P::NAMES, |it| suffix_among(<ConfigOf<P>>::PARAMS, it))
}

fn suffix_among(params: &[Param], parameter: &Parameter) -> Option<Suffix> {
    params.iter().find(|it| it.declared.name == parameter.name)?.suffix
}

impl From<Registered> for Profile {
    fn from(registered: Registered) -> Profile {
        Profile::new(registered, registered.declaration.into())
    }
}

impl From<Profile> for Vocabulary<'_> {
    fn from(profile: Profile) -> Self {
        profile.vocabulary
    }
}
