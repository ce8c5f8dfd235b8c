//! The picture: clients, gateways and the backend, with each client's allowance inside the node that
//! keeps it. Colour is the client.

mod calls;
mod load;

pub(super) use calls::observe;

use super::declare::{Config, Fallback, Invariant, Rule, Sharing};
use super::message::{Kind, Message, Outcome};
use super::{Limiter, Node};
use crate::common::traffic::picture::{rounded, token};
use crate::common::traffic::rate_limit::{Decision, Quota};
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// A node shows the allowances of this many clients.
const ALLOWANCES_MAX: usize = 3;
/// A larger allowance is a bar instead of single tokens.
const TOKENS_MAX: u64 = 8;

type View<'a> = WorldView<'a, Limiter>;

fn colour(client: usize) -> u64 {
    client as u64 + 1
}

pub(super) fn label(message: &Message) -> Chip {
    let of = |text, client: u16| Chip::outlined(text).colour(colour(client.into()));
    match *message {
        Message::Request(request) | Message::Forward { request, .. } => of("call", request.client),
        Message::Reply { outcome, .. }
        | Message::Refusal { outcome, .. }
        | Message::Result { outcome, .. } => Chip::outlined(outcome),
        Message::Take { client, .. } => of("take a token", client),
        Message::Decision { client, decision: Decision::Allowed { .. }, .. } => of("yes", client),
        Message::Decision { client, .. } => of("no", client),
        Message::CounterDown { .. } => Chip::outlined(Outcome::Unavailable),
        Message::Read { client, .. } => of("read", client),
        Message::Count { .. } => Chip::outlined("count"),
        Message::Write { client, .. } => of("write", client),
        Message::Renew { .. } => Chip::outlined("renew"),
        Message::Lease { .. } => Chip::outlined("lease"),
    }
}

fn has_fixed_windows(config: &Config) -> bool {
    config.sharing != Sharing::Leases && !config.rules.is_on(Rule::NoWindowEdge)
}

/// A limit above the backend's capacity is no limit in practice.
fn is_limited(config: &Config) -> bool {
    config.quota.per_second <= config.work.capacity()
}

/// How many of a client's requests a gateway or the counter would pass now, and its quota there.
fn allowance(view: &View, client: usize, id: NodeId) -> Option<(u64, Quota)> {
    let (allowance, quota) = match view.process(id)? {
        Node::Gateway(it) => (it.allowances.get(client)?, it.config.share(id)),
        Node::Counter(it) => (it.allowances.get(client)?, it.config.quota),
        _ => return None,
    };
    Some((allowance.remaining(quota, view.config().clock_us(view.clocks_us(id))), quota))
}

/// Each client's bucket or window at a node.
fn allowances(view: &View, id: NodeId) -> Vec<Part> {
    let config = view.config();
    let part = |(client, owner): (usize, NodeId)| {
        let (left, quota) = allowance(view, client, id)?;
        let (name, chip) = (
            format!("bucket-{}-{}", view.name(id), view.name(owner)),
            Chip::settled("").colour(colour(client)),
        );
        if quota.burst > TOKENS_MAX || view.checker().has_load {
            let chip = Chip::held(format!("{left} left")).colour(colour(client));
            return Some(
                Part::meter(chip, left, quota.burst)
                    .title(format!("{}: {}/s", view.name(owner), quota.per_second))
                    .named(name),
            );
        }
        let window = format!("{} per {}", quota.burst, rounded(quota.window_us()));
        let (title, subtitle) = match (has_fixed_windows(config), config.is_windowed) {
            (true, _) => ("Fixed window", window),
            (_, true) => ("Sliding window", window),
            _ => ("Token bucket", format!("+{}/s", quota.per_second)),
        };
        let place = |place| {
            if place < left { token(chip.clone()) } else { token(Chip::pending("")) }.round()
        };
        let strip = Part::strip().small().named(name).title(title).subtitle(subtitle);
        Some(strip.with_all((0..quota.burst).map(place)))
    };
    view.clients()
        .enumerate()
        .take(ALLOWANCES_MAX.min(load::singles(view) + 1))
        .filter_map(part)
        .collect()
}

fn gateway(view: &View, id: NodeId) -> Part {
    let (config, frame) = (view.config(), Part::frame("Gateway").of(id));
    let Some(Node::Gateway(own)) = view.process(id) else { return frame };
    let frame = match config.fallback {
        _ if !own.is_isolated => frame,
        Fallback::Closed => frame.subtitle("fails closed"),
        Fallback::Open => frame.subtitle("fails open"),
        Fallback::Split => frame.subtitle("decides alone"),
    };
    let lease = |client: usize| {
        let rate =
            if own.shares.has_expired(view.clocks_us(id).0) { 0 } else { own.shares.rates[client] };
        let chip = Chip::held(format!("{rate}/s")).colour(colour(client));
        Part::meter(chip, rate, config.quota.per_second).title("Lease")
    };
    match config.sharing {
        Sharing::Split if view.checker().has_load && !is_limited(config) => {
            frame.subtitle("passes everything")
        }
        Sharing::Split => frame.with_all(allowances(view, id)),
        Sharing::Leases => {
            frame.with_all((0..view.clients().count().min(ALLOWANCES_MAX)).map(lease))
        }
        Sharing::Counter => frame,
    }
}

/// The counter, if the gateways use it.
fn counter(view: &View) -> Option<Part> {
    let (config, id) = (view.config(), view.config().layout.counter());
    let frame = Part::frame("Counter").of(id);
    match config.sharing {
        Sharing::Split => None,
        Sharing::Counter => Some(frame.with_all(allowances(view, id))),
        Sharing::Leases => {
            Some(frame.subtitle(format!("shares out {}/s", config.quota.per_second)))
        }
    }
}

fn unused(view: &View) -> Option<NodeId> {
    (view.config().sharing == Sharing::Split).then(|| view.config().layout.counter())
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let (config, layout) = (view.config(), view.config().layout);
    let diagram =
        if view.checker().has_load { load::diagram(view) } else { calls::diagram(view, past) };
    let counter = (config.sharing != Sharing::Split).then(|| layout.counter());
    let mut diagram = diagram.link(view.servers(), counter.into_iter().chain([layout.backend()]));
    for (id, own) in view.clients().zip(&config.first_servers) {
        diagram = diagram.link([id], view.servers().filter(|it| own.is_none_or(|own| own == *it)));
    }
    diagram.whole_run()
}
