//! Safety rules that a scenario can switch off. A bug is a run without one of them.

use super::{Bug, Declared};
use core::marker::PhantomData;

/// The rules that are on in a run. `R` is an enum made by [`rules!`](crate::rules), and a field of
/// this type in [`config!`](crate::config) is filled in from the scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules<R>(u32, PhantomData<R>);

impl<R> Rules<R> {
    /// All rules except those in the mask `off`.
    pub const fn without(off: u32) -> Self {
        Rules(!off, PhantomData)
    }
}

impl<R: Declared<Row = Bug>> Rules<R> {
    /// Whether the protocol follows this rule.
    #[inline]
    pub fn is_on(self, rule: R) -> bool {
        self.0 & (1 << rule.position()) != 0
    }
}

/// A row of [`rules!`](crate::rules): the bug that a run without the rule has.
///
/// `name` follows `with bug` in a scenario, `repair` labels the button that switches the rule on
/// again, `about` says what goes wrong, and `source` cites a paper or a real incident.
pub const fn bug(
    name: &'static str,
    repair: &'static str,
    about: &'static str,
    source: &'static str,
) -> Bug {
    Bug { name, rule: 0, repair, about, source }
}

/// Gives each bug the bit of its position.
#[doc(hidden)]
pub const fn with_masks<const N: usize>(mut bugs: [Bug; N]) -> [Bug; N] {
    assert!(N <= 32, "a protocol can have at most 32 rules");
    let mut position = 0;
    while position < N {
        bugs[position].rule = 1 << position;
        position += 1;
    }
    bugs
}

/// Declares the safety rules that a scenario can switch off, with [`bug`](crate::kit::bug) rows.
///
/// Each variant names a rule, and its row describes the bug that a run without the rule has. A
/// scenario asks for that run with `protocol NAME with bug forget-vote`. Put `TABLE` in the
/// declaration's `bugs`. A protocol can have up to 32 rules.
///
/// ```
/// use happens_before::kit::*;
///
/// rules! {
///     enum Rule {
///         VoteOnDisk = bug("forget-vote", "Keep votes on disk", "A node votes twice.", "§5.2"),
///         CompareLogs = bug("any-log", "Compare logs", "A stale node is elected.", "§5.4.1"),
///     }
/// }
///
/// let rules = Rules::<Rule>::without(Rule::VoteOnDisk.row().rule);
/// assert!(!rules.is_on(Rule::VoteOnDisk));
/// assert!(rules.is_on(Rule::CompareLogs));
/// ```
#[macro_export]
macro_rules! rules {
    ($($item:tt)*) => {
        $crate::table!($crate::kit::Bug, [$crate::kit::with_masks], $($item)*);
    };
}
