//! What a check has judged when it has found no violation. Finding none is not enough to hold: the
//! check must also have had something to look at.

use super::Finding;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

/// The state of a check that has found no violation. Each text follows the check's name and a
/// colon, so it starts in lower case and has no full stop.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Judgement {
    /// It holds for what it has examined, such as "18 reads".
    Holds(String),
    /// The run may still go either way, such as "n1 and n2 still differ". The verdict is unknown.
    /// This fails a run only if its scenario expects the check to hold.
    TooEarly(String),
    /// A budget or a limit kept it from looking at everything. The verdict is unknown.
    Unknown(String),
    /// It does not apply to these settings, or nothing in the run has exercised it.
    NotJudged(String),
    /// The protocol does not say what the check has examined.
    #[default]
    Unreported,
}

impl Judgement {
    /// Holds for "18 reads", or is not judged if the count is 0.
    ///
    /// ```
    /// # use happens_before_sim::check::Judgement;
    ///
    /// assert_eq!(Judgement::of(1, "read", "reads"), Judgement::Holds("1 read".into()));
    /// assert_eq!(Judgement::of(0, "read", "reads"), Judgement::not_judged("no reads so far"));
    /// ```
    pub fn of(count: u64, singular: &str, plural: &str) -> Judgement {
        match count {
            0 => Judgement::NotJudged(format!("no {plural} so far")),
            1 => Judgement::Holds(format!("1 {singular}")),
            _ => Judgement::Holds(format!("{count} {plural}")),
        }
    }

    /// [`NotJudged`](Judgement::NotJudged) for this reason.
    pub fn not_judged(reason: &str) -> Judgement {
        Judgement::NotJudged(reason.into())
    }
}

/// What is left of the data that a check is about, after a fault has destroyed some. See
/// [`Protocol::examine_loss`](crate::world::Protocol::examine_loss).
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub enum Remains {
    /// The check does not look. If the fault was outside the fault model, it is not judged.
    #[default]
    NotExamined,
    /// The loss does not affect the check, or the data is as safe as before.
    Intact,
    /// The data may or may not recover, as in "entry 3 is on only 1 intact disk". It is too early to
    /// tell.
    InDoubt(String),
    /// The check is violated, and no continuation of the run could undo that.
    Lost(Finding),
}

impl Remains {
    /// Goes on to a further examination if this one has found the data intact.
    #[must_use]
    pub fn then(self, next: impl FnOnce() -> Remains) -> Remains {
        if matches!(self, Remains::Intact) { next() } else { self }
    }
}

/// For each check, how many cases it has examined. A checker keeps one of these.
///
/// All values of this type are equal and hash alike. The model checker compares checkers, and
/// would otherwise take states that differ only in their counts for different ones.
#[derive(Clone, Debug, Default)]
pub struct Examined(Vec<u64>);

impl Examined {
    /// Counts one case in which the check with this index could have failed.
    #[inline]
    pub fn note(&mut self, check: u8) {
        self.add(check, 1);
    }

    /// Counts several such cases.
    #[inline]
    pub fn add(&mut self, check: u8, cases: u64) {
        let index = usize::from(check);
        if self.0.len() <= index {
            self.0.resize(index + 1, 0);
        }
        self.0[index] += cases;
    }

    /// How many cases the check has examined.
    pub fn count(&self, check: u8) -> u64 {
        self.0.get(usize::from(check)).copied().unwrap_or(0)
    }

    /// [`Judgement::of`] that count.
    pub fn judgement(&self, check: u8, singular: &str, plural: &str) -> Judgement {
        Judgement::of(self.count(check), singular, plural)
    }
}

impl PartialEq for Examined {
    fn eq(&self, _: &Examined) -> bool {
        true
    }
}

impl Eq for Examined {}

impl Hash for Examined {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
