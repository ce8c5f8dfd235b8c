//! The simulator's determinism and fault semantics, as properties of random runs. A run depends
//! only on its scenario, and not on the edits that produced it or the seeks that reached the
//! current time. A failure names its seed and a command that replays the run.

use crate::test_seeds::{random_seeds, test_seeds};
use happens_before::draw::{Purpose, between, draw};
use happens_before::explore::HANGING_DISK;
use happens_before::explore::{CrossChecks, judge_run, random_text};
use happens_before::language::{insert_action, parse, parse_action, set_seed};
use happens_before::process::NodeId;
use happens_before::protocols::DECLARATIONS;
use happens_before::run::{BYTES_MAX, Run, compare};
use happens_before::view::{Cell, Safety, Status};
use happens_before::world::{Clock, DiskState, Loss, TimerSlot, TraceEvent, TraceEventKind};
use std::collections::BTreeMap;

/// A random test case.
struct Case {
    seed: u64,
    text: String,
    end_us: u64,
    drawn: u64,
}

impl Case {
    fn new(seed: u64) -> Case {
        Case::of(seed, random_text(seed, &[]))
    }

    fn of(seed: u64, text: String) -> Case {
        let end_us = run_of(&text).end_us().expect("a random run has an end");
        Case { seed, text, end_us, drawn: 0 }
    }

    fn run(&self) -> Run {
        run_of(&self.text)
    }

    /// The seed and the command that reproduce this case.
    fn name(&self) -> String {
        let Case { seed, .. } = self;
        let next = seed + 1;
        format!(
            "seed {seed}: happens-before sweep --seeds {seed}..{next} --print | happens-before run -"
        )
    }

    fn pick(&mut self, low: u64, high: u64) -> u64 {
        self.drawn += 1;
        between(draw(self.seed, Purpose::Generate, &[1_000, self.drawn]), low, high)
    }

    fn time(&mut self) -> u64 {
        self.pick(1, self.end_us - 1)
    }

    /// A random action that a user might perform.
    fn action(&mut self, run: &Run) -> String {
        let names = run.names();
        let who = names[self.pick(0, names.len() as u64 - 1) as usize].clone();
        let server = format!("n{}", self.pick(1, u64::from(run.parsed().nodes())));
        match self.pick(0, 11) {
            0 => format!("crash {who}"),
            1 => format!("kill {who}"),
            2 => "restart all".to_string(),
            3 => format!("pause {who} for {}ms", self.pick(1, 200)),
            4 => format!("pause {who}"),
            5 => format!("resume {who}"),
            6 if who != server => format!("cut {who}->{server}"),
            7 => format!("partition {server} | c1"),
            8 => "heal".to_string(),
            9 => format!("drift {who} {}ppm", self.pick(1, 100_000)),
            10 => format!("timeout {server}"),
            _ => format!("c1 put x {}", self.pick(1, 99)),
        }
    }
}

fn run_of(text: &str) -> Run {
    match Run::new(text) {
        Ok(run) => run,
        Err(wrong) => panic!("{}", wrong[0].render(text, "random.hb")),
    }
}

fn fresh(text: &str, until_us: u64) -> Run {
    let mut run = run_of(text);
    run.seek(until_us);
    run
}

/// Asserts that two runs are observably identical at their cursors.
fn assert_same(a: &Run, b: &Run, what: &str) {
    assert_eq!(a.time_us(), b.time_us(), "{what}");
    assert_eq!(a.digest(), b.digest(), "digest at {} µs, {what}", a.time_us());
    assert!(a.events() == b.events(), "trace up to {} µs, {what}", a.time_us());
    for name in a.names() {
        assert_eq!(a.inspect(name), b.inspect(name), "{name} at {} µs, {what}", a.time_us());
    }
    assert_eq!(a.stage(), b.stage(), "stage at {} µs, {what}", a.time_us());
    assert_eq!(a.operations(), b.operations(), "operations at {} µs, {what}", a.time_us());
}

#[test]
fn prefix_law() {
    for seed in test_seeds(180) {
        let mut case = Case::new(seed);
        let at_us = case.time();
        let before = fresh(&case.text, at_us - 1);
        let mut text = case.text.clone();
        for _ in 0..case.pick(1, 4) {
            let action = case.action(&before);
            let scenario = parse(&text, DECLARATIONS).expect("parses");
            let action = parse_action(&action, &scenario, before.declaration()).expect("parses");
            let time_us = if case.pick(0, 1) == 0 { at_us } else { case.pick(at_us, case.end_us) };
            text = insert_action(&text, &scenario, time_us, &action).0;
        }
        assert_same(&before, &fresh(&text, at_us - 1), &case.name());
    }
}

#[test]
fn interactive_actions_equal_a_fresh_run_of_the_resulting_scenario() {
    for seed in test_seeds(180).map(|seed| seed + 100) {
        let mut case = Case::new(seed);
        let mut run = case.run();
        for _ in 0..case.pick(1, 6) {
            run.seek(case.time());
            let action = case.action(&run);
            let before = run.text().to_string();
            if let Err(wrong) = run.act(&action) {
                assert!(wrong[0].message.contains("cannot be done now"), "{wrong:?}");
                assert_eq!(run.text(), before);
            }
        }
        run.seek(case.end_us);
        let text = run.text().to_string();
        assert_same(&run, &fresh(&text, case.end_us), &format!("{}\n{text}", case.name()));
    }
}

#[test]
fn seek_equals_a_fresh_run() {
    for seed in test_seeds(120).map(|seed| seed + 200) {
        let mut case = Case::new(seed);
        let mut run = case.run();
        for _ in 0..5 {
            let time_us = case.time();
            run.seek(time_us);
            assert_same(&run, &fresh(&case.text, time_us), &case.name());
        }
    }
}

/// The scenario with one randomly chosen action or expectation removed.
fn without_a_line(case: &mut Case, text: &str) -> Option<String> {
    let lines: Vec<&str> = text.lines().collect();
    let starts = ["at ", "when ", "drop ", "delay ", "hold ", "duplicate ", "expect "];
    let acts = |line: &&str| starts.iter().any(|start| line.starts_with(start));
    let places: Vec<usize> = (0..lines.len()).filter(|&k| acts(&lines[k])).collect();
    let last = (places.len() as u64).checked_sub(1)?;
    let gone = places[case.pick(0, last) as usize];
    let kept = lines.iter().enumerate().filter(|(k, _)| *k != gone);
    Some(kept.map(|(_, line)| format!("{line}\n")).collect())
}

/// The scenario with one more line, before or after the cursor.
fn with_a_line(case: &mut Case, run: &Run) -> String {
    let link = format!("n{}->n1", run.parsed().nodes());
    let line = match case.pick(0, 5) {
        0 => format!("drop {link} append #{}", case.pick(1, 60)),
        1 => format!("delay {link} stored #{} by 30ms", case.pick(1, 60)),
        2 => "when commit: pause n1 for 20ms".to_string(),
        3 => format!("expect committed 1 within {}ms of crash", case.pick(1, 900)),
        _ => {
            let action = case.action(run);
            let parsed = parse_action(&action, run.parsed(), run.declaration()).expect("parses");
            let time_us = case.time();
            return insert_action(run.text(), run.parsed(), time_us, &parsed).0;
        }
    };
    format!("{}{line}\n", run.text())
}

#[test]
fn editing_the_past_equals_a_fresh_run_of_the_scenario() {
    let (mut edits, mut quick) = (0, 0);
    let seeds = test_seeds(80);
    for seed in seeds.clone() {
        let mut case = Case::new(250 + seed);
        let mut run = case.run();
        run.seek(case.end_us);
        for _ in 0..5 {
            run.seek(case.time());
            let before = run.head_us();
            let text = match case.pick(0, 1) {
                0 => without_a_line(&mut case, run.text()),
                _ => Some(with_a_line(&mut case, &run)),
            };
            let Some(text) = text else { continue };
            // The edit may be invalid: it can duplicate a line, or refer to a missing client.
            if run.edit(&text).is_err() {
                continue;
            }
            edits += 1;
            quick += u32::from(run.head_us() > run.time_us() && run.head_us() <= before);
            if case.pick(0, 2) == 0 {
                run.step_back();
                run.seek(case.time());
            }
            let what = format!("{}\n{text}", case.name());
            let mut other = fresh(&text, run.time_us());
            assert_same(&run, &other, &what);
            assert_eq!(run.verdicts(), other.verdicts(), "{what}");
            assert_eq!(run.lines(), other.lines(), "{what}");
            assert_eq!(run.beats(), other.beats(), "{what}");
            run.seek(case.end_us);
            other.seek(case.end_us);
            assert_same(&run, &other, &what);
            assert_eq!(run.verdicts(), other.verdicts(), "{what}");
        }
    }
    let enough =
        edits > 2 * (seeds.end - seeds.start) && u64::from(quick) > (seeds.end - seeds.start) / 4;
    assert!(enough, "{edits} edits, {quick} kept what was known ahead");
}

#[test]
fn two_runs_diverge_where_their_scenarios_do() {
    let (seeds, mut parted) = (test_seeds(60), 0);
    for seed in seeds.clone() {
        let mut case = Case::new(930 + seed);
        let one = fresh(&case.text, case.end_us);
        assert_eq!(compare(&one, &fresh(&case.text, case.end_us)), None, "{}", case.name());
        let mut other = case.run();
        other.seek(case.time());
        let at_us = other.time_us() + 1;
        let action = case.action(&other);
        if other.act(&action).is_err() {
            continue;
        }
        other.seek(case.end_us);
        let Some(parting) = compare(&one, &other) else { continue };
        parted += 1;
        assert!(parting.time >= at_us, "{parting:?}, {}", case.name());
        let before = parting.time - 1;
        let digests = [&case.text, other.text()].map(|text| fresh(text, before).digest());
        assert_eq!(digests[0], digests[1], "{parting:?}, {}", case.name());
    }
    assert!(parted > (seeds.end - seeds.start) / 2, "only {parted} actions did something");
}

#[test]
fn checkpoints_stay_within_their_bound() {
    let mut text = String::from("protocol raft\nnodes 9\nseed 3\nloss 1%\n");
    for client in 1..=6 {
        text.push_str(&format!("client c{client} every 5ms append k{client}\n"));
    }
    for second in 1..40 {
        let node = second % 9 + 1;
        text.push_str(&format!("at {second}s crash n{node}\nat {second}500ms restart n{node}\n"));
    }
    text.push_str("end 40s\n");
    let mut run = run_of(&text);
    let mut most = (0, 0);
    for tenth in 1..=400 {
        run.advance(tenth * 100_000);
        let (count, bytes) = run.checkpoints();
        assert!(bytes <= BYTES_MAX, "{bytes} bytes of {count} checkpoints at {tenth}");
        most = (most.0.max(count), most.1.max(bytes));
    }
    assert!(run.events().len() > 80_000, "{} events", run.events().len());
    assert!(most.0 > 30 && most.1 > BYTES_MAX / 2, "{most:?}: the bound was never near");
}

/// A checkpoint's reported size is close to what cloning the world allocates.
#[test]
fn the_reported_size_of_a_checkpoint_matches_its_allocations() {
    for seed in random_seeds(900..920) {
        let mut case = Case::new(seed);
        let mut run = case.run();
        for _ in 0..4 {
            run.seek(case.time());
            let mut copy = None;
            let info = allocation_counter::measure(|| copy = run.world().copy());
            let weight = copy.expect("Raft can be copied").heap_size(run.world());
            let allocated = info.bytes_total as usize;
            assert!(weight * 10 >= allocated * 8, "{weight} of {allocated}, {}", case.name());
            assert!(weight <= allocated * 3 + 20_000, "{weight} of {allocated}, {}", case.name());
        }
    }
}

#[test]
fn stepping_back_undoes_stepping() {
    for seed in test_seeds(120).map(|seed| seed + 300) {
        let mut case = Case::new(seed);
        let mut run = case.run();
        run.seek(case.time());
        if !run.step() {
            continue;
        }
        let mut way = vec![(run.time_us(), run.digest())];
        for _ in 0..40 {
            if run.step() {
                way.push((run.time_us(), run.digest()));
            }
        }
        way.pop();
        for (time_us, digest) in way.into_iter().rev() {
            assert!(run.step_back(), "{}", case.name());
            assert_eq!((run.time_us(), run.digest()), (time_us, digest), "{}", case.name());
        }
    }
}

#[test]
#[ignore = "long"]
fn the_digest_depends_only_on_the_scenario_and_the_seed() {
    for seed in random_seeds(400..420) {
        let case = Case::new(seed);
        let digest = fresh(&case.text, case.end_us).digest();
        assert_eq!(digest, fresh(&case.text, case.end_us).digest(), "{}", case.name());
        let swept = judge_run(&case.text, CrossChecks::default()).expect("parses").digest;
        assert_eq!(digest, swept, "{}", case.name());
        let scenario = parse(&case.text, DECLARATIONS).expect("parses");
        let other = set_seed(&case.text, &scenario, seed + 1_000);
        assert_ne!(digest, fresh(&other, case.end_us).digest(), "{}", case.name());
    }
}

/// The latencies of each message's copies, keyed by (from, to, send time, position among the
/// messages sent on that link at that time).
type Latencies = BTreeMap<(u16, u16, u64, u32), Vec<u64>>;

fn latencies(run: &Run) -> Latencies {
    let events = run.events();
    let mut sent: BTreeMap<u32, (u16, u16, u64, u32)> = BTreeMap::new();
    let mut burst: BTreeMap<(u16, u16, u64), u32> = BTreeMap::new();
    let mut taken = Latencies::new();
    for (id, event) in (0u32..).zip(events) {
        match event.what {
            TraceEventKind::Send => {
                let link = (event.node.0, event.peer.0, event.time_us);
                let rank = burst.entry(link).or_insert(0);
                *rank += 1;
                sent.insert(id, (link.0, link.1, link.2, *rank));
            }
            TraceEventKind::Receive => {
                let key = sent[&event.cause];
                taken.entry(key).or_default().push(event.time_us - key.2);
            }
            TraceEventKind::Lost if event.sub != Loss::Drawn as u8 => {
                taken.entry(sent[&event.cause]).or_default().push(u64::from(event.b));
            }
            _ => {}
        }
    }
    taken.values_mut().for_each(|copies| copies.sort_unstable());
    taken
}

#[test]
fn a_crash_does_not_change_the_latencies_of_other_messages() {
    let mut shared_later = 0;
    for seed in random_seeds(0..20) {
        let text = format!(
            "protocol raft\nnodes 5\nseed {seed}\nloss 5%\nduplicate 5%\n\
             client c1 every 50ms put x\nclient c2 at n2 every 70ms append y\nend 3s\n"
        );
        let crash_us = 1_000_000;
        let with = format!("{text}at 1s crash n5\n");
        let (plain, crashed) = (fresh(&text, 3_000_000), fresh(&with, 3_000_000));
        let (plain, crashed) = (latencies(&plain), latencies(&crashed));
        // Messages sent shortly before the end may not have arrived.
        let arrived = plain.iter().filter(|((_, _, sent_us, _), _)| *sent_us < 2_900_000);
        for (key, copies) in arrived {
            if let Some(others) = crashed.get(key) {
                assert_eq!(copies, others, "seed {seed}, message {key:?}");
                shared_later += u32::from(key.2 > crash_us);
            }
        }
    }
    assert!(shared_later > 1_000, "only {shared_later} messages are in both runs");
}

#[test]
fn an_unrelated_line_does_not_change_which_node_random_picks() {
    for seed in random_seeds(0..20) {
        let text = format!("protocol raft\nnodes 5\nseed {seed}\nat 2s pause random\nend 3s\n");
        let paused = |text: &str| {
            let run = fresh(text, 3_000_000);
            let pause = run.events().iter().find(|event| event.what == TraceEventKind::Pause);
            pause.map(|event| event.node)
        };
        assert_eq!(paused(&text), paused(&format!("{text}at 1s heal\n")), "seed {seed}");
    }
}

/// Plays a case step by step; `look` sees the run before each step, and after it with the
/// step's events.
fn watch(case: &Case, mut look: impl FnMut(&Run, Option<&[TraceEvent]>)) {
    let mut run = case.run();
    loop {
        look(&run, None);
        let from = run.events().len();
        if !run.step() {
            break;
        }
        let events = run.events()[from..].to_vec();
        look(&run, Some(&events));
    }
}

#[test]
#[ignore = "long"]
fn a_timer_is_never_early_by_its_own_clock() {
    let mut fired = 0;
    for seed in random_seeds(500..530) {
        let mut case = Case::new(seed);
        let run = case.run();
        for _ in 0..8 {
            let scenario = parse(&case.text, DECLARATIONS).expect("parses");
            let who = run.names()[case.pick(0, run.names().len() as u64 - 1) as usize].clone();
            let ppm = case.pick(0, 1_000_000) as i64 - 500_000;
            let drift = format!("drift {who} {ppm}ppm");
            let action = parse_action(&drift, &scenario, run.declaration()).expect("parses");
            let time_us = case.time();
            case.text = insert_action(&case.text, &scenario, time_us, &action).0;
        }
        let mut before: Vec<(Clock, Vec<TimerSlot>)> = Vec::new();
        watch(&case, |run, step| {
            let nodes = &run.world().kernel.nodes;
            let Some(events) = step else {
                before = nodes.iter().map(|node| (node.clock, node.timers.clone())).collect();
                return;
            };
            // A `timeout` line fires a timer early on purpose.
            let acted = events.iter().any(|event| event.what == TraceEventKind::Line);
            for event in events.iter().filter(|event| event.what == TraceEventKind::Timer && !acted)
            {
                let (clock, timers) = &before[event.node.index()];
                let deadline_us = timers[usize::from(event.sub)].deadline_us;
                assert!(clock.local_us(event.time_us) >= deadline_us, "{}", case.name());
                fired += 1;
            }
        });
    }
    assert!(fired > 1_000, "only {fired} timers ran out");
}

#[test]
fn nothing_is_delivered_across_a_cut() {
    let mut received = 0;
    // With the last seed, chaos makes a message wait in an inbox while its link is cut.
    for seed in random_seeds(600..630).chain([742_002_509]) {
        // A paused node may later handle messages that arrived before the cut.
        let text = random_text(seed, &[]);
        let kept = text.lines().filter(|line| !line.contains("pause") && !line.contains("resume"));
        let case = Case::of(seed, kept.map(|line| format!("{line}\n")).collect());
        // For each link, the event count when it was last seen cut.
        let mut cut_at: BTreeMap<(u16, u16), usize> = BTreeMap::new();
        let mut had_inbox: Vec<bool> = Vec::new();
        watch(&case, |run, step| {
            let kernel = &run.world().kernel;
            let whole = kernel.links.cuts.is_empty() && kernel.links.groups.is_empty();
            for from in kernel.ids().filter(|_| !whole) {
                for to in kernel.ids().filter(|&to| !kernel.links.connected(from, to)) {
                    cut_at.insert((from.0, to.0), run.events().len());
                }
            }
            let events = step.unwrap_or(&[]);
            for event in events.iter().filter(|event| event.what == TraceEventKind::Receive) {
                let link = (event.peer.0, event.node.0);
                let cut = cut_at.get(&link).copied().unwrap_or(0);
                let has_waited = had_inbox.get(event.node.index()) == Some(&true);
                assert!(has_waited || event.cause as usize >= cut, "{link:?}, {}", case.name());
                received += usize::from(!has_waited);
            }
            had_inbox = kernel.nodes.iter().map(|node| !node.inbox.is_empty()).collect();
        });
    }
    assert!(received > 1_000);
}

/// A server's log as the log table shows it, and how many of its entries are on disk.
fn log_of(run: &Run, node: usize) -> (Vec<(u64, String, u64)>, usize) {
    let world = run.world();
    let (id, all) = (NodeId(node as u16), usize::MAX);
    let log = world.members.cells(id, all);
    let log = log.unwrap_or_else(|| world.members.cells_on_disk(&world.kernel, id, all));
    let synced = log.cells.iter().filter(|cell| cell.safety != Safety::Written).count();
    let entry = |(index, cell): (u64, &Cell)| (cell.epoch, cell.label.clone(), index);
    ((log.first..).zip(&log.cells).map(entry).collect(), synced)
}

#[test]
fn a_crash_keeps_all_synced_writes_and_a_prefix_of_the_rest() {
    let mut crashes = 0;
    let mut partly = 0;
    for seed in random_seeds(700..800) {
        let case = Case::new(seed);
        let mut run = case.run();
        let crash_lines: Vec<u64> = case
            .text
            .lines()
            .filter_map(|line| line.strip_prefix("at ")?.split_once(" crash n"))
            .filter_map(|(time, _)| micros(time))
            .take(6)
            .collect();
        for time_us in crash_lines {
            run.seek(time_us.saturating_sub(1));
            if run.time_us() + 1 != time_us {
                continue;
            }
            let disks: Vec<_> =
                run.world().kernel.nodes.iter().map(|node| node.disk.clone()).collect();
            let statuses: Vec<_> = run.stage().nodes.iter().map(|node| node.status).collect();
            let logs: Vec<_> = (0..disks.len()).map(|node| log_of(&run, node)).collect();
            let from = run.events().len();
            run.seek(time_us);
            let events = run.events()[from..].to_vec();
            for event in events.iter().filter(|event| event.what == TraceEventKind::Crash) {
                let node = event.node.index();
                let touched = events.iter().filter(|other| other.node == event.node).count();
                let server = node < usize::from(run.parsed().nodes());
                if touched > 2 || !server || statuses[node] == Status::Down {
                    continue; // The node did more than crash in this µs.
                }
                let sick = |disk: &DiskState| {
                    !disk.faults.is_empty() || !disk.rotten.is_empty() || !disk.holes.is_empty()
                };
                if sick(&disks[node]) {
                    continue; // A disk fault may lose synced data too.
                }
                let (disk, left) = (&disks[node], &run.world().kernel.nodes[node].disk);
                assert!(left.written >= disk.durable, "synced is lost: {}", case.name());
                assert!(left.written <= disk.written, "{}", case.name());
                partly += u32::from(left.written > disk.durable && left.written < disk.written);
                crashes += 1;
                let name = format!(" disk {} ", run.names()[node]);
                let hangs = |line: &str| line.contains(HANGING_DISK) && line.contains(&name);
                if disk.written > disk.durable && case.text.lines().any(hangs) {
                    continue; // Its log shows entries as committed that only other nodes have synced.
                }
                let mut again = fresh(&case.text, time_us);
                again.act(&format!("restart {}", run.names()[node])).expect("parses");
                again.seek(time_us + 1);
                let (back, _) = log_of(&again, node);
                let (log, synced) = &logs[node];
                // Entries that a snapshot covers are no longer in the log.
                let none = if left.compacted > 0 { u64::MAX } else { 0 };
                let first = back.first().map_or(none, |(.., index)| *index);
                let kept = log[..*synced].iter().filter(|(.., index)| *index >= first);
                let kept: Vec<_> = kept.cloned().collect();
                assert!(back.starts_with(&kept), "{}", case.name());
            }
        }
    }
    assert!(crashes > 30 && partly > 0, "{crashes} crashes, {partly} kept a part");
}

/// Parses a duration such as `1500ms` into µs.
fn micros(text: &str) -> Option<u64> {
    let line = format!("protocol raft\nend {text}\n");
    parse(&line, DECLARATIONS).ok()?.end_us()
}

#[test]
fn a_paused_node_handles_nothing() {
    let mut pauses = 0;
    for seed in random_seeds(800..860) {
        let case = Case::new(seed);
        let run = fresh(&case.text, case.end_us);
        let mut paused = vec![false; run.names().len()];
        for event in run.events() {
            let Some(is_paused) = paused.get_mut(event.node.index()) else { continue };
            match event.what {
                TraceEventKind::Pause => {
                    *is_paused = true;
                    pauses += 1;
                }
                TraceEventKind::Resume | TraceEventKind::Crash | TraceEventKind::Kill => {
                    *is_paused = false
                }
                TraceEventKind::Send
                | TraceEventKind::Receive
                | TraceEventKind::Timer
                | TraceEventKind::Durable
                | TraceEventKind::Mark => {
                    assert!(!*is_paused, "{event:?}, {}", case.name());
                }
                _ => {}
            }
        }
    }
    assert!(pauses > 10, "only {pauses} pauses");
}
