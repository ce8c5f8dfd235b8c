//! Helpers for the tests of pictures.

use crate::kit::figure::Figure;
use crate::kit::*;
use happens_before::run::Run;
use happens_before_sim::diagram::Panel;

/// The diagram of a scenario at an instant.
pub(crate) fn diagram_at(text: &str, time_ms: u64) -> Diagram {
    let mut run = Run::new(text).expect("the scenario is valid");
    run.seek(ms(time_ms));
    run.diagram()
}

/// The values inside a part of a figure.
pub(crate) fn texts<'a>(figure: &'a Figure, name: &str) -> Vec<&'a str> {
    let texts = figure.inside(name).iter().map(|part| &*part.chip.text);
    texts.filter(|text| !text.is_empty()).collect()
}

/// The table whose title starts with these words.
pub(crate) fn table<'a>(diagram: &'a Diagram, title: &str) -> &'a Table {
    let found = diagram.panels.iter().find_map(|panel| match panel {
        Panel::Table(table) if table.title.starts_with(title) => Some(table),
        _ => None,
    });
    found.expect("the diagram has this table")
}

/// Each row of a table as "label | cell | cell | note". A chip without text reads "?".
pub(crate) fn rows(diagram: &Diagram, title: &str) -> Vec<String> {
    let cell = |chips: &Vec<Chip>| {
        let texts = chips.iter().map(|chip| if chip.text.is_empty() { "?" } else { &chip.text });
        texts.collect::<Vec<_>>().join(", ")
    };
    let row = |row: &Row| {
        let note = Some(row.note.clone()).filter(|note| !note.is_empty());
        let parts = [row.label.clone()].into_iter().chain(row.cells.iter().map(cell)).chain(note);
        parts.collect::<Vec<_>>().join(" | ")
    };
    table(diagram, title).rows.iter().map(row).collect()
}
