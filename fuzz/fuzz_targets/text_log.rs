//! Any file that is read as a console log, a `history.txt`, a node log or a log with vector clocks
//! gets a verdict or an error. Its encoding and its format are detected too.
#![no_main]

use happens_before_fuzz::check_history;
use happens_before_histories::{Format, causal, decode};
use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| {
    let Ok(text) = &decode(bytes.to_vec()) else { return };
    for format in [None, Some(Format::Etcd), Some(Format::HistoryTxt), Some(Format::Maelstrom)] {
        check_history(text, format);
    }
    if causal::has_clocks(text)
        && let Ok(report) = causal::causal(text, &causal::Options::default())
    {
        assert!(!report.sentences().is_empty());
    }
});
