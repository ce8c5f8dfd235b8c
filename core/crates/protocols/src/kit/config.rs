//! Parameters, declared as the fields of the struct that holds their values.

use super::{AdminCommand, Declared, NodeId, Parameter, RetryPolicy, Rules, Setup};
use crate::declare::{OFF_ON, Scale, Unit, parameter};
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
) -> Parameter {
    let default = (default_us, default_us);
    parameter(name, Unit::Duration, default, ends(allowed_us), about).scaled(scale)
}

/// A parameter that is a range of durations, for a field of type `(u64, u64)` in microseconds.
pub const fn duration_range(
    name: &'static str,
    default_us: RangeInclusive<u64>,
    allowed_us: RangeInclusive<u64>,
    scale: Scale,
    about: &'static str,
) -> Parameter {
    parameter(name, Unit::DurationRange, ends(default_us), ends(allowed_us), about).scaled(scale)
}

/// A parameter that is a number, for a field of any unsigned type that holds the allowed values.
pub const fn count(
    name: &'static str,
    default: u64,
    allowed: RangeInclusive<u64>,
    about: &'static str,
) -> Parameter {
    parameter(name, Unit::Count, (default, default), ends(allowed), about)
}

/// A parameter that is `off` or `on`, for a field of type `bool`. The default is `off`.
pub const fn switch(name: &'static str, about: &'static str) -> Parameter {
    crate::declare::choice(name, OFF_ON, about)
}

/// One of several words, for an enum made by [`choices!`](crate::choices): pass its `TABLE`. The
/// first word is the default. With two words it also fits a `bool`, which the second makes true.
pub const fn choice(
    name: &'static str,
    words: &'static [&'static str],
    about: &'static str,
) -> Parameter {
    crate::declare::choice(name, Unit::Choice(words), about)
}

/// The parameter `client-timeout`, the first of the two that set a [`RetryPolicy`] field.
pub const fn client_timeout(default_us: u64) -> Parameter {
    let about = "How long a client waits for a reply before it retries.";
    duration("client-timeout", default_us, ms(1)..=secs(60), Scale::ClientTimeouts(1), about)
}

/// The parameter `client-tries`, the second of the two that set a [`RetryPolicy`] field.
pub const fn client_tries(default: u64) -> Parameter {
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
    /// The configuration of a run.
    fn new(setup: &Setup) -> Self;
}

/// How many of the parameters are live.
#[doc(hidden)]
pub const fn count_live(params: &[Parameter]) -> usize {
    let [first, others @ ..] = params else { return 0 };
    first.is_live as usize + count_live(others)
}

/// The commands, followed by an entry for each live parameter.
#[doc(hidden)]
pub const fn with_live<const N: usize>(
    commands: &[AdminCommand],
    params: &[Parameter],
) -> [AdminCommand; N] {
    let mut table = [AdminCommand::setting(&switch("", "")); N];
    table.split_at_mut(commands.len()).0.copy_from_slice(commands);
    let (mut filled, mut position) = (commands.len(), 0);
    while position < params.len() {
        if params[position].is_live {
            table[filled] = AdminCommand::setting(&params[position]);
            filled += 1;
        }
        position += 1;
    }
    table
}

/// Builds the `orders` of a declaration whose configuration has [live](crate::kit::Parameter::live)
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
        const PARAMS: &[$crate::kit::Parameter] = <$config>::TABLE;
        const COMMANDS: &[$crate::kit::AdminCommand] = $commands;
        &$crate::kit::with_live::<{ COMMANDS.len() + $crate::kit::count_live(PARAMS) }>(
            COMMANDS, PARAMS,
        )
    }};
}

/// Declares a protocol's configuration: a struct whose fields a scenario can `set`.
///
/// Each field is followed by `=` and the [`Parameter`](crate::kit::Parameter) that sets it, or by several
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
                $(assert!(
                    <[&str]>::len(&[$($(stringify!($param)),+)?])
                        == <$type as $crate::kit::Setting>::PARAMETERS,
                    concat!("wrong number of parameters for the field ", stringify!($field)),
                );)*
                &[$($($($param,)+)?)*]
            };
        }

        impl $crate::kit::Settings for $name {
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
