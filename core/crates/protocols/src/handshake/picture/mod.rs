//! The picture: three lanes with the intruder in the middle, and an envelope for each message.
//! Colour is the key that opens the envelope.

mod exchanges;
mod heads;
mod notes;

pub(super) use exchanges::Exchanges;

use super::declare::Event;
use super::message::{Body, Kind, Message};
use super::symbols::Key;
use super::{ALICE, BOB, MALLORY, SecureChannel};
use crate::kit::figure::{Connector, Figure, Part};
use crate::kit::*;
use alloc::format;
use exchanges::Exchange;

type View<'a> = WorldView<'a, SecureChannel>;

/// This many exchanges are drawn, which is a handshake with its welcome and the password.
const SHOWN: usize = 5;
/// The colours 1 to 3 are the nodes' private keys.
const SESSION_COLOUR: u64 = 4;

fn colour_of(owner: NodeId) -> u64 {
    u64::from(owner.0) + 1
}

/// A session key that is made with the intruder's own value is one of the intruder's keys.
fn key_colour(key: Key) -> u64 {
    let is_intruders = key.values.iter().any(|value| value.owner == MALLORY);
    if is_intruders { colour_of(MALLORY) } else { SESSION_COLOUR }
}

/// Grey for a message that anyone can read.
fn colour(body: Body) -> u64 {
    match body {
        Body::Sealed { reader: owner, .. } | Body::Leak(owner) => colour_of(owner),
        Body::Record(record) => record.key.map_or_default(key_colour),
        Body::Offer { .. } | Body::Signed { .. } | Body::Invite(_) => 0,
    }
}

pub(super) fn label(message: &Message) -> Chip {
    Chip::held(message.body.words().0).colour(colour(message.body))
}

/// The name of an exchange's part in one lane, such as `bob-3`.
fn part_name(node: NodeId, exchange: &Exchange) -> String {
    format!("{}-{}", super::name(node).to_lowercase(), exchange.number)
}

fn is_in_flight(view: &View, to: NodeId, message: Message) -> bool {
    view.flights().any(|(flight, flying)| flight.to == to && *flying == message)
}

/// A message that has not arrived is lost, unless it is on its way or waits at a paused node.
fn is_lost(view: &View, to: NodeId, message: Message) -> bool {
    let is_paused = view.process(to).is_some() && !view.is_running(to);
    !is_paused && !is_in_flight(view, to, message)
}

fn envelope(body: Body, has_arrived: bool) -> Chip {
    let fill = match (has_arrived, colour(body)) {
        (false, _) => Fill::Pending,
        (true, 0) => Fill::Outlined,
        (true, _) => Fill::Held,
    };
    Chip::new(fill, body.words().0).colour(colour(body))
}

/// What a party has sent or received in an exchange.
fn party_cell(view: &View, party: NodeId, exchange: &Exchange) -> Part {
    let sent = exchange.inbound.filter(|it| it.from == party);
    let (body, chip, is_struck) = match (sent, exchange.outbound) {
        (Some(sent), _) => (sent.message.body, envelope(sent.message.body, true), false),
        (_, Some(it)) if it.message.to == party => {
            let is_record = matches!(it.message.body, Body::Record(_));
            let is_wrong = is_record && exchange.is_wrong;
            let chip = envelope(it.message.body, it.outcome.is_some()).wrong_if(is_wrong);
            let is_struck = it.outcome.map_or(is_lost(view, party, it.message), |it| it.is_err());
            (it.message.body, chip, is_struck)
        }
        _ => return Part::column(),
    };
    let cell = Part::cell(chip).small().subtitle(body.words().1).struck_if(is_struck);
    let cell = cell.as_wide_as("password");
    cell.named(part_name(party, exchange))
}

/// What the intruder has done in an exchange.
fn intruder_cell(view: &View, exchange: &Exchange) -> Part {
    let chip = match (exchange.inbound, exchange.outbound.map(|it| it.event)) {
        (Some(it), _)
            if !it.has_arrived && !it.is_waiting && is_lost(view, MALLORY, it.message) =>
        {
            Chip::faulty("lost")
        }
        (Some(it), _) if !it.has_arrived => Chip::pending("?"),
        (_, None) => Chip::outlined("keeps"),
        (_, Some(Event::Forward)) => Chip::outlined("relays"),
        (_, Some(Event::ReEncrypt)) => Chip::faulty("re-encrypts"),
        (_, Some(Event::SwapShare)) => Chip::faulty("swaps"),
        (_, Some(Event::Alter)) => Chip::faulty("alters"),
        (_, Some(Event::Replay)) => Chip::faulty("replays"),
        (_, Some(Event::Pose)) => Chip::outlined("replies"),
        (_, Some(Event::Invite)) => Chip::outlined("invites"),
        (_, Some(_)) => Chip::faulty("forges"),
    };
    Part::cell(chip).small().round().named(part_name(MALLORY, exchange))
}

/// The arrows into and out of the intruder's lane. Messages in flight travel along them.
fn arrows(view: &View, exchange: &Exchange) -> impl Iterator<Item = Connector> {
    let inbound = exchange.inbound.map(|it| (it.from, MALLORY, it.message, it.has_arrived));
    let outbound =
        exchange.outbound.map(|it| (MALLORY, it.message.to, it.message, it.outcome.is_some()));
    [inbound, outbound].into_iter().flatten().map(|(from, to, message, has_arrived)| {
        let fill = if has_arrived { Fill::Held } else { Fill::Pending };
        let line = Chip::new(fill, "").colour(colour(message.body));
        let arrow = Connector::new(part_name(from, exchange), part_name(to, exchange), line);
        match !has_arrived && is_in_flight(view, to, message) {
            true => arrow.straight().carries(from, to).only([message.kind()]),
            false => arrow.straight(),
        }
    })
}

pub(super) fn diagram(view: &View) -> Diagram {
    let all = &view.checker().exchanges.0.latest;
    let shown: Vec<Exchange> = all.iter().skip(all.len().saturating_sub(SHOWN)).copied().collect();
    let party_lane = |party| shown.iter().map(move |it| party_cell(view, party, it));
    let lanes = Part::sequence((0..SHOWN).map(|_| Part::column()))
        .lane(heads::party(view, ALICE), party_lane(ALICE))
        .lane(heads::intruder(), shown.iter().map(|it| intruder_cell(view, it)))
        .lane(heads::party(view, BOB), party_lane(BOB));
    let lead = Part::column().with(lanes).with(heads::knowledge(view));
    let figure = Figure::new("lanes", lead)
        .arrows(shown.iter().flat_map(|it| arrows(view, it)))
        .notes(notes::most_telling(view, &shown))
        .quiet(Kind::ALL.iter().map(|kind| kind.index()));

    let bodies = shown.iter().flat_map(|it| {
        [it.inbound.map(|it| it.message.body), it.outbound.map(|it| it.message.body)]
    });
    let colours: Vec<u64> = bodies.flatten().map(colour).collect();
    let keys = [
        "Alice's key opens it",
        "Bob's key opens it",
        "Mallory's key opens it",
        "the session key opens it",
    ];
    let legend = (1..).zip(keys).filter(|(colour, _)| colours.contains(colour));
    Diagram::of(figure)
        .link([ALICE, BOB], [MALLORY])
        .legend(colours.contains(&0).then(|| Chip::outlined("anyone can read it")))
        .legend(legend.map(|(colour, text)| Chip::held(text).colour(colour)))
}
