//! How each part of a drawing looks to a reader who steps through it. Such a reader stops at each row, except
//! at one that only begins a block. Stops count from 0. `web/player/views/diagram/picture.ts` applies the same rule to
//! the attributes that [`Part::marked`] writes.

use super::Sequence;
use crate::diagram::ink::Ink;
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

#[derive(Clone, Debug)]
pub struct Part {
    pub svg: String,
    pub timing: Timing,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Timing {
    Lasting,
    /// It happens at this stop. It is faint before that, and at the stops of branches that exclude it.
    From(usize, Vec<Range<usize>>),
    /// It is there only at these stops.
    During(Range<usize>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Appearance {
    Absent,
    Faint,
    Plain,
    /// It has happened or changed at this stop.
    New,
}

impl Timing {
    pub fn at(&self, stop: usize) -> Appearance {
        match self {
            Timing::From(first, _) | Timing::During(Range { start: first, .. })
                if *first == stop =>
            {
                Appearance::New
            }
            Timing::From(first, others)
                if stop < *first || others.iter().any(|it| it.contains(&stop)) =>
            {
                Appearance::Faint
            }
            Timing::During(stops) if !stops.contains(&stop) => Appearance::Absent,
            _ => Appearance::Plain,
        }
    }

    /// The first stop, and every other at which the appearance can change, in order.
    pub fn turning_points(&self) -> BTreeSet<usize> {
        let (first, ranges) = match self {
            Timing::Lasting => (0, &[][..]),
            Timing::From(first, others) => (*first, others.as_slice()),
            Timing::During(stops) => (stops.start, core::slice::from_ref(stops)),
        };
        ranges.iter().flat_map(|it| [it.start, it.end]).chain([0, first, first + 1]).collect()
    }
}

impl Part {
    /// Its markup in the whole picture, with attributes for a script that steps.
    pub fn marked(&self) -> String {
        let range = |it: &Range<usize>| format!("{} {}", it.start, it.end);
        let attributes = match &self.timing {
            Timing::Lasting => return self.svg.clone(),
            Timing::From(stop, others) if others.is_empty() => format!("data-from=\"{stop}\""),
            Timing::From(stop, others) => format!(
                "data-from=\"{stop}\" data-except=\"{}\"",
                Vec::from_iter(others.iter().map(range)).join(",")
            ),
            Timing::During(stops) => {
                format!("class=\"hb-absent\" data-during=\"{}\"", range(stops))
            }
        };
        format!("<g {attributes}>{}</g>", self.svg)
    }

    /// Its markup in the picture of one stop.
    pub fn at(&self, stop: usize) -> String {
        match self.timing.at(stop) {
            Appearance::Absent => String::new(),
            Appearance::Faint => format!("<g class=\"hb-later\">{}</g>", self.svg),
            Appearance::Plain => self.svg.clone(),
            Appearance::New => format!("<g class=\"hb-now\">{}</g>", self.svg),
        }
    }
}

/// Collects the parts of a drawing, from back to front. Each method makes one from what has been drawn since the last.
pub struct Parts<'a> {
    sequence: &'a Sequence,
    /// For each row and for the end, the number of stops before it.
    stops: Vec<usize>,
    pub ink: Ink,
    pub all: Vec<Part>,
}

impl<'a> Parts<'a> {
    pub fn new(sequence: &'a Sequence) -> Parts<'a> {
        let mut stops = alloc::vec![0];
        sequence
            .rows
            .iter()
            .for_each(|row| stops.push(stops[stops.len() - 1] + usize::from(!row.is_minor)));
        Parts { sequence, stops, ink: Ink::new([0.0; 4]), all: Vec::new() }
    }

    pub fn lasting(&mut self) {
        self.add(Timing::Lasting);
    }

    /// It belongs to these rows, and happens with the first.
    pub fn of_rows(&mut self, rows: Range<usize>) {
        let others = self.sequence.rows.get(rows.start).into_iter().flat_map(|it| &it.alternatives);
        let others =
            others.filter(|it| it.start >= rows.end).map(|it| self.stops_of(it.clone())).collect();
        self.add(Timing::From(self.stops_of(rows).start, others));
    }

    pub fn during(&mut self, rows: Range<usize>) {
        self.add(Timing::During(self.stops_of(rows)));
    }

    fn stops_of(&self, rows: Range<usize>) -> Range<usize> {
        let stop = |row: usize| self.stops[row.min(self.stops.len() - 1)];
        stop(rows.start)..stop(rows.end)
    }

    fn add(&mut self, timing: Timing) {
        let svg = self.ink.pen.take();
        if !svg.is_empty() && !matches!(&timing, Timing::During(stops) if stops.is_empty()) {
            self.all.push(Part { svg, timing });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Timing;
    use alloc::vec;

    #[test]
    fn an_appearance_changes_only_at_a_turning_point() {
        for start in 0..6 {
            for end in start..7 {
                let branches = (0..6).map(|first| Timing::From(first, vec![start..end, 8..10]));
                for timing in branches.chain([Timing::Lasting, Timing::During(start..end)]) {
                    let points = timing.turning_points();
                    assert!(points.contains(&0));
                    for stop in (1..12).filter(|stop| !points.contains(stop)) {
                        assert_eq!(timing.at(stop), timing.at(stop - 1), "{timing:?} at {stop}");
                    }
                }
            }
        }
    }
}
