//! Maelstrom's command line, and the tests that it describes.

use super::levels::{self, Level};
use super::values::{self, Concurrency, Nemeses, Preset, Rate, Seed};
use crate::shared::file::{Limit, TextFile};
use crate::shared::output::cannot_apply;
use clap::{ArgAction, value_parser};
use happens_before_maelstrom::{Distribution, Nemesis, Options, Targets, Topology, Workload};
use std::ffi::OsString;
use std::path::{Path, PathBuf};

const NODES_MAX: u16 = 50;
const CLIENTS_MAX: u16 = 1_000;
/// The hyphen, and what a web page or a word processor may make of it.
const DASHES: [char; 12] = ['-', '\u{ad}', '‐', '‑', '‒', '–', '—', '―', '−', '﹘', '﹣', '－'];

/// The program, and how to run it.
#[derive(clap::Args)]
pub struct Flags {
    /// The program that runs one node, followed by its arguments. A WASI module, such as node.wasm,
    /// runs in virtual time, and so does a .js file without a #! line.
    #[arg(long = "bin", value_name = "FILE", required = true, num_args = 1.., action = ArgAction::Set)]
    program: Vec<OsString>,
    /// Words that follow neither the program nor `--`.
    #[arg(hide = true)]
    stray: Vec<OsString>,
    /// More arguments for the program, which may begin with a hyphen.
    #[arg(value_name = "ARGUMENT", last = true)]
    last_arguments: Vec<OsString>,
    /// Run the tests of a Gossip Glomers challenge, such as 3d, or of a stage of the Raft lab,
    /// raft-1 to raft-5.
    #[arg(long, value_name = "NAME", value_parser = values::challenge, conflicts_with = "Test")]
    pub challenge: Option<Preset>,
    /// Decides the requests, faults and latencies. It repeats a run in virtual time exactly, but not
    /// the timing of real processes. 18.3 is only the third varied run of seed 18 [default: random]
    #[arg(long, value_parser = values::seed)]
    pub seed: Option<Seed>,
    /// In virtual time, how many varied runs follow each seed. Their faults react to what the nodes
    /// do [default: 3, or that of a stage]
    #[arg(long, value_name = "COUNT", value_parser = value_parser!(u32).range(..=10_000))]
    pub variations: Option<u32>,
    /// Repeat the test with the following seeds, until it fails or has run this often. Tests in
    /// virtual time use all cores [default: 1, or the seeds of a stage]
    #[arg(long, value_name = "COUNT", value_parser = value_parser!(u32).range(1..))]
    pub test_count: Option<u32>,
    /// Do not shrink a test that fails in virtual time.
    #[arg(long)]
    pub no_shrink: bool,
    /// How long a real process may take to answer init, or leave its input unread [default: 10]
    #[arg(long = "node-timeout", value_name = "SECONDS", value_parser = values::seconds)]
    node_timeout_us: Option<u64>,
    /// Print the nodes' logs as they are written.
    #[arg(long)]
    pub log_stderr: bool,
    /// Print each message when it is sent.
    #[arg(long)]
    pub log_net_send: bool,
    /// Print each message when it is received.
    #[arg(long)]
    pub log_net_recv: bool,
    #[command(flatten)]
    test: Test,
    /// Maelstrom inherits this from Jepsen. No test here uses SSH.
    #[arg(long = "no-ssh", hide = true)]
    _no_ssh: bool,
}

/// The flags that a challenge decides.
#[derive(clap::Args)]
#[command(next_help_heading = "The test")]
struct Test {
    /// echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv, kafka, txn-rw-register or
    /// txn-list-append.
    #[arg(long, short, value_name = "NAME", default_value = "lin-kv", value_parser = values::workload)]
    workload: Workload,
    /// How many nodes to run, named n0, n1 and so on. Overrides --nodes [default: 5]
    #[arg(long, value_name = "COUNT", value_parser = value_parser!(u16).range(1..=i64::from(NODES_MAX)))]
    node_count: Option<u16>,
    /// The nodes' names, separated by commas.
    #[arg(long, short, visible_alias = "node", value_name = "NAMES", value_delimiter = ',', value_parser = values::node_name)]
    nodes: Vec<String>,
    /// A file with one node's name on each line.
    #[arg(long, value_name = "FILE")]
    nodes_file: Option<PathBuf>,
    /// How long the clients make requests.
    #[arg(long, value_name = "SECONDS", default_value = "60", value_parser = values::seconds)]
    time_limit: u64,
    /// The wait between healing the faults and the final reads.
    #[arg(long, value_name = "SECONDS", default_value = "10", value_parser = values::seconds)]
    recovery: u64,
    /// Requests per second, over all clients [default: 5]
    #[arg(long, value_parser = values::rate)]
    rate: Option<Rate>,
    /// The number of clients; 2n means two for each node.
    #[arg(long, value_name = "CLIENTS", default_value = "1n", value_parser = values::concurrency)]
    concurrency: Concurrency,
    /// The mean latency between servers [default: 0]
    #[arg(long, value_name = "MILLISECONDS", value_parser = values::milliseconds)]
    latency: Option<u64>,
    /// constant, uniform or exponential.
    #[arg(long, value_name = "NAME", default_value = "constant", value_parser = values::distribution)]
    latency_dist: Distribution,
    /// Faults to inject, separated by commas: partition, kill, pause and, in virtual time, crash and
    /// disk.
    #[arg(long, value_name = "FAULTS", value_delimiter = ',', value_parser = values::nemesis)]
    nemesis: Vec<&'static str>,
    /// The mean time between a fault and its repair, and until the next fault [default: 10]
    #[arg(long, value_name = "SECONDS", value_parser = values::seconds)]
    nemesis_interval: Option<u64>,
    /// The neighbours suggested for broadcast: grid, line, total, tree, tree2, tree3 or tree4
    /// [default: grid]
    #[arg(long, value_name = "NAME", value_parser = values::topology)]
    topology: Option<Topology>,
    /// The fraction of the operations that must succeed, or total.
    #[arg(long, value_name = "FRACTION", value_parser = values::availability)]
    availability: Option<u64>,
    /// The isolation levels that transactions must provide, separated by commas. Elle's names are
    /// accepted [default: strict-serializable]
    #[arg(long, value_name = "LEVELS", value_delimiter = ',', value_parser = levels::parse)]
    consistency_models: Vec<Level>,
    /// Keys in use at one time, for kafka and transactions [default: 10]
    #[arg(long, value_name = "COUNT", value_parser = value_parser!(u64).range(1..=1_000))]
    key_count: Option<u64>,
    /// The most reads and writes in one transaction [default: 4]
    #[arg(long, value_name = "COUNT", value_parser = value_parser!(u64).range(1..=100))]
    max_txn_length: Option<u64>,
    /// Writes after which a key is replaced, for kafka and transactions [default: 16]
    #[arg(long, value_name = "COUNT", value_parser = value_parser!(u64).range(1..=100_000))]
    max_writes_per_key: Option<u64>,
}

impl Flags {
    pub fn bin(&self) -> &Path {
        self.program[0].as_ref()
    }

    pub fn arguments(&self) -> impl Iterator<Item = &OsString> {
        self.program[1..].iter().chain(&self.last_arguments)
    }

    /// The tests, without their seeds, and the nodes' names if the flags give them.
    pub fn tests<'a>(
        &self,
        nemeses: &'a [Nemesis],
    ) -> Result<(Vec<Options<'a>>, Vec<String>), String> {
        if let Some(Preset::Challenge(challenge)) = self.challenge {
            return Ok((challenge.tests.to_vec(), Vec::new()));
        }
        let (test, usual) = (&self.test, Options::DEFAULT);
        let names = if test.node_count.is_some() { Vec::new() } else { test.names()? };
        let named = (!names.is_empty()).then_some(names.len() as u16);
        let nodes = test.node_count.or(named).unwrap_or(usual.nodes);
        let clients = match test.concurrency {
            Concurrency::Total(clients) => clients,
            Concurrency::PerNode(each) => each.saturating_mul(nodes),
        };
        if clients > CLIENTS_MAX {
            return Err(format!("--concurrency can be at most {CLIENTS_MAX} clients in all"));
        }
        let options = Options {
            workload: test.workload,
            nodes,
            clients,
            time_limit_us: test.time_limit,
            recovery_us: test.recovery,
            rate: test.rate.map_or(usual.rate, |it| it.requests),
            latency_us: test.latency.unwrap_or(usual.latency_us),
            distribution: test.latency_dist,
            nemeses,
            nemesis_interval_us: test.nemesis_interval.unwrap_or(usual.nemesis_interval_us),
            topology: test.topology.unwrap_or(usual.topology),
            consistency: usual.consistency,
            key_count: test.key_count.unwrap_or(usual.key_count),
            max_txn_length: test.max_txn_length.unwrap_or(usual.max_txn_length),
            max_writes_per_key: test.max_writes_per_key.unwrap_or(usual.max_writes_per_key),
            targets: Targets { availability_ppm: test.availability.unwrap_or(0), ..usual.targets },
            seed: usual.seed,
        };
        let levels = levels::combine(&test.consistency_models).strongest;
        let levels = if levels.is_empty() { vec![usual.consistency] } else { levels };
        let tests =
            levels.into_iter().map(|consistency| Options { consistency, ..options }).collect();
        Ok((tests, names))
    }

    pub fn node_timeout_us(&self) -> u64 {
        self.node_timeout_us.unwrap_or(10_000_000)
    }

    /// The time in which the clients make as many requests as a test's `rate` says.
    pub fn rate_period_us(&self) -> u64 {
        self.test.rate.map_or(1_000_000, |it| it.period_us)
    }

    /// Whether a varied run may choose its own rate.
    pub fn leaves_rate_open(&self) -> bool {
        self.challenge.is_none() && self.test.rate.is_none()
    }

    /// Whether it may choose its own latencies.
    pub fn leaves_latency_open(&self) -> bool {
        self.challenge.is_none()
            && self.test.latency.is_none()
            && self.test.latency_dist == Distribution::Constant
    }

    pub fn nemeses(&self) -> Nemeses {
        Nemeses::of(&self.test.nemesis)
    }

    /// The consistency models that are asked for, but can be checked only in part.
    pub fn approximated(&self) -> Vec<String> {
        levels::combine(&self.test.consistency_models).approximated
    }

    /// Refuses a word that is probably not meant for the program, because the test would then lack
    /// what that word asks for.
    pub fn check_words(&self) -> Result<(), String> {
        for word in self.program[1..].iter().chain(&self.stray).map(|it| it.to_string_lossy()) {
            let (signs, name) = word.split_at(word.find(char::is_alphabetic).unwrap_or(0));
            if signs.contains(DASHES)
                && !signs.contains(|it: char| it.is_numeric() || "./\\".contains(it))
            {
                return Err(format!(
                    "“{word}” is not a flag, because it does not begin with plain hyphens. Type \
                     --{name} again, or put it after -- if it is an argument for your program."
                ));
            }
        }
        self.stray.first().map_or(Ok(()), |word| {
            Err(format!(
                "“{}” belongs to no flag. Separate a flag's values with commas, and put your \
                 program's arguments right after it, or after --.",
                word.display()
            ))
        })
    }

    /// Refuses a flag that the test with these options would not honour.
    pub fn check_effect(
        &self,
        options: &Options,
        is_simulated: bool,
        can_vary: bool,
    ) -> Result<(), String> {
        let (test, workload) = (&self.test, self.test.workload);
        let has_txns = test.has_transactions();
        let has_keys = has_txns || workload == Workload::Kafka;
        let unused = &*format!("it has no effect on the workload {}", workload.word());
        let is_varied = self.variations > Some(0);
        let has_spread = test.latency_dist != Distribution::Constant;
        let flags = [
            (test.topology.is_some() && workload != Workload::Broadcast, "topology", unused),
            (!test.consistency_models.is_empty() && !has_txns, "consistency-models", unused),
            (test.max_txn_length.is_some() && !has_txns, "max-txn-length", unused),
            (test.key_count.is_some() && !has_keys, "key-count", unused),
            (test.max_writes_per_key.is_some() && !has_keys, "max-writes-per-key", unused),
            (
                test.nemesis_interval.is_some() && test.nemesis.is_empty(),
                "nemesis-interval",
                "there is no --nemesis",
            ),
            (has_spread && options.latency_us == 0, "latency-dist", "--latency is 0"),
            (
                self.node_timeout_us.is_some() && is_simulated,
                "node-timeout",
                "it has no effect in virtual time",
            ),
            (is_varied && !is_simulated, "variations", "real processes have no varied runs"),
            (is_varied && !can_vary, "variations", "this test has nothing to vary"),
        ];
        if let Some((_, flag, why)) = flags.into_iter().find(|it| it.0) {
            return Err(cannot_apply(&format!("--{flag}"), why));
        }
        let Some(idle) = test.nemesis.iter().find(|it| !Nemeses::of(&[it]).are_injected(options))
        else {
            return Ok(());
        };
        let why = match *idle {
            "partition" if options.nodes < 2 => "a partition needs at least two nodes",
            _ => "--time-limit leaves no time for that fault",
        };
        Err(cannot_apply(&format!("--nemesis {idle}"), why))
    }
}

impl Test {
    fn has_transactions(&self) -> bool {
        matches!(self.workload, Workload::TxnRwRegister | Workload::TxnListAppend)
    }

    fn names(&self) -> Result<Vec<String>, String> {
        let mut names = Vec::new();
        if let Some(path) = &self.nodes_file {
            let wrong = |why: String| format!("cannot use {}: {why}", path.display());
            let file = TextFile::open(path, Limit::SCENARIO).map_err(|it| wrong(it.to_string()))?;
            for line in file.content.lines().filter(|line| !line.trim().is_empty()) {
                names.push(values::node_name(line).map_err(wrong)?);
            }
            if names.is_empty() {
                return Err(wrong("it names no nodes".to_string()));
            }
        }
        names.extend_from_slice(&self.nodes);
        if names.len() > NODES_MAX.into() {
            return Err(format!("a test can have at most {NODES_MAX} nodes"));
        }
        match names.iter().enumerate().find(|(place, name)| names[..*place].contains(name)) {
            Some((_, name)) => Err(format!("the node {name} is named twice")),
            None => Ok(names),
        }
    }
}
