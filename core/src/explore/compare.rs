//! Runs one scenario under several protocols, with the same seeds, network, faults and clients, and
//! reports what each costs. It does not rank them.

use crate::language::{Diagnostic, set_seed};
use crate::protocols::Registered;
use crate::run::{Counts, Outcome, PLAY_US, Run};
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// One protocol's results in a comparison.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Column {
    /// The protocol's name in scenarios, such as `raft`.
    pub protocol: String,
    /// The protocol's display name.
    pub title: String,
    /// How many of the scenario's lines were set aside because this protocol does not support them.
    pub aside: u32,
    /// The number of runs, one for each seed.
    pub runs: u32,
    /// Runs with a violation that the scenario does not expect.
    pub violated: u32,
    /// Runs that reached a limit, or whose history could not be judged within the budget.
    pub unknown: u32,
    /// The median of each count over all runs. Each median is taken separately.
    pub counts: Counts,
}

/// Runs a scenario to its end (or for [`PLAY_US`]) under each protocol and seed. If `seeds` is
/// empty, it uses the scenario's own seed.
///
/// # Errors
/// The scenario is invalid, or cannot run under one of the protocols.
pub fn side_by_side(
    text: &str,
    protocols: &[&Registered],
    seeds: &[u64],
) -> Result<Vec<Column>, Vec<Diagnostic>> {
    let original = Run::new(text)?;
    let original_seed = [original.parsed().seed()];
    let seeds = if seeds.is_empty() { &original_seed } else { seeds };
    let column = |protocol: &&Registered| {
        let declaration = protocol.declaration;
        let switched = original.switched(declaration.name)?;
        let mut column = Column {
            protocol: declaration.name.to_string(),
            title: declaration.title.to_string(),
            aside: switched.aside.len() as u32,
            ..Column::default()
        };
        let mut counts = Vec::new();
        for &seed in seeds {
            counts.push(play(&set_seed(original.text(), original.parsed(), seed), &mut column)?);
        }
        column.counts = Counts::median_of(&counts);
        Ok(column)
    };
    protocols.iter().map(column).collect()
}

/// Runs a scenario under the column's protocol, and adds its verdicts to the column.
fn play(text: &str, column: &mut Column) -> Result<Counts, Vec<Diagnostic>> {
    // Switch the protocol for each seed separately, because the faults that `chaos` draws for that
    // seed may have to be written out.
    let switched = Run::new(text)?.switched(&column.protocol)?;
    let mut run = Run::new(&switched.text)?;
    let verdicts = run.finish();
    let checks = || verdicts.iter().filter(|verdict| !verdict.formal.is_empty());
    column.runs += 1;
    column.violated += u32::from(checks().any(|verdict| verdict.fails));
    let is_cut_short = run.limit_before(run.end_us().unwrap_or(PLAY_US)).is_some();
    let is_undecided = checks().any(|verdict| verdict.outcome == Outcome::Unknown);
    column.unknown += u32::from(is_cut_short || is_undecided);
    Ok(run.counts())
}
