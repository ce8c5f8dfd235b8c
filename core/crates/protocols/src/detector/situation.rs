//! Summarises the current state: which members are suspected or declared dead, and whether rightly.

use super::Detector;
use super::message::Standing;
use crate::common::explain::situation::{nodes_that, processes, stopped};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Detector>) -> Situation {
    let judges = |target: NodeId, standing| -> Vec<NodeId> {
        let others = processes(view).filter(|(id, _)| *id != target);
        others
            .filter(|(_, it)| {
                it.others.get(target.index()).is_some_and(|it| it.view.standing == standing)
            })
            .map(|(id, _)| id)
            .collect()
    };
    let mut clauses = view.servers().filter_map(|id| {
        let dead = nodes_that(
            view.kernel(),
            &judges(id, Standing::Dead),
            ["has declared it dead", "have declared it dead"],
        );
        let suspect = || {
            nodes_that(view.kernel(), &judges(id, Standing::Suspect), ["suspects it", "suspect it"])
        };
        match (stopped(view, id), dead.or_else(suspect)) {
            (Some(fact), Some(belief)) => Some(format!("{fact}, and {belief}")),
            (Some(fact), None) => Some(format!("{fact}, but no member suspects it")),
            (None, belief) => Some(format!("{} is running, but {}", view.name(id), belief?)),
        }
    });
    let first =
        clauses.next().unwrap_or("every member is running, and none suspects another".into());
    Situation::new(first).and(clauses.next())
}
