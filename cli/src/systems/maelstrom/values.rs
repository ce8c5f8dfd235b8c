//! Parsers for the values of Maelstrom's flags.

use happens_before::explore::vary::RunNumber;
use happens_before_maelstrom::lab::{STAGES, Stage};
use happens_before_maelstrom::{
    CHALLENGES, Challenge, Distribution, Nemesis, Options, Topology, Workload,
};

const SERVICES: [&str; 4] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];

fn one_of(words: &[&str]) -> String {
    format!("expected one of {}", words.join(", "))
}

pub fn workload(word: &str) -> Result<Workload, String> {
    Workload::named(word).ok_or_else(|| one_of(Workload::WORDS))
}

pub fn topology(word: &str) -> Result<Topology, String> {
    Topology::named(word).ok_or_else(|| one_of(Topology::WORDS))
}

/// What `--seed` names: a seed with all its runs, or one run of it.
#[derive(Clone, Copy)]
pub struct Seed {
    pub seed: u64,
    pub only: Option<u32>,
}

pub fn seed(text: &str) -> Result<Seed, String> {
    let RunNumber { seed, variation } = text.parse().map_err(|it| format!("expected {it}"))?;
    Ok(Seed { seed, only: text.contains('.').then_some(variation) })
}

/// What `--challenge` names.
#[derive(Clone, Copy)]
pub enum Preset {
    Challenge(&'static Challenge),
    Stage(&'static Stage),
}

pub fn challenge(name: &str) -> Result<Preset, String> {
    let names = CHALLENGES.iter().map(|it| it.name).chain(STAGES.iter().map(|it| it.name));
    let preset = Challenge::named(name).map(Preset::Challenge);
    preset.or(Stage::named(name).map(Preset::Stage)).ok_or_else(|| one_of(&Vec::from_iter(names)))
}

pub fn distribution(word: &str) -> Result<Distribution, String> {
    match word {
        "constant" => Ok(Distribution::Constant),
        "uniform" => Ok(Distribution::Uniform),
        "exponential" => Ok(Distribution::Exponential),
        _ => Err(one_of(&["constant", "uniform", "exponential"])),
    }
}

/// A list of faults, in which each occurs once.
pub struct Nemeses {
    /// The faults for the random schedule. A crash is scheduled as a kill, and converted later.
    pub drawn: Vec<Nemesis>,
    pub has_kills: bool,
    pub has_crashes: bool,
    pub has_disk_faults: bool,
}

/// The words of `--nemesis`.
const NEMESES: [&str; 5] = ["partition", "kill", "pause", "crash", "disk"];

pub fn nemesis(word: &str) -> Result<&'static str, String> {
    NEMESES.into_iter().find(|it| *it == word.trim()).ok_or_else(|| one_of(&NEMESES))
}

impl Nemeses {
    pub fn of(words: &[&str]) -> Nemeses {
        let mut drawn = Vec::new();
        for word in words {
            let nemesis = match *word {
                "partition" => Nemesis::Partition,
                "kill" | "crash" => Nemesis::Kill,
                "pause" => Nemesis::Pause,
                _ => continue,
            };
            drawn.extend((!drawn.contains(&nemesis)).then_some(nemesis));
        }
        let [has_kills, has_crashes, has_disk_faults] =
            ["kill", "crash", "disk"].map(|it| words.contains(&it));
        Nemeses { drawn, has_kills, has_crashes, has_disk_faults }
    }

    /// Whether a test with these options has any of the faults.
    pub fn are_injected(&self, options: &Options) -> bool {
        let options = Options { nemeses: &self.drawn, ..*options };
        self.complete(&options.scenario(), &options).contains("\nat ")
    }

    /// Fails if one of them cannot be applied to a real process.
    pub fn check_for_processes(&self) -> Result<(), &'static str> {
        if self.has_crashes {
            Err(
                "--nemesis crash needs the simulated disk, which real processes lack; use kill instead",
            )
        } else if self.has_disk_faults {
            Err("--nemesis disk needs the simulated disk, which real processes lack")
        } else if cfg!(windows) && self.drawn.contains(&Nemesis::Pause) {
            Err("processes cannot be paused on Windows")
        } else {
            Ok(())
        }
    }

    /// Adds the faults of disks to a scenario, and turns its kills into crashes: none, all or every
    /// other one.
    pub fn complete(&self, scenario: &str, options: &Options) -> String {
        let part = |(place, part): (usize, &str)| {
            let is_crash = self.has_crashes && (!self.has_kills || place.is_multiple_of(2));
            if is_crash { part.replace(" kill ", " crash ") } else { part.to_string() }
        };
        let mut scenario: String =
            scenario.split_inclusive(" kill ").enumerate().map(part).collect();
        if self.has_disk_faults && options.targets.availability_ppm == 0 {
            // An echo test asks for every answer, but these faults crash nodes.
            scenario = scenario.replace("set availability 100\n", "");
        }
        let faults = if self.has_disk_faults { options.disk_faults() } else { String::new() };
        scenario.replacen("\nend ", &format!("\n{faults}end "), 1)
    }
}

/// A decimal number times `scale`, if that is a whole number from 0 to `most`.
fn scaled(text: &str, scale: f64, most: u64) -> Option<u64> {
    let number = text.parse::<f64>().ok()? * scale;
    let is_whole = (number - number.round()).abs() < 1e-4;
    (is_whole && (0.0..=most as f64).contains(&number)).then_some(number.round() as u64)
}

/// Seconds, as microseconds.
pub fn seconds(text: &str) -> Result<u64, String> {
    let ms = scaled(text, 1e3, 3_000_000).filter(|ms| *ms > 0);
    Ok(1_000 * ms.ok_or("expected seconds from 0.001 to 3000, with at most three decimals")?)
}

/// Milliseconds, as microseconds.
pub fn milliseconds(text: &str) -> Result<u64, String> {
    Ok(scaled(text, 1e3, 30_000_000).ok_or("expected milliseconds from 0 to 30000")?)
}

/// A number of requests per period.
#[derive(Clone, Copy)]
pub struct Rate {
    pub requests: u64,
    pub period_us: u64,
}

/// A rate is approximate, so it is rounded to three decimals and five significant digits.
pub fn rate(text: &str) -> Result<Rate, String> {
    const RATE_MAX: f64 = 100_000.0;
    let is_valid = |rate: &f64| *rate == 0.0 || (0.001..=RATE_MAX).contains(rate);
    let rate =
        text.parse().ok().filter(is_valid).ok_or("expected 0, or a number from 0.001 to 100000")?;
    let suits = |seconds: &f64| (rate * seconds).fract() == 0.0 || rate * seconds * 10.0 > RATE_MAX;
    let seconds = [1.0, 10.0, 100.0].into_iter().find(suits).unwrap_or(1_000.0);
    Ok(Rate { requests: (rate * seconds).round() as u64, period_us: seconds as u64 * 1_000_000 })
}

/// A fraction, as parts per million.
pub fn availability(text: &str) -> Result<u64, String> {
    let ppm = scaled(if text == "total" { "1" } else { text }, 1e6, 1_000_000);
    Ok(ppm.ok_or("expected total, or a fraction from 0 to 1 with at most six decimals")?)
}

/// A number of clients.
#[derive(Clone, Copy)]
pub enum Concurrency {
    Total(u16),
    PerNode(u16),
}

pub fn concurrency(text: &str) -> Result<Concurrency, String> {
    let count = |digits: &str| digits.parse().ok().filter(|count| *count > 0);
    let concurrency = match text.strip_suffix('n') {
        Some(digits) => count(digits).map(Concurrency::PerNode),
        None => count(text).map(Concurrency::Total),
    };
    Ok(concurrency.ok_or("expected a number of clients such as 10, or per node such as 2n")?)
}

/// A node's name. It is also the name of its log file.
pub fn node_name(name: &str) -> Result<String, String> {
    let name = name.trim();
    let is_plain = name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-' || it == b'_');
    if !is_plain || !(1..=64).contains(&name.len()) {
        return Err("a node's name must be 1 to 64 letters, digits, - or _".to_string());
    }
    if name.starts_with('c') || SERVICES.contains(&name) {
        return Err("names that begin with c are for clients, and services have theirs".to_string());
    }
    Ok(name.to_string())
}
