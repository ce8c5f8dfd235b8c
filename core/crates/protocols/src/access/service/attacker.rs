//! An attacker inside a service. It cannot sign, but it can present the tokens that users have
//! sent to this service.

use super::super::declare::Event;
use super::super::message::Call;
use super::super::{AUTHORITY, Message, Node};
use crate::kit::*;
use litemap::LiteMap;

#[derive(Clone, Debug, Default)]
pub struct Attacker {
    is_active: bool,
    /// The first call with each user's latest token. It is in memory before the attacker arrives.
    seen: LiteMap<Text, Call>,
}

impl Attacker {
    pub fn is_active(&self) -> bool {
        self.is_active
    }

    pub fn set_active(&mut self, is_active: bool, cx: &mut Context<Node>) {
        if is_active && !self.is_active {
            self.seen.values().for_each(|call| reuse(call, cx));
        }
        self.is_active = is_active;
    }

    pub fn see(&mut self, call: &Call, cx: &mut Context<Node>) {
        let claims = &call.token.claims;
        if self.seen.get(&claims.subject).is_none_or(|it| it.token.claims.number < claims.number) {
            self.seen.insert(claims.subject.clone(), call.clone());
            if self.is_active {
                reuse(call, cx);
            }
        }
    }
}

/// Presents a token to every other service. If the token allows an action on another resource than
/// the one that its user came for, the attacker asks for that.
fn reuse(call: &Call, cx: &mut Context<Node>) {
    let claims = &call.token.claims;
    let mut permitted = claims.rights.allowed.iter().filter(|it| claims.rights.permit(it));
    let wanted = permitted.find(|it| it.resource != call.wanted.resource).unwrap_or(&call.wanted);
    let id = RequestId { client: cx.id(), number: claims.number };
    for service in cx.peers().filter(|it| *it != AUTHORITY) {
        cx.event(Event::Replay).peer(service).index(claims.number).emit();
        let call = Call { id, token: call.token.clone(), wanted: wanted.clone() };
        cx.send(service, Message::Request(call), WriteId::NONE);
    }
}
