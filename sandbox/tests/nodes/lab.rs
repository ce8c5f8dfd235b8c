//! The Raft lab's reports, checks and picture. `tests/node/raft-stages.test.ts` tests its stages.

use happens_before::check::Judgement;
use happens_before::recorded::record;
use happens_before::run::Run;
use happens_before::view::Safety;
use happens_before_maelstrom::lab::{self, Coverage, DECLARATION, STAGES, Verdict};
use happens_before_maelstrom::{PROTOCOLS, Shrinker, set_sandbox};
use happens_before_sandbox::javascript;
use std::assert_matches;

const REFERENCE: &str = include_str!("../../../maelstrom/lab/raft.js");
const THREE_NODES: &str = "protocol raft-lab\nlatency 5ms\nend 15s";
/// The five properties of figure 3, and the two rules about majorities.
const REPORTED: std::ops::RangeInclusive<u8> = 4..=10;
const VOTES: u8 = 9;

fn run(scenario: &str, program: &str) -> Run {
    set_sandbox(javascript::sandbox().expect("a JavaScript engine"));
    let code: String = program.lines().flat_map(|line| ["| ", line, "\n"]).collect();
    Run::among(&format!("{scenario}\n{code}"), PROTOCOLS).expect("a valid scenario")
}

/// A program that handles every request with this expression.
fn answering(expression: &str) -> String {
    format!(
        "const node = require('./node'); node.main();
        for (const type of ['read', 'write', 'cas']) node.on(type, (request) => {expression});"
    )
}

/// A run whose nodes log these reports, which are JavaScript expressions, one after another.
fn reporting(reports: &[(u16, &str)]) -> Run {
    let timers = reports.iter().zip(1..).map(|((node, state), ms)| {
        format!(
            "setTimeout(() => node.nodeId() === 'n{node}' && console.error('raft-state %j', {state}), {ms});"
        )
    });
    run(THREE_NODES, &(answering("{}") + &timers.collect::<String>()))
}

#[track_caller]
fn assert_fails(mut run: Run, check: &str, words: &str) {
    let Verdict::Failed(violation) = lab::judge(&mut run) else { panic!("{check} holds") };
    assert_eq!(DECLARATION.checks[usize::from(violation.check)].formal, check, "{violation:?}");
    assert!(violation.statement.contains(words), "{}", violation.statement);
}

#[track_caller]
fn assert_passes(run: &mut Run) {
    let verdict = lab::judge(run);
    assert_matches!(verdict, Verdict::Passed, "{verdict:?}");
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn each_property_of_figure_3_can_fail() {
    let first = (0, "{ term: 2, role: 'leader', log: [1, 2], commit: 2 }");
    for (node, state, check, words) in [
        (1, "term: 2, role: 'leader'", "Election safety", "n0 and n1 both"),
        (0, "term: 2, role: 'leader', from: 2, log: []", "Leader append-only", "at index 2"),
        (1, "term: 2, role: 'follower', log: [2, 2]", "Log matching", "terms 2 and 1"),
        (1, "term: 2, role: 'follower', log: [{ term: 1 }]", "Log matching", "contents differ"),
        (1, "term: 3, role: 'leader', log: [1]", "Leader completeness", "never reached a majority"),
        (1, "term: 2, role: 'follower', log: [1, 1], commit: 2", "State machine safety", "index 2"),
    ] {
        assert_fails(reporting(&[first, (node, &format!("{{ {state} }}"))]), check, words);
    }
    let late_commit = reporting(&[(1, "{ term: 3, role: 'leader' }"), first]);
    assert_fails(late_commit, "Leader completeness", "n1 leads term 3");
}

/// The reference with one change, under these faults.
fn mutant(faults: &str, text: &str, replacement: &str) -> Run {
    assert!(REFERENCE.contains(text), "{text}");
    let faults: String = faults.split(' ').map(|it| format!("at 1s tell all {it}\n")).collect();
    let scenario = format!("protocol raft-lab\nlatency 2ms..8ms\n{faults}end 40s");
    run(&scenario, &REFERENCE.replace(text, replacement))
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn a_rule_is_judged_when_it_is_broken() {
    let old_votes = mutant("late-votes", "body.term === term && body.granted", "body.granted");
    assert_fails(old_votes, "Election quorum", "with one vote of 3, its own");
    let old_terms = mutant("alternate-leaders", "if (log[onMajority].term === term) ", "");
    assert_fails(old_terms, "Commit quorum", "no entry of the leader's own term");
    let forgetful = mutant("crash-all", "  node.disk.append({ from, entries });", "");
    assert_fails(forgetful, "Persistent state", "restarted without its entry at index 1");
}

#[track_caller]
fn assert_votes_not_judged(mut run: Run, words: &str) {
    assert_passes(&mut run);
    let judgement = run.world().last_judgement(VOTES);
    assert_matches!(&judgement, Judgement::NotJudged(why) if why.contains(words),
        "{judgement:?}"
    );
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn a_first_leader_without_an_election_does_not_pass() {
    let mut appointed = mutant(
        "crash-leader",
        "  recover();",
        "recover(); if (node.nodeId() === 'n0') { term = 1; becomeLeader(); }",
    );
    let verdict = lab::judge(&mut appointed);
    let Verdict::Unknown(why) = verdict else { panic!("{verdict:?}") };
    assert!(why.contains("n0 became the leader of term 1 with one vote of 3"), "{why}");
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn a_constant_miscount_fails_whatever_the_program_reports() {
    let one_reply = REFERENCE.replace("Math.floor(highestFirst.length / 2)", "1");
    let five_nodes = "protocol raft-lab\nnodes 5\nlatency 2ms..8ms\nend 15s";
    let words = "cannot have been confirmed by 3 of 5 nodes";
    assert_fails(run(five_nodes, &one_reply), "Commit quorum", "committed index");
    let silent = one_reply.replace("console.error", "void ");
    assert_fails(run(five_nodes, &silent), "Commit quorum", words);
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn a_breach_that_a_missing_report_could_explain_does_not_pass() {
    let without_entries = REFERENCE
        .replace("from, log: log.slice(from) }", "log: role === 'leader' ? log.slice(1) : [] }");
    let verdict = lab::judge(&mut run(THREE_NODES, &without_entries));
    let Verdict::Unknown(why) = verdict else { panic!("{verdict:?}") };
    assert!(why.contains("committed index 1") && why.contains("Report each change"), "{why}");
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn a_pass_names_what_no_run_has_judged() {
    let caveats = |program: &str| {
        let mut run = run(&STAGES[1].scenario(1), program);
        assert_passes(&mut run);
        Coverage::of(&STAGES[1], run.world()).caveats()
    };
    assert_eq!(caveats(REFERENCE), [""; 0]);
    assert_eq!(
        caveats(&REFERENCE.replace("console.error", "void ")),
        [
            "No run has judged “One leader per term” and “A leader has a majority of the votes”: no node has reported its state."
        ]
    );
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn pre_votes_do_not_hide_a_first_election_without_a_majority() {
    let correct = REFERENCE.replace("setTimeout(becomeCandidate,", "setTimeout(poll,").replace(
        "node.main();",
        "let preVotes = 0;
         function poll() {
           preVotes = 0;
           resetElectionTimer();
           for (const peer of node.peers()) send(peer, { type: 'poll' });
         }
         onPeer('poll', (peer) => send(peer, { type: 'pre_vote' }));
         onPeer('pre_vote', () => ++preVotes === node.peers().length && becomeCandidate());
         node.main();",
    );
    let scenario = "protocol raft-lab\nnodes 4\nlatency 2ms..8ms\nend 15s";
    assert_passes(&mut run(scenario, &correct));
    let half = correct.replace("count > node", "count >= node");
    assert_fails(run(scenario, &half), "Election quorum", "2 votes of 4");
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn a_candidacy_that_is_reported_with_the_first_vote_is_not_blamed() {
    let prompt = "saveTermAndVote();\n  report();\n  resetElectionTimer();";
    let on_vote = "(voter, body) => {";
    let voter = "\"follower\";\n  report();";
    assert!([prompt, on_vote, voter].iter().all(|it| REFERENCE.contains(it)));
    let program = REFERENCE
        .replace(voter, "'follower';")
        .replace(prompt, &prompt.replace("report();", ""))
        .replace(on_vote, &format!("{on_vote} report();"));
    for nodes in [2, 3, 5] {
        let scenario = format!("protocol raft-lab\nnodes {nodes}\nlatency 5ms\nend 15s");
        assert_passes(&mut run(&scenario, &program));
    }
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn a_vote_that_had_to_be_refused_is_not_called_missing() {
    let stale = mutant("stale-follower", "canVote && isUpToDate(body)", "canVote");
    assert_fails(stale, "Leader completeness", "one valid vote of 3");
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn half_of_the_votes_do_not_win_even_the_first_election() {
    let program = REFERENCE.replace("count > node", "count >= node");
    for (nodes, words) in [(2, "one vote of 2"), (4, "2 votes of 4"), (8, "4 votes of 8")] {
        let scenario = format!("protocol raft-lab\nnodes {nodes}\nlatency 2ms..8ms\nend 15s");
        assert_fails(run(&scenario, &program), "Election quorum", words);
        assert_passes(&mut run(&scenario, REFERENCE));
    }
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn votes_are_not_judged_by_reports_that_come_late() {
    let quiet = mutant(
        "crash-leader",
        "console.error",
        "if (term < 2 || role !== 'follower') console.error",
    );
    assert_votes_not_judged(quiet, "reports may be late");
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn a_wrong_refusal_is_an_invalid_result() {
    let refusing =
        REFERENCE.replace("store.get(key) !== from", "(key > 0 || store.get(key) !== from)");
    assert_fails(
        run(&STAGES[0].scenario(1), &refusing),
        "Workload checker",
        "which says that the key did not hold",
    );
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn only_the_first_stage_needs_a_program_that_works_alone() {
    let program = REFERENCE.replace("  countVote(node.nodeId());", "  votes.add(node.nodeId());");
    assert_fails(run(&STAGES[0].scenario(1), &program), "Liveness", "No election was won");
    let scenario = STAGES[4].scenario(6);
    assert!(scenario.contains("nodes 1\n"), "{scenario}");
    let mut run = run(&scenario, &program);
    assert_passes(&mut run);
    assert_matches!(run.world().last_judgement(1), Judgement::NotJudged(_));
}

#[test]
fn the_stages_use_every_size_and_every_fault() {
    let texts: String = STAGES.iter().flat_map(|it| it.runs().map(|run| it.run(run).0)).collect();
    assert!((1..=9).all(|nodes| texts.contains(&format!("nodes {nodes}\n"))));
    for fault in DECLARATION.orders {
        assert!(texts.contains(&format!("tell all {}\n", fault.name)), "{}", fault.name);
    }
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn a_malformed_report_is_explained() {
    for (state, words) in [
        ("'leader'", "not a JSON object"),
        ("{ role: 'leader' }", "“term” is missing"),
        ("{ term: -1, role: 'leader' }", "“term” must be an integer"),
        ("{ term: 1, role: 2 }", "“role” must be"),
        ("{ term: 1, role: 'leader', commitIndex: 0 }", "“commitIndex” is not one of"),
        ("{ term: 1, role: 'leader', from: 3, log: [1] }", "between 1 and 1"),
        ("{ term: 1, role: 'leader', log: [{ term: 0 }] }", "placeholder"),
        ("{ term: 1, role: 'leader', log: 4 }", "must be a list"),
    ] {
        assert_fails(reporting(&[(0, state)]), "Well-formed messages", words);
    }
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn ordinary_variants_of_a_report_are_accepted() {
    let mut run = reporting(&[
        (0, "{ term: 1, role: 'Leader', log: [{ Term: 1, a: 2 }] }"),
        (0, "{ term: 1, role: 'leader', from: 2, log: null }"),
        (1, "{ term: 1, role: 'follower', log: [{ a: 2, Term: 1 }], commit: 5 }"),
    ]);
    run.seek(100_000);
    assert!(run.violations().is_empty(), "{:?}", run.violations());
    assert_eq!(run.stage().committed, 1);
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn reports_are_judged_drawn_and_recorded() {
    let mut run = run(&STAGES[2].scenario(1), REFERENCE);
    assert_passes(&mut run);
    for check in REPORTED {
        assert_matches!(run.world().last_judgement(check), Judgement::Holds(_), "{check}");
    }
    let (stage, end_us, digest) = (run.stage(), run.time_us(), run.digest());
    assert_eq!(stage.nodes.iter().filter(|node| node.role == "leader").count(), 1);
    // The leader that crashed keeps its row.
    assert!(stage.nodes[..3].iter().all(|node| node.cells[0].safety == Safety::Committed));
    run.seek(1_200_000);
    assert_passes(&mut run);
    assert_eq!(run.digest(), digest);
    let mut recording = String::new();
    record(&mut run, end_us, None, &mut |line| {
        recording += &serde_json::to_string(line).expect("JSON");
    });
    assert!(recording.contains("Committed") && recording.contains("\"term 2\""));
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn without_reports_figure_3_is_not_judged() {
    let mut run = run(&STAGES[0].scenario(1), &REFERENCE.replace("console.error", "void "));
    assert_passes(&mut run);
    let not_judged = Judgement::not_judged("no node has reported its state");
    REPORTED.for_each(|check| assert_eq!(run.world().last_judgement(check), not_judged));
    assert_eq!(run.stage().nodes[0].epoch_label, "");
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn a_program_must_do_the_work() {
    let refusing = answering("node.reply(request, { type: 'error', code: 11 })");
    assert_fails(run(THREE_NODES, &refusing), "Liveness", "start an election");
    let proxy = answering("node.send('lin-kv', request.body)");
    assert_fails(run(THREE_NODES, &proxy), "Well-formed messages", "the lab has no services");
    let flood = answering("{ for (let i = 0; i < 1000; i++) node.send('n1', { i }); }");
    assert_fails(run(THREE_NODES, &flood), "Liveness", "1000 messages");
    let no_cas = run(&STAGES[0].scenario(1), &REFERENCE.replace("store.get(key) !== from", "true"));
    assert_fails(no_cas, "Each type of operation succeeds", "got error 22");
    let one_code = REFERENCE.replace("preconditionFailed", "keyDoesNotExist");
    let one_code = run(&STAGES[0].scenario(1), &one_code);
    assert_fails(one_code, "Each type of operation succeeds", "although the key existed");
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn a_cluster_without_a_majority_is_not_blamed() {
    let verdict = lab::judge(&mut run(&format!("{THREE_NODES}\nat 100ms crash n0 n1"), REFERENCE));
    assert_matches!(verdict, Verdict::Unknown(_), "{verdict:?}");
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn shrinking_removes_an_aimed_fault_that_does_not_matter() {
    let faults = "at 1ms tell all crash-all\nat 1ms tell all old-leader";
    let forgetful = REFERENCE.replace("  recover();", "");
    let run = run(&format!("{THREE_NODES}\nnodes 1\n{faults}"), &forgetful);
    let mut shrinker = Shrinker::new(run.text(), None).expect("a violation");
    while shrinker.step() {}
    let text = shrinker.result().text();
    assert!(text.contains("crash-all") && !text.contains("old-leader"), "{text}");
}
