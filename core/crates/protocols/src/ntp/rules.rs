//! The rules that a scenario can switch off, each with a source for the resulting bug.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A duration is the difference of two readings of the monotonic clock.
        MonotonicDuration = bug(
            "duration-by-wall-clock",
            "Use the monotonic clock",
            "A task is timed with the wall clock, so a clock step makes its duration wrong or \
             negative.",
            "Cloudflare, How and why the leap second affected Cloudflare DNS, 1 January 2017; Go \
             issue 12914",
        ),
        /// A clock that is configured to slew is never stepped.
        OnlyLead = bug(
            "step-back",
            "Slew the clock",
            "A host that should slew its clock steps it instead, so the clock can go backwards.",
            "RFC 5905, section 11.3: below the step threshold the clock is slewed",
        ),
        /// A host uses the sample with the lowest delay among the last eight.
        ClockFilter = bug(
            "no-filter",
            "Use the sample with the lowest delay",
            "A host follows its latest sample, even if a long delay has made it inaccurate.",
            "RFC 5905, section 10: the clock filter algorithm",
        ),
        /// The source's processing time is excluded from the network delay.
        BothSourceStamps = bug(
            "ignore-processing",
            "Use all four timestamps",
            "A host ignores t2, so it mistakes the source's processing time for network delay.",
            "RFC 5905, section 8: four timestamps, not three",
        ),
        /// A host accepts only the first reply to its latest poll.
        OriginCheck = bug(
            "any-origin",
            "Check the origin timestamp",
            "A host takes a late reply to an earlier poll for the reply to its latest one.",
            "RFC 5905, section 8: bogus packets; ntpd accepted those with a zero origin \
             timestamp (CVE-2015-8138, TALOS-2016-0077)",
        ),
        /// More than half of the sources must agree.
        Majority = bug(
            "trust-one",
            "Require a majority of sources",
            "A host follows the nearest time source, even if all the others disagree with it.",
            "Marzullo and Owicki 1983; RFC 5905, section 11.2.1: falsetickers",
        ),
        /// A host times the round trip with its monotonic clock.
        MonotonicExchange = bug(
            "exchange-across-step",
            "Time the round trip with the monotonic clock",
            "If the wall clock is stepped during an exchange, the offset is wrong by half of the \
             step.",
            "RFC 5905, section 11.3: a step invalidates all earlier measurements",
        ),
        /// A host that serves time passes its root delay and root dispersion on.
        PassRootOn = bug(
            "no-root-distance",
            "Pass root delay and dispersion on",
            "A host that serves time reports no root delay or dispersion, so the next stratum \
             takes its clock to be exact.",
            "RFC 5905, section 11.2.3: the system variables",
        ),
    }
}
