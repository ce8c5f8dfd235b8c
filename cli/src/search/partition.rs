//! The part of `compare` that shows what the scenario's first partition costs each protocol.

use happens_before::diagram::duration_text;
use happens_before::explore::{Column, Comparison};
use happens_before::run::{PartitionReport, Run, Side};
use serde::Serialize;
use std::fmt::Write;

/// One protocol's report.
#[derive(Serialize)]
pub struct Report {
    protocol: String,
    #[serde(flatten)]
    report: PartitionReport,
}

/// A report for each column, from the scenario's own seed. It is empty unless every run has a
/// partition with clients on its sides.
pub fn reports(text: &str, columns: &[Column]) -> Vec<Report> {
    let Ok(own) = Run::new(text) else { return Vec::new() };
    let report = |column: &Column| {
        let run = Comparison::run(&own, &column.protocol, own.parsed().seed()).ok()?;
        Some(Report { protocol: column.protocol.clone(), report: run.partition_report()? })
    };
    columns.iter().map(report).collect::<Option<_>>().unwrap_or_default()
}

/// Rows that continue the table of costs. The protocols that are `idle` get no figures.
pub fn table(reports: &[Report], idle: &[String]) -> String {
    if reports.is_empty() {
        return String::new();
    }
    let mut out = String::from("\nthe first partition, with the scenario's own seed\n");
    let mut row = |heading: &str, cell: &dyn Fn(&PartitionReport) -> Option<String>| {
        let _ = write!(out, "{heading:<31}");
        for Report { protocol, report } in reports {
            let figure = cell(report).filter(|_| !idle.contains(protocol));
            let _ = write!(out, "{:>18}", figure.as_deref().unwrap_or("-"));
        }
        out.push('\n');
    };
    row("response time before it", &|report| report.latency_us.map(duration_text));
    for place in 0..reports.iter().map(|it| it.report.sides.len()).max().unwrap_or(0) {
        let mut of_side = |heading: &str, cell: fn(&Side) -> String| {
            row(heading, &|report| report.sides.get(place).map(cell));
        };
        of_side(&format!("side {}", place + 1), |side| side.servers.clone());
        of_side("  requests answered", |side| format!("{} of {}", side.answered, side.requests));
        of_side("  stale reads", |side| side.stale_reads.to_string());
        row("  lost writes", &|report| {
            let side = report.sides.get(place).filter(|_| report.is_healed);
            side.map(|side| side.lost_writes.to_string())
        });
    }
    row("time to converge after healing", &|report| report.converged_us.map(duration_text));
    out
}
