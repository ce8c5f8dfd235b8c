//! The safety rules that can be switched off one by one, and who made that mistake. Sections
//! are those of Demers et al., "Epidemic Algorithms for Replicated Database Maintenance" (1987).

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// What is deleted leaves a death certificate, which spreads as the value did (§2).
        DeathCertificate = bug(
            "no-tombstone",
            "Leave a death certificate",
            "What is deleted here comes back from whoever still has it.",
            "Demers et al. §2: “the absence of an item does not spread”",
        ),
        /// A death certificate is kept (§2: what comes after it was dropped rises again).
        KeepCertificate = bug(
            "tombstone-too-soon",
            "Keep the death certificate",
            "It is dropped after a while; one who was away brings the value back.",
            "Cassandra's gc_grace_seconds: data resurrection when a repair comes later than that",
        ),
        /// An update replaces only what is older (§1: the larger timestamp supersedes).
        NewerWins = bug(
            "old-over-new",
            "Let the newer stamp win",
            "Whatever arrives last wins, and old rumours arrive late.",
            "Demers et al. §1",
        ),
        /// A stamp is on disk before it travels: none is given twice.
        StampsOnDisk = bug(
            "forget-stamps",
            "Keep stamps on disk",
            "Who restarts counts from 1 again: two updates share a stamp.",
            "automerge/hypermerge#5: an actor's numbers were given twice",
        ),
    }
}
