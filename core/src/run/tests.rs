//! Tests of `Run` as a whole: the stage, goals, captions, expectations and the effects of lines.

use super::*;
use crate::world::TraceEventKind;
use alloc::format;

const SCENARIO: &str = "scenario \"smoke\"\nprotocol raft\nnodes 5\nseed 7\n\
                        client c1 every 100ms put x\nat 900ms crash leader\n\
                        at 1600ms restart all\nend 4s\nexpect linearizable\n";

#[test]
fn a_leader_is_elected_dies_and_is_replaced() {
    let mut run = Run::new(SCENARIO).expect("parses");
    let verdicts = run.finish();
    let failed: Vec<_> = verdicts.iter().filter(|verdict| verdict.fails).collect();
    assert!(failed.is_empty(), "{failed:?}");
    assert!(run.world().members.committed() > 10, "{}", run.world().members.committed());
    assert!(run.world().members.history_status().answers > 10);
}

#[test]
fn a_node_that_is_down_shows_what_its_disk_holds() {
    let mut run = Run::new(SCENARIO).expect("parses");
    run.seek(1_000_000);
    let stage = run.stage();
    let down = stage.nodes.iter().find(|node| node.status == crate::view::Status::Down);
    let cells = &down.expect("the leader has crashed").cells;
    assert!(!cells.is_empty(), "it had committed entries");
    assert!(cells.iter().all(|cell| cell.safety == crate::view::Safety::OnDisk));
}

#[test]
fn a_client_that_is_down_waits_for_nothing() {
    let mut run = Run::new(SCENARIO).expect("parses");
    let waits = |run: &Run| run.stage().nodes[5].waiting_since_us.is_some();
    while !waits(&run) {
        assert!(run.step(), "the client asks sooner or later");
    }
    run.act("crash c1").expect("a line");
    run.step();
    assert!(!waits(&run));
}

#[test]
fn a_run_of_frozen_chaos_is_the_same_run() {
    for (seed, intensity) in [(1, 1), (2, 5), (3, 10), (4, 10)] {
        let text = format!(
            "protocol raft\nnodes 5\nseed {seed}\nclient c1 every 100ms put x\n\
             at 900ms crash leader\nchaos intensity={intensity} beyond-model\n\
             at 900ms restart all\nwhen leader again: pause random for 20ms\nend 3s\n"
        );
        let mut drawn = Run::new(&text).expect("parses");
        drawn.finish();
        let scenario = drawn.parsed();
        let frozen = crate::language::freeze_chaos(&text, scenario, drawn.declaration());
        let mut written = Run::new(&frozen.expect("there is chaos")).expect("parses");
        written.finish();
        assert_eq!(written.digest(), drawn.digest(), "seed {seed}");
        assert_eq!(written.all_events(), drawn.all_events(), "seed {seed}");
    }
}

/// The node, the index, the term, and how the entry was lost.
type LostEntry = (u16, u64, u64, crate::view::Gone);

fn lost_entries(run: &Run) -> Vec<LostEntry> {
    let ghosts = run.stage().ghosts;
    ghosts.iter().map(|ghost| (ghost.node, ghost.index, ghost.epoch, ghost.gone)).collect()
}

/// Asserts which lost entries are shown at each time, however the cursor gets there.
fn assert_lost_entries(text: &str, at: &[(u64, &[LostEntry])]) {
    let mut rewound = Run::new(text).expect("parses");
    rewound.finish();
    for order in [at.iter().collect::<Vec<_>>(), at.iter().rev().collect()] {
        for &&(time_us, expected) in &order {
            rewound.seek(time_us);
            assert_eq!(lost_entries(&rewound), expected, "at {time_us} µs");
            let mut fresh = Run::new(text).expect("parses");
            fresh.seek(time_us);
            assert_eq!(lost_entries(&fresh), expected, "at {time_us} µs, played once");
        }
    }
}

#[test]
fn an_overwritten_entry_stays_visible_for_a_moment() {
    let text = crate::catalogue::find("old-leader-returns").expect("in the catalogue").text;
    let mut run = Run::new(text).expect("parses");
    run.finish();
    let declared = run.declaration().events.iter().position(|e| e.name == crate::declare::TRUNCATE);
    let is_it = |e: &&crate::world::TraceEvent| {
        e.what == TraceEventKind::Mark && Some(usize::from(e.sub)) == declared
    };
    let at = run.all_events().iter().find(is_it).expect("n3's entry is overwritten").time_us;
    let gone = [(2, 1, 1, crate::view::Gone::Overwritten)];
    // The median latency of 30 ms takes 600 ms on screen, so 50 ms take one second.
    assert_lost_entries(
        text,
        &[(at - 1, &[]), (at, &gone), (at + 49_999, &gone), (at + 50_000, &[])],
    );
    run.seek(at);
    assert_eq!(run.fades_us(), Some(at + 50_000));
}

#[test]
fn an_entry_lost_in_a_crash_stays_visible_for_a_moment() {
    let text = crate::catalogue::find("not-yet-on-disk").expect("in the catalogue").text;
    let lost = crate::view::Gone::Lost;
    let (both, entry) = ([(1, 1, 1, lost), (0, 1, 1, lost)], |run: &Run| {
        run.stage().nodes.iter().map(|node| node.cells.len()).collect::<Vec<_>>()
    });
    let mut run = Run::new(text).expect("parses");
    run.seek(404_999);
    assert_eq!(entry(&run), [1, 1, 0, 0]);
    run.seek(405_000);
    assert_eq!(entry(&run), [0, 0, 0, 0]);
    assert_lost_entries(
        text,
        &[(404_999, &[]), (405_000, &both), (454_999, &both), (455_000, &[])],
    );
    // The nodes restart while the entries are still shown, and do not get them back.
    run.seek(440_000);
    assert_eq!(run.stage().nodes[0].status, crate::view::Status::Up);
    assert_eq!(lost_entries(&run), both);
}

#[test]
fn an_edit_forgets_the_lost_entries_of_the_old_scenario() {
    let text = crate::catalogue::find("not-yet-on-disk").expect("in the catalogue").text;
    let mut run = Run::new(text).expect("parses");
    run.seek(410_000);
    assert!(!lost_entries(&run).is_empty());
    run.edit(&text.replace("405ms crash", "405ms kill")).expect("parses");
    assert!(lost_entries(&run).is_empty(), "a killed process loses nothing that it wrote");
    run.edit(text).expect("parses");
    assert!(!lost_entries(&run).is_empty());
}

#[test]
fn only_a_leader_that_needs_a_quorum_is_marked_as_unable_to_commit() {
    let role = |text: &str, at_us: u64, node: usize| {
        let mut run = Run::new(text).expect("parses");
        run.seek(at_us);
        run.stage().nodes[node].role.clone()
    };
    let backup = crate::catalogue::find("split-brain").expect("in the catalogue").text;
    assert_eq!(role(backup, 750_000, 0), "primary", "it goes on alone");
    let raft = crate::catalogue::find("minority-leader").expect("in the catalogue").text;
    assert_eq!(role(raft, 1_200_000, 2), "leader, cannot commit");
}

#[test]
fn a_goal_is_reached_at_its_instant_and_not_before() {
    let text = "protocol raft\nnodes 3\nseed 1\nclient c1 every 50ms put x\nat 400ms crash leader\n\
                at 700ms crash leader\nat 900ms restart all\nend 3s\n\
                goal \"Two crashes, and on\" answered 10 after 2 crash\n\
                goal \"A leader\" leader\ngoal \"Break it\" violated linearizable\n";
    let mut run = Run::new(text).unwrap();
    assert!(run.goals().iter().all(|goal| goal.reached.is_none()));
    let verdicts = run.finish();
    assert!(verdicts.iter().all(|verdict| !verdict.fails && verdict.plain != "Break it"));
    let goals = run.goals();
    let reached: Vec<Option<u64>> = goals.iter().map(|goal| goal.reached).collect();
    assert_eq!((goals[0].text.as_str(), goals[0].line), ("Two crashes, and on", 9));
    assert!(reached[0].is_some_and(|at_us| at_us >= 700_000), "{reached:?}");
    assert!(reached[1].is_some_and(|at_us| at_us < 400_000), "{reached:?}");
    assert_eq!(reached[2], None);
    // Rewinding undoes a goal, and goals do not affect the run.
    run.seek(reached[1].unwrap() - 1);
    assert!(run.goals().iter().all(|goal| goal.reached.is_none()));
    run.finish();
    let bare: String =
        text.lines().filter(|line| !line.starts_with("goal")).map(|l| format!("{l}\n")).collect();
    let mut other = Run::new(&bare).unwrap();
    other.finish();
    assert_eq!(run.digest(), other.digest());
}

#[test]
fn a_user_s_actions_can_reach_a_goal_that_asks_for_a_violation() {
    let text = "protocol raft with bug read-locally\nnodes 5\nseed 1\nset client-timeout 5s\n\
                client c1 at n1\nclient c2 at n3\nat 20ms timeout n1\nat 250ms c1 put x old\n\
                at 580ms c2 put x new\nat 800ms c1 get x\nend 1s\n\
                goal \"A stale read\" violated linearizable\n";
    let mut run = Run::new(text).unwrap();
    run.finish();
    assert_eq!(run.goals()[0].reached, None);
    run.seek(420_000);
    run.act("partition n1 n2 c1 | n3 n4 n5 c2").unwrap();
    run.seek(430_000);
    run.act("timeout n3").unwrap();
    run.finish();
    assert!(run.goals()[0].reached.is_some_and(|at_us| at_us > 800_000));
}

#[test]
fn a_question_is_asked_and_its_answer_confirmed() {
    let text = "protocol raft\nnodes 3\nseed 1\nat 20ms timeout n1\nend 1s\n\
                when timeout say \"It asks.\" ask \"Who leads?\" \"n1\" \"n2\"\n\
                when leader of n1 say \"{node} leads.\" bears out \"n1\"\n\
                when leader of n2 say \"{node} leads.\" bears out \"n2\"\n";
    let text = text.replace("when timeout", "when election");
    let mut run = Run::new(&text).unwrap_or_else(|invalid| panic!("{invalid:?}"));
    run.finish();
    let (beats, _) = run.beats();
    assert_eq!(
        (beats[0].question.as_str(), beats[0].answers.join(" ")),
        ("Who leads?", "n1 n2".into())
    );
    assert_eq!(beats[0].under, "");
    assert_eq!((beats[1].text.as_str(), beats[1].bears_out.as_str()), ("n1 leads.", "n1"));
    for (invalid, message) in [
        (text.replace("bears out \"n1\"", "bears out \"n4\""), "no question above has the answer"),
        (
            text.replace(" \"n2\"\n", "\n").replace(" bears out \"n2\"", ""),
            "a list of two or three answers",
        ),
        (
            text.replace(" bears out \"n1\"", "").replace(" bears out \"n2\"", ""),
            "no caption confirms",
        ),
    ] {
        let found = Run::new(&invalid).err().expect("it is wrong");
        assert!(found[0].message.contains(message), "{message}: {found:?}");
    }
}

#[test]
fn epochs_are_labelled_only_if_counted_and_by_the_protocol_s_word() {
    let stage = |name: &str| {
        let entry = crate::catalogue::find(name).expect(name);
        let mut run = Run::new(entry.text).expect(name);
        run.seek(1_300_000);
        run.stage()
    };
    let uncounted = stage("split-brain");
    assert_eq!(uncounted.rack_note, "");
    assert!(uncounted.nodes.iter().all(|node| node.epoch_label.is_empty()));
    let locks = stage("two-holders");
    assert_eq!(locks.rack_note, "numbers are terms; for s1 they are tokens");
    let labels: Vec<&str> = locks.nodes.iter().map(|node| node.epoch_label.as_str()).collect();
    assert_eq!(labels, ["term 1", "term 1", "term 1", "token 34", "", ""]);
    // Whole words do not fit into cells.
    for name in ["not-dead", "half-decides", "refuted"] {
        let cells = stage(name).nodes.into_iter().flat_map(|node| node.cells);
        assert!(cells.into_iter().all(|cell| cell.label.chars().count() <= 3), "{name}");
    }
}

#[test]
fn the_number_of_captions_is_limited() {
    let text = "protocol raft\nseed 7\nlatency 1ms\nclient c1 every 1ms put x\n\
                when append again say \"{node}\"\nend 5s\n";
    let mut run = Run::new(text).expect("parses");
    run.finish();
    assert!(run.world().kernel.events > 5_000);
    assert_eq!(run.beats().0.len(), crate::language::CAPTIONS_MAX);
}

#[test]
fn a_failed_expectation_reports_the_actual_value() {
    let text = "protocol raft\nat 500ms crash n2\nend 1s\nexpect n1 trem 1 at 300ms\n\
                expect n1 term 7\nexpect n2 term 1\nexpect n1 term 1\n";
    let message: Vec<String> = expected(text).into_iter().map(|(_, detail)| detail).collect();
    assert_eq!(
        message,
        [
            "not met at 0.300 s: n1 has no field called trem",
            "not met at 1.000 s: the value is 1",
            "not met at 1.000 s: n2 is down",
            "held at 1.000 s",
        ]
    );
}

/// The outcome and detail of each of a scenario's expectations at its end.
fn expected(text: &str) -> Vec<(VerdictStatus, String)> {
    let mut run = Run::new(text).unwrap_or_else(|invalid| panic!("{invalid:?}"));
    let verdicts = run.finish().into_iter().filter(|verdict| verdict.formal.is_empty());
    verdicts.map(|verdict| (verdict.status(), verdict.detail)).collect()
}

#[test]
fn a_missing_field_or_an_open_deadline_does_not_hold() {
    let unknown = expected("protocol raft\nend 1s\nnever n3 role leader\nnever n3 state leader\n");
    let (outcome, why) = &unknown[0];
    assert_eq!(*outcome, VerdictStatus::Violated);
    assert!(why.ends_with("n3 has no field called role"), "{why}");
    assert_eq!(unknown[1].0, VerdictStatus::Violated, "it leads");
    let early = "protocol raft\nat 900ms crash all\nend 1s\nexpect leader within 2s of crash\n";
    assert_eq!(expected(early)[0].0, VerdictStatus::NotDue);
    let key = "protocol raft\nclient c1 every 50ms put state leader\nend 2s\n\
               expect n1 state leader\n";
    assert_eq!(
        expected(key)[0].0,
        VerdictStatus::Violated,
        "a client's key is not the node's state"
    );
}

#[test]
fn applied_actions_are_listed_in_order_with_the_nodes_they_affected() {
    let text = "protocol raft\nwhen crash again: restart all\nwhen leader again: crash leader\n\
                at 200ms crash n1\nend 1s\n";
    let mut run = Run::new(text).expect("parses");
    run.finish();
    let applied_actions = run.applied_actions();
    let [first, second, ..] = &applied_actions[..] else { panic!("{applied_actions:?}") };
    assert_eq!((&*first.action, &*first.note), ("crash n1", ""), "the action names it");
    assert_eq!((&*second.action, &*second.note), ("restart all", "n1"));
    let crashed = run.events().iter().filter(|event| event.what == TraceEventKind::Crash);
    let crashed: Vec<String> =
        crashed.map(|event| run.names()[event.node.index()].clone()).collect();
    let reported = applied_actions
        .iter()
        .filter(|applied| applied.action == "crash leader")
        .map(|applied| &applied.note);
    assert!(crashed[1..].iter().eq(reported), "{crashed:?} in {applied_actions:?}");
    assert!(crashed[1..].iter().any(|name| *name != crashed[1]), "else it shows nothing");
}

#[test]
fn a_line_whose_time_never_comes_has_no_effect() {
    let text = "protocol raft\nat 5s crash n1\nwhen wipe: crash n1\nwhen leader: pause n1\n\
                timing synchronous 50ms\nat 500ms partition n1 | n2 n3\nend 1s\n";
    let mut run = Run::new(text).expect("parses");
    run.finish();
    let lines: Vec<u32> = run.without_effect().iter().map(|(line, _)| *line).collect();
    assert_eq!(lines, [2, 3, 4, 6], "a synchronous system forbids the pause and the partition");
    let forbidden = run.applied_actions().pop().expect("it is told");
    assert!(forbidden.note.starts_with("no effect: a synchronous system"), "{forbidden:?}");
}

#[test]
fn final_expectations_are_judged_however_the_cursor_reaches_the_end() {
    let text = "protocol raft\nnodes 3\nend 1s\nexpect no leader\n";
    let last = |run: &Run| run.verdicts().pop().map(|verdict| verdict.detail).unwrap_or_default();
    let mut run = Run::new(text).expect("parses");
    run.advance(1_000_000);
    assert_eq!(last(&run), "not met at 1.000 s: the leader is n3");
    let mut stepped = Run::new(text).expect("parses");
    while stepped.step_change() {}
    assert_eq!(last(&stepped), "not met at 1.000 s: the leader is n3");
    let mut late = Run::new(&format!("{text}at 1s crash all")).expect("parses");
    while late.step() {}
    assert_eq!(last(&late), "held at 1.000 s");
    run.edit(&text.replace("1s", "2s")).expect("parses");
    assert_eq!(last(&run), "not due yet");
    run.seek(2_000_000);
    assert_eq!(last(&run), "not met at 2.000 s: the leader is n3");
    run.seek(1_500_000);
    assert_eq!(last(&run), "not due yet");
    run.act("crash all").expect("parses");
    run.advance(2_000_000);
    assert_eq!(last(&run), "held at 2.000 s");
}
