//! Recognises a message loop: nodes that pass a message round and round, as a broadcast does if
//! it forwards values that it has already seen. Such a run would take hours and prove nothing.
//!
//! Much traffic is no proof of a loop, and neither is a circle, such as a token's or a rumour's. So
//! a loop is a circling message that keeps returning with the same data, or that keeps multiplying.

use crate::message::{Body, Message, quoted};
use happens_before::draw::StableHasher;
use happens_before::process::NodeId;
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A node has a loop once it has passed on circling messages unchanged this often in all,
const REPEATS_MAX: u32 = 300;
/// and this often with the same data.
const SAME_DATA_MAX: u32 = 20;
/// It also has one if it sends this many more circling messages than it receives within a second.
const SURPLUS_MAX: i64 = 1000;
/// The most data that a node keeps counts for.
const COUNTED_MAX: usize = 1024;

/// The nodes that have forwarded a message, each on receiving one of the same type. No program can
/// see this, so it is not part of the digest.
#[derive(Clone, Copy, Debug, Default)]
pub struct Route {
    /// One bit for each node.
    visited: u128,
    /// Whether some node has forwarded it twice.
    is_circling: bool,
}

impl Hash for Route {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Route {
    fn through(self, node: NodeId) -> Route {
        let bit = 1u128.checked_shl(node.0.into()).unwrap_or(0);
        Route {
            visited: self.visited | bit,
            is_circling: self.is_circling || self.visited & bit != 0,
        }
    }
}

/// One node's part in any loops.
#[derive(Clone, Default)]
pub struct LoopWatch {
    /// The request from another node that the program is handling.
    handling: Option<Message>,
    /// Whether it has passed that request on unchanged, although it was circling.
    has_repeated: bool,
    repeats: u32,
    /// The repeats by the hash of their data.
    repeats_of: BTreeMap<u64, u32>,
    /// The current second, and how many more circling messages it has sent than received in it.
    surplus: (u64, i64),
}

impl LoopWatch {
    /// The program is about to handle a message from another node.
    pub fn begin(&mut self, message: &Message, now_us: u64) {
        self.handling = (!message.body.is_reply).then(|| message.clone());
        let second = now_us / 1_000_000;
        let earlier = if self.surplus.0 == second { self.surplus.1 } else { 0 };
        self.surplus = (second, earlier - i64::from(message.route.is_circling));
    }

    /// The program at `node` sends this to another node.
    pub fn send(&mut self, node: NodeId, body: &Rc<Body>) -> Route {
        let is_forward = |received: &&Message| !body.is_reply && received.body.kind == body.kind;
        let Some(received) = self.handling.as_ref().filter(is_forward) else {
            return Route::default().through(node);
        };
        let route = received.route.through(node);
        if route.is_circling {
            self.surplus.1 += 1;
            self.has_repeated = self.has_repeated
                || data_of(body).is_some_and(|data| Some(data) == data_of(&received.body));
        }
        route
    }

    /// The program has handled the message. If it is looping, returns words to follow its name.
    pub fn end(&mut self) -> Option<String> {
        let body = self.handling.take()?.body;
        let mut is_looping = self.surplus.1 >= SURPLUS_MAX;
        if std::mem::take(&mut self.has_repeated) {
            if self.repeats_of.len() >= COUNTED_MAX {
                self.repeats_of.pop_first();
            }
            let same = self.repeats_of.entry(data_of(&body)?).or_default();
            (*same, self.repeats) = (*same + 1, self.repeats.saturating_add(1));
            is_looping |= *same >= SAME_DATA_MAX && self.repeats >= REPEATS_MAX;
        }
        is_looping.then(|| {
            format!(
                "is in a message loop: {} keeps coming back, and is forwarded again each time. \
                 Remember which values a node has seen, and forward only new ones",
                quoted(&body.text)
            )
        })
    }
}

/// A hash of what a message carries. A bare `{"type":"ping"}` has none, and may circle for good.
fn data_of(body: &Body) -> Option<u64> {
    let mut fields = body.fields();
    fields.retain(|name, _| name != "type" && name != "msg_id");
    let mut hasher = StableHasher::default();
    for (name, value) in &fields {
        hasher.write(name.as_bytes());
        hasher.write(value.get().as_bytes());
    }
    (!fields.is_empty()).then(|| hasher.finish())
}
