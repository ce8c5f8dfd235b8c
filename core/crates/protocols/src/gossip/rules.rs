//! The safety rules that a scenario can switch off, each with a source for the resulting bug.
//! Section numbers refer to Demers et al., "Epidemic Algorithms for Replicated Database
//! Maintenance" (1987).

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A deletion leaves a tombstone (death certificate), which spreads like any update (§2).
        DeathCertificate = bug(
            "no-tombstone",
            "Write a tombstone",
            "A deletion leaves no tombstone, so the value comes back from another node.",
            "Demers et al. §2: “the absence of an item does not spread”",
        ),
        /// Tombstones never expire. Otherwise an old copy could resurrect the value (§2).
        KeepCertificate = bug(
            "tombstone-too-soon",
            "Keep the tombstone",
            "Tombstones expire, so a node that was away brings a deleted value back.",
            "in Cassandra, deleted data can return if a repair comes after gc_grace_seconds",
        ),
        /// An update replaces only an older one (§1: the larger timestamp supersedes).
        NewerWins = bug(
            "old-over-new",
            "Keep the higher stamp",
            "The update that arrives last wins, so an old value can overwrite a newer one.",
            "Demers et al. §1",
        ),
        /// A stamp is written to disk before it is sent, so it is never reused.
        StampsOnDisk = bug(
            "forget-stamps",
            "Store stamps on disk",
            "A restarted node counts from 1 again, so two updates get the same stamp.",
            "automerge/hypermerge#5: an actor's sequence numbers were issued twice",
        ),
        /// Messages distinguish a tombstone from an empty value.
        NullableValues = bug(
            "tombstone-as-empty",
            "Tell tombstones from empty values",
            "The message format has no null, so a tombstone arrives as an empty value.",
            "",
        ),
    }
}
