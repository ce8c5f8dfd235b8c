//! Names a test's runs: `18` is the plain run of seed 18, `18.3` its third varied run, and `18.w7`
//! the warm form of its seventh.

use happens_before::explore::vary::RunNumber;
use std::fmt;

/// The name of one run. It decides the run's scenario, in every release.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunName {
    pub number: RunNumber,
    /// Whether it is a varied run that begins calmly and has late copies of messages.
    pub is_warm: bool,
}

impl RunName {
    /// The run that a test plays by default for this number. The last three of every nine varied runs
    /// are warm: more would lose bugs that need many changes of leader.
    pub fn default_for(number: RunNumber) -> RunName {
        RunName { number, is_warm: number.variation.checked_sub(1).is_some_and(|it| it % 9 >= 6) }
    }

    pub fn parse(text: &str) -> Option<RunName> {
        let number: RunNumber = text.replacen(".w", ".", 1).parse().ok()?;
        let is_warm = text.contains(".w");
        (!is_warm || number.variation > 0).then_some(RunName { number, is_warm })
    }
}

impl fmt::Display for RunName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.is_warm {
            true => write!(f, "{}.w{}", self.number.seed, self.number.variation),
            false => self.number.fmt(f),
        }
    }
}
