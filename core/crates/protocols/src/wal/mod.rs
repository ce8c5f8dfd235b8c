//! A key-value store that survives crashes with a write-ahead log. `server` has the algorithm,
//! `record` the format on disk, and `check` what must hold.

mod check;
mod declare;
mod digest;
mod history;
mod picture;
mod record;
mod server;
mod situation;
mod space;
mod store;
#[cfg(test)]
mod tests;

use crate::common::checks::remains::as_concluded;
use crate::kit::*;
use crate::machine::{Answer, Command};
use alloc::format;
use declare::{Admin, Config, Invariant, State};
use history::{Call, NoHistory, Outcome};
use server::Server;

/// The protocol.
pub struct WriteAheadLog;

/// What a client and its server send each other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// A client's read or write.
    Request(RequestId, Command),
    /// The result of a request.
    Reply(RequestId, Answer),
    /// The error reply to a write that does not fit on the disk.
    NoSpace(RequestId),
}

message_kinds! {
    /// The kinds of message.
    pub enum Kind {
        Request = message("request", Symbol::Request, "request"),
        Reply = message("reply", Symbol::Reply, "reply"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        match self {
            Message::Request(..) => Kind::Request.index(),
            Message::Reply(..) | Message::NoSpace(_) => Kind::Reply.index(),
        }
    }

    fn number(&self) -> u64 {
        let (Message::Request(id, _) | Message::Reply(id, _) | Message::NoSpace(id)) = self;
        id.number
    }
}

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A client's retry timeout.
    Retry,
    /// A recovering server replays the next log record.
    Replay,
}

nodes! {
    /// A server or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Server(Box<Server>),
        Client(Client<Node>),
    }
    impl Process for Node {
        type Message = Message;
        type Record = record::Record;
        type Request = Call;
        type Response = Outcome;
        type Timer = Timer;
        type Config = Config;
    }
}

impl ClientProtocol for Node {
    const RETRY_TIMER: Timer = Timer::Retry;
    const CLIENT_STATUS: NodeStatus = State::Client.status();

    fn client(config: &Config, cx: &Context<Node>) -> Client<Node> {
        Client::sticky(config.server_of(cx.client_index()), config.retry)
    }

    fn request(id: RequestId, call: &Call) -> Message {
        Message::Request(id, call.command.clone())
    }

    fn reply(message: &Message) -> Option<(RequestId, ClientReply<Outcome>)> {
        match message {
            Message::Reply(id, answer) => {
                Some((*id, ClientReply::Result(Outcome(Some(answer.clone())))))
            }
            // There is no other server, so the client pauses and tries again.
            Message::NoSpace(id) => Some((*id, ClientReply::Elsewhere(None))),
            _ => None,
        }
    }
}

impl Protocol for WriteAheadLog {
    type Process = Node;
    type Machine = NoHistory;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["write-ahead-log", "write-ahead-logging"]);

    hooks! {
        config = Config::new,
        judgement = |view, check| view.checker().judgement(check),
        examine_loss = |view, check| as_concluded(view, check, &[declare::Invariant::Durable]),
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = |message| Some(picture::label(message)),
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<Call> {
        let command = Command::parse(&call.name, &call.arguments, fresh)?;
        Some(Call { command, serial: fresh.to_string().into() })
    }

    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        let time = |latencies: u64| format!("{}us", latencies * latency_us);
        draft.put("nodes 1");
        // Slow syncs make it likely that a crash interrupts one.
        draft.put(format!("disk {}us..{}", latency_us / 4, time(rng.between(1, 4))));
        for client in 1..=rng.between(2, 4) {
            let operations = "put x or append y or append z or cas x 1 or get x or get y";
            draft.put(format!("client c{client} every {} {operations}", time(rng.between(2, 8))));
        }
        let (intensity, more) = (rng.between(3, 10), rng.pick(&["partition", "pause", "link"]));
        draft.put(format!("chaos intensity={intensity} crash {more} until {}", time(350)));
        draft.put(format!("end {}", time(400)));
        // There is only one disk, so a corrupt record would stop the store for good. These lines
        // add the other disk faults, and a second crash soon after the restart.
        let (at, fault) = (rng.between(10, 300), rng.pick(&["tears", "tears", "fails", "full"]));
        draft.put(format!("at {} disk n1 {fault} for {}", time(at), time(3)));
        for (after, action) in [(2, "crash"), (4, "restart"), (6, "crash"), (8, "restart")] {
            draft.put(format!("at {} {action} n1", time(at + after)));
        }
        if rng.percent(40) {
            let size = rng.between(3, 12);
            draft.put(format!("set disk-size {size}"));
            for from in [10, 160] {
                let (at, files) = (rng.between(from, from + 80), rng.between(size / 2, size));
                draft.put(format!("at {} set other-files {files}", time(at)));
                draft.put(format!("at {} set other-files 0", time(at + rng.between(5, 60))));
            }
        }
    }

    /// No server can stand in for another.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn ignores_command(node: &Node, command: u8, _: &[u64]) -> Option<&'static str> {
        match (node, Admin::at(command)) {
            (Node::Server(server), Some(Admin::Checkpoint)) => server.checkpoint_obstacle(),
            _ => None,
        }
    }

    fn explain(violation: &Violation, _: &[TraceEvent], _: &[String]) -> Cause {
        let rule = match Invariant::at(violation.check) {
            Some(Invariant::Durable) => {
                "From the moment it is acknowledged, a write must always be on disk, either in \
                 the log or in the table."
            }
            Some(Invariant::Prefix | Invariant::Replies) => {
                "Recovery must replay every record exactly as it was written, and refuse to start \
                 if one is damaged."
            }
            Some(Invariant::Repeatable) => {
                "Recovery can crash too, so it must not delete anything until a new checkpoint is \
                 on disk."
            }
            Some(Invariant::Refusals) => {
                "A full disk is a passing condition, so the server must look for free space again."
            }
            _ => return Cause::default(),
        };
        crate::common::explain::evidence::rule_only(rule)
    }
}
