//! Any text is a scenario or gets diagnostics, and formatting a scenario keeps its meaning.
#![no_main]

use happens_before::protocols::DECLARATIONS;
use happens_before::scenario::parse;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|text: &str| {
    match parse(text, DECLARATIONS) {
        Ok(scenario) => {
            let formatted = scenario.to_string();
            let reread = parse(&formatted, DECLARATIONS).expect("a formatted scenario parses");
            assert_eq!(reread.to_string(), formatted, "formatting twice changes nothing");
        }
        Err(diagnostics) => {
            assert!(!diagnostics.is_empty());
            for diagnostic in diagnostics.iter().take(20) {
                assert!(diagnostic.render(text, "fuzz.hb").contains("fuzz.hb:"));
            }
        }
    }
});
