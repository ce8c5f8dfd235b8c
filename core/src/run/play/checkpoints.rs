//! Copies of the world to rewind to, within a memory limit. Not counting what they share with the
//! live world, they own at most `BYTES_MAX` bytes. Beyond that, every second one is dropped, so
//! they stay evenly spaced. After its opening, a long run takes them only where a segment begins,
//! and those have a limit of their own.

use crate::run::expect::Progress;
use crate::world::World;
use alloc::vec::Vec;

/// The most bytes that the checkpoints of one run may own together.
pub const BYTES_MAX: usize = 16 << 20;

/// The most bytes that the checkpoints of a long run's segments may own together.
const SEGMENTS_BYTES_MAX: usize = 96 << 20;

/// The most such checkpoints. This also limits a protocol that understates its size.
const SEGMENTS_MAX: usize = 256;

/// The initial effort between checkpoints. A step costs 1, and a boot costs more because it reads a
/// whole disk.
const INITIAL_SPACING: u64 = 1_000;

/// Reading this many records at boot costs as much effort as one step.
pub const RECORDS_PER_STEP: u64 = 8;

/// A new checkpoint shares equal data with up to this many earlier ones.
const SHARE_WITH_MAX: usize = 4;

/// A copy of the world, and the judge's state at that point.
pub struct Checkpoint {
    /// The number of steps that the world has taken.
    pub steps: u64,
    /// The world's time, in virtual µs.
    pub time_us: u64,
    /// Stepping it gives exactly the events that the run had.
    pub world: World,
    /// The judge's state.
    pub judge: Progress,
    /// The bytes that it does not share with the next checkpoint.
    size_bytes: usize,
}

/// A run's checkpoints, oldest first.
pub struct Checkpoints {
    kept: Vec<Checkpoint>,
    /// The effort between two checkpoints.
    spacing: u64,
    /// The effort spent at the head since the last checkpoint.
    effort: u64,
    /// How many of the last ones are at the beginnings of segments.
    of_segments: usize,
    /// The number of segments from one of those to the next.
    stride: usize,
}

impl Checkpoints {
    pub fn new() -> Checkpoints {
        Checkpoints {
            kept: Vec::new(),
            spacing: INITIAL_SPACING,
            effort: 0,
            of_segments: 0,
            stride: 1,
        }
    }

    /// Makes sure that no further checkpoint falls due.
    pub fn stop(&mut self) {
        self.spacing = u64::MAX;
    }

    /// Records effort spent at the head, and returns whether a checkpoint is due.
    #[inline]
    pub fn spend(&mut self, effort: u64) -> bool {
        self.effort += effort;
        self.effort >= self.spacing
    }

    /// Takes a checkpoint of the world, if it can be copied.
    pub fn keep(&mut self, world: &mut World, judge: Progress) {
        self.push(world, judge);
        while self.bytes() > BYTES_MAX && !self.kept.is_empty() {
            self.thin(0);
            self.spacing *= 2;
        }
    }

    /// Takes a checkpoint at the beginning of a long run's segment, if one is due.
    pub fn keep_at_segment(&mut self, segment: usize, world: &mut World, judge: Progress) {
        if self.spacing == u64::MAX || !segment.is_multiple_of(self.stride) {
            return;
        }
        let first = self.kept.len() - self.of_segments;
        self.push(world, judge);
        while self.kept.len() > first + SEGMENTS_MAX || self.bytes_from(first) > SEGMENTS_BYTES_MAX
        {
            self.thin(first);
            self.stride = self.stride.saturating_mul(2);
        }
        self.of_segments = self.kept.len() - first;
    }

    fn push(&mut self, world: &mut World, judge: Progress) {
        self.effort = 0;
        // The last checkpoint alone is not enough, because a node may have been down then.
        self.kept
            .iter()
            .rev()
            .take(SHARE_WITH_MAX)
            .for_each(|earlier| world.share_with(&earlier.world));
        if let Some(last) = self.kept.last_mut() {
            last.measure(world);
        }
        let Some(copy) = world.copy() else { return };
        let (steps, time_us) = (world.kernel.steps, world.kernel.now_us);
        let mut checkpoint = Checkpoint { steps, time_us, world: copy, judge, size_bytes: 0 };
        // The live world may later change what the two share, so the next call measures again.
        checkpoint.measure(world);
        self.kept.push(checkpoint);
    }

    /// Drops every second checkpoint from this index on, or the only one.
    fn thin(&mut self, first: usize) {
        let is_only = self.kept.len() == first + 1;
        let mut position = 0;
        self.kept.retain(|_| {
            position += 1;
            position <= first || (position - first) % 2 == 1 && !is_only
        });
        for index in first + 1..self.kept.len() {
            let (before, from) = self.kept.split_at_mut(index);
            before[index - 1].measure(&from[0].world);
        }
    }

    /// The bytes that all checkpoints own together.
    pub fn bytes(&self) -> usize {
        self.bytes_from(0)
    }

    fn bytes_from(&self, first: usize) -> usize {
        self.kept[first..].iter().map(|checkpoint| checkpoint.size_bytes).sum()
    }

    pub fn len(&self) -> usize {
        self.kept.len()
    }

    /// The last checkpoint that satisfies the predicate, which must be true of a prefix of them.
    pub fn last_with(&self, is_early_enough: impl Fn(&Checkpoint) -> bool) -> Option<&Checkpoint> {
        self.kept[..self.kept.partition_point(is_early_enough)].last()
    }

    /// Drops the checkpoints from `time_us` on.
    pub fn forget_from(&mut self, time_us: u64) {
        let kept = self.kept.partition_point(|checkpoint| checkpoint.time_us < time_us);
        if kept < self.kept.len() {
            self.of_segments = self.of_segments.saturating_sub(self.kept.len() - kept);
            self.kept.truncate(kept);
            self.effort = 0;
        }
    }

    /// The worlds of all checkpoints, so that an edit can replace their plan.
    pub fn worlds(&mut self) -> impl Iterator<Item = &mut World> {
        self.kept.iter_mut().map(|checkpoint| &mut checkpoint.world)
    }
}

impl Checkpoint {
    fn measure(&mut self, next: &World) {
        self.size_bytes =
            size_of::<Checkpoint>() + self.judge.heap_size() + self.world.heap_size(next);
    }
}
