//! The rows and columns in which a container places its children.

use super::geometry::Extent;
use alloc::vec::Vec;

/// A length, and how much it can usefully grow.
#[derive(Clone, Copy, Default)]
pub struct Elastic {
    pub size: f64,
    pub slack: f64,
}

impl Elastic {
    pub fn widen(&mut self, size: f64, slack: f64) {
        let most = (self.size + self.slack).max(size + slack);
        self.size = self.size.max(size);
        self.slack = most - self.size;
    }

    pub fn at(self, share: f64) -> f64 {
        self.size + self.slack * share
    }
}

/// A row, a column or a grid. A row is a grid of one line.
#[derive(Clone, Default)]
pub struct Tracks {
    /// The axis along which a line runs.
    pub axis: usize,
    pub per_line: usize,
    /// The columns and the rows.
    pub tracks: [Vec<Elastic>; 2],
    /// The gap after each column and row except the last.
    pub gaps: [Vec<Elastic>; 2],
}

impl Tracks {
    /// Tracks that fit children of these sizes and slacks, with the same gap everywhere.
    pub fn new(
        axis: usize,
        per_line: usize,
        children: impl Iterator<Item = (Extent, Extent)>,
        gap: [Elastic; 2],
    ) -> Tracks {
        let mut tracks = Tracks { axis, per_line: per_line.max(1), ..Tracks::default() };
        for (index, (size, slack)) in children.enumerate() {
            for (axis, track) in tracks.cell(index).into_iter().enumerate() {
                let all = &mut tracks.tracks[axis];
                all.resize(all.len().max(track + 1), Elastic::default());
                all[track].widen(size[axis], slack[axis]);
            }
        }
        tracks.gaps =
            [0, 1].map(|axis| alloc::vec![gap[axis]; tracks.tracks[axis].len().saturating_sub(1)]);
        tracks
    }

    /// The column and row of a child.
    pub fn cell(&self, index: usize) -> [usize; 2] {
        let mut cell = [index / self.per_line; 2];
        cell[self.axis] = index % self.per_line;
        cell
    }

    pub fn is_one_line(&self) -> bool {
        self.tracks[1 - self.axis].len() <= 1
    }

    pub fn total(&self, axis: usize) -> Elastic {
        let all = self.tracks[axis].iter().chain(&self.gaps[axis]);
        all.fold(Elastic::default(), |sum, it| Elastic {
            size: sum.size + it.size,
            slack: sum.slack + it.slack,
        })
    }

    /// The length to which the longest tracks must shrink so that all of them fit in `room`.
    pub fn cap(&self, axis: usize, room: f64) -> f64 {
        let room = room - self.gaps[axis].iter().map(|gap| gap.size).sum::<f64>();
        let sizes = || self.tracks[axis].iter().map(|track| track.size);
        let mut cap = room / sizes().count().max(1) as f64;
        for _ in 0..4 {
            let fitting: f64 = sizes().filter(|&size| size <= cap).sum();
            cap = (room - fitting) / sizes().filter(|&size| size > cap).count().max(1) as f64;
        }
        cap
    }

    /// Distributes a range among the tracks in proportion to their slack. `lead` is the fraction of
    /// any leftover space that goes before them. Returns each track's start and end, and the
    /// fraction of the slack that was used.
    pub fn spread(&self, axis: usize, [from, to]: [f64; 2], lead: f64) -> (Vec<[f64; 2]>, f64) {
        let total = self.total(axis);
        let share = ((to - from - total.size) / total.slack.max(1e-6)).clamp(0.0, 1.0);
        let mut at = from + (to - from - total.at(share)).max(0.0) * lead;
        let span = |(number, track): (usize, &Elastic)| {
            let span = [at, at + track.at(share)];
            at = span[1] + self.gaps[axis].get(number).map_or_default(|gap| gap.at(share));
            span
        };
        (self.tracks[axis].iter().enumerate().map(span).collect(), share)
    }
}
