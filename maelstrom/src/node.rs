//! A node that runs the user's program: it starts the program, feeds it messages, and turns what it
//! prints into effects.

use crate::advice::{self, Style};
use crate::declare::{Backend, Config, Workload};
use crate::disks::{Crashes, DiskError};
use crate::lab::Reports;
use crate::loops::LoopWatch;
use crate::message::{Body, Message, Mistake, Output, Remarks, quoted, short};
use crate::process::{Cx, Timer};
use crate::tape::{Input, Step};
use happens_before::language::Span;
use happens_before::process::{NodeId, WriteId};
use happens_before::world::{Activity, Kernel, Protocol};
use serde_json::{Map, Value, json};
use std::collections::VecDeque;
use std::rc::Rc;

/// The sender of `init` and `topology`. It is no part of the network, so no fault affects it.
pub const SETUP_CLIENT: &str = "c0";
/// A node has this long to answer each of them.
const SETUP_TIMEOUT_US: u64 = 10_000_000;
/// How many of its latest log lines a node keeps, and how many characters of each.
const LOG_LINES: usize = 8;
const LOG_LINE_MAX: usize = 200;

/// The messages that set a node up. Each one's `msg_id` is its number here.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Setup {
    Init = 1,
    Topology = 2,
}

impl Setup {
    fn kind(self) -> &'static str {
        if self == Setup::Init { "init" } else { "topology" }
    }
}

#[derive(Clone)]
pub struct Node {
    pub config: Rc<Config>,
    /// In a sandbox, the input that starts the program, until the program has had it.
    boot: Option<Input>,
    /// In a sandbox, its latest step.
    step: Option<Rc<Step>>,
    /// As a real process, when it started and how many of its outputs have been handled.
    process: (u64, usize),
    /// The setup message that it has not answered yet.
    awaited: Option<Setup>,
    /// Messages that wait for the end of the setup.
    held: VecDeque<Message>,
    received: u64,
    timer_us: Option<u64>,
    written_at_boot: WriteId,
    pub shown: Rc<[(String, String)]>,
    pub log: VecDeque<Rc<str>>,
    pub mistake: Option<Mistake>,
    /// In a sandbox, the start of what it has printed since its last line feed.
    pub unfinished: Option<Rc<str>>,
    /// The type of a reply that it has sent to the setup client, which had not asked for it.
    pub misdirected: Option<Rc<str>>,
    /// In the lab, the state that it has reported and its messages to and from other nodes.
    pub reports: Box<Reports>,
    /// What the sandbox has noticed in the present handler.
    pub remarks: Remarks,
    /// The error with which a module's writes fail.
    disk_error: Option<DiskError>,
    /// The program is run no further: it has given up, or the lab has found a violation.
    pub is_frozen: bool,
    loops: LoopWatch,
    news: News,
}

/// What the present handler has done, for [`Activity`].
#[derive(Clone, Default)]
struct News {
    log: Option<Rc<str>>,
    hash: u64,
    work: u64,
    work_done: u64,
    bytes: u64,
}

impl Node {
    pub fn boot(config: &Rc<Config>, disk: Vec<Rc<str>>, cx: &mut Cx) -> Node {
        let mut node = Node {
            config: config.clone(),
            boot: None,
            step: None,
            process: (cx.now_us(), 0),
            awaited: None,
            held: VecDeque::new(),
            received: 0,
            timer_us: None,
            written_at_boot: cx.written(),
            shown: Rc::new([]),
            log: VecDeque::new(),
            mistake: None,
            unfinished: None,
            misdirected: None,
            reports: Box::default(),
            remarks: Remarks::default(),
            disk_error: None,
            is_frozen: false,
            loops: LoopWatch::default(),
            news: News::default(),
        };
        if matches!(config.backend, Backend::Missing(_)) {
            return node;
        }
        // This gives the program's timer the first slot, where `Live` expects it.
        cx.set_timer(Timer::Program, u64::MAX);
        cx.cancel_timer(Timer::Program);
        let seed = cx.random(0, u64::MAX - 1);
        node.boot = Some(Input::Boot { seed, disk, crashes: 0, tears: Vec::new() });
        if matches!(config.backend, Backend::Sandbox(_)) {
            // Building a world cannot be interrupted, so the program starts in a step of its own.
            node.wake_at(Some(cx.now_us()), cx);
        } else {
            node.start(cx);
        }
        node
    }

    /// Starts the program. False if it has been started before.
    fn start(&mut self, cx: &mut Cx) -> bool {
        let Some(boot) = self.boot.take() else { return false };
        self.tell(boot, cx);
        self.set_up(Setup::Init, cx);
        true
    }

    /// Tells a program that is about to start what crashes have done to its disk.
    pub fn recall_crashes(&mut self, id: NodeId, all: &mut Crashes, kernel: &Kernel) {
        if let Some(Input::Boot { crashes, tears, .. }) = &mut self.boot {
            (*crashes, *tears) = all.past(id, kernel);
        }
    }

    /// Runs before each handler.
    pub fn prepare(&mut self, id: NodeId, kernel: &Kernel) {
        self.disk_error = DiskError::of(id, kernel).filter(|_| self.config.has_files());
        self.remarks = Remarks::default();
    }

    pub fn is_starting(&self) -> bool {
        self.boot.is_some() || self.awaited.is_some()
    }

    /// The type of the setup message that it has not answered yet.
    pub fn awaited(&self) -> Option<&'static str> {
        self.awaited.map(Setup::kind)
    }

    pub fn on_message(&mut self, message: &Message, cx: &mut Cx) {
        self.start(cx);
        if self.is_starting() && (self.config.is_client(message.src) || self.config.is_lab) {
            return self.held.push_back(message.clone());
        }
        let config = self.config.clone();
        // In Maelstrom every node has its topology before the first broadcast.
        let is_gossip = config.workload == Workload::Broadcast
            && message.src.0 < config.nodes
            && !message.body.is_reply;
        if is_gossip && self.is_starting() {
            return self.held.push_back(message.clone());
        }
        // A real process answers later, so nothing tells which message made it send another.
        if message.src.0 < config.nodes && !config.is_real() {
            self.loops.begin(message, cx.now_us());
        }
        self.deliver(config.name(message.src), &message.body, cx);
        if let Some(what) = self.loops.end() {
            self.fail(what.into(), cx);
        }
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Cx) {
        if timer == Timer::Program {
            self.timer_us = None;
            if !self.start(cx) {
                self.tell(Input::Timer, cx);
            }
        } else if self.awaited == Some(Setup::Init) && self.config.style == Style::LacksMain {
            self.fail(advice::FOR_MISSING_MAIN.to_string().into(), cx);
        } else if let Some(setup) = self.awaited {
            let (kind, time) = (setup.kind(), Span(self.setup_timeout_us()));
            let advice = self.setup_advice(setup);
            let what = format!("did not answer {kind} with {kind}_ok within {time} ({advice})");
            self.fail(what.into(), cx);
        }
    }

    pub fn on_synced(&mut self, upto: WriteId, cx: &mut Cx) {
        self.tell(Input::Synced(upto.0.saturating_sub(self.written_at_boot.0)), cx);
    }

    pub fn activity<P: Protocol>(&mut self) -> Activity<P> {
        let (news, mut activity) = (std::mem::take(&mut self.news), Activity::default());
        (activity.log, activity.hash, activity.bytes) = (news.log, news.hash, news.bytes);
        (activity.work, activity.work_done) = (news.work, news.work_done);
        activity
    }

    /// The likely cure for a program in a sandbox that has not answered a setup message.
    fn setup_advice(&self, setup: Setup) -> String {
        let reply = format!("{}_ok", setup.kind());
        match &self.unfinished {
            Some(text) => format!("it {}", advice::for_unfinished_line(text)),
            None if self.log.iter().any(|line| line.contains(&reply)) => {
                format!("{reply} is in its log, but messages belong on standard output")
            }
            None if setup == Setup::Init && !self.config.is_javascript() => {
                "read standard input, print the reply as one line, and flush it".to_string()
            }
            None if setup == Setup::Init && self.config.program_lines.is_empty() => {
                "read standard input, and flush standard output after each reply".to_string()
            }
            None if setup == Setup::Init => {
                "call node.main(), or read standard input and reply yourself".to_string()
            }
            None if self.config.style != Style::Plain => {
                format!("its handler must {}", advice::for_forgotten_reply(setup.kind()))
            }
            None => "reply to the request's “src”".to_string(),
        }
    }

    /// In virtual time a program starts at once, so a short test need not wait long for it.
    fn setup_timeout_us(&self) -> u64 {
        self.config.time_limit_us.clamp(1_000_000, SETUP_TIMEOUT_US)
    }

    fn set_up(&mut self, setup: Setup, cx: &mut Cx) {
        let config = self.config.clone();
        let names = &config.names[..config.nodes.into()];
        let fields = if setup == Setup::Init {
            format!(r#""node_id":"{}","node_ids":{}"#, config.name(cx.id()), json!(names))
        } else {
            let entry = |(place, name): (usize, &String)| {
                let neighbours = config.topology.neighbours(place, names.len());
                (name.clone(), neighbours.into_iter().map(|it| names[it].as_str()).collect())
            };
            let topology: Map<String, Value> = names.iter().enumerate().map(entry).collect();
            format!(r#""topology":{}"#, Value::Object(topology))
        };
        self.awaited = Some(setup);
        // The driver times a real process, because it knows how long that has really run.
        if !config.is_real() {
            cx.set_timer(Timer::Timeout, self.setup_timeout_us());
        }
        let body = Body::new(setup.kind(), &format!(r#",{fields},"msg_id":{}"#, setup as u64));
        self.deliver(SETUP_CLIENT, &body, cx);
    }

    fn on_setup_reply(&mut self, reply: &Body, cx: &mut Cx) {
        if reply.kind.strip_suffix("_ok").is_some_and(|it| it != "init" && it != "topology") {
            self.misdirected = Some(reply.kind.as_str().into());
        }
        let is_earlier =
            |setup| reply.in_reply_to.is_some_and(|id| (1..setup as u64).contains(&id));
        let Some(setup) = self.awaited.filter(|setup| !is_earlier(*setup)) else { return };
        let (kind, id) = (setup.kind(), setup as u64);
        let has_type = reply.kind.strip_suffix("_ok") == Some(kind);
        if !has_type && !reply.is_reply && reply.kind != "error" {
            return;
        }
        if !has_type || reply.in_reply_to != Some(id) {
            let reply = quoted(&reply.text);
            let wanted = format!("the type {kind}_ok and {id} in “in_reply_to”");
            return self
                .fail(format!("answered {kind} with {reply}, which needs {wanted}").into(), cx);
        }
        if setup == Setup::Init && self.config.workload == Workload::Broadcast {
            return self.set_up(Setup::Topology, cx);
        }
        self.awaited = None;
        cx.cancel_timer(Timer::Timeout);
        while let Some(request) = self.held.pop_front() {
            self.on_message(&request, cx);
        }
    }

    fn deliver(&mut self, src: &str, body: &Body, cx: &mut Cx) {
        let id = self.received * u64::from(self.config.nodes) + u64::from(cx.id().0);
        self.received += 1;
        let dest = self.config.name(cx.id());
        let start = format!(r#"{{"id":{id},"src":"{src}","dest":"{dest}","body":"#);
        self.tell(Input::Line(start, body.text.clone()), cx);
    }

    /// Gives the program an input, and acts on its output.
    fn tell(&mut self, input: Input, cx: &mut Cx) {
        if self.mistake.is_some() || self.is_frozen {
            return;
        }
        self.reports.is_in_timer = input == Input::Timer;
        match &self.config.clone().backend {
            Backend::Missing(_) => {}
            Backend::Sandbox(tape) => {
                let input = (input, cx.now_us(), cx.wall_us(), self.disk_error);
                // If the step is interrupted, this world is thrown away.
                let Some((step, work_done)) = tape.step(cx.id(), self.step.as_ref(), input) else {
                    return;
                };
                self.step = Some(step.clone());
                self.news.hash = self.news.hash.rotate_left(1) ^ step.output_hash;
                self.news.work += step.work;
                self.news.work_done += work_done;
                self.news.bytes += step.output.bytes() as u64;
                self.wake_at(step.output.next_timer_us, cx);
                if let (Some(keeper), Some(log)) = (&self.config.log_keeper, &step.output.log) {
                    keeper.borrow_mut().keep_log(cx.id(), log);
                }
                self.act(&step.output, cx);
            }
            Backend::Processes(transcript) => {
                let is_output_due = input == Input::Timer;
                transcript.borrow_mut().tell(cx.id(), self.process.0, &input);
                loop {
                    let next =
                        transcript.borrow_mut().output(cx.id(), self.process.0, self.process.1);
                    let is_due = |(at_us, _): &(u64, _)| is_output_due && *at_us <= cx.now_us();
                    let Some((_, output)) = next.clone().filter(is_due) else {
                        return self.wake_at(next.map(|(at_us, _)| at_us), cx);
                    };
                    self.process.1 += 1;
                    self.act(&output, cx);
                }
            }
        }
    }

    fn wake_at(&mut self, time_us: Option<u64>, cx: &mut Cx) {
        match time_us {
            _ if time_us == self.timer_us => {}
            Some(us) => cx.set_timer(Timer::Program, us.saturating_sub(cx.now_us())),
            None => cx.cancel_timer(Timer::Program),
        }
        self.timer_us = time_us;
    }

    fn act(&mut self, output: &Output, cx: &mut Cx) {
        let log = match &output.log {
            Some(log) if self.config.is_lab => match self.reports.take_from(log, cx) {
                Ok(rest) => rest,
                Err(what) => return self.fail(what.into(), cx),
            },
            log => log.clone(),
        };
        if let Some(log) = &log {
            let latest: Vec<&str> = log.lines().rev().take(LOG_LINES).collect();
            self.log.extend(latest.iter().rev().map(|line| short(line, LOG_LINE_MAX).into()));
            self.log.drain(..self.log.len().saturating_sub(LOG_LINES));
            let earlier = self.news.log.take();
            self.news.log = Some(earlier.map_or(log.clone(), |it| format!("{it}\n{log}").into()));
        }
        if let Some(shown) = &output.show {
            self.shown = shown.clone();
        }
        self.unfinished.clone_from(&output.unfinished);
        cx.write_all(output.writes.iter().cloned());
        self.remarks.losses.extend_from_slice(&output.remarks.losses);
        self.remarks.network_use =
            self.remarks.network_use.take().or(output.remarks.network_use.clone());
        match &output.mistake {
            Some(_) if output.remarks.had_disk_error => {
                self.is_frozen = true;
                return cx.exit("its program gave up after a disk error");
            }
            Some(mistake) => return self.fail(mistake.clone(), cx),
            None => {}
        }
        for printed in output.messages.iter().filter(|it| it.dest != SETUP_CLIENT) {
            match (self.config.find(&printed.src), self.config.find(&printed.dest)) {
                (_, Some(dest)) if self.misdirects_init_ok(dest, &printed.body, cx) => {
                    let what = format!(
                        "sent init_ok to {} (a reply's “dest” must be the request's “src”, which \
                         was {SETUP_CLIENT})",
                        printed.dest
                    );
                    self.fail(what.into(), cx);
                }
                (Some(src), Some(dest)) => self.send(src, dest, &printed.body, cx),
                (_, None) => self.unknown("dest", &printed.dest, cx),
                (None, _) => self.unknown("src", &printed.src, cx),
            }
        }
        // These come last, because they can lead to the program's next step.
        for printed in output.messages.iter().filter(|it| it.dest == SETUP_CLIENT) {
            self.on_setup_reply(&printed.body, cx);
        }
    }

    fn misdirects_init_ok(&self, dest: NodeId, body: &Body, cx: &Cx) -> bool {
        let is_peer = dest != cx.id() && !self.config.is_client(dest);
        self.awaited == Some(Setup::Init) && body.kind == "init_ok" && !is_peer
    }

    fn send(&mut self, src: NodeId, dest: NodeId, body: &Rc<Body>, cx: &mut Cx) {
        let mut message = Message::new(src, body.clone(), self.config.is_client(dest));
        if dest.0 < self.config.nodes {
            message.term = self.reports.state.as_ref().map_or_default(|state| state.term);
            message.sent_us = cx.true_time_us();
            message.route = self.loops.send(cx.id(), body);
            self.reports.sent.extend(self.config.is_lab.then(|| (dest, message.clone())));
        }
        cx.send(dest, message, WriteId::NONE);
    }

    fn unknown(&mut self, field: &str, name: &str, cx: &mut Cx) {
        let (name, names) = (quoted(name), &self.config.names);
        let (first, last) = (&names[0], &names[usize::from(self.config.nodes) - 1]);
        let others = if self.config.is_lab {
            " or a client (the lab has no services, so the nodes must keep the data themselves)"
        } else {
            ", a client or a service (take the names from init and from the request)"
        };
        let what = format!(
            "sent a message whose “{field}” is {name}, which is not a node ({first} to \
             {last}){others}"
        );
        self.fail(what.into(), cx);
    }

    fn fail(&mut self, mistake: Mistake, cx: &mut Cx) {
        if self.mistake.is_none() {
            self.mistake = Some(mistake);
            cx.exit("its program has failed");
        }
    }
}
