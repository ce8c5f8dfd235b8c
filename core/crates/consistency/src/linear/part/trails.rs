//! Saved copies of the search's stack. Copies share their common prefix, so saving one costs only
//! as much as the stack has changed since the last.

use alloc::vec::Vec;

/// The link before the first operation.
const ROOT: u32 = u32::MAX;

/// One saved order of operations.
#[derive(Clone, Copy, Debug)]
pub struct Trail {
    last: u32,
    pub length: usize,
}

/// All saved orders, as a tree.
#[derive(Clone, Debug, Default)]
pub struct Trails {
    /// The previous link, and an operation as its index in the history.
    links: Vec<(u32, u32)>,
    /// The links of the frames at the bottom of the stack that were saved and not popped since.
    saved: Vec<u32>,
}

impl Trails {
    /// Notes that the stack has shrunk to this length.
    pub fn popped_to(&mut self, length: usize) {
        self.saved.truncate(length);
    }

    /// Saves a stack of this length, given the operation at each depth.
    pub fn save(&mut self, length: usize, operation: impl Fn(usize) -> u32) -> Trail {
        let mut last = self.saved.last().copied().unwrap_or(ROOT);
        for depth in self.saved.len()..length {
            self.links.push((last, operation(depth)));
            last = self.links.len() as u32 - 1;
            self.saved.push(last);
        }
        Trail { last, length }
    }

    /// The operations of a saved order, as indexes in the history.
    pub fn operations(&self, trail: Trail) -> Vec<usize> {
        let (mut operations, mut link) = (Vec::with_capacity(trail.length), trail.last);
        while link != ROOT {
            let (previous, operation) = self.links[link as usize];
            operations.push(operation as usize);
            link = previous;
        }
        operations.reverse();
        operations
    }

    /// Estimates the memory in use, in bytes.
    pub fn weight(&self) -> usize {
        8 * self.links.capacity() + 4 * self.saved.capacity()
    }
}
