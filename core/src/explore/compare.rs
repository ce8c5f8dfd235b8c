//! Runs one scenario under several protocols, with the same seeds, network, faults and clients, and
//! reports what each costs. It does not rank them.
//!
//! The faults of a `chaos` line depend on the protocol. If they would differ under another, the
//! line is replaced with one line per fault, so that both protocols face the same ones.

use super::check_counts::is_about_a_check;
use crate::declare::Family;
use crate::language::{Action, Diagnostic, Kind, Property, Scenario, set_seed};
use crate::protocols::Registered;
use crate::run::{
    Claim, ClaimKind, ClaimStatus, Claims, Conclusion, Counts, OnProgress, Run, Verdict,
};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// One protocol's results in a comparison.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Column {
    /// The protocol's name in scenarios, such as `raft`.
    pub protocol: String,
    /// The protocol's display name.
    pub title: String,
    /// How many of the scenario's lines were set aside because this protocol does not support them.
    pub aside: u32,
    /// The number of runs, one for each seed.
    pub runs: u32,
    /// Runs with a violation that the scenario does not expect, of a check or of an `always` or `never`
    /// line.
    pub violated: u32,
    /// Runs that reached a limit, or whose history could not be judged within the budget.
    pub unknown: u32,
    /// What this protocol could not apply in a run, each as a clause, such as a crash of the leader if it
    /// has none. Such a run has had it easier.
    pub not_applied: Vec<String>,
    /// The number of runs that the counts cover. They are those with the seeds under which every
    /// protocol with figures has applied everything. It is 0 if this protocol has no figures.
    pub counted_runs: u32,
    /// The median of each count over those runs. Each median is taken separately.
    pub counts: Counts,
}

/// Runs a scenario to its end under each protocol and seed. If `seeds` is
/// empty, it uses the scenario's own seed.
///
/// # Errors
/// The scenario is invalid, or cannot run under one of the protocols.
pub fn side_by_side(
    text: &str,
    protocols: &[&Registered],
    seeds: &[u64],
) -> Result<Vec<Column>, Vec<Diagnostic>> {
    Comparison::of(text, protocols, seeds, |_, _| {}).map(|comparison| comparison.columns)
}

/// Everything that [`side_by_side`] finds.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Comparison {
    /// One for each protocol.
    pub columns: Vec<Column>,
    /// For each column, what its runs have judged.
    pub claims: Vec<Claims>,
}

impl Comparison {
    /// Like [`side_by_side`].
    ///
    /// # Errors
    /// The scenario is invalid, or cannot run under one of the protocols.
    pub fn of(
        text: &str,
        protocols: &[&Registered],
        seeds: &[u64],
        on_progress: OnProgress,
    ) -> Result<Comparison, Vec<Diagnostic>> {
        let original = Run::new(text)?;
        let original_seed = [original.parsed().seed()];
        let seeds = if seeds.is_empty() { &original_seed } else { seeds };
        let mut comparison = Comparison::default();
        // For each protocol and seed, the counts of a run that has applied everything.
        let mut all_counts: Vec<Vec<Option<Counts>>> = Vec::new();
        for declaration in protocols.iter().map(|it| it.declaration) {
            let mut column = Column {
                protocol: declaration.name.to_string(),
                title: declaration.title.to_string(),
                aside: original.switched(declaration.name)?.aside.len() as u32,
                ..Column::default()
            };
            let (mut counts, mut all) = (Vec::new(), Claims::default());
            for &seed in seeds {
                let run = Comparison::run(&original, declaration.name, seed)?;
                let claims = run.claims_in_comparison(original.parsed());
                column.runs += 1;
                let done = all_counts.len() * seeds.len() + counts.len() + 1;
                on_progress(done as u64, (protocols.len() * seeds.len()) as u64);
                column.violated += u32::from(claims.conclusion() == Conclusion::Violated);
                column.unknown += u32::from(claims.is_undecided());
                let not_applied = run.not_applied(original.parsed());
                counts.push(not_applied.is_empty().then(|| run.counts()));
                for clause in not_applied {
                    if !column.not_applied.contains(&clause) {
                        column.not_applied.push(clause);
                    }
                }
                all.merge(claims);
            }
            all_counts.push(counts);
            comparison.columns.push(column);
            comparison.claims.push(all);
        }
        let has_figures = |counts: &&Vec<Option<Counts>>| counts.iter().any(Option::is_some);
        let is_shared =
            |seed: &usize| all_counts.iter().filter(has_figures).all(|it| it[*seed].is_some());
        for (column, counts) in comparison.columns.iter_mut().zip(&all_counts) {
            let shared = (0..seeds.len()).filter(is_shared).filter_map(|seed| counts[seed].clone());
            let shared = Vec::from_iter(shared);
            (column.counted_runs, column.counts) =
                (shared.len() as u32, Counts::median_of(&shared));
        }
        Ok(comparison)
    }

    /// Plays a scenario with this seed under another protocol, for as long as under its own.
    ///
    /// # Errors
    /// The scenario cannot run under that protocol.
    pub fn run(original: &Run, protocol: &str, seed: u64) -> Result<Run, Vec<Diagnostic>> {
        // Switch the protocol for each seed separately, because the faults that `chaos` draws for that
        // seed may have to be written out.
        let seeded = Run::new(&set_seed(original.text(), original.parsed(), seed))?;
        let mut run = Run::new(&seeded.switched(protocol)?.text)?;
        if run.length_us() != original.length_us() {
            run = Run::new(&run.parsed().with_end(original.length_us()).to_string())?;
        }
        run.finish();
        Ok(run)
    }
}

#[doc(hidden)]
impl Run {
    /// What a comparison judges in this finished run of the `original` scenario under some protocol:
    /// the checks, and the `always` and `never` lines that the protocol can express.
    pub fn claims_in_comparison(&self, original: &Scenario) -> Claims {
        let is_compared = |line: &Kind| match line {
            Kind::Always(Property::Field { field, .. })
            | Kind::Never(Property::Field { field, .. }) => {
                self.declaration().name == original.protocol() || self.has_field(field)
            }
            Kind::Always(Property::NoLeader) | Kind::Never(Property::Leader(_)) => {
                let mut states = self.declaration().states.iter();
                self.declaration().name == original.protocol()
                    || states.any(|state| state.family == Family::Leads)
            }
            line => matches!(line, Kind::Always(_) | Kind::Never(_)),
        };
        let is_judged = |verdict: &Verdict| {
            !verdict.formal.is_empty()
                || is_compared(&self.parsed().statements[verdict.line as usize - 1].kind)
        };
        let verdicts: Vec<Verdict> = self.verdicts().into_iter().filter(is_judged).collect();
        let mut claims = self.claims_of(&verdicts);
        // The faults that `chaos` draws may have been written out as lines, which need have no effect.
        claims.retain(|it| it.kind != ClaimKind::Action || it.status == ClaimStatus::Unknown);
        // A line that demands a check is listed too, so that a report can say if it was not judged.
        for verdict in verdicts.iter().filter(|it| it.line > 0 && !it.formal.is_empty()) {
            let line = self.parsed().statements[verdict.line as usize - 1].kind.to_string();
            let claim = Claim::of_verdict(verdict, true);
            if claim.status <= ClaimStatus::Holds {
                claims.push(Claim { kind: ClaimKind::of_line(&line), name: line, ..claim });
            }
        }
        for (_, line) in original.lines() {
            let is_kept = self.parsed().lines().any(|(_, own)| own == line);
            let reason = match line {
                _ if is_kept && (is_compared(line) || is_about_a_check(line)) => continue,
                Kind::Goal(_) if is_kept => continue,
                Kind::Always(_) | Kind::Never(_) => {
                    format!("it has no meaning under {}", self.declaration().title)
                }
                _ => "an `expect` line need not hold under every protocol".to_string(),
            };
            claims.extend(Claim::skipped(line, &reason));
        }
        claims.skip_goals();
        for clause in self.not_applied(original) {
            claims.doubt(format!("{} could not apply {clause}", self.declaration().title));
        }
        claims
    }

    /// The faults, requests and initial logs of the `original` scenario that this finished run has not
    /// had, each as a clause with the reason.
    pub fn not_applied(&self, original: &Scenario) -> Vec<String> {
        let (scenario, protocol) = (self.parsed(), original.protocol());
        let shapes_run = |line: &Kind| match (line, line.action()) {
            (_, Some(Action::Say(_) | Action::Set { .. })) => false,
            (_, Some(_)) => true,
            (Kind::Client { .. } | Kind::Log { .. } | Kind::Chaos(_), _) => true,
            _ => line.fault().is_some(),
        };
        let known = original.disabled_lines(protocol);
        let disabled = scenario.disabled_lines(protocol).into_iter();
        let disabled = disabled.filter(|it| shapes_run(it) && !known.contains(it));
        let disabled = disabled.map(|line| format!("“{line}”: it has no meaning there"));
        let missed = self.faults_without_target().into_iter();
        disabled.chain(missed.map(|(line, why)| format!("“{line}”: {why}"))).collect()
    }

    fn has_field(&self, field: &str) -> bool {
        let nodes = self.names().iter().filter_map(|name| self.inspect(name));
        nodes.flatten().any(|(name, _)| name == field)
    }
}
