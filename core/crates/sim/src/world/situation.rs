//! How things stand in a run, in its protocol's own terms.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// How things stand at one instant. See [`Protocol::situation`](super::Protocol::situation).
///
/// Each text is a clause in the present tense, without a capital or a full stop. It calls nodes by
/// their names in scenarios, and the narration puts in the names that the picture uses.
///
/// ```
/// # use happens_before_sim::world::Situation;
///
/// let situation = Situation::new("2 orders are complete")
///     .stuck("no order can finish", Some("n1 is down".into()));
/// assert_eq!(situation.summary, "no order can finish, because n1 is down");
/// assert_eq!(situation.details, ["2 orders are complete"]);
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Situation {
    /// The most important fact, which becomes a caption's first line.
    pub summary: String,
    /// Further facts, for its second line.
    pub details: Vec<String>,
    /// Whether the summary says what cannot happen until a fault is repaired.
    pub is_stuck: bool,
}

impl Situation {
    /// A situation with this summary.
    pub fn new(summary: impl Into<String>) -> Situation {
        Situation { summary: summary.into(), details: Vec::new(), is_stuck: false }
    }

    /// Adds a further fact, if there is one.
    #[must_use]
    pub fn and(mut self, detail: impl Into<Option<String>>) -> Situation {
        self.details.extend(detail.into());
        self
    }

    /// If there is a `cause`, the summary becomes "`claim`, because `cause`", and the old one
    /// becomes a detail. Give a cause only if the claim stays true until a fault is repaired.
    #[must_use]
    pub fn stuck(mut self, claim: &str, cause: Option<String>) -> Situation {
        if let Some(cause) = cause {
            let old = core::mem::replace(&mut self.summary, format!("{claim}, because {cause}"));
            // A claim may begin with the summary, to keep it in the first line.
            if !claim.starts_with(&old) {
                self.details.insert(0, old);
            }
            self.is_stuck = true;
        }
        self
    }
}
