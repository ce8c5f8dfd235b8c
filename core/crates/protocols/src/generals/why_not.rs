//! Explains why a general is not ready to attack: which message it expects, and where that is.

use super::{General, Messenger, TwoGenerals, message_name};
use crate::kit::*;
use alloc::format;

/// One question for each general that still expects a message.
pub(super) fn waits(view: &WorldView<TwoGenerals>) -> Vec<WhyNot> {
    let of = |me: NodeId| {
        let general: &General = view.process(me).filter(|general| !general.is_sure())?;
        let (name, other) = (view.name(me), NodeId(1 - me.0.min(1)));
        let question = format!("Why is {name} not ready to attack?");
        let (expected, last) = (general.next, general.expects()?);
        let awaited = message_name(expected);
        let sentence = if expected == last {
            format!("{name} will attack only if it receives {awaited} before dawn.")
        } else {
            format!("{name} needs every message up to ack {last}, and still lacks {awaited}.")
        };
        let location = view.locate(other, me, &|messenger: &Messenger| messenger.0 == expected);
        let sent = view.has_sent(other, me, expected);
        let (whose, location) = (view.name(other), location.map(|location| location.words()));
        let why = match location {
            Some(words) => format!("{whose} has sent {awaited}: {words}."),
            None if sent => format!("{whose} sent {awaited}, but it was lost."),
            None => format!("{whose} has not sent {awaited}."),
        };
        let because = alloc::vec![Reason::new(sentence, ""), Reason::new(why, "")];
        Some(WhyNot { question, because })
    };
    view.servers().filter_map(of).collect()
}
