//! The buttons that a scenario offers with `# button:`: which of them apply at the cursor, and the
//! scenario that results from pressing one.

use crate::language::{Action, CommandCall, CommandValue, MessageName, Selector};
use crate::process::NodeId;
use crate::run::notes::buttons::{Press, ScenarioButton, applied};
use crate::run::{ActionView, Run};
use crate::view::Status;
use crate::world::LineClass;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

#[doc(hidden)]
impl Run {
    /// The scenario after the button whose action is `!edit N`, to pass to [`edit`](Run::edit).
    /// Returns `None` if [`actions`](Run::actions) has no such button.
    ///
    /// Like [`without_bug`](Run::without_bug), it comments out the expectations that no longer
    /// hold, and captions that were written for the old run are no longer shown.
    pub fn button_text(&self, number: usize) -> Option<String> {
        let Press::Edit(changes) = &self.picture_notes().buttons.get(number)?.press else {
            return None;
        };
        let text = applied(changes, &self.text_with_run_notes());
        Some(self.without_unmet_expectations(text, "only before the change"))
    }

    /// The scenario's buttons that would have an effect at the cursor.
    pub(in crate::run) fn scenario_buttons(&self) -> Vec<ActionView> {
        let offered = |(number, button): (usize, &ScenarioButton)| {
            let action = match &button.press {
                Press::Act(action) if self.applies(action) => action.to_string(),
                Press::Edit(_) => format!("!edit {number}"),
                _ => return None,
            };
            let (key, resolved) = (String::new(), String::new());
            Some(ActionView { label: button.label.clone(), action, key, resolved })
        };
        self.picture_notes().buttons.iter().enumerate().filter_map(offered).collect()
    }

    /// Whether an action would do something now. This is asked for every frame, so it looks at the
    /// world instead of trying the action on a copy.
    fn applies(&self, action: &Action) -> bool {
        let status = |id: NodeId| self.world.kernel.node(id).effective_status();
        let any = |selector: &Selector, wanted: fn(Status) -> bool| {
            self.world.selected(selector, (LineClass::At, 0)).into_iter().map(status).any(wanted)
        };
        let is_up: fn(Status) -> bool = |status| status != Status::Down;
        self.world.model_allows(action).is_ok()
            && match action {
                Action::Restart(nodes) => any(nodes, |status| status == Status::Down),
                Action::Resume(nodes) => any(nodes, |status| status == Status::Paused),
                Action::Pause(nodes, _) | Action::Suspend(nodes, _) => {
                    any(nodes, |status| !matches!(status, Status::Down | Status::Paused))
                }
                Action::Crash(nodes) | Action::Kill(nodes) => any(nodes, is_up),
                Action::Tell(nodes, call) => {
                    let mut nodes = self.world.selected(nodes, (LineClass::At, 0)).into_iter();
                    nodes.any(|id| is_up(status(id)) && !self.would_ignore(id, call))
                }
                Action::Set { node: Some(node), .. } => any(&Selector::of([*node]), is_up),
                Action::Set { .. } | Action::ChangeDesign(_) => any(&Selector::All, is_up),
                Action::Timeout(nodes) => {
                    let mut nodes = self.world.selected(nodes, (LineClass::At, 0)).into_iter();
                    nodes.any(|id| is_up(status(id)) && self.has_election_timer(id))
                }
                Action::Request(client, _) => {
                    self.world.kernel.find(&(*client).into()).map(status).is_some_and(is_up)
                }
                Action::Heal(_) => self.is_cut() || !self.world.kernel.links.clogs.is_empty(),
                Action::Partition(_) | Action::Isolate(_) => !self.is_cut(),
                Action::Cut { a, b, both } => {
                    let kernel = &self.world.kernel;
                    let is_open = |a: NodeId, b: NodeId| !kernel.links.cuts.contains(&(a.0, b.0));
                    let mut links = kernel.links_between(a, b).into_iter();
                    links.any(|(a, b)| is_open(a, b) || *both && is_open(b, a))
                }
                Action::Fate(_, message) => self.is_in_flight(message) || self.is_unsent(message),
                Action::HoldCopy(message) | Action::Deliver(message) => self.is_in_flight(message),
                Action::Adversary(adversary) => self.world.kernel.adversary != *adversary,
                _ => true,
            }
    }

    /// Whether a node would ignore a command now.
    fn would_ignore(&self, id: NodeId, call: &CommandCall) -> bool {
        let mut declared = (0..).zip(self.declaration().orders);
        let Some((command, _)) = declared.find(|(_, it)| it.name == call.name) else {
            return false;
        };
        let value = |argument: &CommandValue| match *argument {
            CommandValue::Number(number) => Some(number),
            CommandValue::Node(name) => {
                self.world.kernel.find(&name.into()).map(|id| u64::from(id.0))
            }
        };
        let arguments: Option<Vec<u64>> = call.arguments.iter().map(value).collect();
        arguments.is_none_or(|it| self.world.members.ignores_command(id, command, &it).is_some())
    }

    fn is_in_flight(&self, message: &MessageName) -> bool {
        let key = self.world.key_of_message(message);
        let mut flights = self.world.kernel.flights();
        flights.any(|it| Some((it.from.0, it.to.0, it.face.kind, it.face.count)) == key)
    }

    fn is_unsent(&self, message: &MessageName) -> bool {
        let key = self.world.key_of_message(message);
        key.is_some_and(|(from, to, kind, count)| self.world.kernel.sent(from, to, kind) < count)
    }

    fn has_election_timer(&self, id: NodeId) -> bool {
        let timers = &self.world.kernel.node(id).timers;
        let slot = self.world.members.election_timer_slot(id);
        slot.and_then(|slot| timers.get(usize::from(slot))).is_some_and(|timer| timer.armed)
    }
}
