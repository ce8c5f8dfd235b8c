//! The actions that a player offers for a design.

use super::action_bar::action;
use crate::language::{Action, Selector};
use crate::process::NodeId;
use crate::run::{ActionView, Run};
use crate::view::Status;
use alloc::format;
use alloc::vec::Vec;
use happens_before_sim::design::{PartKind, Roster, Setting};

impl Run {
    /// The buttons for a design: repairs, a crash, and more traffic.
    pub(in crate::run) fn design_actions(&self, roster: &Roster) -> Vec<ActionView> {
        let kernel = &self.world.kernel;
        let with_status = |status| {
            let has_it = |id: NodeId| kernel.node(id).effective_status() == status;
            kernel.ids().find(|id| has_it(*id)).map(|id| roster.widest_name(id, has_it).0)
        };
        let may_restart = self.world.model_allows(&Action::Restart(Selector::All)).is_ok();
        let running = |kind| {
            let nodes = kernel.ids().zip(roster.instances());
            let mut up = nodes.filter(|(id, _)| kernel.node(*id).ready()).map(|(_, it)| it);
            up.find(|it| roster.design().parts[it.part].kind == kind).map(|it| it.name.as_str())
        };
        let kinds = [PartKind::Cache, PartKind::Database, PartKind::Worker, PartKind::Service];
        let faults = [
            ("Restart", with_status(Status::Down).filter(|_| may_restart), "R"),
            ("Crash", kinds.into_iter().find_map(running), "C"),
            ("Resume", with_status(Status::Paused), "Z"),
        ];
        let faults = faults.into_iter().filter_map(|(verb, name, key)| {
            let line = format!("{} {}", verb.to_ascii_lowercase(), name?);
            Some(action(format!("{verb} {}", name?), line, key))
        });
        faults.chain(self.traffic_actions().into_iter().flatten()).collect()
    }

    /// Doubles or halves the load of the first users.
    fn traffic_actions(&self) -> Option<Vec<ActionView>> {
        let design = self.design()?;
        let mut all = design.parts.iter().filter(|part| part.kind == PartKind::Users);
        let users = all.next()?;
        let whose = all.next().map(|_| format!(" of {}", users.name)).unwrap_or_default();
        let setting = if users.is_on(Setting::Load) { Setting::UserCount } else { Setting::Rate };
        let now = users.get(setting);
        let offered = |(verb, value): (&str, u64)| {
            let line = format!("set {} {} {value}", users.name, setting.word());
            let is_valid = (1..=setting.range().1).contains(&value);
            is_valid.then(|| action(format!("{verb} the traffic{whose}"), line, ""))
        };
        Some([("Double", now * 2), ("Halve", now / 2)].into_iter().filter_map(offered).collect())
    }
}
