//! The verdict on a test, and the report that the command prints.

use super::ended::{Ended, LAG_US};
use super::plan::Test;
use crate::shared::output::{counted, plain};
use happens_before::check::Judgement;
use happens_before::diagram::duration_text;
use happens_before::run::{
    Claim, ClaimKind, ClaimStatus, Claims, Conclusion, VerdictStatus, seconds,
};
use happens_before_maelstrom::lab::Coverage;
use happens_before_maelstrom::{
    self as maelstrom, Live, Options, Quantiles, Summary, common_errors, summary,
};
use serde_json::{Value, json};

/// The index of the check that a node fails by exiting, hanging or printing something wrong.
const BEHAVIOUR: u8 = 0;
/// The index of the check of the workload's results.
const RESULTS: usize = 1;

/// How many kinds of error the report lists.
const ERRORS_MAX: usize = 4;
/// How many of the latest losses of unsynced records it lists.
const LOSSES_MAX: usize = 3;

/// One check and its outcome.
pub struct Verdict {
    pub name: &'static str,
    pub status: VerdictStatus,
    /// What it has examined, what is wrong, or why it has no result.
    pub detail: String,
    /// `detail` without its log excerpt, because the text report prints the log separately.
    brief: String,
    /// Whether the test asks for this check.
    applies: bool,
}

pub struct Report {
    pub claims: Claims,
    /// In the order of the declaration.
    pub verdicts: Vec<Verdict>,
    pub summary: Summary,
    /// What a run of the Raft lab has not judged.
    pub coverage: Coverage,
    /// What a pass of its challenge does not show.
    pub caveats: Vec<String>,
    /// Whether it would pass, had it not checked a weaker model than was asked for.
    pub is_only_approximate: bool,
    nodes_never_met: bool,
    figures: Vec<(&'static str, String)>,
    warnings: Vec<String>,
}

/// The test in a few words.
pub fn heading(test: &Test) -> String {
    let (Options { workload, rate, nodes, time_limit_us, .. }, seed) = (test.options, test.number);
    let (nodes, time) = (counted(nodes.into(), "node"), duration_text(time_limit_us));
    if let Some(stage) = test.stage {
        return format!("{} ({}), {nodes}, seed {seed}", stage.name, stage.title);
    }
    let requests = match test.rate_period_us / 1_000_000 {
        1 => counted(rate, "request"),
        seconds => format!("{} requests", rate as f64 / seconds as f64),
    };
    format!("{}, {nodes}, {requests} per second for {time}, seed {seed}", workload.word())
}

impl Verdict {
    fn of(live: &Live, check: u8) -> Verdict {
        let world = live.world();
        let violation = world.violations().iter().find(|it| it.check == check);
        let (status, detail) = match (violation, world.judgement(check, live.time_us())) {
            (Some(violation), _) => (VerdictStatus::Violated, violation.statement.clone()),
            _ if !live.applies(check) => (VerdictStatus::NotJudged, "no target is set".to_string()),
            (_, Judgement::Holds(examined)) => (VerdictStatus::Holds, examined),
            (_, Judgement::NotJudged(why)) => (VerdictStatus::NotJudged, why),
            (_, Judgement::Unknown(why)) if live.is_finished() => (VerdictStatus::Unknown, why),
            _ => (VerdictStatus::Unknown, "the test stopped early".to_string()),
        };
        let summary =
            violation.filter(|_| check == BEHAVIOUR).map(|it| world.evidence(it)).and_then(|it| {
                let hint = it.hint.as_ref().map_or_default(|it| format!(" Hint: {it}"));
                Some(it.summary.clone()? + &hint)
            });
        Verdict {
            applies: violation.is_some() || live.applies(check),
            brief: summary.unwrap_or_else(|| detail.clone()),
            name: world.members.declaration().checks[usize::from(check)].plain,
            status,
            detail,
        }
    }

    fn claim(&self) -> Claim {
        let status = match self.status {
            VerdictStatus::Holds => ClaimStatus::Holds,
            VerdictStatus::NotJudged => ClaimStatus::NotJudged,
            VerdictStatus::Violated => ClaimStatus::Violated,
            _ => ClaimStatus::Unknown,
        };
        Claim::new(ClaimKind::Check, self.name, status).because(&self.brief)
    }
}

impl Report {
    pub fn of(ended: &Ended, test: &Test) -> Report {
        // The last check is the simulator's own, and says nothing about a program.
        let checks = 0..ended.live.world().members.declaration().checks.len() as u8 - 1;
        let verdicts: Vec<Verdict> = checks.map(|check| Verdict::of(&ended.live, check)).collect();
        let mut claims: Claims = verdicts.iter().map(Verdict::claim).collect();
        let world = ended.live.world();
        let nodes_never_met = maelstrom::nodes_never_met(world);
        let summary = summary(world).unwrap_or_default();
        let (mut figures, mut warnings) = (figures(&summary, ended), warnings(ended, test));
        // A correct program loses unsynced records too, so they matter only after a violation.
        if claims.conclusion() == Conclusion::Violated {
            figures.extend(losses(ended).into_iter().map(|it| ("Unsynced data", it)));
        }
        let coverage = test.stage.map(|stage| Coverage::of(stage, world)).unwrap_or_default();
        if let Some(why) = coverage.missing().filter(|_| claims.conclusion() == Conclusion::Holds) {
            claims.doubt(why);
            warnings.push(format!("this run does not pass its stage, because {why}."));
        }
        let caveats = maelstrom::caveats(world);
        Report {
            claims,
            verdicts,
            summary,
            coverage,
            caveats,
            is_only_approximate: false,
            nodes_never_met,
            figures,
            warnings,
        }
    }

    /// Withdraws a pass if the level `checked` stood in for these models.
    pub fn approximate(&mut self, models: &[String], checked: &str) {
        let results = &mut self.verdicts[RESULTS];
        if models.is_empty() {
            return;
        }
        let why = format!(
            "no violation of {checked} was found, but {} cannot be checked in full",
            models.join(" and ")
        );
        self.is_only_approximate = self.claims.conclusion() == Conclusion::Holds;
        self.claims.doubt(&why);
        if results.status == VerdictStatus::Holds {
            (results.status, results.brief, results.detail) =
                (VerdictStatus::Unknown, why.clone(), why);
        }
    }

    /// The report for the page, and for scripts.
    pub fn json(&self, test: &Test) -> Value {
        let check = |it: &Verdict| json!({ "name": it.name, "status": it.status.word(), "detail": it.detail });
        let figure = |(name, value): &(&str, String)| json!({ "name": name, "value": value });
        json!({
            "test": heading(test),
            "status": self.claims.conclusion(),
            "checks": self.verdicts.iter().map(check).collect::<Value>(),
            "figures": self.figures.iter().map(figure).collect::<Value>(),
            "warnings": self.warnings,
        })
    }

    /// The figures, the checks, and the log of a node that failed.
    pub fn text(
        &self,
        ended: &Ended,
        names: &[String],
        tail_of_log: impl Fn(&str) -> Vec<String>,
    ) -> String {
        let rows = self.figures.iter().map(|(name, value)| format!("{name:<16}{value}"));
        let mut lines: Vec<String> = rows.chain([String::new()]).collect();
        let (mut asked, off): (Vec<_>, Vec<_>) = self.verdicts.iter().partition(|it| it.applies);
        asked.sort_by_key(|it| it.status != VerdictStatus::Violated);
        for Verdict { name, status, brief, .. } in asked {
            let word = if *status == VerdictStatus::Violated { "VIOLATED" } else { status.word() };
            lines.push(format!("{word:>10}  {name}: {brief}"));
        }
        if !off.is_empty() {
            lines.push(format!(
                "not judged  {} without a target",
                counted(off.len() as u64, "check")
            ));
        }
        let mistake = ended.live.world().violations().iter().find(|it| it.check == BEHAVIOUR);
        if let Some(name) = mistake.and_then(|it| names.get(it.nodes.first()?.index())) {
            let tail = tail_of_log(name);
            let ends = if tail.is_empty() { "is empty." } else { "ends with:" };
            lines.extend([String::new(), format!("The log of {name} {ends}")]);
            lines.extend(tail.iter().map(|line| format!("  | {line}")));
        }
        lines.push(String::new());
        lines.extend(self.warnings.iter().map(|it| format!("warning: {it}")));
        lines.iter().map(|line| plain(line) + "\n").collect()
    }

    /// The last line is Maelstrom's, because scripts look for it.
    pub fn conclusion(&self) -> String {
        let verdict = match self.claims.conclusion() {
            Conclusion::Unknown if self.nodes_never_met => {
                "The result is unknown, because THE NODES NEVER EXCHANGED A MESSAGE. See the warning above.\n\
                 Errors occurred during analysis, but no anomalies found. ಠ~ಠ"
            }
            Conclusion::Holds => "The test passed.\nEverything looks good! ヽ(‘ー`)ノ",
            Conclusion::Violated => "The test FAILED.\nAnalysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻",
            _ => {
                "The result is unknown.\nErrors occurred during analysis, but no anomalies found. ಠ~ಠ"
            }
        };
        format!("\n{verdict}\n")
    }
}

fn figures(summary: &Summary, ended: &Ended) -> Vec<(&'static str, String)> {
    let counts = summary.operations;
    let operations = format!(
        "{} ({} ok, {} failed, {} unknown)",
        counts.started, counts.ok, counts.failed, counts.unknown
    );
    // Rounding down keeps a single failure from showing as 100%.
    let availability = (counts.ok * 10_000).checked_div(counts.started);
    let messages = summary.messages_per_op().map(|rate| {
        format!("{rate:.2} per operation between servers ({} in all)", summary.server_messages)
    });
    let driver = ended.most_late_us.map(duration_text).map(|most| match ended.live.lag_us() {
        0 => format!("kept up (at most {most} late)"),
        us => format!(
            "was more than {} late, or a node got no CPU, for {} of {} (at most {most} late)",
            duration_text(LAG_US),
            duration_text(us),
            seconds(ended.live.time_us())
        ),
    });
    let rows = [
        ("Operations", Some(operations)),
        ("Availability", availability.map(|it| format!("{}%", it as f64 / 100.0))),
        ("Messages", messages),
        ("Latency", summary.latency.map(quantiles)),
        ("Stable latency", summary.stable_latency.map(quantiles)),
        ("Driver", driver),
    ];
    let rows = rows.into_iter().filter_map(|(name, value)| Some((name, value?)));
    let errors = common_errors(ended.live.world()).into_iter().take(ERRORS_MAX);
    let errors = errors.map(|(count, error)| ("Errors", format!("{count} ended with {error}")));
    rows.chain(errors).collect()
}

fn losses(ended: &Ended) -> Vec<String> {
    let mut losses: Vec<String> = maelstrom::lost_writes(ended.live.world()).collect();
    if losses.len() > LOSSES_MAX {
        let count = losses.len();
        losses.splice(..count - LOSSES_MAX, [format!("{count} in all. These are the latest:")]);
    }
    losses
}

fn quantiles(times: Quantiles) -> String {
    let [median, p95, p99, max] =
        [times.median_us, times.p95_us, times.p99_us, times.max_us].map(duration_text);
    format!("median {median}, p95 {p95}, p99 {p99}, maximum {max}")
}

fn warnings(Ended { live, stalled, most_late_us }: &Ended, test: &Test) -> Vec<String> {
    let mut warnings = Vec::from_iter(maelstrom::warning(live.world()));
    if test.stage.is_some() && most_late_us.is_some() {
        if live.world().violations().iter().any(|it| it.check == BEHAVIOUR) {
            let why = "each node of the Raft lab runs in its own folder under node-files/, so a \
                       relative path inside your program or script leads there.";
            warnings.push(why.to_string());
        }
        if test.scenario.contains("\ndisk ") {
            let why = "real processes are only killed, which loses no writes, so this test cannot \
                       find a missing sync. A test in virtual time can.";
            warnings.push(why.to_string());
        }
    }
    if let Some(limit) = live.limit_reached() {
        warnings.push(format!(
            "the test stopped at {}, when it reached the limit of {limit}. Send fewer or smaller \
             messages, or lower --rate or --time-limit.",
            seconds(live.time_us())
        ));
    }
    if live.traffic.overflowed > 0 {
        let lost = counted(live.traffic.overflowed, "message");
        warnings
            .push(format!("the network or a paused node's inbox was full, and dropped {lost}."));
    }
    if live.lag_us() > live.time_us() / 20 {
        warnings.push(
            "the driver or the nodes lagged, so latencies are too high and some timeouts may not be your nodes' \
             fault. Use a less busy machine or, outside a challenge, a lower --rate."
                .to_string(),
        );
    }
    let stalled = stalled.iter().map(|node| &test.names[usize::from(*node)]);
    warnings
        .extend(stalled.map(|name| format!("{name} had stopped reading its input by the end.")));
    warnings
}
