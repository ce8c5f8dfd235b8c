//! The picture: the authorization server, the clients with their tokens, and the services with
//! their decisions. Colour is the token.

mod lifetimes;
mod nodes;
mod roles;

use super::declare::{Invariant, Revocation};
use super::message::Kind;
use super::{AUTHORITY, AccessControl, Answer, Message};
use crate::kit::figure::{Figure, Note, Part};
use crate::kit::*;
use alloc::format;

const FIGURES: [&str; 3] = ["tokens", "lifetimes", "roles"];

type View<'a> = WorldView<'a, AccessControl>;

pub(super) fn label(message: &Message) -> Option<Chip> {
    let chip = match message {
        Message::Change(changes) => match &changes[..] {
            [(_, change)] => Chip::outlined(change),
            _ => Chip::outlined(format!("{} changes", changes.len())),
        },
        Message::Login(..) | Message::Leak(_) => Chip::outlined("password, code"),
        Message::Session(..) => Chip::outlined("session"),
        Message::Refresh(_, _, service) => {
            Chip::outlined(format!("token for {}?", server_name(*service)))
        }
        Message::Token(_, token) => Chip::held(format!("token {}", token.claims.number)),
        Message::Request(call) => Chip::held(&call.wanted),
        Message::Refusal(_, answer) | Message::Reply { answer, .. } => verdict(*answer),
        Message::Introspect { .. } => Chip::outlined("active?"),
        Message::Status { is_active: true, .. } => Chip::outlined("active"),
        Message::Status { .. } => Chip::outlined("inactive"),
        Message::Changed(_)
        | Message::Poll { .. }
        | Message::List { .. }
        | Message::Audit(_)
        | Message::Logged(_) => return None,
    };
    Some(chip.colour(message.number()))
}

fn verdict(answer: Answer) -> Chip {
    if answer == Answer::Ok { Chip::settled("allowed") } else { Chip::outlined(answer) }
}

fn services<'a>(view: &'a View) -> impl Iterator<Item = NodeId> + 'a {
    view.servers().filter(|id| *id != AUTHORITY)
}

fn violation_note(view: &View) -> Option<Note> {
    let violation = view.violations().first()?;
    let title = match Invariant::at(violation.check)? {
        Invariant::Permitted => "Allowed against the policy",
        Invariant::Revocation => "Revoked, but still allowed",
        Invariant::Audience => "Another service's token",
        Invariant::CodeOnce => "One code, two logins",
        Invariant::Logged => "The audit log has a gap",
        Invariant::Assertions => return None,
    };
    Some(Note::new(*violation.nodes.first()?, title, "").wrong_if(true))
}

fn tokens(view: &View) -> Figure {
    // Services talk to each other only when one of them is compromised.
    let services = services(view).map(|id| nodes::service(view, id));
    let services = Part::across().spaced_for("read wiki").with_all(services);
    let lead = Part::flow()
        .spaced_for("password, code")
        .with(nodes::authority(view))
        .with(Part::across().with_all(view.clients().map(|id| nodes::client_with_token(view, id))))
        .with(services);
    Figure::new("tokens", lead)
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let (figure, legend) = match past.chosen_figure(&FIGURES, FIGURES[0]) {
        "lifetimes" => (lifetimes::figure(view), lifetimes::legend()),
        "roles" => (roles::figure(view), roles::legend()),
        _ => (tokens(view), Vec::new()),
    };
    let background = [Kind::Poll, Kind::List, Kind::Audit, Kind::Logged].map(Kind::index);
    let asks = view.config().revocation != Revocation::Expiry;
    Diagram::of(figure.notes(violation_note(view)).quiet(background).linger(1))
        .figures(FIGURES)
        .link(view.clients(), [AUTHORITY])
        .link(view.clients().filter(|id| nodes::is_logged_in(view, *id)), services(view))
        .link([AUTHORITY], services(view).filter(|_| asks))
        .legend(legend)
        .whole_run()
}
