//! Draws a run at its cursor as a standalone picture with its caption: the stage or the space-time
//! diagram. The command, the page and the documentation plug-ins all use this, so a scenario gives
//! the same bytes everywhere.

use super::describe::describe;
use crate::declare::Family;
use crate::picture::spacetime::{self, Bar, CutLine, Flying, Scene, Span, Window, troubles};
use crate::picture::{Shape, Size, Theme, Words};
use crate::run::{Beat, PLAY_US, Run, seconds};
use crate::view::{Flight, MovedNode, StageView, Status};
use crate::world::TraceEventKind;
use crate::world::jobs::Operations;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// Which picture of a run to draw.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    /// The nodes, their logs and the messages in flight.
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

/// The options for a still picture.
#[derive(Clone, Debug, Default)]
pub struct Still {
    /// Which picture to draw.
    pub view: View,
    /// Lays the stage out for a narrow column, with the logs below the nodes.
    pub narrow: bool,
    /// The colour theme.
    pub theme: Theme,
    /// Reserves room for at least this many lines of caption.
    pub lines: usize,
    /// Where the space-time diagram begins, in virtual µs. The default is a few message delays
    /// before the cursor.
    pub since_us: Option<u64>,
    /// The exact part of the space-time diagram to draw. It overrides `since_us`.
    pub window: Option<Window>,
    /// The nodes that the user has moved on the stage.
    pub moved: Vec<MovedNode>,
}

/// The picture of a run at its cursor, as an SVG file.
pub fn still(run: &Run, still: &Still) -> String {
    still_in(run, still, None)
}

/// Like [`still`], with the stage laid out for a room of this size in px, as the page does. That
/// overrides [`Still::narrow`].
pub fn still_in(run: &Run, still: &Still, room: Option<Size>) -> String {
    let words = Words {
        title: format!("{} at {}", title(run), seconds(run.time_us())),
        description: describe(run).join(" "),
        caption: caption(run),
        about: format!("{} · {}", run.subtitle(), seconds(run.time_us())),
        lines: still.lines,
    };
    let stage = StageView { moved: still.moved.clone(), ..run.stage() };
    match still.view {
        View::Stage => {
            let shape = if still.narrow { Shape::Phone } else { Shape::Wide };
            let diagram = run.diagram();
            let drawn = match room {
                Some(room) => run.outlook().sized(&stage, run.declaration(), Some(&diagram), room),
                None => run.outlook().stage(&stage, run.declaration(), Some(&diagram), shape),
            };
            drawn.document(&words, still.theme)
        }
        View::Spacetime => {
            spacetime::document(&spacetime_scene(run, &stage, still), &words, still.theme)
        }
    }
}

/// The scenario's title, or else the protocol's.
pub(super) fn title(run: &Run) -> &str {
    match run.parsed().title() {
        "" => run.declaration().title,
        title => title,
    }
}

/// The caption at the cursor.
fn caption(run: &Run) -> String {
    // The opening of the narration says less than a title, unless an edit has outdated that.
    let is_worth_showing =
        |it: &Beat| it.line > 0 || it.event > 0 || it.time > 0 || has_captions(run);
    let shown = run.story().pop().filter(is_worth_showing);
    match run.violation() {
        // A violation replaces the caption, until a later caption continues the story.
        Some((violation, _)) if shown.as_ref().is_none_or(|it| it.time <= violation.time_us) => {
            format!("Violated: {}", violation.statement)
        }
        _ => shown.map_or_else(|| title(run).to_string(), |caption| caption.text),
    }
}

fn has_captions(run: &Run) -> bool {
    run.parsed().lines().any(|(_, kind)| kind.is_caption())
}

/// Moves the cursor to the instant that best represents a run, and returns it in virtual µs. In
/// order of preference, that is its first violation, its middle caption, its last fault, or its
/// midpoint.
pub fn key_instant(run: &mut Run) -> u64 {
    let end_us = run.end_us().unwrap_or(PLAY_US);
    run.seek(end_us);
    let shown = run.beats().0;
    let instant_us = match run.violation() {
        Some((violation, _)) => violation.time_us,
        None => match shown.get(shown.len().saturating_sub(1) / 2) {
            Some(caption) => caption.time,
            None => run.flags().last().map_or(end_us / 2, |flag| flag.time),
        },
    };
    run.seek(instant_us);
    instant_us
}

/// Collects the data for the space-time diagram.
fn spacetime_scene<'a>(run: &'a Run, stage: &StageView, still: &Still) -> Scene<'a> {
    let now_us = run.time_us();
    let window = still.window.unwrap_or_else(|| {
        Window::before(now_us, still.since_us, run.median_flight_us(), run.names().len())
    });
    let kernel = &run.world().kernel;
    let clients = kernel.ids().filter(|&id| kernel.is_client(id)).count();
    let history = run.world().members.history().iter();
    let position = |event: u32| event.wrapping_sub(run.first_event());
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
        flying: flying(stage).map(|it| Flying { send: position(it.send), ..it }).collect(),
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
        violation: run.violations().first().map(|it| (it.time_us, position(it.event))),
        window,
    }
}

/// Each node's states over time, up to the cursor.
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

/// The messages that are still in flight.
fn flying(stage: &StageView) -> impl Iterator<Item = Flying> {
    let now_us = stage.time_us;
    let in_flight = stage.messages.iter().filter(|message| message.flight != Flight::Lost);
    in_flight.map(move |message| {
        // A waiting message has no arrival time yet, so it is drawn at most half-way.
        let waits = matches!(message.flight, Flight::Held | Flight::Waits);
        let half_us = now_us + now_us.saturating_sub(message.sent_us);
        let planned_us = message.planned_us;
        let planned_us = if waits { planned_us.max(half_us) } else { planned_us };
        Flying { send: message.id, planned_us }
    })
}

/// The intervals in which the network was partitioned, up to the cursor.
fn partitions(run: &Run) -> Vec<(u64, u64)> {
    let mut intervals = Vec::new();
    let mut since_us = None;
    for (_, event) in run.notable_events() {
        if !matches!(event.what, TraceEventKind::Partition | TraceEventKind::Heal) {
            continue;
        }
        if let Some(since_us) = since_us.take() {
            intervals.push((since_us, event.time_us));
        }
        if event.what == TraceEventKind::Partition {
            since_us = Some(event.time_us);
        }
    }
    intervals.extend(since_us.map(|since_us| (since_us, run.time_us())));
    intervals
}
