//! Sets a report out for a terminal.

use crate::output::plain;
use happens_before::design::answers::Report;

pub fn report(report: &Report) -> String {
    let mut out = String::new();
    if report.partial {
        out += "PARTIAL: the work was stopped, and this covers only what had been played.\n";
    }
    for sentence in
        [&report.headline].into_iter().chain(&report.details).filter(|it| !it.is_empty())
    {
        out += &format!("{}\n", plain(sentence));
    }
    for table in &report.tables {
        let mut rows = vec![table.columns.clone()];
        rows.extend(
            table.rows.iter().map(|row| row.cells.iter().map(|it| it.text.clone()).collect()),
        );
        out += &format!("\n{}\n{}", plain(&table.title), aligned(&rows));
    }
    if !report.notes.is_empty() {
        out.push('\n');
    }
    out.extend(report.notes.iter().map(|note| format!("note: {}\n", plain(note))));
    out
}

/// Indented lines in which each column is as wide as its widest cell.
pub fn aligned(rows: &[Vec<String>]) -> String {
    let mut lines = vec![String::new(); rows.len()];
    for column in 0..rows.first().map_or(0, Vec::len) {
        let cells: Vec<String> = rows.iter().map(|row| plain(&row[column])).collect();
        let width = cells.iter().map(|cell| cell.chars().count()).max().unwrap_or(0);
        for (line, cell) in lines.iter_mut().zip(cells) {
            *line += &format!("  {cell:<width$}");
        }
    }
    lines.iter().map(|line| format!("{}\n", line.trim_end())).collect()
}
