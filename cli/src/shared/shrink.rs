//! Shrinks a failing scenario on several threads. The library decides what to try.

use super::progress;
use crate::shared::guests;
use happens_before::explore::{Hit, Progress, Proposal, Shrink, ShrinkError, Size};
use happens_before::protocols::PROTOCOLS;
use happens_before_maelstrom::Shrinker;
use happens_before_test::parallel;

const SHRINKING: &str = "Shrinking the failing run";

/// A small scenario that fails.
pub struct Small {
    pub text: String,
    /// The name of the violated check, or the line that fails.
    pub check: String,
    /// When it is violated.
    pub time_us: u64,
    pub before: Size,
    pub now: Size,
}

impl Small {
    fn of(result: &Shrink, Progress { before, .. }: Progress) -> Small {
        let now = result.progress().now;
        Small {
            text: result.text(),
            check: result.line().map_or_else(|| result.check().to_string(), ToString::to_string),
            time_us: result.time_us(),
            before,
            now,
        }
    }
}

/// The result does not depend on the number of threads.
pub fn shrink(text: &str, check: Option<&str>, threads: usize) -> Result<Small, ShrinkError> {
    if guests::are_in(text) {
        let mut shrinker = Shrinker::new(text, check)?;
        if let Progress { over: true, before, .. } = shrinker.progress() {
            // Its runs are too costly to try any.
            let (check, time_us) = (shrinker.check().to_string(), shrinker.time_us());
            return Ok(Small { text: text.to_string(), check, time_us, before, now: before });
        }
        progress::begin(SHRINKING);
        while !shrinker.progress().over {
            let proposals = shrinker.ask(threads);
            let results = play_all(&proposals, |it| shrinker.play(it));
            shrinker.tell(proposals, &results);
        }
        return Ok(Small::of(&shrinker.result(), shrinker.progress()));
    }
    Ok(finish(Shrink::new(text, check)?, threads))
}

/// The same for a scenario in which an `expect`, `always` or `never` line fails.
pub fn shrink_line(text: &str, threads: usize) -> Result<Small, ShrinkError> {
    // Users' programs are too slow for the thousands of runs that this may take.
    Ok(finish(Shrink::of_line(text, PROTOCOLS)?, threads))
}

fn finish(mut shrink: Shrink, threads: usize) -> Small {
    progress::begin(SHRINKING);
    while !shrink.progress().over {
        let proposals = shrink.ask(threads);
        let results = play_all(&proposals, Proposal::play);
        shrink.tell(proposals, &results);
    }
    Small::of(&shrink, shrink.progress())
}

fn play_all(
    proposals: &[Proposal],
    play: impl Fn(&Proposal) -> (Option<Hit>, u64) + Sync,
) -> Vec<(Option<Hit>, u64)> {
    let count = proposals.len();
    parallel::map(0..count as u64, count, |place| play(&proposals[place as usize]))
}
