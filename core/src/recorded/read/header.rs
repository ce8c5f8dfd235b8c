//! Reads the first line of a recording.

use super::fields::{
    items, items_or_empty, keyword, leak, must_be, number, number_or, text, text_or_empty,
};
use super::{Read, Value};
use crate::declare::{
    CheckInfo, Declaration, EventKind, FaultModel, LOG_CELLS, MessageKind, Names, NodeKind,
    StateKind,
};
use crate::recorded::keywords::{FAMILIES, SYMBOLS};
use crate::recorded::{FORMAT, Recorded, VERSION};
use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

const NODES_MAX: usize = 2_000;

pub fn read<V: Value>(line: &V) -> Read<Recorded> {
    if line.field("format").and_then(|format| format.text()).as_deref() != Some(FORMAT) {
        return Err(format!("This is not a recording: its first line must say “{FORMAT}”."));
    }
    let version = number(line, "version")?;
    if version > u64::from(VERSION) {
        return Err(format!(
            "This recording has format version {version}, but only versions up to {VERSION} can \
             be read."
        ));
    }
    let protocol = line.field("protocol").ok_or_else(|| must_be("protocol", "an object"))?;
    let declaration: &'static Declaration = Box::leak(Box::new(declaration(&protocol)?));
    let names = items(line, "nodes")?;
    let names = names.iter().map(|name| name.text().ok_or_else(|| must_be("nodes", "strings")));
    let names = names.collect::<Read<Vec<String>>>()?;
    let servers = number(line, "servers")? as usize;
    if names.is_empty() || names.len() > NODES_MAX || servers > names.len() {
        return Err(format!(
            "A recording must have 1 to {NODES_MAX} nodes, with the servers listed first."
        ));
    }
    let mut recorded = Recorded::new(declaration, names, servers as u16);
    recorded.scenario = text_or_empty(line, "scenario");
    recorded.title = text_or_empty(line, "title");
    recorded.seed = text_or_empty(line, "seed");
    recorded.is_abridged = line.field("abridged").and_then(|it| it.truth()).unwrap_or(false);
    recorded.made_by = text_or_empty(line, "made_by");
    recorded.table_note = text_or_empty(line, "rack_note");
    recorded.median_flight_us = number_or(line, "median_flight", 0)?;
    Ok(recorded)
}

fn declaration<V: Value>(protocol: &V) -> Read<Declaration> {
    let required = |name: &'static str| move |value: &V| text(value, name).map(leak);
    let optional = |name: &str| leak(text_or_empty(protocol, name));
    let state = |state: &V| {
        let shown = state.field("shown").and_then(|shown| shown.truth()).unwrap_or(false);
        Ok(StateKind {
            name: required("name")(state)?,
            family: keyword(state, "family", &FAMILIES)?,
            shown,
        })
    };
    let message = |message: &V| {
        let sign = keyword(message, "sign", &SYMBOLS)?;
        Ok(MessageKind {
            name: required("name")(message)?,
            sign,
            label: required("label")(message)?,
        })
    };
    let event = |event: &V| {
        let (about, source) = (text_or_empty(event, "about"), text_or_empty(event, "source"));
        let (about, source) = (leak(about), leak(source));
        Ok(EventKind { name: required("name")(event)?, fields: &[], about, source, only_with: "" })
    };
    let check = |check: &V| {
        Ok(CheckInfo {
            plain: required("plain")(check)?,
            formal: leak(text_or_empty(check, "formal")),
        })
    };
    let states = leak_list(protocol, "states", state)?;
    if states.is_empty() {
        return Err(must_be("states", "a list of at least one state"));
    }
    Ok(Declaration {
        name: required("name")(protocol)?,
        names: Names::NONE,
        title: required("title")(protocol)?,
        version: 1,
        source: optional("source"),
        epoch: optional("epoch"),
        counted: &[],
        service_epoch: "",
        rack: optional("rack"),
        cells: cell_legend(protocol)?,
        roles: &[
            NodeKind { prefix: 'n', name: "server" },
            NodeKind { prefix: 'c', name: "client" },
        ],
        services: &[],
        nodes: (1, NODES_MAX as u16),
        states,
        messages: leak_list(protocol, "messages", message)?,
        events: leak_list(protocol, "events", event)?,
        parameters: &[],
        operations: &[],
        orders: &[],
        bugs: &[],
        checks: leak_list(protocol, "checks", check)?,
        conditional: &[],
        promises: &[],
        starting_log: false,
        faults: FaultModel { beyond: &[], live_while: "" },
    })
}

/// The legend for the three fills of the log table's cells. The default is that of a replicated
/// log.
fn cell_legend<V: Value>(protocol: &V) -> Read<[&'static str; 3]> {
    let Some(words) = protocol.field("cells") else { return Ok(LOG_CELLS) };
    let words: Option<Vec<_>> =
        words.items().and_then(|words| words.iter().map(|word| word.text().map(leak)).collect());
    words.and_then(|words| words.try_into().ok()).ok_or_else(|| must_be("cells", "three strings"))
}

fn leak_list<V: Value, T>(
    value: &V,
    name: &str,
    read: impl Fn(&V) -> Read<T>,
) -> Read<&'static [T]> {
    let list = items_or_empty(value, name)?.iter().map(read).collect::<Read<Vec<T>>>()?;
    Ok(Box::leak(list.into_boxed_slice()))
}
