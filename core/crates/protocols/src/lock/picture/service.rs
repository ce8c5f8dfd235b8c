//! The lock service as one box: its servers, and the locks and names as its leader sees them.

use super::super::Server;
use super::super::declare::Invariant;
use super::{View, leaders, lease_left_us, owner, server};
use crate::common::files::picture::{self as files, Subjects};
use crate::common::files::store_picture::token_chip;
use crate::common::pictures::violations::is_violated;
use crate::fencing::Token;
use crate::kit::figure::{Direction, Part};
use crate::kit::*;
use alloc::format;

/// The most locks or names, and the most leaders, that the box shows.
const SUBJECTS_MAX: usize = 3;
const LEADERS_MAX: usize = 2;

/// A lock's holder and last token. In the first row, these cells are named `holder` and
/// `last-token`.
fn lock_row(view: &View, (id, server): (NodeId, &Server), lock: &str, is_first: bool) -> Part {
    let holding = server.holding(lock);
    let token =
        if holding.token.0 < view.config().first_token { Token::NONE } else { holding.token };
    let (holder, lease) = match (holding.owner, lease_left_us(view, id, lock)) {
        (None, _) => (Chip::outlined("free"), "no lease".to_string()),
        (Some((holder, _)), left_us) => (
            Chip::settled(view.name(holder)).colour(token.0),
            left_us.map_or("never expires".to_string(), files::countdown),
        ),
    };
    let holder = Part::cell(holder).title(format!("Lock on {lock}")).subtitle(lease);
    let is_reused = holding.owner.is_some() && is_violated(view, Invariant::Unique);
    let last = Part::cell(token_chip(token).wrong_if(is_reused)).title("Token");
    let name = |name| if is_first { name } else { "" };
    Part::row()
        .with(holder.named(name("holder")))
        .with(last.subtitle("last issued").named(name("last-token")))
}

fn name_cell(server: &Server, name: &str, is_first: bool) -> Part {
    let chip = owner(server, name).map_or(Chip::outlined("free"), Chip::settled);
    let cell = Part::cell(chip).title(format!("Owner of {name}")).large();
    cell.named(if is_first { "owner" } else { "" })
}

/// Each leader's locks and names. A deposed leader may disagree with its successor.
fn state(view: &View, subjects: &Subjects) -> Part {
    let leaders = leaders(view);
    let locks = if view.config().locks { &subjects.files[..] } else { &[] };
    let of_leader = |(rank, &(id, server)): (usize, &(NodeId, &Server))| {
        let locks = locks.iter().take(SUBJECTS_MAX).enumerate();
        let names = subjects.names.iter().take(SUBJECTS_MAX).enumerate();
        let part = match leaders.len() {
            1 => Part::column(),
            _ => Part::area(format!("As {} sees it", view.name(id))),
        };
        part.with_all(locks.map(|(at, lock)| lock_row(view, (id, server), lock, rank + at == 0)))
            .with_all(names.map(|(at, name)| name_cell(server, name, rank + at == 0)))
    };
    Part::column()
        .with_all(leaders.is_empty().then(|| Part::text("no leader")))
        .with_all(leaders.iter().take(LEADERS_MAX).enumerate().map(of_leader))
}

/// The servers, with any leader highlighted.
pub(super) fn servers(view: &View, direction: Direction) -> Part {
    let node = |id| {
        let leads = server(view, id).is_some_and(|server| server.term() > 0);
        Part::node(id, if leads { Chip::held("") } else { Chip::outlined("") })
            .small()
            .marked_if(leads)
    };
    Part::row().direction(direction).with_all(view.servers().map(node))
}

pub(super) fn frame(view: &View) -> Part {
    let leaders = leaders(view);
    let subtitle = match leaders[..] {
        [(id, _)] => format!("{} leads", view.name(id)),
        _ => String::new(),
    };
    Part::frame("Lock service").named("service").subtitle(subtitle)
}

pub(super) fn part(view: &View, subjects: &Subjects) -> Part {
    let frame = frame(view).direction(Direction::Flow);
    frame.with(state(view, subjects)).with(servers(view, Direction::Across))
}
