//! What a visitor can do now, as labels and the lines they write: the bar under the stage. Read
//! off the world, from declared families; knows no protocol.

use super::Run;
use crate::declare::{Argument, Family, Operation, StateKind};
use crate::process::NodeId;
use crate::scenario::ast::{Action, Kind, Selector};
use crate::view::Status;
use crate::world::LineClass;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// An action that makes sense now.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ActionView {
    /// What the button says.
    pub label: String,
    /// What it writes, without the time. What begins with `!` is for the page itself.
    pub action: String,
    /// Its key.
    pub key: String,
    /// Whom a selector means now.
    pub resolved: String,
}

fn action(label: impl Into<String>, writes: impl Into<String>, key: &str) -> ActionView {
    ActionView {
        label: label.into(),
        action: writes.into(),
        key: key.to_string(),
        resolved: String::new(),
    }
}

impl Run {
    fn selected(&self, who: &Selector) -> Option<NodeId> {
        self.world.select(who, (LineClass::At, 0)).first().copied()
    }

    pub(super) fn is_cut(&self) -> bool {
        self.world.kernel.links.has_cuts()
    }

    /// At most four actions for the bar, the best first.
    pub fn actions(&self) -> Vec<ActionView> {
        if let Some((violation, _)) = self.violation()
            && violation.time_us == self.now_us
        {
            return self.actions_at_violation();
        }
        let kernel = &self.world.kernel;
        let name = |id: NodeId| self.names[id.index()].clone();
        let servers = || (0..kernel.servers).map(NodeId);
        let down = servers().find(|&id| kernel.node(id).standing() == Status::Down);
        let paused = servers().find(|&id| kernel.node(id).status == Status::Paused);
        // The text's word about time and failures leaves some of it without effect.
        let may = |action: Action| self.world.permitted(&action).is_ok();
        let mut bar = Vec::new();
        if self.is_cut() {
            bar.push(action("Heal the network", "heal", "H"));
        }
        if let Some(id) = down.filter(|_| may(Action::Restart(Selector::All))) {
            bar.push(action(format!("Restart {}", name(id)), format!("restart {}", name(id)), "R"));
        }
        bar.extend(self.crash_action());
        if !self.is_cut() && kernel.servers > 1 && may(Action::Partition(Vec::new())) {
            bar.push(action("Partition the network", "!partition", "X"));
        }
        bar.extend(match paused {
            Some(id) => {
                Some(action(format!("Resume {}", name(id)), format!("resume {}", name(id)), "Z"))
            }
            None => self.pause_action().filter(|_| may(Action::Pause(Selector::All, None))),
        });
        // A guest program understands only the requests of its workload.
        bar.extend(self.write_action().filter(|_| !self.declaration().has_guests()));
        bar.truncate(4);
        bar
    }

    fn actions_at_violation(&self) -> Vec<ActionView> {
        let mut bar = alloc::vec![action("Why?", "!why", "Y")];
        if self.violation().is_some_and(|(_, cause)| cause.time_us.is_some()) {
            bar.push(action("Go to the first cause", "!first-cause", "G"));
        }
        let on = |name: &str| self.declaration().bugs.iter().find(|bug| bug.name == name);
        if let Some(bug) = self.scenario.bugs().first().and_then(|name| on(name)) {
            let repair = bug.repair;
            let mut label = String::from("Fix it: ");
            for (place, c) in repair.chars().enumerate() {
                label.push(if place == 0 { c.to_ascii_lowercase() } else { c });
            }
            bar.push(action(label, format!("!repair {}", bug.name), ""));
        }
        bar.push(action("Play on anyway", "!play-on", ""));
        bar
    }

    fn crash_action(&self) -> Option<ActionView> {
        let name = |id: NodeId| self.names[id.index()].clone();
        if let Some(leader) = self.selected(&Selector::Leader) {
            let two = self.selected(&Selector::OldLeader).is_some();
            let epoch = self.world.members.face(leader).map_or(0, |face| face.epoch);
            // Of two that lead the epoch tells which is meant, where one is counted.
            let word = self.leading_word().filter(|_| !two || self.counts_epochs());
            let Some(word) = word else {
                let name = name(leader);
                return Some(action(format!("Crash {name}"), format!("crash {name}"), "C"));
            };
            let label = if two {
                let of = self.declaration().epoch;
                format!("Crash {} ({of} {epoch})", name(leader))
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
        if let (Some(leader), Some(word)) = (self.selected(&Selector::Leader), self.leading_word())
        {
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

    /// What one who leads is called: "leader", "primary"; none where the family's colour stands
    /// for something else, as for those who tell a rumour.
    fn leading_word(&self) -> Option<&'static str> {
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
        let value = 100 * (1 + self.written_by_hand());
        let words = operation.arguments.iter().map(|argument| match argument {
            Argument::Key => key.to_string(),
            Argument::Value => value.to_string(),
        });
        let words: Vec<String> = words.collect();
        let label = match (operation.name, words.as_slice()) {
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
        let client = &self.names[client.index()];
        Some(action(label, format!("{client} {} {}", operation.name, words.join(" ")), "W"))
    }

    /// How the text's clients write, and under which key: what a visitor adds belongs to that.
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

    fn written_by_hand(&self) -> u64 {
        let by_hand =
            |(_, kind): &(u32, &Kind)| matches!(kind, Kind::At { action: Action::Request(..), .. });
        self.scenario.lines().filter(by_hand).count() as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::CATALOGUE;
    use crate::run::LineState;
    use crate::test_seeds::test_runs;

    /// The scenario at a part of its length, in thousandths.
    fn at(text: &str, part: u64) -> Run {
        let mut run = Run::new(text).expect("a scenario of the catalogue");
        run.seek(run.end_us().unwrap_or(2_000_000) * part / 1_000);
        run
    }

    #[test]
    fn what_the_bar_offers_has_an_effect() {
        let mut wrong = Vec::new();
        let entries = CATALOGUE.iter().enumerate();
        for (place, entry) in entries.filter(|(place, _)| *place as u64 % 9 < test_runs(9)) {
            let part = 100 + 377 * place as u64 % 800;
            for offered in at(entry.text, part).actions() {
                if offered.action.starts_with('!') {
                    continue;
                }
                let mut run = at(entry.text, part);
                let edit = run.act(&offered.action).expect("a line");
                run.seek(run.time_us() + 1);
                let line = &run.lines()[edit.line as usize - 1];
                if line.state != LineState::Played {
                    wrong.push((entry.name, offered.label, line.reason.clone()));
                }
            }
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
    }

    #[test]
    fn a_synchronous_system_offers_nothing_that_is_late() {
        let text = "protocol raft\nnodes 3\ntiming synchronous 50ms\nclient c1\nend 2s";
        let bar: Vec<String> = at(text, 500).actions().into_iter().map(|a| a.action).collect();
        assert_eq!(bar, ["crash leader", "c1 put x 100"]);
    }

    #[test]
    fn a_visitor_writes_as_the_text_does() {
        let write = |client: &str| {
            let text = format!("protocol kafka\nnodes 3\n{client}\nend 2s");
            let actions = at(&text, 500).actions();
            let write = actions.iter().find(|action| action.key == "W").expect("there is a client");
            (write.label.clone(), write.action.clone())
        };
        let is = |label: &str, action: &str| (label.to_string(), action.to_string());
        assert_eq!(write("client c1"), is("Write x = 100", "c1 put x 100"));
        let appends = write("client c1 every 100ms get log or append log");
        assert_eq!(appends, is("Append 100 to log", "c1 append log 100"));
        // Who waits for an answer is left in peace.
        let waits = write("client c1\nclient c2\nat 999ms c1 put y 1");
        assert_eq!(waits, is("Write y = 200", "c2 put y 200"));
    }
}
