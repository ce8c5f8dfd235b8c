//! The frame of a random design: its network, disks and faults. The protocol draws the parts.

use crate::draw::Purpose;
use crate::language::{CHAOS, Draft, span_us};
use crate::protocols::find;
use crate::rng::Rng;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// The length of a run, unless the protocol chooses another.
const END_US: u64 = 8_000_000;

/// A scenario with a `chaos` line. `header` has the `protocol` line and any fixed settings.
pub(super) fn design_text(header: &str, seed: u64) -> String {
    let mut rng = Rng::new(seed, Purpose::Generate, 201);
    let latency_us = *rng.pick(&[750, 750, 3_000, 12_000]);
    let mut draft = Draft::new(header);
    draft.put(format!("seed {seed}"));
    draft.put(format!("latency {}us..{latency_us}us", latency_us / 3));
    draft.put(format!("disk 100us..{}us", rng.pick(&[500, 3_000, 10_000])));
    draft.put(format!("end {END_US}us"));
    let kinds: Vec<&str> =
        CHAOS.iter().map(|(word, _)| *word).filter(|_| rng.percent(50)).collect();
    let chaos = format!("chaos intensity={} {}", rng.between(3, 10), kinds.join(" "));
    if let Some(registered) = find(happens_before_sim::design::PROTOCOL) {
        (registered.adjust)(&mut draft, latency_us, &mut rng);
    }
    if draft.get("chaos").is_none() {
        // The rest of the run lets faults end and queues drain.
        let end_us = draft.get("end").and_then(span_us).unwrap_or(END_US);
        draft.put(format!("{chaos} until {}us", end_us * 3 / 5));
    }
    draft.to_string()
}
