//! Checks compatibility between the two versions. The checks compare what a server does with what
//! the client intended, and never decode a message themselves.

use super::declare::{Event, Invariant};
use super::server::Server;
use super::{Call, Node, Record};
use crate::kit::*;
use alloc::format;
use litemap::LiteMap;

/// What a client meant by an operation.
#[derive(Clone, Copy, Debug, Default)]
struct Intent {
    version: u8,
    amount: u64,
    tip: u64,
}

/// The checker's record of one server.
#[derive(Clone, Debug, Default)]
struct Observed {
    /// Its counter before the step that is being judged.
    total: u64,
    /// The tips that the clients have sent with the additions on its disk.
    tips: u64,
    /// How many additions with a tip it has executed as version 1 since its tips were last judged.
    unread_tips: u64,
    has_lost_tips: bool,
}

/// The state of the checks. It stays empty unless requests are encoded.
#[derive(Clone, Debug, Default)]
pub(super) struct Compatibility {
    /// By client, then request number.
    intents: LiteMap<NodeId, Chunked<Intent>>,
    servers: LiteMap<NodeId, Observed>,
}

impl Compatibility {
    fn intent(&self, id: RequestId) -> Intent {
        let intents = self.intents.get(&id.client);
        intents.and_then(|it| it.get(id.number as usize)).copied().unwrap_or_default()
    }

    pub fn booted(&mut self, node: NodeId, server: &Server, records: &Chunked<Record>) {
        if server.config.is_encoded {
            let tips = records.iter().map(|record| match record {
                Record::Effect { id, .. } => self.intent(*id).tip,
                Record::Entry { .. } => 0,
            });
            let tips = tips.sum();
            let observed = self.servers.entry(node).or_default();
            (observed.total, observed.tips) = (server.total.0, tips);
        }
    }

    pub fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        fresh: &[EffectOf<Node>],
        examined: &mut Examined,
        found: &mut Findings,
    ) {
        match process {
            Node::Client(client) if client.config.is_encoded => {
                let Some((id, Call::Add(amount), _)) = client.open else { return };
                let (version, intents) =
                    (client.config.version, self.intents.entry(node).or_default());
                let tip = if version > 1 { client.config.tip } else { 0 };
                while intents.len() as u64 <= id.number {
                    intents.push(Intent { version, amount, tip });
                }
            }
            Node::Server(server) if server.config.is_encoded => {
                for effect in fresh {
                    found.extend(self.judge_request(node, server, effect, examined));
                }
                found.extend(self.judge_tips(node, server, examined));
            }
            _ => {}
        }
    }

    fn judge_request(
        &mut self,
        node: NodeId,
        server: &Server,
        effect: &EffectOf<Node>,
        examined: &mut Examined,
    ) -> Option<Finding> {
        let (name, version) = (server_name(node), server.config.version);
        match effect {
            Effect::Mark(mark)
                if matches!(
                    Event::at(mark.event),
                    Some(Event::RejectUnknown | Event::RejectMissing)
                ) =>
            {
                let sent = self.intent(RequestId { client: mark.peer?, number: mark.index });
                let statement = format!(
                    "{name} runs version {version}, and rejects a request of version {}.",
                    sent.version
                );
                Some(Invariant::Accepted.finding(node, statement).value(sent.version))
            }
            Effect::Write(Record::Effect { id, total, .. }) => {
                let (sent, observed) = (self.intent(*id), self.servers.entry(node).or_default());
                let added = total.0 - core::mem::replace(&mut observed.total, total.0);
                observed.tips += sent.tip;
                observed.unread_tips += u64::from(sent.version > version);
                for check in [Invariant::Accepted, Invariant::SameMeaning] {
                    examined.add(check.index(), (sent.version != version).into());
                }
                (added != sent.amount).then(|| {
                    let statement = format!(
                        "{name} added {added}, but its client asked it to add {}.",
                        sent.amount
                    );
                    Invariant::SameMeaning
                        .finding(node, statement)
                        .value(added)
                        .expected(sent.amount)
                        .operation(*id)
                })
            }
            _ => None,
        }
    }

    fn judge_tips(
        &mut self,
        node: NodeId,
        server: &Server,
        examined: &mut Examined,
    ) -> Option<Finding> {
        let observed = self.servers.entry(node).or_default();
        let (found, sent) = (server.tips()?, observed.tips);
        examined.add(Invariant::FieldsSurvive.index(), core::mem::take(&mut observed.unread_tips));
        let was_lost = core::mem::replace(&mut observed.has_lost_tips, found < sent);
        (found < sent && !was_lost).then(|| {
            let name = server_name(node);
            let statement = format!("{name} was sent {sent} in tips, but finds only {found}.");
            Invariant::FieldsSurvive.finding(node, statement).value(found).expected(sent)
        })
    }

    pub fn heap_size(&self, later: Option<&Self>) -> usize {
        let weight = |(client, intents): (&NodeId, &Chunked<Intent>)| {
            intents.weight(later.and_then(|it| it.intents.get(client)), |_| 0)
        };
        self.intents.iter().map(weight).sum()
    }
}
