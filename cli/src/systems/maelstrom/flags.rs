//! Maelstrom's command line, and the tests that it describes.

use super::levels::{self, Levels};
use super::values::{self, Concurrency, Nemeses, Preset, Rate, Seed};
use crate::shared::file::{Limit, TextFile};
use clap::value_parser;
use happens_before_maelstrom::{Distribution, Options, Targets, Topology, Workload};
use std::ffi::OsString;
use std::path::PathBuf;

const NODES_MAX: u16 = 50;
const CLIENTS_MAX: u16 = 1_000;

/// The program, and how to run it.
#[derive(clap::Args)]
pub struct Flags {
    /// The program that runs one node. A WASI module, such as node.wasm, runs in virtual time, and so
    /// does a .js file without a #! line.
    #[arg(long, value_name = "FILE")]
    pub bin: PathBuf,
    /// Arguments for the program. Put -- before them if one begins with a hyphen.
    #[arg(value_name = "ARGUMENT")]
    pub arguments: Vec<OsString>,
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
    #[command(flatten)]
    ignored: Ignored,
}

/// Flags that Maelstrom inherits from Jepsen, and that mean nothing here.
#[derive(clap::Args)]
struct Ignored {
    #[arg(long, hide = true)]
    no_ssh: bool,
    #[arg(long, hide = true)]
    username: Option<OsString>,
    #[arg(long, hide = true)]
    password: Option<OsString>,
    #[arg(long, hide = true)]
    ssh_private_key: Option<OsString>,
    #[arg(long, hide = true)]
    strict_host_key_checking: bool,
    #[arg(long, hide = true)]
    leave_db_running: bool,
    #[arg(long, hide = true)]
    logging_json: bool,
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
    #[arg(long, value_name = "FAULTS", value_parser = values::nemeses)]
    nemesis: Option<Nemeses>,
    /// The mean time between a fault and its repair, and until the next fault.
    #[arg(long, value_name = "SECONDS", default_value = "10", value_parser = values::seconds)]
    nemesis_interval: u64,
    /// The neighbours suggested for broadcast: grid, line, total, tree, tree2, tree3 or tree4
    /// [default: grid]
    #[arg(long, value_name = "NAME", value_parser = values::topology)]
    topology: Option<Topology>,
    /// The fraction of the operations that must succeed, or total.
    #[arg(long, value_name = "FRACTION", value_parser = values::availability)]
    availability: Option<u64>,
    /// The isolation levels that transactions must provide, separated by commas. Elle's names are
    /// accepted [default: strict-serializable]
    #[arg(long, value_name = "LEVELS", value_parser = levels::parse)]
    consistency_models: Option<Levels>,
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
    /// The tests, without their seeds, and the nodes' names if the flags give them.
    pub fn tests(&self) -> Result<(Vec<Options<'_>>, Vec<String>), String> {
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
            nemeses: test.nemesis.as_ref().map_or(&[], |nemeses| &nemeses.drawn),
            nemesis_interval_us: test.nemesis_interval,
            topology: test.topology.unwrap_or(usual.topology),
            consistency: usual.consistency,
            key_count: test.key_count.unwrap_or(usual.key_count),
            max_txn_length: test.max_txn_length.unwrap_or(usual.max_txn_length),
            max_writes_per_key: test.max_writes_per_key.unwrap_or(usual.max_writes_per_key),
            targets: Targets { availability_ppm: test.availability.unwrap_or(0), ..usual.targets },
            seed: usual.seed,
        };
        let tests = match test.consistency_models.as_ref().filter(|_| test.has_transactions()) {
            Some(levels) => {
                levels.strongest.iter().map(|it| Options { consistency: it, ..options }).collect()
            }
            None => vec![options],
        };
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
        self.test.nemesis.clone().unwrap_or_default()
    }

    /// What the command line probably does not mean.
    pub fn warnings(&self, is_simulated: bool) -> Vec<String> {
        let words = self.arguments.iter().map(|word| word.to_string_lossy());
        let dashed = words.filter(|word| word.starts_with(['–', '—', '−'])).map(|word| {
            let flag = word.trim_start_matches(['–', '—', '−', '-']);
            format!(
                "{word} begins with a typographic dash, so it is passed to your program as an \
                 argument. Write --{flag} if you mean the flag."
            )
        });
        let (test, workload) = (&self.test, self.test.workload);
        let has_txns = test.has_transactions();
        let has_keys = has_txns || workload == Workload::Kafka;
        let unused = [
            ("topology", test.topology.is_some() && workload != Workload::Broadcast),
            ("consistency-models", test.consistency_models.is_some() && !has_txns),
            ("max-txn-length", test.max_txn_length.is_some() && !has_txns),
            ("key-count", test.key_count.is_some() && !has_keys),
            ("max-writes-per-key", test.max_writes_per_key.is_some() && !has_keys),
        ];
        let unused = unused.into_iter().filter(|(_, is_unused)| *is_unused).map(|(flag, _)| {
            format!("--{flag} has no effect on the workload {}.", workload.word())
        });
        let misplaced = [
            ("node-timeout", self.node_timeout_us.is_some() && is_simulated),
            ("variations", self.variations.is_some() && !is_simulated),
            ("no-shrink", self.no_shrink && !is_simulated),
        ];
        let mode = if is_simulated { "in virtual time" } else { "on real processes" };
        let misplaced = misplaced.into_iter().filter(|(_, is_misplaced)| *is_misplaced);
        let unused =
            unused.chain(misplaced.map(|(flag, _)| format!("--{flag} has no effect {mode}.")));
        let levels = test.consistency_models.iter().filter(|_| has_txns);
        let approximated = levels.flat_map(|levels| levels.warnings.clone());
        dashed.chain(unused).chain(approximated).chain(self.ignored.warnings()).collect()
    }
}

impl Ignored {
    fn warnings(&self) -> impl Iterator<Item = String> {
        let local = "the nodes run on this machine";
        let flags = [
            ("no-ssh", self.no_ssh, local),
            ("username", self.username.is_some(), local),
            ("password", self.password.is_some(), local),
            ("ssh-private-key", self.ssh_private_key.is_some(), local),
            ("strict-host-key-checking", self.strict_host_key_checking, local),
            ("leave-db-running", self.leave_db_running, "the nodes cannot outlive their network"),
            (
                "logging-json",
                self.logging_json,
                "the log is always text; report.json has the verdicts",
            ),
        ];
        let given = flags.into_iter().filter(|(_, is_given, _)| *is_given);
        given.map(|(flag, _, why)| format!("--{flag} is ignored, because {why}."))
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
