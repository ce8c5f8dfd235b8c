//! How things stand: whether the members form one correct ring.

use super::Chord;
use crate::common::explain::situation::number_of;
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Chord>) -> Situation {
    let topology = &view.checker().topology;
    let members = number_of(topology.members.len() as u64, "member");
    Situation::new(match (topology.rings.len(), topology.imperfect) {
        (0, _) => "the successor pointers form no ring".into(),
        (1, None) => {
            format!("the ring has {members}, and every successor and predecessor is correct")
        }
        (1, Some(_)) => format!("the ring has {members}, but some of their pointers are wrong"),
        (rings, _) => format!("the members form {rings} separate rings"),
    })
}
