//! The results that the aggregator has published.

use super::super::Timer;
use super::super::time;
use super::super::total::WindowResult;
use crate::kit::*;
use alloc::collections::{BTreeMap, VecDeque};

/// Older results are forgotten, so that a checkpoint does not grow with the run.
const RESULTS_MAX: usize = 64;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Output {
    /// The latest results, in the order in which they were given.
    latest: VecDeque<WindowResult>,
    /// How many results there have been, corrections included.
    pub count: u64,
}

impl Output {
    pub fn push(&mut self, result: WindowResult) {
        self.count += 1;
        self.latest.push_back(result);
        if self.latest.len() > RESULTS_MAX {
            self.latest.pop_front();
        }
    }

    pub fn describe(&self, inspection: Inspection<Timer>) -> Inspection<Timer> {
        fn list<'a>(
            results: impl Iterator<Item = &'a WindowResult>,
            text: fn(&WindowResult) -> String,
        ) -> String {
            let words: Vec<String> = results.map(text).collect();
            if words.is_empty() { "none".into() } else { words.join(" ") }
        }
        let mut by_window = BTreeMap::new();
        by_window.extend(self.latest.iter().map(|result| (result.start_ms, *result)));
        inspection
            .field("windows", list(by_window.values(), |it| time::exact(it.start_ms)))
            .field("sums", list(by_window.values(), |it| it.total.sum.to_string()))
            .field("counts", list(by_window.values(), |it| it.total.count.to_string()))
            .field("means", list(by_window.values(), WindowResult::mean))
            .field("published", list(self.latest.iter(), |it| it.total.sum.to_string()))
            .field("results", self.count)
    }
}
