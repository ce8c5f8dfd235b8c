//! How things stand: who leads, and who knows it.

use super::{Bully, Node};
use crate::common::explain::situation::{election, processes};
use crate::kit::*;

pub(super) fn of(view: &WorldView<Bully>) -> Situation {
    let beliefs: Vec<_> = processes(view).map(|(id, Node::Member(it))| (id, it.leader)).collect();
    election(view.kernel(), &beliefs)
}
