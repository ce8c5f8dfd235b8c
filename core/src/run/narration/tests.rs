use super::table::Table;
use crate::catalogue::CATALOGUE;
use crate::declare::CheckKind;
use crate::language::{CAPTIONS_MAX, set_seed};
use crate::play::play;
use crate::play::play_unjudged;
use crate::protocols::PROTOCOLS;
use crate::run::{Beat, Run};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::assert_matches;

fn from_catalogue(name: &str) -> &'static str {
    CATALOGUE.iter().find(|entry| entry.name == name).expect("a scenario").text
}

fn narrated(run: &Run) -> Vec<String> {
    let beats = run.story().into_iter().filter(|beat| beat.line == 0);
    beats.map(|beat| format!("{} {}", beat.text, beat.under)).collect()
}

fn says(run: &Run, words: &str) -> bool {
    narrated(run).iter().any(|caption| caption.contains(words))
}

#[test]
fn every_protocol_narrates_its_events_and_names_its_failures() {
    for protocol in PROTOCOLS {
        let name = protocol.declaration.name;
        let design = "part users users\npart app service\nrequest users read -> app";
        let parts = if protocol.declaration.runs_designs() { design } else { "" };
        let run = Run::new(&format!("protocol {name}\n{parts}")).expect("a valid scenario");
        let table = run.narration_table();
        assert_eq!(table.mistakes, [], "{name}");
        assert!(!table.entries.is_empty(), "{name} narrates nothing");
        for check in run.declaration().checks.iter().filter(|it| it.kind() != CheckKind::Assertions)
        {
            let is_named = table.failures.iter().any(|(plain, _)| *plain == check.plain);
            assert!(is_named, "{name}: what has gone wrong without “{}”?", check.plain);
            assert_ne!(run.failure_of(check.plain), check.plain);
        }
    }
}

#[test]
fn a_line_that_cannot_be_read_is_reported() {
    let run = Run::new("protocol raft").expect("a valid scenario");
    for (line, why) in [
        ("leader \"One string.\"", "two quoted strings"),
        ("leeder \"a\" \"b\"", "no event called “leeder”"),
        ("leader \"{to}\" \"b\"", "no field {to}"),
        ("leader if bug none \"a\" \"b\"", "no bug called “none”"),
        ("leader if heartbeat 5 \"a\" \"b\"", "not a parameter with a choice"),
        ("leader if pre-vote maybe silent", "cannot be “maybe”"),
        ("name n1 if bug none \"Alice\"", "no bug called “none”"),
        ("violated \"Peace\" \"War\"", "no check called “Peace”"),
    ] {
        let mistakes = Table::parse(line, run.declaration()).mistakes;
        assert_matches!(&mistakes[..], [(1, found)] if found.contains(why), "{mistakes:?}");
    }
}

#[test]
fn narration_takes_over_at_the_edit() {
    let text = from_catalogue("paxos-round");
    let (written, mut run) = (play(text), play(text));
    assert_eq!(written.story(), written.beats().0);
    run.seek(250_000);
    run.act("crash n3").expect("n3 is up");
    run.seek(300_000);
    run.act("restart n3").expect("n3 is down");
    run.finish();

    let before = |run: &Run| -> Vec<String> {
        run.story().into_iter().filter(|beat| beat.time <= 250_000).map(|it| it.text).collect()
    };
    assert_eq!(before(&run), before(&written));
    let crash = "n3 crashes. Memory is lost, but whatever was synced to disk survives. n1 and n2 \
                 are still up.";
    assert_eq!(narrated(&run)[0], crash);
    assert!(says(&run, "n3 restarts.") && says(&run, "c2's “propose Y” returns “X”."));
    assert!(says(&run, "ballot 3") && !says(&run, "has been edited"), "{:#?}", narrated(&run));
    assert_eq!(run.story(), play_unjudged(run.text()).story());
}

#[test]
fn narration_takes_over_when_the_last_action_is_removed() {
    let text = "protocol raft\nend 2s\nat 10ms timeout n1\nat 1s crash n2\n\
                when leader say \"A leader.\"\nwhen crash say \"A crash.\"\n\
                client c1 every 500ms put x\n";
    let pinned = play(text).text_with_run_notes();
    assert_eq!(narrated(&play(&pinned)), [""; 0]);
    assert!(says(&play(&pinned.replace("at 1s crash n2\n", "")), "returns"));
}

#[test]
fn the_last_caption_leads_with_a_violation() {
    let last = |text: &str| narrated(&play_unjudged(text)).pop().expect("a caption");
    let text = from_catalogue("chosen-again")
        .replace("protocol paxos", "protocol paxos with bug own-value");
    assert!(
        last(&text).contains("(at 0.360 s). The run ends after this violation. At that moment: n1"),
        "{}",
        last(&text)
    );
}

#[test]
fn an_action_without_effect_is_not_narrated() {
    let run = play("protocol raft\nend 1s\nat 1ms crash n1\nat 2ms crash n1 n2\nat 3ms restart n3");
    let actions: Vec<String> = run.story().into_iter().skip(1).take(2).map(|it| it.text).collect();
    assert_eq!(actions, ["n1 crashes.", "n2 crashes."]);
    assert!(!says(&run, "restarts"));
}

#[test]
fn a_fault_beyond_the_model_is_explained_only_where_it_hits_a_server() {
    let wiped = play("protocol raft\nend 1s\nat 1ms wipe n1");
    assert!(says(&wiped, "The protocol does not tolerate such a fault."));
    let paused = play("protocol kafka\nset consumers 1\nend 1s\nat 1ms pause k1");
    assert!(says(&paused, "k1 pauses.") && !says(&paused, "tolerate"));
}

#[test]
fn a_display_name_replaces_the_nodes_own() {
    let run =
        play("protocol raft\nend 1s\n# name: n1 Alice\n# name: n2 Old server\nat 1ms crash n1 n2");
    assert!(says(&run, "Alice and Old server crash."), "{:#?}", narrated(&run));
}

#[test]
fn a_crash_promises_nothing_about_a_disk_that_lies() {
    let run = play("protocol raft\nend 1s\nat 1ms disk n1 lies\nat 500ms crash n1");
    assert!(says(&run, "n1 crashes.") && !says(&run, "survives"));
}

#[test]
fn load_is_narrated_with_the_numbers_that_were_measured() {
    let text = "protocol retries\nclient c1\nset rate 100\nat 3s pause all for 4s\nend 30s";
    let run = play(text);
    let about_load = |beat: &Beat| beat.text.starts_with("In the second up to");
    let beats: Vec<Beat> = run.story().into_iter().filter(about_load).collect();
    assert!(beats.iter().any(|beat| beat.text.ends_with(" 0 successes.")), "{beats:#?}");
    assert!(says(&run, "n1, n2 and n3 resume."), "{:#?}", narrated(&run));
    let series = crate::run::Measurements::of(&run).expect("it has load").series;
    for beat in beats {
        let at = |name| series[name].iter().find(|(us, _)| *us == beat.time).expect("a sample").1;
        assert!(beat.text.contains(&format!(": {} new requests", at("load"))), "{beat:?}");
        let queued = at("queue-depth");
        assert_eq!(beat.under.contains(&format!(" {queued} request")), queued > 0, "{beat:?}");
        assert!(beat.text.ends_with(&format!(" {} successes.", at("goodput"))), "{beat:?}");
    }
}

#[test]
fn narration_ends_with_a_notice_at_its_limit() {
    let text = "protocol raft\nend 60s\nwhen leader again: pause leader for 400ms";
    let story = play(&format!("{text}\nset election-timeout 100ms..200ms")).story();
    assert_eq!(story.len(), CAPTIONS_MAX + 2);
    assert_eq!(story[CAPTIONS_MAX].text, "The run goes on.");
}

/// Every protocol's first scenario, with another seed and a crash.
#[test]
fn any_edited_run_is_narrated_the_same_however_it_is_played() {
    let runs: Vec<Run> =
        CATALOGUE.iter().map(|entry| Run::new(entry.text).expect("a valid scenario")).collect();
    for protocol in PROTOCOLS {
        let original = runs.iter().find(|run| run.declaration().name == protocol.declaration.name);
        let original = original.expect("a scenario");
        let end_us = original.end_us().unwrap_or(3_000_000).min(3_000_000);
        let text = set_seed(original.text(), original.parsed(), 4_242);
        let text = format!("{text}\nat {}us crash {}\n", end_us / 2 + 1, original.names()[0]);

        let mut run = Run::new(&text).expect("a valid scenario");
        let mut earlier = Vec::new();
        for step in 1..=7 {
            run.seek(end_us * step / 7);
            let story = run.story();
            assert!(story.starts_with(&earlier), "the past has changed:\n{text}");
            earlier = story;
        }
        let mut direct = Run::new(&text).expect("a valid scenario");
        direct.seek(end_us);
        assert_eq!(direct.story(), earlier, "{text}");
        direct.seek(end_us / 3);
        assert!(earlier.starts_with(&direct.story()), "{text}");

        assert!(earlier.iter().any(|beat| beat.time > 0), "the run is silent:\n{text}");
        for Beat { text: caption, under, .. } in earlier.iter().filter(|beat| beat.line == 0) {
            assert!(caption.ends_with('.') && !caption.starts_with(' '), "{caption}");
            assert!(!caption.contains("{node") && !under.contains("{node"), "{caption} {under}");
        }
    }
}
