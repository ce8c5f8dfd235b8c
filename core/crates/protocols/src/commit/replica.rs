//! A Raft server inside a coordinator. The replicas keep the ledger as one value of Raft's
//! key-value machine: a new leader reads it through the log, and then writes each new version.

use super::ledger::Ledger;
use super::{Config, Message, Node, Record, Timer};
use crate::kit::*;
use crate::machine::{Answer, Command};
use crate::raft;

const KEY: &str = "ledger";

/// What Raft has committed of this replica's proposals.
#[derive(Clone, Debug, Hash)]
pub(super) enum Committed {
    /// The ledger as all earlier leaders left it. They can no longer change it.
    Read(Ledger),
    /// The write with this number.
    Write(u64),
}

#[derive(Clone, Debug, Hash)]
pub(super) struct Replica {
    pub raft: raft::Server,
    /// The number of the latest proposal. Its high bits are the term, so it only ever rises.
    proposed: u64,
    /// Results that the coordinator has not taken yet, oldest first. Empty between handlers.
    pub committed: Vec<Committed>,
}

const TERM_SHIFT: u32 = 32;

impl Replica {
    pub fn boot(
        config: &Config,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Replica, BootError> {
        let raft_config = Rc::new(raft::Config {
            rules: raft::Rules::without(0),
            first_servers: Vec::new(),
            heartbeat_us: config.heartbeat_us,
            election_us: config.election_us,
            patience: config.retries,
            // The leader's read of the ledger serves as the first entry of its term.
            no_op: false,
            members: config.coordinators(),
            pre_vote: false,
            check_quorum: false,
            reads: raft::ReadMode::Log,
            drift_ppm: 0,
            batch: 64,
            in_flight: 256,
            snapshot_every: 0,
            snapshot_chunk: 1,
            gather: 1,
        });
        let mut records = disk.filter_map(|stored| match stored {
            Stored::Record(Record::Raft(record)) => Some(Stored::Record(record)),
            Stored::Record(_) => None,
            Stored::Torn => Some(Stored::Torn),
            Stored::Corrupt => Some(Stored::Corrupt),
        });
        let (mut booted, mut effects) = (Err(BootError("")), Vec::new());
        cx.run_nested(&mut effects, |inner| {
            booted = raft::Server::boot(&raft_config, &mut records, inner);
        });
        let mut replica = Replica { raft: booted?, proposed: 0, committed: Vec::new() };
        replica.carry_out(effects, cx);
        Ok(replica)
    }

    /// Runs one of Raft's handlers.
    pub fn drive(
        &mut self,
        cx: &mut Context<Node>,
        handler: impl FnOnce(&mut raft::Server, &mut Context<raft::Node>),
    ) {
        let mut effects = Vec::new();
        cx.run_nested(&mut effects, |inner| handler(&mut self.raft, inner));
        self.carry_out(effects, cx);
    }

    /// Whether it leads a term in which it has not asked for the ledger yet.
    pub fn is_new_leader(&self) -> bool {
        self.raft.leads() && self.proposed >> TERM_SHIFT != self.raft.term()
    }

    pub fn read(&mut self, cx: &mut Context<Node>) {
        self.proposed = self.raft.term() << TERM_SHIFT;
        self.propose(Command::Get(KEY.into()), cx);
    }

    /// Returns the number that `Committed::Write` will carry.
    pub fn write(&mut self, ledger: &Ledger, cx: &mut Context<Node>) -> u64 {
        self.propose(Command::Put(KEY.into(), ledger.encode().into()), cx);
        self.proposed
    }

    fn propose(&mut self, command: Command, cx: &mut Context<Node>) {
        self.proposed += 1;
        let id = RequestId { client: cx.id(), number: self.proposed };
        let request = raft::Message::Request(id, command);
        self.drive(cx, |raft, inner| raft.on_message(id.client, &request, inner));
    }

    fn carry_out(&mut self, effects: Vec<EffectOf<raft::Node>>, cx: &mut Context<Node>) {
        let own = |timer| match timer {
            raft::Timer::Election => Timer::Timeout,
            _ => Timer::Heartbeat,
        };
        for effect in effects {
            match effect {
                Effect::Send { message: raft::Message::Reply(id, reply), .. } => {
                    // A leader also replies to the proposals of earlier terms as it applies them.
                    let is_current = id.number >> TERM_SHIFT == self.raft.term();
                    self.committed.extend(committed(id.number, reply).filter(|_| is_current));
                }
                Effect::Send { to, message, after } => cx.send(to, Message::Raft(message), after),
                Effect::Write(record) => _ = cx.write(Record::Raft(record)),
                Effect::SetTimer(timer, at_us) => {
                    cx.set_timer(own(timer), at_us.saturating_sub(cx.now_us()));
                }
                Effect::CancelTimer(timer) => cx.cancel_timer(own(timer)),
                Effect::Exit(why) => cx.exit(why),
                Effect::Broken(name) => _ = cx.ensure(false, name),
                // The rest only describes Raft's progress to the simulator.
                _ => {}
            }
        }
    }
}

fn committed(number: u64, reply: ClientReply<Answer>) -> Option<Committed> {
    match reply {
        ClientReply::Result(Answer::Value(text)) => {
            Some(Committed::Read(Ledger::decode(text.as_deref().unwrap_or_default())))
        }
        ClientReply::Result(_) => Some(Committed::Write(number)),
        ClientReply::Elsewhere(_) => None,
    }
}

/// The ledger that a record of Raft's log holds, if it holds one.
pub(super) fn ledger_in(record: &raft::Record) -> Option<Ledger> {
    let raft::Record::Entry(entry) = record else { return None };
    let (_, Command::Put(_, text)) = entry.command()? else { return None };
    Some(Ledger::decode(text))
}
