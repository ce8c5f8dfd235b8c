//! Failure detection. Members detect silence with heartbeats or pings and a fixed timeout (Chandra
//! and Toueg, "Unreliable Failure Detectors for Reliable Distributed Systems", 1996), or with the
//! phi accrual detector (Hayashibara et al. 2004), using `crate::detect`.
//!
//! There are three ways to reach a verdict: each member decides alone, a majority votes (Kleppmann,
//! "Designing Data-Intensive Applications", chapter 8, "The Truth Is Defined by the Majority"), or
//! members spread a suspicion that the suspect can refute (Das, Gupta and Motivala, "SWIM", 2002,
//! §4.2). Only SWIM's suspicion mechanism and incarnation numbers are modelled: every member
//! monitors every other, and there are no indirect probes.

mod check;
mod declare;
mod explain;
mod member;
mod message;
mod picture;
mod rules;
mod situation;
#[cfg(test)]
mod tests;
mod why_not;

pub use declare::{Config, Kind, Verdict};
pub use member::Member;
pub use message::{Message, Nothing, Order, Record, Standing};
pub use rules::{Rule, Rules};

use crate::common::checks::remains::nothing_at_stake;
use crate::kit::*;
use alloc::format;
use declare::State;

/// The protocol.
pub struct Detector;

/// A member's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// The next heartbeat or ping.
    Period,
    /// The next check for silent members.
    Look,
}

impl Process for Member {
    type Message = Message;
    type Record = Record;
    type Request = Order;
    type Response = Order;
    type Timer = Timer;
    type Config = Config;

    fn boot(
        cx: &mut Context<Self>,
        config: &Rc<Config>,
        disk: Disk<Record>,
    ) -> Result<Self, BootError> {
        Member::start(**config, disk, cx)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Self>) {
        self.receive(from, message, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Self>) {
        match timer {
            Timer::Period => self.on_period(cx),
            Timer::Look => self.check_silence(cx),
        }
    }

    fn on_request(&mut self, _: RequestId, _: &Order, _: &mut Context<Self>) {}

    fn status(&self) -> NodeStatus {
        let state = match self.suspects() {
            _ if self.outvoted => State::Outvoted,
            0 => State::Member,
            _ => State::Suspects,
        };
        state.in_epoch(if self.uses_incarnations() { self.incarnation } else { 0 })
    }

    fn inspect(&self) -> Inspection<Timer> {
        let of = |standing: Standing| -> String {
            let has = |(_, other): &(usize, &member::Other)| other.view.standing == standing;
            let those: Vec<String> = self
                .others
                .iter()
                .enumerate()
                .filter(has)
                .map(|(index, _)| server_name(NodeId(index as u16)))
                .collect();
            if those.is_empty() { "none".to_string() } else { those.join(" ") }
        };
        let state = match (self.dead(), self.suspects()) {
            (0, 0) => "all live".to_string(),
            (0, silent) => format!("{silent} silent"),
            (dead, _) => format!("{dead} dead"),
        };
        Inspection { arc: Some(Timer::Period), ..Inspection::showing(state) }
            .field("incarnation", self.incarnation)
            .field("suspects", of(Standing::Suspect))
            .field("dead", of(Standing::Dead))
            .field("outvoted", if self.outvoted { "yes" } else { "no" })
    }

    /// One cell per member, showing this member's view of it.
    fn cells(&self, most: usize) -> Cells {
        let cell = |other: &member::Other| Cell {
            epoch: if self.uses_incarnations() { other.view.incarnation } else { 0 },
            safety: match other.view.standing {
                Standing::Alive => Safety::Committed,
                Standing::Suspect => Safety::OnDisk,
                Standing::Dead => Safety::Written,
            },
            label: match (other.view.standing, other.view.silent) {
                (Standing::Dead, _) => "×",
                (Standing::Suspect, _) => "?",
                (Standing::Alive, true) => "…",
                (Standing::Alive, false) => "✓",
            }
            .to_string(),
        };
        Cells { first: 1, cells: self.others.iter().take(most).map(cell).collect() }
    }
}

impl Protocol for Detector {
    type Process = Member;
    type Machine = Nothing;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] = &[
        Prerequisite::on_choice(&["threshold", "window"], "detector", &["phi"]),
        Prerequisite::on_choice(&["suspicion"], "verdict", &["refutable"]),
    ];
    const NAMES: Names = Names::aliases(&[
        "failure-detector",
        "failure-detectors",
        "failure-detection",
        "heartbeat",
        "heartbeats",
    ])
    .modes(&[Mode::new("detector", "detector", "phi", &["phi-accrual"])])
    .related(&["swim"]);

    hooks! {
        config = Config::new,
        request = |_, _| None,
        judgement = |view, check| view.checker().judgement(view, check),
        examine_loss = nothing_at_stake,
        waits = why_not::waits,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = |view, node, _, history| picture::observe(view, node, history),
    }

    fn explain(violation: &Violation, trace: &[TraceEvent], _: &[String]) -> Cause {
        explain::explain(violation, trace).unwrap_or_default()
    }
}
