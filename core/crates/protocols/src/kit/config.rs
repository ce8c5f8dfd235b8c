//! Parameters, declared as the fields of the struct that holds their values.

use super::{AdminCommand, Declared, NodeId, Parameter, RetryPolicy, Rules, Setup};
use crate::declare::{OFF_ON, Suffix, Unit, parameter};
use alloc::vec::Vec;
use core::ops::RangeInclusive;

/// Milliseconds as microseconds.
pub const fn ms(milliseconds: u64) -> u64 {
    milliseconds * 1_000
}

/// Seconds as microseconds.
pub const fn secs(seconds: u64) -> u64 {
    seconds * 1_000_000
}

/// How random runs set a duration. Each run draws its own network latency, so a timeout has to
/// scale with it. Only built-in protocols are varied in this way; in your own crate, use `Fixed`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Scale {
    /// It keeps its default.
    Fixed,
    /// From zero to the shortest latency.
    UpToMinLatency,
    /// The shortest latency.
    MinLatency,
    /// A multiple of the longest latency.
    MaxLatencies(u64),
    /// A little more than the longest round trip.
    RoundTrip,
    /// The interval between heartbeats.
    Heartbeat,
    /// The shortest timeout that never suspects a live node.
    MinTimeout,
    /// From that timeout to at most twice as much.
    TimeoutRange,
    /// A multiple of the upper end of that range.
    MaxTimeouts(u64),
    /// A multiple of the time that a client waits for a reply.
    ClientTimeouts(u64),
}

/// How random runs choose a count.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Sample {
    /// The values to pick from.
    pub values: &'static [u64],
    /// How many random numbers to skip before picking.
    pub skip: u8,
}

/// A parameter in [`config!`](crate::config): its declaration, and how random runs vary it.
///
/// Make one with [`duration`], [`duration_range`], [`count`], [`switch`] or [`choice`]. The random
/// runs of a built-in protocol always vary its switches and choices.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Param {
    /// What scenarios, the page and the docs see.
    pub declared: Parameter,
    /// How random runs set it, if it is a duration.
    pub scale: Scale,
    /// How random runs choose it, if it is a count. Without this it keeps its default.
    pub sample: Option<Sample>,
    /// Whether scenarios can change it during a run.
    pub is_live: bool,
    /// The unit that scenarios may write after it, if it is a count. It counts where the protocol is
    /// listed by its [`Profile`](super::Profile).
    pub suffix: Option<Suffix>,
}

impl Param {
    const fn new(declared: Parameter, scale: Scale) -> Param {
        Param { declared, scale, sample: None, is_live: false, suffix: None }
    }

    /// Lets scenarios change it during a run. Declare `orders: live_commands!(Config)`, and
    /// implement [`Actor::reconfigure`](super::Actor::reconfigure).
    pub const fn live(self) -> Param {
        Param { is_live: true, ..self }
    }

    /// This count is a percentage, so a scenario may write `50%`.
    pub const fn percent(self) -> Param {
        Param { suffix: Some(Suffix::Percent), ..self }
    }

    /// This count is a rate, so a scenario may write `100/s`.
    pub const fn per_second(self) -> Param {
        Param { suffix: Some(Suffix::PerSecond), ..self }
    }

    /// This count is in parts per million, so a scenario may write `500ppm`.
    pub const fn parts_per_million(self) -> Param {
        Param { suffix: Some(Suffix::PartsPerMillion), ..self }
    }

    /// Random runs pick this count from these values.
    pub const fn sampled_from(self, values: &'static [u64]) -> Param {
        self.sampled_after(0, values)
    }

    /// Like [`sampled_from`](Param::sampled_from), but skips some random numbers first, so that
    /// existing seeds keep their runs.
    pub const fn sampled_after(self, skip: u8, values: &'static [u64]) -> Param {
        Param { sample: Some(Sample { values, skip }), ..self }
    }

    /// Replaces the description.
    pub const fn about(mut self, about: &'static str) -> Param {
        self.declared.about = about;
        self
    }

    /// Replaces the largest value allowed.
    pub const fn at_most(mut self, max: u64) -> Param {
        self.declared.range.1 = max;
        self
    }
}

const fn ends(range: RangeInclusive<u64>) -> (u64, u64) {
    (*range.start(), *range.end())
}

/// A parameter that is a duration, for a field of type `u64` in microseconds.
pub const fn duration(
    name: &'static str,
    default_us: u64,
    allowed_us: RangeInclusive<u64>,
    scale: Scale,
    about: &'static str,
) -> Param {
    let default = (default_us, default_us);
    Param::new(parameter(name, Unit::Duration, default, ends(allowed_us), about), scale)
}

/// A parameter that is a range of durations, for a field of type `(u64, u64)` in microseconds.
pub const fn duration_range(
    name: &'static str,
    default_us: RangeInclusive<u64>,
    allowed_us: RangeInclusive<u64>,
    scale: Scale,
    about: &'static str,
) -> Param {
    let declared = parameter(name, Unit::DurationRange, ends(default_us), ends(allowed_us), about);
    Param::new(declared, scale)
}

/// A parameter that is a number, for a field of any unsigned type that holds the allowed values.
pub const fn count(
    name: &'static str,
    default: u64,
    allowed: RangeInclusive<u64>,
    about: &'static str,
) -> Param {
    Param::new(parameter(name, Unit::Count, (default, default), ends(allowed), about), Scale::Fixed)
}

/// A parameter that is `off` or `on`, for a field of type `bool`. The default is `off`.
pub const fn switch(name: &'static str, about: &'static str) -> Param {
    Param::new(crate::declare::choice(name, OFF_ON, about), Scale::Fixed)
}

/// One of several words, for an enum made by [`choices!`](crate::choices): pass its `TABLE`. The
/// first word is the default. With two words it also fits a `bool`, which the second makes true.
pub const fn choice(
    name: &'static str,
    words: &'static [&'static str],
    about: &'static str,
) -> Param {
    Param::new(crate::declare::choice(name, Unit::Choice(words), about), Scale::Fixed)
}

/// The parameter `client-timeout`, the first of the two that set a [`RetryPolicy`] field.
pub const fn client_timeout(default_us: u64) -> Param {
    let about = "How long a client waits for a reply before it retries.";
    duration("client-timeout", default_us, ms(1)..=secs(60), Scale::ClientTimeouts(1), about)
}

/// The parameter `client-tries`, the second of the two that set a [`RetryPolicy`] field.
pub const fn client_tries(default: u64) -> Param {
    count(
        "client-tries",
        default,
        1..=1_000,
        "How many attempts a client makes before it gives up.",
    )
}

/// For each client, the server that the scenario tells it to contact first.
pub type FirstServers = Vec<Option<NodeId>>;

/// A type that a field of [`config!`](crate::config) can have.
pub trait Setting {
    /// How many parameters it is made of.
    const PARAMETERS: usize = 1;
    /// Builds it from those parameters' values, which have the form of [`Setup::parameters`].
    fn read(values: &[(u64, u64)], setup: &Setup) -> Self;
}

macro_rules! integer_settings {
    ($($integer:ty),*) => {$(
        impl Setting for $integer {
            fn read(values: &[(u64, u64)], _: &Setup) -> Self {
                Self::try_from(values[0].0).unwrap_or(Self::MAX)
            }
        }
    )*};
}
integer_settings!(u8, u16, u32, u64, usize);

impl Setting for bool {
    fn read(values: &[(u64, u64)], _: &Setup) -> Self {
        values[0].0 == 1
    }
}

impl Setting for (u64, u64) {
    fn read(values: &[(u64, u64)], _: &Setup) -> Self {
        values[0]
    }
}

impl Setting for RetryPolicy {
    const PARAMETERS: usize = 2;
    fn read(values: &[(u64, u64)], setup: &Setup) -> Self {
        let retry_us = values[0].0;
        RetryPolicy { retry_us, pause_us: retry_us / 4, tries: u32::read(&values[1..], setup) }
    }
}

impl<R: Declared> Setting for Rules<R> {
    const PARAMETERS: usize = 0;
    fn read(_: &[(u64, u64)], setup: &Setup) -> Self {
        Rules::without(setup.rules_off)
    }
}

impl Setting for FirstServers {
    const PARAMETERS: usize = 0;
    fn read(_: &[(u64, u64)], setup: &Setup) -> Self {
        setup.first_servers.clone()
    }
}

/// A protocol's configuration. [`config!`](crate::config) implements this.
pub trait Settings {
    /// Its parameters, in the order of the declaration.
    const PARAMS: &'static [Param];
    /// The configuration of a run.
    fn new(setup: &Setup) -> Self;
}

/// The declarations of the first `N` parameters.
#[doc(hidden)]
pub const fn declarations<const N: usize>(params: &[Param]) -> [Parameter; N] {
    let mut table = [switch("", "").declared; N];
    let mut position = 0;
    while position < N {
        table[position] = params[position].declared;
        position += 1;
    }
    table
}

/// How many of the parameters are live.
#[doc(hidden)]
pub const fn count_live(params: &[Param]) -> usize {
    let [first, others @ ..] = params else { return 0 };
    first.is_live as usize + count_live(others)
}

/// The commands, followed by an entry for each live parameter.
#[doc(hidden)]
pub const fn with_live<const N: usize>(
    commands: &[AdminCommand],
    params: &[Param],
) -> [AdminCommand; N] {
    let mut table = [AdminCommand::setting(&switch("", "").declared); N];
    table.split_at_mut(commands.len()).0.copy_from_slice(commands);
    let (mut filled, mut position) = (commands.len(), 0);
    while position < params.len() {
        if params[position].is_live {
            table[filled] = AdminCommand::setting(&params[position].declared);
            filled += 1;
        }
        position += 1;
    }
    table
}

/// Builds the `orders` of a declaration whose configuration has [live](crate::kit::Param::live)
/// parameters, which a scenario can change during a run.
///
/// If the protocol also has operator [`commands!`](crate::commands), pass their `TABLE` as a second
/// argument.
///
/// ```
/// use happens_before::kit::*;
///
/// config! {
///     struct Config {
///         batch: u32 = count("batch", 10, 1..=100, "The size of a batch.").live(),
///     }
/// }
///
/// const QUEUE: Declaration = Declaration {
///     parameters: Config::TABLE,
///     orders: live_commands!(Config),
///     ..Declaration::minimal("queue", &[])
/// };
///
/// assert!(QUEUE.is_live("batch")); // allows `at 5s set batch 50`
/// ```
#[macro_export]
macro_rules! live_commands {
    ($config:ty) => {
        $crate::live_commands!($config, &[])
    };
    ($config:ty, $commands:expr) => {{
        const PARAMS: &[$crate::kit::Param] = <$config as $crate::kit::Settings>::PARAMS;
        const COMMANDS: &[$crate::kit::AdminCommand] = $commands;
        &$crate::kit::with_live::<{ COMMANDS.len() + $crate::kit::count_live(PARAMS) }>(
            COMMANDS, PARAMS,
        )
    }};
}

/// Declares a protocol's configuration: a struct whose fields a scenario can `set`.
///
/// Each field is followed by `=` and the [`Param`](crate::kit::Param) that sets it, or by several
/// separated by `;`. Fields of type [`Rules`](crate::kit::Rules) and
/// [`FirstServers`](crate::kit::FirstServers) need none. Put `TABLE` in the declaration's
/// `parameters`, and return `Config::new(setup)` from
/// [`Protocol::config`](crate::kit::Protocol::config).
///
/// ```
/// use happens_before::kit::*;
///
/// config! {
///     struct Config {
///         heartbeat_us: u64 = duration("heartbeat", ms(50), ms(1)..=secs(10), Scale::Fixed,
///             "The time between heartbeats."),
///         has_pre_vote: bool = switch("pre-vote", "Whether candidates poll before an election."),
///         retry: RetryPolicy = client_timeout(ms(150)); client_tries(20),
///         first_servers: FirstServers,
///     }
/// }
///
/// // The simulator builds this from the scenario. Here, every parameter has its default.
/// let setup = Setup {
///     servers: 3,
///     services: 0,
///     clients: 0,
///     parameters: Config::TABLE.iter().map(|parameter| parameter.default).collect(),
///     rules_off: 0,
///     first_servers: Vec::new(),
/// };
/// let config = Config::new(&setup);
/// assert_eq!((config.heartbeat_us, config.has_pre_vote, config.retry.tries), (50_000, false, 20));
/// ```
#[macro_export]
macro_rules! config {
    (
        $(#[$meta:meta])* $vis:vis struct $name:ident {
            $(
                $(#[$field_meta:meta])*
                $field_vis:vis $field:ident: $type:ty $(= $($param:expr);+)?
            ),* $(,)?
        }
    ) => {
        $(#[$meta])*
        #[allow(missing_docs, reason = "the parameter describes the field")]
        $vis struct $name {
            $($(#[$field_meta])* $field_vis $field: $type),*
        }

        impl $name {
            /// The parameters for the protocol's declaration.
            pub const TABLE: &'static [$crate::kit::Parameter] = {
                const PARAMS: &[$crate::kit::Param] = <$name as $crate::kit::Settings>::PARAMS;
                $(assert!(
                    <[&str]>::len(&[$($(stringify!($param)),+)?])
                        == <$type as $crate::kit::Setting>::PARAMETERS,
                    concat!("wrong number of parameters for the field ", stringify!($field)),
                );)*
                &$crate::kit::declarations::<{ PARAMS.len() }>(PARAMS)
            };
        }

        impl $crate::kit::Settings for $name {
            const PARAMS: &'static [$crate::kit::Param] = &[$($($($param,)+)?)*];

            #[allow(unused, reason = "a configuration may have no parameters")]
            fn new(setup: &$crate::kit::Setup) -> Self {
                let mut rest = &setup.parameters[..];
                $(
                    let values;
                    (values, rest) = rest.split_at(<$type as $crate::kit::Setting>::PARAMETERS);
                    let $field = <$type as $crate::kit::Setting>::read(values, setup);
                )*
                Self { $($field),* }
            }
        }
    };
}

/// Declares the values of a [`choice`](crate::kit::choice) parameter. Each row is the value's word
/// in a scenario, and the first is the default.
///
/// ```
/// use happens_before::kit::*;
///
/// choices! {
///     enum Reads {
///         Log = "log",
///         Lease = "lease",
///     }
/// }
///
/// config! {
///     struct Config {
///         // A scenario says `set reads lease`.
///         reads: Reads = choice("reads", Reads::TABLE, "How the leader serves reads."),
///     }
/// }
///
/// assert_eq!(Reads::TABLE, ["log", "lease"]);
/// ```
#[macro_export]
macro_rules! choices {
    ($(#[$meta:meta])* $vis:vis enum $name:ident $variants:tt) => {
        $crate::table!(&'static str, [], $(#[$meta])* $vis enum $name $variants);

        impl $crate::kit::Setting for $name {
            fn read(values: &[(u64, u64)], _: &$crate::kit::Setup) -> Self {
                Self::ALL[(values[0].0 as usize).min(Self::ALL.len() - 1)]
            }
        }
    };
}
