//! Any text is a scenario or gets diagnostics. Formatting a scenario keeps its meaning.
#![no_main]

use happens_before::language::{completions, parse};
use happens_before_maelstrom::VOCABULARIES;
use libfuzzer_sys::fuzz_target;
use std::hint::black_box;

fuzz_target!(|text: &str| {
    black_box(completions(text, text.lines().last().unwrap_or_default(), VOCABULARIES));
    match parse(text, VOCABULARIES) {
        Ok(scenario) => {
            let formatted = scenario.to_string();
            let reread = parse(&formatted, VOCABULARIES).expect("a formatted scenario parses");
            assert_eq!(reread.to_string(), formatted, "formatting twice changes nothing");
            for statement in &scenario.statements {
                black_box((statement.picture_note(), statement.run_note()));
                black_box(statement.directives().count());
            }
        }
        Err(diagnostics) => {
            assert!(!diagnostics.is_empty());
            for diagnostic in diagnostics.iter().take(20) {
                assert!(diagnostic.render(text, "fuzz.hb").contains("fuzz.hb:"));
            }
        }
    }
});
