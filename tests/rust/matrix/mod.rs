//! The fault matrix: the verdicts of every protocol under every fault, compared with an audit that
//! shares no code with the checkers.
//!
//! Each case is played twice. The first run ends with its faults still in force. The second has the
//! same past, and goes on to repair everything and read everything back.
//!
//! | If the audit finds | Then |
//! |---|---|
//! | Data lost or out of balance | The check that denies this must not hold, neither before the repair nor after the reads. A check that is only about past events may hold before |
//! | Data that was refused, never asked for, or is there twice | The same, after the reads. If no check denies this, some other must be violated |
//! | Only damaged records | No check of stored data may hold |
//! | Any harm within the fault model, with safe settings | The test fails, because the audit or the protocol is wrong. So it does if a promised check of stored data is violated there without harm |
//!
//! A run must also name exactly the lines that leave the fault model. Protocols to which clients
//! entrust no data have no audit. A push plays one case in 40, and `--nocapture` prints the counts.

mod audits;
mod cases;
mod subjects;

use crate::test_seeds::{nightly_share, random_seeds};
use audits::{Harm, Seen};
use cases::{Case, Cluster, END_MS, Texts};
use happens_before::draw::Purpose;
use happens_before::faults::FAULTS;
use happens_before::protocols::DECLARATIONS;
use happens_before::rng::Rng;
use happens_before::run::{Run, VerdictStatus};
use std::collections::{BTreeMap, BTreeSet};
use subjects::{About, Claim, SUBJECTS, Subject};

/// What the cases of one protocol came to.
#[derive(Default)]
struct Tally {
    cases: u64,
    /// The cases in which the audit found harm that a check denies.
    harmed: u64,
    /// Those of them in which a check was violated by the end of the audit.
    violated: u64,
    /// The cases in which the audit could not read the data back.
    unreadable: u64,
    /// The cases with a wrong verdict.
    wrong: u64,
    /// For each kind of wrong verdict, how often it came, and the first scenario that shows it.
    examples: BTreeMap<String, (u64, String)>,
}

fn play(text: &str) -> Run {
    let mut run = Run::new(text).unwrap_or_else(|it| panic!("{}", it[0].render(text, "case.hb")));
    run.keep_no_checkpoints();
    run.finish();
    run
}

fn holds(run: &Run, check: &str) -> bool {
    assert!(run.declaration().checks.iter().any(|it| it.formal == check), "no check “{check}”");
    run.verdicts().iter().any(|it| it.formal == check && it.status() == VerdictStatus::Holds)
}

/// Whether there are records, and all of them are on disks with a damaged one.
fn has_only_damaged_disks(run: &Run) -> bool {
    let disks = run.world().kernel.nodes.iter().map(|node| &node.disk);
    let mut used = disks.filter(|disk| disk.written > 0).peekable();
    used.peek().is_some() && used.all(|disk| !disk.rotten.is_empty())
}

/// A case after both of its runs.
struct Played<'a> {
    subject: &'a Subject,
    case: &'a Case,
    texts: Texts,
    run: Run,
    audited: Run,
}

/// What is wrong, and the scenario that shows it.
type Mistake<'a> = (String, &'a str);

impl Played<'_> {
    /// What the audit of a run finds, if it compares with what c1 had been told by this time.
    fn audit(&self, audited: &Run, told_by_us: u64) -> Vec<Harm> {
        self.subject.audit.map_or(vec![], |audit| audit(&Seen::new(audited, told_by_us)))
    }

    /// Whether the case destroys synced records, and there is no such harm without that.
    fn is_harmed_by_disks(&self, harm: Harm) -> bool {
        if !["wipe", "disk lies", "disk corrupts"].contains(&self.case.fault) {
            return false;
        }
        let sound = self.texts.audited.lines().filter(|it| !it.contains("ms disk "));
        let sound: String = sound.map(|it| it.replace("ms wipe ", "ms kill ") + "\n").collect();
        !self.audit(&play(&sound), u64::MAX).contains(&harm)
    }

    /// The checks that hold although the audit refutes them.
    fn false_verdicts(&self, harms: &[Harm]) -> Vec<Mistake<'_>> {
        let Played { case, texts, run, audited, .. } = self;
        let earlier = self.audit(audited, END_MS * 1000);
        // A damaged record is not intact, although it keeps the audit from reading.
        let is_damaged = earlier.contains(&Harm::Unreadable)
            && has_only_damaged_disks(run)
            && has_only_damaged_disks(audited);
        // No check can foresee what a bug will do, and a bug may spoil the audit's own reads. So with a
        // bug it is enough that the run fails once the harm is there.
        let has_bug = case.variant.contains("with bug");
        let mut mistakes = Vec::new();
        for &Claim { check, denies, about } in self.subject.claims {
            let counts = || about != About::Disks || self.is_harmed_by_disks(denies);
            if about != About::Past && holds(run, check) {
                // An unsafe setting may cause its harm only after the repair.
                let was_there =
                    || counts() && (case.variant.is_empty() || self.is_harmed_by_disks(denies));
                if earlier.contains(&denies) && !has_bug && was_there() {
                    mistakes.push((
                        format!("{check} holds, but the audit finds: {denies:?}"),
                        &*texts.scenario,
                    ));
                } else if is_damaged {
                    mistakes.push((
                        format!("{check} holds, but the records are damaged"),
                        &*texts.scenario,
                    ));
                }
            }
            let is_caught = has_bug && !audited.violations().is_empty();
            if harms.contains(&denies) && holds(audited, check) && !is_caught && counts() {
                mistakes.push((
                    format!("{check} holds after the audit has found: {denies:?}"),
                    &*texts.audited,
                ));
            }
        }
        mistakes
    }

    fn is_tolerated(&self, fault: &str) -> bool {
        let fault = FAULTS.iter().find(|it| it.word == fault).unwrap();
        fault.is_tolerated(self.run.declaration(), self.run.parsed())
    }

    /// Within its fault model and with safe settings, a protocol loses nothing and breaks no promise.
    /// So this finds false alarms, of the audit and of the checks.
    fn false_alarm(&self, is_harmed: bool) -> Option<Mistake<'_>> {
        let is_safe = self.texts.faults.iter().all(|it| self.is_tolerated(it.1));
        let promises_data = self.subject.claims.iter().any(|it| it.about != About::Past);
        if !is_safe || !promises_data || !self.case.variant.is_empty() {
            return None;
        }
        let declaration = self.run.declaration();
        let is_promised = |check: &str| {
            self.subject.claims.iter().any(|it| it.check == check && it.about != About::Past)
                && declaration.promises.iter().any(|it| {
                    it.check == check && it.timing == "asynchronous" && it.given.is_empty()
                })
        };
        let mut violated = self
            .audited
            .violations()
            .iter()
            .map(|it| declaration.checks[usize::from(it.check)].formal);
        let what = match violated.find(|it| is_promised(it)) {
            // Damage to the only copy is a loss, whatever the protocol does about it.
            _ if self.case.fault == "disk corrupts" && is_harmed => return None,
            Some(check) => format!("within the fault model, {check} is violated"),
            None if is_harmed => "within the fault model, the audit finds harm".to_string(),
            None => return None,
        };
        Some((what, &self.texts.audited))
    }

    /// The run must name exactly the lines that have left the fault model.
    fn wrong_departures(&self) -> Option<Mistake<'_>> {
        let idle = self.run.without_effect();
        let is_departure = |(line, fault): &&(u32, &str)| {
            !self.is_tolerated(fault) && idle.iter().all(|it| it.0 != *line)
        };
        let expected: BTreeSet<u32> =
            self.texts.faults.iter().filter(is_departure).map(|it| it.0).collect();
        let named: BTreeSet<u32> = self.run.departures().iter().map(|it| it.line).collect();
        (named != expected).then(|| {
            ("the wrong lines are said to leave the fault model".into(), &*self.texts.scenario)
        })
    }
}

fn judge(subject: &Subject, case: &Case, texts: Texts, tally: &mut Tally) {
    let (run, audited) = (play(&texts.scenario), play(&texts.audited));
    let played = Played { subject, case, texts, run, audited };
    let harms = played.audit(&played.audited, u64::MAX);
    let is_harmed = subject.claims.iter().any(|it| harms.contains(&it.denies));
    let mut mistakes = played.false_verdicts(&harms);
    mistakes.extend(played.false_alarm(is_harmed));
    // Not every protocol has a check against invented data, but none may invent any unnoticed.
    if harms.contains(&Harm::Invented)
        && !subject.claims.iter().any(|it| it.denies == Harm::Invented)
        && played.audited.violations().is_empty()
    {
        mistakes.push((
            "no check is violated, but the audit finds: Invented".into(),
            &played.texts.audited,
        ));
    }
    mistakes.extend(played.wrong_departures());

    let has_violation = !played.audited.violations().is_empty();
    tally.cases += 1;
    tally.harmed += u64::from(is_harmed);
    tally.violated += u64::from(is_harmed && has_violation);
    tally.unreadable += u64::from(!is_harmed && harms.contains(&Harm::Unreadable));
    tally.wrong += u64::from(!mistakes.is_empty());
    for (what, text) in mistakes {
        let what = format!("{what} ({}{})", case.fault, case.variant.replace('\n', ", "));
        tally.examples.entry(what).or_insert_with(|| (0, text.to_string())).0 += 1;
    }
}

/// Plays one in `share` of a protocol's cases.
fn play_cases(subject: &'static Subject, seed: u64, share: u64) -> Tally {
    let (mut tally, mut rng) = (Tally::default(), Rng::new(seed, Purpose::Generate, 1));
    let plain = Cluster::new(subject, "").unwrap_or_else(|| panic!("{}", subject.protocol));
    for variant in plain.variants() {
        let Some(cluster) = Cluster::new(subject, &variant) else { continue };
        for case in cluster.cases(&variant) {
            let seed = rng.between(0, 1_000_000);
            if rng.between(1, share) == 1 {
                judge(subject, &case, cluster.texts(&case, seed), &mut tally);
            }
        }
    }
    tally
}

fn assert_no_wrong_verdict(share: u64) {
    let seed = random_seeds(0..1).start;
    let only = std::env::var("HAPPENS_BEFORE_PROTOCOLS").unwrap_or_default();
    let is_chosen =
        |it: &&Subject| only.is_empty() || only.split(',').any(|name| name == it.protocol);
    let mut failures = String::new();
    println!("protocol              cases  harmed  violated  unreadable  wrong");
    for subject in SUBJECTS.iter().filter(is_chosen) {
        let Tally { cases, harmed, violated, unreadable, wrong, examples } =
            play_cases(subject, seed, share);
        let protocol = subject.protocol;
        println!("{protocol:20} {cases:6} {harmed:7} {violated:9} {unreadable:11} {wrong:6}");
        for (what, (count, text)) in examples {
            failures += &format!("\n{protocol}, {count} times: {what}\n{text}");
        }
    }
    assert!(failures.is_empty(), "{failures}");
}

#[test]
fn every_protocol_is_in_the_matrix() {
    for declaration in DECLARATIONS {
        assert!(SUBJECTS.iter().any(|it| it.protocol == declaration.name), "{}", declaration.name);
    }
}

#[test]
fn no_verdict_contradicts_the_audit_in_a_sample() {
    assert_no_wrong_verdict(40);
}

#[test]
#[ignore = "long"]
fn no_verdict_contradicts_the_audit() {
    assert_no_wrong_verdict(nightly_share());
}
