//! Draws the space-time diagram of a run at its cursor.

use super::still::Still;
use crate::declare::Family;
use crate::diagram::message_type;
use crate::language::shorten;
use crate::picture::spacetime::{self, Bar, CutLine, Flying, Scene, Span, Window, troubles};
use crate::picture::{Size, Words};
use crate::process::NodeId;
use crate::run::Run;
use crate::view::{Flight, StageView, Status};
use crate::world::{NO_NODE, TraceEvent, TraceEventKind};
use alloc::string::String;
use alloc::vec::Vec;

/// The most characters of a label that users' own code gives to a message.
pub(super) const LABEL_MAX: usize = 28;

pub(super) fn spacetime_document(
    run: &Run,
    stage: &StageView,
    still: &Still,
    room: Option<Size>,
    words: &Words,
) -> String {
    let mut scene = spacetime_scene(run, stage);
    let lanes = active_nodes(run);
    let lane = |node: usize| lanes.binary_search(&node).ok();
    let moved = |node: NodeId| lane(node.index()).map_or(NO_NODE, |it| NodeId(it as u16));
    let (all, on_lane) = (run.display_names(), |it: &TraceEvent| match moved(it.node) {
        // An idle node has only started, and nothing is drawn for a skipped line.
        NO_NODE if it.node != NO_NODE => TraceEvent { what: TraceEventKind::Skipped, ..*it },
        node => TraceEvent { node, peer: moved(it.peer), ..*it },
    });
    let names: Vec<String> = lanes.iter().map(|&it| all[it].clone()).collect();
    let events: Vec<TraceEvent> = scene.events.iter().map(on_lane).collect();
    scene.clients_from = lanes.partition_point(|&it| it < scene.clients_from);
    scene.spans = lanes.iter().map(|&it| core::mem::take(&mut scene.spans[it])).collect();
    scene.operations.retain_mut(|bar| lane(bar.node).map(|it| bar.node = it).is_some());
    scene.troubles = troubles(
        run.troubles()
            .filter(|it| it.time_us <= scene.now_us)
            .map(on_lane)
            .collect::<Vec<_>>()
            .iter(),
    );
    let window = Window::before(scene.now_us, still.since_us, run.median_flight_us(), names.len());
    let window = room.map_or(window, |room| window.across(room.width));
    let window = still.window.unwrap_or(window.beside(&names));
    let label = |send: usize| {
        let text = run.text_of(run.first_event() + send as u32).unwrap_or_default();
        shorten(&message_type(text), LABEL_MAX)
    };
    let scene = Scene { names: &names, events: &events, window, ..scene };
    spacetime::labelled_document(&scene, &label, words, still.theme)
}

/// The nodes that get a lane. Every run of a user's program has services and clients, which it may
/// never use.
pub(super) fn active_nodes(run: &Run) -> Vec<usize> {
    if !run.declaration().has_guests() {
        return (0..run.names().len()).collect();
    }
    let always = usize::from(run.parsed().nodes());
    let mut is_active: Vec<bool> = (0..run.names().len()).map(|node| node < always).collect();
    let takes_part = |it: &&TraceEvent| it.what == TraceEventKind::Send || super::is_fault(it.what);
    for node in run.all_events().iter().filter(takes_part).flat_map(|it| [it.node, it.peer]) {
        is_active.get_mut(node.index()).into_iter().for_each(|it| *it = true);
    }
    (0..is_active.len()).filter(|&node| is_active[node]).collect()
}

/// Collects the data for the space-time diagram.
fn spacetime_scene<'a>(run: &'a Run, stage: &StageView) -> Scene<'a> {
    let now_us = run.time_us();
    let window = Window::before(now_us, None, run.median_flight_us(), run.names().len());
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
        troubles: Vec::new(),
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
