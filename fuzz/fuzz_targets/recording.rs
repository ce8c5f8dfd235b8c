//! Any text is a recording or gets an error, and a recording survives all that the player asks of it.
#![no_main]

use happens_before::picture::{Shape, Stage, spacetime};
use happens_before::recorded::{Recorded, Value};
use happens_before::stamps::StampKind;
use happens_before_fuzz::json;
use libfuzzer_sys::{fuzz_mutator, fuzz_target};
use std::hint::black_box;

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
        self.0.as_str().map(String::from)
    }
    fn truth(&self) -> Option<bool> {
        self.0.as_bool()
    }
}

fuzz_target!(|text: &str| {
    let lines: Vec<serde_json::Result<_>> = text.lines().map(serde_json::from_str).collect();
    let lines = lines.iter().map(|line| line.as_ref().map(Json).map_err(ToString::to_string));
    match Recorded::read(lines) {
        Ok(mut recorded) => {
            play(&mut recorded);
            inspect(&recorded);
        }
        Err(wrong) => assert!((1..=text.lines().count().max(1)).contains(&(wrong.line as usize))),
    }
});

fuzz_mutator!(|data: &mut [u8], size: usize, max_size: usize, seed: u32| {
    json::mutate_input(data, size, max_size, seed)
});

fn play(recorded: &mut Recorded) {
    let end_us = recorded.end_us();
    loop {
        black_box((recorded.stage(), recorded.quiet_until(end_us)));
        if !recorded.step() {
            break;
        }
    }
    recorded.step_back();
    for (time_us, shape) in [(end_us / 2, Shape::Phone), (end_us, Shape::Wide)] {
        recorded.seek(time_us);
        let view = recorded.stage();
        let stage = Stage::new(&view, recorded.declaration(), recorded.diagram(), shape);
        black_box((stage.picture(), stage.frame(), stage.legend()));
        black_box((recorded.verdicts(), recorded.lines(), recorded.operations()));
    }
}

fn inspect(recorded: &Recorded) {
    let events = recorded.all_events();
    black_box(spacetime::records(events.iter(), recorded.declaration()));
    let chronicle = recorded.chronicle();
    let count = events.len() as u32;
    for event in (0..=count).rev().step_by(7) {
        black_box((recorded.describe_event(event), chronicle.link(event, count / 2)));
        black_box((chronicle.past_border(event), chronicle.future_border(event)));
        black_box(chronicle.stamps.text(event, StampKind::Vector));
    }
}
