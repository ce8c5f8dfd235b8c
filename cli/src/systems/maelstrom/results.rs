//! `results.edn`: a test's verdicts and figures, under the keys that Maelstrom uses.

use super::report::{Report, Verdict};
use happens_before::run::{Conclusion, VerdictStatus};
use happens_before::world::World;
use happens_before_maelstrom::edn::{self, string};
use happens_before_maelstrom::{self as maelstrom, Counts, Live, Operation, Quantiles, Workload};
use std::collections::BTreeMap;
use std::fmt::Display;

/// How many repeated IDs are listed.
const DUPLICATES_MAX: usize = 48;

/// A check that is not judged is valid, as in Maelstrom.
fn validity(verdict: Option<&Verdict>) -> String {
    match verdict.map(|it| (it.status, string(&it.detail))) {
        Some((VerdictStatus::Violated, why)) => format!(":valid? false, :error {why}"),
        Some((VerdictStatus::Unknown, why)) => format!(":valid? :unknown, :error {why}"),
        _ => ":valid? true".to_string(),
    }
}

pub fn text(report: &Report, live: &Live, workload: Workload) -> String {
    let usual = maelstrom::DECLARATION.checks;
    let [behaviour, results, answers, availability, messages, latency] =
        std::array::from_fn(|check| {
            validity(report.verdicts.iter().find(|it| it.name == usual[check].plain))
        });
    let of_lab = report.verdicts.iter().filter(|it| usual.iter().all(|own| own.plain != it.name));
    let of_lab: Vec<String> =
        of_lab.map(|it| format!("{} {{{}}}", string(it.name), validity(Some(it)))).collect();
    let raft = match of_lab.join(",\n        ") {
        checks if checks.is_empty() => checks,
        checks => format!("\n :raft {{{checks}}},"),
    };
    let summary = &report.summary;
    let by_type = summary.by_type.iter().map(|(kind, it)| format!(":{kind} {{{}}}", counts(it)));
    let by_type = by_type.collect::<Vec<_>>().join(",\n                ");
    let per_op = |count: u64| match summary.operations.started {
        0 => String::new(),
        started => format!(", :msgs-per-op {:?}", count as f32 / started as f32),
    };
    let net =
        |sent, received| format!(":send-count {sent}, :recv-count {received}, :msg-count {sent}");
    let (by_clients, by_servers) = (summary.client_messages, summary.server_messages);
    let (received, between_servers) = (live.traffic.received, live.received_between_servers());
    let all = net(by_clients + by_servers, received) + &per_op(by_clients + by_servers);
    let clients = net(by_clients, received - between_servers);
    let servers = net(by_servers, between_servers) + &per_op(by_servers);
    let details = details(live.world(), workload).into_iter();
    let details: String = details.map(|entry| format!(",\n            {entry}")).collect();
    let latencies = summary.latency.map_or_default(|it| format!(", :latencies {}", quantiles(it)));
    let (stats, fraction) = (counts(&summary.operations), summary.availability().unwrap_or(1.0));
    let valid = match report.claims.conclusion() {
        Conclusion::Holds => "true",
        Conclusion::Violated => "false",
        _ => ":unknown",
    };
    format!(
        "{{:perf {{{latency}{latencies}}},
 :exceptions {{{behaviour}}},
 :stats {{{answers}, {stats},
         :by-f {{{by_type}}}}},
 :availability {{{availability}, :ok-fraction {fraction:?}}},
 :net {{:all {{{all}}},
       :clients {{{clients}}},
       :servers {{{servers}}},
       {messages}}},
 :workload {{{results}{details}}},{raft}
 :valid? {valid}}}
"
    )
}

fn counts(Counts { started, ok, failed, unknown }: &Counts) -> String {
    format!(":count {started}, :ok-count {ok}, :fail-count {failed}, :info-count {unknown}")
}

/// In whole milliseconds.
fn quantiles(times: Quantiles) -> String {
    let [min, median, p95, p99, max] =
        [times.min_us, times.median_us, times.p95_us, times.p99_us, times.max_us]
            .map(|us| us / 1_000);
    format!("{{0 {min}, 0.5 {median}, 0.95 {p95}, 0.99 {p99}, 1 {max}}}")
}

fn spaced(items: impl IntoIterator<Item = impl Display>) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(" ")
}

fn keywords(names: &[String]) -> String {
    spaced(names.iter().map(|name| format!(":{}", name.replace(' ', "-"))))
}

/// The entries of `:workload` besides its verdict. A test that stopped early has none.
fn details(world: &World, workload: Workload) -> Vec<String> {
    let Some(checked) = maelstrom::report(world) else { return Vec::new() };
    let operations = || maelstrom::operations(world);
    let mut entries = match workload {
        Workload::Broadcast | Workload::GSet => set(world),
        Workload::GCounter | Workload::PnCounter => counter(operations()),
        Workload::UniqueIds => unique_ids(operations()),
        Workload::LinKv => vec![format!(":failures [{}]", spaced(&checked.keys_violated))],
        Workload::Kafka => vec![format!(":error-types ({})", keywords(&checked.anomalies))],
        Workload::TxnRwRegister | Workload::TxnListAppend if !checked.ruled_out.is_empty() => {
            vec![format!(":not #{{{}}}", keywords(&checked.ruled_out))]
        }
        _ => Vec::new(),
    };
    if !checked.anomalies.is_empty() {
        entries.push(format!(":anomaly-types [{}]", keywords(&checked.anomalies)));
    }
    entries
}

fn set(world: &World) -> Vec<String> {
    let Some(set) = maelstrom::set_results(world) else { return Vec::new() };
    let mut entries =
        vec![format!(":attempt-count {}", set.attempted), format!(":stable-count {}", set.stable)];
    for (key, values) in
        [("lost", &set.lost), ("never-read", &set.never_read), ("stale", &set.stale)]
    {
        entries.push(format!(":{key}-count {}", values.len()));
        entries.push(format!(":{key} ({})", spaced(values)));
    }
    entries.extend(set.stable_latency.map(|it| format!(":stable-latencies {}", quantiles(it))));
    entries
}

fn counter(operations: impl Iterator<Item = Operation>) -> Vec<String> {
    let (mut certain, mut possible, mut reads) = (0, Vec::new(), Vec::new());
    for operation in operations {
        let Ok(value) = operation.value.parse::<i64>() else { continue };
        match (operation.function, operation.kind) {
            ("add", "ok") => certain += value,
            ("add", "info") => possible.push(value),
            ("read", "ok") if operation.is_final => reads.push(value),
            _ => {}
        }
    }
    let ranges = sums(certain, possible).into_iter().map(|(low, high)| format!("[{low} {high}]"));
    vec![format!(":final-reads ({})", spaced(reads)), format!(":acceptable ({})", spaced(ranges))]
}

/// The sums of `certain` and any of the `possible` deltas, as sorted ranges that include their ends.
fn sums(certain: i64, mut possible: Vec<i64>) -> Vec<(i64, i64)> {
    // Small deltas close the gaps, which keeps the ranges few.
    possible.sort_unstable_by_key(|delta| delta.unsigned_abs());
    let mut ranges = vec![(certain, certain)];
    for delta in possible {
        let shifted: Vec<_> =
            ranges.iter().map(|(low, high)| (low + delta, high + delta)).collect();
        ranges.extend(shifted);
        ranges.sort_unstable();
        ranges.dedup_by(|later, earlier| {
            let touches = later.0 <= earlier.1 + 1;
            earlier.1 = if touches { earlier.1.max(later.1) } else { earlier.1 };
            touches
        });
    }
    ranges
}

fn unique_ids(operations: impl Iterator<Item = Operation>) -> Vec<String> {
    let (mut attempted, mut ids) = (0, BTreeMap::<String, u64>::new());
    for operation in operations {
        attempted += u64::from(operation.kind == "invoke");
        if operation.kind == "ok" {
            *ids.entry(edn::from_json(&operation.value, false)).or_default() += 1;
        }
    }
    let duplicated = || ids.iter().filter(|(_, count)| **count > 1);
    let listed = duplicated().take(DUPLICATES_MAX).map(|(id, count)| format!("{id} {count}"));
    vec![
        format!(":attempted-count {attempted}"),
        format!(":acknowledged-count {}", ids.values().sum::<u64>()),
        format!(":duplicated-count {}", duplicated().count()),
        format!(":duplicated {{{}}}", spaced(listed)),
    ]
}

#[cfg(test)]
mod tests {
    #[test]
    fn acceptable_sums_have_gaps_until_small_deltas_fill_them() {
        assert_eq!(super::sums(10, vec![]), [(10, 10)]);
        assert_eq!(super::sums(10, vec![5, -1]), [(9, 10), (14, 15)]);
        assert_eq!(super::sums(10, vec![4, 0, 2, 1]), [(10, 17)]);
    }
}
