//! The command as scripts see it: what it prints, and its exit codes.

use crate::common::{GOOD, HOLDS, UNKNOWN, UNREADABLE, VIOLATED, call, folder};
use std::path::PathBuf;
use std::process::Command;

#[test]
fn a_run_prints_its_captions_and_its_verdicts() {
    let said = call(&["run", "-"], GOOD);
    assert_eq!(said.code, HOLDS, "{}", said.err);
    for part in ["Good\nraft, 3 nodes, seed 7\n", "leads.”", "“In term 1.”", "n2 crashes."] {
        assert!(said.out.contains(part), "{part} in {}", said.out);
    }
    let digest = call(&["digest", "-"], GOOD).out;
    assert!(said.out.ends_with(&format!("digest {digest}")));

    let json: serde_json::Value =
        serde_json::from_str(&call(&["run", "--json", "-"], GOOD).out).expect("JSON");
    assert_eq!(json["status"], "holds");
    assert_eq!(json["digest"], digest.trim());
    assert_eq!(json["ended_us"], 2_000_000);
    assert!(json["story"].as_array().is_some_and(|story| story.len() > 3));
}

#[test]
fn a_run_prints_client_replies_and_membership_changes() {
    let text = "protocol raft\nnodes 4\nset members 3\nclient c1\nat 10ms timeout n1\n\
                at 300ms c1 put x 7\nat 600ms c1 get x\nat 900ms tell n1 add n4\nend 2s\n";
    let said = call(&["run", "-"], text);
    for part in ["c1's “get x” returns “7”.\n", "n1 appends a new configuration"] {
        assert!(said.out.contains(part), "{part} in {}{}", said.out, said.err);
    }
    let json = call(&["run", "-", "--json"], text).out;
    assert!(json.contains(r#""reply": "7""#) && json.contains(r#""kind": "membership""#), "{json}");
}

#[test]
fn a_run_reports_its_measurements() {
    let text = "protocol balancer\nlatency 1ms\nclient c1\nset rate 20\nset arrivals even\n\
                set service-time 10ms\nset service-times constant\n\
                at 1010ms set rate 0\nend 3s\n";
    let json = |text| -> serde_json::Value {
        serde_json::from_str(&call(&["run", "--json", "-"], text).out).expect("JSON")
    };
    let measured = &json(text)["measurements"];
    assert_eq!(measured["requests"], 20);
    assert_eq!(measured["last"]["overall-mean-latency"], 14_000);
    assert_eq!(measured["last"]["goodput"], 0);
    assert!(measured["last"]["p99"].is_null(), "the last second has no replies");
    assert_eq!(measured["series"]["goodput"][4], serde_json::json!([1_250_000, 16]));
    assert_eq!(measured["series"]["p99"][0], serde_json::json!([250_000, 14_000]));
    assert!(
        call(&["run", "-"], text).out.contains("requests: 20 sent, 0 failed; latency: mean 14")
    );
    assert!(json("protocol echo\nend 1s\n")["measurements"].is_null());
}

#[test]
fn the_story_of_a_large_cluster_or_a_long_run_is_short() {
    let town = "protocol gossip\nnodes 200\nseed 1\nclient c1\nat 30ms c1 tell x 1\nend 2s\n";
    let said = call(&["run", "-"], town);
    assert!(said.out.lines().count() < 60 && said.out.contains(" more lines\n"), "{}", said.out);
    let said = call(&["run", "-"], "protocol mutex\nchaos intensity=10\nend 30s\n");
    assert!(said.out.lines().count() < 60 && said.out.contains(" more lines\n"), "{}", said.out);
}

#[test]
fn a_run_can_be_recorded() {
    let path = folder("recorded", &[("good.hb", GOOD)]).join("made/run.jsonl");
    let name = path.display().to_string();
    let said = call(&["run", "-", "--trace", &name], GOOD);
    assert_eq!(said.code, HOLDS, "{}", said.err);
    let file = std::fs::read_to_string(&path).expect("a file");
    let lines: Vec<serde_json::Value> =
        file.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    assert_eq!(lines[0]["format"], "happens-before-trace");
    assert_eq!(lines[1]["kind"], "boot");
    assert_eq!(lines[lines.len() - 1]["end"], 2_000_000);
    let said = call(&["run", &name], "");
    assert_eq!(said.code, UNREADABLE);
    assert!(said.err.contains("is a recording") && said.err.lines().count() == 1, "{}", said.err);

    let said = call(&["run", "-", "--trace", &format!("{name}/in-a-file.jsonl")], GOOD);
    assert_eq!(said.code, UNREADABLE);
    assert!(said.err.contains("cannot write"), "{}", said.err);
}

#[test]
fn only_the_first_errors_are_printed() {
    let said = call(&["run", "-"], &"protocol raft\n".repeat(1_000));
    assert_eq!(said.code, UNREADABLE);
    assert_eq!(said.err.matches("-->").count(), 20);
    assert!(said.err.ends_with("error: 979 more are not shown.\n"), "{}", said.err);
}

#[test]
fn a_digest_is_16_hex_digits_and_nothing_else() {
    let said = call(&["digest", "-"], GOOD);
    assert_eq!((said.code, said.out.len()), (HOLDS, 17));
    assert!(said.out.trim_end().chars().all(|c| c.is_ascii_hexdigit()));
    let other = call(&["digest", "-"], &GOOD.replace("seed 7", "seed 8"));
    assert_ne!(said.out, other.out);
}

#[test]
fn exit_codes() {
    let unmet = GOOD.replace("expect linearizable", "expect no leader at 1900ms");
    let unexpected = GOOD.replace("expect linearizable", "expect violated one leader per term");
    for (text, code) in [
        (GOOD, HOLDS),
        (&unmet, VIOLATED),
        (&unexpected, VIOLATED),
        ("protocol rft\n", UNREADABLE),
        ("", UNREADABLE),
    ] {
        assert_eq!(call(&["run", "-"], text).code, code, "{text}");
    }
    assert_eq!(call(&["run", "/no/such/file.hb"], "").code, UNREADABLE);
    assert_eq!(call(&["no-such-command"], "").code, UNREADABLE);
    assert_eq!(call(&["--help"], "").code, HOLDS);
}

#[test]
fn an_invalid_line_gets_a_compiler_style_diagnostic() {
    let said = call(&["run", "-"], &GOOD.replace("crash leader", "crsh leader"));
    assert_eq!((said.code, said.out.as_str()), (UNREADABLE, ""));
    assert!(said.err.contains(" --> -:6:10\n"), "{}", said.err);
    assert!(said.err.contains("Did you mean crash?"), "{}", said.err);
}

#[test]
fn a_test_reads_files_and_markdown_below_a_folder() {
    let tag = format!("<happens-before><pre>\n{GOOD}</pre></happens-before>\n");
    let markdown = format!("# Text\n\n```happens-before\n{GOOD}```\n```html\n{tag}```\n{tag}");
    let (markdown, tag) = (markdown.as_str(), tag.as_str());
    let files =
        [("a.hb", GOOD), ("c.html", tag), ("deep/b.md", markdown), ("deep/.hidden/c.hb", "?")];
    let good = folder("good", &files);
    let said = call(&["test", &good.display().to_string()], "");
    assert_eq!(said.code, HOLDS, "{}", said.out);
    assert!(said.out.ends_with("4 of 4 scenarios pass\n"), "{}", said.out);
    for place in ["b.md:4  Good", "b.md:28  Good", "c.html:2  Good"] {
        assert!(said.out.contains(place), "{place} in {}", said.out);
    }
}

#[test]
fn a_test_fails_on_unmet_expectations_and_on_ineffective_or_invalid_lines() {
    let idle = GOOD.replace("crash leader", "heal");
    let silent = GOOD.replace("when leader say", "when partition say");
    for (name, text, line, problem) in [
        ("unmet", GOOD.replace("expect linearizable", "expect n1 term 9"), 9, "expect n1 term 9"),
        ("idle", idle, 6, "this line has no effect"),
        ("silent", silent.replace("{node}", "It").replace("{term}", "1"), 5, "never shown"),
        ("unknown", GOOD.replace("crash", "explode"), 6, "column 10"),
    ] {
        let markdown = format!("text\n```happens-before\n{text}```\n");
        let place = folder(name, &[("a.hb", text.as_str()), ("b.md", markdown.as_str())]);
        let said = call(&["test", &place.display().to_string()], "");
        let code = match name {
            "unknown" => UNREADABLE,
            "idle" => UNKNOWN,
            _ => VIOLATED,
        };
        assert_eq!(said.code, code, "{name}");
        let in_file = format!("a.hb:{line}: ");
        let in_markdown = format!("b.md:{}: ", line + 2);
        for part in [in_file.as_str(), in_markdown.as_str(), problem, "0 of 2 scenarios pass"] {
            assert!(said.out.contains(part), "{name}: {part} in {}", said.out);
        }
    }
    let empty = folder("empty", &[("readme.md", "nothing here\n")]);
    assert_eq!(call(&["test", &empty.display().to_string()], "").code, UNREADABLE);
}

#[test]
fn a_pinned_run_must_stay_the_same() {
    let digest = call(&["digest", "-"], GOOD).out.trim().to_string();
    let markdown = format!("- A run:\n\n  ```happens-before\n{GOOD}# digest:\n```\n")
        .replace("\n", "\n  ")
        .replace("\n  \n", "\n\n");
    let place = folder("pinned", &[("a.md", markdown.as_str())]).join("a.md");
    let path = place.display().to_string();
    let line = markdown.lines().position(|line| line.contains("digest:")).expect("a pin") + 1;

    let empty = call(&["test", &path], "");
    assert_eq!(empty.code, VIOLATED, "{}", empty.out);
    assert!(empty.out.contains(&format!("a.md:{line}: no digest is pinned yet")), "{}", empty.out);

    let updated = call(&["test", "--update", &path], "");
    assert_eq!(updated.code, HOLDS, "{}", updated.out);
    let pinned = std::fs::read_to_string(&place).expect("the file");
    let pin = format!("  # digest: {digest} (world ");
    assert_eq!(pinned.lines().nth(line - 1).map(|line| line.starts_with(&pin)), Some(true));
    assert_eq!(pinned.lines().count(), markdown.lines().count());
    assert_eq!(call(&["test", &path], "").code, HOLDS);

    std::fs::write(&place, pinned.replace("seed 7", "seed 8")).expect("a file");
    let json: serde_json::Value =
        serde_json::from_str(&call(&["test", "--json", &path], "").out).expect("JSON");
    assert_eq!(json[0]["status"], "violated");
    assert_eq!(json[0]["problems"][0]["line"], line);
    let what = json[0]["problems"][0]["what"].as_str().expect("a sentence");
    assert!(
        what.starts_with(&format!("the run has changed: the pinned digest is {digest}")),
        "{what}"
    );

    let older = pinned.replace("seed 7", "seed 8").replace("(world ", "(world 0");
    std::fs::write(&place, older).expect("a file");
    let said = call(&["test", &path], "");
    assert_eq!(said.code, HOLDS, "newer rules may play it in another way: {}", said.out);
    assert!(
        said.out.contains(&format!("a.md:{line}: note: the digest was pinned with world 0")),
        "{}",
        said.out
    );
}

#[test]
fn update_leaves_a_pin_alone_if_it_is_not_on_its_own_line() {
    let block = call(&["embed", "-"], &format!("{GOOD}# digest:\n")).out;
    let page = block + &"\n## Chapter".repeat(12);
    let place = folder("one-line", &[("a.md", page.as_str())]).join("a.md");
    let said = call(&["test", "--update", &place.display().to_string()], "");
    assert_eq!(said.code, VIOLATED, "{}", said.out);
    assert!(said.out.contains("update it by hand: # digest: "), "{}", said.out);
    assert_eq!(std::fs::read_to_string(&place).expect("the file"), page);
}

#[test]
fn the_src_file_of_a_tag_is_played_with_its_seed_attribute() {
    let text = "protocol raft\nseed 2\nend 600ms\nwhen leader of n1 say \"It leads.\"\n";
    let tag = |more| format!("A `<script>`:\n\n<happens-before {more}></happens-before>\n");
    for (attributes, code, told) in [
        ("src=r.hb", HOLDS, "2 of 2"),
        ("src=r.hb seed=1", VIOLATED, "never shown"),
        ("src=r.hb at=soon", UNREADABLE, "at takes a time"),
        ("src='./%72.hb?v=2'", HOLDS, "2 of 2"),
        ("src=/r.hb", HOLDS, "2 of 2"),
        ("src=../r.hb", HOLDS, "2 of 2"),
        ("src=elsewhere.hb", UNREADABLE, "a.md:3: no file was found for this tag's src"),
        ("src=/elsewhere.hb", UNREADABLE, "a.md:3: no file was found for this tag's src"),
    ] {
        let place = folder("named", &[("r.hb", text), ("a.md", &tag(attributes))]);
        let said = call(&["test", &place.display().to_string()], "");
        let all = said.out + &said.err;
        assert!(said.code == code && all.contains(told), "{attributes}: {all}");
    }
}

#[test]
fn a_block_stays_in_its_list_or_quotation() {
    let page = "> a\n> - ```happens-before\n>   protocol raft\n>   ```\n> b\n";
    let out = call(&["embed", "--markdown", "-"], page).out;
    assert!(out.starts_with("> a\n> - <div><happens-before"), "{out}");
    assert!(out.ends_with("</div>\n>\n> b\n"), "{out}");
}

#[test]
fn the_reference_describes_a_protocol_or_the_language() {
    let language = call(&["reference"], "");
    assert_eq!(language.code, HOLDS);
    assert!(language.out.contains("| `crash n3`<br>`crash leader` | Cuts the power"));
    let raft = call(&["reference", "raft"], "");
    assert!(raft.out.starts_with("# Raft\n"), "{}", raft.out);
    let json: serde_json::Value =
        serde_json::from_str(&call(&["reference", "raft", "--json"], "").out).expect("JSON");
    assert_eq!(json["parameters"][0]["name"], "heartbeat");
    let wrong = call(&["reference", "x"], "");
    assert_eq!(wrong.code, UNREADABLE);
    assert!(wrong.err.contains("Choose from: raft, paxos"), "{}", wrong.err);

    let old = "<!-- table: selectors -->\nold\n<!-- end -->\n";
    let place = folder("tables", &[("a.md", old)]).join("a.md").display().to_string();
    assert_eq!(call(&["reference", "--update", &place, "--check"], "").code, VIOLATED);
    assert_eq!(call(&["reference", "--update", &place], "").code, HOLDS);
    assert_eq!(call(&["reference", "--update", &place, "--check"], "").code, HOLDS);

    let temporary = tempfile::tempdir().expect("a folder");
    let pages = temporary.path().join("pages");
    assert_eq!(call(&["reference", "--pages", &pages.display().to_string()], "").code, HOLDS);
    let index = std::fs::read_to_string(pages.join("index.md")).expect("the list");
    assert!(index.contains("[Raft](./raft.md)") && pages.join("raft.md").is_file());
}

#[test]
fn fmt_prints_the_canonical_form() {
    let crooked = GOOD.replace("at 900ms crash", "at   0.9s   crash");
    assert_eq!(call(&["fmt", "-"], &crooked).out, GOOD);
    assert_eq!(call(&["fmt", "--check", "-"], &crooked).code, VIOLATED);
    assert_eq!(call(&["fmt", "--check", "-"], GOOD).code, HOLDS);
    let place = folder("fmt", &[("a.hb", crooked.as_str())]).join("a.hb");
    assert_eq!(call(&["fmt", "--write", &place.display().to_string()], "").code, HOLDS);
    assert_eq!(std::fs::read_to_string(place).expect("the file"), GOOD);
    assert_eq!(call(&["fmt", "--write", "-"], &crooked).out, GOOD, "there is no file to write");
}

#[test]
fn the_catalogue_names_files_that_exist() {
    let root = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("..");
    let said = call(&["catalogue"], "");
    assert_eq!(said.code, HOLDS);
    assert!(said.out.lines().count() >= 5);
    for line in said.out.lines() {
        let (name, path) = line.split_once('\t').expect("a tab");
        assert!(root.join(path).is_file() && path.ends_with(&format!("/{name}.hb")), "{line}");
    }
}

/// A cluster in which half of the servers elect a leader.
const BROKEN: &str = "\
protocol raft with bug half-is-enough
nodes 4
seed 1
client c1 every 100ms put x
at 1s partition n1 n2 | n3 n4
at 3s heal
end 4s
";

#[test]
fn a_sweep_resumes_and_its_shards_can_be_concatenated() {
    let folder = folder("resume", &[("good.hb", GOOD), ("half.jsonl", ""), ("all.jsonl", "")]);
    let path = |file: &str| folder.join(file).display().to_string();
    let (good, half, all) = (path("good.hb"), path("half.jsonl"), path("all.jsonl"));
    let chaos = ["--chaos", "intensity=3 crash partition"];
    let sweep = |more: &[&str]| {
        let arguments = [&["sweep", &good, "--seeds", "0..230"], &chaos[..], more].concat();
        call(&arguments, "")
    };
    let whole = sweep(&["--json"]);
    assert_eq!(whole.code, HOLDS, "{}{}", whole.out, whole.err);
    assert!(whole.out.contains("\"runs\": 230"), "{}", whole.out);
    let first = sweep(&["--shard", "1/2", "--resume", &half]);
    assert_eq!(first.code, HOLDS, "{}{}", first.out, first.err);
    let second = sweep(&["--shard", "2/2", "--resume", &all]);
    assert_eq!(second.code, HOLDS, "{}{}", second.out, second.err);
    // Concatenate the shard files, and add a truncated line as a power failure would leave it.
    let read = |file: &str| std::fs::read_to_string(file).expect("a file");
    let notes = read(&all) + &read(&half) + "{\"of\":\"12";
    let pieces = notes.lines().count() - 1;
    assert_eq!(pieces, 6, "three pieces for each shard");
    std::fs::write(&all, &notes).expect("a file");
    let summed = sweep(&["--json", "--resume", &all]);
    assert_eq!(summed.out, whole.out, "nothing is played, all is known");
    assert_eq!(read(&all), notes + "\n");
    let other = call(&["sweep", &good, "--seeds", "0..230", "--json", "--resume", &all], "");
    assert_eq!(other.code, HOLDS, "notes of other texts do not count: {}", other.err);
    assert_eq!(read(&all).lines().count(), pieces + 1 + 3);
}

#[test]
fn a_resumed_sweep_trusts_only_the_verdicts_of_its_own_version() {
    let folder = folder("renamed", &[("broken.hb", BROKEN), ("notes.jsonl", "")]);
    let path = |file: &str| folder.join(file).display().to_string();
    let (broken, notes) = (path("broken.hb"), path("notes.jsonl"));
    let sweep =
        || call(&["sweep", &broken, "--seeds", "0..20", "--no-shrink", "--resume", &notes], "");
    let fresh = sweep();
    assert_eq!(fresh.code, VIOLATED, "{}{}", fresh.out, fresh.err);
    let read = || std::fs::read_to_string(&notes).expect("a file");
    let own = read();
    assert_eq!(sweep().out, fresh.out);
    assert_eq!(read(), own, "no seed is played again");

    let other = own.replace(env!("CARGO_PKG_VERSION"), "0.0.1");
    std::fs::write(&notes, &other).expect("a file");
    let again = sweep();
    assert_eq!((again.code, again.out), (VIOLATED, fresh.out));
    assert!(again.err.contains("another version"), "{}", again.err);
    assert_eq!(read(), other + &own);
}

#[test]
fn a_sweep_reports_a_violation_with_a_replay_command_a_shrunk_scenario_and_a_link() {
    let folder = folder("violated", &[("broken.hb", BROKEN)]);
    let broken = folder.join("broken.hb").display().to_string();
    let said = call(&["sweep", &broken, "--seeds", "0..20"], "");
    assert_eq!(said.code, VIOLATED, "{}{}", said.out, said.err);
    for part in [
        "violated: Acknowledged writes are on disk",
        "| happens-before run -",
        "    expect violated acknowledged writes are on disk",
        "watch it: http",
        "#1=",
    ] {
        assert!(said.out.contains(part), "{part}\n{}", said.out);
    }
    let plain = call(&["sweep", &broken, "--seeds", "0..20", "--no-shrink"], "");
    assert!(!plain.out.contains("watch it"), "{}", plain.out);
}

#[test]
fn exploring_names_the_checks_that_no_run_judged() {
    let note = "not judged in any run: Clients see one copy (no operation has been answered)";
    for flags in [&[][..], &["--check", "linearizable"]] {
        let words = [&["explore", "-", "--seeds", "0..3"], flags].concat();
        for (client, notes) in [("", &[note][..]), ("client c1 every 100ms put x", &[])] {
            let said = call(&words, &format!("protocol raft\nset reads lease\n{client}\nend 2s\n"));
            let is_unanswered = !flags.is_empty() && client.is_empty();
            assert_eq!(said.code, if is_unanswered { UNKNOWN } else { HOLDS }, "{}", said.err);
            let never_judged = said.err.lines().filter(|it| it.contains("judged in any run"));
            assert_eq!(Vec::from_iter(never_judged), notes);
        }
    }
}

#[test]
fn exploring_prints_a_small_scenario_that_runs() {
    let said = call(&["explore", "-", "--seeds", "0..50", "--threads", "2"], BROKEN);
    assert_eq!(said.code, VIOLATED, "{}{}", said.out, said.err);
    assert!(said.err.contains("“Acknowledged writes are on disk” is violated"), "{}", said.err);
    assert!(said.out.contains("expect violated acknowledged writes are on disk"), "{}", said.out);
    let again = call(&["explore", "-", "--seeds", "0..50", "--threads", "1"], BROKEN);
    assert_eq!(again.out, said.out, "the number of threads does not matter");
    let run = call(&["run", "-"], &said.out);
    assert_eq!(run.code, HOLDS, "it expects its violation: {}{}", run.out, run.err);
    let whole = BROKEN.replace(" with bug half-is-enough", "");
    let holds = call(&["explore", "-", "--seeds", "0..20"], &whole);
    assert_eq!((holds.code, holds.out.as_str()), (HOLDS, ""), "{}", holds.err);
    let none = call(&["explore", "-", "--check", "no such thing"], BROKEN);
    assert_eq!(none.code, UNREADABLE, "{}", none.err);
    let chaos = call(&["explore", "-", "--chaos", "intensty=5"], BROKEN);
    assert_eq!(chaos.code, UNREADABLE);
    assert!(chaos.err.contains("intensity"), "{}", chaos.err);
}

#[test]
fn a_check_that_is_not_promised_can_be_found_violated() {
    let text = "protocol dynamo\nnodes 3\nlatency 10ms..200ms\nlatency c1->n1 1ms\n\
                latency c2->n2 1ms\nlatency n2->c2 1ms\nset client-timeout 10s\n\
                client c1 at n1 every 300ms put x\nclient c2 at n2 every 40ms get x\nend 3s\n";
    let seeds = ["explore", "-", "--seeds", "0..100"];
    // `run` reports this violation, so `explore` must find it with or without `--check`.
    for check in [&[][..], &["--check", "Clients see one copy"]] {
        let said = call(&[&seeds[..], check].concat(), text);
        assert_eq!(said.code, VIOLATED, "{}{}", said.out, said.err);
        assert!(said.out.contains("expect violated clients see one copy"), "{}", said.out);
        assert_eq!(call(&["run", "-"], &said.out).code, HOLDS, "{}", said.out);
    }
}

#[test]
fn a_history_is_checked_against_the_requested_consistency_model() {
    // Two transactions miss each other's appends, and a third sees both.
    let history = "\
{:process 0 :type :invoke :f :txn :value [[:r x nil] [:append y 1]]}
{:process 1 :type :invoke :f :txn :value [[:r y nil] [:append x 1]]}
{:process 0 :type :ok :f :txn :value [[:r x []] [:append y 1]]}
{:process 1 :type :ok :f :txn :value [[:r y []] [:append x 1]]}
";
    let said = call(&["check", "-"], history);
    assert_eq!(said.code, VIOLATED, "{}", said.err);
    assert!(said.out.starts_with("impossible under strict serializable: 2 operations"));
    assert!(said.out.contains("T1 < T2, because T1 observed the initial nil of x"), "{}", said.out);
    let snapshots = call(&["check", "-", "--consistency", "snapshot-isolation", "--json"], history);
    assert_eq!(snapshots.code, HOLDS, "{}", snapshots.err);
    assert!(snapshots.out.contains("\"anomalies\":[\"G2-item\"]"), "{}", snapshots.out);
    let wrong = call(&["check", "-", "--consistency", "causal"], history);
    assert_eq!(wrong.code, UNREADABLE);
    assert!(
        wrong
            .err
            .contains("list-append cannot be checked for causal; choose from strict-serializable")
    );
}

#[test]
fn comparing_sets_protocols_side_by_side() {
    let said = call(&["compare", "-", "--protocols", "raft,primary-backup"], GOOD);
    assert_eq!(said.code, HOLDS, "{}{}", said.out, said.err);
    for part in ["Raft", "Primary-backup", "messages between servers", "time unavailable"] {
        assert!(said.out.contains(part), "{part}\n{}", said.out);
    }
    let call = |more: &[&str]| call(&[&["compare", "-", "--json"], more].concat(), GOOD);
    let seeds = call(&["--seeds", "0..3"]);
    assert_eq!(seeds.code, HOLDS, "{}", seeds.err);
    assert!(seeds.out.contains("\"runs\": 3") && seeds.out.contains("\"messages\""));
    assert_eq!(call(&["--protocols", "raftt"]).code, UNREADABLE);
}

#[test]
fn a_log_with_vector_clocks_is_put_in_order() {
    let log = "a {\"a\":1} asks\nb {\"a\":1,\"b\":1} hears\nb {\"b\":2,\"a\":1} acts\nnoise\n\
        a {\"a\":2} waits\n";
    let parser = r"(?<host>\w+) (?<clock>{.*}) (?<event>.*)";
    let said = call(&["causal", "-", "--parser", parser, "--relation", "a#2", "b#2"], log);
    assert_eq!(said.code, HOLDS, "{}", said.err);
    assert_eq!(
        said.out,
        "4 events on 2 hosts: a 2, b 2\n1 edge between hosts\n2 of 6 pairs of events are \
         concurrent\n\
         a#2 (line 5): waits\nb#2 (line 3): acts\na#2 and b#2 are concurrent\n\
         warning: line 4: this line has text that is not part of any event\n"
    );
    let json = call(&["causal", "-", "--json", "--parser", parser], log).out;
    let json: serde_json::Value = serde_json::from_str(&json).expect("JSON");
    assert_eq!((&json["edges"], &json["concurrent"]), (&1.into(), &2.into()));
    let wrong = call(&["causal", "-", "--parser", parser], &log.replace("\"b\":2", "\"b\":3"));
    assert_eq!(wrong.code, UNREADABLE);
    assert!(wrong.err.contains("line 3: host \"b\" has counter 3 here"), "{}", wrong.err);
}

#[test]
fn a_quorum_table_is_recomputed_and_compared() {
    let table = "vote cfg=(1,2,3) votes=(y,y,_)\n----\nVoteWon\n";
    assert_eq!(call(&["quorum", "-"], table).code, HOLDS);
    let wrong = call(&["quorum", "-"], &table.replace("Won", "Lost"));
    assert_eq!(wrong.code, VIOLATED);
    assert!(
        wrong
            .out
            .starts_with("line 3: the table expects \"VoteLost\", but the result is \"VoteWon\"\n")
    );
    assert_eq!(call(&["quorum", "-"], "vote").code, UNREADABLE);
}

#[test]
fn a_run_is_exported_for_other_tools() {
    let export = |form: &str, arguments: &[&str]| {
        let said = call(&[&["export", "-", "--as", form], arguments].concat(), GOOD);
        assert_eq!(said.code, HOLDS, "{}", said.err);
        said.out
    };
    // Only reads give a checker something to judge.
    let with_reads = GOOD.replace("put x", "put x or get x");
    let history = call(&["export", "-", "--as", "jepsen"], &with_reads).out;
    let checked = call(&["check", "-"], &history);
    assert_eq!(checked.code, HOLDS, "{}{}", checked.out, checked.err);
    assert!(call(&["causal", "-"], &export("shiviz", &["--until", "1s"])).code == HOLDS);
    assert!(export("mermaid", &["--until", "500ms"]).starts_with("sequenceDiagram\n"));
    assert!(export("json", &[]).contains("\"format\":\"happens-before-trace\""));
    assert_eq!(call(&["export", "-", "--as", "json", "--until", "soon"], GOOD).code, UNREADABLE);
}

#[test]
fn a_setting_that_no_protocol_knows_is_refused() {
    for (line, place, hint) in [
        ("reads leese", "--set:1:11", "Did you mean lease?"),
        ("set nonsense 5", "--set:1:5", "Choose from: "),
    ] {
        for more in [&["--seeds", "0..1"][..], &["--print", "partial crash-stop"]] {
            let said = call(&[&["models", "raft", "--set", line], more].concat(), "");
            assert_eq!((said.code, said.out.as_str()), (UNREADABLE, ""), "{line}: {}", said.err);
            for part in [place, hint] {
                assert!(said.err.contains(part), "{part} in {}", said.err);
            }
        }
    }
}

#[test]
fn exploring_seeds_finds_the_same_failures_as_run() {
    let text = "protocol raft\nend 1s\nnever leader n3\n";
    let said = call(&["explore", "-", "--seeds", "0..20"], text);
    assert_eq!(said.code, VIOLATED, "{}{}", said.out, said.err);
    assert!(said.err.contains("fails: never leader n3"), "{}", said.err);
    assert_eq!(call(&["run", "-"], &said.out).code, VIOLATED, "{}", said.out);
    let expected = format!("{BROKEN}expect violated acknowledged writes are on disk\n");
    let run = call(&["run", "-"], &expected);
    let own = call(&["explore", "-", "--seeds", "1..2"], &expected);
    assert_eq!(own.code, run.code, "{}{}", run.out, own.err);
}

#[test]
fn an_unknown_check_is_reported_with_the_known_ones() {
    let calls: [&[&str]; 3] = [&["-"], &["-", "--seeds", "0..2"], &["--seeds", "0..2"]];
    let said = calls.map(|more| {
        let said = call(&[&["explore", "--check", "one laeder per term"], more].concat(), GOOD);
        assert_eq!((said.code, said.out.as_str()), (UNREADABLE, ""), "{}", said.err);
        said.err
    });
    let expected =
        "error: unknown check “one laeder per term”. Did you mean one leader per term?\n";
    assert_eq!(said, [expected; 3]);
}

#[test]
fn an_unknown_protocol_is_reported_with_the_closest_name() {
    let calls: [&[&str]; 4] = [
        &["sweep", "--seeds", "0..1", "--protocol", "Raft"],
        &["models", "Raft"],
        &["reference", "Raft"],
        &["compare", "-", "--protocols", "Raft"],
    ];
    for arguments in calls {
        let said = call(arguments, GOOD);
        assert_eq!(said.code, UNREADABLE, "{arguments:?}");
        assert_eq!(said.err, "error: unknown protocol “Raft”. Did you mean raft?\n");
    }
}

#[test]
fn a_protocol_without_exhaustive_search_is_reported() {
    for protocol in ["kafka", "mutex"] {
        let said = call(&["explore", "-"], &format!("protocol {protocol}\nend 1s\n"));
        assert_eq!(said.code, UNREADABLE);
        let message = format!(
            "error: {protocol} does not support exhaustive search. These protocols do: raft, "
        );
        assert!(said.err.starts_with(&message), "{}", said.err);
    }
}

#[test]
fn render_refuses_inputs_that_would_overwrite_each_other() {
    let folder = folder("namesakes", &[("a/x.hb", GOOD), ("b/x.hb", GOOD), ("out/.keep", "")]);
    let path = |file: &str| folder.join(file).display().to_string();
    let said = call(&["render", &path("a/x.hb"), &path("b/x.hb"), "-o", &path("out")], "");
    assert_eq!(said.code, UNREADABLE, "{}", said.err);
    assert!(said.err.contains(&path("a/x.hb")) && said.err.contains(&path("b/x.hb")));
    assert!(!folder.join("out/x.svg").exists(), "nothing is written");
}

#[test]
fn render_creates_its_output_folder() {
    let folder = folder("pictures", &[("x.hb", GOOD)]);
    let path = |file: &str| folder.join(file).display().to_string();
    let render = |output: &str, instants: &[&str]| {
        let at: Vec<&str> = instants.iter().flat_map(|at| ["--at", at]).collect();
        call(&[&["render", &path("x.hb"), "-o", &path(output)], &at[..]].concat(), "")
    };
    assert_eq!(render("one/", &["1s"]).code, 0);
    assert!(folder.join("one/x.svg").exists());
    assert_eq!(render("deep/two", &["500ms", "1s"]).code, 0);
    assert!(folder.join("deep/two/x-500ms.svg").exists());
    let said = render("x.svg", &["500ms", "1s"]);
    assert_eq!(said.code, UNREADABLE, "it is called like a picture");
    assert!(said.err.contains("need a folder"), "{}", said.err);
}

#[test]
fn a_picture_is_laid_out_for_its_size() {
    let render = |size: &str| call(&["render", "-", "--size", size], "protocol queue\nend 1s\n");
    assert!(render("1100x500").out.contains("viewBox=\"0 0 1100 "));
    assert!(render("320x700").out.contains("viewBox=\"0 0 320 "));
    for wrong in ["1100", "0x0", "100x500", "9000x500", "wide"] {
        let said = render(wrong);
        assert_eq!(said.code, UNREADABLE, "{wrong}");
        assert!(said.err.contains("such as 1280x620"), "{}", said.err);
    }
}

#[test]
fn a_printed_command_can_be_pasted() {
    let folder = folder("spaces", &[("it's broken.hb", BROKEN)]);
    let file = folder.join("it's broken.hb").display().to_string();
    let said = call(&["sweep", &file, "--seeds", "0..9", "--no-shrink", "--json"], "");
    let json: serde_json::Value = serde_json::from_str(&said.out).expect("JSON");
    let replay = json["failures"][0]["replay"].as_str().expect("a command");
    let replay = replay.replace("happens-before ", "\"$HAPPENS_BEFORE\" ");
    let shell = Command::new("sh")
        .args(["-c", &replay])
        .env("HAPPENS_BEFORE", env!("CARGO_BIN_EXE_happens-before"))
        .output()
        .expect("a shell");
    let told = String::from_utf8(shell.stdout).expect("UTF-8");
    assert_eq!(shell.status.code(), Some(VIOLATED), "{replay}");
    assert!(told.contains("VIOLATED"), "{told}");
}
