//! The words of a protocol that its [`Declaration`] does not list: its other names, and the units
//! of its counts.

use super::{Declaration, Parameter};

/// Everything that the parser needs to know about a protocol.
///
/// The kit's `Profile` converts to this. So does a bare `&Declaration`, which has aliases only under
/// the name of a built-in protocol, and whose units follow from its [descriptions](Parameter::about).
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Vocabulary<'a> {
    /// Its messages, parameters, checks and bugs.
    pub declaration: &'a Declaration,
    /// Its other names.
    pub names: Names,
    /// The unit of each parameter that is a count, if it has one.
    pub suffix_of: fn(&Parameter) -> Option<Suffix>,
}

impl<'a> Vocabulary<'a> {
    /// The vocabulary with these contents.
    pub const fn new(
        declaration: &'a Declaration,
        names: Names,
        suffix_of: fn(&Parameter) -> Option<Suffix>,
    ) -> Self {
        Vocabulary { declaration, names, suffix_of }
    }
}

/// A protocol's other names.
///
/// ```
/// # use happens_before_sim::declare::{Mode, Names};
/// const NAMES: Names = Names::aliases(&["2pc"])
///     .modes(&[Mode::new("commit", "variant", "three-phase", &["three-phase-commit", "3pc"])]);
///
/// assert!(NAMES.all().eq(["2pc", "three-phase-commit", "3pc"]));
/// ```
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Names {
    /// Names that a `protocol` line accepts in place of the protocol's own.
    pub aliases: &'static [&'static str],
    /// Names that also set a parameter.
    pub modes: &'static [Mode],
    /// Words that are no name of the protocol, but for which an error suggests it, such as `etcd`
    /// for Raft.
    pub related: &'static [&'static str],
}

impl Names {
    /// No other names.
    pub const NONE: Names = Names::aliases(&[]);

    /// These aliases.
    pub const fn aliases(aliases: &'static [&'static str]) -> Names {
        Names { aliases, modes: &[], related: &[] }
    }

    /// Adds the modes.
    pub const fn modes(self, modes: &'static [Mode]) -> Names {
        Names { modes, ..self }
    }

    /// Adds the related words.
    pub const fn related(self, related: &'static [&'static str]) -> Names {
        Names { related, ..self }
    }

    /// The aliases, and then the names of the modes.
    pub fn all(self) -> impl Iterator<Item = &'static str> {
        self.aliases.iter().chain(self.modes.iter().flat_map(|mode| mode.names)).copied()
    }

    /// The mode with this name.
    pub fn mode(self, name: &str) -> Option<Mode> {
        self.modes.iter().copied().find(|mode| mode.names.contains(&name))
    }
}

/// A protocol with one parameter set, where that combination has a well-known name. For example,
/// `3pc` is `commit` with `set variant three-phase`.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Mode {
    /// The protocol's canonical name.
    pub protocol: &'static str,
    /// The parameter that the mode sets.
    pub parameter: &'static str,
    /// The value that it gives that parameter.
    pub value: &'static str,
    /// The mode's names. `fmt` prints the first.
    pub names: &'static [&'static str],
}

impl Mode {
    /// The mode with these contents.
    pub const fn new(
        protocol: &'static str,
        parameter: &'static str,
        value: &'static str,
        names: &'static [&'static str],
    ) -> Mode {
        Mode { protocol, parameter, value, names }
    }
}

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
