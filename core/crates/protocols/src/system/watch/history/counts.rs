//! The history of a count that two requests have changed at cross purposes.

use super::{Deed, Ending, Entry, Moment, Story};
use crate::kit::String;
use crate::system::declare::Invariant;
use crate::system::watch::anomaly::Anomaly;
use alloc::format;

pub(super) fn race(story: &mut Story, anomaly: &Anomaly, key: u32) -> Ending {
    let (name, is_write) = (story.plan.key_name(key), |it: &Entry| it.deed == Deed::Counted);
    let own = story.last_before(story.end(), |it| is_write(it) && it.request == anomaly.stamp);
    let is_other = |it: &Entry| is_write(it) && it.request != anomaly.stamp;
    let twin = story.last_before(story.end(), |it| {
        is_other(it) && own.is_some_and(|own| own.1.count == it.count)
    });
    let other = twin.or_else(|| story.last_before(own.map_or(story.end(), |it| it.0), is_other));
    let mut writes = [other, own];
    writes.sort_by_key(|it| it.map(|(moment, _)| moment));
    let mut reads = [None; 2];
    for (index, (who, write)) in
        ["One request", "Another request"].into_iter().zip(writes).enumerate()
    {
        let Some(write) = write else { continue };
        let lane = story.request_lane(index as u16, who);
        let node = story.lane(write.1.node);
        let subject = ["The first request", "The second request"][index];
        reads[index] = story
            .last_before(write.0, |it| it.deed == Deed::CountRead && it.request == write.1.request);
        if let Some((moment, read)) = reads[index] {
            story.arrows.push(((node, moment), (lane, Some(moment)), format!("{}", read.count)));
            story.step(moment, lane, format!("{who} reads that {name} is {}.", read.count));
        }
        let subject = if reads[index].is_some() { subject } else { who };
        story.step_from(
            lane,
            write,
            &format!("{}", write.1.count),
            format!("{subject} changes it to {}.", write.1.count),
        );
    }
    let explanation = explain(story, writes, reads[1]).unwrap_or_else(|| anomaly.reason.clone());
    let lane = match anomaly.check {
        Some(Invariant::Stock) => story.request_lane(
            u16::from(writes[1].map(|it| it.0) == own.map(|it| it.0)),
            "Another request",
        ),
        _ => story.lane(anomaly.node),
    };
    Ending { lane, statement: format!("{}.", anomaly.statement), explanation, write: None }
}

fn explain(
    story: &mut Story,
    writes: [Option<(Moment, Entry)>; 2],
    second_read: Option<(Moment, Entry)>,
) -> Option<String> {
    let (first, second) = (writes[0]?, writes[1]?);
    if second_read.is_some_and(|(moment, _)| moment < first.0) {
        return Some("The second request read the count before the first had written it.".into());
    }
    let has_changed =
        story.last_before(second.0, |it| it.deed == Deed::Leads && it.node == second.1.node);
    let is_new =
        has_changed.is_some_and(|(moment, _)| moment > first.0) || first.1.node != second.1.node;
    is_new.then(|| {
        story.add_promotion(second.1.node, first);
        format!("{} did not have the first change.", story.name(second.1.node))
    })
}
