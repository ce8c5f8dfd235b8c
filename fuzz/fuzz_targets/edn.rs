//! Any text that is read as an EDN history gets a verdict or an error.
#![no_main]

use happens_before_fuzz::check_history;
use happens_before_histories::Format;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|text: &str| {
    check_history(text, Some(Format::Edn));
    check_history(text, Some(Format::PorcupineKv));
});
