//! The protocol as the simulator sees it: a node, a service or a client at each place.

use crate::advice::Style;
use crate::client::Client;
use crate::declare::{Backend, Config, DECLARATION, usual_timeout_us};
use crate::generator::FIRST_REQUEST_US;
use crate::host::{self, ProgramKind};
use crate::judge::Invariants;
use crate::message::{Message, short};
use crate::node::Node;
use crate::request::{Ending, Request};
use crate::service::Service;
use crate::{live, picture};
use happens_before::check::{Judgement, Violation};
use happens_before::declare::Declaration;
use happens_before::diagram::{Chip, Diagram, Past};
use happens_before::language::{Action, Kind as Line, OperationCall, Scenario};
use happens_before::machine::Machine;
use happens_before::process::{
    BootError, Cells, Context, DiskEvent, Inspection, NodeId, NodeStatus, Process, RequestId, Role,
    Stored, WriteId,
};
use happens_before::world::{Activity, Cause, Kernel, Protocol, Setup, TraceEvent, WorldView};
use std::rc::Rc;

/// How many of a service's keys its inspection lists.
const KEYS_SHOWN: usize = 20;

pub type Cx<'a> = Context<'a, Member>;

/// The protocol.
pub struct Maelstrom;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A program's earliest timer, or the next output of a real process.
    Program,
    /// The end of a wait for a reply.
    Timeout,
    /// A client's turn, or its next final poll.
    Next,
    /// The time of a client's final read, or else the time limit.
    Final,
}

#[derive(Clone)]
pub enum Member {
    Node(Node),
    Service(Service, Rc<Config>),
    Client(Client),
}

impl Member {
    pub fn activity<P: Protocol<Machine = Unmodelled>>(&mut self) -> Activity<P> {
        let mut activity = Activity::default();
        match self {
            Member::Node(node) => activity = node.activity(),
            Member::Client(client) => activity.request = client.wanted.take(),
            Member::Service(..) => {}
        }
        activity
    }
}

impl Process for Member {
    type Message = Message;
    type Record = Rc<str>;
    type Request = Rc<Request>;
    type Response = Ending;
    type Timer = Timer;
    type Config = Config;

    fn boot(
        cx: &mut Cx,
        config: &Rc<Config>,
        disk: &mut dyn Iterator<Item = Stored<'_, Rc<str>>>,
    ) -> Result<Member, BootError> {
        // A program gets the records before the first damaged one.
        let records = disk.map_while(|stored| match stored {
            Stored::Record(record) => Some(record.clone()),
            _ => None,
        });
        Ok(match cx.role() {
            Role::Server => Member::Node(Node::boot(config, records.collect(), cx)),
            Role::Service => {
                Member::Service(Service::new(cx.id().0 - cx.servers()), config.clone())
            }
            Role::Client => Member::Client(Client::boot(config, cx)),
        })
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx) {
        match self {
            Member::Node(node) => {
                let is_watched = node.config.is_lab && from.0 < node.config.nodes;
                node.reports.heard.extend(is_watched.then(|| (from, message.clone())));
                node.on_message(message, cx);
            }
            Member::Client(client) => client.on_message(from, &message.body, cx),
            Member::Service(..) if Service::ignores(&message.body) => {}
            Member::Service(service, config) => {
                let reply = service.answer(message.src, &message.body, cx);
                let reply = Message::new(cx.id(), reply, config.is_client(message.src));
                cx.send(message.src, reply, WriteId::NONE);
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx) {
        match self {
            Member::Node(node) => node.on_timer(timer, cx),
            Member::Client(client) => client.on_timer(timer, cx),
            Member::Service(..) => {}
        }
    }

    fn on_request(&mut self, id: RequestId, request: &Rc<Request>, cx: &mut Cx) {
        if let Member::Client(client) = self {
            client.on_request(id, request, cx);
        }
    }

    fn on_disk(&mut self, event: DiskEvent, cx: &mut Cx) {
        match (self, event) {
            (Member::Node(node), DiskEvent::Durable(upto)) => node.on_synced(upto, cx),
            _ => cx.exit("a sync failed"),
        }
    }

    fn status(&self) -> NodeStatus {
        let state = match self {
            Member::Node(node) if let Some(state) = &node.reports.state => return state.status(),
            Member::Node(node) => u8::from(node.is_starting()),
            Member::Service(..) => 2,
            Member::Client(_) => 3,
        };
        NodeStatus { state, epoch: 0 }
    }

    fn inspect(&self) -> Inspection<Timer> {
        let mut fields = Vec::new();
        match self {
            Member::Node(node) => {
                fields.extend(node.reports.state.iter().flat_map(|state| state.fields()));
                let shown = node.shown.iter();
                fields.extend(shown.map(|(name, text)| (short(name, 40), short(text, 1_000))));
                if !node.log.is_empty() {
                    let lines: Vec<&str> = node.log.iter().map(|line| &**line).collect();
                    fields.push(("log".to_string(), lines.join("\n")));
                }
            }
            Member::Service(service, _) => {
                let (count, what) = service.size();
                fields.push((what.to_string(), count.to_string()));
                let entries = service.entries().take(KEYS_SHOWN);
                fields.extend(entries.map(|(key, value)| (short(key, 40), short(value, 200))));
            }
            Member::Client(_) => {}
        }
        Inspection { fields, ..Inspection::default() }
    }

    fn summary(&self) -> Inspection<Timer> {
        let lacks_report = matches!(self, Member::Node(node) if node.config.is_lab && node.reports.state.is_none());
        let state = if lacks_report { "no report" } else { "" };
        Inspection { state: state.to_string(), ..Inspection::default() }
    }

    fn cells(&self, count_max: usize) -> Cells {
        match self {
            Member::Node(node) if let Some(state) = &node.reports.state => state.cells(count_max),
            _ => Cells::default(),
        }
    }

    fn heap_size(&self, _later: Option<&Member>) -> usize {
        match self {
            Member::Service(service, _) => 64 * service.entries().size_hint().1.unwrap_or(0),
            _ => 0,
        }
    }
}

/// The simulator does not judge these histories, so the machine only names their types.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Unmodelled;

impl Machine for Unmodelled {
    type Command = Rc<Request>;
    type Answer = Ending;

    fn apply(&mut self, _: &Rc<Request>) -> Ending {
        Ending::Info
    }

    fn part<'a>(&self, _: &'a Rc<Request>) -> &'a str {
        ""
    }

    fn is_refusal(answer: &Ending) -> bool {
        matches!(answer, Ending::Fail(_))
    }
}

impl Protocol for Maelstrom {
    type Process = Member;
    type Machine = Unmodelled;
    type Check = Invariants;
    const DECLARATION: &'static Declaration = &DECLARATION;

    fn config(setup: &Setup) -> Config {
        Config::new(setup)
    }

    fn load(config: &mut Config, scenario: &Scenario, kernel: &mut Kernel) {
        config.names = kernel.nodes.iter().map(|node| node.name.to_string()).collect();
        let (lines, code): (Vec<u32>, Vec<&str>) = scenario.program().unzip();
        config.program_lines = lines;
        config.has_workload = config.rate > 0
            || scenario.lines().any(|(_, kind)| match kind {
                Line::Set { name, .. } => name == "workload",
                Line::At { action, .. } | Line::When { then: action, .. } => {
                    matches!(action, Action::Request(..))
                }
                Line::Client { operations, .. } => !operations.is_empty(),
                _ => false,
            });
        config.style = Style::of(&code);
        let transcript = live::transcript();
        if let Some(transcript) = &transcript {
            let own_names = &transcript.borrow().names;
            config.names.iter_mut().zip(own_names).for_each(|(a, b)| a.clone_from(b));
        }
        let mut in_sandbox = |kind| match host::tape(kind, code.join("\n"), scenario.seed()) {
            Ok(tape) => {
                kernel.digest(&tape.version());
                Backend::Sandbox(tape)
            }
            Err(why) => Backend::Missing(why),
        };
        match transcript {
            Some(transcript) if !transcript.borrow().is_simulated => {
                config.backend = Backend::Processes(transcript);
            }
            transcript => {
                if scenario.module().is_some() {
                    config.backend = in_sandbox(ProgramKind::Module);
                } else if !code.is_empty() {
                    config.backend = in_sandbox(ProgramKind::JavaScript);
                }
                config.log_keeper = transcript;
            }
        }
        config.latency_us = scenario.latency().low.midpoint(scenario.latency().high);
        if config.timeout_us == 0 {
            config.timeout_us = usual_timeout_us(config.workload, config.latency_us);
        }
        // The test's clock stands still while real processes start, so no message may take time.
        let first_direct = if config.is_real() { NodeId(0) } else { config.first_client() };
        kernel.links.make_direct_from(first_direct);
        if config.rate > 0 && !matches!(config.backend, Backend::Missing(_)) {
            kernel.schedule_turn(FIRST_REQUEST_US);
        }
        if config.is_exponential {
            kernel.links.make_exponential();
        }
        if config.has_final_reads() {
            kernel.schedule_recovery(config.time_limit_us);
        }
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<Rc<Request>> {
        Request::parse(call, fresh).map(Rc::new)
    }

    fn coordinate(id: NodeId, member: &mut Member, judge: &mut Invariants, kernel: &mut Kernel) {
        match member {
            Member::Node(node) if !node.is_starting() => {
                judge.generator(kernel).note_ready(id, &node.config, kernel);
            }
            Member::Node(node) => node.recall_crashes(id, &mut judge.crashes, kernel),
            Member::Client(client) => client.consult(id, judge.generator(kernel), kernel),
            _ => {}
        }
    }

    fn prepare(id: NodeId, member: &mut Member, kernel: &Kernel) {
        if let Member::Node(node) = member {
            node.prepare(id, kernel);
        }
    }

    fn before_stop(id: NodeId, lost: &[Rc<str>], judge: &mut Invariants, kernel: &Kernel) {
        if let Some(config) = &judge.config {
            judge.crashes.note_stop(id, lost, config, kernel);
        }
    }

    fn judgement(view: &WorldView<'_, Maelstrom>, check: u8) -> Judgement {
        view.checker().judgement(check)
    }

    fn activity(member: &mut Member) -> Activity<Maelstrom> {
        member.activity()
    }

    fn body(message: &Message) -> Option<Rc<str>> {
        Some(message.body.text.clone())
    }

    fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        crate::judge::explain(violation, trace, names).unwrap_or_default()
    }

    fn diagram(view: &WorldView<'_, Maelstrom>, _: &Past) -> Diagram {
        picture::diagram(view)
    }

    fn label(message: &Message) -> Option<Chip> {
        picture::label(message)
    }

    fn narration() -> &'static str {
        include_str!("narration.txt")
    }
}
