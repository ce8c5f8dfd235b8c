//! Registers unique names, such as usernames (DDIA, chapter 9, "Linearizable storage"). With
//! compare-and-set, exactly one claimant wins. With check-then-put, several may think they have.
//! Each name is a key in Raft's machine, such as "@ann".

use super::{Answers, Context, Server, Text, Turn, tell};
use crate::kit::Emit;
use crate::kit::client::ClientReply;
use crate::lock::declare::Event;
use crate::lock::message::{Ask, Told};
use crate::machine::{Answer, Command};
use crate::process::NodeId;

/// A claim that is waiting for Raft's reply.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Claiming {
    client: NodeId,
    turn: Turn,
    key: Text,
    /// The value that the key has if this claim wins.
    mine: Text,
    /// Whether the request only checks if the name is taken.
    looks: bool,
}

impl Server {
    /// Handles a request to claim, check or write a name.
    pub(super) fn on_claim(&mut self, from: NodeId, ask: &Ask, cx: &mut Context) -> Answers {
        let (Ask::Claim { name, who, turn }
        | Ask::Look { name, who, turn }
        | Ask::Put { name, who, turn }) = ask
        else {
            return Answers::new();
        };
        let key: Text = alloc::format!("@{name}").into();
        // The value identifies the request, so that a retry can tell that it has already won.
        let mine: Text = alloc::format!("{who} {}.{}", from.0, turn.operation).into();
        let looks = matches!(ask, Ask::Look { .. });
        let (mut answers, command) = match ask {
            Ask::Look { .. } => (Answers::new(), Command::Get(key.clone())),
            Ask::Put { .. } => (Answers::new(), Command::Put(key.clone(), mine.clone())),
            _ => {
                let created = self.propose(Command::Append(key.clone(), "".into()), cx).1;
                let (from, to) = ("".into(), mine.clone());
                (created, Command::Cas { key: key.clone(), from, to })
            }
        };
        let (number, more) = self.propose(command, cx);
        let claiming = Claiming { client: from, turn: *turn, key, mine, looks };
        self.claims.push((number, claiming));
        answers.extend(more);
        answers
    }

    pub(super) fn on_claim_answer(
        &mut self,
        claiming: Claiming,
        reply: &ClientReply<Answer>,
        cx: &mut Context,
    ) {
        let Claiming { client, turn, key, mine, looks } = claiming;
        let told = match reply {
            ClientReply::Elsewhere(hint) => Told::Elsewhere(turn, *hint),
            ClientReply::Result(Answer::Value(value)) if looks => {
                let free = value.as_ref().is_none_or(|value| value.is_empty() || *value == mine);
                Told::Looked(turn, !free)
            }
            ClientReply::Result(answer) => {
                let current = self.server().and_then(|raft| raft.machine().get(&key));
                let won = match answer {
                    Answer::Swapped(won) => *won || current == Some(&mine),
                    _ => true,
                };
                if won {
                    cx.event(Event::Claim).peer(client).emit();
                }
                Told::Claimed(turn, won)
            }
        };
        tell(client, told, cx);
    }
}
