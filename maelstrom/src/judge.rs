//! The checks. A node's mistake is reported at once, and everything else when the clients finish.

use crate::advice::{self, Clues};
use crate::declare::{Backend, Config, check};
use crate::disks::Crashes;
use crate::generator::Generator;
use crate::history::{self, History, Line};
use crate::lag::Lag;
use crate::message::{Mistake, short};
use crate::process::Member;
use crate::results::{self, Verdict};
use crate::service::Service;
use crate::sets::SetResults;
use crate::summary::{self, Summary};
use crate::targets::{self, Miss};
use crate::task;
use happens_before::check::{Checker, Finding, Findings, Judgement, Violation};
use happens_before::chunks::Chunked;
use happens_before::language::listed;
use happens_before::process::{Effect, EffectOf, NodeId};
use happens_before::run::seconds;
use happens_before::view::Status;
use happens_before::world::{Cause, Kernel, TraceEvent, TraceEventKind};
use happens_before_histories::Report;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// How many of a node's last log lines a diagnosis quotes.
const LOG_LINES: usize = 3;
/// The most operations of a wrong history that a violation cites. The latest are kept.
const CITED_MAX: usize = 12;

#[derive(Clone, Default)]
pub struct Invariants {
    pub config: Option<Rc<Config>>,
    pub history: History,
    summary: Summary,
    /// When each client's latest operation started.
    called_us: BTreeMap<NodeId, u64>,
    /// The clients share it. It is kept here because a checkpoint must copy it.
    generator: Option<Generator>,
    /// How many messages the programs have sent, apart from their replies to the setup.
    sent: u64,
    logs: BTreeMap<NodeId, Vec<Rc<str>>>,
    /// Where the first node to fail was in its program, from the innermost line outwards.
    pub stack: Option<Vec<u32>>,
    pub clues: Clues,
    pub crashes: Crashes,
    done: BTreeSet<NodeId>,
    /// Whether something was still broken while the nodes should have been recovering.
    is_disturbed: bool,
    is_finished: bool,
    /// Whether the results are unknown because a node has not answered its final reads.
    pub lacks_final_reads: bool,
    pub report: Option<Rc<Report>>,
    pub set_results: Option<Rc<SetResults>>,
    /// What the checks without a violation said when the clients finished.
    judgements: BTreeMap<u8, Judgement>,
}

impl Checker<Member> for Invariants {
    fn new(_servers: u16) -> Invariants {
        Invariants::default()
    }

    fn booted(&mut self, _: NodeId, member: &Member, _: &Chunked<Rc<str>>) {
        if let Member::Node(node) = member {
            self.config = Some(node.config.clone());
        }
    }

    fn after_handler(
        &mut self,
        id: NodeId,
        member: &Member,
        effects: &[EffectOf<Member>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let Some(config) = self.config.clone() else { return };
        for effect in effects {
            if let Effect::Send { to, .. } = effect {
                self.clues.contacted.extend(Some(*to).filter(|to| !config.is_client(*to)));
                self.sent += u64::from(id.0 < config.nodes);
                self.clues.have_nodes_met |=
                    id.0 < config.nodes && id != *to && !config.is_client(*to);
            }
        }
        if !self.is_finished {
            self.watch_network(effects, &config, kernel);
        }
        // The lab has its own check of progress.
        if !config.is_lab {
            self.clues.stalls.watch(&config, kernel);
        }
        match member {
            Member::Node(node) => {
                let last = node.log.iter().skip(node.log.len().saturating_sub(LOG_LINES));
                last.cloned().collect::<Vec<_>>().clone_into(self.logs.entry(id).or_default());
                self.crashes.note_losses(id, &node.remarks.losses);
                if let Some(sign) = &node.remarks.network_use {
                    self.clues.network_use.get_or_insert_with(|| (id, sign.clone()));
                }
                if let Some(kind) = &node.misdirected {
                    self.clues.misdirected.get_or_insert_with(|| (id, kind.clone()));
                }
                match &node.unfinished {
                    Some(text) => self.clues.unfinished.insert(id, text.clone()),
                    None => self.clues.unfinished.remove(&id),
                };
                if let Some(mistake) = node.mistake.as_ref().filter(|_| self.stack.is_none()) {
                    self.stack =
                        Some(mistake.line.iter().chain(&mistake.callers).copied().collect());
                }
                found.extend(node.mistake.as_ref().map(|it| self.diagnosis(id, it, &config)));
            }
            Member::Client(client) => {
                if let Some((node, what)) = &client.complaint {
                    found.push(self.diagnosis(*node, &what.clone().into(), &config));
                }
                for entry in &client.entries {
                    if entry.ending.is_none() {
                        self.clues.outages.note(entry.request.kind(), id, &config, kernel);
                    }
                    if !config.is_lab {
                        self.clues.stalls.note(id, entry, &config, kernel);
                    }
                    self.enter(id, entry, kernel);
                }
                if client.is_done() && self.done.insert(id) && !self.is_finished {
                    let is_down = |id: NodeId| kernel.node(id).effective_status() == Status::Down;
                    let mut clients = kernel.ids().filter(|id| config.is_client(*id));
                    if clients.all(|id| self.done.contains(&id) || is_down(id)) {
                        self.finish(&config, found);
                    }
                }
            }
            Member::Service(Service::Sequential(store), _) => {
                self.clues.stale_read_us.extend(store.misled.map(|node| (node, kernel.now_us)));
            }
            Member::Service(..) => {}
        }
    }

    fn heap_size(&self, later: Option<&Invariants>) -> usize {
        self.history.weight(later.map(|later| &later.history), |_| 0) + 100 * self.logs.len()
    }

    fn undecided(&self, check: u8) -> Option<String> {
        let config = self.config.as_ref()?;
        match config.backend {
            Backend::Missing(why) if check <= check::LATENCY => Some(why.to_string()),
            _ if !(check::RESULTS..=check::LATENCY).contains(&check) => None,
            _ if !config.has_workload => Some("the scenario has no workload".to_string()),
            _ if !self.applies(check) => Some("no target is set".to_string()),
            _ if self.is_finished => match self.judgements.get(&check)? {
                Judgement::Unknown(why) => Some(why.clone()),
                _ => None,
            },
            _ => Some(format!(
                "this is judged when the clients have finished, at {} or later",
                seconds(config.final_us())
            )),
        }
    }

    fn applies(&self, check: u8) -> bool {
        let targets = self.config.as_ref().map(|config| config.targets).unwrap_or_default();
        match check {
            check::RESULTS..=check::LATENCY
                if self.config.as_ref().is_some_and(|it| !it.has_workload) =>
            {
                false
            }
            check::AVAILABILITY => targets.availability_ppm > 0,
            check::MESSAGES => targets.messages_per_op > 0,
            check::LATENCY => targets.median_latency_us > 0 || targets.max_latency_us > 0,
            _ => true,
        }
    }
}

impl Invariants {
    pub fn summary(&self) -> Summary {
        self.summary.clone()
    }

    pub fn is_finished(&self) -> bool {
        self.is_finished
    }

    pub fn generator(&mut self, kernel: &Kernel) -> &mut Generator {
        self.generator.get_or_insert_with(|| Generator::new(kernel.seed))
    }

    /// What a check that applies and is not [undecided](Check::undecided) has examined.
    pub fn judgement(&self, check: u8) -> Judgement {
        if check == check::BEHAVIOUR {
            let setup_replies = self.generator.as_ref().map_or_default(Generator::ready_nodes);
            return Judgement::of(self.sent + setup_replies, "message", "messages");
        }
        let unfinished = || Judgement::TooEarly("the clients have not finished".to_string());
        self.judgements.get(&check).cloned().unwrap_or_else(unfinished)
    }

    fn watch_network(&mut self, effects: &[EffectOf<Member>], config: &Config, kernel: &Kernel) {
        for effect in effects {
            let Effect::Send { to, message, .. } = effect else { continue };
            if config.is_client(*to) || config.is_client(message.src) {
                self.summary.client_messages += 1;
            } else {
                self.summary.server_messages += 1;
                self.clues.has_server_messages = true;
            }
        }
        if kernel.now_us > config.time_limit_us && !self.is_disturbed {
            let mut faults = kernel.open_faults();
            self.is_disturbed = faults.any(|it| it.node().is_none_or(|id| id.0 < config.nodes));
        }
    }

    fn enter(&mut self, client: NodeId, entry: &crate::client::Entry, kernel: &Kernel) {
        let called_us = self.called_us.entry(client).or_default();
        if entry.ending.is_none() {
            *called_us = kernel.now_us;
            self.clues.was_partitioned = self.clues.was_partitioned || kernel.links.has_cuts();
        }
        self.summary.count(&entry.request, entry.ending.as_ref());
        let (time_us, called_us) = (kernel.now_us, *called_us);
        // The client's next request may have become the cause of what is left of this step.
        let age = kernel.events.saturating_sub(kernel.cause) as usize;
        let cause = kernel.out.len().checked_sub(age).and_then(|it| kernel.out.get(it));
        let next = cause.filter(|it| {
            it.what == TraceEventKind::Request && entry.ending.is_some() && called_us < time_us
        });
        let event = next.map_or(kernel.cause, |it| it.cause);
        self.history.push(Line { entry: entry.clone(), client, time_us, called_us, event });
    }

    /// A node's mistake in one sentence, followed by its last log lines. If the program threw an
    /// exception, the sentence has the program's line, and the violation's index is the scenario's.
    fn diagnosis(&self, node: NodeId, mistake: &Mistake, config: &Config) -> Finding {
        let lines = &config.program_lines;
        let line = mistake.line.and_then(|line| lines.get((line as usize).checked_sub(1)?));
        let own = mistake.line.filter(|_| line.is_some());
        let place = own.map_or_default(|line| format!("At line {line}, "));
        let what = mistake.what.trim_end_matches('.');
        let callers = match listed(mistake.callers.iter().map(u32::to_string)) {
            _ if own.is_none() || mistake.callers.is_empty() => String::new(),
            only if mistake.callers.len() == 1 => {
                format!(" That code was called from line {only}.")
            }
            all => format!(" That code was called from lines {all}, innermost first."),
        };
        let statement = format!("{place}{} {what}.{callers}", config.name(node));
        let index = line.map_or_default(|line| u64::from(*line));
        let finding = Finding::new(check::BEHAVIOUR, node, statement).index(index);
        let Some(log) = self.logs.get(&node).filter(|log| !log.is_empty()) else { return finding };
        let quoted: Vec<String> = log.iter().map(|line| format!("“{line}”")).collect();
        finding.postscript(format_args!("Its log ends with {}.", quoted.join(", ")))
    }

    pub fn finish(&mut self, config: &Config, found: &mut Findings) {
        self.is_finished = true;
        if self.history.is_empty() {
            let why = "the clients made no requests";
            let others =
                (check::ANSWERS..=check::LATENCY).map(|it| (it, Judgement::not_judged(why)));
            self.judgements.extend(others);
            // Such a test must not pass.
            self.judgements.insert(check::RESULTS, Judgement::Unknown(why.to_string()));
            return;
        }
        self.summary.latency = summary::latencies(&self.history);
        if config.workload.is_set() {
            let results = SetResults::of(&self.history);
            self.summary.stable_latency = results.stable_latency;
            self.set_results = Some(Rc::new(results));
        }
        let lag = match &config.backend {
            Backend::Processes(transcript) => transcript.borrow().lag.clone(),
            _ => Lag::default(),
        };
        match self.judge_results(config, &lag) {
            Ok(judgement) => drop(self.judgements.insert(check::RESULTS, judgement)),
            Err(violation) => found.push(violation),
        }
        let (history, summary, clues) = (&self.history, &self.summary, &self.clues);
        for (check, outcome) in
            (targets::Test { history, summary, clues, config, lag: &lag }).judge()
        {
            match outcome {
                Ok(judgement) => drop(self.judgements.insert(check, judgement)),
                Err(Miss(statement)) => {
                    found.push(Finding::new(check, NodeId(0), statement).nodes([]).in_hindsight());
                }
            }
        }
    }

    /// A violation's index is 1 more than the event at which the blamed operation ended.
    pub fn judge_results(&mut self, config: &Config, lag: &Lag) -> Result<Judgement, Finding> {
        let (report, example) = match history::judge(&self.history, config, config.is_javascript())
        {
            Ok((report, example)) => (self.report.insert(report).clone(), example),
            Err(why) => {
                let why = format!("the history cannot be checked: {}", short(&why, 300));
                return Ok(Judgement::Unknown(why));
            }
        };
        match results::verdict(
            &self.history,
            &report,
            example.as_deref(),
            config,
            self.disturbance(config, lag),
        ) {
            Verdict::Valid => Ok(
                match task::doubt(&self.clues, config).or_else(|| crate::warnings::doubt(self)) {
                    Some(why) => Judgement::Unknown(why),
                    None => Judgement::of(report.operations as u64, "operation", "operations"),
                },
            ),
            Verdict::Unknown(why) => Ok(Judgement::Unknown(why)),
            Verdict::Unanswered(why) => {
                self.lacks_final_reads = true;
                Ok(Judgement::Unknown(why))
            }
            Verdict::Invalid(mut statement, line, others) => {
                if let Some(advice) = advice::for_result(line, &self.history, &self.clues, config) {
                    statement += &format!(" {advice}");
                }
                // The lab mentions a lost write only if it is evidence for its hint.
                let loss = line.and_then(|it| self.crashes.latest_loss(&[it.entry.node]));
                if let Some(loss) = loss.or(self.crashes.lost.last()).filter(|_| !config.is_lab) {
                    statement += &format!(" {}", loss.sentence(config));
                }
                let finding = Finding::new(check::RESULTS, NodeId(0), statement).in_hindsight();
                let cited =
                    others[others.len().saturating_sub(CITED_MAX)..].iter().copied().chain(line);
                let events = history::events_of(cited, &self.history).into_iter();
                let finding = events.fold(finding, |finding, event| finding.step(event, ""));
                let Some(line) = line else { return Err(finding.nodes([])) };
                Err(finding.nodes([line.client, line.entry.node]).index(u64::from(line.event) + 1))
            }
        }
    }

    /// Why the nodes may not have been able to recover before the final reads.
    fn disturbance(&self, config: &Config, lag: &Lag) -> Option<String> {
        if self.is_disturbed {
            let why = "a node was down or cut off after the time limit, so it could not catch up";
            return Some(why.to_string());
        }
        let late_us = lag.within(config.time_limit_us, config.final_us());
        (2 * late_us > config.recovery_us).then(|| lag.excuse("the nodes may not have caught up"))
    }
}

/// Leads from an invalid result to the moment and the messages of its operation.
pub fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Option<Cause> {
    let (&[client, node], check::RESULTS) = (&violation.nodes[..], violation.check) else {
        return None;
    };
    let event = trace.get((violation.index as usize).checked_sub(1)?)?;
    let (from, to) =
        if event.what == TraceEventKind::Receive { (event.peer, client) } else { (client, node) };
    let what = if to == client { "reply" } else { "request" };
    let (sender, receiver) = (names.get(from.index())?, names.get(to.index())?);
    Some(Cause {
        sentence: format!("{sender} sent this {what} to {receiver} at {}.", seconds(event.time_us)),
        time_us: Some(event.time_us),
        arrows: vec![(from.0, to.0)],
    })
}

/// What a violation is traced back to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Blame {
    /// The scenario's line at which a program failed.
    Line(u64),
    /// The event at which an operation with an invalid result ended.
    Event(u64),
}

impl Blame {
    /// None if the violation has no single cause.
    pub fn of(violation: &Violation) -> Option<Blame> {
        match (violation.check, violation.index) {
            (check::BEHAVIOUR, line @ 1..) => Some(Blame::Line(line)),
            (check::RESULTS, index @ 1..) => Some(Blame::Event(index - 1)),
            _ => None,
        }
    }
}
