//! The protocol's diagram in a recording, stored as the changes from one event to the next.
//!
//! Reading a change checks its form. Applying it cannot fail: a step that points outside its list
//! does nothing.
#![cfg_attr(not(feature = "serde"), allow(dead_code))]

use super::read::{Read, Value};
use crate::diagram::{
    Arrangement, Arrow, Bar, Bars, Chip, Diagram, Edge, Fill, Flow, Gauge, Graph, KeyRing, Lane,
    Lanes, Look, Panel, Plot, Point, Queue, Queues, RingArc, Row, Series, Span, Table, TraceSpan,
    Waterfall,
};
use crate::view::Votes;
use alloc::boxed::Box;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use alloc::{format, vec};

/// A larger diagram is not drawn, because placing its labels takes quadratic time.
const WEIGHT_MAX: usize = 40_000;
/// Nor is one with a longer list than this, which also bounds the cost of a step.
const ITEMS_MAX: usize = 4_000;
/// Nor is one that outlines more columns of a row than this.
const QUORUM_MAX: usize = 128;
/// How many inserted or removed items in a row the comparison of two lists recognises.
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

/// A change that has been read.
pub(super) type Edit<T> = Box<dyn Fn(&mut T) + Send + Sync>;

/// A diagram, or any part of one.
pub(super) trait Part: Clone + PartialEq + Send + Sync + 'static {
    /// The value that a new part starts from.
    fn blank() -> Self;
    /// The change that turns `before` into this.
    fn since(&self, before: &Self) -> Json;
    /// Reads a change.
    fn edit<V: Value>(change: &V) -> Read<Edit<Self>>;
    /// Roughly how many things it has to draw.
    fn weight(&self) -> usize {
        0
    }
}

/// Whether a diagram from a file is small enough to draw.
pub(super) fn is_drawable(diagram: &Diagram) -> bool {
    let is_small = |panel: &Panel| match panel {
        Panel::Table(table) => table.rows.iter().all(|row| row.quorum.len() <= QUORUM_MAX),
        _ => true,
    };
    diagram.weight() <= WEIGHT_MAX && diagram.panels.iter().all(is_small)
}

fn write_whole<T: Part>(part: &T) -> Json {
    part.since(&T::blank())
}

fn read_whole<T: Part, V: Value>(value: &V) -> Read<T> {
    let mut part = T::blank();
    T::edit(value)?(&mut part);
    Ok(part)
}

fn replace<T: Part>(value: Option<T>, expected: &str) -> Read<Edit<T>> {
    let value = value.ok_or_else(|| format!("must be {expected}."))?;
    Ok(Box::new(move |part| part.clone_from(&value)))
}

/// Reads a field's change, if it has one. An error gets the path to the field.
fn field<T: Part, V: Value>(change: &V, name: &str) -> Read<Option<Edit<T>>> {
    let edit = change.field(name).map(|change| T::edit(&change));
    edit.transpose().map_err(|error| format!("“{name}” {error}"))
}

impl Part for bool {
    fn blank() -> bool {
        false
    }
    fn since(&self, _: &bool) -> Json {
        Json::Truth(*self)
    }
    fn edit<V: Value>(change: &V) -> Read<Edit<bool>> {
        replace(change.truth(), "true or false")
    }
}

impl Part for String {
    fn blank() -> String {
        String::new()
    }
    fn since(&self, _: &String) -> Json {
        Json::Text(self.clone())
    }
    fn edit<V: Value>(change: &V) -> Read<Edit<String>> {
        replace(change.text(), "a string")
    }
    fn weight(&self) -> usize {
        self.len() / 32
    }
}

fn integer<V: Value>(value: &V) -> Option<i128> {
    match value.number() {
        Some(number) => Some(number as i128).filter(|&whole| whole as f64 == number),
        None => value.text()?.parse().ok(),
    }
}

macro_rules! numbers {
    ($($type:ty),*) => {$(
        impl Part for $type {
            fn blank() -> Self {
                0
            }
            fn since(&self, _: &Self) -> Json {
                match i64::try_from(*self as i128) {
                    Ok(number) if number.unsigned_abs() <= EXACT_MAX => Json::Number(number),
                    _ => Json::Text(self.to_string()),
                }
            }
            fn edit<V: Value>(change: &V) -> Read<Edit<Self>> {
                let number = integer(change).and_then(|number| Self::try_from(number).ok());
                replace(number, concat!("a whole number that fits in ", stringify!($type)))
            }
        }
    )*};
}
numbers!(u8, u16, u32, u64, usize, i64);

macro_rules! words {
    ($($type:ident: $($word:ident)*;)*) => {$(
        impl Part for $type {
            fn blank() -> Self {
                Self::default()
            }
            fn since(&self, _: &Self) -> Json {
                match self {
                    $($type::$word => Json::Text(stringify!($word).into()),)*
                    _ => write_whole(&Self::default()),
                }
            }
            fn edit<V: Value>(change: &V) -> Read<Edit<Self>> {
                let known = match change.text().as_deref() {
                    $(Some(stringify!($word)) => Some($type::$word),)*
                    _ => None,
                };
                replace(known, concat!("one of", $(" ", stringify!($word)),*))
            }
        }
    )*};
}
words! {
    Arrangement: Logs Ring Tiers Pairs SpaceTime Columns KeyRing;
    Fill: Plain Pending Outlined Held Settled Faulty;
}

/// A struct is an object with the fields that have changed.
macro_rules! structs {
    ($($type:ident $(= $blank:block)?: $($field:ident)*;)*) => {$(
        impl Part for $type {
            fn blank() -> Self {
                structs!(@blank $($blank)?)
            }
            fn since(&self, before: &Self) -> Json {
                let mut fields = Vec::new();
                $(if self.$field != before.$field {
                    fields.push((stringify!($field), self.$field.since(&before.$field)));
                })*
                Json::Object(fields)
            }
            fn edit<V: Value>(change: &V) -> Read<Edit<Self>> {
                let mut edits: Vec<Edit<Self>> = Vec::new();
                $(if let Some(edit) = field(change, stringify!($field))? {
                    edits.push(Box::new(move |part: &mut Self| edit(&mut part.$field)));
                })*
                Ok(Box::new(move |part| edits.iter().for_each(|edit| edit(part))))
            }
            fn weight(&self) -> usize {
                0 $(+ self.$field.weight())*
            }
        }
    )*};
    (@blank) => { Self::default() };
    (@blank $blank:block) => { $blank };
}
structs! {
    Diagram: arrangement links columns flows hides_messages looks panels legend window messages
        kinds delay_us end_us;
    Look: node value status note is_store is_aside is_hidden;
    Chip: text colour fill is_wrong;
    Table: title subtitle columns rows placeholder wide_rows;
    Row: label cells note is_highlighted is_bracketed quorum is_quorum_pending votes rule_after;
    Votes = { Votes { have: 0, need: 0, of: 0 } }: have need of;
    Lanes: title subtitle lanes kinds arrows bands;
    Lane: label note nodes spans points faults;
    Span: from_us to_us chip;
    Point: time_us dot labels;
    Arrow: from to chip lost_us;
    Graph: title subtitle vertices edges;
    Edge: from to label is_marked;
    Gauge: title subtitle parts total summary;
    Plot: title subtitle series rules is_duration bands;
    Series: label samples gap_us;
    Flow: from to per_second chip;
    Queues: title subtitle queues;
    Queue: label note waiting capacity workers;
    Bars: title subtitle bars rule;
    Bar: label value outline chip;
    KeyRing: title subtitle arcs tokens keys hops centre;
    RingArc: from to chip moves_to;
    Waterfall: title subtitle spans;
    TraceSpan: label depth from_us to_us chip;
}

/// A panel is an object with one field, which names its kind.
macro_rules! panels {
    ($($kind:ident)*) => {
        impl Part for Panel {
            /// Lanes without a lane are not drawn, so neither is a panel of an unknown kind.
            fn blank() -> Panel {
                Panel::Lanes(Lanes::default())
            }
            fn since(&self, before: &Panel) -> Json {
                Json::Object(match (self, before) {
                    $((Panel::$kind(now), Panel::$kind(before)) => {
                        vec![(stringify!($kind), now.since(before))]
                    }
                    (Panel::$kind(now), _) => vec![(stringify!($kind), write_whole(now))],)*
                    _ => Vec::new(),
                })
            }
            fn edit<V: Value>(change: &V) -> Read<Edit<Panel>> {
                $(if let Some(edit) = field::<$kind, V>(change, stringify!($kind))? {
                    return Ok(Box::new(move |panel| {
                        if !matches!(panel, Panel::$kind(_)) {
                            *panel = Panel::$kind($kind::default());
                        }
                        if let Panel::$kind(part) = panel {
                            edit(part);
                        }
                    }));
                })*
                Ok(Box::new(|_| {}))
            }
            fn weight(&self) -> usize {
                match self {
                    $(Panel::$kind(part) => part.weight(),)*
                    _ => 0,
                }
            }
        }
    };
}
panels!(Table Lanes Graph Gauge Plot Queues Bars KeyRing Waterfall);

/// A tuple is a list, and is always written whole.
macro_rules! tuples {
    ($($count:literal: $($type:ident $place:tt)*;)*) => {$(
        impl<$($type: Part),*> Part for ($($type),*) {
            fn blank() -> Self {
                ($($type::blank()),*)
            }
            fn since(&self, _: &Self) -> Json {
                Json::List(vec![$(write_whole(&self.$place)),*])
            }
            fn edit<V: Value>(change: &V) -> Read<Edit<Self>> {
                let tuple = match change.items().filter(|items| items.len() == $count) {
                    Some(items) => Some(($(read_whole(&items[$place])?),*)),
                    None => None,
                };
                replace(tuple, concat!("a list of ", $count, " values"))
            }
            fn weight(&self) -> usize {
                0 $(+ self.$place.weight())*
            }
        }
    )*};
}
tuples! {
    2: A 0 B 1;
    3: A 0 B 1 C 2;
}

impl<T: Part> Part for Option<T> {
    fn blank() -> Self {
        None
    }
    fn since(&self, _: &Self) -> Json {
        Json::List(self.iter().map(write_whole).collect())
    }
    fn edit<V: Value>(change: &V) -> Read<Edit<Self>> {
        let option = match change.items().as_deref() {
            Some([]) => Some(None),
            Some([value]) => Some(Some(read_whole(value)?)),
            _ => None,
        };
        replace(option, "a list of one value, or an empty list")
    }
}

/// A list is written whole, or as `{"steps": [...]}`.
impl<T: Part> Part for Vec<T> {
    fn blank() -> Self {
        Vec::new()
    }
    fn since(&self, before: &Self) -> Json {
        if self.is_empty() || before.is_empty() {
            return Json::List(self.iter().map(write_whole).collect());
        }
        Json::Object(vec![("steps", Json::List(steps(before, self)))])
    }
    fn edit<V: Value>(change: &V) -> Read<Edit<Self>> {
        let Some(steps) = change.field("steps").and_then(|steps| steps.items()) else {
            let items = change.items().map(|items| items.iter().map(read_whole).collect());
            return replace(items.transpose()?, "a list, or an object with a list of “steps”");
        };
        let steps = steps.iter().map(read_step).collect::<Read<Vec<Edit<Self>>>>()?;
        Ok(Box::new(move |list| steps.iter().for_each(|step| step(list))))
    }
    fn weight(&self) -> usize {
        if self.len() > ITEMS_MAX {
            return WEIGHT_MAX + 1;
        }
        let weights = self.iter().map(|item| 1 + item.weight());
        weights.fold(0, |sum, weight| (sum + weight).min(WEIGHT_MAX + 1))
    }
}

/// The steps that turn one list into another. They are few when a window slides over a history.
fn steps<T: Part>(mut old: &[T], list: &[T]) -> Vec<Json> {
    let (mut steps, mut at) = (Vec::new(), 0);
    let mut push = |at: usize, name, value| {
        steps.push(Json::Object(vec![("at", write_whole(&at)), (name, value)]));
    };
    let find = |item: &T, list: &[T]| list.iter().take(LOOKAHEAD).position(|other| other == item);
    while let (Some(was), new @ [is, ..]) = (old.first(), &list[at..]) {
        if was != is {
            let is_aligned = old.len() == new.len() && old.get(1) == new.get(1);
            if !is_aligned && let Some(count) = find(is, old) {
                push(at, "remove", write_whole(&count));
                old = &old[count..];
                continue;
            }
            if !is_aligned && find(was, new).is_some() {
                push(at, "insert", write_whole(is));
                at += 1;
                continue;
            }
            push(at, "edit", is.since(was));
        }
        (old, at) = (&old[1..], at + 1);
    }
    if !old.is_empty() {
        push(at, "remove", write_whole(&old.len()));
    }
    for (at, item) in list.iter().enumerate().skip(at) {
        push(at, "insert", write_whole(item));
    }
    steps
}

fn read_step<T: Part, V: Value>(step: &V) -> Read<Edit<Vec<T>>> {
    let number = |name| step.field(name).and_then(|it| usize::try_from(integer(&it)?).ok());
    let at = number("at").ok_or("has a step whose “at” is not a position.")?;
    if let Some(edit) = field::<T, V>(step, "edit")? {
        return Ok(Box::new(move |list| list.get_mut(at).into_iter().for_each(&edit)));
    }
    if let Some(item) = step.field("insert") {
        let item: T = read_whole(&item)?;
        return Ok(Box::new(move |list| {
            if at <= list.len() && list.len() <= ITEMS_MAX {
                list.insert(at, item.clone());
            }
        }));
    }
    let count = number("remove").ok_or("has a step without “edit”, “insert” or “remove”.")?;
    Ok(Box::new(move |list| {
        let end = at.saturating_add(count).min(list.len());
        list.drain(at.min(end)..end);
    }))
}
