//! The picture: the queues, what became of the latest messages, and the consumers' work over time.
//! Colour is the message.

use super::broker::{Broker, Queue};
use super::check::QueueCopy;
use super::declare::Event;
use super::message::{Answer, Envelope, Message};
use super::routing::pattern_text;
use super::{MessageQueue, Node, broker_id};
use crate::kit::*;
use alloc::format;

/// The message that a consumer is working on.
const WORK: &str = "work";
/// The instants at which a consumer's work succeeded.
const DONE: &str = "done";
/// How many messages the broker holds.
const BACKLOG: &str = "backlog";

type View<'a> = WorldView<'a, MessageQueue>;

fn broker<'a>(view: &'a View) -> Option<&'a Broker> {
    match view.process(broker_id(view.kernel().servers))? {
        Node::Broker(broker) => Some(broker),
        _ => None,
    }
}

fn chip(fill: Fill, number: u32) -> Chip {
    Chip::new(fill, format!("m{number}")).colour(number.into())
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let number = message.number();
    let text = match message {
        Message::Publish(_) | Message::Deliver { .. } => format!("m{number}"),
        Message::Confirm { answer: Answer::Ok, .. } => format!("confirm m{number}"),
        Message::Confirm { .. } => format!("reject m{number}"),
        Message::Ack { .. } => format!("ack m{number}"),
        Message::Nack { .. } => format!("nack m{number}"),
        Message::Bind { pattern, .. } => pattern_text(pattern),
        Message::Bound { .. } | Message::Heartbeat { .. } => return None,
    };
    Some(Chip::outlined(text).colour(number))
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    match view.process(id) {
        Some(Node::Consumer(consumer)) => {
            let has = |kind| events.iter().any(|event| Event::of(event) == Some(kind));
            if has(Event::Done) {
                history.point(DONE, id, Chip::default(), []);
            }
            if has(Event::Work) {
                history.state(WORK, id, None);
            }
            let number = consumer.held.front().map(|delivery| delivery.envelope.number);
            history.state(WORK, id, number.map(|number| chip(Fill::Pending, number)));
        }
        Some(Node::Broker(broker)) => {
            let (before, now) = (history.last_sample(BACKLOG, id), broker.stored() as i64);
            if before != Some(now) {
                history.sample(BACKLOG, id, before.unwrap_or(now));
                history.sample(BACKLOG, id, now);
            }
        }
        Some(Node::Producer(_)) => {}
        None => history.state(WORK, id, None),
    }
}

fn look(view: &View, id: NodeId) -> Look {
    let plain = Look::new(id, Chip::outlined(""));
    match view.process(id) {
        Some(Node::Consumer(consumer)) => {
            let number = consumer.held.front().map(|delivery| delivery.envelope.number);
            let look = number.map_or(plain, |number| Look::new(id, chip(Fill::Pending, number)));
            let look = match view.config().queues {
                1 => look.status("consumer"),
                _ => look.status(format!("reads q{}", view.config().queue_of(id) + 1)),
            };
            match consumer.held.len() {
                0 | 1 => look,
                held => look.note(format!("{} prefetched", held - 1)),
            }
        }
        Some(Node::Broker(broker)) => {
            // A countdown is shown once heartbeats have stopped extending the timeout.
            let next = broker.leases.iter().min_by_key(|lease| lease.deadline_us);
            let note = next.filter(|_| !broker.config.is_at_most_once).and_then(|lease| {
                let left_us = lease.deadline_us.saturating_sub(view.clocks_us(id).0);
                (left_us < broker.config.visibility_us / 2)
                    .then(|| format!("m{} expires in {} ms", lease.number, left_us / 1_000))
            });
            plain.status("broker").note(note.unwrap_or_default()).store()
        }
        Some(Node::Producer(producer)) => {
            plain.status("producer").note(match (producer.rejected, producer.rate) {
                (0, 0) => String::new(),
                (0, rate) => format!("{rate} a second"),
                (rejected, _) => format!("{rejected} rejected"),
            })
        }
        None if id == broker_id(view.kernel().servers) => plain.note("broker").store(),
        None => plain,
    }
}

/// The first few messages from right to left, after a count of the others.
fn line_up(numbers: impl Iterator<Item = u32>, total: usize, most: usize, fill: Fill) -> Vec<Chip> {
    let mut chips: Vec<Chip> = numbers.take(most).map(|number| chip(fill, number)).collect();
    chips.extend((total > most).then(|| Chip::plain(format!("+{}", total - most))));
    chips.reverse();
    chips
}

fn queue_row(broker: &Broker, position: u8, queue: &Queue) -> Row {
    let entries = |is_ready: bool, most, fill| {
        let entries = queue.entries.iter().filter(move |entry| entry.is_ready == is_ready);
        line_up(entries.clone().map(|entry| entry.envelope.number), entries.count(), most, fill)
    };
    let dead = &queue.dead_letters;
    let row = Row::new(format!("q{}", position + 1))
        .list(entries(true, 3, Fill::Held))
        .list(entries(false, 2, Fill::Pending))
        .list(line_up(dead.iter().rev().copied(), dead.len(), 1, Fill::Outlined));
    if !broker.config.has_topics {
        return row;
    }
    let own = broker.bindings.iter().filter(|(bound, _)| *bound == position);
    let patterns: Vec<String> = own.map(|(_, pattern)| pattern_text(pattern)).collect();
    match patterns[..] {
        [] => row.note("no binding"),
        _ => row.note(format!("bound to {}", patterns.join(" and "))),
    }
}

fn queues(view: &View) -> Table {
    let table = Table::new("Queues", "the oldest message is at the right")
        .columns(["ready", "unacked", "dead letters"])
        .placeholder("The broker is down.");
    let Some(broker) = broker(view) else { return table };
    table.rows((0..).zip(&broker.queues).map(|(at, queue)| queue_row(broker, at, queue)))
}

fn copy_chip(copy: QueueCopy, number: u32) -> Chip {
    let (fill, text) = match copy.times_processed {
        _ if !copy.is_routed => (Fill::Plain, "–".to_string()),
        0 if copy.is_lost => (Fill::Outlined, "lost".to_string()),
        0 if copy.is_dead_letter => (Fill::Outlined, "dead".to_string()),
        0 if copy.is_stored => (Fill::Held, "stored".to_string()),
        0 => (Fill::Pending, "deleted".to_string()),
        1 => (Fill::Settled, "done".to_string()),
        times => (Fill::Settled, format!("done {times}×")),
    };
    Chip::new(fill, text).colour(number.into()).wrong_if(copy.is_lost || copy.times_processed > 1)
}

fn messages(view: &View) -> Table {
    let (config, ledger) = (view.config(), view.checker());
    let most = if config.has_topics { 7 } else { 3 };
    // With more queues there is no room for the confirm.
    let shows_confirm = config.queues == 1;
    let row = |Envelope { number, key }: &Envelope| {
        let fate = ledger.fate(*number);
        let copies = fate.copies[..config.queues.into()].iter();
        Row::new(format!("m{number}"))
            .cell(Chip::plain(pattern_text(key)))
            .cells(copies.map(|copy| copy_chip(*copy, *number)))
            .note(if shows_confirm && fate.is_confirmed { "confirmed" } else { "" })
    };
    let names = (1..=config.queues).map(|queue| format!("q{queue}"));
    Table::new("Latest messages", "what became of each copy")
        .columns(["routing key".to_string()].into_iter().chain(names))
        .rows(ledger.recent[ledger.recent.len().saturating_sub(most)..].iter().map(row))
        .placeholder("The broker has not accepted any message yet.")
}

fn work(view: &View, past: &Past) -> Lanes {
    let lane = |id| {
        let (done, mut spans) = (past.points(DONE, id), past.spans(WORK, id));
        for span in &mut spans {
            if done.iter().any(|point| Some(point.time_us) == span.to_us) {
                span.chip.fill = Fill::Settled;
            }
        }
        Lane::of(view, id).spans(spans)
    };
    Lanes::new("Work", "a solid bar is work that succeeded").lanes(view.servers().map(lane))
}

fn backlog(view: &View, past: &Past) -> Plot {
    let samples = past.samples(BACKLOG, broker_id(view.kernel().servers));
    let limit = (view.config().max_length * usize::from(view.config().queues)) as i64;
    // A limit that is far away would flatten the line.
    let is_near = limit <= 20 || samples.iter().any(|(_, length)| 2 * length >= limit);
    let plot = Plot::new("Backlog", "messages in the broker's queues")
        .series(Chip::held("backlog"), samples);
    if is_near { plot.rule(limit, "max-length") } else { plot }
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let diagram = Diagram::new(Arrangement::Ring)
        .link(view.services(), view.servers().chain(view.clients()))
        .looks(view.kernel().ids().map(|id| look(view, id)))
        .panel(queues(view))
        .panel(messages(view))
        .legend([Chip::held("stored"), Chip::pending("handed out"), Chip::settled("processed")]);
    match view.config() {
        config if config.has_topics => diagram,
        config if config.rate > 0 => diagram.panel(backlog(view, past)),
        _ => diagram.panel(work(view, past)).window(80),
    }
}
