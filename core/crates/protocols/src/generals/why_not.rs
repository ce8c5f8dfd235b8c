//! Why a general is not sure that both attack: which messenger it expects, and where he is.

use super::{General, Messenger, TwoGenerals};
use crate::kit::*;
use alloc::format;

/// Of each general that still expects somebody.
pub(super) fn waits(scene: &WorldView<TwoGenerals>) -> Vec<WhyNot> {
    let of = |me: NodeId| {
        let general: &General = scene.process(me).filter(|general| !general.is_sure())?;
        let (name, other) = (scene.name(me), NodeId(1 - me.0.min(1)));
        let question = format!("Why is {name} not sure that both attack?");
        let (expected, last) = (general.next, general.expects()?);
        let sentence = format!(
            "{name} attacks once messenger {last} has come, and still waits for messenger {expected}."
        );
        let place = scene.whereabouts(other, me, &|messenger: &Messenger| messenger.0 == expected);
        let sent = scene.has_sent(other, me, expected);
        let (whose, place) = (scene.name(other), place.map(|place| place.words()));
        let why = match place {
            Some(words) => format!("Messenger {expected} has set out from {whose}: {words}."),
            None if sent => format!("Messenger {expected} has set out from {whose}, and was lost."),
            None => format!("{whose} has not sent messenger {expected}."),
        };
        let because = alloc::vec![Reason::new(sentence, ""), Reason::new(why, "")];
        Some(WhyNot { question, because })
    };
    scene.servers().filter_map(of).collect()
}
