//! The policy as a table: what each role and each user may do, and why.

use super::super::AUTHORITY;
use super::super::policy::{Permission, Policy, Subject};
use super::{View, nodes, services};
use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use alloc::collections::BTreeSet;
use alloc::format;

const ROWS_MAX: usize = 7;
const COLUMNS_MAX: usize = 4;

/// A rule of the subject's own is solid, and one that it inherits is tinted.
fn cell(policy: &Policy, (name, subject): (&Text, &Subject), wanted: &Permission) -> Part {
    let rights = policy.rights_of(name);
    let chip = if subject.rights.deny(wanted) {
        Chip::outlined("deny")
    } else if rights.deny(wanted) {
        Chip::pending("deny")
    } else if subject.rights.permit(wanted) {
        Chip::settled("allow")
    } else if rights.permit(wanted) {
        Chip::held("allow")
    } else {
        Chip::plain("–")
    };
    let part = format!("{name}-{}-{}", wanted.action, wanted.resource);
    Part::cell(chip).small().named(part).struck_if(subject.is_disabled)
}

fn heading(name: &Text, subject: &Subject) -> Part {
    let roles: Vec<&str> = subject.roles.iter().map(|it| &**it).collect();
    let subtitle = match (subject.is_role, roles.join(", ")) {
        _ if subject.is_disabled => "revoked".into(),
        (true, roles) if roles.is_empty() => "role".into(),
        (false, roles) if roles.is_empty() => "user".into(),
        (true, roles) => format!("inherits {roles}"),
        (false, roles) => format!("is {roles}"),
    };
    Part::heading(name).subtitle(subtitle).small().named(format!("row-{name}"))
}

fn table(policy: &Policy) -> Part {
    let rules = policy.subjects.values().flat_map(|it| it.rights.allowed.union(&it.rights.denied));
    let all: BTreeSet<&Permission> = rules.collect();
    let columns = || all.iter().take(COLUMNS_MAX);
    let titles = columns().map(|it| Part::heading(&it.action).subtitle(&it.resource).small());
    let mut grid = Part::grid(columns().count() + 1).lane(Part::column(), titles);
    let (roles, users): (Vec<_>, Vec<_>) = policy.subjects.iter().partition(|(_, it)| it.is_role);
    for row in roles.into_iter().chain(users).take(ROWS_MAX) {
        grid = grid.lane(heading(row.0, row.1), columns().map(|it| cell(policy, row, it)));
    }
    let is_cut = all.len() > COLUMNS_MAX || policy.subjects.len() > ROWS_MAX;
    Part::column()
        .named("policy")
        .with(grid)
        .with_all(is_cut.then(|| Part::text("The policy has more rules.")))
}

pub(super) fn legend() -> Vec<Chip> {
    alloc::vec![Chip::settled("own rule"), Chip::held("inherited"), Chip::pending("inherited deny")]
}

pub(super) fn figure(view: &View) -> Figure {
    let clients = Part::across().with_all(view.clients().map(|id| nodes::client(view, id)));
    let services = Part::across().with_all(services(view).map(|id| nodes::service(view, id)));
    let server = Part::frame("Auth server").of(AUTHORITY).with(table(&view.checker().policy));
    Figure::new(
        "roles",
        Part::flow().spaced_for("write wiki").with(server).with(clients).with(services),
    )
}
