//! The pictures: `delivery` follows one object through the caches, and `names` follows a lookup.

mod delivery;
mod names;

use super::declare::Invariant;
use super::dns::{Reply, ZONES};
use super::message::Content;
use super::{ContentDelivery, Message, Node};
use crate::common::pictures::text::{counted, shortened};
use crate::common::traffic::picture::with_lines;
use crate::kit::figure::{Connector, Note, Part, PartName};
use crate::kit::*;
use alloc::format;

const FIGURES: [&str; 2] = ["delivery", "names"];
/// With more edges or clients than this, each group is drawn as one grid.
const DETAILED_MAX: usize = 4;
/// A key or a name is cut off after so many characters.
const TEXT_MAX: usize = 12;

type View<'a> = WorldView<'a, ContentDelivery>;

pub(super) fn label(message: &Message) -> Option<Chip> {
    Some(match message {
        Message::Get(_, request) => Chip::outlined(match &request.user {
            Some(user) => format!("get as {}", shortened(user, TEXT_MAX)),
            None if request.is_write => format!("post {}", shortened(&request.key, TEXT_MAX)),
            None if request.etag.is_some() => format!("still v{}?", request.etag?),
            None => format!("get {}", shortened(&request.key, TEXT_MAX)),
        }),
        Message::Response(_, response) => {
            let mut chip = copy(&response.body, Fill::Held);
            if response.is_not_modified {
                chip.text = "304".into();
            }
            if response.body.owner.is_none() {
                chip.text += &format!(", age {}", seconds(response.age_us));
            }
            chip
        }
        Message::Error(_) => Chip::outlined("error"),
        Message::Purge(..) => Chip::outlined("purge"),
        Message::Purged(_) => Chip::outlined("purged"),
        Message::Query { name, .. } => Chip::outlined(format!("{}?", short_name(name))),
        Message::Answer(_, reply) => {
            let mut chip = address(reply, Fill::Held);
            chip.text += &format!(", TTL {}", seconds(reply.ttl_us));
            chip
        }
        Message::Referral { zone, .. } => Chip::held(format!("ask d{}", zone + 1)),
        Message::Probe | Message::Alive => return None,
    })
}

/// Colour is the version.
fn copy(content: &Content, fill: Fill) -> Chip {
    let text = match &content.owner {
        Some(owner) => format!("v{} for {}", content.version, shortened(owner, TEXT_MAX)),
        None => format!("v{}", content.version),
    };
    Chip::new(fill, text).colour(content.version)
}

/// Addresses start at the third colour, which keeps them apart from the first two versions.
fn edge_colour(edge: NodeId) -> u64 {
    u64::from(edge.0) + 3
}

fn address(reply: &Reply, fill: Fill) -> Chip {
    match reply.address {
        Some(edge) => Chip::new(fill, server_name(edge)).colour(edge_colour(edge)),
        None => Chip::new(fill, "no name"),
    }
}

fn short_name(name: &str) -> String {
    shortened(name.trim_suffix(".example.com"), TEXT_MAX)
}

/// Tenths of a second matter only for short times.
fn step_us(us: u64) -> u64 {
    if us < secs(10) { ms(100) } else { secs(1) }
}

fn seconds(us: u64) -> String {
    let rounded_us = (us + step_us(us) / 2) / step_us(us) * step_us(us);
    format!("{} s", rounded_us as f64 / 1e6)
}

fn time_left(left_us: u64, suffix: &str) -> String {
    match left_us.next_multiple_of(step_us(left_us)) {
        0 => "expired".into(),
        us => format!("{} {suffix}", seconds(us)),
    }
}

/// A bar for the rest of a lifetime. It moves in steps, so that recordings stay small.
fn countdown(left_us: u64, whole_us: u64, suffix: &str, colour: u64) -> Part {
    let chip = Chip::settled(time_left(left_us, suffix)).colour(colour);
    Part::meter(chip, left_us.next_multiple_of(step_us(left_us)), whole_us).small()
}

fn is_under_load(view: &View) -> bool {
    let generates = |id| view.config_of(id).load.per_second > 0;
    // Load that has stopped still shows in the totals.
    view.clients().any(generates)
        || view.meter().total(Measure::Load) > view.operations().len() as u64
}

/// Under load, one client stands for a region's users.
fn user_title(view: &View) -> &'static str {
    if is_under_load(view) { "Users" } else { "User" }
}

/// How many requests some nodes have sent to others.
fn sent(view: &View, from: &[NodeId], to: &[NodeId]) -> u64 {
    let links = view.checker().sent.iter();
    links.filter(|((a, b), _)| from.contains(a) && to.contains(b)).map(|(_, count)| count).sum()
}

/// An arrow for the requests so far, as wide as their share of `all`.
fn flow(from: impl Into<PartName>, to: impl Into<PartName>, count: u64, all: u64) -> Connector {
    let fill = if count == 0 { Fill::Pending } else { Fill::Outlined };
    Connector::new(from, to, Chip::new(fill, counted(count as usize, "request"))).rate(count, all)
}

fn load_plot(view: &View) -> Plot {
    let mut lines = alloc::vec![
        (Measure::Load, Chip::settled("from users")),
        (Measure::Throughput, Chip::held("at the origin")),
    ];
    if view.meter().total(Measure::Errors) > 0 {
        lines.push((Measure::Errors, Chip::outlined("errors")));
    }
    with_lines(Plot::new("Requests", "per second"), view.meter(), view.now_us(), &lines)
}

fn violation_note(view: &View) -> Option<Note> {
    let violation = view.violations().first()?;
    let title = match Invariant::at(violation.check)? {
        Invariant::Lifetime => "Served after it expired",
        Invariant::Ttl => "The TTL is too long",
        Invariant::Purge => "Served after the purge",
        Invariant::Private => "Served to the wrong user",
        Invariant::OneFetch => "Several fetches at once",
        Invariant::Assertions => return None,
    };
    Some(Note::new(*violation.nodes.first()?, title, "").wrong_if(true))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let (figure, legend) = match past.chosen_figure(&FIGURES, FIGURES[0]) {
        "names" => (names::figure(view), names::legend()),
        _ => (delivery::figure(view), delivery::legend(view)),
    };
    let (config, layout) = (view.config(), view.config().layout);
    let figure = figure.notes(violation_note(view)).linger(1);
    let mut diagram = Diagram::of(figure).figures(FIGURES).legend(legend).whole_run();
    for (index, client) in (0..).zip(view.clients()) {
        let peers = layout.resolver_of(index).into_iter().chain([config.region_of(index)]);
        diagram = diagram.link([client], peers);
    }
    for cache in layout.edges().chain(layout.shield()) {
        diagram = diagram.link([cache], [layout.upstream_of(cache)]);
    }
    diagram = diagram.link(layout.resolvers(), layout.name_servers());
    if is_under_load(view) { diagram.without_messages() } else { diagram }
}
