//! The states that the replicas have been through, and which of them were merged into which.

use super::super::declare::Event;
use super::state::{entries, value_text};
use super::{View, server};
use crate::common::pictures::operations::{latest, latest_key};
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// The track of each replica's steps. A point's dot is the value. Its labels are the key, the action,
/// the sender of the message that caused it with the time of sending, and then the entries.
const STEPS: &str = "steps";

/// One state of a replica.
pub(super) struct Step {
    pub replica: NodeId,
    pub time_us: u64,
    /// What led to it, such as "remove milk" or "merge".
    pub action: String,
    pub value: String,
    pub entries: Vec<Chip>,
    /// The position of the step of another replica whose state or operation it took in.
    pub source: Option<usize>,
    /// It is after the replica's previous step and after its source, so concurrent steps line up.
    pub column: usize,
    /// For each replica, how many of the updates among these steps lead to it.
    pub updates: Vec<u32>,
}

/// A client's request without its key, such as "remove milk".
pub(super) fn without_key(request: &str) -> String {
    let words = request.split(' ').enumerate().filter(|(place, _)| *place != 1);
    words.map(|(_, word)| word).collect::<Vec<_>>().join(" ")
}

pub(in crate::crdt) fn observe(
    view: &View,
    node: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    let (Some(key), Some(server)) = (latest_key(view), server(view, node)) else { return };
    let count = |wanted| events.iter().filter(|it| Event::of(it) == Some(wanted)).count();
    let Some(receipt) = events.iter().find(|it| it.what == TraceEventKind::Receive) else { return };
    let received = history.received(receipt).map_or("", |chip| &chip.text);
    let action = match (count(Event::Update), count(Event::Merge), count(Event::Apply)) {
        (1.., ..) => {
            let mut latest = latest(view, receipt.peer);
            let own = latest.find(|it| it.returned_us.is_none());
            match own.map(|it| without_key(&it.request)) {
                Some(action) if action.starts_with("increment ") => {
                    action.replace("increment ", "+")
                }
                action => action.unwrap_or("update".to_string()),
            }
        }
        (_, 1.., _) => "merge".to_string(),
        (.., 0) => return,
        (.., 1) if received.starts_with(char::is_alphabetic) => {
            format!("apply {}", received.split(' ').next().unwrap_or_default())
        }
        (.., 1) => "apply 1 op".to_string(),
        (.., count) => format!("apply {count} ops"),
    };
    let sent = view.events().get(receipt.cause as usize).filter(|_| count(Event::Update) == 0);
    let source = sent.map_or_default(|it| format!("{} {}", it.node.0, it.time_us));
    let object = server.store.object(&key);
    let labels = [Chip::plain(&key), Chip::plain(action), Chip::plain(source)];
    history.point(
        STEPS,
        node,
        Chip::plain(value_text(&object)),
        labels.into_iter().chain(entries(&object)),
    );
}

/// The latest steps of all replicas for one key, oldest first. Those of a running replica end with
/// its present state, even if that changed while the picture showed another key.
pub(super) fn steps(view: &View, past: &Past, key: &Text) -> Vec<Step> {
    let mut noted: Vec<(NodeId, Point)> = Vec::new();
    for id in view.servers() {
        let mut points = past.points(STEPS, id);
        points.retain(|point| *point.labels[0].text == **key);
        if let Some(object) = server(view, id).map(|server| server.store.object(key)) {
            let (value, entries) = (value_text(&object), entries(&object));
            let is_known = match points.last() {
                Some(last) => last.dot.text == value && last.labels[3..] == entries,
                None => object == Default::default(),
            };
            let labels = [&**key, "now", ""].map(Chip::plain).into_iter().chain(entries);
            points.extend((!is_known).then(|| Point::new(u64::MAX, Chip::plain(value), labels)));
        }
        noted.extend(points.into_iter().map(|point| (id, point)));
    }
    noted.order_by_key(|(_, point)| point.time_us);
    let mut steps: Vec<Step> = Vec::new();
    for (replica, Point { time_us, dot, mut labels, .. }) in noted {
        let latest = |id: NodeId, until_us: u64| {
            steps.iter().rposition(|it| it.replica == id && it.time_us <= until_us)
        };
        let source = labels[2].text.split_once(' ').and_then(|(sender, sent_us)| {
            latest(NodeId(sender.parse().ok()?), sent_us.parse().ok()?)
        });
        let before = [latest(replica, time_us), source].into_iter().flatten();
        let mut updates = alloc::vec![0; view.kernel().servers.into()];
        for earlier in before.clone() {
            let counts = updates.iter_mut().zip(&steps[earlier].updates);
            counts.for_each(|(own, &theirs)| *own = theirs.max(*own));
        }
        updates[replica.index()] += u32::from(labels[2].text.is_empty());
        let column = before.map(|it| steps[it].column + 1).max().unwrap_or(0);
        let (action, entries) = (labels[1].text.clone(), labels.split_off(3));
        steps.push(Step {
            replica,
            time_us,
            action,
            value: dot.text,
            entries,
            source,
            column,
            updates,
        });
    }
    steps
}
