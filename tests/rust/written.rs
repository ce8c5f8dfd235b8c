//! Diagrams that an author has written: their faults, their states, their layout, and runs that are exported as one.

use crate::test_seeds::test_seeds;
use happens_before::catalogue::CATALOGUE;
use happens_before::draw::{below, mix};
use happens_before::export::{SequenceSheet, Still, mermaid};
use happens_before::picture::sequence::{Written, is_diagram};
use happens_before::run::Run;
use happens_before::world::TraceEventKind;

/// A slash between spaces ends a line.
fn written(lines: &str) -> Written {
    let text = format!("sequenceDiagram\n{}\n", lines.replace(" / ", "\n"));
    Written::read(&text).unwrap_or_else(|wrong| panic!("{wrong:?} in\n{text}"))
}

fn contradicted(lines: &str) -> Vec<u32> {
    written(lines).contradictions.iter().map(|it| it.0 - 1).collect()
}

/// The texts of some markup, each with its attributes.
fn texts(svg: &str) -> Vec<(&str, &str)> {
    svg.split("<text")
        .skip(1)
        .filter_map(|it| it.split("</text>").next()?.split_once('>'))
        .collect()
}

#[test]
fn only_what_no_path_allows_is_a_contradiction() {
    for (lines, expected) in [
        ("A->>B: 1 / %% crash B / B->>A: 2", &[3][..]),
        ("%% crash B / A->>B: 1", &[2]),
        ("%% crash B / %% lost / A->>B: 1 / A-xB: 2 / %% restart B / B->>A: 3", &[]),
        ("%% pause A / B->>A: 1 / A->>A: 2 / %% resume A / A->>B: 3", &[3]),
        ("%% crash A / %% crash A / %% restart A / A->>B: 1", &[2]),
        ("%% partition A | B C / B->>C: 1 / A->>C: 2 / D->>A: 3 / %% heal / A->>C: 4", &[3]),
        ("%% partition A B | B / A->>A: 1 / B->>B: 2", &[1]),
        ("%% sent / %% crash A / %% late / A->>B: 1", &[]),
        ("%% crash A / %% sent / %% restart A / %% late / A->>B: 1", &[2]),
        ("%% sent / %% partition A | B / %% late / A->>B: 1", &[]),
        ("alt x / %% crash B / else y / B->>A: 1 / end / B->>A: 2", &[]),
        ("alt x / %% crash B / else y / %% crash B / end / B->>A: 1", &[6]),
        ("break x / %% crash B / end / B->>A: 1", &[]),
        ("par x / %% crash B / and y / B->>A: 1 / end / B->>A: 2", &[6]),
        (
            "participant Order service as Orders / participant S as Big store / %% crash Big store / S->>A: 1",
            &[4],
        ),
    ] {
        assert_eq!(contradicted(lines), expected, "{lines}");
    }
}

#[test]
fn an_ordinary_comment_changes_nothing() {
    let plain = written("A->>B: 1 / B->>A: 2").sequence.describe();
    let doubtful = ["late", "heal", "crash b", "Crash B", "pause: B", "lost.", "partition A, B"];
    let ordinary = [
        "crash recovery begins",
        "Crash recovery",
        "lost in thought",
        "sent by the client",
        "partition the keys",
        "pause",
        "{init: {\n'a': 1}}%%",
        "",
    ];
    for comment in doubtful.into_iter().chain(ordinary) {
        let diagram = written(&format!(
            "A->>B: 1 / %%{}{comment} / B->>A: 2",
            if comment.starts_with('{') { "" } else { " " }
        ));
        assert!(
            diagram.contradictions.is_empty() && diagram.sequence.describe() == plain,
            "{comment}"
        );
        assert_eq!(diagram.doubts.len(), usize::from(doubtful.contains(&comment)), "{comment}");
    }
}

#[test]
fn a_cross_does_not_mean_lost() {
    let steps = written("A-xB: 1 / %% lost / A->>B: 2").sequence.describe();
    assert_eq!(steps, ["A to B (ends in a cross): 1", "A to B (lost): 2"]);
}

#[test]
fn each_step_has_the_state_of_its_own_branch() {
    let lines = "Note over A: owner = X / alt one / Note over A: owner = Y, term = 2 / else two / A->>B: m / end / A->>B: n / Note over A: t = 5 ms / Note over A: if x = 1";
    let pictures = SequenceSheet::of_written(&written(lines)).pictures(&Still::default(), None);
    let shown = |picture: &String| {
        let head = picture.split("<g transform=\"translate(").nth(1).unwrap();
        Vec::from_iter(texts(head).into_iter().map(|it| it.1).filter(|it| it.contains('=')))
            .join("; ")
    };
    let merged = "owner = Y or X; term = 2 or unset";
    assert_eq!(
        Vec::from_iter(pictures.iter().map(shown)),
        ["owner = X", "owner = Y; term = 2", "owner = X", merged, merged, merged]
    );
    let is_faint = |step: usize| {
        pictures[step]
            .split("<g class=\"hb-later\">")
            .skip(1)
            .any(|it| it.split("</g>").next().unwrap().contains("term = 2"))
    };
    assert_eq!([0, 1, 2, 3].map(is_faint), [true, false, true, false]);
}

#[test]
fn an_error_names_its_line_and_its_cause() {
    for (lines, line, words) in [
        ("A->>B: 1\ncrash B", 3, "no statement"),
        ("A->>B hello", 2, "needs a colon"),
        ("loop x\nA->>B: 1", 2, "has no “end”"),
        ("A->>B: 1\nend", 3, "no block"),
        ("loop x\nelse y\nend", 3, "within “alt”"),
        ("Note A: x", 2, "“over”"),
        ("A->>: x", 2, "name is missing"),
        ("accDescr {\nA->>B: 1", 2, "closing brace"),
        ("", 1, "no participant"),
        (&"A->>B: 1\n".repeat(3_000), 2_003, "at most 2000"),
        (&"loop x\n".repeat(3_000), 23, "at most 20"),
    ] {
        let wrong = Written::read(&format!("sequenceDiagram\n{lines}")).unwrap_err();
        assert!(
            wrong[0].line == line && wrong[0].message.contains(words),
            "{lines:.40}: {wrong:?}"
        );
    }
}

#[test]
fn text_that_mermaid_would_lose_is_kept() {
    let steps = written("A->>B: order #12; paid / A->>B: BEGIN; UPDATE x; COMMIT / A->>B: a; B->>A: b # why / A->>B: #35;1 &lt; 2<br/>x").sequence.describe();
    assert_eq!(
        steps,
        [
            "A to B: order #12; paid",
            "A to B: BEGIN; UPDATE x; COMMIT",
            "A to B: a",
            "B to A: b",
            "A to B: #1 < 2 x"
        ]
    );
}

#[test]
fn ordinary_variants_of_a_file_read_alike() {
    let plain = "sequenceDiagram\nA->>B: 1\nloop x\nB->>A: 2\nend\n";
    let steps = |text: &str| Written::read(text).unwrap().sequence.describe();
    for text in [
        plain.replace('\n', "\r\n"),
        plain.replace('\n', " \n\t"),
        format!("\u{feff}\n{plain}"),
        format!("---\ntitle: T\n---\n%% c\n{plain}"),
        plain.trim_end().replace('\n', ";"),
    ] {
        assert!(is_diagram(&text) && steps(&text) == steps(plain), "{text:?}");
    }
    assert!(!is_diagram("flowchart LR\nsequenceDiagram") && !is_diagram("protocol raft"));
}

fn random_diagram(seed: u64) -> String {
    let mut numbers = (mix(seed) >> 1..).map(mix);
    let mut draw = |bound: usize| below(numbers.next().unwrap(), bound as u64) as usize;
    let words = [
        "a",
        "to",
        "order",
        "idempotency",
        "/api/v1/orders/{id}?expand=items",
        "PaymentServiceProvider",
        "数据库连接",
        "🔒",
        "<br>",
        "WWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWW",
    ];
    let (lanes, mut lines, mut depth) = (1 + draw(12), Vec::new(), 0);
    for index in 0..lanes + 25 {
        let text = Vec::from_iter(
            (0..=draw(if index < lanes { 2 } else { 12 })).map(|_| words[draw(words.len())]),
        )
        .join(" ");
        let (a, b) = (draw(lanes), draw(lanes));
        lines.push(match draw(14) {
            _ if index < lanes => format!("participant P{index} as p {text}"),
            0 => format!("Note {} P{a}: {text}", ["over", "left of", "right of"][draw(3)]),
            1 => format!("Note over P{a},P{b}: {text}"),
            2 if depth < 4 => {
                (depth += 1, format!("{} {text}", ["alt", "loop", "rect red"][draw(3)])).1
            }
            3 if depth > 0 => (depth -= 1, "end".into()).1,
            4 => format!("%% {} P{a}", ["crash", "restart", "pause"][draw(3)]),
            5 => "%% sent".into(),
            6 => format!("%% late\nP{a}->>P{b}: {text}"),
            _ => format!("P{a}{}P{b}: {text}", ["->>", "-->>+", "-x", "-)"][draw(4)]),
        });
    }
    lines.join(" / ") + &" / end".repeat(depth)
}

#[test]
fn no_label_is_cut_or_leaves_the_picture_or_meets_another() {
    for seed in test_seeds(400) {
        let diagram = written(&random_diagram(seed));
        for width in [320.0, 680.0] {
            let drawing = diagram.sequence.draw(width);
            assert!(drawing.width == width || diagram.sequence.lanes() > 9, "seed {seed}");
            let number = |attributes: &str, name: &str| {
                attributes
                    .split(&format!(" {name}=\""))
                    .nth(1)
                    .unwrap()
                    .split('"')
                    .next()
                    .unwrap()
                    .parse::<f64>()
                    .unwrap()
            };
            let all = texts(&drawing.body);
            assert!(
                all.iter()
                    .chain(&texts(&drawing.head))
                    .all(|it| !it.1.contains('…') && number(it.0, "font-size") >= 12.0),
                "seed {seed}"
            );
            assert!(
                all.iter().all(|it| (0.0..drawing.width).contains(&number(it.0, "x"))),
                "seed {seed}"
            );
            // Only a block's keyword shares its line.
            let mut lines = Vec::from_iter(
                all.iter()
                    .filter(|it| !["alt", "loop"].contains(&it.1))
                    .map(|it| number(it.0, "y")),
            );
            lines.sort_by(f64::total_cmp);
            assert!(lines.windows(2).all(|it| it[1] - it[0] >= 14.0), "seed {seed}: {lines:?}");
            let letters = |text: &str| text.matches('W').count();
            let in_steps: usize = random_diagram(seed)
                .split(" / ")
                .filter(|it| !it.starts_with("participant") && !it.starts_with("rect"))
                .map(letters)
                .sum();
            assert_eq!(all.iter().map(|it| letters(it.1)).sum::<usize>(), in_steps, "seed {seed}");
        }
    }
}

#[test]
fn a_run_that_is_exported_reads_back_with_its_faults() {
    let chaos = test_seeds(60).map(|seed| format!("protocol raft\nnodes 3\nseed {seed}\nlatency 1ms..60ms\nclient c1 every 200ms put x\nchaos intensity=10\nend 3s"));
    let mut seen = [0; 5];
    for text in CATALOGUE.iter().step_by(9).map(|it| it.text.to_string()).chain(chaos) {
        let mut run = Run::new(&text).unwrap();
        run.finish();
        let exported = mermaid(&run);
        let diagram =
            Written::read(&exported).unwrap_or_else(|wrong| panic!("{wrong:?} in\n{exported}"));
        assert_eq!(
            (&diagram.contradictions[..], &diagram.doubts[..]),
            (&[][..], &[][..]),
            "{text}\n{exported}"
        );
        let steps = diagram.sequence.describe();
        let count = |words: &str| {
            steps.iter().filter(|it| !it.starts_with("Note") && it.contains(words)).count()
        };
        let counts =
            [" crashes.", " pauses.", "A partition", "(lost)", "(sent earlier)"].map(count);
        (0..5).for_each(|kind| seen[kind] += counts[kind]);
        if !exported.contains("left out") {
            let events = |kinds: &[TraceEventKind]| {
                (0..run.event_count())
                    .filter(|it| kinds.contains(&run.event(*it).unwrap().what))
                    .count()
            };
            assert_eq!(
                [counts[1], counts[3]],
                [
                    events(&[TraceEventKind::Pause, TraceEventKind::Suspend]),
                    events(&[TraceEventKind::Lost])
                ],
                "{text}"
            );
            assert_eq!(
                counts[0] > 0,
                events(&[TraceEventKind::Crash, TraceEventKind::Kill, TraceEventKind::Exit]) > 0,
                "{text}"
            );
        }
    }
    assert!(seen.iter().all(|it| *it > 0), "{seen:?}");
}

#[test]
fn no_damaged_diagram_panics() {
    let pieces = [
        "\n",
        ";",
        "#",
        "%%",
        "%%{",
        "@{",
        "}",
        ":",
        "end",
        "alt ",
        "else",
        "box ",
        "rect rgb(",
        "é",
        "<br",
        "&#",
        "-",
        ">",
        "()",
        "+",
        "create ",
        "destroy P0\n",
        "deactivate P0\n",
        "autonumber 9",
        "\n%% partition P0 | P1\n",
        "\nNote over P0: a = b\n",
        " as ",
        "\u{2028}",
    ];
    for seed in test_seeds(3_000) {
        let mut numbers = (mix(seed) >> 1..).map(mix);
        let mut draw = |bound: usize| below(numbers.next().unwrap(), bound as u64) as usize;
        let mut text = format!(
            "sequenceDiagram\n{}",
            random_diagram(seed).replace(" / ", "\n").replace("WWWWWW", "W")
        );
        for _ in 0..=draw(4) {
            let start = text.floor_char_boundary(draw(text.len()));
            text.replace_range(
                start..text.floor_char_boundary(start + draw(6)),
                pieces[draw(pieces.len())],
            );
        }
        match Written::read(&text) {
            Ok(diagram) => {
                assert!(!diagram.sequence.draw(320.0).body.contains("NaN"), "seed {seed}")
            }
            Err(wrong) => {
                assert!((1..=text.lines().count() as u32).contains(&wrong[0].line), "seed {seed}")
            }
        }
    }
}

#[test]
fn ending_an_activation_that_never_began_gets_a_note() {
    let diagram = written("A->>+B: hi / B-->>-A: bye / deactivate B");
    assert!(matches!(&diagram.doubts[..], [(4, why)] if why.starts_with("B is not active")));
}
