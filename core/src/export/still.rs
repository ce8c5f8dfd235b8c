//! A run at its cursor as a picture that stands alone: the stage or the space-time diagram, under
//! the caption that belongs there. The command, the page and plug-ins of documentation tools all
//! take it from here, so that one text gives one picture, byte for byte.

use super::telling::telling;
use crate::declare::Family;
use crate::picture::spacetime::{self, Bar, CutLine, Flying, Scene, Span, Window, troubles};
use crate::picture::{self, Shape, Theme, Words};
use crate::run::{PLAY_US, Run, seconds};
use crate::view::{Flight, MovedNode, StageView, Status};
use crate::world::TraceEventKind;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// What is drawn of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    /// Nodes, logs, messages in flight.
    #[default]
    Stage,
    /// Lanes of events, and the messages between them.
    Spacetime,
}

impl View {
    /// The view of that name: "stage" or "spacetime".
    pub fn named(name: &str) -> Option<View> {
        match name {
            "stage" => Some(View::Stage),
            "spacetime" => Some(View::Spacetime),
            _ => None,
        }
    }
}

/// How a picture is to be.
#[derive(Clone, Debug, Default)]
pub struct Still {
    /// What is drawn.
    pub view: View,
    /// The stage for a narrow column: its logs stand below.
    pub narrow: bool,
    /// Whose colours.
    pub theme: Theme,
    /// Room for at least so many lines of the caption.
    pub lines: usize,
    /// Where the space-time diagram begins, virtual µs; else some flights before the instant.
    pub since_us: Option<u64>,
    /// Or exactly this of it.
    pub window: Option<Window>,
    /// Nodes that a hand has put somewhere else on the stage.
    pub moved: Vec<MovedNode>,
}

/// The picture of a run at its cursor, as an SVG file.
pub fn still(run: &Run, still: &Still) -> String {
    let words = Words {
        title: format!("{} at {}", name(run), seconds(run.time_us())),
        description: telling(run).join(" "),
        caption: caption(run),
        about: format!("{} · {}", run.subtitle(), seconds(run.time_us())),
        lines: still.lines,
    };
    let stage = StageView { moved: still.moved.clone(), ..run.stage() };
    match still.view {
        View::Stage => {
            let shape = if still.narrow { Shape::Phone } else { Shape::Wide };
            let diagram = run.diagram();
            let drawn = picture::Stage::new(&stage, run.declaration(), Some(&diagram), shape);
            drawn.document(&words, still.theme)
        }
        View::Spacetime => spacetime::document(&scene(run, &stage, still), &words, still.theme),
    }
}

/// What a run is called.
pub(super) fn name(run: &Run) -> &str {
    match run.scenario().title() {
        "" => run.declaration().title,
        title => title,
    }
}

/// What the stage says at the cursor.
fn caption(run: &Run) -> String {
    let spoken = run.beats().0.pop();
    match run.violation() {
        // Where the story goes on after it, it is told on.
        Some((violation, _)) if spoken.as_ref().is_none_or(|it| it.time <= violation.time_us) => {
            format!("Violated: {}", violation.statement)
        }
        _ => spoken.map_or_else(|| name(run).to_string(), |beat| beat.text),
    }
}

/// The instant that tells most of a run, virtual µs: its first violation, else the caption in the
/// middle of its story, else its last fault, else its middle. Leaves the cursor there.
pub fn telling_instant(run: &mut Run) -> u64 {
    let end_us = run.end_us().unwrap_or(PLAY_US);
    run.seek(end_us);
    let spoken = run.beats().0;
    let instant_us = match run.violation() {
        Some((violation, _)) => violation.time_us,
        None => match spoken.get(spoken.len().saturating_sub(1) / 2) {
            Some(beat) => beat.time,
            None => run.flags().last().map_or(end_us / 2, |flag| flag.time),
        },
    };
    run.seek(instant_us);
    instant_us
}

// ---- The diagram's data ------------------------------------------------------------------------

fn scene<'a>(run: &'a Run, stage: &StageView, still: &Still) -> Scene<'a> {
    let now_us = run.time_us();
    let window = still.window.unwrap_or_else(|| {
        Window::before(now_us, still.since_us, run.median_flight_us(), run.names().len())
    });
    let kernel = &run.world().kernel;
    let clients = kernel.ids().filter(|&id| kernel.is_client(id)).count();
    let history = run.world().members.history().iter();
    let cuts = run.cuts().into_iter();
    Scene {
        declaration: run.declaration(),
        names: run.names(),
        clients_from: run.names().len() - clients,
        events: run.events(),
        spans: spans(run),
        operations: history
            .map(|operation| Bar {
                node: operation.id.client.index(),
                invoked_us: operation.invoked_us,
                returned_us: operation.returned_us,
                request: operation.request.clone(),
            })
            .collect(),
        flying: flying(stage),
        troubles: troubles(run.troubles().filter(|event| event.time_us <= now_us)),
        partitions: partitions(run),
        cuts: cuts
            .map(|cut| CutLine {
                number: cut.number,
                consistent: cut.is_consistent(),
                events: cut.events,
            })
            .collect(),
        now_us,
        violation: run.violation().map(|(violation, _)| (violation.time_us, violation.event)),
        window,
    }
}

/// How each node was, up to the cursor.
fn spans(run: &Run) -> Vec<Vec<Span>> {
    let mut spans: Vec<Vec<Span>> = run.names().iter().map(|_| Vec::new()).collect();
    let declaration = run.declaration();
    for event in run.lanes(0).take_while(|event| event.time_us <= run.time_us()) {
        let is_client = event.node.0 >= run.world().kernel.servers;
        let family = declaration.states[usize::from(event.sub)].family;
        spans[event.node.index()].push(Span {
            time_us: event.time_us,
            status: match event.b {
                0 => Status::Up,
                1 => Status::Paused,
                _ => Status::Down,
            },
            family: if is_client { Family::Client } else { family },
            epoch: u64::from(event.a),
        });
    }
    spans
}

/// Messages that have no end yet.
fn flying(stage: &StageView) -> Vec<Flying> {
    let now_us = stage.time_us;
    let under_way = stage.messages.iter().filter(|message| message.flight != Flight::Lost);
    under_way
        .map(|message| {
            // One that waits has no end yet: half of its way is seen.
            let waits = matches!(message.flight, Flight::Held | Flight::Waits);
            let half_us = now_us + now_us.saturating_sub(message.sent_us);
            let planned_us = message.planned_us;
            let planned_us = if waits { planned_us.max(half_us) } else { planned_us };
            Flying { send: message.id, planned_us }
        })
        .collect()
}

/// When the network was in parts, up to the cursor.
fn partitions(run: &Run) -> Vec<(u64, u64)> {
    let mut parts = Vec::new();
    let mut since_us = None;
    for event in run.events() {
        if !matches!(event.what, TraceEventKind::Partition | TraceEventKind::Heal) {
            continue;
        }
        if let Some(since_us) = since_us.take() {
            parts.push((since_us, event.time_us));
        }
        if event.what == TraceEventKind::Partition {
            since_us = Some(event.time_us);
        }
    }
    parts.extend(since_us.map(|since_us| (since_us, run.time_us())));
    parts
}

/// Names of nodes in a row: "n1, n2 and n4".
pub(super) fn listed(names: &[&str]) -> String {
    match names {
        [] => String::new(),
        [only] => (*only).to_string(),
        [first @ .., last] => format!("{} and {last}", first.join(", ")),
    }
}
