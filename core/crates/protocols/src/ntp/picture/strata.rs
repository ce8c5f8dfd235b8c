//! The figure `strata`: time flows from the sources through each stratum, and every host shows its
//! real error beside the bound that it has computed.

use super::super::declare::Invariant;
use super::super::strata::Root;
use super::{HOST, SOURCE, View, colour, error_us, host, is_source, violates};
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use alloc::format;

/// With more nodes than this, each shows only its error and its bound, in one cell.
const DETAILED_MAX: usize = 4;

/// Rounds to whole milliseconds, except below 10 ms.
fn rounded_us(us: i64) -> i64 {
    if us.abs() < 10_000 { us } else { (us + us.signum() * 500) / 1_000 * 1_000 }
}

fn length(us: i64) -> String {
    duration_text(rounded_us(us).unsigned_abs())
}

fn root(view: &View, id: NodeId) -> Option<Root> {
    Some(host(view, id)?.reference?.root_at(view.clocks_us(id)))
}

fn machine(view: &View, id: NodeId, scale_us: u64) -> Part {
    let (name, root, error_us) = (view.name(id), root(view, id), error_us(view, id));
    let is_wrong = violates(view, id, Invariant::RootDistance, 0)
        && root.is_some_and(|it| error_us.abs() > it.distance_us());
    let error = |words: &str| {
        let text = format!("{words}{}", offset_text(rounded_us(error_us)));
        Chip::held(text).colour(colour(view, id)).wrong_if(is_wrong)
    };
    let bound = match root {
        Some(root) => format!("bound ±{}", length(root.distance_us())),
        None if is_source(view, id) => "time source".into(),
        None => "not synchronised".into(),
    };
    if view.servers().count() > DETAILED_MAX {
        return Part::cell(error("")).of(id).small().subtitle(bound);
    }
    let stratum = host(view, id).map_or(view.config().stratum_of(id), |it| it.stratum());
    let frame = Part::frame(format!("Stratum {stratum}")).of(id);
    let frame = frame.with(
        Part::meter(error("error "), error_us.unsigned_abs(), scale_us)
            .named(format!("error-{name}")),
    );
    if is_source(view, id) {
        return frame.with(Part::text(bound));
    }
    let chip = if root.is_some() { Chip::outlined(bound) } else { Chip::pending(bound) };
    let distance_us = root.map_or_default(|it| it.distance_us().unsigned_abs());
    let value = |title, us: Option<i64>| {
        let chip = us.map_or(Chip::pending("?"), |us| Chip::outlined(length(us)));
        Part::cell(chip).small().title(title)
    };
    let values = Part::row()
        .named(format!("root-{name}"))
        .with(value("Root delay", root.map(|it| it.delay_us)))
        .with(value("Dispersion", root.map(|it| it.dispersion_us)));
    frame.with(Part::meter(chip, distance_us, scale_us).named(format!("bound-{name}"))).with(values)
}

/// The link to one of a host's servers. It is solid if the host's bound is based on that server.
fn link(view: &View, server: NodeId, id: NodeId) -> Connector {
    let followed = host(view, id).filter(|it| it.reference.is_some_and(|it| it.source == server));
    let sample = followed
        .and_then(|host| host.chosen(host.associations.iter().find(|it| it.source == server)?));
    let label = match sample {
        Some((sample, _)) if view.servers().count() <= DETAILED_MAX => {
            Chip::outlined(format!("delay {}", length(sample.delay_us)))
        }
        Some(_) => Chip::outlined(""),
        None => Chip::pending(""),
    };
    let colour = if is_source(view, server) { SOURCE } else { HOST };
    Connector::new(server, id, label.colour(colour)).line().carries(server, id).carries(id, server)
}

pub(super) fn figure(view: &View) -> Figure {
    let config = view.config();
    let extent_us =
        |id| error_us(view, id).abs().max(root(view, id).map_or_default(Root::distance_us));
    let scale_us = view.servers().map(extent_us).max().unwrap_or(0).unsigned_abs().max(1);
    let stratum = |stratum| {
        let nodes = view.servers().filter(|&id| config.stratum_of(id) == stratum);
        Part::across().with_all(nodes.map(|id| machine(view, id, scale_us)))
    };
    let spacing = if view.servers().count() <= DETAILED_MAX { "delay 120 ms" } else { "" };
    let lead = Part::flow().spaced_for(spacing).with_all((1..=config.strata).map(stratum));
    let hosts = || view.servers().filter(|&id| !is_source(view, id));
    let links =
        hosts().flat_map(|id| config.upstream(id).map(move |it| link(view, NodeId(it), id)));
    Figure::new("strata", lead)
        .arrows(links)
        .notes(hosts().find_map(|id| refusal(view, id)))
        .linger(0)
}

/// A note on a host that is unsynchronised because its servers are unfit.
fn refusal(view: &View, id: NodeId) -> Option<Note> {
    let host = host(view, id).filter(|it| it.reference.is_none())?;
    let name = view.name(host.unfit?);
    Some(Note::new(id, format!("It discards {name}'s replies"), ""))
}
