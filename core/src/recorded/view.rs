//! What a recording shows at its cursor.

use super::change::InFlight;
use super::diagram::is_drawable;
use super::recording::{Recorded, Violated};
use crate::diagram::{Arrangement, Diagram};
use crate::order::CompactSort;
use crate::picture::draw_logs_as_figure;
use crate::run::{
    Beat, FlagView, LineState, LineView, OperationState, OperationView, Verdict, VerdictStatus,
    seconds,
};
use crate::view::{Accused, Flight, MessageView, StageView, recent_losses};
use alloc::string::{String, ToString};
use alloc::vec::Vec;

impl Recorded {
    /// The whole stage at the cursor.
    pub fn stage(&self) -> StageView {
        let mut stage = self.snapshot.stage.clone();
        stage.time_us = self.now_us;
        stage.rack = self.declaration.rack.to_string();
        stage.rack_note.clone_from(&self.table_note);
        let is_in_flight =
            |&&(_, copy): &&(u32, InFlight)| copy.until_us > self.now_us || copy.stays();
        stage.messages = self
            .snapshot
            .flights
            .iter()
            .filter(is_in_flight)
            .map(|&(id, copy)| self.message(id, id, copy))
            .collect();
        let happened = self.events[..self.applied].iter();
        for (id, event) in recent_losses(happened, self.now_us) {
            let Some(sent) = self.events.get(event.cause as usize) else { continue };
            let planned_us = sent.time_us + u64::from(event.b);
            let copy = InFlight { until_us: event.time_us, planned_us, fate: Flight::Lost };
            stage.messages.push(self.message(id, event.cause, copy));
        }
        stage.messages.order_by_key(|view| view.id);
        stage.accused = self.violation().filter(|v| v.time_us == self.now_us).map(|v| Accused {
            nodes: v.nodes.clone(),
            cells: v.cells.clone(),
            arrows: v.arrows.clone(),
        });
        stage
    }

    /// The protocol's diagram as of the last event before the cursor. There is none if the file has
    /// none, or one that is too large to draw; `picture::Stage` then draws the ring and log table.
    pub fn diagram(&self) -> Option<&Diagram> {
        let recorded = self.snapshot.diagram.as_ref();
        let composed = self.composed.get_or_init(|| {
            let mut diagram = recorded.filter(|it| it.arrangement == Arrangement::Logs)?.clone();
            draw_logs_as_figure(&self.stage(), self.declaration, &mut diagram);
            Some(diagram)
        });
        composed.as_ref().or(recorded).filter(|diagram| is_drawable(diagram))
    }

    fn message(&self, id: u32, sent: u32, copy: InFlight) -> MessageView {
        let sent = &self.events[sent as usize];
        let kind = self.declaration.messages[usize::from(sent.sub)];
        MessageView {
            id,
            from: sent.node.0,
            to: sent.peer.0,
            kind: sent.sub,
            sign: kind.sign,
            epoch: u64::from(sent.a),
            number: u64::from(sent.b),
            sent_us: sent.time_us,
            planned_us: copy.planned_us,
            until_us: copy.until_us,
            flight: copy.fate,
        }
    }

    /// The names and values that the inspector shows for a node.
    pub fn inspect(&self, name: &str) -> Option<&[(String, String)]> {
        let index = self.names.iter().position(|known| known == name)?;
        Some(&self.snapshot.fields[index])
    }

    /// The first violation, once the cursor has reached its event.
    pub fn violation(&self) -> Option<&Violated> {
        self.violations.iter().find(|violated| (violated.event as usize) < self.applied)
    }

    /// The verdict on each check and expectation, as of the cursor.
    pub fn verdicts(&self) -> Vec<Verdict> {
        let at_end = self.now_us >= self.end_us;
        let at_cursor = |verdict: &Verdict| {
            let mut verdict = verdict.clone();
            let is_check = !verdict.formal.is_empty();
            let violated = self.violations.iter().find(|v| v.check == verdict.plain);
            let ahead = match violated {
                Some(violated) => violated.event as usize >= self.applied,
                None => !is_check && !at_end,
            };
            if ahead {
                verdict.status =
                    if is_check { VerdictStatus::Holds } else { VerdictStatus::NotDue };
                verdict.is_pending = !is_check;
                verdict.detail = String::new();
                verdict.fails = false;
            }
            verdict
        };
        // A test's own property has a violation, but is none of the protocol's checks.
        let is_own = |it: &&Violated| self.verdicts.iter().all(|known| known.plain != it.check);
        let own = self.violations.iter().filter(is_own).map(|it| Verdict {
            plain: it.check.clone(),
            formal: it.check.clone(),
            ..Verdict::new(
                VerdictStatus::Violated,
                alloc::format!("violated at {}", seconds(it.time_us)),
            )
        });
        self.verdicts.iter().cloned().chain(own).map(|it| at_cursor(&it)).collect()
    }

    /// The captions shown up to the cursor, and how many the scenario has.
    pub fn captions(&self) -> (Vec<Beat>, usize) {
        let shown = self.captions.iter().filter(|caption| caption.time <= self.now_us);
        (shown.cloned().collect(), self.captions_total)
    }

    /// The status of each line of the scenario, as of the cursor.
    pub fn lines(&self) -> Vec<LineView> {
        let at_cursor = |line: &LineView| {
            let mut line = line.clone();
            if line.at.is_some_and(|at_us| at_us > self.now_us) {
                line.state = LineState::Ahead;
                line.resolved = String::new();
                line.reason = String::new();
            }
            line
        };
        self.lines.iter().map(at_cursor).collect()
    }

    /// The faults to mark on the timeline.
    pub fn flags(&self) -> Vec<FlagView> {
        let at_cursor =
            |flag: &FlagView| FlagView { played: flag.time <= self.now_us, ..flag.clone() };
        self.flags.iter().map(at_cursor).collect()
    }

    /// The clients' operations up to the cursor, oldest first.
    pub fn operations(&self) -> Vec<OperationView> {
        let begun = self.operations.iter().take_while(|o| o.invoked <= self.now_us);
        let at_cursor = |(operation, &given_up_us): (&OperationView, &u64)| {
            let mut operation = operation.clone();
            let ended_us = operation.returned.unwrap_or(given_up_us);
            if ended_us > self.now_us {
                operation.returned = None;
                operation.answer = String::new();
                operation.state = OperationState::Open;
            }
            operation
        };
        begun.zip(&self.given_up_us).map(at_cursor).collect()
    }
}
