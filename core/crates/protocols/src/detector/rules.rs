//! The safety rules that can be switched off one by one, and who made that mistake. Sections
//! are those of Das, Gupta and Motivala, "SWIM" (2002).

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// Who hears that it is suspected says that it lives, with a higher incarnation (§4.2).
        Refute = bug(
            "no-refutation",
            "Answer with a higher incarnation",
            "One lost message, and a member that lives is dead for all.",
            "habitat#5581: incarnations fell back to 0; SWIM §4.2",
        ),
        /// A suspicion never replaces the word that a member is dead (§4.2: Confirm overrides).
        DeadIsFinal = bug(
            "suspect-revives",
            "Let the dead be dead",
            "An old suspicion puts a member back on the list that is off it.",
            "atomix#962: an update that a member is suspect added it again",
        ),
        /// A suspicion is of one incarnation, and runs out with it (§4.2).
        SuspectIncarnation = bug(
            "suspicion-of-anyone",
            "Tie a suspicion to an incarnation",
            "The suspicion of its former life kills a member that has come back.",
            "DAOS-19148: a rejoined rank was declared dead by an old suspicion",
        ),
        /// More than half of all decide who is dead.
        Majority = bug(
            "half-decides",
            "Ask for more than half",
            "In a town cut into halves each half declares the other dead.",
            "Kleppmann, Designing Data-Intensive Applications, chapter 8",
        ),
    }
}
