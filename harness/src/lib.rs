//! Tests your distributed protocol under random faults, from `cargo test`.
//!
//! Write the protocol with the [kit](happens_before::kit). Its nodes do no I/O, so a deterministic
//! simulator can run them; [`Process`](happens_before::process::Process) explains that model.
//! [`Harness`] then runs the protocol once for each seed, with crashes, partitions, pauses, disk
//! faults, clock drift, and lost and duplicated messages.
//!
//! Each run checks your invariants, and that the clients' history is linearizable. That last check
//! needs no code beyond the [`Machine`](happens_before::machine::Machine) that the clients believe
//! they are talking to. When a run fails, the harness shrinks it to a short scenario that fails in
//! the same way, and records it for the playground.
//!
//! # A complete protocol and its test
//!
//! This key-value store has one server with a disk, and two clients that read and write. Any
//! message may be lost or duplicated, and the server may lose power at any moment.
//!
//! ```
#![doc = include_str!("../tests/harness/store.rs")]
//! # survives_chaos();
//! ```
//!
//! Remove the line that remembers each client's latest answer, and the test fails within a few
//! seeds: a write that was sent twice takes effect twice, and a client sees it.
//!
//! The tutorial "Write a protocol" (`docs/tutorial.md`) goes further. It builds a protocol with its
//! own operations, an invariant, and a bug that a test can switch on.
//!
//! # Reading a failure
//!
//! This report comes from a store that replies before its write is on disk:
//!
//! ```text
//! “not durable” fails with seed 18, run 19.
//!
//! Clients see one copy: violated at 8.600 s.
//! c1's “get x” returned “4143”, despite c1's “append x 47”.
//!
//! The smallest scenario found that fails in the same way, at 1.035 s:
//! c1's “get x” returned “3”, despite c1's “append x 1”.
//!
//!     scenario "not durable"
//!     protocol store
//!     nodes 1
//!     seed 18
//!     client c1 every 20ms put x or get x or append x
//!     at 0s disk n1 fails for 200ms
//!     at 900ms restart n1
//!     at 900ms kill c1
//!     at 900ms restart c1
//!     end 1100ms
//!
//! Recorded:  happens-before open target/happens-before/not-durable-18.jsonl
//! Replay:    HAPPENS_BEFORE_SEED=18 cargo test -p store chaos -- --exact --include-ignored
//! ```
//!
//! The seed, the violation and the replay command are printed at once, and the rest follows after
//! shrinking. Shrinking keeps the test's settings, and stays within its range of nodes. The
//! `Recorded` command shows the run in a browser; a built-in protocol also gets a link.
//!
//! To keep a failure as a regression test, pass its scenario to [`Harness::scenario`].
//! `docs/scenario.md` describes the language.
//!
//! # What is checked
//!
//! | Check | Where it comes from |
//! |---|---|
//! | Linearizability | The declaration's checks have a row made by [`CheckInfo::linearizable`], as the default ones do |
//! | Your invariants | A closure over the servers ([`Harness::always`]), or a [`Checker`](happens_before::check::Checker) if it must see every effect |
//! | "Assumptions hold" | A failed `cx.ensure` or a panic, which is reported with its message and location |
//! | Determinism | Every 16th run is repeated, and the test fails at the first event that differs |
//! | "Clients are answered" | A test fails if its clients get no reply in any run. A test without clients needs an invariant instead, unless the protocol has no operations |
//!
//! A panic in a handler halts only that node. A panic anywhere else, such as in the `Machine` or in
//! `status`, ends the run. Both are shrunk like any other failure.
//!
//! A checker's invariant holds only if [`Protocol::judgement`] says what it has examined. One that
//! no run has judged does not fail the test, but the harness prints a note. To require it, assert
//! that [`Tally::never_judged`] is empty.
//!
//! # Common mistakes
//!
//! - **Nondeterminism.** Take time and randomness only from the context. Iterating over a
//!   `HashMap`, reading a system clock, starting a thread or using a memory address makes runs
//!   differ.
//! - **Calling `cx.reply` on a server.** That call ends a client's operation without using the
//!   network. A server sends a message instead, and the kit's `Client` calls `reply` when it
//!   arrives.
//! - **Answering before the write is durable.** Pass `cx.written()` as the last argument of
//!   `cx.send`. With `WriteId::NONE` the message leaves at once, and a crash may then lose the
//!   record.
//!
//! # Seeds and speed
//!
//! | Environment variable | Effect |
//! |---|---|
//! | `HAPPENS_BEFORE_SEED=18` | Runs only this seed |
//! | `HAPPENS_BEFORE_SEEDS=0..100000` | Runs these seeds instead of the test's own |
//! | `RUST_TEST_THREADS=1` | Uses this many threads instead of all cores. The reported seed is always the lowest that fails |
//! | `HAPPENS_BEFORE_PAGE=URL` | The playground that links point to |
//!
//! Runs are several times as fast with an optimised simulator. These lines in your workspace's
//! `Cargo.toml` optimise all dependencies, and leave your own code as it is:
//!
//! ```toml
//! [profile.dev.package."*"]
//! opt-level = 1
//! ```
//!
//! # Testing an existing library
//!
//! A library that does no I/O of its own can be wrapped in a `Process`, which need not be `Clone`.
//! The repository's `tests/guests` does this for TiKV's `raft` and for `omnipaxos`.

mod failure;
mod guard;
#[doc(hidden)]
pub mod parallel;
mod play;
mod seeds;
mod shrink;
mod sweep;

pub use failure::{Failure, link, link_note};
pub use happens_before;
pub use happens_before::explore::{CheckCounts, Tally};

use guard::caught;
use happens_before::declare::{Argument, CheckInfo, CheckKind, Declaration, Operation};
use happens_before::draw::{Purpose, between, draw};
use happens_before::language::{Kind, ProtocolLine, Span, parse, set_seed};
use happens_before::process::NodeId;
use happens_before::protocols::{Registered, find};
use happens_before::recorded::{ExternalViolation, record};
use happens_before::run::{PLAY_US, Run};
use happens_before::world::{Processes, Protocol, World};
use play::{Detector, Finding};
use shrink::Failing;
use std::io::Write;
use std::marker::PhantomData;
use std::ops::{Range, RangeInclusive};
use std::path::PathBuf;
use std::time::Duration;
use sweep::{End, open_checks};

/// One run in this many is repeated to check determinism, and another has its whole history
/// searched.
const EXPENSIVE_CHECK_INTERVAL: u64 = 16;

/// Receives a failure before it is shrunk.
type OnFailure<'a> = &'a dyn Fn(&Failure);

/// Tests a property of the world. An `Err` says what is wrong.
type Property = Box<dyn Fn(&World) -> Result<(), String> + Sync>;

/// A property of the whole cluster that is checked after every event.
struct Invariant {
    name: String,
    holds: Property,
}

/// A test that runs the protocol `P` under random faults, once for each seed.
///
/// Start with [`new`](Harness::new), change what you need, and call [`run`](Harness::run). The
/// [crate's documentation](crate) has a complete protocol, and explains what is checked. This
/// example tests its `Store`:
///
/// ```
/// # mod store {
/// #     include!(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/harness/store.rs"));
/// # }
/// # use store::Store;
/// use happens_before_test::Harness;
/// use std::time::Duration;
///
/// let tally = Harness::<Store>::new("a store on a slow network")
///     .nodes(1..=1)
///     .clients(3)
///     .workload("every 50ms put x or get x")
///     .line("latency 5ms..40ms")
///     .chaos(3..=8, "crash partition")
///     .lasting(Duration::from_secs(5))
///     .seeds(0..10)
///     .run();
/// assert_eq!(tally.runs, 10);
/// assert!(tally.times("operations", "answered") > 0);
/// ```
pub struct Harness<P: Protocol> {
    name: String,
    nodes: RangeInclusive<u16>,
    clients: u16,
    workload: String,
    bugs: Vec<String>,
    lines: Vec<String>,
    lasting: Duration,
    seeds: Option<Range<u64>>,
    scenario: Option<String>,
    chaos: (RangeInclusive<u8>, String),
    invariants: Vec<Invariant>,
    protocol: PhantomData<fn() -> P>,
}

impl<P: Protocol> Harness<P> {
    pub(crate) const KNOWN: &'static [Registered] = &[Registered {
        declaration: P::DECLARATION,
        cast: |setup| Box::new(Processes::<P>::guarded(setup, guard::guard)),
    }];

    /// A test with the default settings. `name` appears in reports and in the names of recordings.
    ///
    /// The defaults are seeds 0 to 99, three servers, ten seconds of virtual time, and chaos of
    /// intensity 5. If the protocol declares operations, two clients each try one every 20 ms.
    #[must_use]
    pub fn new(name: &str) -> Harness<P> {
        let operations = operations(P::DECLARATION);
        Harness {
            name: name.to_string(),
            nodes: 3..=3,
            clients: if operations.is_empty() { 0 } else { 2 },
            workload: format!("every 20ms {operations}"),
            bugs: Vec::new(),
            lines: Vec::new(),
            lasting: Duration::from_secs(10),
            seeds: None,
            scenario: None,
            chaos: (5..=5, String::new()),
            invariants: Vec::new(),
            protocol: PhantomData,
        }
    }

    /// Sets the number of servers. Each seed draws one from the range.
    #[must_use]
    pub fn nodes(mut self, nodes: RangeInclusive<u16>) -> Self {
        self.nodes = nodes;
        self
    }

    /// Sets the number of clients. Without clients, only invariants and assertions are tested.
    #[must_use]
    pub fn clients(mut self, clients: u16) -> Self {
        self.clients = clients;
        self
    }

    /// Sets what each client does, in the words of a scenario: `every 20ms put x or get x`.
    #[must_use]
    pub fn workload(mut self, workload: &str) -> Self {
        self.workload = workload.to_string();
        self
    }

    /// Switches on one of the bugs that the protocol declares. Use it with
    /// [`try_run`](Harness::try_run) to show that the test is strong enough to find such a bug.
    #[must_use]
    pub fn bug(mut self, name: &str) -> Self {
        self.bugs.push(name.to_string());
        self
    }

    /// Adds a line to every run's scenario, such as `latency 1ms..50ms`, `set heartbeat 75ms` or
    /// `always one leader per term`.
    #[must_use]
    pub fn line(mut self, line: &str) -> Self {
        self.lines.push(line.to_string());
        self
    }

    /// Sets how long each run lasts, in virtual time.
    #[must_use]
    pub fn lasting(mut self, span: Duration) -> Self {
        self.lasting = span;
        self
    }

    /// Sets the seeds to run. `HAPPENS_BEFORE_SEED` and `HAPPENS_BEFORE_SEEDS` in the environment
    /// override them.
    #[must_use]
    pub fn seeds(mut self, seeds: Range<u64>) -> Self {
        self.seeds = Some(seeds);
        self
    }

    /// Runs this scenario instead of generated ones. It has its own nodes, clients, length and
    /// faults; the harness adds only what [`bug`](Harness::bug) and [`line`](Harness::line) name.
    ///
    /// A scenario with a `seed` line runs only with that seed, unless [`seeds`](Harness::seeds)
    /// names others. So the scenario that a failure prints fails again.
    #[must_use]
    pub fn scenario(mut self, text: &str) -> Self {
        self.scenario = Some(text.to_string());
        self
    }

    /// Sets the random faults. Each seed draws an `intensity` from the range: 1 is an occasional
    /// fault, 10 is the maximum, and 0 is none at all.
    ///
    /// `kinds` is the rest of a scenario's `chaos` line: any of
    /// `crash partition pause clock disk link`, or all of them if it names none. It may add
    /// `keep-majority`, which keeps most servers up and connected, or `beyond-model`, which
    /// includes faults that the protocol does not claim to tolerate.
    #[must_use]
    pub fn chaos(mut self, intensity: RangeInclusive<u8>, kinds: &str) -> Self {
        self.chaos = (intensity, kinds.to_string());
        self
    }

    /// Adds an invariant that must hold after every event. `holds` reads the [`Servers`], and
    /// returns an `Err` that says what is wrong.
    ///
    /// ```
    /// # mod store {
    /// #     include!(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/harness/store.rs"));
    /// # }
    /// # use happens_before_test::Harness;
    /// # use store::Store;
    /// let failure = Harness::<Store>::new("availability")
    ///     .nodes(1..=1)
    ///     .always("A server is up", |servers| match servers.up().count() {
    ///         0 => Err("Every server is down.".to_string()),
    ///         _ => Ok(()),
    ///     })
    ///     .try_run()
    ///     .expect_err("chaos crashes the only server");
    /// assert_eq!(failure.check, "A server is up");
    /// ```
    #[must_use]
    pub fn always(
        mut self,
        name: &str,
        holds: impl Fn(Servers<'_, P>) -> Result<(), String> + Sync + 'static,
    ) -> Self {
        let holds = Box::new(move |world: &World| holds(Servers { world, protocol: PhantomData }));
        self.invariants.push(Invariant { name: name.to_string(), holds });
        self
    }

    /// Runs all seeds, and returns counts of what they exercised. It prints a note for each check
    /// that no run judged, or whose budget ran out in some; [`Tally::checks`] has those counts.
    ///
    /// # Panics
    /// With a report, at the first seed that fails. Also if the scenario or the seeds in the
    /// environment cannot be parsed.
    #[track_caller]
    pub fn run(self) -> Tally {
        // Shrinking can take a while, so bypass the test runner's capture of `eprintln!`.
        let on_failure = |failure: &Failure| {
            let (headline, replay) = (failure.headline(), &failure.replay);
            let notice = format!("\n{headline}\nReplay:    {replay}\nShrinking the scenario...\n");
            _ = std::io::stderr().write_all(notice.as_bytes());
        };
        match self.sweep(&on_failure) {
            Ok(tally) => {
                _ = std::io::stderr().write_all(open_checks(&self.name, &tally).as_bytes());
                tally
            }
            Err(failure) => panic!("\n{failure}"),
        }
    }

    /// Like [`run`](Harness::run), but returns a failure instead of panicking, and prints nothing.
    ///
    /// # Errors
    /// The failure of the lowest seed that fails, after shrinking.
    ///
    /// # Panics
    /// If the scenario or the seeds in the environment cannot be parsed.
    #[track_caller]
    pub fn try_run(self) -> Result<Tally, Box<Failure>> {
        self.sweep(&|_| {})
    }

    #[track_caller]
    fn sweep(&self, on_failure: OnFailure<'_>) -> Result<Tally, Box<Failure>> {
        let seeds = match seeds::from_env_or(self.own_seeds()) {
            Ok(seeds) => seeds,
            Err(error) => panic!("{error}"),
        };
        let sweep::Swept { tally, ended } = self.play_all(&seeds);
        match ended {
            Some((seed, End::Fails(failing))) => {
                return Err(self.failure(seed, seed - seeds.start + 1, failing, on_failure));
            }
            Some((_, End::Unreadable(text, diagnostics))) => {
                let errors =
                    diagnostics.iter().map(|diagnostic| diagnostic.render(&text, &self.name));
                panic!("the scenario cannot be read\n{}", errors.collect::<Vec<_>>().join("\n"))
            }
            None => {}
        }
        let text = self.scenario_for(seeds.start);
        if tally.times("operations", "answered") == 0 && self.needs_answers(&text) {
            let statement = "No client got a reply in any run, so nothing was tested.";
            let found = Finding {
                check: "Clients are answered".to_string(),
                statement: statement.to_string(),
                time_us: 0,
                detector: Detector::Run,
                location: None,
            };
            return Err(self.failure(seeds.start, tally.runs, Failing { text, found }, on_failure));
        }
        Ok(tally)
    }

    /// The seeds that the test names, or else its scenario's seed, or else the default ones.
    fn own_seeds(&self) -> Range<u64> {
        let of_scenario = || {
            let scenario = parse(&self.own_scenario()?, &[P::DECLARATION]).ok()?;
            let has_seed = scenario.statements.iter().any(|s| matches!(s.kind, Kind::Seed(_)));
            has_seed.then(|| scenario.seed()..scenario.seed().saturating_add(1))
        };
        self.seeds.clone().or_else(of_scenario).unwrap_or(0..100)
    }

    /// Whether the test proves nothing unless a client is answered. That is so if it has clients,
    /// or if the protocol has operations and there is no invariant to check instead.
    fn needs_answers(&self, text: &str) -> bool {
        let declared = P::DECLARATION;
        let clients = parse(text, &[declared]).is_ok_and(|scenario| scenario.clients().count() > 0);
        let is_builtin = |check: &CheckInfo| check.kind() != CheckKind::Invariant;
        let has_invariants = !self.invariants.is_empty() || !declared.checks.iter().all(is_builtin);
        clients || !declared.operations.is_empty() && !has_invariants
    }

    /// The test's own scenario, if it has one, with the test's lines and bugs added.
    fn own_scenario(&self) -> Option<String> {
        let mut lines: Vec<&str> = self.scenario.as_ref()?.lines().collect();
        lines.extend(self.lines.iter().map(String::as_str));
        let text = lines.join("\n") + "\n";
        match parse(&text, &[P::DECLARATION]) {
            Ok(mut scenario) if !self.bugs.is_empty() => {
                for statement in &mut scenario.statements {
                    let Kind::Protocol(ProtocolLine { bugs, .. }) = &mut statement.kind else {
                        continue;
                    };
                    for bug in &self.bugs {
                        if !bugs.contains(bug) {
                            bugs.push(bug.clone());
                        }
                    }
                }
                // An unknown bug is reported when this text is parsed for its run.
                Some(scenario.to_string())
            }
            _ => Some(text),
        }
    }

    /// The scenario for a seed.
    fn scenario_for(&self, seed: u64) -> String {
        if let Some(text) = self.own_scenario() {
            return match parse(&text, &[P::DECLARATION]) {
                Ok(scenario) => set_seed(&text, &scenario, seed),
                Err(_) => text,
            };
        }
        let drawn = |key: u64, low: u64, high: u64| {
            between(draw(seed, Purpose::Generate, &[key]), low, high.max(low))
        };
        let nodes = drawn(0, (*self.nodes.start()).into(), (*self.nodes.end()).into());
        let end_us = self.lasting.as_micros() as u64;
        let bugs = match self.bugs.as_slice() {
            [] => String::new(),
            bugs => format!(" with bug {}", bugs.join(", ")),
        };
        let mut lines = vec![
            format!("scenario \"{}\"", self.name.replace(['"', '\\'], "'")),
            format!("protocol {}{bugs}", P::DECLARATION.name),
            format!("nodes {nodes}"),
            format!("seed {seed}"),
        ];
        lines
            .extend((1..=self.clients).map(|client| format!("client c{client} {}", self.workload)));
        lines.extend(self.lines.iter().cloned());
        let (intensity, kinds) = &self.chaos;
        match drawn(1, (*intensity.start()).into(), (*intensity.end()).into()).min(10) {
            0 => {}
            intensity => lines.push(format!("chaos intensity={intensity} {kinds}")),
        }
        lines.push(format!("end {}", Span(end_us)));
        lines.join("\n") + "\n"
    }

    /// Reports a failure to `on_failure`, then shrinks and records it.
    fn failure(
        &self,
        seed: u64,
        runs: u64,
        failing: Failing,
        on_failure: OnFailure<'_>,
    ) -> Box<Failure> {
        let mut failure = Failure::new(&self.name, seed, runs, &failing);
        on_failure(&failure);
        let shrunk = self.shrink(failing);
        let recorded = caught(|| self.record(&shrunk, seed));
        failure.trace = recorded.unwrap_or_else(|_| Err("the run panics".to_string()));
        failure.shrunk = shrunk.text;
        (failure.shrunk_statement, failure.shrunk_us) =
            (shrunk.found.statement, shrunk.found.time_us);
        // Compare versions, not addresses: each crate may have its own copy of a constant.
        let same = |known: &Declaration| known.version == P::DECLARATION.version;
        if find(P::DECLARATION.name).is_some_and(|known| same(known.declaration)) {
            failure.link = Some(failure::link(&failure.shrunk, failure.shrunk_us));
        }
        Box::new(failure)
    }

    /// Records the shrunk run up to its failure, and returns the file's path.
    fn record(&self, failing: &Failing, seed: u64) -> Result<PathBuf, String> {
        let Finding { check, statement, time_us, detector, .. } = failing.found.clone();
        if check == play::ENDS {
            return Err("the run reached a limit".to_string());
        }
        let Ok(mut run) = Run::among(&failing.text, Self::KNOWN) else {
            return Err("the scenario cannot be parsed".to_string());
        };
        // The run does not know the test's own invariants, so add this one to the recording.
        let extra =
            (detector == Detector::Test).then_some(ExternalViolation { check, statement, time_us });
        let until_us = if time_us > 0 { time_us } else { PLAY_US };
        let until_us = until_us.min(run.end_us().unwrap_or(u64::MAX));
        let mut file = String::new();
        let mut json_error = None;
        record(&mut run, until_us, extra, &mut |line| match serde_json::to_string(line) {
            Ok(line) => file += &(line + "\n"),
            Err(error) => json_error = Some(error.to_string()),
        });
        let path = failure::trace_path(&self.name, seed);
        let folder = path.parent().unwrap_or(&path);
        let saved = std::fs::create_dir_all(folder).and_then(|()| std::fs::write(&path, file));
        match (json_error, saved) {
            (Some(json_error), _) => Err(json_error),
            (None, Err(error)) => Err(format!("{}: {error}", path.display())),
            (None, Ok(())) => Ok(path),
        }
    }
}

/// The servers at one moment of a run, as an invariant of [`Harness::always`] sees them.
pub struct Servers<'a, P> {
    world: &'a World,
    protocol: PhantomData<P>,
}

impl<'a, P: Protocol> Servers<'a, P> {
    /// The ID and the process of each server that is not down.
    pub fn up(&self) -> impl Iterator<Item = (NodeId, &'a P::Process)> {
        let world = self.world;
        let servers = (0..world.kernel.servers).map(NodeId);
        servers.filter_map(|node| Some((node, world.process_of::<P>(node)?)))
    }

    /// The whole simulation: clocks, disks, links and the clients' history.
    pub fn world(&self) -> &'a World {
        self.world
    }
}

/// A workload of the declared operations, such as "put x or get x". The last value of each is left
/// for the simulator to fill in. An operation with several keys gets different ones: "move x y".
fn operations(declaration: &Declaration) -> String {
    let call = |operation: &Operation| {
        let is_key = |argument: &Argument| *argument == Argument::Key;
        let needed = operation.arguments.iter().rposition(is_key).map_or(0, |index| index + 1);
        let (needed, optional) = operation.arguments.split_at(needed);
        let mut keys = ["x", "y", "z"].iter().cycle();
        let mut call = operation.name.to_string();
        for argument in needed {
            let word = if is_key(argument) { keys.next() } else { None };
            call = call + " " + word.unwrap_or(&"1");
        }
        // The simulator fills in only one value, so skip an operation that needs more.
        (optional.len() <= 1).then_some(call)
    };
    let calls: Vec<String> = declaration.operations.iter().filter_map(call).collect();
    calls.join(" or ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_operation_is_called_with_all_the_keys_that_it_needs() {
        use Argument::{Key, Value};
        const fn operation(name: &'static str, arguments: &'static [Argument]) -> Operation {
            Operation { name, arguments, about: "" }
        }
        const BANK: &Declaration = &Declaration {
            operations: &[
                operation("count", &[]),
                operation("move", &[Key, Key, Value]),
                operation("pay", &[Value, Key]),
                operation("swap", &[Key, Value, Value]),
            ],
            ..Declaration::minimal("bank", &[])
        };
        assert_eq!(operations(BANK), "count or move x y or pay 1 x");
        assert_eq!(operations(&Declaration::minimal("store", &[])), "put x or get x or append x");
    }
}
