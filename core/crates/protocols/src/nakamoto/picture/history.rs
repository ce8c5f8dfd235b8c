//! What the picture remembers: who is a traitor, what it has published, and how the race went.

use super::super::declare::Event;
use super::super::message::Message;
use super::{View, miner, miners};
use crate::kit::*;
use alloc::format;

const TRAITOR: &str = "traitor";
/// Each publication has the hash of its first block as its colour.
const PUBLISHED: &str = "published";
/// The height of the chain that a traitor mines on, and the greatest among the loyal miners.
const HEIGHT: &str = "height";
const LOYAL_HEIGHT: &str = "loyal height";

fn step(history: &mut History, track: &'static str, node: NodeId, height: u32) {
    let (before, now) = (history.last_sample(track, node), i64::from(height));
    if before != Some(now) {
        history.sample(track, node, before.unwrap_or(now));
        history.sample(track, node, now);
    }
}

pub(in super::super) fn observe(
    view: &View,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    let Some(miner) = miner(view, id) else { return };
    history.state(TRAITOR, id, miner.behaviour.map(|_| Chip::default()));
    if miner.behaviour.is_none() {
        let loyal = miners(view).filter(|(_, it)| it.behaviour.is_none());
        let height = loyal.map(|(_, it)| it.ledger.tip.height).max();
        return step(history, LOYAL_HEIGHT, NodeId(0), height.unwrap_or(0));
    }
    step(history, HEIGHT, id, miner.mines_on().height);
    if events.iter().any(|event| Event::of(event) == Some(Event::Publish)) {
        let sent = view.flights().filter(|(it, _)| (it.from, it.sent_us) == (id, view.now_us()));
        let first = sent.filter_map(|(_, message)| match message {
            Message::Branch(blocks) => blocks.first(),
            _ => None,
        });
        if let Some(block) = first.last() {
            history.point(PUBLISHED, id, Chip::default().colour(block.id.hash), []);
        }
    }
}

/// A traitor remains one while it is down.
pub fn is_traitor(past: &Past, node: NodeId) -> bool {
    past.state(TRAITOR, node).is_some()
}

/// The hash of the first block of each secret chain that has been published, and when that was.
pub fn publications(view: &View, past: &Past) -> Vec<(u64, u64)> {
    let points = view.servers().flat_map(|node| past.points(PUBLISHED, node));
    points.map(|point| (point.dot.colour, point.time_us)).collect()
}

pub fn race(view: &View, past: &Past, traitors: &[NodeId]) -> Plot {
    let line = |plot: Plot, name: &str, colour, samples: Vec<(u64, i64)>| {
        let height = samples.last().map_or_default(|(_, height)| *height);
        plot.series(Chip::settled(format!("{name}: {height}")).colour(colour), samples)
    };
    let plot = Plot::new("The race", "blocks in each chain");
    let plot = line(plot, "loyal", 0, past.samples(LOYAL_HEIGHT, NodeId(0)));
    traitors.iter().take(3).fold(plot, |plot, &node| {
        line(plot, &view.name(node), u64::from(node.0) + 1, past.samples(HEIGHT, node))
    })
}
