//! Why an event happened: what its process was handling, the rules that fired there with their
//! operands and where the paper states them, and the way back through direct causes. Read off the
//! trace; decides nothing.

use super::story::{raised_of, value_of};
use super::{Run, words_of};
use crate::declare::{EventKind, WORLD_EVENTS};
use crate::world::{EventId, NONE, Raised, TraceEvent, TraceEventKind};
use alloc::string::String;
use alloc::vec::Vec;

/// So many direct causes are told.
const CAUSES: usize = 8;

/// Something that a process was told, and what it was: by that its handler can be found.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Handled {
    /// Its event.
    pub event: EventId,
    /// In one line.
    pub words: String,
    /// `message`, `timer`, `request`, `disk`, `order` or `boot`.
    pub what: &'static str,
    /// Of a message: its kind.
    pub kind: &'static str,
    /// Of a timer: its place among the protocol's timers.
    pub timer: Option<u64>,
    /// It was told to a client.
    pub client: bool,
}

/// A rule that fired.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Fired {
    /// Its event.
    pub event: EventId,
    /// The word of the event.
    pub name: &'static str,
    /// The rule, one sentence.
    pub about: &'static str,
    /// Where the paper states it; may be empty.
    pub source: &'static str,
    /// What it was about: name, value.
    pub operands: Vec<(&'static str, String)>,
}

/// An event that led here.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Before {
    /// Its event.
    pub event: EventId,
    /// In one line.
    pub words: String,
    /// When, virtual µs.
    pub time: u64,
}

/// Why an event happened.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Account {
    /// The event in one line.
    pub words: String,
    /// When, virtual µs.
    pub time: u64,
    /// Where; empty for the network.
    pub node: String,
    /// What the process was handling. Of what waited for the disk: the sync, then what had written
    /// last of all that it stored.
    pub handled: Vec<Handled>,
    /// The rules that fired meanwhile; of the world, what its event means.
    pub rules: Vec<Fired>,
    /// Each the direct cause of the one before, the nearest first.
    pub causes: Vec<Before>,
}

impl Run {
    /// Why an event happened; none if there is no such event.
    pub fn account(&self, event: EventId) -> Option<Account> {
        let happened = self.all_events().get(event as usize)?;
        let mut steps: Vec<EventId> = self.step_of(event).into_iter().collect();
        if let Some(&synced) = steps.first()
            && self.trace[synced as usize].what == TraceEventKind::Durable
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
            time: happened.time_us,
            node: self.names.get(happened.node.index()).cloned().unwrap_or_default(),
            handled: steps.iter().map(|&step| self.handled(step)).collect(),
            rules: marks.iter().filter_map(|&mark| self.fired(mark)).collect(),
            causes: causes.take(CAUSES).map(|cause| self.led_from(cause)).collect(),
        })
    }

    /// What a node was told last, up to the cursor; none if it was told nothing yet.
    pub fn last_step(&self, name: &str) -> Option<EventId> {
        let node = self.names.iter().position(|known| known == name)?;
        let here = |event: &EventId| self.trace[*event as usize].node.index() == node;
        (0..self.events().len() as EventId).rev().filter(here).find(|&event| self.is_step(event))
    }

    fn cause_of(&self, event: EventId) -> Option<EventId> {
        let cause = self.trace[event as usize].cause;
        (cause != NONE && cause < event).then_some(cause)
    }

    /// Whether an event is that a process is told something.
    fn is_step(&self, event: EventId) -> bool {
        matches!(
            self.trace[event as usize].what,
            TraceEventKind::Receive
                | TraceEventKind::Timer
                | TraceEventKind::Durable
                | TraceEventKind::Failed
                | TraceEventKind::Told
                | TraceEventKind::Request
                | TraceEventKind::Boot
        )
    }

    /// What its process was told when it did this.
    fn step_of(&self, event: EventId) -> Option<EventId> {
        if self.is_step(event) {
            return Some(event);
        }
        let here = |cause: &EventId| {
            let (told, done) = (&self.trace[*cause as usize], &self.trace[event as usize]);
            told.node == done.node && self.is_step(*cause)
        };
        self.cause_of(event).filter(here)
    }

    /// What a process marked when it was told this.
    fn marks_of(&self, step: EventId) -> Vec<EventId> {
        let told = &self.trace[step as usize];
        let after = self.trace[step as usize..].iter().zip(step..);
        // On a slow node its effects leave later, and say no more what they come from.
        after
            .take_while(|(event, _)| event.time_us == told.time_us)
            .filter(|(event, _)| event.what == TraceEventKind::Mark && event.cause == step)
            .map(|(_, id)| id)
            .collect()
    }

    fn handled(&self, step: EventId) -> Handled {
        let event = &self.trace[step as usize];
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
            kind: kind.map_or("", |kind| kind.name),
            timer: if event.what == TraceEventKind::Timer {
                self.timer_of(step, event)
            } else {
                None
            },
            client: self.world.kernel.is_client(event.node),
        }
    }

    /// Which timer has run out: the process knows it until then.
    fn timer_of(&self, step: EventId, event: &TraceEvent) -> Option<u64> {
        self.world_before(step)?.members.timer(event.node, event.sub)
    }

    fn fired(&self, id: EventId) -> Option<Fired> {
        let event = &self.trace[id as usize];
        let kind: &EventKind = match raised_of(event)? {
            Raised::Mark(place) => self.declaration().events.get(usize::from(place))?,
            Raised::World(place) => WORLD_EVENTS.get(usize::from(place))?,
        };
        let value = |field| value_of(field, event, &self.names, &self.world);
        let operands = kind.fields.iter().map(|&field| (field.name(), value(field)));
        let operands = operands.filter(|(_, value)| !value.is_empty()).collect();
        let EventKind { name, about, source, .. } = *kind;
        Some(Fired { event: id, name, about, source, operands })
    }

    fn led_from(&self, event: EventId) -> Before {
        let time = self.trace[event as usize].time_us;
        Before { event, words: words_of(self, event), time }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::format;

    const TEXT: &str = "protocol raft\nnodes 3\nseed 4\nclient c1 every 50ms put x\n\
                        at 200ms crash leader\nat 400ms restart all\nend 900ms\n";

    fn played() -> Run {
        let mut run = Run::new(TEXT).unwrap();
        run.finish();
        run
    }

    fn marks(run: &Run, name: &str) -> Vec<EventId> {
        let is = |event: &TraceEvent| {
            event.what == TraceEventKind::Mark
                && run.declaration().events[usize::from(event.sub)].name == name
        };
        (0..).zip(run.all_events()).filter(|(_, event)| is(event)).map(|(id, _)| id).collect()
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
        let led = |what: TraceEventKind| {
            account.causes.iter().any(|before| run.all_events()[before.event as usize].what == what)
        };
        assert!(
            led(TraceEventKind::Receive) && led(TraceEventKind::Send) && led(TraceEventKind::Timer),
            "{account:?}"
        );
    }

    /// What a rule says holds whatever made it fire.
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

    /// The first timer that a server sets is that of elections, and an election begins with it.
    #[test]
    fn a_timer_is_known_by_its_place() {
        let run = played();
        for election in marks(&run, "election") {
            let account = run.account(election).unwrap();
            let handled = &account.handled[0];
            assert_eq!((handled.what, handled.timer, handled.client), ("timer", Some(0), false));
        }
    }

    /// A granted vote leaves when it is on disk: both steps are told, and the rule of the first.
    #[test]
    fn what_waited_for_the_disk_says_what_had_written() {
        let run = played();
        let granted = run.all_events().iter().position(|event| {
            event.what == TraceEventKind::Send
                && run.declaration().messages[usize::from(event.sub)].name == "vote-granted"
        });
        let account = run.account(granted.unwrap() as EventId).unwrap();
        let told: Vec<&str> = account.handled.iter().map(|handled| handled.what).collect();
        assert_eq!(told, ["disk", "message"]);
        assert!(account.rules.iter().any(|rule| rule.name == "vote"), "{account:?}");
    }

    /// What a step made of its node is what `inspect` says on both sides of it, and the run stays
    /// where it is.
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
        let told = change.fields.into_iter().map(|field| (field.name, field.after.unwrap()));
        assert_eq!(told.collect::<Vec<_>>(), after);
    }

    #[test]
    fn the_last_step_of_a_node_is_of_that_node_and_not_of_the_future() {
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
