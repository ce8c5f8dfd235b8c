//! The tables of the scenario language: for its pages in `docs/`, and for the terminal.

use super::table::{code, plain, table};
use happens_before::declare::{EventKind, WORLD_EVENTS};
use happens_before::faults::{FAULTS, Fault};
use happens_before::language::reference::{
    ACTIONS, Limit, Meaning, PICTURE_NOTES, PROPERTIES, SELECTORS, STATEMENTS, limits,
};
use happens_before::language::{CHAOS, NEVER_DRAWN, RUN_WORDS};
use serde::Serialize;

/// The tables' names and headings, in the order in which the terminal shows them.
const TABLES: [(&str, &str); 10] = [
    ("values", "Values"),
    ("statements", "Lines"),
    ("actions", "Actions"),
    ("selectors", "Node selectors"),
    ("events", "Events of every protocol"),
    ("runs", "Which runs a caption is for"),
    ("picture", "The picture"),
    ("properties", "Properties"),
    ("chaos", "Kinds of chaos"),
    ("faults", "What the faults model"),
];

/// The language tables, for `--json`.
#[derive(Serialize)]
pub struct Data {
    values: Vec<Limit>,
    statements: &'static [Meaning],
    actions: &'static [Meaning],
    selectors: &'static [Meaning],
    events: &'static [EventKind],
    properties: &'static [Meaning],
}

/// The language as data.
pub fn data() -> Data {
    Data {
        values: limits(),
        statements: STATEMENTS,
        actions: ACTIONS,
        selectors: SELECTORS,
        events: WORLD_EVENTS,
        properties: PROPERTIES,
    }
}

/// All tables, each under its heading.
pub fn page() -> String {
    let section = |(name, heading): &(&str, &str)| {
        format!("\n## {heading}\n\n{}", named(name).unwrap_or_default())
    };
    let tables: String = TABLES.iter().map(section).collect();
    format!(
        "# The scenario language\n{tables}\nFor a protocol's parameters, events and checks, run \
         `happens-before reference PROTOCOL`.\n"
    )
}

fn forms(meaning: &Meaning) -> String {
    let forms: Vec<String> = meaning.forms.iter().map(|form| code(form)).collect();
    forms.join("<br>")
}

/// The table of this name.
pub fn named(name: &str) -> Option<String> {
    let meanings = |head, of: &[Meaning]| {
        table([head, "Meaning"], of.iter().map(|it| [forms(it), it.about.to_string()]))
    };
    Some(match name {
        "values" => values(),
        "statements" => {
            let unless =
                |it: &Meaning| if it.unless.is_empty() { String::new() } else { code(it.unless) };
            let row = |it: &Meaning| [forms(it), it.about.to_string(), unless(it)];
            table(["Line", "Meaning", "Default"], STATEMENTS.iter().map(row))
        }
        "actions" => meanings("Action", ACTIONS),
        "selectors" => {
            let row = |it: &Meaning| [code(it.word), it.about.to_string()];
            table(["Word", "Which nodes"], SELECTORS.iter().map(row))
        }
        "properties" => meanings("Property", PROPERTIES),
        "events" => events(WORLD_EVENTS),
        "runs" => table(
            ["Comment", "The caption is true of"],
            RUN_WORDS.map(|(word, _, about)| [code(&format!("# run: {word}")), about.into()]),
        ),
        "picture" => meanings("Comment", PICTURE_NOTES),
        "chaos" => chaos(),
        "faults" => table(
            ["Fault", "What it models"],
            FAULTS.iter().map(|it| [code(it.word), plain(it.models)]),
        ),
        _ => return super::design::named(name),
    })
}

fn values() -> String {
    let row =
        |limit: Limit| [limit.what.to_string(), limit.form.to_string(), limit.least, limit.most];
    table(["Value", "Examples", "Minimum", "Maximum"], limits().into_iter().map(row))
}

/// Events with the fields that captions may use.
pub fn events(of: &[EventKind]) -> String {
    let row = |event: &EventKind| {
        let fields: Vec<String> =
            event.fields.iter().map(|field| code(&format!("{{{}}}", field.name()))).collect();
        [code(event.name), plain(event.about), fields.join(" ")]
    };
    table(["Event", "When", "Fields"], of.iter().map(row))
}

fn chaos() -> String {
    let row = |(word, kind): &(&str, _)| {
        let drawn = |fault: &&Fault| fault.kind == *kind && !NEVER_DRAWN.contains(&fault.word);
        let faults = FAULTS.iter().filter(drawn);
        let faults: Vec<String> = faults.map(|fault| code(fault.word)).collect();
        [code(word), faults.join(", ")]
    };
    table(["Kind", "Faults injected"], CHAOS.iter().map(row))
}

#[cfg(test)]
mod tests {
    use super::super::table::replaced;
    use super::*;

    #[test]
    fn the_document_has_the_tables_of_the_parser() {
        let document = ["scenario-language", "captions-and-buttons", "design-language"]
            .map(|page| format!("{}/../docs/reference/{page}.md", env!("CARGO_MANIFEST_DIR")))
            .map(|path| std::fs::read_to_string(&path).expect(&path))
            .concat();
        let fresh = replaced(&document, named).expect("marks that fit");
        let command =
            "cargo run -p happens-before-cli -- reference --update docs/reference/PAGE.md";
        assert!(fresh == document, "one of these three pages has old tables: {command}");
        for (name, _) in TABLES.iter().chain(&super::super::design::TABLES) {
            assert!(document.contains(&format!("<!-- table: {name} -->")), "{name}");
        }
    }

    #[test]
    fn the_terminal_has_every_table() {
        let page = page();
        for word in ["`nodes 5`", "`crash leader`", "`old-leader`", "`gst`", "3600s", "`disk lies`"]
        {
            assert!(page.contains(word), "{word}");
        }
    }
}
