//! A recording shows the same as its run at every time, and no damaged file crashes the reader.

use crate::test_seeds::random_seeds;
use happens_before::catalogue::{CATALOGUE, Entry};
use happens_before::diagram::{Band, Chip, Panel};
use happens_before::draw::{Purpose, between, draw};
use happens_before::explore::random_text;
use happens_before::picture::{Picture, Shape, Stage};
use happens_before::recorded::{ReadError, Recorded, Value, record};
use happens_before::run::Run;
use happens_before::view::StageView;

/// JSON as `serde_json` reads it.
struct Json<'a>(&'a serde_json::Value);

impl Value for Json<'_> {
    fn field(&self, name: &str) -> Option<Self> {
        self.0.get(name).filter(|field| !field.is_null()).map(Json)
    }
    fn items(&self) -> Option<Vec<Self>> {
        Some(self.0.as_array()?.iter().map(Json).collect())
    }
    fn number(&self) -> Option<f64> {
        self.0.as_f64()
    }
    fn text(&self) -> Option<String> {
        self.0.as_str().map(str::to_string)
    }
    fn truth(&self) -> Option<bool> {
        self.0.as_bool()
    }
}

pub fn read(file: &str) -> Result<Recorded, ReadError> {
    let lines: Vec<Result<serde_json::Value, _>> = file.lines().map(serde_json::from_str).collect();
    Recorded::read(lines.iter().map(|line| line.as_ref().map(Json).map_err(|it| it.to_string())))
}

pub fn written(text: &str) -> (Run, String) {
    let mut run = Run::new(text).expect("a text");
    let until_us = run.length_us();
    let mut file = String::new();
    record(&mut run, until_us, None, &mut |line| {
        file += &serde_json::to_string(line).expect("can be written");
        file.push('\n');
    });
    (run, file)
}

fn picture(recorded: &Recorded, shape: Shape) -> Picture {
    Stage::new(&recorded.stage(), recorded.declaration(), recorded.diagram(), shape).picture()
}

/// Asserts that two stages are equal. It reports only the difference, as a stage can be huge.
fn assert_alike(left: &StageView, right: &StageView, what: &str) {
    for (left, right) in left.nodes.iter().zip(&right.nodes) {
        assert_eq!(left, right, "{what}");
    }
    if left == right {
        return;
    }
    let only = |a: &StageView, b: &StageView| -> Vec<_> {
        a.messages.iter().filter(|message| !b.messages.contains(message)).cloned().collect()
    };
    assert_eq!(only(left, right), only(right, left), "{what}");
    assert_eq!(left, right, "{what}");
}

/// Compares a run with its recording at every tenth of its length, at violations and at random.
pub fn compare(name: &str, text: &str, seed: u64) {
    let (mut run, file) = written(text);
    let mut recorded = read(&file).unwrap_or_else(|wrong| panic!("{name}: {wrong:?}"));
    let end_us = recorded.end_us();
    // Under heavy traffic a recording has no messages, and has the stage only once in each tick.
    let is_exact = run.diagram().shows_messages();
    let mut instants: Vec<u64> = (0..=10).map(|tenth| end_us * tenth / 10).collect();
    let random = |k| between(draw(seed, Purpose::Generate, &[k]), 0, end_us);
    instants.extend((0..6).map(random));
    instants.extend(run.violations().iter().map(|violation| violation.time_us));
    for at_us in instants {
        run.seek(at_us);
        recorded.seek(at_us);
        // A recording does not store ghosts, which are the fading images of removed log entries.
        let stage = StageView { ghosts: Vec::new(), ..run.stage() };
        if is_exact {
            assert_alike(&recorded.stage(), &stage, &format!("{name} at {at_us} µs"));
        }
        assert_eq!(recorded.events(), run.events().len(), "{name} at {at_us} µs");
        assert_eq!(recorded.operations(), run.operations(), "{name} at {at_us} µs");
        assert_eq!(recorded.captions().0, run.story(), "{name} at {at_us} µs");
    }
    // A diagram is recorded only at events, but it may show a clock that advances between them.
    let events = recorded.all_events();
    let of_events = events.iter().step_by(events.len() / 6 + 1).filter(|_| is_exact);
    let of_events = of_events.chain(events.last());
    for at_us in of_events.map(|event| event.time_us).collect::<Vec<_>>() {
        run.seek(at_us);
        recorded.seek(at_us);
        let (view, diagram) = (StageView { ghosts: Vec::new(), ..run.stage() }, run.diagram());
        if diagram.figure.name == "cluster" && !run.stage().ghosts.is_empty() {
            continue;
        }
        // This flag tells the run what to leave out of the diagram. A recording has only the result.
        let mut stored = diagram.clone();
        stored.figure.hides_causes = false;
        assert_eq!(recorded.diagram(), Some(&stored), "{name} at {at_us} µs");
        let live = Stage::new(&view, run.declaration(), Some(&diagram), Shape::Wide).picture();
        assert_eq!(picture(&recorded, Shape::Wide), live, "{name} at {at_us} µs");
    }
    recorded.seek(end_us);
    run.seek(end_us);
    assert_eq!(recorded.verdicts(), run.verdicts(), "{name}");
    assert_eq!(recorded.digest(), run.digest(), "{name}");
    assert!(recorded.lanes(0).eq(run.lanes(0)), "{name}");
}

/// A message that the adversary holds back moves without any event. A recording has only the start
/// and the end of its wait, so the pictures in between differ.
fn can_be_compared(entry: &&Entry) -> bool {
    !entry.text.contains(" adversary")
}

#[test]
fn flows_are_recorded_now_and_then_but_faults_at_once() {
    let scenario = |end: &str| {
        let lines = "set rate 100\nclient c1\nat 1010ms crash n2\nat 1500ms restart n2";
        written(&format!("protocol balancer\nnodes 3\nlatency 1ms\n{lines}\nend {end}\n"))
    };
    let diagrams = |file: &str| -> Vec<usize> {
        file.lines().filter_map(|line| Some(line.split_once("\"diagram\":")?.1.len())).collect()
    };
    let ((mut run, file), (_, longer)) = (scenario("2s"), scenario("8s"));
    let (short, long) = (diagrams(&file), diagrams(&longer));
    assert!(short.len() < 60 && run.events().len() > 1_500, "{} diagrams", short.len());
    assert!(long.iter().sum::<usize>() < 5 * short.iter().sum::<usize>());

    let mut recorded = read(&file).expect("can be read");
    let last_us = recorded.all_events().last().expect("there are events").time_us;
    for at_us in [1_010_000, last_us] {
        run.seek(at_us);
        recorded.seek(at_us);
        let diagram = run.diagram();
        assert_eq!(recorded.diagram(), Some(&diagram), "at {at_us} µs");
        assert_eq!(recorded.stage().nodes, run.stage().nodes, "at {at_us} µs");
        let Some(Panel::Plot(plot)) = diagram.panels.last() else { panic!("no plot") };
        let end_us = (at_us == last_us).then_some(1_500_000);
        assert_eq!(plot.bands, [Band::new(1_010_000, end_us, Chip::faulty("n2 down"))]);
    }
}

#[test]
fn a_recording_shows_what_its_run_shows() {
    // Recording reads every node after each event, so a large cluster is left to the next test.
    let is_small = |entry: &&Entry| Run::new(entry.text).expect(entry.name).names().len() < 100;
    // The catalogue is grouped by protocol, so this samples across protocols.
    for entry in CATALOGUE.iter().filter(can_be_compared).step_by(8).filter(is_small) {
        compare(entry.name, entry.text, 1);
    }
}

#[test]
#[ignore = "long: npm run test:all runs it"]
fn a_recording_of_the_whole_catalogue_shows_what_its_runs_show() {
    for entry in CATALOGUE.iter().filter(can_be_compared) {
        compare(entry.name, entry.text, 1);
    }
}

#[test]
fn a_recording_has_the_diagram_of_its_protocol() {
    let entry = CATALOGUE.iter().find(|entry| entry.name == "chosen-again").expect("exists");
    compare(entry.name, entry.text, 1);
}

#[test]
fn a_recording_has_what_changes_after_the_last_event_of_an_instant() {
    // At 161 ms a client is answered, and then a message reaches the paused n3 without an event.
    let entry = CATALOGUE.iter().find(|entry| entry.name == "slow-shard").expect("exists");
    let (mut run, file) = written(entry.text);
    let mut recorded = read(&file).expect("can be read");
    run.seek(161_000);
    recorded.seek(161_000);
    assert_eq!(recorded.diagram().expect("has one").messages, []);
    assert_eq!(recorded.diagram(), Some(&run.diagram()));
}

#[test]
fn a_recording_has_the_icons_of_its_nodes() {
    let entry = CATALOGUE.iter().find(|entry| entry.name == "payment").expect("exists");
    assert!(entry.text.contains("# icon:"));
    compare(entry.name, entry.text, 1);
}

#[test]
fn a_recording_has_a_scatter_plot() {
    let entry = CATALOGUE.iter().find(|entry| entry.name == "allowed-lateness").expect("exists");
    compare(entry.name, entry.text, 1);
}

#[test]
fn a_recording_has_refused_connections_and_changes_of_parameters() {
    let text = "protocol balancer\nnodes 2\nlatency 20ms\nclient c1 every 70ms request\nset rate 0\n\
                at 50ms kill n1\nat 200ms set rate 4\nat 300ms kill b1\nend 450ms\n";
    compare("refusals", text, 1);
}

#[test]
#[ignore = "long"]
fn a_recording_of_a_random_run_shows_what_the_run_shows() {
    for seed in random_seeds(0..2) {
        compare(&format!("seed {seed}"), &random_text(seed, &[]), seed);
    }
}

#[test]
fn stepping_back_and_forth_returns_to_the_same_stage() {
    let (_, file) = written(CATALOGUE[0].text);
    let mut recorded = read(&file).expect("reads");
    recorded.seek(600_000);
    let (stage, events) = (recorded.stage(), recorded.events());
    assert!(recorded.step_back() && recorded.events() == events - 1);
    assert!(recorded.step() && recorded.events() == events);
    recorded.seek(600_000);
    assert_eq!(recorded.stage(), stage);
    while recorded.step_back() {}
    assert_eq!(recorded.events(), 1);
}

#[test]
fn a_malformed_file_is_reported_with_its_line() {
    let (_, file) = written(CATALOGUE[0].text);
    let lines: Vec<&str> = file.lines().collect();
    let said = |file: &str| read(file).err().map(|wrong| (wrong.line, wrong.message));
    let with = |place: usize, line: &str| {
        let mut lines = lines.clone();
        lines[place] = line;
        lines.join("\n")
    };
    assert_eq!(said(""), Some((1, "The file is empty.".to_string())));
    let (line, message) = said("{}").expect("no header");
    assert!(line == 1 && message.contains("happens-before-trace"), "{message}");
    let newer = with(0, &lines[0].replacen("\"version\":1", "\"version\":9", 1));
    assert!(said(&newer).expect("too new").1.contains("9"));
    let cases = [
        (7, "{", "EOF"),
        (7, "{\"id\":6,\"t\":0,\"kind\":\"dance\"}", "“dance”"),
        (7, "{\"id\":6,\"t\":0,\"kind\":\"crash\",\"node\":\"n99\"}", "“n99”"),
        (7, "{\"id\":6,\"t\":0,\"kind\":\"crash\",\"cause\":6}", "earlier event"),
        (7, "{\"id\":6,\"t\":-1,\"kind\":\"crash\"}", "whole number"),
        (7, "{\"id\":9,\"t\":0,\"kind\":\"crash\"}", "Event 6 is missing"),
        (7, r#"{"id":6,"t":0,"kind":"crash","now":{"flights":[{"id":6}]}}"#, "Flight 6 does not"),
        (7, r#"{"id":6,"t":0,"kind":"crash","now":{"diagram":{"window":-1}}}"#, "“window” must"),
        (7, r#"{"id":6,"t":0,"kind":"crash","now":{"diagram":{"looks":{"steps":[1]}}}}"#, "“at”"),
    ];
    for (place, line, part) in cases {
        let (at, message) = said(&with(place, line)).expect(line);
        assert!(at as usize == place + 1 && message.contains(part), "{line}: {at} {message}");
    }
}

#[test]
fn a_diagram_takes_the_same_space_for_each_event_however_long_the_run() {
    let bytes_per_event = |end: &str| {
        let lines = "at 10ms partition n1 | n2 | n3\nclient c1 every 100ms propose X";
        let (run, file) = written(&format!("protocol paxos\nnodes 3\n{lines}\nend {end}\n"));
        let diagrams = file.lines().filter_map(|line| line.split_once("\"diagram\":"));
        diagrams.map(|(_, diagram)| diagram.len()).sum::<usize>() / run.events().len()
    };
    let (short, long) = (bytes_per_event("2s"), bytes_per_event("20s"));
    assert!(short > 0 && long < 2 * short, "{short} bytes, then {long}");
}

#[test]
fn an_error_in_a_diagram_has_the_path_to_the_value() {
    let (_, file) = written("protocol paxos\nnodes 3\nend 10ms\n");
    let header = file.lines().next().expect("a header");
    let cases = [
        (r#"{"hides_messages":1}"#, "“hides_messages” must be true or false."),
        (r#"{"kinds":[256]}"#, "“kinds” must be a whole number that fits in u8."),
        (r#"{"links":[[1]]}"#, "“links” must be a list of 2 values."),
        (r#"{"end_us":[1,2]}"#, "“end_us” must be a list of one value, or an empty list."),
        (r#"{"looks":{}}"#, "“looks” must be a list, or an object with a list of “steps”."),
        (
            r#"{"legend":[{"fill":"Red"}]}"#,
            "“legend” “fill” must be one of Plain Pending Outlined Held Settled Faulty.",
        ),
        (
            r#"{"panels":{"steps":[{"at":0,"edit":{"Table":{"title":1}}}]}}"#,
            "“panels” “edit” “Table” “title” must be a string.",
        ),
        (
            r#"{"panels":{"steps":[{"at":0}]}}"#,
            "“panels” has a step without “edit”, “insert” or “remove”.",
        ),
    ];
    for (diagram, expected) in cases {
        let event = format!(r#"{{"id":0,"t":0,"kind":"boot","now":{{"diagram":{diagram}}}}}"#);
        let error = read(&format!("{header}\n{event}")).err().expect(diagram);
        assert_eq!(error.message, format!("In the diagram, {expected}"));
    }
}

#[test]
fn a_nonsensical_diagram_gives_a_harmless_picture() {
    let (_, file) = written("protocol paxos\nnodes 3\nend 10ms\n");
    let with = |diagram: &str| {
        let event = format!(r#"{{"id":0,"t":0,"kind":"boot","now":{{"diagram":{diagram}}}}}"#);
        let header = file.lines().next().expect("a header");
        let recorded = read(&format!("{header}\n{event}")).expect("reads");
        for shape in [Shape::Wide, Shape::Phone] {
            picture(&recorded, shape);
        }
        recorded.diagram().is_some()
    };
    let senseless = r#"{"arrangement":"SpaceTime","delay_us":MAX,"window":MAX,"end_us":[0],
        "links":[[0,999]],"kinds":[255],"legend":{"steps":[{"at":9,"edit":{}},{"at":9,"remove":9}]},
        "looks":[{"node":999}],"panels":[{"Unknown":{}},
        {"Lanes":{"lanes":[{"spans":[{"from_us":MAX,"to_us":[0]}],"points":[{"time_us":MAX}]}],
            "arrows":[{"from":[0,0],"to":[9,MAX]},{"from":[0,MAX],"lost_us":[0]}]}},
        {"Table":{"rows":[{"quorum":[65535],"rule_after":[65535],"votes":[{"have":9}]}]}},
        {"Graph":{"vertices":[{}],"edges":[{},{"from":9}]}},
        {"Gauge":{"parts":[[MAX,{},""],[MAX,{},""]]}},
        {"Plot":{"series":[{"samples":[[MAX,"-9223372036854775808"],[0,1]]}]}}]}"#;
    for number in ["0", "1", "\"18446744073709551615\""] {
        assert!(with(&senseless.replace('\n', "").replace("MAX", number)));
    }
    let legend = vec!["{}"; 5_000].join(",");
    assert!(!with(&format!(r#"{{"arrangement":"Ring","legend":[{legend}]}}"#)), "it is too large");
}

/// Changes bytes, drops, repeats or swaps lines, and truncates. Each file is read or rejected.
#[test]
#[ignore = "long"]
fn no_damaged_file_crashes_the_reader() {
    let (_, file) = written(CATALOGUE[0].text);
    let file: String = file.lines().take(400).flat_map(|line| [line, "\n"]).collect();
    let (mut refused, mut played) = (0, 0);
    for seed in random_seeds(0..300) {
        let pick = |k: u64, most: usize| {
            between(draw(seed, Purpose::Generate, &[k]), 0, most as u64 - 1) as usize
        };
        let mut lines: Vec<Vec<u8>> = file.lines().map(|line| line.as_bytes().to_vec()).collect();
        let (a, b) = (pick(0, lines.len()), pick(1, lines.len()));
        match pick(2, 6) {
            0 => lines.swap(a, b),
            1 => drop(lines.remove(a)),
            2 => lines.truncate(a),
            3 => lines.insert(a, lines[b].clone()),
            4 => {
                let at = pick(3, lines[a].len());
                lines[a][at] = b"0123456789{}[],\"an"[pick(4, 18)];
            }
            _ => {
                // Replace the digits of a line with random ones.
                for byte in lines[a].iter_mut().filter(|byte| byte.is_ascii_digit()) {
                    *byte = b'0' + pick(5, 10) as u8;
                }
            }
        }
        let damaged = String::from_utf8(lines.join(&b'\n')).expect("ASCII and µ whole");
        match read(&damaged) {
            Err(wrong) => {
                assert!(!wrong.message.is_empty(), "seed {seed}");
                refused += 1;
            }
            Ok(mut recorded) => {
                let end_us = recorded.end_us();
                for part in 0..=4 {
                    recorded.seek(end_us / 4 * part);
                    recorded.stage();
                    recorded.verdicts();
                    recorded.quiet_until(end_us);
                }
                played += 1;
            }
        }
    }
    assert!(refused > 50 && played > 50, "{refused} {played}");
}

#[test]
fn the_examples_of_the_documentation_can_be_read() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/reference/recordings.md");
    let docs = std::fs::read_to_string(path).expect(path);
    let blocks: Vec<String> = docs
        .split("```json\n")
        .skip(1)
        .filter_map(|rest| rest.split_once("```"))
        .map(|(block, _)| block.replace('\n', " "))
        .collect();
    let [header, event, end] = &blocks[..] else { panic!("three examples: {blocks:?}") };
    let recorded = read(&format!("{header}\n{end}")).expect("reads");
    assert_eq!((recorded.names().len(), recorded.end_us()), (6, 1_500_000));
    // The example event is out of context, so its ID must be its only error.
    let wrong = read(&format!("{header}\n{event}")).err().expect("events before are missing");
    assert!(wrong.message.starts_with("Event 0 is missing"), "{}", wrong.message);
}

#[test]
fn a_recording_of_an_earlier_version_can_be_read() {
    let file = include_str!("../browser/recordings/not-durable.jsonl");
    let mut recorded = read(file).expect("reads");
    recorded.seek(u64::MAX);
    let violated = recorded.violation().expect("it was recorded for that");
    assert_eq!(violated.check, "Clients see one copy");
    assert_eq!(recorded.diagram(), None);
    assert_eq!(recorded.stage().accused.map(|accused| accused.nodes), Some(vec![1]));
}

#[test]
fn a_recording_with_a_former_check_name_still_shows_its_violation() {
    let (current, former) = ("Committed entries survive", "Committed stays committed");
    let (_, file) = written(happens_before::catalogue::find("figure-8").expect("a scenario").text);
    let mut recorded = read(&file.replace(current, former)).expect("a recording");
    recorded.seek(recorded.end_us());
    assert_eq!(recorded.violation().expect("a violation").check, former);
    let verdicts = recorded.verdicts();
    let verdict = verdicts.iter().find(|verdict| verdict.plain == former).expect("its verdict");
    assert_eq!(
        (verdict.status(), verdict.expected),
        (happens_before::run::VerdictStatus::Violated, true)
    );
}

/// Every string anywhere in a JSON value.
fn strings(value: &serde_json::Value) -> Vec<&str> {
    match value {
        serde_json::Value::String(text) => vec![text],
        serde_json::Value::Array(items) => items.iter().flat_map(strings).collect(),
        serde_json::Value::Object(fields) => fields.values().flat_map(strings).collect(),
        _ => Vec::new(),
    }
}

#[test]
fn stored_recordings_open_with_all_their_events_and_diagrams() {
    for (file, has_diagram) in [
        (include_str!("../stored/recording-1/basic.jsonl"), false),
        (include_str!("../stored/recording-1/diagram-of-chord.jsonl"), true),
        (include_str!("../stored/recording-1/diagram-of-transactions.jsonl"), true),
        (include_str!("../stored/recording-1/series.jsonl"), true),
        (include_str!("../stored/recording-1/points.jsonl"), true),
        (include_str!("../stored/recording-1/harness-violation.jsonl"), true),
        (include_str!("../stored/recording-1/harness-steps.jsonl"), true),
        (include_str!("../stored/recording-1/harness-stall.jsonl"), true),
        (include_str!("../stored/recording-1/names-and-words.jsonl"), true),
    ] {
        let parse = |line| serde_json::from_str(line).expect("JSON");
        let lines: Vec<serde_json::Value> = file.lines().map(parse).collect();
        let [_header, events @ .., end] = lines.as_slice() else { panic!("too few lines") };
        let mut recorded = read(file).expect("a recording");
        let title = recorded.title().to_string();
        assert_eq!(recorded.all_events().len(), events.len(), "{title}");
        assert_eq!(end["digest"], recorded.digest(), "{title}");

        let mut compared = 0;
        for (id, event) in events.iter().enumerate() {
            // A recording opens after the events of time 0.
            assert!(recorded.events() > id || recorded.step(), "{title} ends before event {id}");
            let diagram = format!("{:?}", recorded.diagram());
            for text in strings(&event["now"]["diagram"]) {
                assert!(diagram.contains(text), "{title}: event {id} lost {text}");
                compared += 1;
            }
        }
        assert_eq!(compared > 0, has_diagram, "{title}");

        recorded.seek(recorded.end_us());
        let mut verdicts = recorded.verdicts();
        // A property of a library's test is stored only as a violation, and gains its verdict here.
        let properties =
            [("tikv vote-not-saved", "One leader per term"), ("lost", "The download ends")];
        if let Some((_, property)) = properties.into_iter().find(|it| it.0 == title) {
            let own = verdicts.pop().expect("a verdict");
            assert_eq!((&*own.plain, own.fails), (property, true));
        }
        let mut verdicts = serde_json::to_value(verdicts).expect("JSON");
        let stored = end["verdicts"].as_array().expect("a list");
        for (verdict, stored) in verdicts.as_array_mut().expect("a list").iter_mut().zip(stored) {
            let status =
                verdict.as_object_mut().and_then(|it| it.remove("status")).expect("a status");
            let is_not_judged = verdict["detail"].as_str().unwrap().starts_with("not judged: ");
            assert_eq!(status == "not judged", is_not_judged, "{title}");
            assert_eq!(
                status == "holds",
                stored["outcome"] == "Holds" && !is_not_judged,
                "{title}"
            );
            assert_eq!(status == "violated", stored["outcome"] == "Violated", "{title}");
            verdict["outcome"] = stored["outcome"].clone();
        }
        assert_eq!(verdicts, end["verdicts"], "{title}");
    }
}

#[test]
fn a_recording_keeps_names_and_highlights() {
    let text = "protocol raft\nnodes 3\n# name: n1 Orders\nat 20ms timeout n1\n\
                when leader say \"Won.\" # point: {node}\n\
                at 1000001us say \"Look.\" # point: log\nend 2s\n";
    let (mut run, file) = written(text);
    let mut recorded = read(&file).expect("a recording");
    let won_us = run.caption_points()[0].time;
    // The second highlight begins and ends between events.
    let instants =
        [(1_000_001, "log"), (won_us, "n1"), (1_000_000, ""), (1_400_001, ""), (won_us - 1, "")];
    for (at_us, names) in instants {
        run.seek(at_us);
        recorded.seek(at_us);
        let diagram = recorded.diagram().expect("a diagram");
        assert_eq!(diagram.highlights.concat(), names, "at {at_us} µs");
        assert_eq!(diagram.highlights, run.diagram().highlights, "at {at_us} µs");
        assert_eq!(diagram.names, [(0, "Orders".to_string())]);
    }
}
