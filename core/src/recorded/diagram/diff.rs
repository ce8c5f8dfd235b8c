//! Computes the change from one diagram to the next, in the form that
//! `docs/reference/recordings.md` describes.

use super::part::{Part, Schema, Typed};
use crate::diagram::Diagram;
use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;

/// The longest run of inserted or removed items that the comparison of two lists recognises.
const LOOKAHEAD: usize = 16;
/// Larger numbers are written as text, because many JSON readers would round them.
const EXACT_MAX: u64 = 1 << 53;

/// A change as it is written.
#[derive(PartialEq, Eq)]
pub enum Json {
    Truth(bool),
    Number(i64),
    Text(String),
    List(Vec<Json>),
    Object(Vec<(&'static str, Json)>),
}

#[cfg(feature = "serde")]
impl serde::Serialize for Json {
    fn serialize<S: serde::Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        match self {
            Json::Truth(truth) => out.serialize_bool(*truth),
            Json::Number(number) => out.serialize_i64(*number),
            Json::Text(text) => out.serialize_str(text),
            Json::List(items) => out.collect_seq(items),
            Json::Object(fields) => out.collect_map(fields.iter().map(|(name, it)| (name, it))),
        }
    }
}

/// The change that turns `before` into `now`.
pub fn diff(before: &Diagram, now: &Diagram) -> Json {
    change(Diagram::SCHEMA, Some(before), now)
}

/// The change that turns `before` into `now`. Without `before`, it starts from a blank value.
fn change(schema: &Schema, before: Option<&dyn Part>, now: &dyn Part) -> Json {
    match (schema, before) {
        (Schema::Bool, _) => Json::Truth(now.number() != 0),
        (Schema::Integer(..), _) => integer(now.number()),
        (Schema::Text, _) => Json::Text(now.text().into()),
        (Schema::Keyword(names), _) => Json::Text(names[now.number() as usize].into()),
        (Schema::Variants(variants), _) => {
            let index = now.number() as usize;
            let Some(content) = now.child(index) else { return Json::Object(Vec::new()) };
            let (name, schema) = variants[index];
            let before = before.and_then(|before| before.child(index));
            Json::Object(vec![(name, change(schema, before, content))])
        }
        (Schema::Struct(_, blank), None) => change(schema, Some(&*blank()), now),
        (Schema::Struct(fields, _), Some(before)) => {
            let mut changed = Vec::new();
            for (&(name, schema), (old, new)) in
                fields.iter().zip(before.children().zip(now.children()))
            {
                if old != new {
                    changed.push((name, change(schema, Some(old), new)));
                }
            }
            Json::Object(changed)
        }
        (Schema::List(item), Some(before)) if before.len() > 0 && now.len() > 0 => {
            Json::Object(vec![("steps", Json::List(steps(item, before, now)))])
        }
        (Schema::Tuple(_) | Schema::Optional(_) | Schema::List(_), _) => {
            let whole = |(index, item)| change(schema.child(index), None, item);
            Json::List(now.children().enumerate().map(whole).collect())
        }
    }
}

fn integer(number: i128) -> Json {
    match i64::try_from(number) {
        Ok(number) if number.unsigned_abs() <= EXACT_MAX => Json::Number(number),
        Ok(number) => Json::Text(number.to_string()),
        Err(_) => Json::Text((number as u64).to_string()),
    }
}

/// The steps that turn one list into another. They are few when a window slides over a history.
fn steps(item: &Schema, old: &dyn Part, new: &dyn Part) -> Vec<Json> {
    let mut steps = Vec::new();
    let mut push = |at: usize, name, value| {
        steps.push(Json::Object(vec![("at", integer(at as i128)), (name, value)]));
    };
    let distance = |wanted: &dyn Part, list: &dyn Part, from: usize| {
        (0..LOOKAHEAD).position(|ahead| list.child(from + ahead) == Some(wanted))
    };
    // The steps so far have turned the first `used` old items into the first `at` new ones.
    let (mut used, mut at) = (0, 0);
    while let (Some(was), Some(is)) = (old.child(used), new.child(at)) {
        if was != is {
            let is_aligned =
                old.len() - used == new.len() - at && old.child(used + 1) == new.child(at + 1);
            if !is_aligned && let Some(count) = distance(is, old, used) {
                push(at, "remove", integer(count as i128));
                used += count;
                continue;
            }
            if !is_aligned && distance(was, new, at).is_some() {
                push(at, "insert", change(item, None, is));
                at += 1;
                continue;
            }
            push(at, "edit", change(item, Some(was), is));
        }
        (used, at) = (used + 1, at + 1);
    }
    if used < old.len() {
        push(at, "remove", integer((old.len() - used) as i128));
    }
    while let Some(is) = new.child(at) {
        push(at, "insert", change(item, None, is));
        at += 1;
    }
    steps
}
