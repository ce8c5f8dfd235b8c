//! Reads an event's `now`: its changes to the picture.

use super::fields::{
    existing_node, items, items_or_empty, keyword, link, must_be, node_index, node_indexes, number,
    number_or, parse_keyword, text, whole_number,
};
use super::{Read, Value};
use crate::faults::FAULTS;
use crate::recorded::Recorded;
use crate::recorded::change::{Changes, InFlight, NodeChange};
use crate::recorded::diagram::DiagramEdit;
use crate::recorded::keywords::{FAMILIES, FATES, SAFETIES, STATUSES};
use crate::view::{Cell, LinkOverride, NodeFault, TimerView, Votes};
use crate::world::TraceEventKind;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// Reads the changes of the event with this `id` and `kind`, which is not in `recorded` yet.
pub fn read<V: Value>(
    recorded: &mut Recorded,
    now: &V,
    id: u64,
    kind: TraceEventKind,
) -> Read<Changes> {
    let mut change = Changes::default();
    for value in items_or_empty(now, "nodes")? {
        change.nodes.push(node_change(recorded, &value)?);
    }
    for value in items_or_empty(now, "flights")? {
        let send = number(&value, "id")?;
        let sent = recorded.events.get(send as usize).map(|event| event.what);
        if sent.or((send == id).then_some(kind)) != Some(TraceEventKind::Send) {
            return Err(format!("Flight {send} does not refer to a send event."));
        }
        let copies =
            items(&value, "copies")?.iter().map(message_copy).collect::<Read<Vec<InFlight>>>()?;
        change.flights.push((send as u32, copies));
    }
    change.committed = now.field("committed").map(|_| number(now, "committed")).transpose()?;
    if now.field("groups").is_some() {
        let groups = items(now, "groups")?;
        let groups = groups.iter().map(|group| node_indexes(recorded, group));
        change.groups = Some(groups.collect::<Read<Vec<Vec<u16>>>>()?);
    }
    let diagram = now.field("diagram").map(|diagram| DiagramEdit::read(&diagram)).transpose();
    change.diagram = diagram.map_err(|error| format!("In the diagram, {error}"))?;
    change.totals = now.field("totals").map(|it| super::measured::totals(&it)).transpose()?;
    change.cuts = links(recorded, now, "cuts")?;
    change.clogs = links(recorded, now, "clogs")?;
    if now.field("laws").is_some() {
        let settings = items(now, "laws")?;
        let settings = settings.iter().map(|setting| link_setting(recorded, setting));
        change.link_settings = Some(settings.collect::<Read<Vec<LinkOverride>>>()?);
    }
    Ok(change)
}

fn links<V: Value>(recorded: &Recorded, now: &V, name: &str) -> Read<Option<Vec<(u16, u16)>>> {
    if now.field(name).is_none() {
        return Ok(None);
    }
    let pairs = items(now, name)?;
    pairs.iter().map(|pair| link(recorded, pair)).collect::<Read<Vec<_>>>().map(Some)
}

fn link_setting<V: Value>(recorded: &Recorded, value: &V) -> Read<LinkOverride> {
    let parts = value.items().unwrap_or_default();
    let index = |value: &V| existing_node(recorded, value);
    let setting = match parts.as_slice() {
        [from, to, description] => index(from).zip(index(to)).zip(description.text()),
        _ => None,
    };
    let setting = setting.map(|((from, to), words)| LinkOverride { from, to, words });
    setting.ok_or_else(|| "A link setting must be [from, to, description].".to_string())
}

fn node_fault<V: Value>(value: &V) -> Read<NodeFault> {
    let parts = value.items().unwrap_or_default();
    let [fault, words] = parts.as_slice() else {
        return Err("A node's fault must be [fault, description].".to_string());
    };
    let fault = fault.text().unwrap_or_default();
    // A fault that only a later version knows keeps its description.
    let fault = FAULTS.iter().find(|known| known.word == fault).map_or_default(|known| known.word);
    Ok(NodeFault { fault, words: words.text().unwrap_or_default() })
}

fn message_copy<V: Value>(value: &V) -> Read<InFlight> {
    let parts = value.items().unwrap_or_default();
    let [until, planned, fate] = parts.as_slice() else {
        return Err("A message copy in flight must be [end time, planned time, fate].".to_string());
    };
    let time = |value: &V| {
        whole_number(value).ok_or_else(|| must_be("copies", "lists with whole numbers as times"))
    };
    let fate = fate.text().ok_or_else(|| must_be("copies", "lists that end with a fate"))?;
    let fate = parse_keyword(&FATES, &fate, "fate")?;
    Ok(InFlight { until_us: time(until)?, planned_us: time(planned)?, fate })
}

/// Reads a list of `count` numbers. A missing field is `None`, and an empty list is `Some(None)`.
fn optional_numbers<V: Value>(
    value: &V,
    name: &str,
    count: usize,
) -> Read<Option<Option<Vec<u64>>>> {
    if value.field(name).is_none() {
        return Ok(None);
    }
    let list = items(value, name)?;
    let list: Option<Vec<u64>> = list.iter().map(whole_number).collect();
    match list {
        Some(list) if list.is_empty() => Ok(Some(None)),
        Some(list) if list.len() == count => Ok(Some(Some(list))),
        _ => Err(must_be(name, &format!("{count} whole numbers, or none"))),
    }
}

fn node_change<V: Value>(recorded: &mut Recorded, value: &V) -> Read<NodeChange> {
    let has = |name: &str| value.field(name).is_some();
    let optional_text = |name: &str| has(name).then(|| text(value, name)).transpose();
    let node = node_index(recorded, &text(value, "node")?)?;
    let epoch = match value.field("epoch") {
        None => None,
        Some(epoch) => match epoch.items().unwrap_or_default().as_slice() {
            [number, label] => {
                Some((whole_number(number).unwrap_or(0), label.text().unwrap_or_default()))
            }
            _ => return Err(must_be("epoch", "a number and its label")),
        },
    };
    let timer = optional_numbers(value, "timer", 2)?
        .map(|timer| timer.map(|t| TimerView { since_us: t[0], due_us: t[1] }));
    let votes = optional_numbers(value, "votes", 3)?.map(|votes| {
        let part = |index: usize, v: &[u64]| u16::try_from(v[index]).unwrap_or(u16::MAX);
        votes.map(|v| Votes { have: part(0, &v), need: part(1, &v), of: part(2, &v) })
    });
    let first = has("first").then(|| number(value, "first")).transpose()?;
    let (count, previous_first) = &mut recorded.log_extents[usize::from(node)];
    if let Some(first) = first {
        let discarded = first
            .checked_sub(*previous_first)
            .and_then(|discarded| usize::try_from(discarded).ok());
        *count = discarded.map_or_default(|discarded| count.saturating_sub(discarded));
        *previous_first = first;
    }
    let cells = if has("cells") {
        let cells = items(value, "cells")?.iter().map(cell).collect::<Read<Vec<Cell>>>()?;
        let keep = number_or(value, "keep", 0)? as usize;
        if keep > *count {
            return Err(must_be("keep", "at most the previous number of cells"));
        }
        *count = keep + cells.len();
        Some((keep, cells))
    } else {
        None
    };
    let fields = if has("fields") {
        let pair = |pair: &V| match pair.items().unwrap_or_default().as_slice() {
            [name, value] => {
                name.text().zip(value.text()).ok_or_else(|| must_be("fields", "strings"))
            }
            _ => Err(must_be("fields", "pairs of strings")),
        };
        Some(items(value, "fields")?.iter().map(pair).collect::<Read<Vec<(String, String)>>>()?)
    } else {
        None
    };
    let faults = if has("ails") {
        Some(items(value, "ails")?.iter().map(node_fault).collect::<Read<Vec<NodeFault>>>()?)
    } else {
        None
    };
    Ok(NodeChange {
        node,
        faults,
        status: has("status").then(|| keyword(value, "status", &STATUSES)).transpose()?,
        family: has("family").then(|| keyword(value, "family", &FAMILIES)).transpose()?,
        role: optional_text("role")?,
        epoch,
        timer,
        votes,
        first,
        cells,
        state: optional_text("state")?,
        waiting: optional_numbers(value, "waiting", 1)?.map(|since| since.map(|since| since[0])),
        answer: optional_text("answer")?,
        fields,
    })
}

fn cell<V: Value>(value: &V) -> Read<Cell> {
    let parts = value.items().unwrap_or_default();
    let [epoch, safety, label] = parts.as_slice() else {
        return Err("A cell must be [epoch, safety, label].".to_string());
    };
    let safety = safety.text().ok_or_else(|| must_be("safety", "a string"))?;
    let label = label.text().ok_or_else(|| must_be("label", "a string"))?;
    let epoch = whole_number(epoch).ok_or_else(|| must_be("epoch", "a whole number"))?;
    Ok(Cell { epoch, safety: parse_keyword(&SAFETIES, &safety, "safety")?, label })
}
