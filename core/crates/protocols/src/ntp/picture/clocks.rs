//! The figure `clocks`: what each server's clock shows now, below what its clients were told.

use super::super::declare::Invariant;
use super::{View, colour, error_us, is_source, server, violates, without_microseconds};
use crate::common::pictures::operations::{is_called, latest, recent};
use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use crate::stamps::wall_text;
use crate::world::Operation;
use alloc::format;

const NODES_MAX: usize = 4;
const OPERATIONS_MAX: usize = 3;

/// A cell such as "reading 2", which is red if it is earlier than the one before or negative.
fn result(view: &View, host: NodeId, operation: &Operation, before: Option<&Operation>) -> Part {
    let is_reading = is_called(view, operation, "time");
    let chip = match operation.returned_us {
        None if operation.given_up => Chip::outlined("no answer"),
        None => Chip::pending("waiting"),
        Some(_) if is_reading => {
            let went_back = before
                .is_some_and(|it| is_called(view, it, "time") && operation.answer < it.answer);
            Chip::held(without_microseconds(&operation.answer)).wrong_if(went_back)
        }
        Some(_) => Chip::held(&operation.answer).wrong_if(violates(
            view,
            host,
            Invariant::Duration,
            operation.invoked_us,
        )),
    };
    let noun = if is_reading { "reading" } else { "duration" };
    Part::cell(chip.colour(colour(view, host))).title(format!("{noun} {}", operation.id.number))
}

fn client(view: &View, id: NodeId, host: NodeId) -> Part {
    let operations: Vec<&Operation> = latest(view, id).take(OPERATIONS_MAX + 1).collect();
    let cell = |at: usize| result(view, host, operations[at], operations.get(at + 1).copied());
    let cells = (0..operations.len().min(OPERATIONS_MAX)).rev().map(cell);
    let none = operations.is_empty().then(|| Part::cell(Chip::plain("idle")));
    Part::frame("Client").of(id).with(Part::row().with_all(cells).with_all(none))
}

fn clocks_of(view: &View, id: NodeId) -> Part {
    let (monotonic_us, wall_us) = view.clocks_us(id);
    let amount = |us: i64| duration_text(us.unsigned_abs());
    let step = super::host(view, id).and_then(|it| it.correction).filter(|it| it.step);
    let error = match (error_us(view, id) / 1_000 * 1_000, step.map_or_default(|it| it.by_us)) {
        (0, by_us @ ..0) => format!("set back {}", amount(by_us)),
        (0, _) => "correct".to_string(),
        (us @ 1.., _) => format!("{} fast", amount(us)),
        (us, _) => format!("{} slow", amount(us)),
    };
    let wall = Chip::held(without_microseconds(&wall_text(wall_us))).colour(colour(view, id));
    let wall = Part::cell(wall).title("Wall clock").subtitle(error);
    let has_task = !is_source(view, id) && recent(view).any(|it| is_called(view, it, "task"));
    let monotonic = has_task.then(|| {
        let count = Chip::outlined(format!("{} ms", monotonic_us / 1_000));
        Part::cell(count).title("Monotonic clock")
    });
    let is_busy = server(view, id).is_some_and(|server| server.busy() > 0);
    Part::frame(if is_source(view, id) { "Source" } else { "Host" })
        .of(id)
        .subtitle(if is_busy { "timing a task" } else { "" })
        .with(wall.named(format!("{}-clock", view.name(id))))
        .with_all(monotonic)
}

/// `host` is the server whose violations mark the results.
pub(super) fn figure(view: &View, host: NodeId) -> Figure {
    let clients = view.clients().take(NODES_MAX).map(|id| client(view, id, host));
    let servers = view.servers().take(NODES_MAX).map(|id| clocks_of(view, id));
    let lead = Part::column()
        .spaced_for("poll")
        .with(Part::row().with_all(clients))
        .with(Part::row().spaced_for("reply").with_all(servers));
    Figure::new("clocks", lead).linger(1)
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::diagram_at;
    use alloc::format;
    use alloc::vec::Vec;

    #[test]
    fn only_the_reading_that_went_back_is_marked() {
        let text =
            format!("# figure: clocks\n{}", include_str!("../scenarios/set-back-at-once.hb"));
        let error = |time_ms| diagram_at(&text, time_ms).figure.part("n2-clock").cloned().unwrap();
        assert_eq!([error(100).subtitle, error(200).subtitle], ["300 ms fast", "set back 300 ms"]);
        let parts = diagram_at(&text, 900).figure.parts;
        let readings = parts.iter().filter(|it| it.title.starts_with("reading"));
        let marks: Vec<bool> = readings.map(|it| it.chip.is_wrong).collect();
        assert_eq!(marks, [false, true, false]);
    }
}
