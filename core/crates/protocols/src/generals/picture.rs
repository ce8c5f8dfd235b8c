//! The picture: the messages as a ladder between the two generals, with what each one tells its
//! receiver, and what the generals do at dawn. Colour is the decision.

use super::declare::Event;
use super::{Decision, General, Messenger, TwoGenerals};
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, TwoGenerals>;

/// The latest message that a general has received, and the latest one to it that was lost, which
/// the general itself cannot see. Each has the message's number as its colour.
const RECEIVED: &str = "received";
const LOST: &str = "lost";
/// The colours of the two decisions.
const ATTACK: u64 = 2;
const STAY: u64 = 1;
/// The ladder shows this many messages.
const RUNGS_MAX: u64 = 4;

pub(super) fn label(messenger: &Messenger) -> Chip {
    match messenger {
        Messenger(0) => Chip::outlined("plan"),
        Messenger(number) => Chip::outlined(format!("ack {number}")),
    }
}

fn intent(general: &General) -> Chip {
    match general.decision {
        Decision::Attack => Chip::settled("attacks").colour(ATTACK),
        Decision::Stay => Chip::settled("stays").colour(STAY),
        Decision::None if general.is_sure() => Chip::held("will attack").colour(ATTACK),
        Decision::None => Chip::pending("would stay").colour(STAY),
    }
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    let number = |event: &TraceEvent| Chip::default().colour(event.b.into());
    for event in events {
        match event.what {
            TraceEventKind::Lost => {
                history.state(LOST, event.peer, view.events().get(event.cause as usize).map(number))
            }
            _ if Event::of(event) == Some(Event::Hear) => {
                history.state(RECEIVED, id, Some(number(event)))
            }
            _ => {}
        }
    }
}

/// The first general sends the messages with even numbers.
fn sender(number: u64) -> NodeId {
    NodeId((number % 2) as u16)
}

#[derive(Clone, Copy, PartialEq)]
enum Fate {
    Unsent,
    Flying,
    Lost,
    Received,
}

fn fate(view: &View, past: &Past, number: u64) -> Fate {
    let latest = |track| past.state(track, sender(number + 1)).map(|chip| chip.colour);
    match () {
        _ if latest(RECEIVED) >= Some(number) => Fate::Received,
        _ if view.flights().any(|(_, message)| message.0 == number) => Fate::Flying,
        _ if latest(LOST) == Some(number) => Fate::Lost,
        _ => Fate::Unsent,
    }
}

/// The name of the cell where a message ends: `plan`, `ack-1` and so on.
fn name(number: u64) -> String {
    label(&Messenger(number)).text.replace(' ', "-")
}

/// What a message tells its receiver.
fn rung(view: &View, number: u64, fate: Fate) -> Part {
    let other = view.name(sender(number));
    let (fill, words) = match (fate, number) {
        (Fate::Received, 0) => (Fill::Held, "has the plan".into()),
        (Fate::Received, 1) => (Fill::Held, format!("knows {other} has it")),
        (Fate::Received, 2) => (Fill::Held, format!("knows {other} knows")),
        (Fate::Received, _) => (Fill::Held, format!("has ack {number}")),
        _ => (Fill::Pending, format!("lacks {}", super::message_name(number))),
    };
    Part::cell(Chip::new(fill, "")).title(words).named(name(number))
}

fn arrow(from: String, number: u64, fate: Fate) -> Option<Connector> {
    let text = label(&Messenger(number)).text;
    let line = match fate {
        Fate::Unsent => return None,
        Fate::Flying => Chip::pending(text),
        Fate::Lost => Chip::faulty(format!("{text}: lost")),
        Fate::Received => Chip::outlined(text),
    };
    let arrow = Connector::new(from, name(number), line).straight();
    let carrier = |arrow: Connector| arrow.carries(sender(number), sender(number + 1));
    Some(match fate {
        Fate::Flying => carrier(arrow),
        Fate::Lost => carrier(arrow.line()),
        _ => arrow.bold_if(true),
    })
}

fn is_alone(view: &View, general: &General) -> bool {
    general.decision == Decision::Attack && !view.violations().is_empty()
}

fn dawn(view: &View, id: NodeId) -> Part {
    let chip = view.process(id).map(|it| intent(it).wrong_if(is_alone(view, it)));
    Part::cell(chip.unwrap_or(Chip::faulty("down"))).named(format!("dawn-{}", view.name(id)))
}

fn note(view: &View, past: &Past) -> Option<Note> {
    let dawn_cell = |id| format!("dawn-{}", view.name(id));
    if let Some(id) =
        view.servers().find(|&id| view.process(id).is_some_and(|it| is_alone(view, it)))
    {
        let title = format!("{} attacks alone", view.name(id));
        return Some(Note::new(dawn_cell(id), title, "").wrong_if(true));
    }
    let last = view.config().last;
    let title = format!("{} cannot be sure", view.name(sender(last)));
    let text = format!("Nothing acknowledges {}.", super::message_name(last));
    (fate(view, past, last) != Fate::Unsent)
        .then(|| Note::new(dawn_cell(sender(last)), title, text))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let received = view.servers().filter_map(|id| past.state(RECEIVED, id));
    let next = received.map(|chip| chip.colour + 1).max().unwrap_or(0);
    let last = next.max(RUNGS_MAX - 1).min(view.config().last);
    let first = last.saturating_sub(RUNGS_MAX - 1);
    let fates: Vec<(u64, Fate)> = (first..=last).map(|it| (it, fate(view, past, it))).collect();

    let has_dawned =
        view.servers().filter_map(|id| view.process(id)).any(|it| it.decision != Decision::None);
    let dawn_heading = Part::heading(if has_dawned { "dawn" } else { "at dawn" });
    let blanks = (first..=last + 1).map(|_| Part::column());
    let ladder = Part::sequence(blanks.chain([dawn_heading.chip(Chip::outlined(""))]));
    let ladder = view.servers().fold(ladder, |ladder, id| {
        let start = if id == sender(first) { Part::dot(0).named("start") } else { Part::column() };
        let rungs = fates.iter().map(|&(number, fate)| match id == sender(number) {
            true => Part::column(),
            false => rung(view, number, fate),
        });
        let head = Part::node(id, Chip::outlined("")).large().subtitle("general");
        ladder.lane(head, [start].into_iter().chain(rungs).chain([dawn(view, id)]))
    });
    let arrows = fates.iter().filter_map(|&(number, fate)| {
        arrow(if number == first { "start".into() } else { name(number - 1) }, number, fate)
    });
    let figure = Figure::new("ladder", ladder).arrows(arrows).notes(note(view, past)).linger(0);
    Diagram::of(figure.hide(view.clients()))
        .link(view.servers(), view.servers())
        .legend([Chip::pending("still expects a message"), Chip::held("received")])
}

#[cfg(test)]
mod tests {
    use crate::kit::*;
    use crate::testing::diagram_after;

    #[test]
    fn the_sender_of_the_lost_acknowledgement_attacks_alone() {
        let figure = diagram_after("last-messenger", "attack").figure;
        let labels: Vec<&str> = figure.arrows.iter().map(|arrow| &*arrow.label.text).collect();
        assert_eq!(labels, ["plan", "ack 1", "ack 2", "ack 3: lost"]);
        let chip = |name| &figure.part(name).unwrap().chip;
        assert_eq!((chip("ack-2").fill, chip("ack-3").fill), (Fill::Held, Fill::Pending));
        assert_eq!([&*chip("dawn-n1").text, &*chip("dawn-n2").text], ["stays", "attacks"]);
        assert!(chip("dawn-n2").is_wrong);
        assert_eq!(figure.notes[0].title, "n2 attacks alone");
    }
}
