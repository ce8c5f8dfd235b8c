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

/// A parameter of a protocol, which a scenario sets with `set NAME VALUE`.
#[derive(Clone, Copy, Debug)]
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
    ///
    /// Without a [vocabulary](super::Vocabulary) that declares units, a scenario may write a count
    /// with `%`, `/s` or `ppm` if this says "percent", "per second" or "parts per million".
    pub about: &'static str,
}

/// A [`Parameter`] with these fields.
pub const fn parameter(
    name: &'static str,
    unit: Unit,
    default: (u64, u64),
    range: (u64, u64),
    about: &'static str,
) -> Parameter {
    Parameter { name, unit, default, range, about }
}

/// A parameter whose value is one of the unit's words. The first word is the default.
pub const fn choice(name: &'static str, unit: Unit, about: &'static str) -> Parameter {
    let words = if let Unit::Choice(words) = unit { words.len() as u64 } else { 1 };
    parameter(name, unit, (0, 0), (0, words - 1), about)
}

/// A condition on a run's settings. Each pair names a choice parameter and the word that it must
/// have, so an empty list always holds.
pub type Given = &'static [(&'static str, &'static str)];
