//! The tests that a command line asks for, each with its seed and its scenario.

use super::faults::{self, Fault};
use super::flags::Flags;
use super::values::Preset;
use happens_before::language::ModuleLine;
use happens_before_maelstrom::lab::Stage;
use happens_before_maelstrom::{Challenge, Options};
use std::fs::File;
use std::io::Read;
use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};

pub struct Plan<'a> {
    pub flags: &'a Flags,
    /// None if the program runs as real processes.
    pub module: Option<ModuleLine>,
    stage: Option<&'static Stage>,
    /// The tests of each seed.
    round: Vec<Options<'a>>,
    /// Empty unless the flags name the nodes.
    names: Vec<String>,
    first_seed: u64,
    seeds: u64,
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
    pub faults: Vec<Fault>,
}

impl<'a> Plan<'a> {
    pub fn new(flags: &'a Flags) -> Result<Plan<'a>, String> {
        let (round, names) = flags.tests()?;
        let module = is_module(&flags.bin).then(|| module_line(flags)).transpose()?;
        if module.is_none() {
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
        Ok(Plan { flags, module, stage, round, names, first_seed, seeds })
    }

    pub fn count(&self) -> u64 {
        self.seeds * self.round.len() as u64
    }

    /// What it means for a challenge that all the tests have passed.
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
                (options, options.workload.word(), self.flags.nemeses().with_crashes(&lines))
            }
        };
        let names =
            if self.names.is_empty() { numbered(options.nodes) } else { self.names.clone() };
        let mut scenario = format!("scenario \"Test of {subject}\"\n{lines}");
        if let Some(module) = &self.module {
            scenario = scenario.replacen("\nnodes ", &format!("\n{module}\nnodes "), 1);
        }
        // A stage aims its faults as it runs, so they are not known here.
        let faults = if stage.is_some() { Vec::new() } else { faults::of(&scenario, &names) };
        Test { stage, options, rate_period_us, names, scenario, faults }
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
    let mut start = [0; 4];
    path.extension().is_some_and(|it| it.eq_ignore_ascii_case("wasm"))
        || path.is_file()
            && File::open(path).and_then(|mut file| file.read_exact(&mut start)).is_ok()
            && start == *b"\0asm"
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
