//! Checksums, throughput, and crashes at every moment of a run.

mod space;

use super::record::{Content, Record, crc32c};
use super::store::{Entry, Store};
use crate::kit::*;
use crate::machine::Command;
use crate::testing::{diagram_after, field, play, random_runs_find, violated};
use alloc::format;

fn entry(lsn: u64, command: Command) -> Entry {
    Entry { lsn, id: RequestId { client: NodeId(lsn as u16), number: 7 }, command }
}

#[test]
fn the_checksum_is_crc_32c() {
    assert_eq!(crc32c(b"123456789"), 0xE306_9283);
    let Record(bytes) = Record::log(&entry(1, Command::Put("x".into(), "1".into())));
    assert_eq!(bytes[..4], crc32c(&bytes[8..]).to_le_bytes());
}

#[test]
fn records_decode_to_what_was_written() {
    let cas = |from: &str| Command::Cas { key: "x".into(), from: from.into(), to: "é".into() };
    let put = Command::Put("x".into(), "1".into());
    let commands = [put, cas("1"), cas("2"), Command::Append("y".into(), "".into())];
    let mut store = Store::default();
    for (lsn, command) in (1..).zip(commands) {
        let entry = entry(lsn, command);
        store.apply(&entry);
        assert_eq!(Record::log(&entry).content(), Some(Content::Log(entry)));
    }
    assert_eq!(Record::table(&store).content(), Some(Content::Table(store)));
}

#[test]
fn every_flipped_bit_and_every_truncation_is_detected() {
    let record = Record::log(&entry(1, Command::Put("x".into(), "1".into())));
    assert!(record.is_intact());
    for bit in 0..8 * record.0.len() {
        let mut bytes = record.0.to_vec();
        bytes[bit / 8] ^= 1 << (bit % 8);
        assert!(!Record(bytes.into()).is_intact(), "bit {bit}");
        let cut = Record(record.0[..bit / 8].into());
        assert!(!cut.is_intact() && cut.content().is_none(), "{} bytes", bit / 8);
    }
}

/// Commits per second of ten busy clients, with syncs of 2 ms.
fn throughput(group_commit: &str) -> u64 {
    let clients: String = (1..=10).map(|it| format!("client c{it} every 1ms put x\n")).collect();
    let run = play(&format!(
        "protocol wal\nnodes 1\nlatency 10us\ndisk 2ms\nset checkpoint-every 1000\n\
         set group-commit {group_commit}\n{clients}end 200ms\n"
    ));
    assert!(violated(&run).is_empty());
    5 * run.world().members.committed()
}

#[test]
fn only_group_commit_exceeds_one_commit_per_sync() {
    let (alone, grouped) = (throughput("off"), throughput("on"));
    assert!((490..=500).contains(&alone), "{alone}");
    assert!(grouped > 2_000, "{grouped}");
}

/// Appends are not idempotent, so a lost or repeated one shows in the final value.
#[test]
fn two_crashes_at_any_time_lose_and_repeat_nothing() {
    for crash_ms in (1..100).step_by(2) {
        let writes: String = (1..=5).map(|it| format!("at 0s c1 append x {it}\n")).collect();
        let run = play(&format!(
            "protocol wal\nnodes 1\nlatency 4ms\ndisk 8ms\nset checkpoint-every 3\n\
             set replay-time 4ms\nclient c1\n{writes}at {crash_ms}ms crash n1\n\
             at {}ms restart n1\nat {}ms crash n1\nat 150ms restart n1\nend 2s\n",
            crash_ms + 1,
            crash_ms + 7,
        ));
        assert!(violated(&run).is_empty(), "crash at {crash_ms} ms");
        assert_eq!(field(&run, "n1", "x"), "12345", "crash at {crash_ms} ms");
    }
}

#[test]
fn a_record_that_rots_on_disk_stops_the_server() {
    let text = "nodes 1\nclient c1 every 100ms put x\nat 450ms disk n1 corrupts 2\n\
                at 450ms crash n1\nat 460ms restart n1\nend 1s\n";
    let careful = play(&format!("protocol wal\n{text}"));
    assert!(violated(&careful).is_empty());
    assert_eq!(field(&careful, "n1", "applied"), "");
    assert_eq!(
        violated(&play(&format!("protocol wal with bug skip-rotten\n{text}"))),
        ["Durability"]
    );
}

#[test]
fn servers_are_independent_stores() {
    let run = play(
        "protocol wal\nclient c1\nclient c2 at n3\nat 0s c1 put x 1\nat 0s c2 put x 2\nend 1s\n",
    );
    assert!(violated(&run).is_empty());
    assert_eq!(["n1", "n2", "n3"].map(|node| field(&run, node, "x")), ["1", "", "2"]);
}

#[test]
fn the_picture_shows_memory_log_and_table() {
    let figure = diagram_after("write-ahead-log", "recover").figure;
    let values = |name| -> Vec<&str> {
        let cells = figure.inside(name).iter().filter(|it| it.chip.fill != Fill::Pending);
        cells.map(|it| &*it.chip.text).filter(|text| !text.is_empty()).collect()
    };
    assert_eq!(values("memory"), ["x = 1", "y = 2"]);
    assert_eq!(values("log"), ["x = 3"]);
    assert_eq!(values("table"), ["x = 1", "y = 2"]);
    assert!(figure.inside("table").iter().any(|it| it.subtitle == "up to record 2"));
    assert_eq!((&*figure.arrows[0].from, &*figure.arrows[0].label.text), ("record-3", "replay"));
}

#[test]
fn the_picture_strikes_a_torn_record_through_beyond_the_sync_mark() {
    let figure = diagram_after("torn-write", "torn").figure;
    let log: Vec<_> = figure.inside("log").iter().map(|it| (&*it.name, it.is_struck)).collect();
    assert_eq!(log, [("record-1", false), ("synced", false), ("record-2", true)]);
    assert_eq!((&*figure.notes[0].at, figure.notes[0].is_wrong), ("record-2", false));
}

#[test]
#[ignore = "long"]
fn random_runs_find_the_bugs_that_need_no_corruption() {
    let bugs = super::declare::Rule::TABLE;
    random_runs_find("wal", &[bugs[0], bugs[1], bugs[2], bugs[5], bugs[6], bugs[7]], 0..200);
}
