//! Chooses the actions for the bar under the stage. It uses the world and the declared families of
//! states, and has no code for any one protocol.

use crate::declare::{Argument, Family, Operation, StateKind};
use crate::language::{Action, Kind, OperationCall, Selector};
use crate::process::NodeId;
use crate::run::{Presentation, Run};
use crate::view::Status;
use crate::world::LineClass;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// An action that a player can offer as a button at the cursor.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct ActionView {
    /// The button's label.
    pub label: String,
    /// The action to pass to [`Run::act`]. One that begins with `!` is a command for the player
    /// itself, such as `!edit 0`, which asks for [`Run::button_text`].
    pub action: String,
    /// The keyboard shortcut, or an empty string.
    pub key: String,
    /// The node that the action's selector, such as `leader`, refers to now. May be empty.
    pub resolved: String,
}

pub(in crate::run) fn action(
    label: impl Into<String>,
    writes: impl Into<String>,
    key: &str,
) -> ActionView {
    ActionView {
        label: label.into(),
        action: writes.into(),
        key: key.to_string(),
        resolved: String::new(),
    }
}

#[doc(hidden)]
impl Run {
    fn selected(&self, selector: &Selector) -> Option<NodeId> {
        self.world.selected(selector, (LineClass::At, 0)).first().copied()
    }

    pub(in crate::run) fn is_cut(&self) -> bool {
        self.world.kernel.links.has_cuts()
    }

    /// The actions to offer at the cursor, the most useful first: the scenario's own buttons, or
    /// else the fix for its bug, and then those that every protocol has.
    pub fn actions(&self) -> Vec<ActionView> {
        if let Some((violation, _)) = self.violation()
            && violation.time_us == self.now_us
        {
            return self.actions_at_violation();
        }
        let mut bar = self.scenario_buttons();
        if self.picture_notes().buttons.is_empty() {
            bar.extend(self.fix_action());
        }
        if self.is_cut() {
            bar.push(action("Heal the network", "heal", "H"));
        }
        bar.extend(match self.world.kernel.roster() {
            Some(roster) => self.design_actions(roster),
            None => self.cluster_actions(),
        });
        // A scenario's button replaces the usual one that does the same, and takes over its key.
        let mut distinct: Vec<ActionView> = Vec::new();
        for offered in bar {
            match distinct.iter_mut().find(|it| it.action == offered.action) {
                Some(first) => first.key = offered.key,
                None => distinct.push(offered),
            }
        }
        if self.presentation() == Presentation::Plain {
            distinct.iter_mut().for_each(|it| it.label = self.with_display_names(&it.label));
        }
        distinct
    }

    fn cluster_actions(&self) -> Vec<ActionView> {
        let kernel = &self.world.kernel;
        let name = |id: NodeId| self.names[id.index()].clone();
        let servers = || (0..kernel.servers).map(NodeId);
        let down = servers().find(|&id| kernel.node(id).effective_status() == Status::Down);
        let paused = servers().find(|&id| kernel.node(id).status == Status::Paused);
        // The scenario's timing and failure models rule out some actions.
        let is_permitted = |action: Action| self.world.model_allows(&action).is_ok();
        let mut bar = Vec::new();
        if let Some(id) = down.filter(|_| is_permitted(Action::Restart(Selector::All))) {
            bar.push(action(format!("Restart {}", name(id)), format!("restart {}", name(id)), "R"));
        }
        bar.extend(self.crash_action());
        if !self.is_cut() && kernel.servers > 1 && is_permitted(Action::Partition(Vec::new())) {
            bar.push(action("Partition the network", "!partition", "X"));
        }
        bar.extend(match paused {
            Some(id) => {
                Some(action(format!("Resume {}", name(id)), format!("resume {}", name(id)), "Z"))
            }
            None => {
                self.pause_action().filter(|_| is_permitted(Action::Pause(Selector::All, None)))
            }
        });
        // A guest program understands only the requests of its workload.
        bar.extend(self.write_action().filter(|_| !self.declaration().has_guests()));
        bar
    }

    fn actions_at_violation(&self) -> Vec<ActionView> {
        let mut bar = alloc::vec![action("Why?", "!why", "Y")];
        if self.declaration().runs_designs() && self.diagram().map.is_violation_traced {
            bar.insert(0, action("Show that request", "!traces", ""));
        }
        let own = self.scenario_buttons();
        bar.extend(self.fix_action().filter(|_| own.is_empty()));
        bar.extend(own);
        if self.violation().is_some_and(|(_, cause)| cause.time_us.is_some()) {
            bar.push(action("Go to the first cause", "!first-cause", "G"));
        }
        bar.push(action("Play on anyway", "!play-on", ""));
        bar
    }

    fn fix_action(&self) -> Option<ActionView> {
        let name = self.scenario.bugs().first()?;
        let bug = self.declaration().bugs.iter().find(|bug| bug.name == name)?;
        let mut label = String::from("Fix it: ");
        for (index, c) in bug.repair.chars().enumerate() {
            label.push(if index == 0 { c.to_ascii_lowercase() } else { c });
        }
        Some(action(label, format!("!repair {name}"), ""))
    }

    fn crash_action(&self) -> Option<ActionView> {
        let name = |id: NodeId| self.names[id.index()].clone();
        if let Some(leader) = self.selected(&Selector::Leader) {
            let has_two_leaders = self.selected(&Selector::OldLeader).is_some();
            let epoch = self.world.members.status(leader).map_or_default(|face| face.epoch);
            // With two leaders, the epoch tells them apart, if the protocol has epochs.
            let word = self.leader_word().filter(|_| !has_two_leaders || self.counts_epochs());
            let Some(word) = word else {
                let name = name(leader);
                return Some(action(format!("Crash {name}"), format!("crash {name}"), "C"));
            };
            let label = if has_two_leaders {
                let epoch_word = self.declaration().epoch;
                format!("Crash {} ({epoch_word} {epoch})", name(leader))
            } else {
                format!("Crash the {word}")
            };
            return Some(ActionView {
                resolved: name(leader),
                ..action(label, "crash leader", "C")
            });
        }
        let follower = self.selected(&Selector::Follower)?;
        let writes = format!("crash {}", name(follower));
        Some(action(format!("Crash {}", name(follower)), writes, "C"))
    }

    fn pause_action(&self) -> Option<ActionView> {
        let name = |id: NodeId| self.names[id.index()].clone();
        if let Some(old) = self.selected(&Selector::OldLeader) {
            let writes = format!("pause {} for 300ms", name(old));
            return Some(action(format!("Pause {} for 300 ms", name(old)), writes, "Z"));
        }
        if let (Some(leader), Some(word)) = (self.selected(&Selector::Leader), self.leader_word()) {
            let label = format!("Pause the {word} for 300 ms");
            let pause = action(label, "pause leader for 300ms", "Z");
            return Some(ActionView { resolved: name(leader), ..pause });
        }
        let kernel = &self.world.kernel;
        let up = (0..kernel.servers).map(NodeId).find(|&id| kernel.node(id).ready())?;
        let (label, writes) =
            (format!("Pause {} for 300 ms", name(up)), format!("pause {} for 300ms", name(up)));
        Some(action(label, writes, "Z"))
    }

    /// What the protocol calls its leader: "leader" or "primary". Returns `None` if it uses the
    /// leader's colour for something else, such as nodes that spread a rumour.
    fn leader_word(&self) -> Option<&'static str> {
        let leads = |state: &&StateKind| state.family == Family::Leads;
        let state = self.declaration().states.iter().find(leads)?;
        ["leader", "primary"].contains(&state.name).then_some(state.name)
    }

    fn write_action(&self) -> Option<ActionView> {
        let kernel = &self.world.kernel;
        let clients = (kernel.servers + kernel.services..kernel.nodes.len() as u16).map(NodeId);
        let ready: Vec<NodeId> = clients.filter(|&id| kernel.node(id).ready()).collect();
        let is_free = |id: &&NodeId| self.world.members.outstanding(**id) == 0;
        let client = ready.iter().find(is_free).or(ready.first())?;
        let (operation, key) = match self.usual_write() {
            Some((operation, key)) => (operation, key),
            None => (self.declaration().operations.first()?, "x"),
        };
        let value = 100 * (1 + self.scripted_requests());
        let words = operation.arguments.iter().map(|argument| match argument {
            Argument::Key => key.to_string(),
            Argument::Value => value.to_string(),
        });
        let words: Vec<String> = words.collect();
        // An operation's second argument need not be something that a number can stand for.
        let call = OperationCall { name: operation.name.into(), arguments: words.clone() };
        if !self.world.members.understands(&call) {
            return None;
        }
        let mut label = match (operation.name, words.as_slice()) {
            ("append", [key, value]) => format!("Append {value} to {key}"),
            (_, [key, value]) => format!("Write {key} = {value}"),
            (name, words) => {
                let mut label = format!("{name} {}", words.join(" ")).trim_end().to_string();
                if let Some(initial) = label.get_mut(..1) {
                    initial.make_ascii_uppercase();
                }
                label
            }
        };
        self.picture_notes().wording.apply(&mut label);
        let client = &self.names[client.index()];
        Some(action(label, format!("{client} {} {}", operation.name, words.join(" ")), "W"))
    }

    /// The first write operation in the scenario, and its key. The user's writes use the same.
    fn usual_write(&self) -> Option<(&'static Operation, &str)> {
        let operations = self.declaration().operations;
        let writes = |operation: &&Operation| {
            operation.arguments == [Argument::Key, Argument::Value].as_slice()
        };
        self.scenario.lines().find_map(|(_, kind)| {
            let calls = match kind {
                Kind::Client { operations, .. } => operations.as_slice(),
                Kind::At { action: Action::Request(_, call), .. } => core::slice::from_ref(call),
                _ => return None,
            };
            calls.iter().find_map(|call| {
                let operation = operations.iter().filter(writes).find(|o| o.name == call.name)?;
                Some((operation, call.arguments.first()?.as_str()))
            })
        })
    }

    fn scripted_requests(&self) -> u64 {
        let is_request =
            |(_, kind): &(u32, &Kind)| matches!(kind, Kind::At { action: Action::Request(..), .. });
        self.scenario.lines().filter(is_request).count() as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::CATALOGUE;
    use crate::run::LineState;
    use crate::test_seeds::test_runs;

    /// Plays a scenario for this many thousandths of its length.
    fn at(text: &str, thousandths: u64) -> Run {
        let mut run = Run::new(text).expect("a scenario of the catalogue");
        run.seek(run.end_us().unwrap_or(2_000_000) * thousandths / 1_000);
        run
    }

    #[test]
    fn every_offered_action_has_an_effect() {
        let mut ineffective = Vec::new();
        let entries = CATALOGUE.iter().enumerate();
        for (index, entry) in entries.filter(|(index, _)| *index as u64 % 9 < test_runs(9)) {
            let thousandths = 100 + 377 * index as u64 % 800;
            for offered in at(entry.text, thousandths).actions() {
                if offered.action.starts_with('!') {
                    continue;
                }
                let mut run = at(entry.text, thousandths);
                let edit = match run.act(&offered.action) {
                    Ok(edit) => edit,
                    Err(errors) => {
                        ineffective.push((entry.name, offered.label, errors[0].message.clone()));
                        continue;
                    }
                };
                run.seek(run.time_us() + 1);
                let line = &run.lines()[edit.line as usize - 1];
                if line.state != LineState::Played {
                    ineffective.push((entry.name, offered.label, line.reason.clone()));
                }
            }
        }
        assert!(ineffective.is_empty(), "{ineffective:#?}");
    }

    #[test]
    fn every_button_that_edits_a_scenario_changes_its_run() {
        let mut idle = Vec::new();
        let entries = CATALOGUE.iter().enumerate();
        for (_, entry) in entries.filter(|(index, _)| *index as u64 % 9 < test_runs(9)) {
            let run = at(entry.text, 1_000);
            for button in at(entry.text, 0).actions() {
                let Some(number) = button.action.strip_prefix("!edit ") else { continue };
                let text = run.button_text(number.parse().expect("a number")).expect("a scenario");
                let changed = at(&text, 1_000);
                if changed.events() == run.events() && changed.diagram() == run.diagram() {
                    idle.push((entry.name, button.label));
                }
            }
        }
        assert!(idle.is_empty(), "{idle:#?}");
    }

    #[test]
    fn a_synchronous_system_offers_no_pause_or_partition() {
        let text = "protocol raft\nnodes 3\ntiming synchronous 50ms\nclient c1\nend 2s";
        let bar: Vec<String> = at(text, 500).actions().into_iter().map(|a| a.action).collect();
        assert_eq!(bar, ["crash leader", "c1 put x 100"]);
    }

    #[test]
    fn the_offered_write_follows_the_scenario() {
        let write = |client: &str| {
            let text = format!("protocol kafka\nnodes 3\n{client}\nend 2s");
            let actions = at(&text, 500).actions();
            let write = actions.iter().find(|action| action.key == "W").expect("there is a client");
            (write.label.clone(), write.action.clone())
        };
        let pair = |label: &str, action: &str| (label.to_string(), action.to_string());
        assert_eq!(write("client c1"), pair("Write x = 100", "c1 put x 100"));
        let appends = write("client c1 every 100ms get log or append log");
        assert_eq!(appends, pair("Append 100 to log", "c1 append log 100"));
        // A client that is waiting for an answer is not chosen.
        let waits = write("client c1\nclient c2\nat 999ms c1 put y 1");
        assert_eq!(waits, pair("Write y = 200", "c2 put y 200"));
    }
}
