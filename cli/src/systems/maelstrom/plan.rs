//! The tests that a command line asks for, each with its seed and its scenario.

use super::faults::{self, Fault};
use super::flags::Flags;
use super::values::{Nemeses, Preset};
use super::varied;
use crate::shared::file::{Limit, TextFile};
use happens_before::explore::vary::{RunNumber, Scope};
use happens_before::language::{ModuleLine, parse, set_program};
use happens_before_maelstrom::lab::Stage;
use happens_before_maelstrom::{Challenge, DECLARATIONS, Options};
use std::fs::File;
use std::io::Read;
use std::ops::RangeInclusive;
use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};

/// How many varied runs a seed has by default.
const VARIATIONS: u32 = 3;

pub struct Plan<'a> {
    pub flags: &'a Flags,
    /// None if the program runs as real processes.
    pub program: Option<Program>,
    stage: Option<&'static Stage>,
    /// The earlier stage that gives each seed its last varied run.
    repeated: Option<&'static Stage>,
    /// The tests of each seed.
    round: Vec<Options<'a>>,
    /// Empty unless the flags name the nodes.
    names: Vec<String>,
    first_seed: u64,
    seeds: u64,
    /// Which runs each seed has. The plain run has the number 0.
    variations: RangeInclusive<u32>,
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
    /// Whether that stage is an earlier one than the flags name.
    is_repeated: bool,
    pub number: RunNumber,
    pub options: Options<'a>,
    /// The time in which the clients make `options.rate` requests.
    pub rate_period_us: u64,
    pub names: Vec<String>,
    pub scenario: String,
    /// The faults that a varied run may get, until its scenario has them as lines.
    pub scope: Option<Scope>,
    pub is_simulated: bool,
    pub faults: Vec<Fault>,
}

impl<'a> Plan<'a> {
    pub fn new(flags: &'a Flags, nemeses: &'a Nemeses) -> Result<Plan<'a>, String> {
        flags.check_words()?;
        let (round, names) = flags.tests(&nemeses.drawn)?;
        let program = match is_module(flags.bin()) {
            true => Some(Program::Module(module_line(flags)?)),
            false => script(flags.bin())?.map(Program::JavaScript),
        };
        if program.is_none() {
            nemeses.check_for_processes()?;
        }
        if let (Some(Program::JavaScript(_)), Some(word)) = (&program, flags.arguments().next()) {
            return Err(format!(
                "“{}” cannot be passed to your program, because JavaScript in virtual time gets no \
                 arguments.",
                word.display()
            ));
        }
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        let stage = match flags.challenge {
            Some(Preset::Stage(stage)) => Some(stage),
            _ => None,
        };
        let (first_seed, usual_seeds) = match (flags.seed, stage) {
            (Some(it), _) => (it.seed, 1),
            (None, Some(stage)) => (1, stage.seeds),
            (None, None) => (now.subsec_micros().into(), 1),
        };
        let seeds = flags.test_count.map_or(usual_seeds, u64::from);
        let can_vary = match stage {
            Some(stage) => stage.variations() > 0,
            None => round.iter().any(|it| varied::is_possible(flags, it)),
        };
        let first = Options { seed: first_seed, ..round[0] };
        flags.check_effect(&first, program.is_some(), can_vary)?;
        let usual = stage.map_or(VARIATIONS, Stage::variations);
        let variations = match flags.seed.and_then(|it| it.only) {
            Some(1..) if program.is_none() => {
                return Err("only a program in virtual time has varied runs; leave out the dot \
                            and what follows it in --seed"
                    .to_string());
            }
            Some(only) => only..=only,
            None if program.is_some() && can_vary => 0..=flags.variations.unwrap_or(usual),
            None => 0..=0,
        };
        let has_varied_round = variations.start() < variations.end();
        let repeated = stage.and_then(Stage::repeated).filter(|_| has_varied_round);
        Ok(Plan { flags, program, stage, repeated, round, names, first_seed, seeds, variations })
    }

    /// How many tests there are in the first round of runs, which are usually the plain ones.
    pub fn count(&self) -> u64 {
        self.seeds * self.round.len() as u64
    }

    /// How many varied runs there are besides. Their places follow those of the first round.
    pub fn varied_count(&self) -> u64 {
        let rounds = u64::from(self.variations.end() - self.variations.start());
        self.count() * (rounds + u64::from(self.repeated.is_some()))
    }

    /// The place of the test that is played at this turn. Plain and varied runs take turns, so that a
    /// failure comes early.
    pub fn place_at(&self, turn: u64) -> u64 {
        let rounds = 1 + self.varied_count() / self.count();
        turn % rounds * self.count() + turn / rounds
    }

    /// The closing message for a challenge whose tests have all passed.
    pub fn achievement(&self) -> Option<String> {
        Some(match self.flags.challenge? {
            Preset::Stage(Stage { name, seeds, .. }) if self.seeds < *seeds => {
                format!("This was only a part of {name}, which is judged on {seeds} seeds.")
            }
            Preset::Stage(stage)
                if self.varied_count() < self.count() * u64::from(stage.variations()) =>
            {
                format!(
                    "This was only a part of {}, which is also judged on varied runs in virtual time.",
                    stage.name
                )
            }
            Preset::Stage(Stage { name, .. }) | Preset::Challenge(Challenge { name, .. }) => {
                format!("You have passed challenge {name}.")
            }
        })
    }

    pub fn test(&self, place: u64) -> Test<'a> {
        let length = self.round.len() as u64;
        let variation = self.variations.start() + (place / self.count()) as u32;
        let is_repeated = variation > *self.variations.end();
        let (stage, variation) =
            if is_repeated { (self.repeated, 1) } else { (self.stage, variation) };
        let number = RunNumber {
            seed: self.first_seed.wrapping_add(place % self.count() / length),
            variation,
        };
        let (seed, rate_period_us) = (number.scenario_seed(), self.flags.rate_period_us());
        let (options, subject, (lines, scope)) = match stage {
            Some(stage) => {
                let run = stage.run(number);
                let nodes = parse(&run.0, DECLARATIONS).map_or_default(|it| it.nodes());
                (Options { nodes, ..stage.options(seed) }, stage.name, run)
            }
            None => {
                let mut options = Options { seed, ..self.round[(place % length) as usize] };
                let scope = (number.variation > 0).then(|| varied::vary(self.flags, &mut options));
                let lines = options.scenario_with_rate_period(rate_period_us);
                let lines = match self.flags.challenge {
                    Some(Preset::Challenge(challenge)) => challenge.complete(&lines, &options),
                    _ => lines,
                };
                let lines = self.flags.nemeses().complete(&lines, &options);
                let is_kept = |line: &&str| scope.is_none() || !line.starts_with("at ");
                let lines = lines.split_inclusive('\n').filter(is_kept).collect();
                (options, options.workload.word(), (lines, scope))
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
        // A stage or a varied run chooses its faults during the run, so they are not known here.
        let faults = if stage.is_some() { Vec::new() } else { faults::of(&scenario, &names) };
        let is_simulated = self.program.is_some();
        Test {
            stage,
            is_repeated,
            number,
            options,
            rate_period_us,
            names,
            scenario,
            scope,
            is_simulated,
            faults,
        }
    }
}

impl Test<'_> {
    /// The flags that select only this test.
    pub fn replay_flags(&self) -> String {
        match self.stage.filter(|_| self.is_repeated) {
            Some(stage) => format!("--challenge {} --seed {}", stage.name, self.number),
            None => format!("--seed {}", self.number),
        }
    }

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
    match file.content {
        source if source.trim().is_empty() => Err(wrong("it is empty".to_string())),
        source => Ok(Some(source)),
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
    let arguments = flags.arguments().map(|it| word(it)).collect::<Result<_, _>>()?;
    Ok(ModuleLine::new(word(flags.bin().as_os_str())?, arguments))
}
