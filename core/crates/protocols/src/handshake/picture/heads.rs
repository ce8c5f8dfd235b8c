//! Whom each party believes that it is talking to, and what the intruder knows.

use super::{View, colour_of, key_colour};
use crate::common::pictures::violations::{is_violated, violation_of};
use crate::handshake::declare::Invariant;
use crate::handshake::message::{Body, Content};
use crate::handshake::party::Party;
use crate::handshake::symbols::Key;
use crate::handshake::{ALICE, BOB, MALLORY, Node, name};
use crate::kit::figure::Part;
use crate::kit::*;
use alloc::collections::BTreeSet;
use alloc::format;

/// Of each kind of secret, the list shows at most this many.
const LISTED_MAX: usize = 2;

fn party_at<'a>(view: &'a View, id: NodeId) -> Option<&'a Party> {
    match view.process(id)? {
        Node::Party(party) => Some(party),
        Node::Intruder(_) => None,
    }
}

pub(super) fn party(view: &View, id: NodeId) -> Part {
    let party = party_at(view, id);
    let session = party.and_then(|it| it.session.as_ref());
    let calling = party.and_then(|it| it.call).map(|call| call.peer);
    let unproven = calling.or(party.and_then(|it| it.response).map(|it| it.initiator));
    let is_misled = violation_of(view, Invariant::Agreement).is_some_and(|it| it.nodes == [id]);
    let peer = match (session, unproven) {
        (Some(session), _) => Chip::settled(name(session.peer))
            .colour(session.key().map_or_default(key_colour))
            .wrong_if(is_misled),
        (None, Some(peer)) => Chip::pending(format!("{}?", name(peer))),
        (None, None) => Chip::pending("nobody"),
    };
    let lower = name(id).to_lowercase();
    let peer = Part::cell(peer).small().title("talks to").as_wide_as("Mallory?");
    let received = party.map(|it| it.received).filter(|&received| received > 0);
    let received =
        received.map(|it| Part::text(format!("received {it}")).named(format!("{lower}-total")));
    Part::frame(name(id))
        .of(id)
        .small()
        .with(peer.named(format!("{lower}-peer")))
        .with_all(received)
}

pub(super) fn intruder() -> Part {
    Part::frame(name(MALLORY)).of(MALLORY).small().subtitle("intruder")
}

/// The secrets that the intruder has, apart from its own.
pub(super) fn knowledge(view: &View) -> Part {
    let known = match view.process(MALLORY) {
        Some(Node::Intruder(intruder)) => &intruder.knowledge,
        _ => &view.checker().knowledge,
    };
    let is_exposed =
        is_violated(view, Invariant::Secrecy) || is_violated(view, Invariant::ForwardSecrecy);
    let stolen = [ALICE, BOB].into_iter().filter(|&party| known.has_private_key(party));
    let mut chips: Vec<Chip> = stolen
        .map(|party| Chip::held(format!("{}'s key", name(party))).colour(colour_of(party)))
        .collect();

    let sessions = [ALICE, BOB].map(|id| party_at(view, id)?.session.as_ref()?.key());
    let recent = view.checker().exchanges.0.latest.iter().filter_map(|it| {
        let Body::Record(record) = it.inbound?.message.body else { return None };
        record.key
    });
    let keys = recent.chain(sessions.into_iter().flatten());
    let keys: BTreeSet<Key> = keys.filter(|&key| known.has_key(key)).collect();
    let latest_of = |party| known.nonces().rfind(|nonce| nonce.owner == party);
    chips.extend(
        [ALICE, BOB].into_iter().filter_map(latest_of).map(|it| Chip::outlined(format!("N{it}"))),
    );
    let keys = keys.iter().skip(keys.len().saturating_sub(LISTED_MAX));
    chips.extend(keys.map(|&key| Chip::held(key).colour(key_colour(key)).wrong_if(is_exposed)));
    let contents = known.contents().filter_map(|content| match content {
        Content::Password { peer: MALLORY, .. } | Content::Welcome | Content::Garbage => None,
        Content::Password { owner, .. } => {
            Some(Chip::outlined(format!("{}'s password", name(owner))).wrong_if(is_exposed))
        }
        Content::Payment(_) => Some(Chip::outlined(content)),
    });
    chips.extend(contents.take(LISTED_MAX));
    if chips.is_empty() {
        chips.push(Chip::pending("no secrets"));
    }
    let cells = chips.into_iter().map(|chip| Part::cell(chip).small());
    Part::area("Mallory knows").named("knows").small().with(Part::row().with_all(cells))
}
