//! Reads a change to a diagram, and applies it.
//!
//! Reading checks the change against the schema. Applying it cannot fail: a step that points
//! outside its list does nothing.

use super::ITEMS_MAX;
use super::part::{Part, Schema, Typed};
use crate::diagram::Diagram;
use crate::recorded::read::{Read, Value};
use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A change to a whole diagram, read from a file.
pub struct DiagramEdit(Edit);

impl DiagramEdit {
    /// An error has the path to the value that is wrong.
    pub fn read<V: Value>(change: &V) -> Read<DiagramEdit> {
        read(Diagram::SCHEMA, change).map(DiagramEdit)
    }

    pub fn apply(&self, diagram: &mut Diagram) {
        apply(&self.0, diagram);
    }
}

/// A change to one part.
enum Edit {
    /// Sets a boolean, an integer or a keyword.
    Number(i128),
    Text(String),
    /// Switches to the variant with this index if necessary, and changes its content.
    Variant(usize, Box<Edit>),
    /// Replaces all items of a list, a tuple or an optional value. Each starts out blank.
    Whole(Vec<Edit>),
    /// Changes some fields of a struct, or some items of a list.
    Steps(Vec<Step>),
}

/// A change at one index of a struct or a list.
enum Step {
    Edit(usize, Edit),
    Insert(usize, Edit),
    Remove { at: usize, count: usize },
}

fn read<V: Value>(schema: &Schema, change: &V) -> Read<Edit> {
    let edit = match schema {
        Schema::Bool => change.truth().map(|truth| Edit::Number(truth.into())),
        Schema::Integer(_, min, max) => {
            let range = i128::from(*min)..=i128::from(*max);
            integer(change).filter(|number| range.contains(number)).map(Edit::Number)
        }
        Schema::Text => change.text().map(Edit::Text),
        Schema::Keyword(names) => {
            let index = change.text().and_then(|text| names.iter().position(|name| *name == text));
            index.map(|index| Edit::Number(index as i128))
        }
        Schema::Variants(variants) => {
            for (index, (name, schema)) in variants.iter().enumerate() {
                if let Some(edit) = read_field(schema, change, name)? {
                    return Ok(Edit::Variant(index, Box::new(edit)));
                }
            }
            Some(Edit::Steps(Vec::new()))
        }
        Schema::Struct(fields, _) => {
            let mut steps = Vec::new();
            for (index, (name, schema)) in fields.iter().enumerate() {
                if let Some(edit) = read_field(schema, change, name)? {
                    steps.push(Step::Edit(index, edit));
                }
            }
            steps.shrink_to_fit();
            Some(Edit::Steps(steps))
        }
        Schema::Tuple(items) => read_whole(schema, change, |len| len == items.len())?,
        Schema::Optional(_) => read_whole(schema, change, |len| len <= 1)?,
        Schema::List(item) => match change.field("steps").and_then(|steps| steps.items()) {
            Some(steps) => {
                let steps = steps.iter().map(|step| read_step(item, step));
                Some(Edit::Steps(steps.collect::<Read<_>>()?))
            }
            None => read_whole(schema, change, |_| true)?,
        },
    };
    edit.ok_or_else(|| format!("must be {}.", expected(schema)))
}

/// What a change must look like, to follow "must be" in an error.
fn expected(schema: &Schema) -> String {
    match schema {
        Schema::Bool => "true or false".into(),
        Schema::Integer(name, ..) => format!("a whole number that fits in {name}"),
        Schema::Text => "a string".into(),
        Schema::Keyword(names) => format!("one of {}", names.join(" ")),
        Schema::Variants(_) | Schema::Struct(..) => "an object".into(),
        Schema::Tuple(items) => format!("a list of {} values", items.len()),
        Schema::Optional(_) => "a list of one value, or an empty list".into(),
        Schema::List(_) => "a list, or an object with a list of “steps”".into(),
    }
}

/// Reads a field's change, if it has one. An error gets the field's name in front.
fn read_field<V: Value>(schema: &Schema, change: &V, name: &str) -> Read<Option<Edit>> {
    let edit = change.field(name).map(|change| read(schema, &change));
    edit.transpose().map_err(|error| format!("“{name}” {error}"))
}

/// Reads all items of a value. There is no edit unless the change is a list of an allowed length.
fn read_whole<V: Value>(
    schema: &Schema,
    change: &V,
    allows: impl Fn(usize) -> bool,
) -> Read<Option<Edit>> {
    let Some(items) = change.items().filter(|items| allows(items.len())) else { return Ok(None) };
    let mut edits = Vec::with_capacity(items.len());
    for (index, item) in items.iter().enumerate() {
        edits.push(read(schema.child(index), item)?);
    }
    Ok(Some(Edit::Whole(edits)))
}

fn read_step<V: Value>(item: &Schema, step: &V) -> Read<Step> {
    let number = |name| step.field(name).and_then(|it| usize::try_from(integer(&it)?).ok());
    let at = number("at").ok_or("has a step whose “at” is not a position.")?;
    if let Some(edit) = read_field(item, step, "edit")? {
        return Ok(Step::Edit(at, edit));
    }
    if let Some(inserted) = step.field("insert") {
        return Ok(Step::Insert(at, read(item, &inserted)?));
    }
    let count = number("remove").ok_or("has a step without “edit”, “insert” or “remove”.")?;
    Ok(Step::Remove { at, count })
}

/// A whole number, or a string of digits.
fn integer<V: Value>(value: &V) -> Option<i128> {
    match value.number() {
        Some(number) => Some(number as i128).filter(|&whole| whole as f64 == number),
        None => value.text()?.parse().ok(),
    }
}

fn apply(edit: &Edit, part: &mut dyn Part) {
    match edit {
        Edit::Number(number) => part.set_number(*number),
        Edit::Text(text) => part.set_text(text),
        Edit::Variant(index, content) => {
            part.set_number(*index as i128);
            apply_at(*index, content, part);
        }
        Edit::Whole(items) => {
            part.reset(items.len());
            items.iter().enumerate().for_each(|(index, item)| apply_at(index, item, part));
        }
        Edit::Steps(steps) => steps.iter().for_each(|step| apply_step(step, part)),
    }
}

fn apply_at(index: usize, edit: &Edit, part: &mut dyn Part) {
    if let Some(child) = part.child_mut(index) {
        apply(edit, child);
    }
}

fn apply_step(step: &Step, part: &mut dyn Part) {
    match *step {
        Step::Edit(at, ref edit) => apply_at(at, edit, part),
        Step::Insert(at, ref edit) => {
            if at <= part.len() && part.len() <= ITEMS_MAX {
                part.insert_blank(at);
                apply_at(at, edit, part);
            }
        }
        Step::Remove { at, count } => {
            let end = at.saturating_add(count).min(part.len());
            part.remove(at.min(end)..end);
        }
    }
}
