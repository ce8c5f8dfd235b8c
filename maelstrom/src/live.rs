//! A test of real processes. A driver steps the world by the wall clock, carries out its
//! [`Command`]s, and reports what the processes print. This file does no I/O and reads no clock.
//!
//! What the processes print is kept in a transcript, so that the run can be played again. The
//! transcript of a very large test covers only its beginning.
//!
//! The nodes can also run in a sandbox, as a module's always do. The driver then only advances the
//! time, as fast as it can, and takes the logs.

use crate::lag::Lag;
use crate::message::{Mistake, Output};
use crate::process::Member;
use crate::tape::Input;
use crate::{DECLARATIONS, PROTOCOLS, judge_of, lab, processes};
use happens_before::explore::vary::{Scope, Variation};
use happens_before::language::{Diagnostic, parse};
use happens_before::process::NodeId;
use happens_before::run::{self, Run, world_among};
use happens_before::view::Status;
use happens_before::world::{Loss, TraceEvent, TraceEventKind, World};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The slot of a node's `Timer::Program`.
const OUTPUT_TIMER: u8 = 0;
/// The transcript ends after this many events, or this many bytes of output.
const REPLAY_EVENTS_MAX: u32 = 1_000_000;
const REPLAY_BYTES_MAX: usize = 400_000_000;
/// The test itself must stop after this many events, or this many bytes of replies to clients,
/// because the world and the history keep something of each.
const EVENTS_MAX: u32 = 40_000_000;
const REPLY_BYTES_MAX: usize = 400_000_000;

/// What the driver must do with the process of a node. Node `n3` has the number 3.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Start a new process.
    Start(u16),
    /// Write this text and a line feed to its standard input.
    Input(u16, String),
    /// Kill it. Whatever it still prints must not be reported.
    Stop(u16),
    /// Pause it.
    Pause(u16),
    /// Let it continue.
    Resume(u16),
}

/// What has happened in the network.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    /// How many messages have been received.
    pub received: u64,
    /// How many were lost because the network or a paused node's inbox was full.
    pub overflowed: u64,
    /// Whether to add a line to `lines` for each message that is sent.
    pub logs_sends: bool,
    /// Whether to add one for each message that is received.
    pub logs_receipts: bool,
    /// Lines for the driver to take.
    pub lines: Vec<String>,
}

type TimedOutput = (u64, Rc<Output>);

/// What the processes have printed.
#[derive(Default)]
pub struct Transcript {
    /// By node and the time at which its process started: each output with its time, unless it has
    /// been handled and came after `end_us`.
    outputs: BTreeMap<(NodeId, u64), Vec<Option<TimedOutput>>>,
    /// Where the transcript ends, if it has reached a limit.
    end_us: Option<u64>,
    /// The nodes' names in messages, if they are not the scenario's.
    pub(crate) names: Vec<String>,
    /// When each node's present process started.
    started_us: BTreeMap<NodeId, u64>,
    commands: Vec<Command>,
    /// What simulated programs have logged, until the driver takes it.
    logs: Vec<(u16, Rc<str>)>,
    is_replay: bool,
    /// Whether the nodes run in a sandbox.
    pub(crate) is_simulated: bool,
    /// When the driver was late.
    pub(crate) lag: Lag,
}

impl Transcript {
    pub(crate) fn keep_log(&mut self, node: NodeId, lines: &Rc<str>) {
        self.logs.extend((!self.is_replay).then(|| (node.0, lines.clone())));
    }

    pub(crate) fn tell(&mut self, node: NodeId, started_us: u64, input: &Input) {
        match input {
            _ if self.is_replay => {}
            Input::Boot { .. } => {
                self.started_us.insert(node, started_us);
                self.commands.push(Command::Start(node.0));
            }
            Input::Line(start, body) => {
                self.commands.push(Command::Input(node.0, Input::line(start, body)));
            }
            Input::Timer | Input::Synced(_) => {}
        }
    }

    /// A node asks for its outputs in order, so the one before `place` has been handled.
    pub(crate) fn output(
        &mut self,
        node: NodeId,
        started_us: u64,
        place: usize,
    ) -> Option<TimedOutput> {
        let outputs = self.outputs.get_mut(&(node, started_us))?;
        if let (Some(end_us), Some(handled)) = (self.end_us, place.checked_sub(1)) {
            outputs[handled].take_if(|(at_us, _)| *at_us > end_us);
        }
        outputs.get(place)?.clone()
    }
}

thread_local! {
    static TRANSCRIPT: RefCell<Option<Rc<RefCell<Transcript>>>> = const { RefCell::new(None) };
}

/// The transcript that a world uses if it is built now.
pub fn transcript() -> Option<Rc<RefCell<Transcript>>> {
    TRANSCRIPT.with_borrow(Clone::clone)
}

fn with_transcript<T>(transcript: &Rc<RefCell<Transcript>>, body: impl FnOnce() -> T) -> T {
    let outer = TRANSCRIPT.replace(Some(transcript.clone()));
    let result = body();
    TRANSCRIPT.set(outer);
    result
}

/// A running test. All times are microseconds since its start. Its scenario must have no clock, disk
/// or `slow` faults, because they cannot be applied to a real process.
pub struct Live {
    text: String,
    is_simulated: bool,
    world: World,
    variation: Option<Variation>,
    transcript: Rc<RefCell<Transcript>>,
    /// Everything up to this time has happened.
    now_us: u64,
    commands: Vec<Command>,
    output_bytes: usize,
    reply_bytes: usize,
    received_between_servers: u64,
    /// The network's counters and log.
    pub traffic: Traffic,
}

impl Live {
    /// A test at time 0. Its first commands start the processes. `names` are the nodes' names in
    /// messages and diagnoses; if there are none, they are n0, n1 and so on.
    ///
    /// # Errors
    /// What is wrong with the scenario.
    pub fn new(text: &str, names: &[String]) -> Result<Live, Vec<Diagnostic>> {
        Live::start(text, names, parse(text, DECLARATIONS)?.module().is_some())
    }

    /// Like [`new`](Live::new), but the nodes run the scenario's module or JavaScript, in virtual time.
    ///
    /// # Errors
    /// What is wrong with the scenario.
    pub fn simulated(text: &str, names: &[String]) -> Result<Live, Vec<Diagnostic>> {
        Live::start(text, names, true)
    }

    fn start(text: &str, names: &[String], is_simulated: bool) -> Result<Live, Vec<Diagnostic>> {
        let transcript =
            Transcript { names: names.to_vec(), is_simulated, ..Transcript::default() };
        let transcript = Rc::new(RefCell::new(transcript));
        let world = with_transcript(&transcript, || world_among(text, PROTOCOLS))?;
        let mut live = Live {
            text: text.to_string(),
            is_simulated,
            world,
            variation: None,
            transcript,
            now_us: 0,
            commands: Vec::new(),
            output_bytes: 0,
            reply_bytes: 0,
            received_between_servers: 0,
            traffic: Traffic::default(),
        };
        live.collect();
        Ok(live)
    }

    /// Makes a simulated test that has not begun into a varied run, with faults within this scope.
    #[doc(hidden)]
    pub fn vary(&mut self, scope: Scope) {
        self.variation = Some(Variation::new(scope, &mut self.world));
    }

    /// Ends a varied run, and returns the scenario that has its faults as lines.
    #[doc(hidden)]
    pub fn into_scenario(mut self) -> String {
        match (&mut self.variation, parse(&self.text, DECLARATIONS)) {
            (Some(variation), Ok(parsed)) => {
                variation.scenario(&self.text, &parsed, &mut self.world)
            }
            _ => self.text,
        }
    }

    /// The world, for its violations and for [`summary`](crate::summary()) and
    /// [`history`](crate::history()).
    pub fn world(&self) -> &World {
        &self.world
    }

    /// The time up to which everything has happened.
    pub fn time_us(&self) -> u64 {
        self.now_us
    }

    /// When something is next due, unless a process prints first.
    pub fn next_time(&mut self) -> Option<u64> {
        self.world.next_time()
    }

    /// Whether the clients have finished, so that all checks have been judged.
    pub fn is_finished(&self) -> bool {
        judge_of(&self.world).is_some_and(|judge| judge.is_finished())
    }

    /// Whether a check, by its place in the declaration, is part of this test. A target that is not
    /// set is not.
    pub fn applies(&self, check: u8) -> bool {
        self.world.members.applies(check)
    }

    /// The setup message that a node has not answered yet: `init` or `topology`. It is up to the
    /// driver how long to wait for the answer.
    pub fn awaited(&self, node: u16) -> Option<&'static str> {
        let of_lab = || lab::processes(&self.world)?.process(NodeId(node));
        match processes(&self.world).map_or_else(of_lab, |all| all.process(NodeId(node)))? {
            Member::Node(node) => node.awaited(),
            _ => None,
        }
    }

    /// The limit that the test has reached, in words. It must then stop, to keep its memory bounded.
    pub fn limit_reached(&self) -> Option<String> {
        if let Some(limit) = self.world.limit().filter(|_| self.is_simulated) {
            return Some(limit.to_string().replacen("the limit of ", "", 1));
        }
        // A module's test must fit into a `Run`, which replays it.
        let events_max = if self.is_simulated { run::EVENTS_MAX as u32 } else { EVENTS_MAX };
        if self.world.kernel.events >= events_max {
            return Some(format!("{} million events", events_max / 1_000_000));
        }
        let words = || format!("{} MB of replies to clients", REPLY_BYTES_MAX / 1_000_000);
        (self.reply_bytes >= REPLY_BYTES_MAX).then(words)
    }

    /// The time up to which the test can be played again.
    pub fn replay_end_us(&self) -> u64 {
        self.transcript.borrow().end_us.unwrap_or(self.now_us)
    }

    /// How many of the [received](Traffic::received) messages had no client at either end.
    pub fn received_between_servers(&self) -> u64 {
        self.received_between_servers
    }

    /// The driver did not keep up with the wall clock during this period. Report it before
    /// [advancing](Live::advance) past it. A check that the delay may have decided is unknown.
    pub fn note_lag(&mut self, from_us: u64, to_us: u64) {
        if !self.is_finished() {
            self.transcript.borrow_mut().lag.add(from_us, to_us);
        }
    }

    /// The total length of those periods.
    pub fn lag_us(&self) -> u64 {
        self.transcript.borrow().lag.total_us()
    }

    /// Takes the commands that have accumulated, in order.
    pub fn commands(&mut self) -> Vec<Command> {
        std::mem::take(&mut self.commands)
    }

    /// Takes what simulated programs have logged since the last call: the node, and its lines.
    pub fn logs(&mut self) -> Vec<(u16, Rc<str>)> {
        std::mem::take(&mut self.transcript.borrow_mut().logs)
    }

    /// Lets only the next thing happen. False if nothing is due by this time.
    pub fn step(&mut self, until_us: u64) -> bool {
        if let Some(variation) = &mut self.variation {
            variation.react(&mut self.world, crate::message_type);
        }
        let Some(next_us) = self.next_time().filter(|us| *us <= until_us) else { return false };
        self.now_us = self.now_us.max(next_us);
        self.world.step();
        self.collect();
        true
    }

    /// Lets everything happen that is due by this time.
    pub fn advance(&mut self, now_us: u64) {
        self.now_us = self.now_us.max(now_us);
        while self.step(self.now_us) {}
    }

    /// A process has printed a line on standard output.
    pub fn printed(&mut self, node: u16, line: &str, now_us: u64) {
        let mut output = Output::default();
        output.print(line);
        if output.messages.iter().any(|message| message.dest.starts_with('c')) {
            self.reply_bytes += line.len();
        }
        self.report(NodeId(node), output, now_us);
    }

    /// A process has printed one or more lines on standard error.
    pub fn logged(&mut self, node: u16, lines: &str, now_us: u64) {
        self.report(NodeId(node), Output { log: Some(lines.into()), ..Output::default() }, now_us);
    }

    /// A process cannot go on. `what` follows the node's name: "exited with status 1".
    pub fn failed(&mut self, node: u16, what: &str, now_us: u64) {
        let mistake = Some(Mistake::from(what.to_string()));
        self.report(NodeId(node), Output { mistake, ..Output::default() }, now_us);
    }

    /// Ends the test, and lends out a run at time 0 that repeats it: for verdicts, pictures and a
    /// recording. Play it no further than [`replay_end_us`](Live::replay_end_us).
    pub fn replay<T>(self, body: impl FnOnce(&mut Run) -> T) -> T {
        self.transcript.borrow_mut().is_replay = true;
        with_transcript(&self.transcript, || {
            body(&mut Run::among(&self.text, PROTOCOLS).expect("the scenario has been read before"))
        })
    }

    fn report(&mut self, node: NodeId, output: Output, now_us: u64) {
        let started = |live: &Live| live.transcript.borrow().started_us.get(&node).copied();
        let Some(started_us) = started(self) else { return };
        // The output gets a microsecond at which nothing else is due. A replay then handles it in
        // the same order, although it sets the timer earlier.
        self.advance(now_us.saturating_sub(1));
        while self.world.next_time() == Some(self.now_us + 1) {
            self.advance(self.now_us + 1);
        }
        let (at_us, state) = (self.now_us + 1, self.world.kernel.node(node));
        if state.effective_status() == Status::Down || started(self) != Some(started_us) {
            return;
        }
        // The timer is still armed if a paused node has not handled its previous output.
        if !state.timers[usize::from(OUTPUT_TIMER)].armed {
            self.world.kernel.set_timer(node, OUTPUT_TIMER, at_us);
        }
        let mut transcript = self.transcript.borrow_mut();
        self.output_bytes = self.output_bytes.saturating_add(output.bytes());
        if self.output_bytes > REPLAY_BYTES_MAX || self.world.kernel.events > REPLAY_EVENTS_MAX {
            transcript.end_us.get_or_insert(self.now_us);
        }
        let outputs = transcript.outputs.entry((node, started_us)).or_default();
        outputs.push(Some((at_us, Rc::new(output))));
        drop(transcript);
        self.advance(at_us);
    }

    fn collect(&mut self) {
        let nodes = self.world.kernel.servers;
        let mut events = std::mem::take(&mut self.world.kernel.out);
        let first = self.world.kernel.events - events.len() as u32;
        for (id, event) in (first..).zip(events.drain(..)) {
            self.watch(id, &event);
            let command = match event.what {
                _ if event.node.0 >= nodes => continue,
                TraceEventKind::Crash
                | TraceEventKind::Kill
                | TraceEventKind::Wipe
                | TraceEventKind::Exit => Command::Stop,
                TraceEventKind::Pause => Command::Pause,
                TraceEventKind::Resume => Command::Resume,
                _ => continue,
            };
            self.commands.push(command(event.node.0));
        }
        self.world.kernel.out = events;
        self.commands.append(&mut self.transcript.borrow_mut().commands);
    }

    fn watch(&mut self, id: u32, event: &TraceEvent) {
        let first_client = self.world.kernel.servers + self.world.kernel.services;
        let is_between_servers = event.node.0.max(event.peer.0) < first_client;
        self.received_between_servers +=
            u64::from(event.what == TraceEventKind::Receive && is_between_servers);
        let traffic = &mut self.traffic;
        traffic.received += u64::from(event.what == TraceEventKind::Receive);
        traffic.overflowed +=
            u64::from(event.what == TraceEventKind::Lost && event.sub == Loss::Full as u8);
        let (word, from, to, send) = match event.what {
            TraceEventKind::Send if traffic.logs_sends => ("send", event.node, event.peer, id),
            TraceEventKind::Receive if traffic.logs_receipts => {
                ("recv", event.peer, event.node, event.cause)
            }
            _ => return,
        };
        let [from, to] = [from, to].map(|node| {
            let own = self.transcript.borrow().names.get(node.index()).cloned();
            own.unwrap_or_else(|| self.world.kernel.node(node).name.to_string())
        });
        let body = self.world.members.text_of(send).unwrap_or_default();
        traffic.lines.push(format!("{word} {from} -> {to} {body}"));
    }
}
