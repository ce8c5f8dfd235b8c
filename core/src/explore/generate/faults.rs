//! Draws the timed faults of a random scenario, and its `chaos` line.

use super::{CHAOS_KINDS, Shape, Timed, client, only, server};
use crate::draw::Purpose;
use crate::language::*;
use crate::rng::Rng;
use alloc::string::ToString;
use alloc::vec;
use alloc::vec::Vec;

/// The kinds of fault that one seed draws from.
#[derive(Clone, Copy)]
enum Fault {
    Crash,
    Kill,
    CrashClient,
    Pause,
    PauseFor,
    CutOneWay,
    CutBothWays,
    Partition,
    Drift,
    Timeout,
}

const FAULTS: &[Fault] = &[
    Fault::Crash,
    Fault::Crash,
    Fault::Kill,
    Fault::CrashClient,
    Fault::Pause,
    Fault::PauseFor,
    Fault::CutOneWay,
    Fault::CutBothWays,
    Fault::Partition,
    Fault::Partition,
    Fault::Drift,
    Fault::Timeout,
];

/// Adds faults at random intervals, each with the action that ends it. In half of the runs, all
/// nodes and links recover for the last fifth of the run.
pub(super) fn add_faults(seed: u64, shape: &Shape, timed: &mut Timed) {
    let mut rng = Rng::new(seed, Purpose::Generate, 3);
    let mut enabled: Vec<Fault> = FAULTS.iter().copied().filter(|_| rng.percent(60)).collect();
    let has_election_timer = !shape.protocol.hints.messages.is_empty();
    enabled.retain(|fault| has_election_timer || !matches!(fault, Fault::Timeout));
    let (low, high) = *rng.pick(&[(1, 1), (1, 1), (1, 3), (2, 6), (2, 6), (5, 15), (20, 60)]);
    let mut time_us = 0;
    for _ in 0..300 {
        time_us += shape.election_us * rng.between(low * 50, high * 150) / 100;
        if time_us >= shape.end_us || enabled.is_empty() {
            break;
        }
        // A fault lasts a moment, about one election timeout, or many of them.
        let (percent_min, percent_max) =
            *rng.pick(&[(0, 30), (30, 200), (30, 200), (100, 400), (300, 1_500)]);
        let duration_us = shape.election_us * rng.between(percent_min, percent_max) / 100;
        let fault = *rng.pick(&enabled);
        add_fault(&mut rng, shape, fault, time_us, time_us + duration_us.max(1), timed);
    }
    if rng.percent(50) {
        let recovery_us = shape.end_us * 4 / 5;
        timed.retain(|&(time_us, _)| time_us < recovery_us);
        timed.push((recovery_us, Action::Heal(None)));
        timed.push((recovery_us, Action::Restart(Selector::All)));
        timed.push((recovery_us, Action::Resume(Selector::All)));
        for number in 1..=u64::from(shape.clients) {
            timed.push((recovery_us, Action::Restart(only(client(number)))));
            timed.push((recovery_us, Action::Resume(only(client(number)))));
        }
    }
}

fn add_fault(
    rng: &mut Rng,
    shape: &Shape,
    fault: Fault,
    from_us: u64,
    to_us: u64,
    timed: &mut Timed,
) {
    match fault {
        Fault::Crash | Fault::Kill => {
            let selector = random_target(rng, shape);
            let is_named = matches!(selector, Selector::Names(_));
            let restarted = if is_named { selector.clone() } else { Selector::All };
            let is_crash = matches!(fault, Fault::Crash);
            timed.push((
                from_us,
                if is_crash { Action::Crash(selector) } else { Action::Kill(selector) },
            ));
            timed.push((to_us, Action::Restart(restarted)));
        }
        Fault::CrashClient => {
            let selector = only(client(rng.between(1, u64::from(shape.clients))));
            timed.push((from_us, Action::Crash(selector.clone())));
            timed.push((to_us, Action::Restart(selector)));
        }
        Fault::Pause => {
            let selector = only(any_node(rng, shape));
            timed.push((from_us, Action::Pause(selector.clone(), None)));
            timed.push((to_us, Action::Resume(selector)));
        }
        Fault::PauseFor => {
            let selector = random_target(rng, shape);
            timed.push((from_us, Action::Pause(selector, Some(to_us - from_us))));
        }
        Fault::CutOneWay | Fault::CutBothWays => {
            let a = server(rng.between(1, u64::from(shape.nodes)));
            let b = other_node(rng, shape, a);
            let both = matches!(fault, Fault::CutBothWays);
            let (a, b) = if rng.percent(50) { (a, b) } else { (b, a) };
            timed.push((from_us, Action::Cut { a: a.into(), b: b.into(), both }));
            let heals_all = rng.percent(20);
            timed.push((to_us, Action::Heal((!heals_all).then(|| (a.into(), b.into())))));
        }
        Fault::Partition => {
            timed.push((from_us, Action::Partition(partition_groups(rng, shape))));
            timed.push((to_us, Action::Heal(None)));
        }
        Fault::Drift => {
            let ppm = rng.small(300_000) as i32;
            let selector = only(any_node(rng, shape));
            timed
                .push((from_us, Action::Drift(selector, if rng.percent(50) { -ppm } else { ppm })));
        }
        Fault::Timeout => timed.push((from_us, Action::Timeout(random_target(rng, shape)))),
    }
}

/// The target of a fault, which is usually a single server.
fn random_target(rng: &mut Rng, shape: &Shape) -> Selector {
    match rng.between(0, 19) {
        0..=3 => Selector::Leader,
        4 => Selector::OldLeader,
        5 | 6 => Selector::Follower,
        7 | 8 => Selector::Random,
        9 => Selector::Majority,
        10 => Selector::All,
        _ => only(server(rng.between(1, u64::from(shape.nodes)))),
    }
}

fn any_node(rng: &mut Rng, shape: &Shape) -> Name {
    if rng.percent(15) {
        client(rng.between(1, u64::from(shape.clients)))
    } else {
        server(rng.between(1, u64::from(shape.nodes)))
    }
}

fn other_node(rng: &mut Rng, shape: &Shape, except: Name) -> Name {
    loop {
        let name = any_node(rng, shape);
        if name != except {
            return name;
        }
    }
}

/// Adds a `chaos` line to some runs, which brings in all the other kinds of fault.
pub(super) fn add_chaos(seed: u64, kinds: &mut Vec<Kind>) {
    let mut rng = Rng::new(seed, Purpose::Generate, 7);
    if rng.percent(65) {
        return;
    }
    let mut wanted: Vec<_> = CHAOS_KINDS.into_iter().filter(|_| rng.percent(50)).collect();
    let lease = Value::Word("lease".to_string());
    let uses_leases = |kind: &Kind| matches!(kind, Kind::Set { value, .. } if *value == lease);
    let has_timing = kinds.iter().any(|kind| matches!(kind, Kind::Timing(_)));
    if !has_timing && kinds.iter().any(uses_leases) {
        // A suspended machine does not see its lease expire, which is outside the fault model.
        wanted.retain(|kind| *kind != ChaosKind::Pause);
        if wanted.is_empty() {
            wanted.push(ChaosKind::Crash);
        }
    }
    kinds.push(Kind::Chaos(Chaos {
        seed: None,
        intensity: rng.between(1, 6) as u8,
        kinds: wanted,
        keep_majority: rng.percent(30),
        beyond_model: false,
        from_us: 0,
        until_us: None,
    }));
}

/// The two or three groups of a partition. A client that is in no group reaches every server.
fn partition_groups(rng: &mut Rng, shape: &Shape) -> Vec<Selector> {
    if shape.nodes > 1 && rng.percent(40) {
        // Clients still reach the isolated leader, so its log grows and is overwritten later.
        return vec![Selector::Leader, Selector::All];
    }
    let count = if shape.nodes > 3 && rng.percent(25) { 3 } else { 2 };
    let mut groups: Vec<Vec<Name>> = vec![Vec::new(); count];
    let isolated = rng.percent(30).then(|| rng.between(1, u64::from(shape.nodes)));
    for number in 1..=u64::from(shape.nodes) {
        let group = match isolated {
            Some(alone) => usize::from(number != alone),
            None => rng.between(0, count as u64 - 1) as usize,
        };
        groups[group].push(server(number));
    }
    for number in 1..=u64::from(shape.clients) {
        if rng.percent(40) {
            groups[rng.between(0, count as u64 - 1) as usize].push(client(number));
        }
    }
    groups.retain(|group| !group.is_empty());
    if groups.len() < 2 {
        // A partition needs two groups, so isolate the first client.
        let alone = client(1);
        groups.iter_mut().for_each(|group| group.retain(|name| *name != alone));
        groups.insert(0, vec![alone]);
    }
    groups.into_iter().map(Selector::of).collect()
}
