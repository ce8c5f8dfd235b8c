//! The rules that can be switched off one by one, and who makes that mistake.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A duration is the difference of two readings of the monotonic clock.
        MonotonicDuration = bug(
            "duration-by-wall-clock",
            "Measure by the monotonic clock",
            "A task takes less than no time when the wall clock is set back meanwhile.",
            "Cloudflare, How and why the leap second affected Cloudflare DNS, 1 January 2017; Go \
             issue 12914",
        ),
        /// A clock that is only to be led is never set.
        OnlyLead = bug(
            "step-back",
            "Lead the clock, never set it",
            "A clock that is ahead is set back, and shows the same times twice.",
            "RFC 5905, section 11.3: below the step threshold the clock is slewed",
        ),
        /// Of the last eight samples the one with the least delay counts.
        ClockFilter = bug(
            "no-filter",
            "Take the sample with the least delay",
            "Each answer counts, however long it was on its way in one direction.",
            "RFC 5905, section 10: the clock filter algorithm",
        ),
        /// What the source takes between receiving and answering is no part of the way.
        BothSourceStamps = bug(
            "ignore-processing",
            "Use when the source received, too",
            "The time that the source spent on the answer is taken for a longer way.",
            "RFC 5905, section 8: four timestamps, not three",
        ),
        /// An answer must be to the last poll, and to none twice.
        OriginCheck = bug(
            "any-origin",
            "Check the origin timestamp",
            "A late answer to an earlier poll is taken for the answer to this one.",
            "RFC 5905, section 8: bogus packets; ntpd let those pass that had a zero origin \
             (CVE-2015-8138, TALOS-2016-0077)",
        ),
        /// More than half of the sources must agree.
        Majority = bug(
            "trust-one",
            "Ask for a majority",
            "The nearest source is believed, whatever all others say.",
            "Marzullo and Owicki 1983; RFC 5905, section 11.2.1: falsetickers",
        ),
        /// A node measures its own part of an exchange by its monotonic clock.
        MonotonicExchange = bug(
            "exchange-across-step",
            "Measure the round trip by the monotonic clock",
            "The clock is set between question and answer: half of the step is an error.",
            "RFC 5905, section 11.3: after a step all that was measured before is void",
        ),
    }
}
