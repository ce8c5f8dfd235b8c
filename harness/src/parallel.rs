//! Runs seeds on several threads, with results that do not depend on the number of threads. The
//! harness, the command and the repository's tests share this module; it is not a stable interface.

use crate::hosts;
use std::ops::Range;
use std::panic::resume_unwind;
use std::sync::{Mutex, PoisonError};
use std::thread;

/// The number of cores.
pub fn cores() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}

/// Calls `work` once on each of `threads` threads, one of which is the caller's, and returns the
/// results. A panic on any thread is passed on.
pub fn on_threads<T: Send>(threads: usize, work: impl Fn() -> T + Sync) -> Vec<T> {
    thread::scope(|scope| {
        let (context, work) = (hosts::context(), &work);
        let spawn = |_| {
            let context = context.clone();
            scope.spawn(move || hosts::with_context(context, work))
        };
        let others: Vec<_> = (1..threads).map(spawn).collect();
        let own = work();
        let others = others.into_iter().map(|it| it.join().unwrap_or_else(|it| resume_unwind(it)));
        std::iter::once(own).chain(others).collect()
    })
}

/// Finds the lowest seed for which `run` returns something. Each thread has a state of its own, and
/// all states are returned. They cover every seed up to the one found, and possibly a few more.
pub fn find_first<S: Default + Send, T: Send>(
    seeds: Range<u64>,
    threads: usize,
    run: impl Fn(u64, &mut S) -> Option<T> + Sync,
) -> (Vec<S>, Option<(u64, T)>) {
    let count = usize::try_from(seeds.end.saturating_sub(seeds.start)).unwrap_or(usize::MAX);
    let waiting = Mutex::new(seeds);
    let waiting = || waiting.lock().unwrap_or_else(PoisonError::into_inner);
    let next = || waiting().next();
    let parts = on_threads(threads.min(count), || {
        let mut state = S::default();
        while let Some(seed) = next() {
            if let Some(found) = run(seed, &mut state) {
                // Every lower seed has been handed out already, and its thread will finish it.
                *waiting() = 0..0;
                return (state, Some((seed, found)));
            }
        }
        (state, None)
    });
    let (states, found): (Vec<S>, Vec<_>) = parts.into_iter().unzip();
    (states, found.into_iter().flatten().min_by_key(|(seed, _)| *seed))
}

/// The result of `run` for every seed, in the order of the seeds.
pub fn map<T: Send>(seeds: Range<u64>, threads: usize, run: impl Fn(u64) -> T + Sync) -> Vec<T> {
    let (parts, _) = find_first(seeds, threads, |seed, results: &mut Vec<(u64, T)>| {
        results.push((seed, run(seed)));
        None::<()>
    });
    let mut results: Vec<(u64, T)> = parts.into_iter().flatten().collect();
    results.sort_by_key(|(seed, _)| *seed);
    results.into_iter().map(|(_, result)| result).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Barrier;

    #[test]
    fn results_are_in_the_order_of_the_seeds_on_any_number_of_threads() {
        for threads in [0, 1, 4] {
            assert_eq!(map(5..200, threads, |seed| seed), (5..200).collect::<Vec<_>>());
            assert_eq!(map(u64::MAX - 1..u64::MAX, threads, |seed| seed), [u64::MAX - 1]);
        }
    }

    #[test]
    fn the_lowest_seed_wins_when_several_threads_find_one() {
        let all_started = Barrier::new(3);
        let (_, found) =
            find_first(0..100, 3, |seed, (): &mut ()| (seed >= 10).then(|| all_started.wait()));
        assert_eq!(found.map(|(seed, _)| seed), Some(10));
    }
}
