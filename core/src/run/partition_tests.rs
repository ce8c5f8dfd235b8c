//! Tests the report on a partition.

use crate::run::{PartitionReport, Run};
use alloc::format;
use alloc::string::String;

    fn report(protocol: &str) -> PartitionReport {
        let text = crate::catalogue::find("cap-side-by-side").expect("in the catalogue").text;
        let switched = Run::new(text).and_then(|run| run.switched(protocol)).expect("switches");
        let mut run = Run::new(&switched.text).expect("a valid scenario");
        run.finish();
        run.partition_report().expect("it has a partition")
    }

    #[test]
    fn no_protocol_is_both_consistent_and_available() {
        for protocol in ["raft", "abd"] {
            let sides = report(protocol).sides;
            assert_eq!((&*sides[1].servers, sides[1].answered), ("n4 n5", 0), "{protocol}");
            assert!(sides[0].answered > 0 && sides[1].requests > 0, "{protocol}");
            assert!(
                sides.iter().all(|side| side.stale_reads + side.lost_writes == 0),
                "{protocol}"
            );
        }
        for protocol in ["dynamo", "crdt"] {
            let PartitionReport { sides, converged_us, .. } = report(protocol);
            assert!(sides.iter().all(|side| side.answered > 0), "{protocol}");
            assert!(sides.iter().any(|side| side.stale_reads > 0), "{protocol}");
            assert!(sides.iter().all(|side| side.lost_writes == 0), "{protocol} keeps siblings");
            assert!(converged_us.is_some_and(|us| us > 0), "{protocol}");
        }
        assert!(report("crdt").latency_us < report("raft").latency_us);
    }

    /// With N = 3 and R = W = 1 a read misses the last write with probability C(2, 1) / C(3, 1).
    #[test]
    fn a_read_from_one_of_three_replicas_misses_the_write_two_times_in_three() {
        let stale = |(writer, reader): (u32, u32)| {
            let mut run = Run::new(&format!(
                "protocol dynamo\nset quorum as-set\nset r 1\nset w 1\n\
                 client c1 at n1\nclient c2 at n2\nclient c3 at n3\n\
                 at 10ms partition n1 c1 | n2 c2 | n3 c3\n\
                 at 20ms c{writer} put x 1\nat 500ms c{reader} get x\nend 1s"
            ))
            .expect("a valid scenario");
            run.finish();
            let sides = run.partition_report().expect("it has a partition").sides;
            sides.iter().map(|side| side.stale_reads).sum::<u32>()
        };
        let pairs = (1..=3).flat_map(|writer| (1..=3).map(move |reader| (writer, reader)));
        assert_eq!(pairs.map(stale).sum::<u32>(), 6);
    }

    #[test]
    fn a_majority_of_three_servers_that_are_each_up_99_percent_is_up_99_9702_percent() {
        let millionths = |down: u32| {
            let mut text = String::from("protocol abd\nclient c1\nat 10ms c1 get x\nend 1s\n");
            for server in (0..3).filter(|server| down >> server & 1 == 1) {
                text += &format!("at 1ms crash n{}\n", server + 1);
            }
            let mut run = Run::new(&text).expect("a valid scenario");
            run.finish();
            run.counts().answered * 99u64.pow(3 - down.count_ones())
        };
        assert_eq!((0..8).map(millionths).sum::<u64>(), 999_702);
    }

    #[test]
    fn a_deposed_primary_loses_the_write_that_it_acknowledged() {
        let mut run = Run::new(
            "protocol primary-backup\nset mode async\nclient c1 at n1\nclient c2 at n2\n\
             at 100ms c1 put x 1\nat 500ms partition n1 c1 | n2 n3 c2\nat 600ms c1 put x 2\n\
             at 2s c2 put x 3\nat 3s heal\nend 5s",
        )
        .expect("a valid scenario");
        run.seek(400_000);
        assert_eq!(run.partition_report(), None);
        run.finish();
        let sides = run.partition_report().expect("it has a partition").sides;
        assert_eq!([sides[0].lost_writes, sides[1].lost_writes], [1, 0]);
    }
