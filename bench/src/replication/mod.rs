//! Other projects' replicated logs, driven in the same way as ours.

mod omni;
mod tikv;

pub use omni::Omni;
pub use tikv::{IN_FLIGHT, Tikv, ticking};

use crate::measure::{Sample, cpu_millis};
use happens_before_workloads::{Cluster, replicate};

/// Measures commands per second, with at most `window` in flight at a time.
pub fn throughput<C: Cluster>(servers: u16, commands: u64, window: u64) -> Sample {
    let (millis, done) = cpu_millis(|| replicate::<C>(servers, commands, window));
    Sample::of(commands as f64 / millis * 1e3, done)
}

#[cfg(test)]
mod tests {
    use super::*;
    use happens_before_workloads::Ours;

    /// `replicate` itself asserts that every server reaches the expected digest.
    #[test]
    fn all_of_them_replicate_the_same() {
        for servers in [1, 3, 5] {
            for window in [1, 7] {
                let ours = throughput::<Ours>(servers, 100, window);
                let theirs = throughput::<Tikv>(servers, 100, window);
                assert_eq!(ours.digest, theirs.digest);
                if servers > 1 {
                    assert_eq!(ours.digest, throughput::<Omni>(servers, 100, window).digest);
                }
            }
        }
    }
}
