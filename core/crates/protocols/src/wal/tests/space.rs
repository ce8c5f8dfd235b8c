//! A disk that fills up, and the ways back from that.

use crate::common::testing::pictures::diagram_at;
use crate::testing::{diagram_after, field, play, violated};
use crate::wal::declare::Event;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::run::Run;

fn appends(count: usize, lines: &str) -> Run {
    let writes: String = (0..count).map(|it| format!("at 0s c1 append x {}\n", it % 10)).collect();
    let run = play(&format!(
        "protocol wal\nnodes 1\nlatency 4ms\ndisk 8ms\nset checkpoint-every 1000\n\
         set client-timeout 100ms\nclient c1\n{writes}{lines}\nend 3s\n"
    ));
    assert_eq!(violated(&run), [""; 0], "{lines}");
    run
}

#[test]
fn the_log_takes_what_the_other_files_the_table_and_the_reserve_leave() {
    for (size, other, reserve) in [(6, 0, 1), (10, 3, 2), (3, 0, 1)] {
        let lines = format!("set disk-size {size}\nset other-files {other}\nset reserve {reserve}");
        let run = appends(20, &lines);
        let events: Vec<Event> = run.events().iter().filter_map(Event::of).collect();
        let stretches = events.split(|it| *it == Event::Refuse);
        let logged = stretches.map(|it| it.iter().filter(|it| **it == Event::Append).count());
        let room = size - other - reserve;
        assert_eq!(logged.take(3).collect::<Vec<_>>(), [room, room - 1, room - 1], "{lines}");
        assert_eq!(field(&run, "n1", "applied"), "20");
    }
}

#[test]
fn without_a_reserve_only_a_larger_disk_helps() {
    let lines = "set disk-size 4\nset reserve 0\nat 300ms crash n1\nat 310ms restart n1";
    let run = appends(6, lines);
    assert_eq!(["x", "read-only"].map(|it| field(&run, "n1", it)), ["0123", "yes"]);
    let run = appends(6, &format!("{lines}\nat 400ms set disk-size 8"));
    assert_eq!(["x", "read-only"].map(|it| field(&run, "n1", it)), ["012345", "no"]);
}

#[test]
fn a_crash_at_any_time_on_a_small_disk_loses_and_repeats_nothing() {
    for crash_ms in (1..250).step_by(3) {
        let lines = format!(
            "set disk-size 4\nset replay-time 2ms\nat 70ms set other-files 4\n\
             at 150ms set other-files 0\nat {crash_ms}ms crash n1\nat {}ms restart n1",
            crash_ms + 5
        );
        assert_eq!(field(&appends(8, &lines), "n1", "x"), "01234567", "crash at {crash_ms} ms");
    }
}

#[test]
fn a_sync_that_fails_for_lack_of_space_is_not_acknowledged() {
    let mut run = appends(1, "at 0s disk n1 full for 50ms\nat 60ms restart n1");
    assert_eq!(field(&run, "n1", "x"), "0");
    run.seek(90_000);
    assert_eq!(field(&run, "n1", "applied"), "0");
    assert_eq!(run.world().members.committed(), 0);
}

#[test]
fn the_fault_and_the_other_files_together_lose_nothing() {
    for from_ms in (1..200).step_by(7) {
        let lines = format!(
            "set disk-size 4\nat 70ms set other-files 4\nat 150ms set other-files 0\n\
             at {from_ms}ms disk n1 full for 40ms\nat 300ms restart n1"
        );
        assert_eq!(field(&appends(8, &lines), "n1", "x"), "01234567", "full at {from_ms} ms");
    }
}

#[test]
fn the_picture_shows_no_free_space_during_the_fault() {
    let text = "protocol wal\nnodes 1\nset disk-size 3\nclient c1\nat 0s c1 put x 1\n\
                at 200ms disk n1 full for 100ms\nend 400ms\n";
    for (at_ms, cells, notes) in
        [(250, ["log", "other", "other"], 1), (350, ["log", "free", "reserve"], 0)]
    {
        let figure = diagram_at(text, at_ms).figure;
        let shown: Vec<&str> = figure.inside("space").iter().map(|it| &*it.chip.text).collect();
        assert_eq!((&*shown, figure.notes.len()), (&cells[..], notes));
    }
}

#[test]
fn the_picture_shows_what_fills_the_disk() {
    let figure = diagram_after("disk-fills-up", "refuse").figure;
    let cells: Vec<&str> = figure.inside("space").iter().map(|it| &*it.chip.text).collect();
    assert_eq!(cells, ["log", "other", "other", "other", "other"]);
    assert_eq!(figure.notes[0].title, "The disk is full");
}
