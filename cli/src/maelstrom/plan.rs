//! The tests that a command line asks for, each with its seed and its scenario.

use super::faults::{self, Fault};
use super::flags::Flags;
use super::values::Preset;
use crate::file::{Limit, TextFile};
use happens_before::language::{ModuleLine, set_program};
use happens_before_maelstrom::lab::Stage;
use happens_before_maelstrom::{Challenge, Options};
use std::fs::File;
use std::io::Read;
use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};

pub struct Plan<'a> {
    pub flags: &'a Flags,
    /// None if the program runs as real processes.
    pub program: Option<Program>,
    stage: Option<&'static Stage>,
    /// The tests of each seed.
    round: Vec<Options<'a>>,
    /// Empty unless the flags name the nodes.
    names: Vec<String>,
    first_seed: u64,
    seeds: u64,
}

/// A program that runs in virtual time.
pub enum Program {
    Module(ModuleLine),
    /// Its source.
    JavaScript(String),
}

/// One test, with everything that follows from its flags and its seed.
pub struct Test<'a> {
    /// Its stage of the Raft lab. The options then only approximate it.
    pub stage: Option<&'static Stage>,
    pub options: Options<'a>,
    /// The time in which the clients make `options.rate` requests.
    pub rate_period_us: u64,
    pub names: Vec<String>,
    pub scenario: String,
    pub is_simulated: bool,
    pub faults: Vec<Fault>,
}

impl<'a> Plan<'a> {
    pub fn new(flags: &'a Flags) -> Result<Plan<'a>, String> {
        let (round, names) = flags.tests()?;
        let program = match is_module(&flags.bin) {
            true => Some(Program::Module(module_line(flags)?)),
            false => script(&flags.bin)?.map(Program::JavaScript),
        };
        if program.is_none() {
            flags.nemeses().check_for_processes()?;
        }
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        let stage = match flags.challenge {
            Some(Preset::Stage(stage)) => Some(stage),
            _ => None,
        };
        let (first_seed, usual_seeds) = match (flags.seed, stage) {
            (Some(seed), _) => (seed, 1),
            (None, Some(stage)) => (1, stage.seeds),
            (None, None) => (now.subsec_micros().into(), 1),
        };
        let seeds = flags.test_count.map_or(usual_seeds, u64::from);
        Ok(Plan { flags, program, stage, round, names, first_seed, seeds })
    }

    pub fn count(&self) -> u64 {
        self.seeds * self.round.len() as u64
    }

    /// The closing message for a challenge whose tests have all passed.
    pub fn achievement(&self) -> Option<String> {
        Some(match self.flags.challenge? {
            Preset::Stage(Stage { name, seeds, .. }) if self.seeds < *seeds => {
                format!("This was only a part of {name}, which is judged on {seeds} seeds.")
            }
            Preset::Stage(Stage { name, .. }) | Preset::Challenge(Challenge { name, .. }) => {
                format!("You have passed challenge {name}.")
            }
        })
    }

    pub fn test(&self, place: u64) -> Test<'a> {
        let (length, stage) = (self.round.len() as u64, self.stage);
        let seed = self.first_seed.wrapping_add(place / length);
        let rate_period_us = self.flags.rate_period_us();
        let (options, subject, lines) = match stage {
            Some(stage) => (stage.options(seed), stage.name, stage.scenario(seed)),
            None => {
                let options = Options { seed, ..self.round[(place % length) as usize] };
                let lines = options.scenario_with_rate_period(rate_period_us);
                (options, options.workload.word(), self.flags.nemeses().complete(&lines, &options))
            }
        };
        let names =
            if self.names.is_empty() { numbered(options.nodes) } else { self.names.clone() };
        let mut scenario = format!("scenario \"Test of {subject}\"\n{lines}");
        match &self.program {
            Some(Program::Module(module)) => {
                scenario = scenario.replacen("\nnodes ", &format!("\n{module}\nnodes "), 1);
            }
            // The program comes first, so that its lines keep their numbers.
            Some(Program::JavaScript(source)) => scenario.insert_str(0, &set_program("", source)),
            None => {}
        }
        // A stage chooses its faults' targets during the run, so they are not known here.
        let faults = if stage.is_some() { Vec::new() } else { faults::of(&scenario, &names) };
        let is_simulated = self.program.is_some();
        Test { stage, options, rate_period_us, names, scenario, is_simulated, faults }
    }
}

impl Test<'_> {
    /// Whether the nodes' names differ from those in the scenario.
    pub fn has_own_names(&self) -> bool {
        self.names != numbered(self.options.nodes)
    }
}

fn numbered(nodes: u16) -> Vec<String> {
    (0..nodes).map(|node| format!("n{node}")).collect()
}

/// Whether a file is meant to be WebAssembly, by its name or its first bytes.
fn is_module(path: &Path) -> bool {
    path.extension().is_some_and(|it| it.eq_ignore_ascii_case("wasm"))
        || path.is_file() && starts_with(path, b"\0asm")
}

/// The source of a JavaScript file that cannot run by itself, because it has no `#!` line.
fn script(path: &Path) -> Result<Option<String>, String> {
    let is_javascript =
        |ending: &str| path.extension().is_some_and(|it| it.eq_ignore_ascii_case(ending));
    if !path.is_file() || !["js", "cjs"].into_iter().any(is_javascript) || starts_with(path, b"#!")
    {
        return Ok(None);
    }
    let wrong = |why: String| format!("cannot run {}: {why}.", path.display());
    let file = TextFile::open(path, Limit::SCENARIO).map_err(|why| wrong(why.to_string()))?;
    match file.text() {
        source if source.trim().is_empty() => Err(wrong("it is empty".to_string())),
        source => Ok(Some(source.to_string())),
    }
}

fn starts_with<const LENGTH: usize>(path: &Path, bytes: &[u8; LENGTH]) -> bool {
    let mut start = [0; LENGTH];
    File::open(path).and_then(|mut file| file.read_exact(&mut start)).is_ok() && start == *bytes
}

fn module_line(flags: &Flags) -> Result<ModuleLine, String> {
    let word = |word: &std::ffi::OsStr| {
        let is_plain = |sign: char| sign == ' ' || !sign.is_control() && !sign.is_whitespace();
        let text = word.to_str().filter(|text| text.chars().all(is_plain));
        text.map(String::from).ok_or_else(|| {
            format!("{word:?} cannot be written in a scenario; use only printable characters")
        })
    };
    let arguments = flags.arguments.iter().map(|it| word(it)).collect::<Result<_, _>>()?;
    Ok(ModuleLine::new(word(flags.bin.as_os_str())?, arguments))
}
