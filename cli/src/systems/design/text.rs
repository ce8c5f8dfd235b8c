//! Formats a report for the terminal.

use crate::shared::output::{counted, plain};
use happens_before::design::DataError;
use happens_before::design::answers::{Remedy, Report};
use happens_before::run::seconds;
use std::io::Write;
use tabwriter::TabWriter;

pub fn report(report: &Report, shows_all: bool) -> String {
    let mut out = String::new();
    if report.partial {
        out += "PARTIAL: the work was stopped, and this covers only what had been played.\n";
    }
    let answer = [&report.headline].into_iter().chain(&report.likely_cause);
    for sentence in answer.chain(&report.details).filter(|it| !it.is_empty()) {
        out += &format!("{}\n", plain(sentence));
    }
    let (folded, shown): (Vec<_>, Vec<_>) =
        report.tables.iter().partition(|it| it.is_folded && !shows_all);
    let histories = match folded.is_empty() {
        true => report.data_errors.len(),
        false => report.is_about_data.into(),
    };
    out.extend(report.data_errors.iter().take(histories).map(history));
    let (others, best): (Vec<_>, Vec<_>) =
        report.remedies.iter().chain(&report.unconfirmed).partition(|it| it.is_folded);
    if !best.is_empty() {
        out += "\nWhat would help";
        out.extend(best.into_iter().map(remedy));
    }
    if shows_all && !others.is_empty() {
        out += "\nOther changes that help";
        out.extend(others.iter().copied().map(remedy));
    }
    if shows_all && !report.ineffective.is_empty() {
        out += "\nChanges that did not help\n";
        out.extend(report.ineffective.iter().map(|title| format!("  {}\n", plain(title))));
    }
    for table in shown {
        let mut rows = vec![table.columns.clone()];
        rows.extend(
            table.rows.iter().map(|row| row.cells.iter().map(|it| it.text.clone()).collect()),
        );
        out += &format!("\n{}\n{}", plain(&table.title), aligned(&rows));
    }
    if !report.notes.is_empty() || !folded.is_empty() {
        out.push('\n');
    }
    out.extend(report.notes.iter().map(|note| format!("note: {}\n", plain(note))));
    if !shows_all && !others.is_empty() {
        let others = counted(others.len() as u64, "other helpful change");
        out += &format!(
            "note: --all also prints {others}, and every experiment, measurement and history.\n"
        );
    } else if !folded.is_empty() {
        out += "note: --all also prints every experiment, measurement and history.\n";
    }
    out
}

fn history(error: &DataError) -> String {
    let steps = error.history.steps.iter();
    let rows =
        steps.map(|step| vec![seconds(step.time_us), format!("{} {}", step.text, step.under)]);
    format!("\nHow it happened\n{}", aligned(&Vec::from_iter(rows)))
}

/// Formats a remedy, with its changed lines marked as in a diff.
fn remedy(remedy: &Remedy) -> String {
    let mut out = format!("\n  {}\n    {}\n", plain(&remedy.title), plain(&remedy.effect));
    if !remedy.drawbacks.is_empty() {
        out += &format!("    The price: {}\n", plain(&remedy.drawbacks.join(" ")));
    }
    for (sign, lines) in [('-', &remedy.removed_lines), ('+', &remedy.added_lines)] {
        out.extend(lines.iter().map(|line| format!("    {sign} {}\n", plain(line))));
    }
    out
}

/// Indented lines in which each column is as wide as its widest cell.
pub fn aligned(rows: &[Vec<String>]) -> String {
    let mut table = TabWriter::new(Vec::new()).minwidth(0);
    for row in rows {
        let cells = Vec::from_iter(row.iter().map(|cell| plain(cell).replace('\t', " ")));
        writeln!(table, "  {}", cells.join("\t")).expect("memory can be written");
    }
    let table = table.into_inner().expect("memory can be written");
    String::from_utf8_lossy(&table).lines().map(|line| format!("{}\n", line.trim_end())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_line_up_on_a_terminal() {
        let rows = [["東京", "a\tb", "1"], ["Oslo-2", "", "22"], ["x", "c", ""]];
        let lines = aligned(&rows.map(|row| row.map(String::from).to_vec()));
        assert_eq!(lines, "  東京    a b  1\n  Oslo-2       22\n  x       c\n");
    }
}
