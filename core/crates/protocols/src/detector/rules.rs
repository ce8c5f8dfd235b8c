//! The safety rules that a scenario can switch off, each with a source for the resulting bug.
//! Section numbers refer to Das, Gupta and Motivala, "SWIM" (2002).

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A member that learns it is suspected announces that it is alive, with a higher
        /// incarnation number (§4.2).
        Refute = bug(
            "no-refutation",
            "Refute suspicions",
            "A suspect never raises its incarnation, so one false suspicion gets it declared dead.",
            "habitat#5581: incarnation numbers were reset to 0; SWIM §4.2",
        ),
        /// A suspicion never overrides a verdict that the member is dead (§4.2: Confirm overrides).
        DeadIsFinal = bug(
            "suspect-revives",
            "Ignore stale suspicions",
            "An old suspicion overrides the verdict that a member is dead.",
            "atomix#962: a suspicion added a removed member again",
        ),
        /// A suspicion applies to one incarnation, and a higher incarnation cancels it (§4.2).
        SuspectIncarnation = bug(
            "suspicion-of-anyone",
            "Tie suspicions to incarnations",
            "A restarted member is declared dead because its earlier incarnation was suspected.",
            "DAOS-19148: a rejoined rank was declared dead by an old suspicion",
        ),
        /// Declaring a member dead takes the votes of more than half of all members.
        Majority = bug(
            "half-decides",
            "Require more than half",
            "Half of the votes suffice, so each half of a partition declares the other dead.",
            "Kleppmann, Designing Data-Intensive Applications, chapter 8",
        ),
    }
}
