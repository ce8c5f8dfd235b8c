//! The replay window against the expectations in wireguard-go's `replay_test.go`.

use super::call;
use crate::handshake::declare::Event;
use crate::handshake::party::window::{COUNTER_LIMIT, Window};
use crate::testing::{play, violated};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

const SIZE: u64 = 8_128;

/// Whether Bob accepts each of these counters, after the password with counter 0.
fn accepted(settings: &str, counters: &[u64]) -> Vec<bool> {
    let line =
        |(step, counter)| format!("at {}ms tell n1 pay-numbered {counter}\n", 200 + 50 * step);
    let lines: String = counters.iter().enumerate().map(line).collect();
    let run = play(&call(&format!("{settings}\n{lines}")));
    assert_eq!(violated(&run), [""; 0]);
    let verdicts = run.events().iter().filter_map(|event| match Event::of(event)? {
        Event::Credit => Some(true),
        Event::Repeat | Event::TooOld | Event::TooHigh => Some(false),
        _ => None,
    });
    verdicts.collect()
}

#[test]
fn bob_accepts_the_counters_that_wireguard_accepts() {
    let limit = SIZE + 1;
    let cases = [
        (1, true),
        (1, false),
        (9, true),
        (8, true),
        (7, true),
        (7, false),
        (8_129, true),
        (8_128, true),
        (8_128, false),
        (8_127, true),
        (2, true),
        (2, false),
        (8_145, true),
        (3, false),
        (8_145, false),
        (4 * limit, true),
        (4 * limit - SIZE, true),
        (10, false),
        (3 * limit, false),
        (3 * limit - 1, false),
        (3 * limit + 2, true),
        (3 * limit + 1, false),
        (0, false),
        (COUNTER_LIMIT, false),
        (COUNTER_LIMIT - 1, true),
        (COUNTER_LIMIT, false),
        (COUNTER_LIMIT - 1, false),
        (COUNTER_LIMIT - 2, true),
        (COUNTER_LIMIT + 1, false),
        (COUNTER_LIMIT + 2, false),
        (COUNTER_LIMIT - 2, false),
        (COUNTER_LIMIT - 3, true),
        (0, false),
    ];
    let (counters, expected): (Vec<u64>, Vec<bool>) = cases.into_iter().unzip();
    assert_eq!(accepted("", &counters), expected);
}

#[test]
fn the_size_is_a_parameter() {
    assert_eq!(accepted("set replay-window 2", &[5, 3, 2, 4]), [true, true, false, true]);
    assert_eq!(accepted("set replay-window 0", &[2, 1, 2, 3]), [true, false, false, true]);
}

#[test]
fn a_counter_beyond_the_limit_does_not_move_the_window() {
    let limit = 18_446_744_073_709_543_423;
    assert_eq!(accepted("", &[u64::MAX, limit, 1, limit - 1]), [false, false, true, true]);
}

/// The six bulk tests: a run of counters that all pass, and then single ones.
#[test]
fn the_window_passes_wireguards_bulk_tests() {
    let check = |run: Vec<u64>, afterwards: &[(u64, bool)]| {
        let mut window = Window::default();
        assert!(run.into_iter().all(|counter| window.admit(counter, SIZE).is_ok()));
        for &(counter, passes) in afterwards {
            assert_eq!(window.admit(counter, SIZE).is_ok(), passes, "{counter}");
        }
    };
    check((1..=SIZE).collect(), &[(0, true), (0, false)]);
    check((2..=SIZE + 1).collect(), &[(1, true), (0, false)]);
    check((1..=SIZE + 1).rev().collect(), &[]);
    check((2..=SIZE + 2).rev().collect(), &[(0, false)]);
    check((1..=SIZE).rev().collect(), &[(SIZE + 1, true), (0, false)]);
    check((1..=SIZE).rev().collect(), &[(0, true), (SIZE + 1, true)]);
}

#[test]
fn a_full_window_still_admits_its_lowest_counter_once() {
    for highest in [SIZE, SIZE + 1] {
        let (mut window, lowest) = (Window::default(), highest - SIZE);
        assert!((lowest + 1..=highest).rev().all(|counter| window.admit(counter, SIZE).is_ok()));
        assert_eq!(window.admit(lowest, SIZE), Ok(()));
        assert_eq!(window.admit(lowest, SIZE), Err(Event::Repeat));
        assert_eq!(window.admit(highest + 1, SIZE), Ok(()));
        assert_eq!(window.admit(lowest, SIZE), Err(Event::TooOld));
    }
}
