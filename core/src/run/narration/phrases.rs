//! A sentence for any one event or fault, whatever has been said before it.

use super::actions::{self, Effect};
use super::circumstances;
use super::names::Roles;
use super::sentences::{self, Sentences};
use super::table::{Condition, Entry, Table};
use crate::diagram::message_type;
use crate::language::{Action, shorten};
use crate::process::NodeId;
use crate::run::{Run, sentence};
use crate::world::{EventId, TraceEvent, TraceEventKind, World};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::cell::Cell;

/// The most characters of a message's label, and of a line that a program logs.
const LABEL_MAX: usize = 40;
const LOG_MAX: usize = 80;

pub(in crate::run) struct Phrases<'a> {
    run: &'a Run,
    table: Table,
    names: Vec<String>,
    roles: Roles,
    /// The world in which the last label was found.
    replayed: Cell<Option<World>>,
}

impl<'a> Phrases<'a> {
    pub fn new(run: &'a Run) -> Phrases<'a> {
        let table = run.narration_table();
        let (roles, names) = (Roles::new(run, &table), run.display_names());
        Phrases { run, roles, table, names, replayed: Cell::default() }
    }

    /// The sentences with the names that the picture gives to nodes.
    pub fn with_roles(&self, sentences: Sentences) -> Sentences {
        self.roles.apply(sentences)
    }

    /// What the sentences call a node in the end, such as "Consumer n1".
    pub fn role(&self, node: u16) -> String {
        self.with_roles((self.name(node).into(), String::new())).0
    }

    pub fn name(&self, node: u16) -> &str {
        self.names.get(usize::from(node)).map_or_default(String::as_str)
    }

    /// Whether the protocol has captions for its own events.
    pub fn has_narration(&self) -> bool {
        !self.table.entries.is_empty()
    }

    fn entry(&self, event: &TraceEvent) -> Option<&Entry> {
        let holds = |condition: &Condition| circumstances::holds(condition, event, &[], self.run);
        let mut entries = self.table.entries.iter().filter(|_| event.what == TraceEventKind::Mark);
        let applies =
            |it: &&Entry| it.event == usize::from(event.sub) && it.conditions.iter().all(holds);
        entries.find(applies).filter(|it| !it.text.is_empty())
    }

    /// Whether this is one of the protocol's own events, and worth a caption.
    pub fn is_narrated(&self, event: &TraceEvent) -> bool {
        self.entry(event).is_some() || event.what == TraceEventKind::Mark && !self.has_narration()
    }

    /// Whether the caption for this event is about one of the scenario's bugs.
    pub fn is_about_bug(&self, event: &TraceEvent) -> bool {
        let is_bug = |it: &Condition| matches!(it, Condition::Bug(_));
        self.entry(event).is_some_and(|entry| entry.conditions.iter().any(is_bug))
    }

    /// A message as the subject of a sentence: "n1's “vote” to n2".
    pub fn message(&self, send: EventId, event: &TraceEvent) -> String {
        let [from, to] = [event.node, event.peer].map(|it| self.name(it.0));
        format!("{from}'s “{}” to {to}", self.label(send))
    }

    /// What a line's action did to these nodes. `shown` is the event that shows it, if any.
    pub fn fault(
        &self,
        action: &Action,
        nodes: &[NodeId],
        shown: Option<(EventId, TraceEvent)>,
    ) -> String {
        if let Action::Fate(_, name) | Action::HoldCopy(name) = action {
            let message = match shown {
                Some((id, it)) if it.what == TraceEventKind::Send => self.message(id, &it),
                Some((_, it)) if it.what == TraceEventKind::Lost => self.message(it.cause, &it),
                Some((_, it)) if it.what == TraceEventKind::Receive => {
                    let sent = self.run.trace.get(it.cause).unwrap_or(it);
                    return format!("A late copy of {} arrives.", self.message(it.cause, &sent));
                }
                _ => actions::named(name),
            };
            return match action {
                Action::Fate(fate, _) => format!("{message} {}.", actions::fate_words(*fate)),
                _ => format!("A copy of {message} is held back."),
            };
        }
        if let Some((id, it)) = shown.filter(|it| it.1.what == TraceEventKind::Told) {
            return self.event(id, &it).unwrap_or_default().0;
        }
        let nodes: Vec<&str> = nodes.iter().map(|node| self.name(node.0)).collect();
        let effect = Effect { nodes: &nodes, up: &[], spares_servers: true, are_disks_sound: true };
        let described = actions::describe(self.run, action, &effect);
        described.map_or_else(|| format!("The scenario applies “{action}”."), |(text, _)| text)
    }

    /// What the line has done that gives a node a new setting.
    fn setting(&self, event: &TraceEvent) -> String {
        let line = self.run.trace.get(event.cause).filter(|it| it.what == TraceEventKind::Line);
        match line.and_then(|it| actions::of_line(self.run, &it)) {
            Some(action) => self.fault(action, &[event.node], None),
            None => format!("{} gets a new setting.", self.name(event.node.0)),
        }
    }

    /// The label that the picture gives to the message that an event sends.
    pub fn label(&self, send: EventId) -> String {
        let run = self.run;
        if let Some(text) = run.text_of(send) {
            return shorten(&message_type(text), LABEL_MAX);
        }
        let world = run.world_with(send, self.replayed.take());
        let own = world.as_ref().and_then(|world| {
            let flight = world.kernel.flights().find(|flight| flight.face.send == send)?;
            Some(world.members.label(flight.payload)?.text).filter(|text| !text.is_empty())
        });
        self.replayed.set(world);
        let kind = || run.declaration().messages.get(usize::from(run.trace.get(send)?.sub));
        shorten(own.as_deref().or_else(|| Some(kind()?.label)).unwrap_or_default(), LABEL_MAX)
    }

    /// What happened at an event. Only where a bug acts is there a second sentence, because what
    /// the protocol normally guarantees may not be true of this run.
    pub fn event(&self, id: EventId, event: &TraceEvent) -> Option<Sentences> {
        use TraceEventKind as Kind;
        let (run, node) = (self.run, self.name(event.node.0));
        let fill = |text: &str| circumstances::fill(text, event, &self.names, run);
        let text = match event.what {
            _ if let Some(sentence) = run.described_steps.get(&id) => sentence.clone(),
            Kind::Mark => match (self.entry(event), run.text_of(id)) {
                (Some(entry), _) if self.is_about_bug(event) => {
                    return Some((fill(entry.text), fill(entry.under)));
                }
                (Some(entry), _) => fill(entry.text),
                (None, Some(text)) => format!("{node} logs “{}”.", shorten(text, LOG_MAX)),
                (None, None) => match run.declaration().events.get(usize::from(event.sub))? {
                    kind if kind.about.is_empty() => format!("{node} reports “{}”.", kind.name),
                    kind => kind.about.into(),
                },
            },
            Kind::Request => {
                let operation = run.world().members.history().get(event.a as usize)?;
                format!("{node} sends “{}”.", shorten(&operation.request, LABEL_MAX))
            }
            Kind::Answer | Kind::GiveUp => {
                let operation = run.world().members.history().get(event.a as usize)?;
                sentences::operation(event, node, operation).0
            }
            Kind::Receive => {
                let (label, peer) = (self.label(event.cause), self.name(event.peer.0));
                format!("{node} receives “{label}” from {peer}.")
            }
            Kind::Send => {
                format!("{node} sends “{}” to {}.", self.label(id), self.name(event.peer.0))
            }
            Kind::Lost => format!("{} is lost.", self.message(event.cause, event)),
            Kind::Timer => format!("A timer fires at {node}."),
            Kind::Durable => match run.receipt_before_sync(event) {
                Some((_, receipt)) => {
                    let (label, peer) = (self.label(receipt.cause), self.name(receipt.peer.0));
                    format!("{node} has synced what it wrote on “{label}” from {peer}.")
                }
                None => format!("{node} finishes writing to its disk."),
            },
            Kind::Told => {
                let Some(command) = run.declaration().commands().nth(event.sub.into()) else {
                    return Some((self.setting(event), String::new()));
                };
                match command.name {
                    "operation" => format!("The application at {node} performs an operation."),
                    name => format!("{node} receives the command “{name}”."),
                }
            }
            Kind::Boot if event.time_us == 0 => return None,
            Kind::Line | Kind::Skipped | Kind::Face | Kind::Violated => return None,
            _ => sentence(event, &self.names, run.declaration()),
        };
        Some((text, String::new()))
    }
}
