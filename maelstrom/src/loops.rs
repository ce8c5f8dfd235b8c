//! Recognises a message loop: nodes that pass a message round and round, as a broadcast does if
//! it forwards values that it has already seen. Such a run would take hours and prove nothing.
//!
//! Much traffic is no proof of a loop, and neither is a long chain, such as a token's. So only
//! messages count that were forwarded at once, more often than any path is long, and that either
//! carry the same data all the way or keep multiplying.

use crate::message::{Body, Message, quoted};
use std::rc::Rc;

/// A message that has been forwarded this many times for each node has gone round in circles.
const LAPS: u32 = 3;
/// A node has a loop once it has passed on this many such messages.
const FORWARDS_MAX: i64 = 300;

/// One node's part in any loops.
#[derive(Clone, Default)]
pub struct LoopWatch {
    /// The message from another node that the program is handling, and its hops so far.
    handling: Option<(Rc<Body>, u32)>,
    /// How many circling messages it has passed on with their data unchanged.
    repeats: i64,
    /// How many more circling messages it has sent than received.
    surplus: i64,
}

impl LoopWatch {
    /// The program is about to handle a message from another node.
    pub fn begin(&mut self, message: &Message, nodes: u16) {
        let hops = message.hops.0;
        self.handling = (!message.body.is_reply).then(|| (message.body.clone(), hops));
        self.surplus -= i64::from(is_circling(hops, nodes));
    }

    /// The program sends this to another node. Returns how often it has then been forwarded.
    pub fn send(&mut self, body: &Body, nodes: u16) -> u32 {
        let is_forward =
            |(received, _): &&(Rc<Body>, u32)| !body.is_reply && received.kind == body.kind;
        let Some((received, hops)) = self.handling.as_ref().filter(is_forward) else { return 0 };
        if is_circling(*hops, nodes) {
            self.surplus += 1;
            self.repeats += i64::from(has_same_data(received, body));
        }
        hops.saturating_add(1)
    }

    /// The program has handled the message. If it is looping, returns words to follow its name.
    pub fn end(&mut self) -> Option<String> {
        let (body, hops) = self.handling.take()?;
        (self.repeats.max(self.surplus) >= FORWARDS_MAX).then(|| {
            format!(
                "is in a message loop: it passed on {}, which had already been forwarded {hops} \
                 times. Remember which values a node has seen, and forward only new ones",
                quoted(&body.text)
            )
        })
    }
}

fn is_circling(hops: u32, nodes: u16) -> bool {
    hops > LAPS * u32::from(nodes)
}

/// Whether both carry data, and the same. A bare `{"type":"ping"}` may go back and forth for good.
fn has_same_data(one: &Body, other: &Body) -> bool {
    let data = |body| {
        let fields = Body::fields(body).into_iter().map(|(name, value)| (name, value.get()));
        fields.filter(|(name, _)| name != "type" && name != "msg_id").collect::<Vec<_>>()
    };
    let (one, other) = (data(one), data(other));
    !one.is_empty() && one == other
}
