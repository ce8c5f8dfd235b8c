//! What the traitors of all protocols share: their behaviours, their lies and their picture.
//!
//! A traitor runs the protocol's ordinary code and changes what it sends. It writes its behaviour
//! to disk and sends through [`send`], so a node that has told a lie is still a traitor after a
//! restart. Traitors collude by following the same rules: they deceive the same peers, and they
//! alter a value in the same way.

use crate::kit::figure::Part;
use crate::kit::*;
use crate::machine::{Answer, Command};
use alloc::format;

/// How a traitor behaves. Each protocol says what that means for its messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Behaviour {
    /// It sends nothing.
    Silent,
    /// It tells everyone the same lie.
    Lies,
    /// It tells different peers different things.
    Equivocates,
    /// It sends old messages again.
    Replays,
}

impl Behaviour {
    /// The command that gives a node this behaviour.
    pub const fn command(self, about: &'static str) -> AdminCommand {
        let (name, label) = match self {
            Behaviour::Silent => ("traitor-silent", "Traitor: stay silent"),
            Behaviour::Lies => ("traitor-lies", "Traitor: lie to everyone"),
            Behaviour::Equivocates => {
                ("traitor-equivocates", "Traitor: tell two different stories")
            }
            Behaviour::Replays => ("traitor-replays", "Traitor: replay old messages"),
        };
        command(name, &[], label, about)
    }

    /// Its word in a scenario.
    pub fn word(self) -> &'static str {
        self.command("").name.trim_start_matches(crate::language::TRAITOR)
    }
}

/// Sends a message once everything that the node has written is on disk.
pub fn send<P: Process>(to: NodeId, message: P::Message, cx: &mut Context<P>) {
    cx.send(to, message, cx.written());
}

/// Whether equivocating traitors send this node the altered value. That is so for n2, n4 and so on.
pub fn is_deceived(node: NodeId) -> bool {
    node.0 % 2 == 1
}

/// A plausible wrong value: a number is one too high, and any other text gains a digit.
pub fn altered_value(value: &str) -> Text {
    let next = value.parse::<u64>().ok().and_then(|number| number.checked_add(1));
    next.map_or_else(|| format!("{value}0"), |next| next.to_string()).into()
}

/// The command with a wrong value. A read has no value and stays as it is.
pub fn altered_command(command: &Command) -> Command {
    let mut altered = command.clone();
    if let Command::Put(_, value) | Command::Append(_, value) | Command::Cas { to: value, .. } =
        &mut altered
    {
        *value = altered_value(value);
    }
    altered
}

/// A wrong answer, unless the command has only one possible answer.
pub fn altered_answer(answer: &Answer) -> Answer {
    match answer {
        Answer::Done => Answer::Done,
        Answer::Value(value) => Answer::Value(Some(altered_value(value.as_deref().unwrap_or("")))),
        Answer::Swapped(swapped) => Answer::Swapped(!swapped),
    }
}

/// A traitor in the picture: a hatched node without a colour.
pub fn part(node: NodeId) -> Part {
    Part::node(node, Chip::faulty("")).title("Traitor")
}
