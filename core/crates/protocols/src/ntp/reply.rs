//! The reply to a poll, and its conversion to and from [`Message::Stamps`].
//!
//! That message is a released type and has no fields for the stratum or the root values. So a host
//! packs its stratum and root delay into the high bits of the poll number, and its root dispersion
//! into the high bits of the origin timestamp. A source packs nothing. Only this module depends on
//! the encoding.

use super::strata::Root;
use super::{Host, Message, Node};
use crate::kit::{Context, NodeId};

/// The fields of an NTP packet in mode 4 (RFC 5905, section 7.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Reply {
    /// The poll's number.
    pub number: u64,
    /// t1, copied from the poll. Compare it using [`Reply::repeats`].
    pub origin: u64,
    /// t2: the sender's clock when the poll arrived.
    pub received: u64,
    /// t3: the sender's clock when the reply left.
    pub transmitted: u64,
    /// The sender's stratum, which is 1 for a source.
    pub stratum: u16,
    /// The sender's root delay and root dispersion, which are zero for a source.
    pub root: Root,
}

/// At one poll a millisecond, this is enough for a year.
const NUMBER_BITS: u32 = 35;
/// Root values use the 24 bits above these. They saturate at 16.7 s, which exceeds any
/// `max-distance`.
const LOW_BITS: u32 = 40;

fn low(value: u64, bits: u32) -> u64 {
    value & ((1 << bits) - 1)
}

impl Reply {
    /// The reply in a message, if it is one.
    pub fn of(message: &Message) -> Option<Reply> {
        let &Message::Stamps { number, origin, received, transmitted } = message else {
            return None;
        };
        let (stratum, root, origin) = match (low(number, LOW_BITS) >> NUMBER_BITS) as u16 {
            0 => (1, Root::default(), origin),
            stratum => {
                let [delay_us, dispersion_us] = [number, origin].map(|it| (it >> LOW_BITS) as i64);
                (stratum, Root { delay_us, dispersion_us }, low(origin, LOW_BITS))
            }
        };
        let number = low(number, NUMBER_BITS);
        Some(Reply { number, origin, received, transmitted, stratum, root })
    }

    /// Whether it repeats the origin timestamp of a poll.
    pub fn repeats(&self, origin: u64) -> bool {
        self.origin == if self.stratum == 1 { origin } else { low(origin, LOW_BITS) }
    }
}

impl Host {
    /// Handles the fields of a [`Message::Stamps`]: the poll's number, and t1, t2 and t3.
    pub fn on_stamps(
        &mut self,
        from: NodeId,
        number: u64,
        (origin, received, transmitted): (u64, u64, u64),
        cx: &mut Context<Node>,
    ) {
        if let Some(reply) = Reply::of(&Message::Stamps { number, origin, received, transmitted }) {
            self.on_reply(from, reply, cx);
        }
    }
}

impl From<Reply> for Message {
    fn from(reply: Reply) -> Message {
        let Reply { mut number, mut origin, received, transmitted, stratum, root } = reply;
        if stratum > 1 {
            let high = |us: i64| (us as u64).min(u64::MAX >> LOW_BITS) << LOW_BITS;
            number =
                high(root.delay_us) | u64::from(stratum) << NUMBER_BITS | low(number, NUMBER_BITS);
            origin = high(root.dispersion_us) | low(origin, LOW_BITS);
        }
        Message::Stamps { number, origin, received, transmitted }
    }
}
