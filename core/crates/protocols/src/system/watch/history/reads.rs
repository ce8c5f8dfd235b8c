//! The history of a stale read: the write that it missed, and the way of the old value to the reader.

use super::{Deed, Ending, Entry, Moment, Story};
use crate::kit::{NodeId, String, duration_text};
use crate::system::message::{Stamp, Value};
use alloc::format;
use happens_before_sim::design::PartKind;

/// A value is followed back through at most this many caches.
const COPIES_MAX: usize = 2;

/// A read of the old value: where and when it was answered.
#[derive(Clone, Copy)]
struct Sighting {
    node: NodeId,
    moment: Moment,
}

pub(super) fn stale(
    story: &mut Story,
    read: Stamp,
    value: Value,
    write: Stamp,
    (users, is_own): (NodeId, bool),
) -> Ending {
    let key = story.plan.key_name(value.key);
    let writer = story.named_lane(users.0, if is_own { "The user" } else { "The writer" });
    let is_of_store = |it: &Entry| story.plan.part_of(it.node).id == usize::from(value.store);
    let stored =
        story.first(|it| it.deed == Deed::Stored && it.request == write && is_of_store(it));
    let published = story.first(|it| it.deed == Deed::Published && it.request == write);
    if let Some(it) = published.filter(|it| stored.is_none_or(|stored| it.0 < stored.0)) {
        let text = format!("A write of {key} waits in {}.", story.name(it.1.node));
        story.step_from(writer, it, "publishes", text);
    }
    if let Some(it) = stored {
        let text = format!("{} stores a new value of {key}.", story.name(it.1.node));
        story.step_from(writer, it, "saves", text);
    }
    if let Some((moment, _)) = story.first(|it| it.deed == Deed::Told && it.request == write) {
        let who = if is_own { "The user" } else { "The writer" };
        story.step(moment, writer, format!("{who} is told that it is saved."));
    }

    let is_answer = |it: &Entry| (it.deed, it.node, it.request) == (Deed::Read, value.source, read);
    let moment = story.last_before(story.end(), is_answer).map_or(story.end(), |it| it.0);
    let answer = Sighting { node: value.source, moment };
    let mut teller = Teller { story, old: value.stamp, write, writer, stored };
    let explanation = teller.explain(answer, 0);
    let source = story.lane(value.source);
    let lane = if is_own { writer } else { story.request_lane(0, "The reader") };
    story.arrows.push(((source, moment), (lane, Some(story.end())), "old value".into()));
    let statement = match is_own {
        true => format!("A user saves {key}, and then reads the old value."),
        false => format!("A user reads an old value of {key}, after a new one was saved."),
    };
    Ending { lane, statement, explanation, write: Some(write) }
}

struct Teller<'s, 'a> {
    story: &'s mut Story<'a>,
    old: Stamp,
    write: Stamp,
    writer: u16,
    stored: Option<(Moment, Entry)>,
}

impl Teller<'_, '_> {
    /// Adds the steps that left the old value at a node, and says why it had that value.
    fn explain(&mut self, seen: Sighting, depth: usize) -> String {
        match self.story.kind(seen.node) {
            PartKind::Database => self.at_database(seen),
            _ => self.at_cache(seen, depth),
        }
    }

    fn at_database(&mut self, seen: Sighting) -> String {
        let (name, story) = (self.story.name(seen.node), &mut *self.story);
        let lane = story.lane(seen.node);
        let Some((moment, stored)) = self.stored.filter(|it| it.0 < seen.moment) else {
            return format!("The write had not reached {name} yet.");
        };
        if story.add_promotion(seen.node, (moment, stored)) {
            return match stored.node == seen.node {
                true => format!("{name} lost the write when it restarted."),
                false => format!("{name} became the primary before the write had reached it."),
            };
        }
        let write = self.write;
        let copied =
            story.first(|it| (it.deed, it.node, it.request) == (Deed::Copied, seen.node, write));
        // An arrow without an end would say that the write was lost, but it may be on its way.
        let Some((arrived, copy)) = copied else {
            return format!("{name} had not received the write yet.");
        };
        let lag = duration_text(copy.time_us - stored.time_us);
        story.arrows.push(((stored.node.0, moment), (lane, Some(arrived)), format!("{lag} late")));
        format!("{name} got the write {lag} after the primary.")
    }

    fn at_cache(&mut self, seen: Sighting, depth: usize) -> String {
        let (name, old, write) = (self.story.name(seen.node), self.old, self.write);
        let here = |it: &Entry| it.node == seen.node;
        let is_update = |it: &Entry| matches!(it.deed, Deed::Invalidated | Deed::Cached);
        let is_entry = |it: &Entry| matches!(it.deed, Deed::Filled | Deed::Cached);
        let update = self
            .story
            .last_before(seen.moment, |it| here(it) && is_update(it) && it.request == write);
        let entered =
            self.story.last_before(seen.moment, |it| here(it) && is_entry(it) && it.value == old);
        if let Some(it) = update {
            let (label, text) = match it.1.deed {
                Deed::Cached => ("puts", format!("The write puts its value into {name}.")),
                _ => ("invalidates", format!("The write removes the key from {name}.")),
            };
            self.story.step_from(self.writer, it, label, text);
        }
        let since = update.or(self.stored).map(|it| it.0);
        match entered.filter(|it| since.is_none_or(|since| it.0 > since)) {
            Some(it) if it.1.deed == Deed::Cached && update.is_some() => {
                let other = self.story.request_lane(1, "Another writer");
                self.story.step_from(
                    other,
                    it,
                    "puts",
                    format!("An earlier write reaches {name}."),
                );
                format!("Two writes reached {name} in the wrong order.")
            }
            Some(it) if it.1.deed == Deed::Filled && since.is_some() && depth < COPIES_MAX => {
                self.refilled(it, depth)
            }
            _ if update.is_some() => format!("{name} no longer had the new value."),
            _ => self.never_updated(seen.node),
        }
    }

    /// Another request has put the old value into a cache after the write.
    fn refilled(&mut self, fill: (Moment, Entry), depth: usize) -> String {
        let (source, old) = (fill.1.peer, self.old);
        let [from, name] = [source, fill.1.node].map(|it| self.story.name(it));
        let is_read = |it: &Entry| (it.deed, it.node, it.value) == (Deed::Read, source, old);
        let Some((moment, _)) = self.story.last_before(fill.0, is_read) else {
            return self.never_updated(fill.1.node);
        };
        let is_race = self.stored.is_some_and(|it| it.1.node == source && moment < it.0);
        let reason = self.explain(Sighting { node: source, moment }, depth + 1);
        let [lane, _] = [source, fill.1.node].map(|it| self.story.lane(it));
        let other = self.story.request_lane(1, "Another reader");
        if depth == 0 {
            self.story.arrows.push(((lane, moment), (other, Some(moment)), "reads".into()));
            self.story.step(
                moment,
                other,
                format!("Another request reads the old value from {from}."),
            );
        }
        let who = if depth == 0 { "That request" } else { "Another request" };
        self.story.step_from(
            other,
            fill,
            "fills",
            format!("{who} puts the old value into {name}."),
        );
        match is_race {
            true => format!(
                "Another request read the old value just before the write, and put it into {name} afterwards."
            ),
            false => {
                format!("Another request put the old value into {name}, from {from}. {reason}")
            }
        }
    }

    fn never_updated(&mut self, node: NodeId) -> String {
        let (story, write) = (&mut *self.story, self.write);
        let (name, part) = (story.name(node), story.plan.part_of(node).id);
        let failed = story.first(|it| {
            matches!(it.deed, Deed::Failed(_))
                && it.request == write
                && story.plan.part_of(it.peer).id == part
        });
        let lane = story.lane(node);
        let Some((moment, _)) = failed else {
            return format!(
                "{name} still had the old value, because the write had not removed it."
            );
        };
        story.arrows.push(((self.writer, moment), (lane, None), String::new()));
        story.step(moment, self.writer, format!("The write's call to {name} fails."));
        format!("{name} kept the old value, because the call that should have changed it failed.")
    }
}
