//! The picture: the order service above the three services, with each order's steps going forward
//! and its compensations going back. Colour is the order.

mod chain;

use super::check::Traced;
use super::declare::Event;
use super::message::{Kind, Phase};
use super::steps::{Status, Step};
use super::{Answer, Message, Node, ORDERS, Saga};
use crate::common::checks::remains::after_loss;
use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use alloc::format;

/// The number in a service's database, which stays in the notes while it is down.
const HOLDING: &str = "holding";
/// The requests that a service has not run, because they were late or repeated.
const REFUSAL: &str = "refusal";
/// So many of the latest orders are shown.
const ORDERS_MAX: usize = 2;
/// By server.
const NAMES: [&str; 4] = ["Orders", "Inventory", "Payments", "Shipping"];

type View<'a> = WorldView<'a, Saga>;

pub(super) fn label(message: &Message) -> Chip {
    let (fill, text) = match *message {
        Message::Request(_, purchase) => return Chip::outlined(purchase),
        Message::Reply(_, answer) => return Chip::outlined(answer),
        Message::Step(_, step) => (Fill::Outlined, step.name()),
        Message::Compensate(_, step) => (Fill::Outlined, step.compensation()),
        Message::Result(_, step, status) | Message::Event(_, Some((step, status))) => {
            (fill(status), step.words(status))
        }
        Message::Event(_, None) => (Fill::Outlined, "placed"),
        Message::Error(_) => (Fill::Outlined, "error"),
        Message::Ack(..) => (Fill::Outlined, "ack"),
    };
    Chip::new(fill, text).colour(message.number())
}

fn fill(status: Status) -> Fill {
    if status == Status::Done { Fill::Held } else { Fill::Outlined }
}

/// The latest orders with their numbers, oldest first. They include what a service has done and not
/// yet synced, because the number in its database does too.
fn latest_orders(view: &View) -> Vec<(u32, Traced)> {
    let all = &view.checker().orders;
    let first = all.len().saturating_sub(ORDERS_MAX).max(1);
    let mut orders: Vec<_> = (first as u32..).zip(all.iter_from(first).cloned()).collect();
    for id in view.servers() {
        let Some(Node::Service(service)) = view.process(id) else { continue };
        for (number, traced) in &mut orders {
            let status = service.statuses.get(*number as usize).copied().flatten();
            let record = status.map(|status| (service.step, status));
            traced.records.extend(record.filter(|it| !traced.records.contains(it)));
        }
    }
    orders
}

/// A chip in an order's colour. It also names the order if there are several.
fn numbered(view: &View, chip: Chip, number: u32) -> Chip {
    // Orders are numbered from 1, so the first entry is unused.
    let is_alone = view.checker().orders.len() <= 2;
    let text = if is_alone { chip.text } else { format!("#{number} {}", chip.text) };
    Chip::new(chip.fill, text).colour(number.into())
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    let left = after_loss(view, id);
    let Some(Node::Service(service)) = view.process(id).or(left.as_ref()) else { return };
    let (name, amount) = service.holding();
    history.state(HOLDING, id, Some(Chip::plain(format!("{name} {amount}"))));
    for event in events {
        let text = match Event::of(event) {
            Some(Event::LateStep) => format!("Late {} refused", service.step.name()),
            Some(Event::Repeat) => "Retry recognised".to_string(),
            _ => continue,
        };
        history.point(REFUSAL, id, Chip::plain(text).colour(event.b.into()), []);
    }
}

fn phase_chip(phase: Option<Phase>) -> Chip {
    match phase {
        None => Chip::plain("not logged"),
        Some(Phase::Doing(step)) => Chip::pending(step.name()),
        Some(Phase::Undoing(step)) => Chip::pending(step.compensation()),
        Some(Phase::Placed | Phase::Published) => Chip::pending("placed"),
        Some(Phase::Ended(Answer::Completed)) => Chip::settled(Answer::Completed),
        Some(Phase::Ended(Answer::Cancelled)) => Chip::outlined(Answer::Cancelled),
    }
}

fn order_service(view: &View) -> Part {
    let role = if view.config().is_choreography { "Order service" } else { "Orchestrator" };
    let cell = |(number, traced): (u32, Traced)| {
        let cell = Part::cell(phase_chip(traced.phase).colour(number.into()));
        cell.title(format!("Order {number}"))
            .named(format!("order-{number}"))
            .as_wide_as("completed")
    };
    let none = latest_orders(view).is_empty().then(|| Chip::plain("no orders"));
    let orders = Part::row().with_all(latest_orders(view).into_iter().map(cell)).with_all(none);
    Part::frame(role).of(ORDERS).with(orders)
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let (config, servers) = (view.config(), view.kernel().servers);
    let steps = config.steps().into_iter().filter(|step| step.service().0 < servers);
    let clients = view.clients().map(|id| Part::frame("Client").of(id).small());
    let lead = Part::column()
        .spaced_for("reserved")
        .with(Part::row().with(Part::column().with_all(clients)).with(order_service(view)))
        .with(Part::flow().with_all(steps.map(|step| chain::service(view, past, step))));
    let figure = Figure::new("chain", lead)
        .arrows(chain::arrows(view))
        .notes(chain::notes(view, past))
        .quiet([Kind::Ack.index()])
        .linger(1);
    let diagram = Diagram::of(figure).legend([
        Chip::pending("requested"),
        Chip::held("done, and visible to others"),
        Chip::settled("final"),
    ]);
    if !view.config().is_choreography {
        return diagram.link([ORDERS], view.servers());
    }
    let [first, second, third] = view.config().steps().map(Step::service);
    diagram.link([ORDERS, second], [first, third])
}
