//! The parameters that a scenario can set.

/// The type of a parameter's value, which decides how a scenario writes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum Unit {
    /// A duration of virtual time, such as `75ms`.
    Duration,
    /// A range of durations, such as `150ms..300ms`. A single duration is a range with equal ends.
    DurationRange,
    /// A plain number.
    Count,
    /// One of these words. The value is the word's index.
    Choice(&'static [&'static str]),
}

/// The unit of a feature that is `off` or `on`.
pub const OFF_ON: Unit = Unit::Choice(&["off", "on"]);

/// The unit that a scenario may write after a plain number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Suffix {
    /// `50%`
    Percent,
    /// `100/s`
    PerSecond,
    /// `500ppm`
    PartsPerMillion,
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

/// A parameter of a protocol, which a scenario sets with `set NAME VALUE`.
///
/// Make one with the kit's `duration`, `duration_range`, `count`, `switch` or `choice`. The random
/// runs of a built-in protocol always vary its switches and choices.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Parameter {
    /// Its name in scenarios, in kebab case.
    pub name: &'static str,
    /// How its value is written.
    pub unit: Unit,
    /// The default as `(lowest, highest)`, which are equal for a single value. Durations are in
    /// microseconds.
    pub default: (u64, u64),
    /// The smallest and the largest value allowed. Durations are in microseconds.
    pub range: (u64, u64),
    /// A description in one sentence.
    pub about: &'static str,
    /// The unit that scenarios may write after it, if it is a count.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub suffix: Option<Suffix>,
    /// Whether scenarios can change it during a run.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub is_live: bool,
    /// How random runs set it, if it is a duration.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub scale: Scale,
    /// How random runs choose it, if it is a count. Without this it keeps its default.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub sample: Option<Sample>,
}

impl Parameter {
    /// Random runs set this duration in this way.
    pub const fn scaled(self, scale: Scale) -> Parameter {
        Parameter { scale, ..self }
    }

    /// Lets scenarios change it during a run. Declare `orders: live_commands!(Config)`, and
    /// implement `Actor::reconfigure`.
    pub const fn live(self) -> Parameter {
        Parameter { is_live: true, ..self }
    }

    /// This count is a percentage, so a scenario may write `50%`.
    pub const fn percent(self) -> Parameter {
        Parameter { suffix: Some(Suffix::Percent), ..self }
    }

    /// This count is a rate, so a scenario may write `100/s`.
    pub const fn per_second(self) -> Parameter {
        Parameter { suffix: Some(Suffix::PerSecond), ..self }
    }

    /// This count is in parts per million, so a scenario may write `500ppm`.
    pub const fn parts_per_million(self) -> Parameter {
        Parameter { suffix: Some(Suffix::PartsPerMillion), ..self }
    }

    /// Random runs pick this count from these values.
    pub const fn sampled_from(self, values: &'static [u64]) -> Parameter {
        self.sampled_after(0, values)
    }

    /// Like [`sampled_from`](Parameter::sampled_from), but skips some random numbers first, so that
    /// existing seeds keep their runs.
    pub const fn sampled_after(self, skip: u8, values: &'static [u64]) -> Parameter {
        Parameter { sample: Some(Sample { values, skip }), ..self }
    }

    /// Replaces the description.
    pub const fn about(mut self, about: &'static str) -> Parameter {
        self.about = about;
        self
    }

    /// Replaces the largest value allowed.
    pub const fn at_most(mut self, max: u64) -> Parameter {
        self.range.1 = max;
        self
    }
}

/// A [`Parameter`] with these fields.
pub const fn parameter(
    name: &'static str,
    unit: Unit,
    default: (u64, u64),
    range: (u64, u64),
    about: &'static str,
) -> Parameter {
    Parameter {
        name,
        unit,
        default,
        range,
        about,
        suffix: None,
        is_live: false,
        scale: Scale::Fixed,
        sample: None,
    }
}

/// A parameter whose value is one of the unit's words. The first word is the default.
pub const fn choice(name: &'static str, unit: Unit, about: &'static str) -> Parameter {
    let words = if let Unit::Choice(words) = unit { words.len() as u64 } else { 1 };
    parameter(name, unit, (0, 0), (0, words - 1), about)
}

/// A condition on a run's settings. Each pair names a choice parameter and the word that it must
/// have, so an empty list always holds.
pub type Given = &'static [(&'static str, &'static str)];
