use super::*;
use alloc::format;

const TEXT: &str = "scenario \"smoke\"\nprotocol raft\nnodes 5\nseed 7\nclient c1 every 100ms put x\nat 900ms crash leader\nat 1600ms restart all\nend 4s\nexpect linearizable\n";

#[test]
fn a_leader_is_elected_dies_and_is_replaced() {
    let mut run = Run::new(TEXT).expect("parses");
    let verdicts = run.finish();
    let failed: Vec<_> = verdicts.iter().filter(|verdict| verdict.fails).collect();
    assert!(failed.is_empty(), "{failed:?}");
    assert!(run.world().members.committed() > 10, "{}", run.world().members.committed());
    assert!(run.world().members.judged().answers > 10);
}

#[test]
fn a_node_that_is_down_shows_what_its_disk_holds() {
    let mut run = Run::new(TEXT).expect("parses");
    run.seek(1_000_000);
    let stage = run.stage();
    let down = stage.nodes.iter().find(|node| node.status == crate::view::Status::Down);
    let cells = &down.expect("the leader has crashed").cells;
    assert!(!cells.is_empty(), "it had committed entries");
    assert!(cells.iter().all(|cell| cell.safety == crate::view::Safety::OnDisk));
}

#[test]
fn a_client_that_is_down_waits_for_nothing() {
    let mut run = Run::new(TEXT).expect("parses");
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
             at 900ms crash leader\nchaos intensity={intensity} beyond-model\nat 900ms restart all\n\
             when leader again: pause random for 20ms\nend 3s\n"
        );
        let mut drawn = Run::new(&text).expect("parses");
        drawn.finish();
        let scenario = drawn.scenario();
        let frozen = crate::scenario::freeze_chaos(&text, scenario, drawn.declaration());
        let mut written = Run::new(&frozen.expect("there is chaos")).expect("parses");
        written.finish();
        assert_eq!(written.digest(), drawn.digest(), "seed {seed}");
        assert_eq!(written.all_events(), drawn.all_events(), "seed {seed}");
    }
}

/// Node, index, term, how it went.
type Seen = (u16, u64, u64, crate::view::Gone);

fn ghosts_of(run: &Run) -> Vec<Seen> {
    let ghosts = run.stage().ghosts;
    ghosts.iter().map(|ghost| (ghost.node, ghost.index, ghost.epoch, ghost.gone)).collect()
}

/// At these times ghosts are there or not, whichever way one comes to them.
fn ghosts_are(text: &str, at: &[(u64, &[Seen])]) {
    let mut to_and_fro = Run::new(text).expect("parses");
    to_and_fro.finish();
    for way in [at.iter().collect::<Vec<_>>(), at.iter().rev().collect()] {
        for &&(time_us, expected) in &way {
            to_and_fro.seek(time_us);
            assert_eq!(ghosts_of(&to_and_fro), expected, "at {time_us} µs");
            let mut fresh = Run::new(text).expect("parses");
            fresh.seek(time_us);
            assert_eq!(ghosts_of(&fresh), expected, "at {time_us} µs, played once");
        }
    }
}

#[test]
fn what_a_leader_overwrites_is_a_ghost_for_a_moment() {
    let text = crate::catalogue::find("old-leader-returns").expect("in the catalogue").text;
    let mut run = Run::new(text).expect("parses");
    run.finish();
    let declared = run.declaration().events.iter().position(|e| e.name == crate::declare::TRUNCATE);
    let is_it =
        |e: &&TraceEvent| e.what == TraceEventKind::Mark && Some(usize::from(e.sub)) == declared;
    let at = run.all_events().iter().find(is_it).expect("n3's entry is overwritten").time_us;
    let gone = [(2, 1, 1, crate::view::Gone::Overwritten)];
    // 30 ms is the median flight, 600 ms of 1 s on screen.
    ghosts_are(text, &[(at - 1, &[]), (at, &gone), (at + 49_999, &gone), (at + 50_000, &[])]);
    run.seek(at);
    assert_eq!(run.fades_us(), Some(at + 50_000));
}

#[test]
fn what_a_crash_loses_is_a_ghost_for_a_moment() {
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
    ghosts_are(text, &[(404_999, &[]), (405_000, &both), (454_999, &both), (455_000, &[])]);
    // They boot again within that moment: what was lost stays lost.
    run.seek(440_000);
    assert_eq!(run.stage().nodes[0].status, crate::view::Status::Up);
    assert_eq!(ghosts_of(&run), both);
}

#[test]
fn another_text_forgets_the_ghosts_of_the_old_one() {
    let text = crate::catalogue::find("not-yet-on-disk").expect("in the catalogue").text;
    let mut run = Run::new(text).expect("parses");
    run.seek(410_000);
    assert!(!ghosts_of(&run).is_empty());
    run.edit(&text.replace("405ms crash", "405ms kill")).expect("parses");
    assert!(ghosts_of(&run).is_empty(), "a killed process loses nothing that it wrote");
    run.edit(text).expect("parses");
    assert!(!ghosts_of(&run).is_empty());
}

#[test]
fn only_who_needs_others_cannot_commit_alone() {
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
    // Back before it, it is not reached; the run is the same without them.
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
fn a_goal_by_violation_is_reached_by_a_line_of_ones_own() {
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
fn a_question_is_asked_and_borne_out() {
    let text = "protocol raft\nnodes 3\nseed 1\nat 20ms timeout n1\nend 1s\n\
                when timeout say \"It asks.\" ask \"Who leads?\" \"n1\" \"n2\"\n\
                when leader of n1 say \"{node} leads.\" bears out \"n1\"\n\
                when leader of n2 say \"{node} leads.\" bears out \"n2\"\n";
    let text = text.replace("when timeout", "when election");
    let mut run = Run::new(&text).unwrap_or_else(|wrong| panic!("{wrong:?}"));
    run.finish();
    let (beats, _) = run.beats();
    assert_eq!(
        (beats[0].question.as_str(), beats[0].answers.join(" ")),
        ("Who leads?", "n1 n2".into())
    );
    assert_eq!(beats[0].under, "");
    assert_eq!((beats[1].text.as_str(), beats[1].bears_out.as_str()), ("n1 leads.", "n1"));
    for (wrong, said) in [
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
        let found = Run::new(&wrong).err().expect("it is wrong");
        assert!(found[0].message.contains(said), "{said}: {found:?}");
    }
}

#[test]
fn a_number_is_named_only_where_it_is_counted_and_by_what_it_is() {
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
fn a_run_speaks_so_often_and_no_more() {
    let text = "protocol raft\nseed 7\nlatency 1ms\nclient c1 every 1ms put x\n\
                when append again say \"{node}\"\nend 5s\n";
    let mut run = Run::new(text).expect("parses");
    run.finish();
    assert!(run.world().kernel.events > 5_000);
    assert_eq!(run.beats().0.len(), crate::scenario::SPOKEN_MAX);
}

#[test]
fn what_is_not_met_says_what_a_node_has_instead() {
    let text = "protocol raft\nat 500ms crash n2\nend 1s\nexpect n1 trem 1 at 300ms\n\
                expect n1 term 7\nexpect n2 term 1\nexpect n1 term 1\n";
    let said: Vec<String> = expected(text).into_iter().map(|(_, detail)| detail).collect();
    assert_eq!(
        said,
        [
            "not met at 0.300 s: n1 has no field called trem",
            "not met at 1.000 s: the value is 1",
            "not met at 1.000 s: n2 is down",
            "held at 1.000 s",
        ]
    );
}

/// What a text expects, and how that stands at its end.
fn expected(text: &str) -> Vec<(Outcome, String)> {
    let mut run = Run::new(text).unwrap_or_else(|wrong| panic!("{wrong:?}"));
    let verdicts = run.finish().into_iter().filter(|verdict| verdict.formal.is_empty());
    verdicts.map(|verdict| (verdict.outcome, verdict.detail)).collect()
}

#[test]
fn nothing_is_said_to_hold_of_what_is_not_there_or_not_over() {
    let unknown = expected("protocol raft\nend 1s\nnever n3 role leader\nnever n3 state leader\n");
    let (outcome, why) = &unknown[0];
    assert_eq!(*outcome, Outcome::Violated);
    assert!(why.ends_with("n3 has no field called role"), "{why}");
    assert_eq!(unknown[1].0, Outcome::Violated, "it leads");
    let early = "protocol raft\nat 900ms crash all\nend 1s\nexpect leader within 2s of crash\n";
    assert_eq!(expected(early)[0].0, Outcome::Pending);
    let key = "protocol raft\nclient c1 every 50ms put state leader\nend 2s\n\
               expect n1 state leader\n";
    assert_eq!(expected(key)[0].0, Outcome::Violated, "a client's key is not the node's state");
}

#[test]
fn lines_are_told_in_their_order_with_whom_they_struck() {
    let text = "protocol raft\nwhen crash again: restart all\nwhen leader again: crash leader\n\
                at 200ms crash n1\nend 1s\n";
    let mut run = Run::new(text).expect("parses");
    run.finish();
    let deeds = run.deeds();
    let [first, second, ..] = &deeds[..] else { panic!("{deeds:?}") };
    assert_eq!((&*first.action, &*first.note), ("crash n1", ""), "the action names it");
    assert_eq!((&*second.action, &*second.note), ("restart all", "n1"));
    let struck = run.events().iter().filter(|event| event.what == TraceEventKind::Crash);
    let struck: Vec<String> = struck.map(|event| run.names()[event.node.index()].clone()).collect();
    let told = deeds.iter().filter(|deed| deed.action == "crash leader").map(|deed| &deed.note);
    assert!(struck[1..].iter().eq(told), "{struck:?} in {deeds:?}");
    assert!(struck[1..].iter().any(|name| *name != struck[1]), "else it shows nothing");
}

#[test]
fn a_line_whose_time_never_comes_has_no_effect() {
    let text = "protocol raft\nat 5s crash n1\nwhen wipe: crash n1\nwhen leader: pause n1\n\
                timing synchronous 50ms\nat 500ms partition n1 | n2 n3\nend 1s\n";
    let mut run = Run::new(text).expect("parses");
    run.finish();
    let lines: Vec<u32> = run.without_effect().iter().map(|(line, _)| *line).collect();
    assert_eq!(lines, [2, 3], "what a synchronous system forbids is meant to have none");
    let forbidden = run.deeds().pop().expect("it is told");
    assert!(forbidden.note.starts_with("no effect: a synchronous system"), "{forbidden:?}");
}

#[test]
fn what_is_expected_by_the_end_is_judged_by_whoever_gets_there() {
    let text = "protocol raft\nnodes 3\nend 1s\nexpect no leader\n";
    let last = |run: &Run| run.verdicts().pop().map(|verdict| verdict.detail).unwrap_or_default();
    let mut run = Run::new(text).expect("parses");
    run.advance(1_000_000);
    assert_eq!(last(&run), "not met at 1.000 s");
    let mut calm = Run::new(text).expect("parses");
    while calm.step_change() {}
    assert_eq!(last(&calm), "not met at 1.000 s");
    let mut late = Run::new(&format!("{text}at 1s crash all")).expect("parses");
    while late.step() {}
    assert_eq!(last(&late), "held at 1.000 s");
    run.edit(&text.replace("1s", "2s")).expect("parses");
    assert_eq!(last(&run), "not due yet");
    run.seek(2_000_000);
    assert_eq!(last(&run), "not met at 2.000 s");
    run.seek(1_500_000);
    assert_eq!(last(&run), "not due yet");
    run.act("crash all").expect("parses");
    run.advance(2_000_000);
    assert_eq!(last(&run), "held at 2.000 s");
}
