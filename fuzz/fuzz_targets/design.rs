//! A design that the parser accepts can be edited, played and drawn.
#![no_main]

use fastrand::Rng;
use happens_before::design::edit::{DesignEdit, Outline, apply};
use happens_before::export::{Still, still};
use happens_before::run::Run;
use happens_before_fuzz::mutate_text;
use libfuzzer_sys::{fuzz_mutator, fuzz_target};
use std::hint::black_box;

/// Enough for the first requests to end, and few enough to try many designs.
const STEPS: usize = 1500;

fuzz_target!(|text: &str| {
    let Ok(mut run) = Run::new(text) else { return };
    if Outline::of(&run).is_none() {
        return;
    }
    let parts: Vec<&str> =
        text.lines().filter_map(|line| line.strip_prefix("part ")?.split(' ').next()).collect();
    if let Some(part) = Rng::with_seed(text.len() as u64).choice(parts) {
        black_box(apply(text, &DesignEdit::Remove { part: part.into() }).ok());
    }
    black_box((0..STEPS).take_while(|_| run.step()).count());
    black_box(run.verdicts());
    if text.len().is_multiple_of(8) {
        black_box(still(&run, &Still::default()));
    }
});

// Changing bytes seldom leaves a valid design, so most mutations change a line or a word.
fuzz_mutator!(|data: &mut [u8], size: usize, max_size: usize, seed: u32| {
    mutate_text(data, size, max_size, seed, mutated)
});

/// Removes a line or a step, or puts in a step or a word from elsewhere in the text.
fn mutated(text: &str, seed: u32) -> Option<String> {
    let mut rng = Rng::with_seed(seed.into());
    let mut lines: Vec<String> = text.lines().map(String::from).collect();
    let (index, other) = (rng.choice(0..lines.len())?, lines[rng.usize(..lines.len())].clone());
    let separator = if rng.bool() { " " } else { "," };
    let mut pieces: Vec<&str> = lines[index].split(separator).collect();
    let at = rng.usize(..pieces.len());
    let piece = rng.choice(other.split(separator).collect::<Vec<_>>())?;
    match rng.u8(..6) {
        0 => pieces.clear(),
        1 => _ = pieces.remove(at),
        2 => pieces.insert(at + 1, piece),
        3 => pieces[at] = rng.choice(["0", "1", "0ms", "0%", "100%", "1000000"])?,
        _ => pieces[at] = piece,
    }
    lines[index] = pieces.join(separator);
    Some(lines.join("\n"))
}
