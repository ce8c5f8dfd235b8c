//! Checks the simulator's fault semantics from outside, on chaos runs. A monitor reads the trace
//! and checks that the active faults allow each event. It never consults the world's own record of
//! which faults are active.

use crate::test_seeds::random_seeds;
use happens_before::explore::chaos_text;
use happens_before::language::{Action, Kind, Scenario, Span, expand, parse};
use happens_before::process::NodeId;
use happens_before::protocols::DECLARATIONS;
use happens_before::run::Run;
use happens_before::world::{NO_NODE, TraceEvent, TraceEventKind};
use std::collections::BTreeMap;

/// The number of chaos runs for each property.
const RUNS: u64 = 100;

struct Case {
    seed: u64,
    text: String,
}

impl Case {
    fn new(seed: u64) -> Case {
        Case { seed, text: chaos_text(seed, &[]) }
    }

    fn played(&self) -> Run {
        let mut run = Run::new(&self.text).unwrap_or_else(|wrong| {
            panic!("{}", wrong[0].render(&self.text, "chaos.hb"));
        });
        run.finish();
        run
    }

    fn name(&self) -> String {
        let Case { seed, .. } = self;
        let next = seed + 1;
        format!(
            "seed {seed}: happens-before sweep --catalogue --seeds {seed}..{next} --print | happens-before run -"
        )
    }
}

/// The faults that are active according to the trace.
struct Monitor {
    up: Vec<bool>,
    stopped: Vec<bool>,
    /// The process has ended, but its machine is on and refuses connections.
    refuses: Vec<bool>,
    /// The events that sent a message.
    sent: Vec<u32>,
    cuts: Vec<(NodeId, NodeId)>,
    clogs: Vec<(NodeId, NodeId)>,
    slow_us: Vec<u64>,
    /// When the last handler began at each node.
    handled_us: Vec<Option<u64>>,
    fifo: bool,
    /// For each link, the send event of the last message that was handled.
    last: BTreeMap<(u16, u16), u32>,
    seen: BTreeMap<&'static str, u64>,
}

impl Monitor {
    fn new(run: &Run) -> Monitor {
        let nodes = run.names().len();
        Monitor {
            up: vec![false; nodes],
            stopped: vec![false; nodes],
            refuses: vec![false; nodes],
            sent: Vec::new(),
            cuts: Vec::new(),
            clogs: Vec::new(),
            slow_us: vec![0; nodes],
            handled_us: vec![None; nodes],
            fifo: run.text().lines().any(|line| line == "order fifo"),
            last: BTreeMap::new(),
            seen: BTreeMap::new(),
        }
    }

    fn count(&mut self, what: &'static str) {
        *self.seen.entry(what).or_insert(0) += 1;
    }

    fn event(&mut self, id: u32, event: &TraceEvent, what: &str) {
        let node = event.node.index();
        match event.what {
            TraceEventKind::Exit if event.sub == 1 => self.count("refusals to start"),
            TraceEventKind::Boot => (self.up[node], self.stopped[node]) = (true, false),
            TraceEventKind::Crash | TraceEventKind::Kill | TraceEventKind::Exit => {
                assert!(self.up[node], "{event:?} of a node that is down, {what}");
                (self.up[node], self.stopped[node]) = (false, false);
                self.refuses[node] = event.what != TraceEventKind::Crash;
                self.handled_us[node] = None;
                self.count("stops");
            }
            TraceEventKind::Pause | TraceEventKind::Suspend => self.stopped[node] = true,
            TraceEventKind::Resume => self.stopped[node] = false,
            TraceEventKind::Slow => self.slow_us[node] = u64::from(event.a),
            TraceEventKind::Cut => {
                self.cuts.push((event.node, event.peer));
                if event.a == 1 {
                    self.cuts.push((event.peer, event.node));
                }
            }
            TraceEventKind::Clog if event.a == 1 => self.clogs.push((event.node, event.peer)),
            TraceEventKind::Clog => self.clogs.retain(|clog| *clog != (event.node, event.peer)),
            TraceEventKind::Send => self.sends(id, event, what),
            TraceEventKind::Receive => self.receives(id, event, what),
            TraceEventKind::Timer | TraceEventKind::Durable | TraceEventKind::Failed => {
                self.handles(event, what)
            }
            _ => {}
        }
    }

    fn handles(&mut self, event: &TraceEvent, what: &str) {
        let node = event.node.index();
        assert!(self.up[node] && !self.stopped[node], "{event:?} at a node that stands, {what}");
        if let Some(before_us) = self.handled_us[node].filter(|_| self.slow_us[node] > 0) {
            // A slow node starts a handler only after the previous one has finished.
            let gap_us = event.time_us - before_us;
            let fine = gap_us >= self.slow_us[node];
            assert!(fine, "{event:?} {gap_us} µs after the one before at a slow node, {what}");
            self.count("slow handlers");
        }
        self.handled_us[node] = (self.slow_us[node] > 0).then_some(event.time_us);
    }

    fn sends(&mut self, id: u32, event: &TraceEvent, what: &str) {
        let node = event.node.index();
        // A refusal is caused by the refused message's send event, and not by a handler.
        let is_refusal = self.sent.binary_search(&event.cause).is_ok();
        self.sent.push(id);
        if !self.up[node] && self.refuses[node] && is_refusal {
            return self.count("refused connections");
        }
        assert!(self.up[node] && !self.stopped[node], "{event:?} from a node that stands, {what}");
    }

    fn receives(&mut self, id: u32, event: &TraceEvent, what: &str) {
        self.handles(event, what);
        let link = (event.peer, event.node);
        assert!(event.cause < id, "received before it was sent: {event:?}, {what}");
        if self.clogs.contains(&link) {
            // It may have arrived before and waited in the inbox of a node that was busy.
            self.count("handled behind a clog");
        }
        if self.fifo {
            let last = self.last.insert((link.0.0, link.1.0), event.cause);
            let in_order = last.is_none_or(|last| last <= event.cause);
            assert!(in_order, "{event:?} overtakes {last:?}, {what}");
            self.count("in order");
        }
    }
}

fn judged(
    seeds: std::ops::Range<u64>,
    change: impl Fn(&str) -> String,
) -> BTreeMap<&'static str, u64> {
    let mut seen = BTreeMap::new();
    for seed in seeds {
        let mut case = Case::new(seed);
        case.text = change(&case.text);
        let run = case.played();
        let (mut monitor, name) = (Monitor::new(&run), case.name());
        for (id, event) in (0u32..).zip(run.events()) {
            monitor.event(id, event, &name);
        }
        for (what, times) in monitor.seen {
            *seen.entry(what).or_insert(0) += times;
        }
    }
    seen
}

#[test]
fn stopped_nodes_do_nothing_and_slow_nodes_are_delayed() {
    let seeds = crate::test_seeds::test_seeds(3 * RUNS);
    let runs = seeds.end - seeds.start;
    let seen = judged(seeds, str::to_string);
    // Corruption that prevents a restart is rare, so only the full number of runs must reach it.
    assert!(runs < 3 * RUNS || seen.contains_key("refusals to start"), "{seen:?}");
    assert!(seen["stops"] > runs && seen["slow handlers"] > runs, "{seen:?}");
}

#[test]
fn the_machine_of_a_killed_process_refuses_connections() {
    let text = "protocol balancer\nclient c1\nat 500ms kill b1\nend 1s\n";
    assert!(judged(0..1, |_| text.to_string())["refused connections"] > 0);
    let crashed = judged(0..1, |_| text.replace("kill", "crash"));
    assert!(!crashed.contains_key("refused connections"), "{crashed:?}");
}

#[test]
fn a_fifo_link_never_reorders_messages() {
    let seen = judged(random_seeds(RUNS..RUNS + 40), |text| {
        // Turn duplicates off, because a second copy may arrive after later messages.
        let lines = text.lines().filter(|line| !line.contains("duplicate"));
        let lines: Vec<&str> = lines.collect();
        format!("{}\norder fifo\n", lines.join("\n").replace("chaos", "duplicate 0%\nchaos"))
    });
    assert!(seen["in order"] > 10_000, "{seen:?}");
}

/// A message is delivered only if its link was intact from its sending to its arrival.
#[test]
fn nothing_crosses_a_cut() {
    let (seeds, mut kept) = (crate::test_seeds::test_seeds(RUNS), 0);
    for seed in seeds.clone() {
        let case = Case::new(seed);
        let scenario = parsed(&case.text);
        let run = case.played();
        // When each link was cut or partitioned, according to the scenario's actions.
        let mut broken: Vec<(u64, NodeId, NodeId)> = Vec::new();
        for (time_us, action) in timed(&scenario) {
            let id = |name: &_| run.world().kernel.find(name).unwrap();
            if let Action::Cut { ref a, ref b, both } = action {
                broken.push((time_us, id(a), id(b)));
                if both {
                    broken.push((time_us, id(b), id(a)));
                }
            }
        }
        let events = run.events();
        // A message in an inbox has already crossed the link, so check only nodes that handle every
        // message immediately.
        let makes_busy = [TraceEventKind::Pause, TraceEventKind::Suspend, TraceEventKind::Slow];
        let busy = events.iter().filter(|event| makes_busy.contains(&event.what));
        let busy: Vec<NodeId> = busy.map(|event| event.node).collect();
        for event in events.iter().filter(|event| event.what == TraceEventKind::Receive) {
            let sent_us = events[event.cause as usize].time_us;
            let (from, to) = (event.peer, event.node);
            if !busy.contains(&to) {
                let crossed = broken
                    .iter()
                    .any(|&(at, a, b)| (a, b) == (from, to) && sent_us < at && at <= event.time_us);
                assert!(!crossed, "{event:?} crossed a cut, {}", case.name());
                kept += 1;
            }
        }
    }
    assert!(kept > 100 * (seeds.end - seeds.start), "{kept}");
}

fn parsed(text: &str) -> Scenario {
    parse(text, DECLARATIONS).unwrap_or_else(|wrong| panic!("{}", wrong[0].render(text, "x.hb")))
}

/// All timed actions of a scenario, including those that chaos generates.
fn timed(scenario: &Scenario) -> Vec<(u64, Action)> {
    let declaration = DECLARATIONS.iter().find(|d| d.name == scenario.protocol()).unwrap();
    let written = scenario.lines().filter_map(|(_, kind)| match kind {
        Kind::At { time_us, action } => Some((*time_us, action.clone())),
        _ => None,
    });
    written.chain(expand(scenario, declaration)).collect()
}

#[test]
fn a_frozen_chaos_run_is_the_same_run() {
    let (seeds, mut actions) = (crate::test_seeds::test_seeds(RUNS), 0);
    for seed in seeds.clone() {
        let case = Case::new(seed);
        let scenario = parsed(&case.text);
        let mut lines = Vec::new();
        for line in case.text.lines() {
            if !line.starts_with("chaos") {
                lines.push(line.to_string());
                continue;
            }
            let declaration = DECLARATIONS.iter().find(|d| d.name == scenario.protocol()).unwrap();
            let drawn = expand(&scenario, declaration);
            actions += drawn.len();
            lines.extend(drawn.iter().map(|(us, action)| format!("at {} {action}", Span(*us))));
        }
        let mut frozen = Run::new(&(lines.join("\n") + "\n")).unwrap_or_else(|wrong| {
            panic!("{}, {}", wrong[0].message, case.name());
        });
        frozen.finish();
        assert_eq!(frozen.digest(), case.played().digest(), "{}", case.name());
    }
    assert!(actions as u64 > 5 * (seeds.end - seeds.start), "only {actions} actions");
}

/// The faults that chaos generates before a given time do not depend on when the run ends.
#[test]
fn chaos_in_a_shorter_run_is_a_prefix_of_chaos_in_a_longer_one() {
    for seed in crate::test_seeds::test_seeds(RUNS) {
        let case = Case::new(seed);
        let scenario = parsed(&case.text);
        let end_us = scenario.end_us().expect("has an end");
        let short = case
            .text
            .replace(&format!("end {}", Span(end_us)), &format!("end {}", Span(end_us / 2)));
        assert_ne!(short, case.text);
        let run = case.played();
        let mut half = Run::new(&short).expect("parses");
        half.finish();
        let upto = end_us / 2;
        let before = |run: &Run| -> Vec<TraceEvent> {
            run.events().iter().filter(|e| e.time_us < upto).copied().collect()
        };
        let (whole, half) = (before(&run), before(&half));
        assert!(whole == half, "{}", case.name());
    }
}

#[test]
#[ignore = "long"]
fn keep_majority_always_leaves_a_majority() {
    let mut stops = 0;
    for seed in random_seeds(0..RUNS) {
        let case = Case::new(seed);
        let chaos =
            format!("chaos seed={seed} intensity=9 crash pause partition link keep-majority");
        let text =
            format!("protocol raft\nnodes 5\nclient c1 every 100ms put x\n{chaos}\nend 20s\n");
        let mut run = Run::new(&text).expect("parses");
        run.finish();
        let mut able = [true; 5];
        let mut groups = Vec::new();
        for event in run.events() {
            let node = event.node.index();
            match event.what {
                TraceEventKind::Crash
                | TraceEventKind::Kill
                | TraceEventKind::Pause
                | TraceEventKind::Suspend
                    if node < 5 =>
                {
                    able[node] = false;
                    stops += 1;
                }
                TraceEventKind::Boot | TraceEventKind::Resume if node < 5 => able[node] = true,
                TraceEventKind::Partition => groups.push(event.time_us),
                _ => {}
            }
            let left = able.iter().filter(|able| **able).count();
            assert!(left >= 3, "{left} of 5 at {} µs, {}", event.time_us, case.name());
        }
        assert!(run.violations().is_empty(), "{text}");
    }
    assert!(stops > 1_000);
}

#[test]
fn setting_and_resetting_a_link_does_not_change_the_run() {
    // A link whose loss rate is reset behaves as if it had never been set.
    let text = "protocol raft\nnodes 3\nseed 5\nclient c1 every 100ms put x\nend 3s\n";
    let mut plain = Run::new(text).expect("parses");
    plain.finish();
    let with = format!("{text}at 1s loss n1->n2 100%\nat 1s loss n1->n2 0%\n");
    let mut again = Run::new(&with).expect("parses");
    again.finish();
    let bare = |run: &Run| -> Vec<TraceEvent> {
        let events = run
            .events()
            .iter()
            .filter(|e| !matches!(e.what, TraceEventKind::Line | TraceEventKind::Law));
        let strip = |e: &TraceEvent| TraceEvent { cause: 0, node: e.node, ..*e };
        events.map(strip).collect()
    };
    assert!(bare(&plain) == bare(&again));
    assert!(
        again
            .events()
            .iter()
            .filter(|e| e.what == TraceEventKind::Law && e.peer != NO_NODE)
            .count()
            == 2
    );
}

/// A paused node loses nothing. At the limit on its inbox the run stops instead.
#[test]
fn a_paused_node_keeps_its_messages() {
    let text = "protocol raft\nnodes 2\nseed 1\nlatency 100us..200us\ndisk 20us\n\
                set election-timeout 20s..30s\nset heartbeat 1ms\nat 1ms timeout n1\n\
                at 100ms pause n2 for 6s\nend 7s\n";
    let mut run = Run::new(text).expect("a text");
    run.finish();
    let of = |what: TraceEventKind, from_us: u64, until_us: u64| {
        let between = move |event: &&TraceEvent| (from_us..until_us).contains(&event.time_us);
        run.events().iter().filter(between).filter(move |event| event.what == what)
    };
    let resumed_us = 6_100_000;
    // All queued messages are handled on resuming, before any new one arrives.
    let kept =
        of(TraceEventKind::Receive, resumed_us, resumed_us + 1).filter(|e| e.node == NodeId(1));
    let kept = kept.count();
    assert!((5_900..6_100).contains(&kept), "{kept} of some 6,000");
    assert_eq!(of(TraceEventKind::Lost, 0, u64::MAX).count(), 0);
}
