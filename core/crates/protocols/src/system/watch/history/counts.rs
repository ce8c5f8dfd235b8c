//! The history of a count that two requests have changed at cross purposes.

use super::{Deed, Ending, Entry, Moment, Story};
use crate::kit::{String, Vec};
use crate::system::declare::Invariant;
use crate::system::watch::anomaly::Anomaly;
use alloc::format;

pub(super) fn race(story: &mut Story, anomaly: &Anomaly, key: u32) -> Ending {
    let name = story.plan.key_name(key);
    let own = story
        .last_before(story.end(), |it| it.deed == Deed::Counted && it.request == anomaly.stamp);
    let writes = last_clash(story).unwrap_or([None, own]);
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
    let position = writes.iter().position(|it| it.is_some_and(|it| it.1.request == anomaly.stamp));
    let lane = match position.filter(|_| anomaly.check == Some(Invariant::Stock)) {
        Some(position) => story.request_lane(position as u16, "Another request"),
        None => story.lane(anomaly.node),
    };
    Ending { lane, statement: format!("{}.", anomaly.statement), explanation, write: None }
}

/// The last two changes of which the second did not build on the first. A stock can run out long after that.
fn last_clash(story: &Story) -> Option<[Option<(Moment, Entry)>; 2]> {
    let writes =
        story.entries.iter().copied().enumerate().filter(|(_, it)| it.deed == Deed::Counted);
    let writes = Vec::from_iter(writes);
    let clashes = |[first, second]: [Entry; 2]| {
        first.request != second.request
            && first.count.saturating_add(second.change.into()) != second.count
    };
    let pair = writes.windows(2).rfind(|it| clashes([it[0].1, it[1].1]))?;
    Some([Some(pair[0]), Some(pair[1])])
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
