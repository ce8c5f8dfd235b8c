//! Chooses the seeds to play, and builds the scenario for each. It plays nothing.

use crate::shared::errors;
use crate::shared::guests;
use crate::shared::input;
use crate::shared::protocol_names;
use crate::shared::status::{Status, refuse_flag};
use happens_before::declare::Declaration;
use happens_before::explore::{
    Scrutiny, chaos_text, liveness_test, random_bugs, random_run, random_text_of,
};
use happens_before::language::{Scenario, Span, parse, set_chaos, set_seed, suggest};
use happens_before::protocols::{self, find};
use happens_before_maelstrom::DECLARATIONS;
use happens_before_test::shell_word;
use std::path::PathBuf;

/// The number of seeds that a thread takes, and records in the resume file, at a time.
const CHUNK: u64 = 100;
/// The default protocol for random scenarios.
const RAFT: &str = "raft";

/// A range of seeds, its end not included.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seeds {
    pub from: u64,
    pub to: u64,
}

/// Every `of`-th seed of a range, beginning with the `which`-th.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shard {
    pub which: u64,
    pub of: u64,
}

/// The whole range.
pub const ALL: Shard = Shard { which: 1, of: 1 };

/// Reads `0..1000`.
pub fn seeds(text: &str) -> Result<Seeds, String> {
    let two = text.split_once("..").and_then(|(a, b)| Some((a.parse().ok()?, b.parse().ok()?)));
    match two {
        Some((from, to)) if from < to => Ok(Seeds { from, to }),
        _ => Err("expected a range such as 0..1000, with the larger number second".to_string()),
    }
}

/// Reads `1/4`.
pub fn shard(text: &str) -> Result<Shard, String> {
    let two = text.split_once('/').and_then(|(k, n)| Some((k.parse().ok()?, n.parse().ok()?)));
    match two {
        Some((which, of)) if (1..=of).contains(&which) => Ok(Shard { which, of }),
        _ => Err("expected a shard and the number of shards, such as 1/4".to_string()),
    }
}

impl Seeds {
    /// Splits the range into consecutive chunks of at most `size` seeds.
    pub fn chunks(self, size: u64) -> impl Iterator<Item = Seeds> {
        let piece = move |from: &u64| Some(from.saturating_add(size)).filter(|&at| at < self.to);
        std::iter::successors(Some(self.from), piece)
            .map(move |from| Seeds { from, to: from.saturating_add(size).min(self.to) })
    }

    /// The seeds of this chunk that belong to a shard of the whole range.
    pub fn of_shard(self, whole: Seeds, shard: Shard) -> impl Iterator<Item = u64> {
        (self.from..self.to).filter(move |seed| (seed - whole.from) % shard.of == shard.which - 1)
    }
}

/// The flags that choose what to play with each seed.
#[derive(clap::Args)]
pub struct Wanted {
    /// A scenario to play with each seed. Without one, or with a protocol's name, each seed generates
    /// a random scenario.
    pub file: Option<PathBuf>,
    /// The protocol to use in random scenarios.
    #[arg(long, value_name = "NAME", default_value = RAFT, conflicts_with_all = ["file", "catalogue"])]
    pub protocol: String,
    /// Switch this bug on in every random scenario. Can be repeated.
    #[arg(long, value_name = "NAME")]
    pub bug: Vec<String>,
    /// Check liveness: stop the faults, heal a quorum and require progress.
    #[arg(long, conflicts_with = "catalogue")]
    pub live: bool,
    /// Play the built-in scenarios in turn, with their bugs off and chaos of varying intensity.
    #[arg(long, conflicts_with_all = ["file", "bug"])]
    pub catalogue: bool,
    /// Switch on a random set of bugs in each built-in scenario. Checks may then be violated, but
    /// nothing may panic and the independent checkers must agree.
    #[arg(long, requires = "catalogue")]
    pub any_rules: bool,
    /// Add random faults to the scenario, with the options of a `chaos` line: "intensity=5 crash
    /// partition".
    #[arg(long, value_name = "WORDS", num_args = 0..=1, default_missing_value = "intensity=5")]
    pub chaos: Option<String>,
    /// Judge the scenario's `expect` lines with every seed. This is the default.
    #[arg(long)]
    pub expect: bool,
    /// Leave out the scenario's `expect` lines, if they were written for one seed.
    #[arg(long, conflicts_with = "expect")]
    pub no_expect: bool,
}

/// Where a seed's scenario comes from.
pub enum Source {
    /// A random run of this protocol with these bugs.
    Random { protocol: String, bugs: Vec<String>, live: bool },
    /// A built-in scenario with random faults, and possibly with random bugs.
    Catalogue { any_rules: bool },
    /// The user's scenario, which is known to parse.
    Text(String),
}

impl Wanted {
    /// The source that the flags describe. Prints an error if they are invalid.
    pub fn source(&self) -> Result<Source, Status> {
        self.refuse_idle_flags()?;
        match &self.file {
            None if self.catalogue => Ok(Source::Catalogue { any_rules: self.any_rules }),
            Some(name) if self.chaos.is_none() && protocol_names::meant_by(name).is_some() => {
                self.random(&name.to_string_lossy()).ok_or(Status::Unreadable)
            }
            Some(file) => {
                self.refuse_flags_of_random_runs()?;
                let text = self.text(file, guests::relocated(input::read_playable(file)?, file));
                text.map(Source::Text).ok_or(Status::Unreadable)
            }
            None => self.random(&self.protocol).ok_or(Status::Unreadable),
        }
    }

    /// Clap does not enforce `requires` when the required argument conflicts with a given one.
    pub fn refuse_idle_flags(&self) -> Result<(), Status> {
        if self.any_rules && !self.catalogue {
            return Err(refuse_flag("--any-rules", "it applies only to --catalogue"));
        }
        if self.chaos.is_some() && self.file.is_none() {
            return Err(refuse_flag("--chaos", "it adds faults only to a scenario file"));
        }
        Ok(())
    }

    /// Which claims a run of the source must meet. Prints an error if a flag cannot apply to it.
    pub fn scrutiny(&self, source: &Source) -> Result<Scrutiny, Status> {
        let why = "it applies only to a scenario file";
        match source {
            Source::Text(_) if self.no_expect => Ok(Scrutiny::AllButExpectations),
            Source::Text(_) => Ok(Scrutiny::All),
            _ if self.expect => Err(refuse_flag("--expect", why)),
            _ if self.no_expect => Err(refuse_flag("--no-expect", why)),
            _ => Ok(Scrutiny::Promises),
        }
    }

    /// Prints an error if a flag needs a random scenario, and a file was given.
    pub fn refuse_flags_of_random_runs(&self) -> Result<(), Status> {
        let flag = match (self.bug.is_empty(), self.live) {
            (false, _) => "--bug",
            (_, true) => "--live",
            _ => return Ok(()),
        };
        eprintln!(
            "error: {flag} applies only to random scenarios, so it cannot be used with a file."
        );
        Err(Status::Unreadable)
    }

    fn random(&self, protocol: &str) -> Option<Source> {
        let protocol = input::protocol(protocol)?;
        let known = protocol.declaration.bugs;
        for name in &self.bug {
            if !known.iter().any(|bug| bug.name == name) {
                let names: Vec<&str> = known.iter().map(|bug| bug.name).collect();
                eprintln!("error: unknown bug “{name}”. {}", suggest(name, &names));
                return None;
            }
        }
        let (protocol, bugs) = (protocol.declaration.name.to_string(), self.bug.clone());
        Some(Source::Random { protocol, bugs, live: self.live })
    }

    fn text(&self, file: &std::path::Path, text: String) -> Option<String> {
        let name = file.display().to_string();
        let scenario = readable(&text, &name)?;
        let Some(words) = &self.chaos else { return Some(text) };
        let mut line = format!("chaos {words}");
        // A program's results are unknown if faults go on while it should recover.
        if let Some(us) = guests::time_limit_us(&scenario).filter(|_| !words.contains("until")) {
            line += &format!(" until {}", Span(us));
        }
        let (troubled, _) = set_chaos(&text, &scenario, Some(line.trim_end()));
        readable(&troubled, "--chaos").map(|_| troubled)
    }

    /// These flags as command-line arguments, for a replay command.
    pub fn words(&self) -> String {
        let file = self.file.as_ref().map(|file| file.display().to_string());
        let file = file.map_or_default(|file| format!(" {}", shell_word(&file)));
        let bugs: String = self.bug.iter().map(|bug| format!(" --bug {bug}")).collect();
        let chaos = self.chaos.as_ref();
        let chaos = chaos.map_or_default(|words| format!(" --chaos {}", shell_word(words)));
        let catalogue = if self.catalogue { " --catalogue" } else { "" };
        let any_rules = if self.any_rules { " --any-rules" } else { "" };
        let protocol = match self.protocol.as_str() {
            RAFT => String::new(),
            other => format!(" --protocol {other}"),
        };
        let live = if self.live { " --live" } else { "" };
        format!("{file}{catalogue}{any_rules}{protocol}{live}{bugs}{chaos}")
    }
}

fn readable(text: &str, name: &str) -> Option<Scenario> {
    match parse(text, DECLARATIONS) {
        Ok(scenario) => Some(scenario),
        Err(wrong) => {
            errors::complain(&wrong, text, name);
            None
        }
    }
}

impl Source {
    /// The scenario for a seed.
    pub fn text(&self, seed: u64) -> String {
        match self {
            Source::Random { protocol, bugs, live: false } => random_text_of(protocol, seed, bugs),
            Source::Random { protocol, bugs, live: true } => {
                liveness_test(random_run(protocol, seed, bugs)).to_string()
            }
            Source::Catalogue { any_rules: true } => chaos_text(seed, &random_bugs(seed)),
            Source::Catalogue { any_rules: false } => chaos_text(seed, &[]),
            // A text that has been parsed once can be parsed again.
            Source::Text(text) => match parse(text, DECLARATIONS) {
                Ok(scenario) => set_seed(text, &scenario, seed),
                Err(_) => text.clone(),
            },
        }
    }

    /// The declarations of the protocols that its scenarios may use.
    pub fn declarations(&self) -> Vec<&'static Declaration> {
        match self {
            Source::Random { protocol, .. } => {
                find(protocol).map(|known| known.declaration).into_iter().collect()
            }
            Source::Catalogue { .. } => protocols::DECLARATIONS.to_vec(),
            Source::Text(text) => input::declaration_of(text).into_iter().collect(),
        }
    }

    /// Whether its nodes run the user's program, which makes each run slow.
    pub fn has_program(&self) -> bool {
        matches!(self, Source::Text(text) if guests::are_in(text))
    }

    /// How many seeds a thread takes at a time.
    pub fn chunk(&self) -> u64 {
        if self.has_program() { 1 } else { CHUNK }
    }

    /// Whether its scenarios are generated to aim for full coverage. Those of `--live` are not.
    pub fn is_random(&self) -> bool {
        matches!(self, Source::Random { live: false, .. })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pieces_and_shards_cover_a_range_once() {
        let whole = seeds("7..260").expect("a range");
        for of in 1..=5 {
            let mut seen: Vec<u64> = (1..=of)
                .flat_map(|which| {
                    let shard = Shard { which, of };
                    whole.chunks(CHUNK).flat_map(move |piece| piece.of_shard(whole, shard))
                })
                .collect();
            seen.sort_unstable();
            assert_eq!(seen, (7..260).collect::<Vec<u64>>(), "{of} shards");
        }
        assert_eq!(
            seeds("0..18446744073709551615").expect("a range").chunks(CHUNK).take(3).count(),
            3
        );
    }
}
