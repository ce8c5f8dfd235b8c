//! Mutations of JSON lines that keep them valid JSON. Most byte mutations break the syntax, and
//! then never reach the reader behind the JSON parser.

use crate::mutate_text;
use fastrand::Rng;
use serde_json::{Value, json};

/// A mutator for libFuzzer.
pub fn mutate_input(data: &mut [u8], size: usize, max_size: usize, seed: u32) -> usize {
    mutate_text(data, size, max_size, seed, mutate)
}

/// Replaces one value with an extreme one, or with a value from elsewhere in the file.
fn mutate(text: &str, seed: u32) -> Option<String> {
    let mut rng = Rng::with_seed(seed.into());
    let mut lines: Vec<String> = text.lines().map(String::from).collect();
    let mut donor: Value = serde_json::from_str(rng.choice(&lines)?).ok()?;
    let index = rng.usize(..lines.len());
    let mut line: Value = serde_json::from_str(&lines[index]).ok()?;
    let keys = donor.as_object().map(|fields| fields.keys().cloned().collect::<Vec<_>>());
    match (rng.u8(..4), keys.and_then(|keys| rng.choice(keys)), line.as_object_mut()) {
        (0, Some(key), Some(fields)) => drop(fields.insert(key.clone(), donor[key].take())),
        (1, ..) => *pick(&mut line, &mut rng) = pick(&mut donor, &mut rng).take(),
        _ => *pick(&mut line, &mut rng) = extreme(&mut rng),
    }
    lines[index] = line.to_string();
    Some(lines.join("\n"))
}

fn extreme(rng: &mut Rng) -> Value {
    match rng.u8(..10) {
        0 => Value::Null,
        1 => json!([]),
        2 => json!(""),
        3 => json!("é<&\u{1f600}".repeat(rng.usize(1..20))),
        4..=6 => json!(rng.u8(..40)),
        _ => json!((1u64 << [8, 16, 31, 32, 53][rng.usize(..5)]) - rng.u64(..2)),
    }
}

/// A random value inside `value`, usually a leaf.
fn pick<'a>(value: &'a mut Value, rng: &mut Rng) -> &'a mut Value {
    let size = value.as_array().map(Vec::len).or(value.as_object().map(|fields| fields.len()));
    let Some(size) = size.filter(|&size| size > 0 && rng.u8(..10) > 0) else { return value };
    let index = rng.usize(..size);
    let child = match value {
        Value::Object(fields) => fields.values_mut().nth(index).expect("the index is in range"),
        list => &mut list[index],
    };
    pick(child, rng)
}
