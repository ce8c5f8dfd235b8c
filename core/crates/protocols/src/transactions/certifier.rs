//! Serializable snapshot isolation, after PostgreSQL's README-SSI.
//!
//! Every cycle that snapshot isolation allows contains two adjacent read-write conflicts between
//! concurrent transactions, `in → pivot → out`, where `out` commits first. The certifier refuses
//! the commit that would complete such a structure. It runs at the coordinator, because the two
//! conflicts may be on different shards.

use super::data::Footprint;
use super::queue::Queue;

/// A committed transaction.
#[derive(Clone, Debug, Hash)]
struct Certified {
    commit: u64,
    footprint: Footprint,
    /// As `in`, it completes a structure only if `out` has at most this commit number.
    reach: u64,
    /// The commit number of its earliest `out`, if it can be a pivot.
    first_out: Option<u64>,
}

/// The committed transactions that overlap a running one, in commit order. It needs no log,
/// because a crash of the coordinator aborts all running transactions.
#[derive(Clone, Debug, Default, Hash)]
pub struct Certifier(Queue<Certified>);

impl Certifier {
    /// Whether the transaction may commit with this number. If so, it is remembered.
    pub fn admit(
        &mut self,
        snapshot: u64,
        commit: u64,
        footprint: Footprint,
        is_read_only: bool,
    ) -> bool {
        // A read-only transaction can be in a cycle only if its snapshot contains `out`.
        let reach = if is_read_only { snapshot } else { commit };
        let concurrent = self.0.iter_from(self.0.partition_point(|other| other.commit <= snapshot));
        let outs =
            concurrent.clone().filter(|other| footprint.reads_overlap_writes_of(&other.footprint));
        let ins = concurrent.filter(|other| other.footprint.reads_overlap_writes_of(&footprint));

        let first_out = outs.clone().next().map(|out| out.commit);
        let is_pivot =
            ins.map(|it| it.reach).max().zip(first_out).is_some_and(|(most, out)| out <= most);
        let is_in = outs.filter_map(|pivot| pivot.first_out).min().is_some_and(|out| out <= reach);
        if is_pivot || is_in {
            return false;
        }
        self.0.push(Certified { commit, footprint, reach, first_out });
        true
    }

    /// Forgets the commits that every running transaction's snapshot contains.
    pub fn forget_up_to(&mut self, oldest_snapshot: u64) {
        self.0.drop_front(self.0.partition_point(|it| it.commit <= oldest_snapshot));
    }
}
