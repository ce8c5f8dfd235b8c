//! Steps the simulated network by the wall clock, and connects it to the real processes.

use super::ended::{Ended, LAG_US};
use super::flags::Flags;
use super::group;
use super::plan::Test;
use super::process::{Process, why_not_started};
use super::starvation::Starvation;
use super::store::Store;
use crate::shared::output::{counted, note};
use happens_before::run::seconds;
use happens_before_maelstrom::{Command, Live, Options, summary};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

/// How often the processes are checked for exits and hangs.
const CHECK_US: u64 = 20_000;
/// A longer gap between checks is the driver's or the machine's fault, and is not held against a node.
const GAP_MAX_US: u64 = 250_000;
const PROGRESS_US: u64 = 2_000_000;
/// During the setup, messages take no longer than this.
const SETUP_STEP_US: u64 = 50;

pub struct Driver<'a> {
    live: Live,
    flags: &'a Flags,
    test: &'a Test<'a>,
    store: &'a Store,
    processes: BTreeMap<u16, Process>,
    /// When the test's clock was at 0. It stands still until every node has answered its setup
    /// messages, so that a slow start does not use up the time limit or cause timeouts.
    origin: Option<Instant>,
    checked_at: Instant,
    /// When the driver should next read the clock, by the test's time.
    expected_us: u64,
    most_late_us: u64,
    starvation: Starvation,
    /// The time up to which progress has been shown.
    shown_us: u64,
    /// How many faults and repairs have been shown.
    shown_faults: usize,
}

fn micros_since(instant: Instant) -> u64 {
    instant.elapsed().as_micros() as u64
}

impl<'a> Driver<'a> {
    pub fn new(live: Live, flags: &'a Flags, test: &'a Test, store: &'a Store) -> Driver<'a> {
        Driver {
            live,
            flags,
            test,
            store,
            processes: BTreeMap::new(),
            origin: None,
            checked_at: Instant::now(),
            expected_us: 0,
            most_late_us: 0,
            starvation: Starvation::default(),
            shown_us: 0,
            shown_faults: 0,
        }
    }

    /// Runs the test to its end, or until a node fails. Fails if the test cannot be run at all.
    pub fn run(mut self) -> Result<Ended, String> {
        let outcome = self.drive();
        let stalled = self.processes.iter().filter(|(_, it)| it.unread_us > 1_000_000);
        let stalled = stalled.map(|(node, _)| *node).collect();
        self.processes.values_mut().for_each(Process::kill);
        group::end_all();
        let deadline = Instant::now() + Duration::from_secs(2);
        self.processes.values().for_each(|process| process.finish_log(deadline));
        outcome.map(|()| Ended { live: self.live, most_late_us: Some(self.most_late_us), stalled })
    }

    fn drive(&mut self) -> Result<(), String> {
        self.obey()?;
        while !self.is_over() {
            let is_busy = self.relay()?;
            if micros_since(self.checked_at) >= CHECK_US {
                self.check()?;
            }
            if self.origin.is_none() {
                self.set_up()?;
            }
            if !is_busy {
                let (now_us, due_us) = (self.now_us(), self.live.next_time());
                let wait_us =
                    due_us.filter(|_| self.origin.is_some()).map(|us| us.saturating_sub(now_us));
                let wait_us = wait_us.map_or(CHECK_US, |us| us.min(CHECK_US));
                self.expected_us += wait_us;
                std::thread::park_timeout(Duration::from_micros(wait_us));
            }
            let now_us = self.now_us();
            self.live.advance(now_us);
            self.obey()?;
            self.show_progress();
        }
        Ok(())
    }

    /// Delivers the messages that nodes send while they start, and then starts the clock.
    fn set_up(&mut self) -> Result<(), String> {
        while let Some(due_us) =
            self.live.next_time().filter(|us| *us <= self.live.time_us() + SETUP_STEP_US)
        {
            self.live.advance(due_us);
        }
        if !self.processes.values().any(|process| process.is_starting(&self.live)) {
            self.expected_us = self.live.time_us();
            self.origin = Instant::now().checked_sub(Duration::from_micros(self.expected_us));
        }
        self.obey()
    }

    /// Reads the test's clock. Any time that has passed since it was last read, other than by
    /// waiting on purpose, is time in which messages were held up.
    fn now_us(&mut self) -> u64 {
        let now_us = self.origin.map_or_default(micros_since).max(self.live.time_us());
        self.note_delay(self.expected_us, now_us);
        self.expected_us = now_us;
        now_us
    }

    fn note_delay(&mut self, from_us: u64, to_us: u64) {
        if self.origin.is_some() && !self.live.is_finished() {
            let late_us = to_us.saturating_sub(from_us);
            self.most_late_us = self.most_late_us.max(late_us);
            if late_us > LAG_US {
                self.live.note_lag(from_us, to_us);
            }
        }
    }

    fn is_over(&self) -> bool {
        let is_unsettled = |it: &Process| it.is_starting(&self.live) || it.has_exited();
        !self.live.world().violations().is_empty()
            || self.live.limit_reached().is_some()
            || self.live.is_finished() && !self.processes.values().any(is_unsettled)
    }

    /// Gives each process a turn. Returns whether any had printed something.
    fn relay(&mut self) -> Result<bool, String> {
        let mut is_busy = false;
        for node in 0..self.test.options.nodes {
            // A fault may be due, and the output of a process that it kills must be dropped.
            let now_us = self.now_us();
            self.live.advance(now_us.saturating_sub(1));
            self.obey()?;
            let Some(process) = self.processes.get_mut(&node) else { continue };
            let turn = Instant::now();
            let read_at = process.relay(&mut self.live, now_us).map_err(|error| {
                let log = self.store.log_of(&self.test.names[usize::from(node)]);
                format!("cannot write {}: {error}", log.display())
            })?;
            if let Some(read_at) = read_at {
                is_busy = true;
                self.note_delay(now_us.saturating_sub((turn - read_at).as_micros() as u64), now_us);
            }
        }
        self.obey().map(|()| is_busy)
    }

    fn check(&mut self) -> Result<(), String> {
        let passed_us = micros_since(self.checked_at).min(GAP_MAX_US);
        self.checked_at = Instant::now();
        let now_us = self.now_us();
        let pids = self.processes.values().map(Process::id);
        if let Some(waited_us) = self.starvation.since_last_reading(now_us, pids) {
            self.live.note_lag(now_us - waited_us, now_us);
        }
        for (node, process) in &mut self.processes {
            if let Err(what) = process.check(&self.live, passed_us, self.flags.node_timeout_us()) {
                self.live.failed(*node, &what, now_us);
                break;
            }
        }
        self.obey()
    }

    fn obey(&mut self) -> Result<(), String> {
        for command in self.live.commands() {
            match command {
                Command::Start(node) => self.start(node)?,
                Command::Stop(node) => drop(self.processes.remove(&node)),
                Command::Input(node, line) => self.with(node, |process| process.send(line)),
                Command::Pause(node) => self.with(node, |process| process.set_paused(true)),
                Command::Resume(node) => self.with(node, |process| process.set_paused(false)),
            }
        }
        self.live.traffic.lines.drain(..).for_each(|line| note(&line));
        Ok(())
    }

    fn with(&mut self, node: u16, action: impl FnOnce(&mut Process)) {
        self.processes.get_mut(&node).map(action);
    }

    fn start(&mut self, node: u16) -> Result<(), String> {
        let name = &self.test.names[usize::from(node)];
        let folder = self.test.stage.map(|_| self.store.files_of(name));
        match Process::start(node, name, self.flags, &self.store.log_of(name), folder.as_deref()) {
            Ok(process) => drop(self.processes.insert(node, process)),
            Err(error) if self.origin.is_some() => {
                let now_us = self.now_us();
                self.live.failed(node, &format!("could not be restarted: {error}"), now_us);
            }
            Err(error) => {
                let bin = self.flags.bin();
                let why = why_not_started(bin, &error);
                return Err(format!("cannot start {}: {why}.", bin.display()));
            }
        }
        Ok(())
    }

    fn show_progress(&mut self) {
        let (before_us, now_us) = (self.shown_us, self.live.time_us());
        self.shown_us = now_us;
        let show = |at_us, what: &str| note(&format!("{:>9}  {what}", seconds(at_us)));
        for fault in
            self.test.faults[self.shown_faults..].iter().take_while(|it| it.at_us <= now_us)
        {
            show(fault.at_us, &fault.action.words());
            self.shown_faults += 1;
        }
        let Options { time_limit_us, recovery_us, workload, .. } = self.test.options;
        let has_ticked = before_us / PROGRESS_US != now_us / PROGRESS_US;
        if has_ticked && (before_us < time_limit_us || self.test.stage.is_some()) {
            let counts = summary(self.live.world()).unwrap_or_default().operations;
            let (all, ok, failed) =
                (counted(counts.started, "operation"), counts.ok, counts.failed);
            show(now_us, &format!("{all}: {ok} ok, {failed} failed, {} unknown", counts.unknown));
        }
        let final_us = time_limit_us + if workload.has_final_reads() { recovery_us } else { 0 };
        let has_reached = |at_us| before_us < at_us && at_us <= now_us;
        if self.live.is_finished() || self.test.stage.is_some() {
            return;
        }
        if has_reached(final_us) {
            show(now_us, "waiting for the last replies, then checking the history");
        } else if has_reached(time_limit_us) {
            let until = seconds(final_us);
            show(now_us, &format!("waiting for recovery; the final reads begin at {until}"));
        }
    }
}
