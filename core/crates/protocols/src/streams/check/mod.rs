//! The checks. They keep their own copy of each stream, and after each step of the aggregator
//! compare its state and results with what the entries up to its positions should give.

mod ledger;
pub(super) mod recent;
mod results;
mod streams;
mod watermark;

use super::aggregator::Aggregator;
use super::declare::Invariant;
use super::message::{Entry, Message, Record};
use super::{AGGREGATOR, Node, Streams, gateway_of, input_of};
use crate::common::checks::remains::{as_concluded, with_state};
use crate::common::checks::survival::only_in_transit;
use crate::kit::*;
use alloc::collections::{BTreeSet, VecDeque};
use alloc::format;
use ledger::Ledger;
use recent::{Fate, Recent};

#[derive(Clone, Debug)]
pub struct Invariants {
    streams: streams::Streams,
    ledger: Ledger,
    /// The ledger at the latest checkpoint that is on disk, and at each later one. Never empty.
    saved: VecDeque<Ledger>,
    /// For each input, the aggregator's monotonic clock at its last entry or at the last restart.
    heard_us: Vec<u64>,
    /// The aggregator's next step is its boot.
    is_booting: bool,
    /// How many readings it had dropped before this step.
    dropped: u64,
    examined: Examined,
    pub(super) recent: Recent,
}

fn violation(check: Invariant, statement: String) -> Finding {
    check.finding(AGGREGATOR, statement)
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::Once) => {
                return Judgement::of(self.ledger.readings, "reading", "readings");
            }
            Some(Invariant::Batch) => ("result", "results"),
            Some(Invariant::Unblocked) => {
                ("step with an idle and an active input", "steps with an idle and an active input")
            }
            Some(Invariant::Slowest) => {
                ("advance with an active input", "advances with an active input")
            }
            _ => ("move of the watermark", "moves of the watermark"),
        };
        self.examined.judgement(check, singular, plural)
    }

    /// Enters what the aggregator has consumed in this step.
    fn consume(&mut self, own: &Aggregator, local_us: u64, now_us: u64) {
        for (input, &position) in own.state.positions.iter().enumerate() {
            let from = core::mem::replace(&mut self.ledger.inputs[input].position, position);
            for entry in (from..position).filter_map(|it| self.streams.copies[input].get(it)) {
                for reading in entry.readings() {
                    let fate = match self.ledger.consume(reading, own.config.windowing()) {
                        _ if self.is_booting => Fate::Lost,
                        // A watermark that has gone back lets in what should have been dropped.
                        Fate::Dropped if own.state.windows.dropped == self.dropped => {
                            Fate::Corrects
                        }
                        fate => fate,
                    };
                    self.recent.saw(
                        *reading,
                        gateway_of(input),
                        fate,
                        now_us,
                        self.ledger.checkpoint,
                    );
                }
                if !self.is_booting {
                    let known = &mut self.ledger.inputs[input];
                    if let Entry::Watermark(time_ms) = entry {
                        known.watermark_ms = known.watermark_ms.max(*time_ms);
                    }
                    (known.is_declared_idle, known.is_silent) = (*entry == Entry::Idle, false);
                    self.heard_us[input] = local_us;
                }
            }
        }
    }

    fn check_step(
        &mut self,
        own: &Aggregator,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let local_us = kernel.node(AGGREGATOR).clock.local_us(kernel.now_us);
        if self.is_booting {
            self.heard_us.fill(local_us);
        }
        let before = self.ledger.inputs.clone();
        self.consume(own, local_us, kernel.now_us);
        let (read, accounted) =
            (self.ledger.readings, own.state.windows.counted + own.state.windows.dropped);
        if read != accounted {
            let statement =
                format!("n1 has consumed {read} readings, but accounts for {accounted}.");
            found.push(violation(Invariant::Once, statement).value(accounted).expected(read));
        }
        self.check_watermark(own, &before, local_us, kernel, found);

        let written = effects.iter().find_map(|effect| match effect {
            Effect::Write(Record::Checkpoint(checkpoint)) => Some(&**checkpoint),
            _ => None,
        });
        let results = written.map_or(&[][..], |checkpoint| &checkpoint.results);
        found.extend(self.check_results(results, own.config.windowing(), kernel.now_us));
        if let Some(checkpoint) = written {
            self.ledger.checkpoint = checkpoint.number;
            self.saved.push_back(self.ledger.clone());
        }
        while self.saved.get(1).is_some_and(|next| next.checkpoint <= own.durable.number) {
            self.saved.pop_front();
        }
        for (copy, input) in self.streams.copies.iter_mut().zip(&self.saved[0].inputs) {
            copy.forget_before(input.position);
        }
        (self.is_booting, self.dropped) = (false, own.state.windows.dropped);
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Self {
        let inputs = usize::from(servers.saturating_sub(1));
        Invariants {
            streams: streams::Streams::new(inputs),
            ledger: Ledger::new(inputs),
            saved: [Ledger::new(inputs)].into(),
            heard_us: alloc::vec![0; inputs],
            is_booting: false,
            dropped: 0,
            examined: Examined::default(),
            recent: Recent::default(),
        }
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.streams.heap_size()
    }

    /// The aggregator may forget what it has not synced, but nothing older.
    fn booted(&mut self, _: NodeId, process: &Node, _: &Chunked<Record>) {
        let Node::Aggregator(own) = process else { return };
        self.saved
            .truncate(self.saved.partition_point(|it| it.checkpoint <= own.state.number).max(1));
        self.ledger = self.saved[self.saved.len() - 1].clone();
        self.recent.rewind(self.ledger.checkpoint);
        self.is_booting = true;
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        if let Node::Aggregator(own) = process {
            return self.check_step(own, effects, kernel, found);
        }
        for effect in effects {
            match effect {
                Effect::Send { to, message: Message::Report(entries), .. } => {
                    for reading in entries.iter().flat_map(|(_, entry)| entry.readings()) {
                        if self.streams.reported(*reading) {
                            self.recent.saw(*reading, *to, Fate::OnItsWay, kernel.now_us, 0);
                        }
                    }
                }
                Effect::Send { message: Message::Batch { first, entries, .. }, .. } => {
                    if let Some(it) = self.streams.forwarded(input_of(node), *first, entries) {
                        let name = server_name(node);
                        let statement = format!("{name} forwards the reading {} twice.", it.value);
                        found.push(Invariant::Once.finding(node, statement).value(it.value));
                    }
                }
                Effect::Reply { request, .. } => {
                    if let Node::Sensor(sensor) = process {
                        self.streams.acknowledged(*request, sensor.gateway);
                    }
                }
                _ => {}
            }
        }
    }
}

/// At the end, a reading that has been acknowledged and not consumed must still be at its gateway.
pub(super) fn conclude(view: &WorldView<Streams>, check: u8) -> Result<Judgement, Finding> {
    let checker = view.checker();
    for id in view.servers().filter(|_| check == Invariant::Once.index()) {
        let held = with_state(view, id, |node| {
            let Node::Gateway(gateway) = node else { return None };
            let mut held = BTreeSet::new();
            held.extend(gateway.store.readings().map(|reading| reading.id));
            Some(held)
        });
        let Some(held) = held else { continue };
        let input = input_of(id);
        let owed = checker.streams.owed_by(id, input, checker.ledger.inputs[input].position);
        let lost = owed.iter().filter(|reading| !held.contains(reading)).count();
        if lost > 0 {
            let statement = format!("{} has lost {lost} of the readings it stored.", view.name(id));
            let loss = Invariant::Once.finding(id, statement).value(lost);
            // A batch may outlive its gateway.
            let is_batch = |message: &Message| matches!(message, Message::Batch { .. });
            return match view.in_transit_if(id, AGGREGATOR, &is_batch) {
                Some(_) if view.has_lost_records(id) => Ok(only_in_transit()),
                _ => Err(loss),
            };
        }
    }
    Ok(checker.judgement(check))
}

/// A gateway that has lost records numbers its stream from the start again, and the check cannot
/// foresee which of the new readings the aggregator will take for repeats.
pub(super) fn examine_loss(view: &WorldView<Streams>, check: u8) -> Remains {
    let has_loss = view.servers().any(|it| it != AGGREGATOR && view.has_lost_records(it));
    let is_blind = has_loss && check == Invariant::Once.index();
    as_concluded(view, check, &[Invariant::Once])
        .then(|| if is_blind { Remains::NotExamined } else { Remains::Intact })
}
