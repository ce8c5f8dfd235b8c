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
    let reads = writes.map(|write| {
        let (moment, write) = write?;
        story.last_before(moment, |it| it.deed == Deed::CountRead && it.request == write.request)
    });
    // The request that comes first in the story is A.
    let is_swapped = matches!(reads, [Some(first), Some(second)] if second.0 < first.0);
    let letters = if is_swapped { ['B', 'A'] } else { ['A', 'B'] };
    let mut lanes = [0; 2];
    for index in if is_swapped { [1, 0] } else { [0, 1] } {
        let Some(write @ (_, Entry { node, count, change, .. })) = writes[index] else { continue };
        let who = format!("Request {}", letters[index]);
        let (lane, node) = (story.request_lane(index as u16, &who), story.lane(node));
        if let Some((moment, read)) = reads[index] {
            story.arrows.push(((node, moment), (lane, Some(moment)), format!("{}", read.count)));
            story.step(moment, lane, format!("{who} reads that {name} is {}.", read.count));
        }
        let text = match reads[index] {
            Some(_) => format!("{who} writes {count} to {name}."),
            None => format!(
                "{who} changes {name} from {} to {count}.",
                count.saturating_sub(change.into())
            ),
        };
        story.step_from(lane, write, &format!("{count}"), text);
        lanes[index] = lane;
    }
    let explanation =
        explain(story, writes, reads[1], letters).unwrap_or_else(|| anomaly.reason.clone());
    let position = writes.iter().position(|it| it.is_some_and(|it| it.1.request == anomaly.stamp));
    let lane = match position.filter(|_| anomaly.check == Some(Invariant::Stock)) {
        Some(position) => lanes[position],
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
    [earlier, later]: [char; 2],
) -> Option<String> {
    let (first, second) = (writes[0]?, writes[1]?);
    if second_read.is_some_and(|(moment, _)| moment < first.0) {
        return Some(format!(
            "Request {later} read the count before request {earlier} had written it."
        ));
    }
    let has_changed =
        story.last_before(second.0, |it| it.deed == Deed::Leads && it.node == second.1.node);
    let is_new =
        has_changed.is_some_and(|(moment, _)| moment > first.0) || first.1.node != second.1.node;
    is_new.then(|| {
        story.add_promotion(second.1.node, first);
        let [old, new] = [first, second].map(|it| story.name(it.1.node));
        format!("{new} took over without a change of the count that {old} had made.")
    })
}
