//! Connects the director and the checks to a run. The first violation ends the test.

use super::declare::check;
use super::director::{Cue, Director};
use super::hints::Rule;
use super::progress::{Rates, Stall};
use super::safety::Safety;
use crate::declare::{Backend, Config};
use crate::judge::Invariants;
use crate::process::Member;
use happens_before::check::{Checker, Finding, Findings, Judgement};
use happens_before::chunks::Chunked;
use happens_before::process::{Effect, EffectOf, NodeId};
use happens_before::world::Kernel;
use std::rc::Rc;

#[derive(Clone)]
pub struct Judge {
    /// The history, and the checks that the lab shares with the protocol `maelstrom`.
    pub base: Invariants,
    pub safety: Safety,
    director: Director,
    rates: Rates,
    /// How many lines of the history the director has seen.
    lines_seen: usize,
    /// What the present handler has violated.
    violation: Option<Finding>,
    has_failed: bool,
    /// Why progress cannot be judged.
    excuse: Option<String>,
}

impl Checker<Member> for Judge {
    fn new(servers: u16) -> Judge {
        Judge {
            base: Invariants::new(servers),
            safety: Safety::default(),
            director: Director::new(),
            rates: Rates::default(),
            lines_seen: 0,
            violation: None,
            has_failed: false,
            excuse: None,
        }
    }

    fn booted(&mut self, id: NodeId, member: &Member, records: &Chunked<Rc<str>>) {
        self.base.booted(id, member, records);
    }

    fn after_handler(
        &mut self,
        id: NodeId,
        member: &Member,
        effects: &[EffectOf<Member>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        self.has_failed |= self.violation.is_some();
        found.extend(self.violation.take());
        let Some(config) = self.base.config.clone() else { return };
        // After the test, a program can still fail, but the history is complete.
        if !self.base.is_finished() || id.0 < kernel.servers {
            self.base.after_handler(id, member, effects, kernel, found);
        }
        if self.base.is_finished() {
            return;
        }
        for effect in effects {
            if let Effect::Send { to, message, .. } = effect
                && id.0.max(to.0) < kernel.servers
            {
                self.director.observer.note_send((id, *to), message, kernel);
                let flood = self.rates.count([id, *to], kernel.now_us, &config);
                found.extend(flood.map(|it| self.explain_stall(it, Rule::EndRetries, &config)));
            }
        }
        for line in self.base.history.iter_from(self.lines_seen) {
            self.director.note_line(line, kernel);
        }
        self.lines_seen = self.base.history.len();
        if !found.is_empty() {
            self.has_failed = true;
            let is_known = |it: &Finding| found.iter().any(|known| known.check == it.check);
            let invalid = self.finish().filter(|it| it.check == check::RESULTS && !is_known(it));
            found.extend(invalid);
        }
    }

    fn heap_size(&self, later: Option<&Judge>) -> usize {
        self.base.heap_size(later.map(|it| &it.base))
            + self.safety.heap_size(later.map(|it| &it.safety))
    }

    fn undecided(&self, check: u8) -> Option<String> {
        match (check, &self.base.config.as_ref()?.backend) {
            (..=check::STATE_MACHINE, Backend::Missing(why)) => Some(why.to_string()),
            (check::RESULTS..=check::PROGRESS, _) if !self.base.is_finished() => {
                Some("the lab has not finished its faults and its last reads".to_string())
            }
            (check::RESULTS | check::ANSWERS, _) if !self.has_failed => self.base.undecided(check),
            (check::PROGRESS, _) => self.excuse.clone(),
            _ => None,
        }
    }

    fn committed(&self) -> u64 {
        self.safety.committed()
    }
}

impl Judge {
    pub fn judgement(&self, check: u8) -> Judgement {
        match check {
            check::ANSWERS | check::PROGRESS if self.has_failed => {
                Judgement::not_judged("the test stopped at its first violation")
            }
            ..check::PROGRESS => self.base.judgement(check),
            check::PROGRESS => Judgement::of(self.director.served, "request", "requests"),
            _ => self.safety.judgement(check),
        }
    }

    /// Runs after each handler, before [`after_handler`](Checker::after_handler) sees its effects.
    pub fn coordinate(&mut self, id: NodeId, member: &mut Member, kernel: &mut Kernel) {
        let Some(config) = self.base.config.clone() else { return };
        let is_over = self.base.is_finished() || matches!(config.backend, Backend::Missing(_));
        match member {
            Member::Node(node) => {
                node.reports.is_test_over = self.base.is_finished();
                node.is_frozen = self.has_failed && !node.is_starting();
                let changes = std::mem::take(&mut node.reports.changes);
                if !self.has_failed {
                    let mut checked = changes.iter().map(|it| self.safety.check(id, it, &config));
                    self.violation = checked.find_map(Result::err);
                }
                if std::mem::take(&mut node.has_heard_peer) {
                    self.director.observer.note_receipt(id, kernel.now_us);
                }
                if self.director.watches(id) && !is_over {
                    kernel.schedule_turn(kernel.now_us);
                }
            }
            Member::Client(_) if is_over => {}
            // The director must first see how this client's operation has ended.
            Member::Client(client) if !client.entries.is_empty() => {
                kernel.schedule_turn(kernel.now_us)
            }
            Member::Client(client) => {
                // The nodes get to answer `init` first.
                if kernel.now_us > 0 {
                    self.direct(&config, kernel);
                }
                if client.is_free()
                    && self.violation.is_none()
                    && let Some(call) = self.director.take_call(id, kernel)
                {
                    client.call(call);
                }
            }
            Member::Service(..) => {}
        }
    }

    fn direct(&mut self, config: &Config, kernel: &mut Kernel) {
        while self.violation.is_none()
            && !self.base.is_finished()
            && let Some(cue) = self.director.advance(config, kernel)
        {
            self.violation = match cue {
                Cue::Check => self.invalid_result(config),
                Cue::Finish => self.finish(),
                // An invalid result says more, and may be the reason.
                Cue::Stalled(Stall::Violated(stall, rule)) => self
                    .invalid_result(config)
                    .or_else(|| Some(self.explain_stall(stall, rule, config))),
                Cue::Stalled(Stall::Unknown(why)) => {
                    self.excuse = Some(why);
                    self.finish().filter(|it| it.check == check::RESULTS)
                }
            };
        }
    }

    fn invalid_result(&mut self, config: &Config) -> Option<Finding> {
        let violation = self.base.judge_results(config, &Default::default()).err()?;
        Some(self.with_hint(violation, config))
    }

    fn finish(&mut self) -> Option<Finding> {
        let (config, mut found) = (self.base.config.clone()?, Findings::default());
        self.base.finish(&config, &mut found);
        found.into_iter().next().map(|violation| self.with_hint(violation, &config))
    }

    fn explain_stall(&self, mut stall: Finding, mut rule: Rule, config: &Config) -> Finding {
        if let (Some((node, index)), Rule::Replicate | Rule::EndRetries) =
            (self.safety.needless_removal(), rule)
        {
            let name = config.name(node);
            stall.statement += &format!(" {name} removed its entry {index} without a conflict.");
            rule = Rule::TruncateOnConflict;
        }
        stall.hint(rule.hint())
    }

    fn with_hint(&self, finding: Finding, config: &Config) -> Finding {
        if finding.check != check::RESULTS {
            return finding;
        }
        let blamed = (finding.index as u32).checked_sub(1);
        self.director.observer.explain(finding, blamed, config)
    }
}
