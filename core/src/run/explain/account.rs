//! Explains why an event happened: the input that its process was handling, the rules that fired,
//! and the chain of direct causes.

use crate::declare::{EventKind, WORLD_EVENTS};
use crate::run::observe::event_fields::{raised_of, value_of};
use crate::run::{Run, words_of};
use crate::world::{EventId, NONE, Raised, TraceEvent, TraceEventKind};
use alloc::string::String;
use alloc::vec::Vec;

/// The most direct causes that an account lists.
const CAUSES_MAX: usize = 8;

/// An input to a process, with enough detail to find the code that handled it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Handled {
    /// The input's event.
    pub event: EventId,
    /// The event, described in one line.
    pub words: String,
    /// The kind of input: `message`, `timer`, `request`, `disk`, `boot`, or `order` for an
    /// operator's command.
    #[cfg_attr(
        feature = "typescript",
        tsify(type = r#""message" | "timer" | "request" | "disk" | "order" | "boot""#)
    )]
    pub what: &'static str,
    /// The kind of message. Empty for other inputs.
    pub kind: &'static str,
    /// For a timer, its index among the protocol's timers.
    pub timer: Option<u64>,
    /// Whether the process is a client.
    pub client: bool,
}

/// A rule that fired.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Fired {
    /// The event that records it.
    pub event: EventId,
    /// The event's declared name.
    pub name: &'static str,
    /// The rule, in one sentence.
    pub about: &'static str,
    /// Where the paper states the rule. May be empty.
    pub source: &'static str,
    /// The event's fields, as (name, value).
    pub operands: Vec<(&'static str, String)>,
}

/// An event in the chain of causes of an [`Account`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Before {
    /// The event's ID.
    pub event: EventId,
    /// The event, described in one line.
    pub words: String,
    /// Its time, in virtual µs.
    pub time: u64,
}

/// Why an event happened.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Account {
    /// The event, described in one line.
    pub words: String,
    /// Its time, in virtual µs.
    pub time: u64,
    /// The name of its node. Empty for an event of the network.
    pub node: String,
    /// The input that the process was handling. If the event waited for the disk, this lists the
    /// sync and then the input that wrote the last of the synced records.
    pub handled: Vec<Handled>,
    /// The rules that fired while handling those inputs. For an event of the simulator, such as a
    /// crash, it also says what that event means.
    pub rules: Vec<Fired>,
    /// The nearest direct causes, latest first. Each entry is caused by the next, and a timer by
    /// the input on which it was set.
    pub causes: Vec<Before>,
}

#[doc(hidden)]
impl Run {
    /// Explains why an event happened. Returns `None` if the trace has no such event.
    pub fn account(&self, event: EventId) -> Option<Account> {
        let traced = self.event(event)?;
        let mut steps: Vec<EventId> = self.step_of(event).into_iter().collect();
        if let Some(&synced) = steps.first()
            && self.traced(synced).what == TraceEventKind::Durable
        {
            steps.extend(self.cause_of(synced).filter(|&writer| self.is_step(writer)));
        }
        let mut marks: Vec<EventId> = steps.iter().flat_map(|&step| self.marks_of(step)).collect();
        if !marks.contains(&event) {
            marks.insert(0, event);
        }
        let causes = core::iter::successors(self.cause_of(event), |&cause| self.cause_of(cause));
        Some(Account {
            words: words_of(self, event),
            time: traced.time_us,
            node: self.names.get(traced.node.index()).cloned().unwrap_or_default(),
            handled: steps.iter().map(|&step| self.handled(step)).collect(),
            rules: marks.iter().filter_map(|&mark| self.fired(mark)).collect(),
            causes: causes.take(CAUSES_MAX).map(|cause| self.cause_view(cause)).collect(),
        })
    }

    /// The event of the last input that the named node handled, up to the cursor. Returns `None` if
    /// there is none.
    pub fn last_step(&self, name: &str) -> Option<EventId> {
        let node = self.names.iter().position(|known| known == name)?;
        let is_its_step = |event: &TraceEvent| event.node.index() == node && is_input(event);
        Some(self.id_at(self.events().iter().rposition(is_its_step)? as u32))
    }

    fn traced(&self, event: EventId) -> TraceEvent {
        self.event(event).expect("the causes of an event are in the trace")
    }

    fn cause_of(&self, event: EventId) -> Option<EventId> {
        let traced = self.traced(event);
        let cause = match traced.what {
            TraceEventKind::Timer if traced.cause == NONE => {
                let world = self.world_before(event)?;
                world.kernel.node(traced.node).timers.get(usize::from(traced.sub))?.set_by
            }
            _ => traced.cause,
        };
        (cause != NONE && cause < event).then_some(cause)
    }

    fn is_step(&self, event: EventId) -> bool {
        is_input(&self.traced(event))
    }

    /// The input that the process was handling when it produced this event.
    fn step_of(&self, event: EventId) -> Option<EventId> {
        if self.is_step(event) {
            return Some(event);
        }
        let is_same_node = |cause: &EventId| {
            let (input, effect) = (self.traced(*cause), self.traced(event));
            input.node == effect.node && self.is_step(*cause)
        };
        self.cause_of(event).filter(is_same_node)
    }

    /// The events that a process emitted while handling this input.
    fn marks_of(&self, step: EventId) -> Vec<EventId> {
        let input = &self.traced(step);
        let after = (step..).map_while(|id| Some((self.event(id)?, id)));
        // A slow node's effects leave later, and no longer name their cause.
        after
            .take_while(|(event, _)| event.time_us == input.time_us)
            .filter(|(event, _)| event.what == TraceEventKind::Mark && event.cause == step)
            .map(|(_, id)| id)
            .collect()
    }

    fn handled(&self, step: EventId) -> Handled {
        let event = &self.traced(step);
        let what = match event.what {
            TraceEventKind::Receive => "message",
            TraceEventKind::Timer => "timer",
            TraceEventKind::Durable | TraceEventKind::Failed => "disk",
            TraceEventKind::Told => "order",
            TraceEventKind::Request => "request",
            _ => "boot",
        };
        let kind = match event.what {
            TraceEventKind::Receive => self.declaration().messages.get(usize::from(event.sub)),
            _ => None,
        };
        Handled {
            event: step,
            words: words_of(self, step),
            what,
            kind: kind.map_or_default(|kind| kind.name),
            timer: if event.what == TraceEventKind::Timer {
                self.timer_of(step, event)
            } else {
                None
            },
            client: self.world.kernel.is_client(event.node),
        }
    }

    /// Which timer fired. The process knows that only until the step, so this replays the run.
    fn timer_of(&self, step: EventId, event: &TraceEvent) -> Option<u64> {
        self.world_before(step)?.members.timer_variant(event.node, event.sub)
    }

    fn fired(&self, id: EventId) -> Option<Fired> {
        let event = &self.traced(id);
        let kind: &EventKind = match raised_of(event)? {
            Raised::Mark(index) => self.declaration().events.get(usize::from(index))?,
            Raised::World(index) => WORLD_EVENTS.get(usize::from(index))?,
        };
        let value = |field| value_of(field, event, &self.names, &self.world);
        let operands = kind.fields.iter().map(|&field| (field.name(), value(field)));
        let operands = operands.filter(|(_, value)| !value.is_empty()).collect();
        let EventKind { name, about, source, .. } = *kind;
        Some(Fired { event: id, name, about, source, operands })
    }

    fn cause_view(&self, event: EventId) -> Before {
        let time = self.traced(event).time_us;
        Before { event, words: words_of(self, event), time }
    }
}

/// Whether an event is an input to a process, and so begins a step.
fn is_input(event: &TraceEvent) -> bool {
    use TraceEventKind::{Boot, Durable, Failed, Receive, Request, Timer, Told};
    matches!(event.what, Receive | Timer | Durable | Failed | Told | Request | Boot)
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::format;

    const SCENARIO: &str = "protocol raft\nnodes 3\nseed 4\nclient c1 every 50ms put x\n\
                        at 200ms crash leader\nat 400ms restart all\nend 900ms\n";

    fn played() -> Run {
        let mut run = Run::new(SCENARIO).unwrap();
        run.finish();
        run
    }

    fn marks(run: &Run, name: &str) -> Vec<EventId> {
        let has_name = |event: &TraceEvent| {
            event.what == TraceEventKind::Mark
                && run.declaration().events[usize::from(event.sub)].name == name
        };
        (0..).zip(run.all_events()).filter(|(_, event)| has_name(event)).map(|(id, _)| id).collect()
    }

    #[test]
    fn a_vote_names_its_rule_its_operands_and_what_led_to_it() {
        let run = played();
        let vote = marks(&run, "vote")[0];
        let account = run.account(vote).unwrap();
        let rule = account.rules.iter().find(|rule| rule.event == vote).unwrap();
        assert!(rule.source.contains("§5.2"), "{rule:?}");
        let names: Vec<&str> = rule.operands.iter().map(|(name, _)| *name).collect();
        assert_eq!(names, ["node", "to", "term"]);
        assert_eq!((account.handled[0].what, account.handled[0].kind), ("message", "vote-request"));
        let has_cause = |what: TraceEventKind| {
            account.causes.iter().any(|before| run.all_events()[before.event as usize].what == what)
        };
        assert!(
            has_cause(TraceEventKind::Receive)
                && has_cause(TraceEventKind::Send)
                && has_cause(TraceEventKind::Timer),
            "{account:?}"
        );
    }

    /// A rule's sentence must be true for every reason that makes the rule fire.
    #[test]
    fn a_rule_names_each_of_its_reasons() {
        const RAFT: &str = "protocol raft\nnodes 3\nseed 7\nlatency 10ms\n";
        for (lines, name, reason) in [
            ("at 900ms tell leader remove n2\n", "step-down", "is no longer a voter"),
            ("at 900ms tell leader transfer n3\n", "election", "the leader told it to"),
            (
                "client c1\nat 900ms c1 put x 1\nat 1s tell leader transfer n3\n\
                 at 1001ms tell n2 remove n1\n",
                "busy",
                "a transfer is under way",
            ),
            ("set check-quorum on\nat 900ms cut n2->n3\n", "ignore", "because it leads or"),
            (
                "at 300ms partition n2 | n1 n3\nat 350ms tell n2 remove n1\n",
                "give-up-change",
                "no entry from the leader's term has been committed",
            ),
        ] {
            let mut run = Run::new(&format!("{RAFT}{lines}end 4s\n")).unwrap();
            run.finish();
            let last = *marks(&run, name).last().unwrap_or_else(|| panic!("no {name}"));
            let account = run.account(last).unwrap();
            let rule = account.rules.iter().find(|rule| rule.event == last).unwrap();
            assert!(rule.about.contains(reason), "{rule:?}");
        }
    }

    /// Raft's first timer is the election timeout, and it starts every election here.
    #[test]
    fn a_timer_is_identified_by_its_index() {
        let run = played();
        for election in marks(&run, "election") {
            let account = run.account(election).unwrap();
            let handled = &account.handled[0];
            assert_eq!((handled.what, handled.timer, handled.client), ("timer", Some(0), false));
        }
    }

    #[test]
    fn a_timer_is_caused_by_the_step_that_set_it() {
        let run = played();
        let last = *marks(&run, "election").last().unwrap();
        let causes = run.account(last).unwrap().causes;
        let [timer, setter] = [0, 1].map(|it| run.event(causes[it].event).unwrap());
        assert_eq!((timer.what, setter.node), (TraceEventKind::Timer, timer.node));
        assert!(is_input(&setter) && timer.time_us - setter.time_us >= 150_000, "{causes:?}");
    }

    /// A granted vote is sent once it is on disk. The account lists both the sync and the request,
    /// with the rule that the request fired.
    #[test]
    fn a_message_that_waited_for_the_disk_names_the_input_that_wrote() {
        let run = played();
        let granted = run.all_events().iter().position(|event| {
            event.what == TraceEventKind::Send
                && run.declaration().messages[usize::from(event.sub)].name == "vote-granted"
        });
        let account = run.account(granted.unwrap() as EventId).unwrap();
        let inputs: Vec<&str> = account.handled.iter().map(|handled| handled.what).collect();
        assert_eq!(inputs, ["disk", "message"]);
        assert!(account.rules.iter().any(|rule| rule.name == "vote"), "{account:?}");
    }

    /// A state change agrees with `inspect`, and computing it does not move the cursor.
    #[test]
    fn a_state_is_known_on_both_sides_of_a_step() {
        let mut run = played();
        let (time_us, digest) = (run.time_us(), run.digest());
        let vote = marks(&run, "vote")[0];
        let change = run.state_change(vote).unwrap();
        let changed: Vec<&str> = change
            .fields
            .iter()
            .filter(|field| field.before != field.after)
            .map(|field| field.name.as_str())
            .collect();
        assert_eq!(changed, ["term", "vote", "disk"], "{change:?}");
        assert_eq!((run.time_us(), run.digest()), (time_us, digest));
        run.seek(run.all_events()[vote as usize].time_us);
        let after = run.inspect(&change.node).unwrap();
        let reported = change.fields.into_iter().map(|field| (field.name, field.after.unwrap()));
        assert_eq!(reported.collect::<Vec<_>>(), after);
    }

    #[test]
    fn the_last_step_belongs_to_the_node_and_is_not_after_the_cursor() {
        let mut run = played();
        run.seek(300_000);
        for name in ["n1", "n2", "n3", "c1"] {
            let last = run.last_step(name).unwrap();
            let event = &run.all_events()[last as usize];
            assert_eq!(run.names()[event.node.index()], name);
            assert!(event.time_us <= 300_000);
        }
        assert_eq!(run.last_step("n9"), None);
    }

    #[test]
    fn every_event_has_an_account() {
        let run = played();
        for id in (0..run.all_events().len() as EventId).step_by(7) {
            assert!(run.account(id).is_some());
            let node = run.all_events()[id as usize].node;
            let is_of_node = run.names().get(node.index()).is_some();
            assert_eq!(run.state_change(id).is_some(), is_of_node, "{id}");
        }
        assert_eq!(run.account(EventId::MAX), None);
    }
}
