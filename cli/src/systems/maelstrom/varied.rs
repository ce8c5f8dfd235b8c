//! What the varied runs of a test may change. They have the kinds of fault that the test asks for, and
//! keep whatever its flags or its challenge have set.

use super::flags::Flags;
use happens_before::explore::vary::{Sampler, Scope, Stream};
use happens_before_maelstrom::{Nemesis, Options};

/// The nodes' setup is over by then.
const FROM_US: u64 = 10_000;
/// The scale of the latencies in a test that has not set them.
const LATENCY_US: u64 = 10_000;

fn faults(flags: &Flags, options: &Options) -> Vec<&'static str> {
    let (nemeses, has) = (flags.nemeses(), |it| options.nemeses.contains(&it));
    let (has_partitions, may_be_late) = (has(Nemesis::Partition), flags.leaves_latency_open());
    let groups: [(&[&str], bool); 7] = [
        (&["partition", "cut"], has_partitions),
        (&["kill"], nemeses.has_kills),
        (&["crash"], nemeses.has_crashes || nemeses.has_disk_faults),
        (&["disk slow"], nemeses.has_disk_faults),
        (&["pause"], has(Nemesis::Pause)),
        (&["latency"], may_be_late),
        // Only a program that expects partitions must expect a message to take seconds.
        (&["clog", "delay", "hold"], may_be_late && has_partitions),
    ];
    groups.into_iter().filter(|it| it.1).flat_map(|it| it.0).copied().collect()
}

/// Whether a varied run of this test would be more than another seed.
pub fn is_possible(flags: &Flags, options: &Options) -> bool {
    flags.leaves_rate_open() || !faults(flags, options).is_empty()
}

/// Varies the options of a run, and returns the scope of its faults.
pub fn vary(flags: &Flags, options: &mut Options) -> Scope {
    let mut sampler = Sampler::of(options.seed, Stream::Setup);
    if flags.leaves_rate_open() {
        options.rate *= sampler.pick(&[1, 3, 10]);
    }
    let latency_us = options.latency_us.max(LATENCY_US);
    let mut scope = Scope::new(&faults(flags, options), options.time_limit_us, latency_us);
    // A plain run's faults last for up to twice the interval.
    let longest_us = (2 * options.nemesis_interval_us).min(options.time_limit_us / 2);
    (scope.from_us, scope.outage_max_us) = (FROM_US, sampler.log_uniform(1_000_000, longest_us));
    scope
}
