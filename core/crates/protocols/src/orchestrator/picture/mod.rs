//! The picture: what the store desires, what the controller believes, and what really runs on the
//! machines. Colour is the workload.

mod machines;
mod plane;

use super::declare::Invariant;
use super::message::{Kind, Write};
use super::objects::{Change, Ending, Health, Pod, Status, Workload};
use super::{Answer, Message, Orchestration, Plane, Request};
use crate::common::pictures::text::shortened;
use crate::kit::figure::{Figure, Note, Part};
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// Only the first few workloads have counters.
const WORKLOADS_MAX: usize = 3;
const NAME_MAX: usize = 8;

type View<'a> = WorldView<'a, Orchestration>;

fn id(view: &View, node: Plane) -> NodeId {
    node.id(view.kernel().servers)
}

fn workloads<'a>(view: &'a View) -> Vec<&'a Workload> {
    let mut all: Vec<&Workload> = view.checker().stored.workloads.values().collect();
    all.order_by_key(|it| it.position);
    all.truncate(WORKLOADS_MAX);
    all
}

fn colour(view: &View, pod: &Pod) -> u64 {
    view.checker().stored.workloads.get(&pod.template.name).map_or_default(|it| it.position)
}

fn pod_name(pod: &Pod) -> String {
    format!("{}-{}", shortened(&pod.template.name, NAME_MAX), pod.number)
}

/// Lets a detail about sizes give way on a phone, unless the machines differ in size.
fn size_detail(view: &View, part: Part) -> Part {
    let capacity = |id| view.config_of(id).capacity();
    if view.servers().all(|id| capacity(id) == capacity(NodeId(0))) {
        part.optional()
    } else {
        part
    }
}

/// One of the three states, as a count for each workload. All three look alike, to be compared.
fn counters(view: &View, line: Part, title: &str, chip: impl Fn(&Workload) -> Chip) -> Part {
    let cell = |workload: &Workload| {
        let mut chip = chip(workload).colour(workload.position);
        chip.text = format!("{} {}", chip.text, shortened(&workload.template.name, NAME_MAX));
        let name = format!("{}-{}", title.to_lowercase(), workload.template.name);
        let cell = Part::cell(chip).named(name);
        if workload.position > 2 { cell.optional() } else { cell }
    };
    let cells = workloads(view).into_iter().map(cell);
    let none = workloads(view).is_empty().then(|| Part::cell(Chip::outlined("0 pods")));
    line.with(Part::heading(title)).with_all(cells).with_all(none).named(title.to_lowercase())
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let text = match message {
        Message::Request(_, Request::Deploy(template, replicas)) => {
            format!("{replicas} {}", template.name)
        }
        Message::Request(_, request) => request.to_string(),
        Message::Reply(_, answer) if *answer != Answer::Stored => "refused".into(),
        Message::Write(_, writes) => write_label(writes)?,
        Message::Event { changes, .. } => match &changes[..] {
            [Change::Workload(it)] if it.versions == 1 => {
                format!("{} {}", it.replicas, it.template.name)
            }
            _ => return None,
        },
        // A machine's list has only its own pods.
        Message::Objects { cluster, .. } if cluster.machines.is_empty() => {
            let first = cluster.pods.values().next()?;
            let verb = if first.is_active() { "run" } else { "stop" };
            match cluster.pods.len() {
                1 => format!("{verb} {}", pod_name(first)),
                pods => format!("list of {pods}"),
            }
        }
        _ => return None,
    };
    Some(Chip::outlined(shortened(&text, 16)))
}

fn write_label(writes: &[Write]) -> Option<String> {
    let first = writes.first()?;
    let is_alike = |it: &&Write| core::mem::discriminant(*it) == core::mem::discriminant(first);
    let pods = writes.iter().filter(is_alike).count();
    Some(match first {
        Write::Create { .. } => format!("create {pods}"),
        Write::Bind(_, machine) if pods == 1 => format!("bind to {}", server_name(*machine)),
        Write::Bind(..) => format!("bind {pods}"),
        Write::Report(_, Status::Crashing(_)) => "crashing".into(),
        Write::Report(_, Status::Baked(_)) => "still healthy".into(),
        Write::Report(_, Status::Rejected) => "no room".into(),
        Write::Report(..) => "running".into(),
        Write::End(_, Ending::Evicted) => format!("evict {pods}"),
        Write::End(..) => format!("delete {pods}"),
        Write::Remove(_) => "stopped".into(),
        Write::Mark { machine, health: Health::Tainted, .. } => {
            format!("taint {}", server_name(*machine))
        }
        Write::Mark { .. } => "unreachable".into(),
        Write::Configure(_, release) => format!("use v{}", release.version),
        Write::Conclude { is_kept: true, .. } => "done".into(),
        Write::Conclude { .. } => "roll back".into(),
    })
}

fn violation_note(view: &View) -> Option<Note> {
    let violation = view.violations().first()?;
    let title = match Invariant::at(violation.check)? {
        Invariant::Capacity => "Overcommitted",
        Invariant::AtMostOne => "Two copies ran at once",
        Invariant::NoSurplus => "Created too many",
        Invariant::Converges => "Never repaired",
        Invariant::Contained => "Past the first stage",
        Invariant::Restraint => "Evicted in a mass outage",
        Invariant::Assertions => return None,
    };
    Some(Note::new(*violation.nodes.first()?, title, "").wrong_if(true))
}

/// Marks where the control plane cannot know what a machine is doing.
fn doubt_note(view: &View) -> Option<Note> {
    let stored = &view.checker().stored;
    stored.pods.values().find_map(|pod| {
        let machine = pod.machine?;
        let title = if stored.is_running(pod) && view.process(machine).is_none() {
            "Believed to be up".into()
        } else if pod.template.is_stateful && pod.ending.is_some() && !stored.is_ready(machine) {
            format!("{} may still be running", pod_name(pod))
        } else if pod.is_active() && stored.machines.get(&machine)?.health == Health::Tainted {
            "Eviction timeout running".into()
        } else {
            return None;
        };
        Some(Note::new(machine, title, ""))
    })
}

pub(super) fn diagram(view: &View) -> Diagram {
    let store = id(view, Plane::Store);
    let loops = Part::across().with(plane::controller(view)).with(plane::scheduler(view));
    let operators = view.clients().map(|id| Part::frame("Operator").of(id).small());
    let middle = Part::across()
        .with(Part::flow().with(Part::across().with_all(operators)))
        .with(plane::store(view))
        .with_all(plane::watch_cache(view));
    let lead =
        Part::flow().spaced_for("create 3").with(loops).with(middle).with(machines::all(view));
    let background = [Kind::List, Kind::Heartbeat, Kind::Alive, Kind::Written].map(Kind::index);
    let figure = Figure::new("cluster", lead)
        .arrows(machines::moves(view))
        .notes(violation_note(view).or_else(|| doubt_note(view)))
        .quiet(background)
        .linger(1);
    let others = view.servers().chain(view.services()).chain(view.clients());
    Diagram::of(figure).link([store], others.filter(|id| *id != store)).legend([
        Chip::settled("running").colour(1),
        Chip::pending("in the store, but not running").colour(1),
        Chip::faulty("crashing").colour(1),
    ])
}
