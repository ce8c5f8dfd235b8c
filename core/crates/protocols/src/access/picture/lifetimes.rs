//! A lane for each token: its lifetime, its revocation, and the accesses before and after that.

use super::super::Answer;
use super::super::check::{Tracked, Use};
use super::{View, nodes, services};
use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use alloc::format;

fn lane(tracked: &Tracked) -> Lane {
    let claims = &tracked.token.claims;
    let span =
        |from_us, to_us, chip: Chip| Span::new(from_us, Some(to_us), chip.colour(claims.number));
    let (from_us, to_us) = (tracked.issued_us, tracked.expiry_us());
    let revoked_us = tracked.revoked_us.map_or(to_us, |it| it.max(from_us));
    let valid = (from_us < revoked_us).then(|| span(from_us, revoked_us, Chip::held("")));
    let revoked = (revoked_us < to_us).then(|| span(revoked_us, to_us, Chip::pending("")));
    let point = |it: &Use| {
        let is_allowed = it.decision.answer == Answer::Ok;
        let dot = if is_allowed { Chip::settled("") } else { Chip::outlined("×") };
        Point::new(it.time_us, dot.colour(claims.number).wrong_if(it.is_wrong), [])
    };
    Lane::new(format!("Token {}", claims.number))
        .note(format!("{} at {}", claims.subject, server_name(claims.audience)))
        .spans(valid.into_iter().chain(revoked))
        .points(tracked.uses.iter().map(point))
}

/// The stretch from the latest revocation to the last access that the revoked token allowed.
fn exposure(tracked: &Tracked) -> Option<(Span, String)> {
    let (from_us, to_us) = (tracked.revoked_us?, tracked.late_uses().last()?.time_us);
    let words = format!("last access {} after the revocation", duration_text(to_us - from_us));
    Some((Span::new(from_us, Some(to_us), Chip::plain("revoked, but allowed")), words))
}

pub(super) fn legend() -> Vec<Chip> {
    let entries = [Chip::held("valid"), Chip::pending("revoked"), Chip::settled("access")];
    entries.into_iter().map(|it| it.colour(1)).collect()
}

pub(super) fn figure(view: &View) -> Figure {
    let tokens = &view.checker().recent.tokens;
    let (band, words) = tokens.iter().rev().find_map(exposure).unzip();
    let lanes = Lanes::new("Tokens", words.unwrap_or("× is a rejected request".into()))
        .lanes(tokens.iter().map(lane))
        .lanes(tokens.is_empty().then(|| Lane::new("No token")))
        .bands(band);
    let system = Part::flow()
        .spaced_for("read payroll")
        .with(Part::across().with_all(view.clients().map(|id| nodes::client(view, id))))
        .with(Part::across().with_all(services(view).map(|id| nodes::service(view, id))))
        .with(nodes::authority(view).small());
    Figure::new(
        "lifetimes",
        Part::column().with(system).with(Part::from(lanes).named("lanes").grow()),
    )
}
