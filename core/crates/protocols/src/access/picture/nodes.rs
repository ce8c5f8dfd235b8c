//! The nodes, as boxes with what each of them knows.

use super::super::client::UserAgent;
use super::super::declare::Revocation;
use super::super::token::Token;
use super::super::{AUTHORITY, Node};
use super::{View, verdict};
use crate::kit::figure::Part;
use crate::kit::*;
use alloc::format;

/// A token shows this many of its roles.
const ROLES_MAX: usize = 2;

pub(super) fn authority(view: &View) -> Part {
    let frame = Part::frame("Auth server").of(AUTHORITY);
    let Some(Node::Authority(own)) = view.process(AUTHORITY) else { return frame };
    let revoked = Part::cell(Chip::outlined(own.revoked.users())).subtitle("revoked");
    let audit = Part::cell(Chip::outlined(own.entries)).subtitle("audit entries");
    let cells = [revoked.named("revoked"), audit.named("audit").optional()];
    frame.with(Part::across().with_all(cells.map(Part::small)))
}

fn agent<'a>(view: &'a View, id: NodeId) -> Option<&'a UserAgent> {
    match view.process(id)? {
        Node::Client(agent) => Some(agent),
        _ => None,
    }
}

pub(super) fn is_logged_in(view: &View, id: NodeId) -> bool {
    agent(view, id).is_some_and(|it| it.session.is_some())
}

/// A client, named after whoever is logged in there.
pub(super) fn client(view: &View, id: NodeId) -> Part {
    let Some(own) = agent(view, id) else { return Part::frame("Client").of(id) };
    let is_thief = !own.stolen.is_empty() && !own.has_administered;
    let frame = match &own.session {
        Some(session) if is_thief && own.stolen.contains_key(&session.user) => {
            Part::frame("Attacker").subtitle(format!("logged in as {}", session.user))
        }
        Some(session) => Part::frame(&session.user),
        None if is_thief => Part::frame("Attacker").subtitle("has a password and a code"),
        None if own.has_administered => Part::frame("Admin"),
        None => Part::frame("Client"),
    };
    frame.of(id).small()
}

pub(super) fn client_with_token(view: &View, id: NodeId) -> Part {
    let token = agent(view, id).and_then(|it| it.latest.as_ref());
    client(view, id).with_all(token.map(|it| card(it).named(format!("token-{}", view.name(id)))))
}

/// A token's claims.
fn card(token: &Token) -> Part {
    let claims = &token.claims;
    let roles = match claims.roles.len() {
        0 => "none".into(),
        1..=ROLES_MAX => claims.roles.join(", "),
        all => format!("{} +{}", claims.roles[..ROLES_MAX].join(", "), all - ROLES_MAX),
    };
    let signature = match token.is_genuine() {
        true => Chip::settled("signed by n1").colour(claims.number),
        false => Chip::faulty("edited after signing"),
    };
    Part::frame(format!("Token {} for {}", claims.number, server_name(claims.audience)))
        .chip(Chip::held("").colour(claims.number))
        .small()
        .with(Part::text(format!("{}: {roles}", claims.subject)))
        .with(Part::text(format!("valid for {}", duration_text(claims.lifetime_us()))).optional())
        .with(Part::cell(signature).small())
}

/// What a service's decisions depend on at the moment, if it is more than the token.
fn condition(view: &View, id: NodeId) -> String {
    let Some(Node::Service(own)) = view.process(id) else { return String::new() };
    let (now_us, wall_us) = view.clocks_us(id);
    let skew_ms = (wall_us as i64 - view.clocks_us(AUTHORITY).1 as i64) / 1_000;
    match (own.config.revocation, own.trusted_list(now_us)) {
        _ if own.is_compromised() => "compromised".into(),
        _ if skew_ms != 0 => format!("clock {}", offset_text(skew_ms * 1_000)),
        (Revocation::Expiry, _) => String::new(),
        (Revocation::List, Some(list)) => format!("revoked: {}", list.users()),
        (Revocation::List, None) => "no recent list".into(),
        (Revocation::Introspection, _) => "asks n1 each time".into(),
    }
}

/// A service with its latest decision.
pub(super) fn service(view: &View, id: NodeId) -> Part {
    let decision = view.checker().recent.latest.get(&id).map(|latest| {
        let (call, answer) = (&latest.decision.call, latest.decision.answer);
        let chip = verdict(answer).colour(call.token.claims.number).wrong_if(latest.is_wrong);
        let request = format!("{}: {}", call.token.claims.subject, call.wanted);
        Part::cell(chip).subtitle(request).named(format!("decision-{}", view.name(id))).small()
    });
    Part::frame("Service").of(id).small().subtitle(condition(view, id)).with_all(decision)
}
