//! What was judged: each claim of an input, with its verdict or the reason why it has none. This is
//! the only place that decides whether a result is a success.

use super::effects::Played;
use crate::declare::CheckKind;
use crate::language::{Kind, Scenario, listed};
use crate::run::expect::verdict::{Verdict, VerdictStatus};
use crate::run::{Run, seconds};
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;

/// The most claims that one sentence names.
const NAMED_MAX: usize = 8;

const GOAL_IS_SKIPPED: &str = "a goal is a task for the reader";

/// What a result amounts to, from best to worst.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "lowercase"))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[non_exhaustive]
pub enum Conclusion {
    /// Nothing is violated, and everything that was asked has been judged.
    #[default]
    Holds,
    /// The work was stopped or reached a limit, or a claim could not be decided.
    Unknown,
    /// A claim is violated.
    Violated,
}

/// Where a claim comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ClaimKind {
    /// A check of the protocol, of a history or of a table.
    Check,
    /// An `always` or `never` line.
    Invariant,
    /// An `expect` line, or anything else that one particular run must show.
    Expectation,
    /// A `goal` line.
    Goal,
    /// A line that asks for something, such as a fault or a request. It holds if it has had its effect.
    Action,
}

impl ClaimKind {
    /// The kind of the line with this text, as a [`Verdict`] has it.
    pub(crate) fn of_line(text: &str) -> ClaimKind {
        match text.split(' ').next() {
            Some("always" | "never") => ClaimKind::Invariant,
            _ => ClaimKind::Expectation,
        }
    }
}

/// What became of a claim. Of several runs, the last status in this order stands for all.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
#[non_exhaustive]
pub enum ClaimStatus {
    /// The tool does not look at such a claim.
    Skipped,
    /// It was looked at, but the run gave it nothing to examine.
    NotJudged,
    /// A goal that has not been reached, which fails no run.
    NotReached,
    /// It was examined, and it holds.
    Holds,
    /// It is violated, but the input expects that or does not promise it.
    ViolatedAsExpected,
    /// It could not be decided.
    Unknown,
    /// It does not hold.
    Violated,
}

impl ClaimStatus {
    /// Its name in reports.
    pub const fn word(self) -> &'static str {
        match self {
            ClaimStatus::Skipped | ClaimStatus::NotJudged => "not judged",
            ClaimStatus::NotReached => "not reached",
            ClaimStatus::Holds => "holds",
            ClaimStatus::ViolatedAsExpected => "violated, as expected",
            ClaimStatus::Unknown => "unknown",
            ClaimStatus::Violated => "violated",
        }
    }

    /// Whether the claim was examined, whatever came of that.
    pub fn is_judged(self) -> bool {
        self > ClaimStatus::NotJudged
    }
}

impl From<Conclusion> for ClaimStatus {
    /// The status of a claim that stands for a whole result, such as one scenario among many.
    fn from(conclusion: Conclusion) -> ClaimStatus {
        match conclusion {
            Conclusion::Holds => ClaimStatus::Holds,
            Conclusion::Unknown => ClaimStatus::Unknown,
            Conclusion::Violated => ClaimStatus::Violated,
        }
    }
}

/// One thing that an input says is true.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Claim {
    /// A check's plain name, the text of a line, or a goal's description.
    pub name: String,
    /// Where it comes from.
    pub kind: ClaimKind,
    /// What became of it.
    pub status: ClaimStatus,
    /// The evidence for its verdict, or why it has none.
    pub reason: String,
    /// Whether the user has written or named this very claim, so that only a verdict can be a success.
    pub is_asked: bool,
}

impl Claim {
    /// A claim that the user has not asked about in particular.
    #[doc(hidden)]
    pub fn new(kind: ClaimKind, name: impl Into<String>, status: ClaimStatus) -> Claim {
        Claim { name: name.into(), kind, status, reason: String::new(), is_asked: false }
    }

    /// The same, with this reason.
    #[doc(hidden)]
    pub fn because(self, reason: impl Into<String>) -> Claim {
        Claim { reason: reason.into(), ..self }
    }

    /// The same, as the subject of the user's question.
    #[doc(hidden)]
    pub fn asked(self) -> Claim {
        Claim { is_asked: true, ..self }
    }

    /// The claim that a verdict is about. Once the run `is_over`, a line that is not due is undecided.
    #[doc(hidden)]
    pub fn of_verdict(verdict: &Verdict, is_over: bool) -> Claim {
        let is_line = verdict.formal.is_empty();
        let kind = if is_line { ClaimKind::of_line(&verdict.plain) } else { ClaimKind::Check };
        let claim = |status| Claim {
            is_asked: verdict.line > 0,
            ..Claim::new(kind, &verdict.plain, status).because(verdict.reason())
        };
        claim(match verdict.status() {
            VerdictStatus::Holds => ClaimStatus::Holds,
            VerdictStatus::Violated if verdict.fails => ClaimStatus::Violated,
            VerdictStatus::Violated => ClaimStatus::ViolatedAsExpected,
            VerdictStatus::NotDue if is_over => {
                return claim(ClaimStatus::Unknown).because("the run ends before this is decided");
            }
            VerdictStatus::Unknown if !verdict.is_pending => ClaimStatus::Unknown,
            // That includes a check for which it is too early to tell, if no line demands it.
            _ => ClaimStatus::NotJudged,
        })
    }

    /// The claim of a scenario's line, if it makes one, for a tool that does not judge it.
    #[doc(hidden)]
    pub fn skipped(line: &Kind, reason: &str) -> Option<Claim> {
        let (kind, name) = match line {
            Kind::Always(_) | Kind::Never(_) => (ClaimKind::Invariant, line.to_string()),
            Kind::Expect(_) => (ClaimKind::Expectation, line.to_string()),
            Kind::Goal(goal) => (ClaimKind::Goal, goal.text.clone()),
            _ => return None,
        };
        Some(Claim::new(kind, name, ClaimStatus::Skipped).because(reason))
    }

    /// What this claim alone amounts to.
    pub fn conclusion(&self) -> Conclusion {
        match self.status {
            ClaimStatus::Violated => Conclusion::Violated,
            ClaimStatus::Unknown => Conclusion::Unknown,
            status if self.is_asked && !status.is_judged() => Conclusion::Unknown,
            _ => Conclusion::Holds,
        }
    }
}

/// Everything that an input claims, as far as it has been judged.
///
/// ```
/// use happens_before::run::{Conclusion, Run};
///
/// let scenario = "protocol raft\nat 1900ms crash all\nexpect leader within 1s of crash\nend 2s";
/// let mut run = Run::new(scenario).expect("a valid scenario");
/// assert!(run.finish().iter().all(|verdict| !verdict.fails));
/// // Nothing has failed, but the run ends before the deadline.
/// assert_eq!(run.claims().conclusion(), Conclusion::Unknown);
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Claims {
    claims: Vec<Claim>,
    doubts: Vec<String>,
}

impl Claims {
    /// Whether the result is a success. It is not if there is no claim at all.
    pub fn conclusion(&self) -> Conclusion {
        let doubt = (!self.doubts.is_empty()).then_some(Conclusion::Unknown);
        self.iter().map(Claim::conclusion).chain(doubt).max().unwrap_or(Conclusion::Unknown)
    }

    /// The claims, in the order in which they were added.
    pub fn iter(&self) -> impl Iterator<Item = &Claim> {
        self.claims.iter()
    }

    /// Adds a claim.
    #[doc(hidden)]
    pub fn push(&mut self, claim: Claim) {
        self.claims.push(claim);
    }

    /// Says why the result as a whole cannot be a success, for example that a limit was reached.
    #[doc(hidden)]
    pub fn doubt(&mut self, reason: impl Into<String>) {
        let reason = reason.into();
        if !self.doubts.contains(&reason) {
            self.doubts.push(reason);
        }
    }

    /// The reasons that [`doubt`](Claims::doubt) has added.
    pub fn doubts(&self) -> &[String] {
        &self.doubts
    }

    /// Adds the claims of those lines of a scenario that a tool does not judge.
    #[doc(hidden)]
    pub fn skip_lines(
        &mut self,
        scenario: &Scenario,
        reason: &str,
        is_skipped: impl Fn(&Kind) -> bool,
    ) {
        let lines = scenario.lines().filter(|(_, line)| is_skipped(line));
        self.extend(lines.filter_map(|(_, line)| Claim::skipped(line, reason)));
    }

    /// Whether a limit was reached or a claim was left undecided, which no other run can make up for.
    #[doc(hidden)]
    pub fn is_undecided(&self) -> bool {
        !self.doubts.is_empty() || self.iter().any(|claim| claim.status == ClaimStatus::Unknown)
    }

    /// Keeps only these claims.
    #[doc(hidden)]
    pub fn retain(&mut self, is_kept: impl Fn(&Claim) -> bool) {
        self.claims.retain(is_kept);
    }

    /// Makes every claim the question, except those that are skipped.
    #[doc(hidden)]
    pub fn ask_about_all(&mut self) {
        let looked_at = self.claims.iter_mut().filter(|it| it.status != ClaimStatus::Skipped);
        looked_at.for_each(|claim| claim.is_asked = true);
    }

    /// Skips the goals, for a tool that plays other runs than the one that they were written for.
    #[doc(hidden)]
    pub fn skip_goals(&mut self) {
        for goal in self.claims.iter_mut().filter(|claim| claim.kind == ClaimKind::Goal) {
            (goal.status, goal.reason) = (ClaimStatus::Skipped, GOAL_IS_SKIPPED.into());
        }
    }

    /// Makes the check with this plain name the question. The other claims are skipped, except that
    /// the scenario's actions must still have their effect.
    #[doc(hidden)]
    pub fn ask_only_about(&mut self, check: &str) {
        for claim in self.claims.iter_mut().filter(|claim| claim.kind != ClaimKind::Action) {
            claim.is_asked = claim.kind == ClaimKind::Check && claim.name == check;
            if !claim.is_asked {
                claim.status = ClaimStatus::Skipped;
                claim.reason = format!("the search is only for “{check}”");
            }
        }
        if !self.iter().any(|claim| claim.is_asked && claim.kind == ClaimKind::Check) {
            let missing = Claim::new(ClaimKind::Check, check, ClaimStatus::NotJudged);
            self.push(missing.because("no run has that check").asked());
        }
    }

    /// Adds the claims of another input, such as the same scenario under another protocol.
    #[doc(hidden)]
    pub fn append(&mut self, other: Claims) {
        other.doubts.into_iter().for_each(|reason| self.doubt(reason));
        self.claims.extend(other.claims);
    }

    /// Adds another run of the same input. A claim counts as judged if any run has judged it. The
    /// result does not depend on the order of the runs, except for the order of its claims.
    #[doc(hidden)]
    pub fn merge(&mut self, other: Claims) {
        other.doubts.into_iter().for_each(|reason| self.doubt(reason));
        for (place, claim) in other.claims.into_iter().enumerate() {
            let place = place.min(self.claims.len());
            // It is usually in the same place, which also keeps two equal lines apart.
            let (before, rest) = self.claims.split_at_mut(place);
            let is_same = |it: &&mut Claim| it.kind == claim.kind && it.name == claim.name;
            let Some(known) = rest.iter_mut().chain(before).find(is_same) else {
                self.claims.push(claim);
                continue;
            };
            known.is_asked |= claim.is_asked;
            if claim.status > known.status
                || claim.status == known.status && claim.reason < known.reason
            {
                (known.status, known.reason) = (claim.status, claim.reason);
            }
        }
    }

    /// Names the claims with this status, in one clause for each reason: "“a” and “b” (the reason)".
    #[doc(hidden)]
    pub fn clauses(&self, status: ClaimStatus) -> Vec<String> {
        let claims = || self.iter().filter(|claim| claim.status == status);
        let clause = |reason: &str| {
            let names = distinct(claims().filter(|it| it.reason == reason).map(|it| &*it.name));
            let mut shown =
                Vec::from_iter(names.iter().take(NAMED_MAX).map(|it| format!("“{it}”")));
            if names.len() > NAMED_MAX {
                shown.push(format!("{} more", names.len() - NAMED_MAX));
            }
            format!("{} ({reason})", listed(shown.iter().map(String::as_str)))
        };
        distinct(claims().map(|claim| &*claim.reason)).into_iter().map(clause).collect()
    }
}

/// The texts in order, without repetitions.
fn distinct<'a>(texts: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut seen = BTreeSet::new();
    texts.filter(|text| seen.insert(*text)).collect()
}

/// One line for each claim or doubt that keeps the result from being a success.
impl fmt::Display for Claims {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for claim in self.iter().filter(|it| it.conclusion() != Conclusion::Holds) {
            writeln!(f, "{}: {}: {}", claim.status.word(), claim.name, claim.reason)?;
        }
        self.doubts.iter().try_for_each(|doubt| writeln!(f, "unknown: {doubt}"))
    }
}

impl From<Claim> for Claims {
    fn from(claim: Claim) -> Claims {
        Claims::from_iter([claim])
    }
}

impl FromIterator<Claim> for Claims {
    fn from_iter<I: IntoIterator<Item = Claim>>(claims: I) -> Claims {
        Claims { claims: claims.into_iter().collect(), doubts: Vec::new() }
    }
}

impl Extend<Claim> for Claims {
    fn extend<I: IntoIterator<Item = Claim>>(&mut self, claims: I) {
        self.claims.extend(claims);
    }
}

impl Run {
    /// The scenario's claims, after [`finish`](Run::finish): its checks, its lines and its goals.
    /// Every tool takes its result from their [`conclusion`](Claims::conclusion).
    pub fn claims(&self) -> Claims {
        self.claims_of(&self.verdicts())
    }

    /// Like [`claims`](Run::claims), with only these of the run's verdicts.
    #[doc(hidden)]
    pub fn claims_of(&self, verdicts: &[Verdict]) -> Claims {
        let (limit, switched_off) = (self.limit_before(self.length_us()), self.switched_off());
        let all = verdicts.iter().chain(&switched_off);
        let mut claims: Claims = all.map(|it| Claim::of_verdict(it, limit.is_none())).collect();
        // The assertions have a verdict only once one has failed.
        let checks = self.declaration().checks.iter();
        for check in checks.filter(|it| it.kind() == CheckKind::Assertions) {
            if verdicts.iter().all(|verdict| verdict.formal != check.formal) {
                claims.push(Claim::new(ClaimKind::Check, check.plain, ClaimStatus::Holds));
            }
        }
        claims.extend(self.goals().into_iter().map(|goal| {
            let status = goal.reached.map_or(ClaimStatus::NotReached, |_| ClaimStatus::Holds);
            Claim::new(ClaimKind::Goal, goal.text, status)
        }));
        let until_us = self.length_us().max(self.head_us);
        claims.extend(
            Played::of(self).claims(&self.index.lines, until_us).into_iter().map(|it| it.1),
        );
        if let Some(limit) = limit {
            claims.doubt(format!("the run reached {limit} at {}", seconds(self.time_us())));
        }
        claims
    }
}

#[cfg(test)]
mod tests {
    use super::ClaimStatus::*;
    use super::*;

    fn check(name: &str, status: ClaimStatus) -> Claim {
        Claim::new(ClaimKind::Check, name, status).because("why")
    }

    #[test]
    fn only_a_verdict_on_what_was_asked_is_a_success() {
        for (status, unasked, asked) in [
            (Skipped, Conclusion::Holds, Conclusion::Unknown),
            (NotJudged, Conclusion::Holds, Conclusion::Unknown),
            (Holds, Conclusion::Holds, Conclusion::Holds),
            (ViolatedAsExpected, Conclusion::Holds, Conclusion::Holds),
            (Unknown, Conclusion::Unknown, Conclusion::Unknown),
            (Violated, Conclusion::Violated, Conclusion::Violated),
        ] {
            let with = |claim| Claims::from_iter([check("other", Holds), claim]).conclusion();
            assert_eq!(with(check("it", status)), unasked, "{status:?}");
            assert_eq!(with(check("it", status).asked()), asked, "{status:?}");
        }
    }

    #[test]
    fn no_claim_is_no_success_and_neither_is_a_doubt() {
        assert_eq!(Claims::default().conclusion(), Conclusion::Unknown);
        for (status, conclusion) in [(Holds, Conclusion::Unknown), (Violated, Conclusion::Violated)]
        {
            let mut claims = Claims::from(check("it", status));
            claims.doubt("a limit was reached");
            assert_eq!(claims.conclusion(), conclusion);
        }
    }

    #[test]
    fn one_run_that_judges_a_claim_is_enough_and_one_that_leaves_it_undecided_is_too_many() {
        for (statuses, merged) in [([NotJudged, Holds], Holds), ([Holds, Unknown], Unknown)] {
            for order in [[0, 1], [1, 0]] {
                let mut all = Claims::default();
                order.iter().for_each(|run| all.merge(check("it", statuses[*run]).into()));
                assert_eq!(all, check("it", merged).into());
            }
        }
    }

    #[test]
    fn a_question_about_one_check_skips_the_others_and_names_them() {
        let all =
            Claims::from_iter([check("a", NotJudged), check("b", Violated), check("c", Holds)]);
        for (name, conclusion) in
            [("a", Conclusion::Unknown), ("c", Conclusion::Holds), ("d", Conclusion::Unknown)]
        {
            let mut claims = all.clone();
            claims.ask_only_about(name);
            assert_eq!(claims.conclusion(), conclusion, "{name}");
        }
        let mut claims = all;
        claims.ask_only_about("c");
        assert_eq!(claims.clauses(Skipped), ["“a” and “b” (the search is only for “c”)"]);
    }

    #[test]
    fn a_line_about_the_whole_run_has_a_verdict_so_far_only_if_there_is_no_end() {
        let text = "protocol raft\nexpect leader\nnever n1 term > 9\nat 2s crash all\n";
        let so_far = |text: &str, line, time_us| {
            let mut run = Run::new(text).expect("a valid scenario");
            run.seek(time_us);
            run.verdicts_so_far().into_iter().find(|it| it.line == line).map(|it| it.detail)
        };
        assert_eq!(so_far(text, 2, 1_500_000).as_deref(), Some("holds so far: the leader is n3"));
        assert_eq!(
            so_far(text, 2, 30_000_000).as_deref(),
            Some("not met so far: there is no leader")
        );
        assert!(
            so_far(text, 3, 1_500_000).is_some_and(|it| it.starts_with("holds so far: the value"))
        );
        assert_eq!(so_far(&format!("{text}end 5s"), 2, 1_500_000), None);
    }
}
