//! Tests of the comments with which a scenario describes its picture.

use crate::diagram::figure::{Figure, Part};
use crate::diagram::{Diagram, Past};
use crate::language::OperationCall;
use crate::protocols::Registered;
use crate::protocols::echo::Echo;
use crate::run::Run;
use crate::world::{Protocol, Setup, WorldView};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::assert_matches;

const RAFT: &str = "protocol raft\nnodes 3\nclient c1\nat 20ms timeout n1\nend 4s\n";

fn at(text: &str, time_us: u64) -> Run {
    let mut run = Run::new(text).unwrap_or_else(|errors| panic!("{text}\n{errors:?}"));
    run.seek(time_us);
    run
}

fn raft(lines: &str) -> Run {
    at(&format!("{RAFT}{lines}\n"), 500_000)
}

fn actions(run: &Run) -> Vec<String> {
    run.actions().into_iter().map(|it| it.action).collect()
}

#[test]
fn a_button_replaces_the_usual_one_with_the_same_action() {
    let run = raft("at 100ms partition n1 | n2 n3 c1\n# button: \"Repair the links\" heal");
    let healing = run.actions().into_iter().filter(|it| it.action == "heal");
    let healing: Vec<_> = healing.map(|it| (it.label, it.key)).collect();
    assert_eq!(healing, [("Repair the links".to_string(), "H".to_string())]);
}

/// Echo with two figures.
struct Drawn;

impl Protocol for Drawn {
    type Process = <Echo as Protocol>::Process;
    type Machine = <Echo as Protocol>::Machine;
    type Check = ();
    const DECLARATION: &'static crate::declare::Declaration = Echo::DECLARATION;

    fn config(setup: &Setup) -> crate::world::ConfigOf<Echo> {
        Echo::config(setup)
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<crate::world::CommandOf<Echo>> {
        Echo::request(call, fresh)
    }

    fn diagram(_: &WorldView<Drawn>, past: &Past) -> Diagram {
        let names = ["plain", "in-detail"];
        Diagram::of(Figure::new(past.chosen_figure(&names, "plain"), Part::flow())).figures(names)
    }
}

#[test]
fn a_scenario_chooses_its_figure() {
    const KNOWN: &[Registered] = &[Registered::of::<Drawn>()];
    let mut run = Run::among("protocol echo\r\nend 1s\r\n", KNOWN).expect("valid");
    assert_eq!(run.diagram().figure.name, "plain");
    run.edit(&run.text_with_figure("in-detail")).expect("valid");
    assert_eq!(run.text(), "protocol echo\r\n# figure: in-detail\r\nend 1s\r\n");
    assert_eq!((run.diagram().figure.name.as_str(), run.warnings()), ("in-detail", Vec::new()));
    run.edit(&run.text_with_figure("other")).expect("valid");
    assert_eq!(run.text(), "protocol echo\r\n# figure: other\r\nend 1s\r\n");
    let warning = "“figure:” is ignored here; echo has no figure “other”, only plain, in-detail";
    assert_eq!(run.warnings(), [(2, warning.to_string())]);
    assert_eq!(run.text_with_figure("x\nnodes 9"), run.text());
}

#[test]
fn names_reach_the_diagram_and_the_description() {
    let run = raft("# name: n1 Orders #1 database\n# name: c1 \"Zoë \\\"Z\\\"\"");
    assert_eq!(run.diagram().names, [(0, "Orders #1 database".into()), (3, "Zoë \"Z\"".into())]);
    assert!(crate::export::describe(&run).concat().contains("n1 is “Orders #1 database”."));
}

#[test]
fn words_reach_the_narration_and_the_buttons() {
    let text = "protocol rpc\nnodes 1\nclient c1\nat 1ms c1 add 20\nend 1s\n";
    let plain = at(text, 2_000);
    let run = at(&format!("{text}# words: \"add {{}}\" \"pay ${{}}\""), 2_000);
    assert!(run.story().iter().any(|it| it.text.contains("pay $20")), "{:?}", run.story());
    assert!(run.actions().iter().any(|it| (&*it.label, &*it.action) == ("Pay $200", "c1 add 200")));
    assert_eq!(run.digest(), plain.digest());
    // The core composes this figure itself.
    let figure = raft("# words: \"term {}\" \"round {}\"").diagram().figure;
    let has = |words| figure.parts.iter().any(|it| format!("{it:?}").contains(words));
    assert!(has("round 1") && !has("term 1"));
}

#[test]
fn notes_change_neither_the_run_nor_its_pins() {
    let pinned = raft("at 1s say \"Hi.\"").text_with_run_notes();
    let noted = pinned.replace(" # run:", " # point: n1 # run:")
        + "# name: n1 Orders\n# button: \"More\" nodes 5\n";
    let (plain, run) = (at(&pinned, 2_000_000), at(&noted, 2_000_000));
    assert_eq!((run.digest(), run.beats()), (plain.digest(), plain.beats()));
    assert_eq!((run.renewed_run_notes(), run.warnings()), (Vec::new(), Vec::new()));
    assert!(run.parsed().to_string().ends_with(&noted[RAFT.len()..]));
}

#[test]
fn mistakes_are_warnings_and_prose_is_not() {
    for (line, why) in [
        ("# name: n9 Orders", "there is no n9"),
        ("# name: n1", "the name is missing"),
        (&format!("# name: n1 {}", "é".repeat(49)), "has 49 characters"),
        ("at 1s crash n1 # name: n1 Orders", "a line of its own"),
        ("# words: \"put\" write", "two phrases in double quotes"),
        ("# words: \"\" \"write\"", "the phrase is missing"),
        ("# words: \"put {} {}\" \"write\"", "only one “{}”"),
        ("# words: \"put\" \"write {}\"", "the first has none"),
        ("# button: crash n1", "a label in double quotes"),
        ("# button: \"Go\"", "must follow the label"),
        ("# button: \"Go\" crsh n1", "Did you mean crash?"),
        ("# button: \"Go\" crash n9", "there is no n9"),
        ("# button: \"Go\" fix; crash n1", "“crash n1” is not a setting"),
        ("# button: \"Go\" bug none", "would make the scenario invalid"),
        ("# point: n1", "must follow a caption"),
        ("at 1ms say \"A\" # point: \"n1", "no closing quote"),
        ("at 1ms say \"A\" # run: any # point: n1", "must come before"),
    ] {
        let warnings = raft(line).warnings();
        assert_matches!(&warnings[..], [(6, it)] if it.contains(why), "{line}: {warnings:?}");
    }
    let prose = "# name: my test\n# words: many\n# figure: 8 of the paper\n# button: the red one\n\
                 # point: a leader needs a majority";
    assert_eq!(raft(prose).warnings(), []);
}

#[test]
fn buttons_come_first_while_they_apply() {
    let mut run = raft(
        "# button: \"Back\" restart n2\n# button: \"Down\" crash n2\n# button: \"Fix\" fix\n\
         # button: \"Same\" nodes 3; seed 1\n# button: \"Five\" nodes 5",
    );
    let generic = actions(&raft(""));
    assert_eq!(actions(&run)[..2], ["crash n2", "!edit 4"]);
    assert_eq!(actions(&run)[2..], generic);
    assert_eq!([0, 2, 3, 5].map(|number| run.button_text(number)), [None, None, None, None]);
    run.act("crash n2").expect("n2 is up");
    run.seek(600_000);
    assert_eq!(actions(&run)[..2], ["restart n2", "!edit 4"]);
    assert_eq!(run.actions().last().expect("there are actions").key, "W");
}

#[test]
fn a_button_is_hidden_while_its_command_would_be_ignored() {
    let text = "protocol kafka\nnodes 3\nset consumers 2\nat 1s tell k2 leave\nend 2s\n\
                # button: \"Leave\" tell k2 leave\n# button: \"Join\" tell k2 join";
    let commands = |time_us| {
        let mut offered = actions(&at(text, time_us));
        offered.retain(|action| action.starts_with("tell"));
        offered
    };
    assert_eq!(commands(500_000), ["tell k2 leave"]);
    assert_eq!(commands(1_500_000), ["tell k2 join"]);
}

#[test]
fn a_button_is_hidden_once_its_effect_is_in_place() {
    for action in ["cut n1--n2", "cut n1->n2", "adversary within 45ms"] {
        let mut run = raft(&format!("# button: \"Go\" {action}"));
        assert_eq!(actions(&run)[0], action);
        run.act(action).expect("it is offered");
        run.seek(run.time_us() + 1);
        assert!(!actions(&run).contains(&action.to_string()), "{action}");
    }
    let half_cut = raft("at 1ms cut n1->n2\n# button: \"Go\" cut n1--n2");
    assert_eq!(actions(&half_cut)[0], "cut n1--n2");
}

#[test]
fn a_button_for_a_message_is_hidden_once_the_message_has_arrived() {
    let text = "protocol raft\nnodes 3\nlatency 10ms\nat 20ms timeout n1\nend 1s\n\
                # button: \"Drop\" drop n1->n2 vote-request #1\n\
                # button: \"Deliver\" deliver n1->n2 vote-request #1";
    let labels = |time_us| {
        let offered = at(text, time_us).actions().into_iter();
        offered.filter(|it| it.action.contains('#')).map(|it| it.label).collect::<Vec<_>>()
    };
    assert_eq!(labels(10_000), ["Drop"]);
    assert_eq!(labels(28_000), ["Drop", "Deliver"]);
    assert_eq!(labels(100_000), [""; 0]);
}

#[test]
fn a_button_adds_a_timed_line_once() {
    let mut run = raft("# button: \"Crash it early\" at 100ms crash n2");
    run.edit(&run.button_text(0).expect("a button")).expect("valid");
    assert!(run.text().contains("\nat 100ms crash n2\nat 20ms timeout n1\n"), "{}", run.text());
    assert_eq!(run.button_text(0), None);
}

#[test]
fn a_button_rewrites_the_scenario() {
    let button = "# button: \"Go\" bug forget-vote; nodes 5; set pre-vote on; remove at 1s crash";
    let mut run = raft(&format!(
        "at 1s crash n2\nat 2s say \"Down.\" # point: n2\nexpect n2 status down\n{button}"
    ));
    run.edit(&run.button_text(0).expect("it edits")).expect("valid");
    let start = "protocol raft with bug forget-vote\nnodes 5\nclient c1\nset pre-vote on\n\
                 at 20ms timeout n1\nend 4s\nat 2s say \"Down.\" # point: n2 # run: this ";
    assert!(run.text().starts_with(start), "{}", run.text());
    assert!(run.text().contains("# only before the change: expect n2 status down\n"));
    run.seek(2_000_000);
    assert_eq!((run.beats().0, run.diagram().highlights), (Vec::new(), Vec::new()));
    assert_eq!(run.button_text(0), None, "a second press would change nothing");
}

#[test]
fn a_bug_can_be_fixed_at_any_time() {
    let buggy = RAFT.replace("raft", "raft with bug forget-vote");
    assert_eq!(actions(&at(&buggy, 0))[0], "!repair forget-vote");
    let run = at(&format!("{buggy}# button: \"Save the vote\" fix\n"), 0);
    assert_eq!(actions(&run)[0], "!edit 0");
    assert!(!actions(&run).contains(&"!repair forget-vote".to_string()));
    assert!(run.button_text(0).expect("it edits").starts_with("protocol raft\n"));
}

#[test]
fn why_comes_first_at_a_violation() {
    let entry = crate::catalogue::CATALOGUE.iter().find(|it| it.text.contains("bug forget-vote"));
    let lines = entry.expect("Raft has it").text.lines().filter(|it| !it.starts_with("# button:"));
    let text: String = lines.flat_map(|line| [line, "\n"]).collect();
    for (button, second) in [("", "!repair forget-vote"), ("# button: \"Fix\" fix", "!edit 0")] {
        let mut run = at(&format!("{text}{button}"), 0);
        assert_eq!(run.advance(60_000_000), crate::run::Stop::Violated);
        assert_eq!(actions(&run)[..2], ["!why", second]);
    }
}

#[test]
fn a_highlight_lasts_for_its_captions_moment() {
    let mut run = raft(
        "when leader say \"Won.\" # point: {node} \"term #{term}\" # run: any\n\
         at 1s say \"Look.\" # why # point: log\nat 1100ms say \"Next.\"",
    );
    let won = run.caption_points().remove(0);
    assert_eq!((won.line, won.until), (6, won.time + 400_000));
    for (time_us, names) in [
        (won.time - 1, &[][..]),
        (won.time, &["n1", "term #1"]),
        (won.until, &[]),
        (1_000_000, &["log"]),
        (1_100_000, &[]),
    ] {
        run.seek(time_us);
        assert_eq!(run.diagram().highlights, names, "at {time_us}");
    }
}

#[test]
fn another_protocol_keeps_only_the_names() {
    let notes = "# name: n1 Orders\n# figure: logs\n# button: \"Go\" set pre-vote on\n";
    let text = format!("protocol raft\nnodes 1\n{notes}");
    let echo = at(&at(&text, 0).switched("echo").expect("valid").text, 0);
    assert_eq!((echo.warnings(), echo.diagram().names.len()), (Vec::new(), 1));
    assert_eq!(echo.switched("raft").expect("valid").text, text);
}

#[test]
fn a_cluster_can_be_drawn_without_its_logs() {
    let picture = |note: &str| {
        let run = Run::new(&format!("protocol raft\n{note}\n")).unwrap();
        assert_eq!(run.picture_warnings().count(), 0);
        crate::export::still(&run, &crate::export::Still::default())
    };
    assert!(picture("").contains(">Logs<"));
    assert!(!picture("# figure: without-logs").contains(">Logs<"));
}

#[test]
fn a_clusters_logs_can_show_their_values() {
    let texts = |figure: &str| -> Vec<String> {
        let text = format!(
            "protocol raft\nnodes 3\n# figure: {figure}\nclient c1 at n1\nat 10ms timeout n1\n\
            at 200ms c1 put x 120\n"
        );
        let mut run = Run::new(&text).unwrap();
        assert_eq!(run.picture_warnings().count(), 0);
        run.seek(600_000);
        run.diagram().figure.parts.into_iter().map(|it| it.chip.text).collect()
    };
    let copies = |figure| texts(figure).iter().filter(|it| *it == "x = 120").count();
    assert_eq!(["cluster", "with-values", "values-only"].map(copies), [0, 3, 3]);
}
