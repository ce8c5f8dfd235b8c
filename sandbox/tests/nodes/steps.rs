//! What a Rust program sees of the host, and how a bad one is stopped.

use crate::support::{Node, RUST, assert_stopped, load, probe};

#[test]
fn a_program_sees_its_seed_and_clock_and_nothing_of_the_machine() {
    let (first, second) = (probe(&RUST, "world"), Node::run(&RUST, "probe world", 2));
    let (first, second) = (first.all("logs"), second.all("logs"));
    assert_eq!(first[0], r#"["node", "probe", "world"] [("PWD", "/"), ("HOME", "/")]"#);
    assert_eq!(first[1], r#"["tmp"]"#);
    assert_eq!(first[2], "7ff8000000000000", "x86 would set the sign of this NaN");
    assert!(first[3].starts_with("1893456000000007"), "{}", first[3]);
    assert!(first[3] != second[3] && first[4] != second[4]);
}

#[test]
fn work_does_not_depend_on_which_thread_compiled_a_function() {
    let module = load(crate::programs::rust());
    let clone = module.clone();
    let first = std::thread::spawn(move || probe(&clone, "files").outputs).join().unwrap();
    assert!(first[0]["work"].as_u64() > Some(0));
    assert_eq!(probe(&module, "files").outputs, first);
}

#[test]
fn every_function_has_the_type_that_the_c_library_expects() {
    probe(&RUST, "imports");
}

#[test]
fn time_passes_in_sleeps_polls_and_busy_waits() {
    probe(&RUST, "waits");
}

#[test]
fn a_program_may_spin_on_its_input() {
    let mut node = Node::run(&RUST, "probe busy-poll", 1);
    node.step("line", "at last".into());
    node.run_until(2_001_000);
    assert_eq!(node.all("lines"), ["at last"]);
}

#[test]
fn a_line_may_be_printed_in_pieces() {
    let node = probe(&RUST, "pieces");
    assert_eq!(node.outputs[0]["unfinished"], "caf\u{fffd}");
    assert_eq!(node.all("lines"), ["one", "café"]);
    assert_eq!(node.all("logs"), ["\u{fffd}", "done"]);
}

#[test]
fn a_bad_call_gets_an_error_number_and_has_no_effect() {
    let node = probe(&RUST, "errors");
    assert!(node.all("lines").is_empty() && node.all("writes").is_empty());
}

#[test]
fn files_and_folders_behave_as_on_unix() {
    probe(&RUST, "files");
    probe(&RUST, "folders");
}

#[test]
fn an_endless_loop_is_stopped() {
    let (computes, spins) = ("fuel without waiting", "spun for 900 ms");
    let cases = [
        ("loop", computes),
        ("read-loop", computes),
        ("clock-loop", spins),
        ("yield-loop", spins),
        ("zero-sleep-loop", spins),
        ("short-sleep-loop", spins),
        ("write-loop", "changed its files more than"),
    ];
    assert_stopped(&RUST, &cases);
}

#[test]
fn a_program_that_uses_too_much_is_stopped() {
    let cases = [
        ("memory", "more than 256 MiB of memory"),
        ("stack", "overflowed its stack"),
        ("disk", "at most 64 MiB"),
        ("files", "files and folders"),
        ("output", "lines to standard output"),
        ("long-line", "4 MiB to standard output"),
        ("log", "lines to standard error"),
    ];
    assert_stopped(&RUST, &cases);
}

#[test]
fn a_program_that_fails_is_told_why() {
    let cases = [
        ("utf-8", "not valid UTF-8: “caf\u{fffd}”"),
        ("panic", "panicked at bad.rs:"),
        ("panic", ": no leader is known"),
        ("thread", "tried to start a thread"),
        ("trap", "aborted"),
        ("exit", "exited with status 3"),
        ("return", "exited with status 0"),
    ];
    assert_stopped(&RUST, &cases);
}
