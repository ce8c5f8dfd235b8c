//! What the narration says about a scenario's actions, such as faults and changed parameters.

use super::sentences::Sentences;
use crate::diagram::duration_text;
use crate::language::design_lines::Assignment;
use crate::language::{
    Action, Adversary, DiskFault, Fate, MessageName, NodeName, Shift, Span, TRAITOR, listed,
};
use crate::run::Run;
use crate::world::{LineClass, TraceEvent};
use alloc::format;
use alloc::string::{String, ToString};

/// A longer list of nodes is given as a number.
const LISTED_MAX: usize = 4;

/// Some nodes as the subject of a sentence.
struct Subject<'a>(&'a [&'a str]);

impl Subject<'_> {
    fn name(&self) -> String {
        if self.0.len() > LISTED_MAX { format!("{} nodes", self.0.len()) } else { listed(self.0) }
    }

    /// A sentence with the singular or the plural form of a predicate.
    fn does(&self, singular: &str, plural: &str) -> String {
        format!("{} {}.", self.name(), if self.0.len() == 1 { singular } else { plural })
    }
}

/// What an action did.
pub(super) struct Effect<'a> {
    /// The nodes that it affected.
    pub nodes: &'a [&'a str],
    /// The servers that are up after it.
    pub up: &'a [&'a str],
    /// Whether it affected only clients and services.
    pub spares_servers: bool,
    /// Whether no disk has had a fault so far.
    pub are_disks_sound: bool,
}

/// Requests and dropped messages have no caption here, because their effects are narrated instead.
pub(super) fn describe(run: &Run, action: &Action, effect: &Effect) -> Option<Sentences> {
    let &Effect { nodes, up, spares_servers, are_disks_sound } = effect;
    let (who, is_design) = (Subject(nodes), run.declaration().runs_designs());
    let stopped = |stored: &str| {
        let lost = match are_disks_sound {
            true => format!("Memory is lost, but whatever was {stored} to disk survives."),
            false => "Everything in memory is lost.".to_string(),
        };
        match up {
            _ if is_design => lost,
            [] => lost,
            _ => format!("{lost} {}", Subject(up).does("is still up", "are still up")),
        }
    };
    let link = |a: &NodeName, b: &NodeName, both: bool| match both {
        true => format!("The link between {a} and {b}"),
        false => format!("The link from {a} to {b}"),
    };
    let (text, under): (String, &str) = match action {
        Action::Crash(_) => (who.does("crashes", "crash"), &stopped("synced")),
        Action::Kill(_) => (who.does("is killed", "are killed"), &stopped("written")),
        Action::Wipe(_) => (
            who.does("loses everything on its disk", "lose everything on their disks"),
            "A wiped node is down until it restarts, and then it remembers nothing.",
        ),
        Action::Restart(_) => (
            who.does("restarts", "restart"),
            "A restarted node knows only what it finds on its disk.",
        ),
        Action::Pause(..) => (
            who.does("pauses", "pause"),
            "A paused node keeps its memory and its clock runs on, but it answers nothing.",
        ),
        Action::Suspend(..) => (
            who.does("is suspended", "are suspended"),
            "A suspended machine's clocks stop too, so it cannot tell how long it was away.",
        ),
        Action::Resume(_) => return Some(resumed(nodes)),
        Action::Slow(_, 0, _) => (who.does("is back at full speed", "are back at full speed"), ""),
        Action::Slow(_, by_us, _) => (
            who.does("slows down", "slow down"),
            &format!("Each event now takes {} longer to handle.", duration_text(*by_us)),
        ),
        Action::Disk(_, fault, _) => {
            let (what, under) = disk(*fault);
            (format!("On {}, {what}.", who.name()), under)
        }
        Action::Isolate(nodes) => (
            format!("The network cuts off {nodes}."),
            "Messages to and from everything else are lost, and no caller is told.",
        ),
        Action::ChangeDesign(it @ Assignment { target, setting, .. }) => (
            format!("The scenario sets {} to {} for {target}.", setting.word(), it.value_text()),
            &format!("{}: {}", setting.word(), setting.about()),
        ),
        Action::Partition(_) => (
            format!("The network splits: {}.", action.to_string().split_once(' ')?.1),
            "Messages between the groups are lost. No node is told: each just stops hearing from \
             the other side.",
        ),
        Action::Cut { a, b, both } => (
            format!("{} is cut.", link(a, b, *both)),
            "Its messages are lost, and neither end is told.",
        ),
        Action::CutMessages(link, kind) => {
            let text = format!("{}'s “{kind}” messages no longer reach {}.", link.from, link.to);
            (text, "This fault leaves other kinds of message alone.")
        }
        Action::Clog { a, b, both, .. } => (
            format!("{} is clogged.", link(a, b, *both)),
            "Its messages are held back, and arrive late when the clog ends.",
        ),
        Action::Heal(link) => (
            match link {
                Some((a, b)) => format!("The link between {a} and {b} is repaired."),
                None => "The network heals.".into(),
            },
            "Messages that were lost meanwhile are not sent again unless a node retries.",
        ),
        Action::HealCore => (
            "A quorum of servers is repaired for good.".into(),
            "From now on, these servers are up and can reach each other.",
        ),
        Action::Drift(_, 0) => (format!("The clocks of {} stop drifting.", who.name()), ""),
        Action::Drift(_, ppm) => (
            format!("The clocks of {} run {}.", who.name(), if *ppm > 0 { "fast" } else { "slow" }),
            "Timeouts and leases measured on them are off by the same proportion.",
        ),
        Action::Step(_, by_us) => (
            format!("The wall clock of {} jumps by {}.", who.name(), Shift(*by_us)),
            "Timers are unaffected, because they use the monotonic clock.",
        ),
        Action::Slew(_, by_us, _) => (
            format!("The wall clock of {} starts to shift by {}.", who.name(), Shift(*by_us)),
            "The adjustment is gradual, so the clock never jumps.",
        ),
        Action::Timeout(_) => (who.does("times out", "time out"), ""),
        Action::Network(on, setting) => {
            let place =
                on.as_ref().map_or("The network".into(), |it| link(&it.from, &it.to, false));
            let text = format!("{place} is set to “{}”.", Action::Network(None, *setting));
            (text, "This applies to the messages that are sent from now on.")
        }
        Action::Set { node, name, value } => {
            let parameter = run.declaration().parameters.iter().find(|it| it.name == name)?;
            let place = node.map_or_default(|node| format!(" on {node}"));
            (
                format!("The scenario sets {name} to {value}{place}."),
                &format!("{name}: {}", parameter.about),
            )
        }
        Action::Tell(_, call) => {
            let command = run.declaration().commands().find(|it| it.name == call.name)?;
            let line = action.to_string();
            let text = match line.find(&format!(" {}", call.name)) {
                Some(start) if !call.name.starts_with(TRAITOR) => {
                    let command = format!("the command “{}”", &line[start + 1..]);
                    who.does(&format!("receives {command}"), &format!("receive {command}"))
                }
                _ => who.does("becomes a traitor", "become traitors"),
            };
            (text, &without_citation(command.about))
        }
        Action::Adversary(Adversary::Off) => ("The adversary stops delaying messages.".into(), ""),
        Action::Adversary(_) => (
            "An adversary takes over the network.".into(),
            "It loses no message, but delays those that would lead to a decision.",
        ),
        Action::HoldCopy(message) => (
            format!("A copy of {} is held back.", named(message)),
            "The original arrives as usual, and the copy can arrive at any later time.",
        ),
        Action::Deliver(message) => (format!("{} is released.", named(message)), ""),
        Action::Fate(fate, message) => return fated(*fate, message),
        _ => return None,
    };
    // A command to a node that is paused has no effect yet.
    if nodes.is_empty() && text.starts_with(' ') {
        return None;
    }
    let beyond = run.why_untolerated(action, None);
    // The reason is about servers, and would be misleading for a client or a service.
    if beyond.is_empty() || spares_servers {
        return Some((text, under.to_string()));
    }
    Some((text, format!("The protocol does not tolerate such a fault. {beyond}")))
}

fn without_citation(about: &str) -> String {
    match about.rsplit_once(" (") {
        Some((sentence, rest)) if rest.contains('§') && rest.ends_with(").") => {
            format!("{sentence}.")
        }
        _ => about.to_string(),
    }
}

fn disk(fault: DiskFault) -> (&'static str, &'static str) {
    match fault {
        DiskFault::Lies => {
            ("the disk starts to lie", "It reports writes as synced that a crash can still lose.")
        }
        DiskFault::Fails => ("the disk starts to fail", "Syncs now return errors."),
        DiskFault::Full => ("the disk is full", "Nothing more can be stored on it."),
        DiskFault::Tears => {
            ("the disk starts to tear writes", "A crash can now leave a record half written.")
        }
        DiskFault::Slow(_) => ("the disk slows down", "Whatever waits for a sync is delayed."),
        DiskFault::Corrupts(_) => (
            "a stored record is corrupted",
            "The node finds out only when it reads its disk again.",
        ),
        DiskFault::Sound => ("the disk works again", ""),
    }
}

pub(super) fn resumed(nodes: &[&str]) -> Sentences {
    let under = "A node that resumes carries on where it stopped, whatever has happened meanwhile.";
    (Subject(nodes).does("resumes", "resume"), under.into())
}

pub(super) fn named(message: &MessageName) -> String {
    format!("{}'s “{}” message to {}", message.link.from, message.kind, message.link.to)
}

/// A message that a line holds, delays or duplicates. One that it drops is narrated as lost.
pub(super) fn fated(fate: Fate, message: &MessageName) -> Option<Sentences> {
    let under = match fate {
        Fate::Drop => return None,
        Fate::Hold => "To the nodes, this looks just like a lost message.",
        Fate::Delay(_) => "No node can tell a late message from a lost one.",
        Fate::Duplicate => "The network now carries two copies of it.",
    };
    Some((format!("{} {}.", named(message), fate_words(fate)), under.into()))
}

pub(super) fn fate_words(fate: Fate) -> String {
    match fate {
        Fate::Drop => "is lost".into(),
        Fate::Hold => "is held back".into(),
        Fate::Delay(by_us) => format!("is delayed by {}", Span(by_us)),
        Fate::Duplicate => "is duplicated".into(),
    }
}

/// The action of an `at` or `when` line, given the event at which it acts.
pub(super) fn of_line<'a>(run: &'a Run, event: &TraceEvent) -> Option<&'a Action> {
    let (plan, rank) = (run.world().plan(), event.a as usize);
    match event.sub {
        class if class == LineClass::At as u8 => Some(&plan.at.get(rank)?.action),
        class if class == LineClass::When as u8 => Some(&plan.when.get(rank)?.action),
        _ => None,
    }
}
