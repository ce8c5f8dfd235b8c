//! Oversized input is refused quickly with a short message, and long runs use bounded memory.

use crate::play::{passes, play};
use happens_before::export::{jepsen, shiviz, shiviz_within};
use happens_before::language::{LINE_BYTES_MAX, TEXT_BYTES_MAX, parse};
use happens_before::protocols::DECLARATIONS;
use happens_before::world::ANSWER_BYTES_MAX;

#[test]
fn errors_stay_short_and_printable() {
    let long = "é".repeat(LINE_BYTES_MAX / 4);
    for (line, cause) in [
        (long.clone(), "unknown keyword"),
        (format!("at 1s {long}"), "unknown action"),
        (format!("at 1s say \"{long}\" \"\" extra"), "unexpected “extra”"),
        (format!("at 1s say \"{long}"), "has no closing quote"),
        (format!("nodes {}", "9".repeat(20_000)), "too large"),
        ("at 1s \u{1b}[2J".to_string(), "unknown action"),
        (long.repeat(3), "the limit is 65536"),
        ("x".repeat(TEXT_BYTES_MAX), "the limit is 4000000"),
    ] {
        let text = format!("protocol raft\n{line}");
        let error = parse(&text, DECLARATIONS).expect_err(cause)[0].render(&text, "test");
        assert!(error.contains(cause) && error.len() < 2_000, "{error}");
        assert!(!error.contains('\u{1b}'), "{error:?}");
    }
}

#[test]
fn long_answers_take_bounded_memory_and_are_not_exported_as_real_ones() {
    let value = "v".repeat(20_000);
    let run = passes(&format!(
        "protocol raft\nnodes 1\nlatency 1ms\nclient c1 every 10ms append x {value} or get x\n\
         end 2s\nexpect answered 150"
    ));
    let operations = run.operations();
    let kept: usize = operations.iter().map(|operation| operation.answer.len()).sum();
    assert!((kept as u64) < ANSWER_BYTES_MAX + 20_000, "{kept} bytes");
    let abridged = operations.iter().filter(|it| it.answer.ends_with(" bytes)")).count();
    assert!(abridged > 0);
    assert_eq!(jepsen(&run).matches(":type :info, :f :get").count(), abridged);
}

#[test]
fn a_run_stops_when_its_clients_have_appended_too_much() {
    let value = "v".repeat(60_000);
    let run = play(&format!(
        "protocol raft\nnodes 1\nlatency 1ms\nclient c1 every 10ms append x {value}"
    ));
    assert!(run.world().is_overloaded() && run.time_us() < 2_000_000);
}

#[test]
fn a_shiviz_log_ends_at_its_limit_with_a_whole_line() {
    let run = play("protocol raft\nnodes 40\nend 500ms");
    let (whole, (log, cut_us)) = (shiviz(&run), shiviz_within(&run, 10_000));
    assert!(cut_us.is_some() && log.ends_with('\n') && whole.starts_with(&log));
    assert!((10_000..11_000).contains(&log.len()));
    assert_eq!(shiviz_within(&run, whole.len()).1, None);
}
