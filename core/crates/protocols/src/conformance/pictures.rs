//! What every protocol's pictures must pass.

use super::scenarios;
use crate::test_seeds::test_seeds;
use happens_before::draw::{Purpose, between, draw};
use happens_before::explore::random_text_of;
use happens_before::picture::{Shape, Size, Stage};
use happens_before::protocols::Folder;
use happens_before::rng::Rng;
use happens_before::run::Run;
use std::string::{String, ToString};
use std::vec::Vec;
use std::{format, println};

/// The rooms that a figure must fit: a laptop's, a still picture's, a phone's, and that of the
/// narrowest widget, which can be taller.
const ROOMS: [(f64, f64); 4] = [(1_280.0, 620.0), (904.0, 520.0), (390.0, 540.0), (320.0, 720.0)];

/// At each caption of each scenario, the figure fits, has room for all its labels and notes, and
/// shows the parts that the caption points at.
pub(super) fn figures_are_complete_at_every_caption(folder: &Folder) {
    let mut problems = Vec::new();
    for (entry, _) in scenarios(folder) {
        let mut run = Run::new(entry.text).expect("a scenario of the catalogue");
        run.seek(run.length_us());
        let points = run.caption_points();
        let mut times_us: Vec<u64> = run.beats().0.iter().map(|caption| caption.time).collect();
        times_us.dedup();
        for time_us in times_us {
            run.seek(time_us);
            let (view, diagram) = (run.stage(), run.diagram());
            let names = points.iter().filter(|it| it.time == time_us).flat_map(|it| &it.names);
            for (width, height) in ROOMS {
                let room = Size { width, height };
                let stage = Stage::sized(&view, run.declaration(), Some(&diagram), room);
                let missing = names.clone().filter(|name| !stage.has_part(name));
                let missing = missing.map(|name| format!("The caption's “{name}” is not drawn."));
                let place = |it| format!("{} at {time_us} µs, {width} px wide: {it}", entry.name);
                problems.extend(stage.problems().iter().cloned().chain(missing).map(place));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// A diagram draws without a panic, and is the same after seeking back as when played straight.
pub(super) fn diagrams_depend_only_on_the_instant(folder: &Folder) {
    for seed in test_seeds(27) {
        println!("seed {seed}");
        let mut rng = Rng::new(seed, Purpose::Generate, 302);
        let all = folder.declaration.bugs.iter().map(|bug| bug.name.to_string());
        let bugs: Vec<String> = all.filter(|_| rng.percent(30)).collect();
        let text = random_text_of(folder.declaration.name, seed, &bugs);
        let mut run = Run::new(&text).expect("a valid scenario");
        let end_us = run.length_us();
        let mut instants_us =
            [0, 1, 2, 3].map(|key| between(draw(seed, Purpose::Generate, &[key]), 0, end_us));
        instants_us.sort_unstable();
        let straight = instants_us.map(|at_us| {
            run.seek(at_us);
            let (view, diagram) = (run.stage(), run.diagram());
            for shape in [Shape::Wide, Shape::Phone] {
                let stage = Stage::new(&view, run.declaration(), Some(&diagram), shape);
                assert!(!stage.poster().contains("NaN"), "at {at_us} µs of\n{text}");
                let unknown = stage.problems().iter().find(|it| it.starts_with("No part"));
                assert_eq!(unknown, None, "at {at_us} µs of\n{text}");
            }
            (at_us, diagram)
        });
        for (at_us, diagram) in straight.into_iter().rev() {
            run.seek(at_us);
            assert_eq!(run.diagram(), diagram, "at {at_us} µs of\n{text}");
        }
    }
}
