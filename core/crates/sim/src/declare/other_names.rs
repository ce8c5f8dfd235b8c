//! The names that a `protocol` line accepts besides a protocol's own.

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
