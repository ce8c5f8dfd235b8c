//! The choker and the piece picker, against BEP 3 and the tests of real clients.

use super::*;
use crate::test_seeds::fixed_seeds;
use crate::testing::play_unjudged;
use alloc::collections::BTreeSet;

/// The whole seconds at which n1 has had this event, and the other node.
fn at_seed(run: &Run, kind: Event) -> Vec<(u64, NodeId)> {
    let own = events(run, kind).into_iter().filter(|it| it.node == NodeId(0));
    own.map(|it| (it.time_us / secs(1), it.peer)).collect()
}

#[test]
fn four_slots_are_chosen_every_10_seconds_and_one_rotates_every_30() {
    let run = passes(&format!(
        "{IDEAL}nodes 8\nset sharing off\nset pieces 128\nend 125s\n\
         always n1 unchoked <= 4\nexpect n1 unchoked 4"
    ));
    let times = |kind| at_seed(&run, kind).into_iter().map(|it| it.0).collect::<Vec<_>>();
    assert_eq!(times(Event::Rechoke), (1..=12).map(|it| 10 * it).collect::<Vec<_>>());
    assert_eq!(times(Event::Optimistic), [0, 30, 60, 90, 120]);
    assert_eq!(times(Event::Choke), [30, 60, 90, 120]);
    assert!((2..=8).all(|node| number(&run, node, "pieces") > 0), "everyone has had a turn");
}

/// As `test_round_robin` of the original client.
#[test]
fn a_single_slot_alternates_between_two_peers_at_every_third_rechoke() {
    let run = passes(&format!("{IDEAL}set sharing off\nset pieces 128\nset slots 1\nend 65s"));
    let [(0, first), (30, second), (60, third)] = at_seed(&run, Event::Unchoke)[..] else {
        panic!("{:?}", at_seed(&run, Event::Unchoke))
    };
    assert!(first != second && first == third);
}

#[test]
fn the_regular_slots_go_to_the_fastest_uploaders() {
    let rates = (3..).zip([900, 100, 1_200, 200, 1_500, 300]);
    let rates: String =
        rates.map(|(node, rate)| format!("set n{node} peer-rate {rate}\n")).collect();
    passes(&format!(
        "{IDEAL}nodes 8\nset pieces 128\nset initial-pieces 64\nset slots 8\nset n2 slots 4\n\
         set optimistic-interval 10s\n{rates}at 0s tell n1 leave\nend 11s\n\
         expect n2 regular \"n3 n5 n7\" at 10001ms"
    ));
}

#[test]
fn a_free_rider_gains_less_than_the_average_peer() {
    let (mut own, mut others) = (0, 0);
    for seed in fixed_seeds(0..4) {
        let text = include_str!("../scenarios/free-rider.hb").replace("end 58s", "end 35s");
        let run = play_unjudged(&text.replace("\nseed 4", &format!("\nseed {seed}")));
        own += number(&run, 9, "downloaded");
        others += (2..=8).map(|node| number(&run, node, "downloaded")).sum::<u64>();
    }
    assert!(own * 7 * 4 < others * 3, "{own} pieces, against {others} for seven peers");
}

/// The first piece that n2 requests, in the notation of libtorrent's tests: how many neighbours
/// have each piece, and a star for each that n2 has. Only the seed uploads, once n2 knows them all.
fn first_pick(availability: &str, own: &str, random_first: u64, seed: u64) -> String {
    let mut text = format!(
        "{IDEAL}nodes 4\nseed {seed}\nset pieces {}\nset peer-rate 0\n\
         set random-first {random_first}\n\
         at 0s tell n1 free-ride\nat 1s tell n1 behave\nend 1100ms\n",
        availability.len()
    );
    for (piece, (copies, mark)) in (1..).zip(availability.bytes().zip(own.bytes())) {
        let holders = (3..).take(usize::from(copies - b'1')).chain((mark == b'*').then_some(2));
        text.extend(holders.map(|node| format!("at 0s tell n{node} give {piece}\n")));
    }
    let run = passes(&text);
    assert_eq!(field(&run, "n2", "availability").replace(' ', ""), availability);
    field(&run, "n2", "requested")
}

fn picks(availability: &str, own: &str, random_first: u64) -> Vec<String> {
    let all = (0..40).map(|seed| first_pick(availability, own, random_first, seed));
    all.collect::<BTreeSet<_>>().into_iter().collect()
}

/// libtorrent's `pick_lowest_availability`, which numbers the pieces from 0.
#[test]
fn the_rarest_missing_piece_is_picked() {
    assert_eq!(picks("2223333", "* * *  ", 1), ["2"]);
}

/// libtorrent's `random_pick_at_same_priority`.
#[test]
fn equally_rare_pieces_are_picked_at_random() {
    assert_eq!(picks("1111112", "       ", 0), ["1", "2", "3", "4", "5", "6"]);
}

#[test]
fn the_first_pieces_are_picked_whatever_their_availability() {
    assert_eq!(picks("1332", "   *", 2), ["1", "2", "3"]);
}

#[test]
fn the_endgame_saves_ten_seconds_behind_a_slow_peer() {
    let last_s = |endgame| {
        let text = include_str!("../scenarios/endgame-mode.hb");
        events(&play_unjudged(&format!("{text}set endgame {endgame}")), Event::Finish)[2].time_us
            / secs(1)
    };
    assert_eq!([last_s("on"), last_s("off")], [12, 22]);
}

#[test]
#[ignore = "400 runs"]
fn the_file_usually_outlives_the_seed_under_rarest_first_and_never_in_order() {
    let survivals = |bug| {
        let text = include_str!("../scenarios/seed-leaves.hb").replace("end 24s", "end 40s");
        let text = text.replace("protocol swarm", &format!("protocol swarm{bug}"));
        let finishes =
            |seed| events(&play_unjudged(&format!("{text}seed {seed}")), Event::Finish).len();
        (0..200).filter(|seed| finishes(*seed) == 6).count()
    };
    let [rarest, in_order] = ["", " with bug in-order"].map(survivals);
    std::println!("{rarest} and {in_order} of 200");
    assert!(rarest > 150 && in_order == 0, "{rarest} and {in_order} of 200");
}
