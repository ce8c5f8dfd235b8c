//! `design measure FILE`: a run's measurements as CSV, in total or over time.

use super::driver::watch_for_stop;
use crate::shared::output::out;
use crate::shared::play;
use crate::shared::status::Status;
use happens_before::design::answers::{Measured, measure_all};
use happens_before::design::{Metric, Period, Unit};
use happens_before::measure::SAMPLE_US;
use happens_before::run::{Run, seconds};
use std::path::PathBuf;

/// What to measure.
#[derive(clap::Args)]
pub struct Arguments {
    /// A design's scenario file, or - for standard input.
    file: PathBuf,
    /// Print rows for each interval of this length, instead of the totals after the warm-up.
    #[arg(long, value_name = "TIME", value_parser = interval)]
    every: Option<u64>,
}

fn interval(word: &str) -> Result<u64, String> {
    Some(super::sample_time(word)?).filter(|us| *us > 0).ok_or("expected a time above 0".into())
}

/// Prints each interval as soon as it has been played. It judges nothing.
pub fn run(arguments: &Arguments) -> Result<Status, Status> {
    let source = super::read(&arguments.file)?;
    let mut run = Run::new(source.played()).map_err(|_| Status::Unreadable)?;
    run.keep_no_checkpoints();
    run.keep_no_spans();
    let headings = Metric::ALL.iter().map(|it| it.word().replace('-', "_") + unit_of(*it).0);
    print([["from_s", "to_s", "subject"].map(String::from).into_iter().chain(headings).collect()]);

    let (is_stopped, end_us) = (watch_for_stop(), source.end_us());
    let (mut status, mut from_us) = (Status::Done, 0);
    while status == Status::Done && run.time_us() < end_us {
        let next_us = (run.time_us() + SAMPLE_US).min(end_us);
        status = play::seek(&mut run, Some(next_us), arguments.file.display());
        if is_stopped() {
            eprintln!(
                "warning: the measurements are partial: the run was stopped at {}",
                seconds(run.time_us())
            );
            status = Status::Unknown;
        }
        let to_us = run.time_us() / SAMPLE_US * SAMPLE_US;
        let is_last = status != Status::Done || next_us == end_us;
        if arguments.every.is_some_and(|us| to_us - from_us >= us || is_last && to_us > from_us) {
            print(
                measure_all(&run, Period::Between(from_us, to_us))
                    .iter()
                    .map(|it| row(it, from_us, to_us)),
            );
            from_us = to_us;
        }
    }
    if arguments.every.is_none() {
        let from_us = source.warm_up_us().unwrap_or(0).min(run.time_us());
        print(measure_all(&run, Period::Run).iter().map(|it| row(it, from_us, run.time_us())));
    }
    Ok(status)
}

/// The suffix of a metric's column heading, and the divisor that converts its values to that unit.
fn unit_of(metric: Metric) -> (&'static str, f64) {
    match metric.unit() {
        Unit::Duration => ("_ms", 1e3),
        Unit::Share => ("_percent", 1e4),
        Unit::Rate => ("_per_s", 1.0),
        _ => ("", 1.0),
    }
}

fn row(measured: &Measured, from_us: u64, to_us: u64) -> Vec<String> {
    let number = |value: u64, divisor: f64| (value as f64 / divisor).to_string();
    let mut row = vec![number(from_us, 1e6), number(to_us, 1e6), measured.subject.clone()];
    let cell =
        |&metric: &Metric| measured.get(metric).map(|value| number(value, unit_of(metric).1));
    row.extend(Metric::ALL.iter().map(|metric| cell(metric).unwrap_or_default()));
    row
}

fn print(rows: impl IntoIterator<Item = Vec<String>>) {
    let mut writer = csv::Writer::from_writer(Vec::new());
    for row in rows {
        writer.write_record(row).expect("all rows have the same length");
    }
    out!("{}", String::from_utf8_lossy(&writer.into_inner().expect("memory can be written")));
}
