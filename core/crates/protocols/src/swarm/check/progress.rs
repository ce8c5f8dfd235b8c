//! "Everyone finishes". A file has finitely many pieces, so it is enough that the swarm never
//! stands still for long while the network is healthy and some peer could get a piece.

use super::super::declare::{Config, Invariant};
use super::super::peer::SILENT_ROUNDS;
use super::super::pieces::Bitfield;
use super::{Account, about_piece};
use crate::common::pictures::text::counted;
use crate::kit::*;
use crate::language::Spread;
use crate::view::Status;
use crate::world::OpenFault;
use alloc::format;

/// The peers that are present and lack a piece.
pub fn downloaders(accounts: &[Account]) -> impl Iterator<Item = (NodeId, &Account)> {
    (0..).map(NodeId).zip(accounts).filter(|(_, it)| it.is_present && !it.missing().is_empty())
}

/// The pieces on the matching nodes that have the same origin as this one.
pub fn held(accounts: &[Account], node: NodeId, matches: impl Fn(&Account) -> bool) -> Bitfield {
    let origin = |id: NodeId| accounts[id.index()].config.as_ref().map(|it| it.origin(id));
    let group = (0..).map(NodeId).zip(accounts).filter(|(id, _)| origin(*id) == origin(node));
    group.filter(|(_, it)| matches(it)).fold(Bitfield::default(), |all, (_, it)| all | it.stored)
}

pub fn judgement(accounts: &[Account], finished: u64) -> Judgement {
    for (id, account) in downloaders(accounts) {
        let available = held(accounts, id, |it| it.is_source && !it.has_lied);
        if let Some(piece) = (account.missing() - available).first() {
            return Judgement::NotJudged(format!("no reliable node offers piece {piece}"));
        }
    }
    match downloaders(accounts).count() {
        0 => Judgement::of(finished, "finished download", "finished downloads"),
        count => Judgement::TooEarly(format!("{} still to finish", counted(count, "peer"))),
    }
}

#[derive(Clone, Debug, Default)]
pub struct Watchdog {
    /// Since when nothing has been stored and no fault has been seen. `None` stands for now.
    still_since_us: Option<u64>,
    /// How many single messages the scenario drops or delays. Each can cost a timeout.
    planned_faults: u64,
}

impl Watchdog {
    pub fn restart(&mut self) {
        self.still_since_us = None;
    }

    /// Called after every handler. The expensive part runs only at a rechoke.
    pub fn watch(
        &mut self,
        accounts: &[Account],
        kernel: &Kernel,
        is_rechoke: bool,
    ) -> Option<Finding> {
        self.planned_faults = self.planned_faults.max(kernel.fates.len() as u64);
        let delay_us = longest_delay_us(kernel);
        let is_late = |limit_us| {
            kernel.flights().any(|it| it.held.is_some() || it.until_us > it.sent_us + limit_us)
        };
        if delay_us.is_none_or(|limit_us| is_rechoke && is_late(limit_us)) {
            self.restart();
        }
        let still_us = kernel.now_us - *self.still_since_us.get_or_insert(kernel.now_us);
        if !is_rechoke || still_us <= self.limit_us(accounts, delay_us?) {
            return None;
        }
        self.restart();
        downloaders(accounts).filter(|(_, it)| !it.has_lied).find_map(|(id, account)| {
            account.contacts.keys().find_map(|source| {
                let other =
                    Some(&accounts[source.index()]).filter(|it| it.is_source && !it.has_lied);
                let piece = (other?.stored & account.missing()).first()?;
                let (name, source) = (server_name(id), server_name(*source));
                let statement = format!(
                    "Nothing has moved for {}, but {name} needs piece {piece} and {source} has it.",
                    duration_text(still_us)
                );
                Some(about_piece(Invariant::Finishes, id, piece, statement))
            })
        })
    }

    /// The time to give up on a request, drop a dead neighbour, reconnect, and wait for a turn.
    fn limit_us(&self, accounts: &[Account], delay_us: u64) -> u64 {
        let longest = |time_us: &dyn Fn(NodeId, &Config) -> u64| {
            let all = (0..).map(NodeId).zip(accounts);
            all.filter_map(|(id, it)| Some(time_us(id, it.config.as_ref()?))).max().unwrap_or(0)
        };
        let turn_us = |id, config: &Config| {
            config.upload_us(id).unwrap_or(0) * (config.slots.min(accounts.len()) as u64 + 1)
        };
        (1 + self.planned_faults) * longest(&|_, it| it.request_timeout_us + it.rechoke_us)
            + (SILENT_ROUNDS + 2) * longest(&|_, it| it.rechoke_us)
            + longest(&turn_us)
            + 8 * delay_us
    }
}

/// The longest that a message and a sync can take, or `None` during a fault that removes the bound.
fn longest_delay_us(kernel: &Kernel) -> Option<u64> {
    let links = &kernel.links;
    let drifts =
        |it: &crate::world::Node| it.status != Status::Down && it.clock.ppm().abs() > 10_000;
    let is_hindered = kernel.open_faults().any(|it| !matches!(it, OpenFault::Down(_)));
    if is_hindered || kernel.nodes.iter().any(drifts) {
        return None;
    }
    let own = links.overrides().map(|((from, to), _)| links.settings_of(NodeId(from), NodeId(to)));
    let latency_us = own.chain([links.laws]).try_fold(0, |longest_us: u64, link| {
        let is_bounded =
            link.loss_ppm == 0 && link.bandwidth == 0 && link.latency.1 != Spread::Heavy;
        let stretch = if link.reorder_ppm > 0 { 4 } else { 1 };
        is_bounded.then(|| longest_us.max(link.latency.0.high * stretch))
    })?;
    Some(latency_us + kernel.sync_us.high)
}
