//! The inside of a server: its counter, the additions applied to it, and its idempotency table.

use super::super::declare::Invariant;
use super::super::server::{Entry, Server};
use super::history::{COUNTER, EFFECT, KEY, LOST_EFFECT, LOST_KEY, REPEAT};
use super::{Rule, View, clients_of, colour, key_text, server, server_of};
use crate::common::pictures::violations::{is_violated, violation_of};
use crate::kit::figure::{Note, Part};
use crate::kit::*;
use alloc::format;

/// How many of a server's latest effects are shown.
const EFFECTS_MAX: usize = 4;
/// Lost data stays visible for this many client timeouts, which is long enough to see the retry.
const TIMEOUTS_SHOWN: u64 = 3;

fn stored(is_on_disk: bool, text: String) -> Chip {
    Chip::new(if is_on_disk { Fill::Settled } else { Fill::Held }, text)
}

/// The latest point of a track, if it is recent.
fn recent(view: &View, past: &Past, track: &'static str, id: NodeId) -> Option<Point> {
    let shown_us = TIMEOUTS_SHOWN.saturating_mul(view.config().timeout_us);
    past.points(track, id).pop().filter(|it| view.now_us() < it.time_us.saturating_add(shown_us))
}

/// The name of a part. For every server but the first, it ends in the server's name.
pub(super) fn name(view: &View, id: NodeId, part: &str) -> String {
    if id.0 == 0 { part.to_string() } else { format!("{part}-{}", view.name(id)) }
}

pub(super) fn counter(server: &Server) -> Chip {
    let is_on_disk = server.effects.last().is_none_or(|it| it.2 <= server.durable);
    stored(is_on_disk, server.total.to_string())
}

/// The latest effects. Those that repeat an earlier one are red.
pub(super) fn effects(view: &View, id: NodeId, server: &Server) -> Vec<Chip> {
    let has_repeats = is_violated(view, Invariant::AtMostOnce);
    let latest = server.effects[server.effects.len().saturating_sub(EFFECTS_MAX)..].iter();
    let chip = |&(amount, total, write): &(u64, _, WriteId)| {
        stored(write <= server.durable, format!("+{amount}"))
            .wrong_if(has_repeats && view.checker().is_repeat(id, total))
    };
    latest.map(chip).collect()
}

/// A client's entry. An entry that names no client counts as that of the server's first client.
pub(super) fn entry_of(view: &View, server: &Server, owner: NodeId) -> Option<Chip> {
    let rules = view.config().rules;
    let is_named = rules.is_on(Rule::KeyNamesClient);
    let is_first = || clients_of(view, server_of(view, owner)).next() == Some(owner);
    let is_own = |it: &&Entry| if is_named { it.key.client == owner.0 } else { is_first() };
    let &Entry { key, total } = server.table.iter().find(is_own)?;
    // A key that has a record of its own is written right after its effect.
    let lag = u64::from(!rules.is_on(Rule::OneRecord));
    let mut unsynced = server.effects.iter().rev().take_while(|it| it.2.0 + lag > server.durable.0);
    let is_on_disk = rules.is_on(Rule::TableOnDisk) && !unsynced.any(|it| it.1 == total);
    let chip = stored(is_on_disk, format!("{} → {total}", key_text(key)));
    Some(chip.colour(if is_named { colour(view, owner) } else { 0 }))
}

pub(super) fn counter_cell(view: &View, past: &Past, id: NodeId) -> Part {
    let is_wrong = is_violated(view, Invariant::AtMostOnce) && view.checker().has_repeats(id);
    let value = past.state(COUNTER, id).unwrap_or(Chip::settled(0));
    Part::cell(value.wrong_if(is_wrong)).named(name(view, id, "counter")).large()
}

fn effect_strip(view: &View, past: &Past, id: NodeId) -> Part {
    let chips = match server(view, id) {
        Some(server) => effects(view, id, server),
        None => past.state(EFFECT, id).into_iter().collect(),
    };
    let lost = recent(view, past, LOST_EFFECT, id).map(|point| {
        let is_wrong =
            violation_of(view, Invariant::AtLeastOnce).is_some_and(|it| it.nodes == [id]);
        let cell = Part::cell(Chip::outlined(point.dot.text).wrong_if(is_wrong));
        cell.named(name(view, id, "lost-effect")).struck_if(true)
    });
    let strip = Part::strip().named(name(view, id, "effects")).title("Latest effects").slots(3);
    strip.chip(Chip::plain("none")).with_all(lost).with_all(chips)
}

fn table(view: &View, past: &Past, id: NodeId) -> Part {
    let is_named = view.config().rules.is_on(Rule::KeyNamesClient);
    let cells = clients_of(view, id).take(8).flat_map(|owner| {
        let own = view.name(owner);
        let lost = recent(view, past, LOST_KEY, owner).map(|Point { dot, labels, .. }| {
            let cell = Part::cell(Chip::outlined(dot.text).colour(dot.colour)).struck_if(true);
            cell.named(format!("lost-key-{own}")).subtitle(&labels[0].text)
        });
        let kept = past.state(KEY, owner).map(|chip| {
            let whose = match chip.fill {
                Fill::Held if view.config().rules.is_on(Rule::TableOnDisk) => "not synced".into(),
                _ if is_named => format!("from {own}"),
                _ => "from any client".into(),
            };
            Part::cell(chip).named(format!("key-{own}")).subtitle(whose)
        });
        lost.into_iter().chain(kept)
    });
    let strip = Part::strip().named(name(view, id, "table")).title("Idempotency table");
    let strip = strip.subtitle("key → stored reply").as_wide_as("lost in the crash, from c1 too");
    strip.chip(Chip::plain("empty")).with_all(cells)
}

/// A server with its memory and its disk.
pub(super) fn in_full(view: &View, past: &Past, id: NodeId) -> Part {
    let config = view.config();
    let counter = counter_cell(view, past, id).title("Counter");
    let data = Part::row().with(counter).with(effect_strip(view, past, id));
    let (frame, disk) = (Part::frame("Server").of(id), Part::area("Disk"));
    let table = config.keys.then(|| table(view, past, id));
    match table {
        Some(table) if !config.rules.is_on(Rule::TableOnDisk) => {
            frame.with(Part::area("Memory").with(table)).with(disk.with(data))
        }
        table => frame.with(disk.with_all(table).with(data)),
    }
}

/// A server with only its counter and its keys.
pub(super) fn in_brief(view: &View, past: &Past, id: NodeId) -> Part {
    let key = |owner| {
        let mut chip = past.state(KEY, owner).unwrap_or(Chip::plain("no key"));
        chip.text.truncate(chip.text.find(" →").unwrap_or(chip.text.len()));
        Part::cell(chip).named(format!("key-{}", view.name(owner))).small()
    };
    let keys = clients_of(view, id).take(3).filter(|_| view.config().keys).map(key);
    let counter = counter_cell(view, past, id).small();
    let counter = if view.config().keys { counter } else { counter.title("counter") };
    let inside = Part::across().with(counter).with_all(keys);
    Part::frame("Server").of(id).small().with(inside)
}

/// Says what a server has got wrong, or else that it has just recognised a retry.
pub(super) fn note(view: &View, past: &Past, id: NodeId, is_brief: bool) -> Option<Note> {
    let at = |check| violation_of(view, check).filter(|it| it.nodes.contains(&id));
    let counter = name(view, id, "counter");
    if at(Invariant::AtMostOnce).is_some() {
        let why = match view.config() {
            _ if is_brief => "",
            config if !config.keys => "Without a key, a retry looks new.",
            config if !config.rules.is_on(Rule::KeyPerOperation) => "The retry had a new key.",
            _ => "The retry's key was not in the table.",
        };
        return Some(Note::new(counter, "One call, added twice", why).wrong_if(true));
    }
    if at(Invariant::AtLeastOnce).is_some() {
        let why = match view.has_lost_records(id) {
            true => "The disk has lost what it had synced.",
            false => "The reply left before the disk had synced.",
        };
        return Some(Note::new(counter, "A confirmed write is lost", why).wrong_if(true));
    }
    let is_quiet = is_brief || is_violated(view, Invariant::OwnAnswer);
    let repeat = recent(view, past, REPEAT, id).filter(|_| !is_quiet)?;
    let mut owners = clients_of(view, id).filter(|it| past.state(KEY, *it).is_some());
    let owner = owners.find(|&it| {
        colour(view, it) == repeat.dot.colour || !view.config().rules.is_on(Rule::KeyNamesClient)
    })?;
    let text = "The server repeats its reply, and adds nothing.";
    Some(Note::new(format!("key-{}", view.name(owner)), "Known key", text))
}
