//! Changes a setting of a part or of its calls.

use super::draft::Draft;
use super::{Refusable, unknown};
use crate::design::{Design, PartId, PartKind, Setting, Settings, Unit, Verb};
use crate::language::{Action, Kind, Scenario};
use alloc::format;
use alloc::string::String;

/// The settings that have a `set` line, with their values.
pub(super) fn given(settings: &Settings) -> impl Iterator<Item = (Setting, u64)> {
    Setting::ALL.iter().filter_map(|&setting| Some((setting, settings.get(setting)?)))
}

pub(super) fn without(settings: &Settings, unwanted: Setting) -> Settings {
    let mut rest = Settings::default();
    given(settings).filter(|it| it.0 != unwanted).for_each(|it| rest.set(it.0, it.1));
    rest
}

/// The value for a part, or for its calls `to` another.
pub(super) fn value_of(design: &Design, part: PartId, to: Option<PartId>, setting: Setting) -> u64 {
    to.map_or_else(|| design.parts[part].get(setting), |to| design.call_setting(part, to, setting))
}

/// What follows `set`, such as `app->db timeout 200ms`.
pub(super) fn assignment(
    design: &Design,
    part: PartId,
    to: Option<PartId>,
    setting: Setting,
    value: u64,
) -> String {
    let callee = to.map(|to| format!("->{}", design.parts[to].name)).unwrap_or_default();
    let value = design.setting_text(setting, value);
    format!("{}{callee} {} {value}", design.parts[part].name, setting.word())
}

/// Makes `instances_most` count only the changes during the run, so that a part loses nodes when its
/// own number is lowered.
pub(super) fn forget_initial_instances(design: &mut Design, scenario: &Scenario) {
    design.parts.iter_mut().for_each(|part| part.instances_most = 0);
    for (_, kind) in scenario.lines() {
        if let Kind::At { action, .. } | Kind::When { then: action, .. } = kind
            && let Action::ChangeDesign(change) = action
            && change.setting == Setting::Instances
            && let Some(id) = design.part_named(&change.target.part.text)
        {
            let most = &mut design.parts[id].instances_most;
            *most = change.number.max(*most);
        }
    }
}

fn reads_go(to_replicas: bool) -> &'static str {
    if to_replicas { "Reads now go to a replica." } else { "Reads now go to the primary." }
}

impl Draft {
    pub fn configure(
        &mut self,
        part: PartId,
        to: Option<PartId>,
        word: &str,
        value: u64,
    ) -> Refusable<String> {
        let fits =
            |it: &Setting| it.applies_to(self.kind(part)) && (to.is_none() || it.is_of_calls());
        let setting = Setting::named(word).filter(fits);
        let setting =
            setting.ok_or_else(|| unknown(&format!("setting of {}", self.name(part)), word))?;
        if let Some(to) = to.filter(|to| !self.callees(part).contains(to)) {
            return Err(format!("{} does not call {}.", self.name(part), self.name(to)));
        }
        self.check_range(setting, value)?;
        let before = value_of(&self.design, part, to, setting);
        let settings = self.settings_mut(part, to);
        *settings = without(settings, setting);
        // A default needs no line.
        if value_of(&self.design, part, to, setting) != value {
            self.settings_mut(part, to).set(setting, value);
        }
        let mut summary = format!("Set {}.", assignment(&self.design, part, to, setting, value));
        if setting == Setting::Replicas
            && (before == 0) != (value == 0)
            && self.move_reads(part, value > 0)
        {
            summary = format!("{summary} {}", reads_go(value > 0));
        }
        Ok(summary)
    }

    pub fn read_from(&mut self, database: PartId, is_replica: bool) -> &'static str {
        if self.move_reads(database, is_replica) {
            reads_go(is_replica)
        } else {
            "No read has moved."
        }
    }

    fn check_range(&self, setting: Setting, value: u64) -> Refusable<()> {
        let (least, most) = setting.range();
        if setting.unit() == Unit::Region {
            let is_it = |it: PartId| it as u64 + 1 == value && self.kind(it) == PartKind::Region;
            if value != 0 && !self.parts().any(is_it) {
                return Err("The design has no such region.".into());
            }
        } else if !(least..=most).contains(&value) {
            let [least, most] = [least, most].map(|limit| setting.unit().text(limit));
            return Err(format!("The setting {} goes from {least} to {most}.", setting.word()));
        }
        Ok(())
    }

    fn settings_mut(&mut self, part: PartId, to: Option<PartId>) -> &mut Settings {
        let Some(to) = to else { return &mut self.design.parts[part].settings };
        let calls = &mut self.design.call_settings;
        let place = calls.iter().position(|it| it.0 == (part, to)).unwrap_or_else(|| {
            calls.push(((part, to), Settings::default()));
            calls.len() - 1
        });
        &mut calls[place].1
    }

    /// Sends the reads of a database to its replicas or to its primary, and says whether any moved.
    /// A request that writes keeps reading from the primary.
    fn move_reads(&mut self, database: PartId, to_replicas: bool) -> bool {
        let mut has_moved = false;
        for part in self.callers(database) {
            for request in self.requests_at(part) {
                if !self.kind(part).runs_steps() || to_replicas && self.is_write(request) {
                    continue;
                }
                let mut stages = self.stages(part, request);
                let steps = stages.iter_mut().flat_map(|it| &mut it.alternatives).flatten();
                for step in steps.filter(|it| it.verb == Verb::Get && it.target == Some(database)) {
                    has_moved |=
                        core::mem::replace(&mut step.is_replica, to_replicas) != to_replicas;
                }
                self.set_stages(part, request, stages);
            }
        }
        has_moved
    }
}
