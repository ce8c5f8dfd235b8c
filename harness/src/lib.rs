//! Your own protocol under chaos, from `cargo test`.
//!
//! Write the protocol with the [kit](happens_before::kit). Its nodes do no I/O: they are told what
//! happened and answer with effects, so that a simulator can run them. [`Harness`] then
//! plays it over as many seeds as you like, with crashes, power cuts, partitions, pauses,
//! drifting clocks, lost and doubled messages, and judges each run: the invariants that you
//! give, and whether the clients' history is linearizable. That last check is free: it needs
//! only the [`Machine`](happens_before::machine::Machine) that the clients believe they talk to.
//!
//! A failure prints the seed, the violated check in words, the shortest scenario that still
//! fails in that way, the command that shows its recording in a browser, a link
//! for protocols of the catalogue, and the command that plays just that seed again.
//!
//! # A whole protocol and its test
//!
//! One server, a key-value store on a disk. Two clients write and read; each message may be
//! lost or doubled, the server may lose power at any moment.
//!
//! ```
#![doc = include_str!("../tests/harness/store.rs")]
//! # survives_chaos();
//! ```
//!
//! Take out the line that remembers what a client was answered, and the test fails within a
//! few seeds: a write that was sent twice takes effect twice, and a client sees it.
//!
//! # What it looks like when it fails
//!
//! ```text
//! “not durable” fails with seed 18, run 19.
//!
//! Clients see one copy: violated at 8.600 s.
//! c1's “get x” returned “4143”, despite c1's “append x 47”.
//!
//! The shortest text that fails in this way, at 1.035 s:
//! c1's “get x” returned “3”, despite c1's “append x 1”.
//!
//!     scenario "not durable"
//!     protocol mistaken
//!     nodes 1
//!     seed 18
//!     client c1 every 20ms put x or get x or append x
//!     set mistake 1
//!     at 0s disk n1 fails for 200ms
//!     at 900ms restart n1
//!     at 900ms kill c1
//!     at 900ms restart c1
//!     end 1100ms
//!
//! Recorded:  happens-before open target/happens-before/not-durable-18.jsonl
//! Replay:    HAPPENS_BEFORE_SEED=18 cargo test -p mistaken chaos -- --exact --include-ignored
//! ```
//!
//! Seed, statement and replay command are printed at once, the rest when a shorter text has been
//! looked for. What the test itself chose, nodes and settings, stays as it is.
//!
//! # Your own operations, checks and bugs
//!
//! Clients need not talk to a key-value store. The tutorial "Write a protocol" (`docs/tutorial.md`)
//! builds a protocol with its own `Machine`, a `Checker` that sees every effect, and a bug that a
//! test can switch on.
//!
//! # What to know
//!
//! - **Time, randomness, order** come from the context alone. Every 16th run is played twice at
//!   once; the first event that differs fails the test by name. A hash map that is iterated, a
//!   clock, a thread or an address makes every run another.
//! - **A panic** of a process is a verdict, "Assumptions hold", with its message and place. The
//!   node halts, the others go on, the test goes on to shrink it. A panic elsewhere, in the
//!   machine or in what is asked between handlers, ends the run and fails in the same way.
//! - **Only clients call `cx.reply`**: it ends an operation of the workload. A server answers by a
//!   message to the client. The stock client does all of that.
//! - **Durability is a field**: `cx.send(to, message, after)` leaves when the record `after` is
//!   on disk. A crash is a power cut: what was synced survives, of the rest a drawn prefix, the
//!   next record possibly torn. `WriteId::NONE` waits for nothing.
//! - **A check of one's own** is a closure over the world ([`Harness::always`]), or the
//!   protocol's [`Check`](happens_before::check::Check) where it must see every effect.
//! - **A check holds only if it says what it examined**, in
//!   [`Protocol::judgement`](happens_before::world::Protocol::judgement). A check that no run judged
//!   fails nothing, but gets a note. To require it, assert that [`Tally::never_judged`] is empty.
//! - **Linearizability** is judged if the checks have a row made by `CheckInfo::linearizable`, as the
//!   default ones do. `checks!` adds the row for panics and broken assumptions itself.
//! - **A scenario of one's own** ([`Harness::scenario`]) is a text with its own faults and
//!   expectations. It keeps its own seed, too, unless the test names others; so the text that a
//!   failure prints fails again. `docs/scenario.md` has the language.
//! - **Speed**: seeds are played on all cores (`RUST_TEST_THREADS=1`: on one), and the first that
//!   fails is the same on any number of them. Unoptimised, a run takes several times as long. In the `Cargo.toml` of the
//!   workspace, `[profile.dev.package."*"]` with `opt-level = 1` optimises what others wrote, the
//!   simulated world included, and leaves your own code as it is.
//! - **More seeds** without a change: `HAPPENS_BEFORE_SEEDS=0..100000 cargo test`.
//! - A test whose clients never had an answer has tested nothing and fails. One without clients
//!   needs a check or an invariant.
//!
//! A protocol that others wrote can be hosted behind the same trait, and need not be `Clone`;
//! `tests/guests` of the repository hosts TiKV's `raft` and `omnipaxos`.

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
use happens_before::declare::CheckKind;
use happens_before::declare::{Argument, CheckInfo, Declaration, Operation};
use happens_before::draw::{Purpose, between, draw};
use happens_before::process::NodeId;
use happens_before::protocols::{Registered, find};
use happens_before::recorded::{Extra, record};
use happens_before::run::{PLAY_US, Run};
use happens_before::scenario::{Kind, Span, parse, set_seed};
use happens_before::world::{Processes, Protocol, World};
use play::{By, Found};
use shrink::Failing;
use std::io::Write;
use std::marker::PhantomData;
use std::ops::{Range, RangeInclusive};
use std::path::PathBuf;
use std::time::Duration;
use sweep::{End, open_checks};

/// Every so many runs one is played twice, and one has its whole history searched.
const SHARE: u64 = 16;

/// Is told of a failure before it is shrunk.
type Early<'a> = &'a dyn Fn(&Failure);

/// What is asked of the world; `Err` says what is wrong with it.
type Holds = Box<dyn Fn(&World) -> Result<(), String> + Sync>;

/// A property of the whole cluster, asked after every event.
struct Invariant {
    name: String,
    holds: Holds,
}

/// A test of a protocol over many seeds. See the crate's documentation.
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
        cast: |setup| Box::new(Processes::<P>::guest(setup, guard::guard)),
    }];

    /// Three nodes, two clients that use every declared operation each 20 ms (none where none
    /// is declared), ten seconds, seeds 0 to 99, chaos of middle intensity. `name` stands in
    /// reports and file names.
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

    /// How many servers; drawn for each seed from the range.
    #[must_use]
    pub fn nodes(mut self, nodes: RangeInclusive<u16>) -> Self {
        self.nodes = nodes;
        self
    }

    /// How many clients; without any, what is tested are the protocol's checks and those of the
    /// test.
    #[must_use]
    pub fn clients(mut self, clients: u16) -> Self {
        self.clients = clients;
        self
    }

    /// What each client does, as a scenario says it: `every 20ms put x or get x`.
    #[must_use]
    pub fn workload(mut self, workload: &str) -> Self {
        self.workload = workload.to_string();
        self
    }

    /// Switches off one of the rules that the protocol declares as `bugs`; `Setup::rules_off` tells
    /// the processes. A test that does not fail then would not find the mistake either.
    #[must_use]
    pub fn bug(mut self, name: &str) -> Self {
        self.bugs.push(name.to_string());
        self
    }

    /// A further line of the scenario: `latency 1ms..50ms`, `set heartbeat 75ms`,
    /// `always one leader per term`.
    #[must_use]
    pub fn line(mut self, line: &str) -> Self {
        self.lines.push(line.to_string());
        self
    }

    /// How long each run lasts, in virtual time.
    #[must_use]
    pub fn lasting(mut self, span: Duration) -> Self {
        self.lasting = span;
        self
    }

    /// Which seeds, unless the environment says otherwise (`HAPPENS_BEFORE_SEED=7`,
    /// `HAPPENS_BEFORE_SEEDS=0..100000`).
    #[must_use]
    pub fn seeds(mut self, seeds: Range<u64>) -> Self {
        self.seeds = Some(seeds);
        self
    }

    /// Plays this scenario instead of a generated one. It has its own nodes, clients, length and
    /// faults; the harness adds only what [`bug`](Harness::bug) and [`line`](Harness::line) name.
    /// If it names a seed it is played with that one alone, unless [`seeds`](Harness::seeds) says
    /// otherwise; else each seed in turn takes its place.
    #[must_use]
    pub fn scenario(mut self, text: &str) -> Self {
        self.scenario = Some(text.to_string());
        self
    }

    /// How much goes wrong, from 1, a fault now and then, to 10, drawn for each seed from the
    /// range; `0..=0` is nothing. `kinds` says of which kinds, as a scenario does (`crash
    /// partition pause clock disk link`, all when empty), and may add `keep-majority` or
    /// `beyond-model`.
    #[must_use]
    pub fn chaos(mut self, intensity: RangeInclusive<u8>, kinds: &str) -> Self {
        self.chaos = (intensity, kinds.to_string());
        self
    }

    /// A property of the whole cluster that must hold after every event; `Err` says what is
    /// wrong. [`Servers`] reads the processes.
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

    /// Plays all seeds and gives what they exercised. It prints a note for each check that no run
    /// judged, or whose budget ran out in some; [`Tally::checks`] has the counts.
    ///
    /// # Panics
    /// With a report, at the first seed that fails, and when the text or the environment's seeds
    /// cannot be read.
    #[track_caller]
    pub fn run(self) -> Tally {
        // Past what keeps a test's output until it is over: shrinking can take a while.
        let early = |failure: &Failure| {
            let (headline, replay) = (failure.headline(), &failure.replay);
            let said = format!("\n{headline}\nReplay:    {replay}\nShrinking the scenario...\n");
            _ = std::io::stderr().write_all(said.as_bytes());
        };
        match self.sweep(&early) {
            Ok(tally) => {
                _ = std::io::stderr().write_all(open_checks(&self.name, &tally).as_bytes());
                tally
            }
            Err(failure) => panic!("\n{failure}"),
        }
    }

    /// Plays all seeds and gives what they exercised.
    ///
    /// # Errors
    /// The first seed that fails.
    ///
    /// # Panics
    /// When the text or the environment's seeds cannot be read.
    #[track_caller]
    pub fn try_run(self) -> Result<Tally, Box<Failure>> {
        self.sweep(&|_| {})
    }

    #[track_caller]
    fn sweep(&self, early: Early<'_>) -> Result<Tally, Box<Failure>> {
        let seeds = match seeds::wanted(self.own_seeds()) {
            Ok(seeds) => seeds,
            Err(wrong) => panic!("{wrong}"),
        };
        let sweep::Swept { tally, ended } = self.play_all(&seeds);
        match ended {
            Some((seed, End::Fails(failing))) => {
                return Err(self.failure(seed, seed - seeds.start + 1, failing, early));
            }
            Some((_, End::Unreadable(text, wrong))) => {
                let said = wrong.iter().map(|diagnostic| diagnostic.render(&text, &self.name));
                panic!("the scenario cannot be read\n{}", said.collect::<Vec<_>>().join("\n"))
            }
            None => {}
        }
        let text = self.text(seeds.start);
        if tally.times("operations", "answered") == 0 && self.lives_by_answers(&text) {
            let statement = "No client got a reply in any run, so nothing was tested.";
            let found = Found {
                check: "Clients are answered".to_string(),
                statement: statement.to_string(),
                time_us: 0,
                by: By::Run,
            };
            return Err(self.failure(seeds.start, tally.runs, Failing { text, found }, early));
        }
        Ok(tally)
    }

    /// The seeds that the test names, or its text.
    fn own_seeds(&self) -> Range<u64> {
        let of_text = || {
            let scenario = parse(&self.own_scenario()?, &[P::DECLARATION]).ok()?;
            let named = scenario.statements.iter().any(|s| matches!(s.kind, Kind::Seed(_)));
            named.then(|| scenario.seed()..scenario.seed().saturating_add(1))
        };
        self.seeds.clone().or_else(of_text).unwrap_or(0..100)
    }

    /// Whether runs without an answer have tested nothing: not where nobody can ask, or where
    /// something else than answers is judged.
    fn lives_by_answers(&self, text: &str) -> bool {
        let declared = P::DECLARATION;
        let clients = parse(text, &[declared]).is_ok_and(|scenario| scenario.clients().count() > 0);
        let of_answers = |check: &CheckInfo| check.kind() != CheckKind::Invariant;
        let judged = !self.invariants.is_empty() || !declared.checks.iter().all(of_answers);
        clients || !declared.operations.is_empty() && !judged
    }

    /// The test's own scenario, if it has one, with the test's lines and bugs added.
    fn own_scenario(&self) -> Option<String> {
        let mut lines: Vec<&str> = self.scenario.as_ref()?.lines().collect();
        lines.extend(self.lines.iter().map(String::as_str));
        let text = lines.join("\n") + "\n";
        match parse(&text, &[P::DECLARATION]) {
            Ok(mut scenario) if !self.bugs.is_empty() => {
                for statement in &mut scenario.statements {
                    let Kind::Protocol { bugs, .. } = &mut statement.kind else { continue };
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

    /// The text of a seed.
    fn text(&self, seed: u64) -> String {
        if let Some(text) = self.own_scenario() {
            return match parse(&text, &[P::DECLARATION]) {
                Ok(scenario) => set_seed(&text, &scenario, seed),
                Err(_) => text,
            };
        }
        let drawn = |room: u64, low: u64, high: u64| {
            between(draw(seed, Purpose::Generate, &[room]), low, high.max(low))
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

    /// Shrinks what fails, records it and says where.
    fn failure(&self, seed: u64, runs: u64, failing: Failing, early: Early<'_>) -> Box<Failure> {
        let mut failure = Failure::new(&self.name, seed, runs, &failing);
        early(&failure);
        let shrunk = self.shrink(failing);
        let recorded = caught(|| self.record(&shrunk, seed));
        failure.trace = recorded.unwrap_or_else(|_| Err("the run panics".to_string()));
        failure.shrunk = shrunk.text;
        (failure.shrunk_statement, failure.shrunk_us) =
            (shrunk.found.statement, shrunk.found.time_us);
        // Not by address: each crate may have its own copy of a constant.
        let same = |known: &Declaration| known.version == P::DECLARATION.version;
        if find(P::DECLARATION.name).is_some_and(|known| same(known.declaration)) {
            failure.link = Some(failure::link(&failure.shrunk, failure.shrunk_us));
        }
        Box::new(failure)
    }

    /// Records the shrunk run up to its failure; where.
    fn record(&self, failing: &Failing, seed: u64) -> Result<PathBuf, String> {
        let Found { check, statement, time_us, by } = failing.found.clone();
        if check == play::ENDS {
            return Err("the run reached a limit".to_string());
        }
        let Ok(mut run) = Run::among(&failing.text, Self::KNOWN) else {
            return Err("the scenario cannot be parsed".to_string());
        };
        // What the protocol does not declare is known to the test alone.
        let extra = (by == By::Test).then_some(Extra { check, statement, time_us });
        let until_us = if time_us > 0 { time_us } else { PLAY_US };
        let until_us = until_us.min(run.end_us().unwrap_or(u64::MAX));
        let mut file = String::new();
        let mut wrong = None;
        record(&mut run, until_us, extra, &mut |line| match serde_json::to_string(line) {
            Ok(line) => file += &(line + "\n"),
            Err(error) => wrong = Some(error.to_string()),
        });
        let path = failure::trace_path(&self.name, seed);
        let folder = path.parent().unwrap_or(&path);
        let saved = std::fs::create_dir_all(folder).and_then(|()| std::fs::write(&path, file));
        match (wrong, saved) {
            (Some(wrong), _) => Err(wrong),
            (None, Err(error)) => Err(format!("{}: {error}", path.display())),
            (None, Ok(())) => Ok(path),
        }
    }
}

/// The servers of a cluster at one moment, typed.
pub struct Servers<'a, P> {
    world: &'a World,
    protocol: PhantomData<P>,
}

impl<'a, P: Protocol> Servers<'a, P> {
    /// The processes that are up, with their nodes.
    pub fn up(&self) -> impl Iterator<Item = (NodeId, &'a P::Process)> {
        let world = self.world;
        let servers = (0..world.kernel.servers).map(NodeId);
        servers.filter_map(|node| Some((node, world.process_of::<P>(node)?)))
    }

    /// The world itself: clocks, disks, links, the clients' history.
    pub fn world(&self) -> &'a World {
        self.world
    }
}

/// All declared operations, whose values are left to be drawn: "put x or get x". One that needs
/// more keys has others, too: "move x y".
fn operations(declaration: &Declaration) -> String {
    let call = |operation: &Operation| {
        let is_key = |argument: &Argument| *argument == Argument::Key;
        let needed = operation.arguments.iter().rposition(is_key).map_or(0, |place| place + 1);
        let (needed, left) = operation.arguments.split_at(needed);
        let mut keys = ["x", "y", "z"].iter().cycle();
        let mut call = operation.name.to_string();
        for argument in needed {
            let word = if is_key(argument) { keys.next() } else { None };
            call = call + " " + word.unwrap_or(&"1");
        }
        // Only one value is drawn.
        (left.len() <= 1).then_some(call)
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
