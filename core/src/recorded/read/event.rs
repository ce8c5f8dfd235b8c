//! Reads the line of one event.

use super::fields::{
    keyword, must_be, node_index, number, number_or, text, text_or_empty, to_u32, whole_number,
};
use super::{Read, Value};
use crate::process::NodeId;
use crate::recorded::Recorded;
use crate::recorded::keywords::{STATUSES, fault_names};
use crate::run::{EVENTS_MAX, OperationState, OperationView};
use crate::world::{NO_NODE, NONE, TraceEvent, TraceEventKind};
use alloc::boxed::Box;
use alloc::format;
use alloc::string::{String, ToString};

/// Every kind of event that a file may name.
const KINDS: [TraceEventKind; 38] = [
    TraceEventKind::Told,
    TraceEventKind::Stable,
    TraceEventKind::Boot,
    TraceEventKind::Send,
    TraceEventKind::Receive,
    TraceEventKind::Lost,
    TraceEventKind::Timer,
    TraceEventKind::Durable,
    TraceEventKind::Request,
    TraceEventKind::Answer,
    TraceEventKind::GiveUp,
    TraceEventKind::Mark,
    TraceEventKind::Face,
    TraceEventKind::Line,
    TraceEventKind::Skipped,
    TraceEventKind::Crash,
    TraceEventKind::Kill,
    TraceEventKind::Restart,
    TraceEventKind::Pause,
    TraceEventKind::Resume,
    TraceEventKind::Partition,
    TraceEventKind::Cut,
    TraceEventKind::Heal,
    TraceEventKind::Drift,
    TraceEventKind::Deliver,
    TraceEventKind::Violated,
    TraceEventKind::Wipe,
    TraceEventKind::Suspend,
    TraceEventKind::Slow,
    TraceEventKind::Step,
    TraceEventKind::Slew,
    TraceEventKind::Clog,
    TraceEventKind::Disk,
    TraceEventKind::Law,
    TraceEventKind::Failed,
    TraceEventKind::Exit,
    TraceEventKind::Waits,
    TraceEventKind::Doubled,
];

pub fn read<V: Value>(recorded: &mut Recorded, line: &V) -> Read<()> {
    let id = number(line, "id")?;
    if id != recorded.events.len() as u64 {
        return Err(format!(
            "Event {} is missing: this line is event {id}.",
            recorded.events.len()
        ));
    }
    if recorded.events.len() >= EVENTS_MAX {
        return Err(format!("A recording can have at most {EVENTS_MAX} events."));
    }
    let time_us = number(line, "t")?;
    if recorded.events.last().is_some_and(|last| last.time_us > time_us) {
        return Err("Time runs backwards here. Events must be in time order.".to_string());
    }
    let name = text(line, "kind")?;
    let kind = KINDS.iter().find(|kind| kind.word() == name);
    let kind = *kind.ok_or_else(|| format!("Unknown event kind “{name}”."))?;
    let cause = match line.field("cause") {
        None => NONE,
        Some(cause) => {
            let cause = whole_number(&cause).filter(|&cause| cause < id);
            cause.ok_or_else(|| must_be("cause", "an earlier event"))? as u32
        }
    };
    let mut event = TraceEvent {
        time_us,
        cause,
        a: to_u32(number_or(line, "epoch", 0)?, "epoch")?,
        b: to_u32(number_or(line, "number", 0)?, "number")?,
        c: to_u32(number_or(line, "count", 0)?, "count")?,
        node: node(recorded, line, "node")?,
        peer: node(recorded, line, "peer")?,
        what: kind,
        sub: 0,
    };
    details(recorded, line, &mut event)?;
    let event_text = text_or_empty(line, "text");
    if matches!(kind, TraceEventKind::Mark | TraceEventKind::Send) && !event_text.is_empty() {
        recorded.event_texts.push((id as u32, event_text));
    }
    let change =
        line.field("now").map(|now| super::change::read(recorded, &now, id, kind)).transpose()?;
    recorded.events.push(event);
    recorded.changes.push(change.map(Box::new));
    recorded.end_us = time_us;
    Ok(())
}

fn node<V: Value>(recorded: &Recorded, line: &V, name: &str) -> Read<NodeId> {
    let Some(value) = line.field(name) else { return Ok(NO_NODE) };
    let wanted = value.text().ok_or_else(|| must_be(name, "a node's name"))?;
    node_index(recorded, &wanted).map(NodeId)
}

/// The index of the line's `name` among these declared names.
fn declared_index<V: Value>(line: &V, mut names: impl Iterator<Item = &'static str>) -> Read<u8> {
    let wanted = text(line, "name")?;
    let index = names.position(|name| name == wanted);
    let index = index.ok_or_else(|| format!("“{wanted}” is not declared in the first line."))?;
    u8::try_from(index)
        .map_err(|_| "The first line declares more than 256 names in one list.".to_string())
}

/// Reads the fields that depend on the kind of event.
fn details<V: Value>(recorded: &mut Recorded, line: &V, event: &mut TraceEvent) -> Read<()> {
    let declaration = recorded.declaration;
    match event.what {
        TraceEventKind::Send | TraceEventKind::Receive => {
            event.sub = declared_index(line, declaration.messages.iter().map(|kind| kind.name))?;
            if event.node == NO_NODE || event.peer == NO_NODE {
                return Err("A message needs “node” and “peer”.".to_string());
            }
            let sent = recorded.events.get(event.cause as usize);
            if event.what == TraceEventKind::Receive
                && sent.is_some_and(|sent| sent.what != TraceEventKind::Send)
            {
                return Err("The “cause” of a receive event must be a send event.".to_string());
            }
        }
        TraceEventKind::Lost => {
            let sent = recorded.events.get(event.cause as usize);
            let may_lack_send = recorded.is_abridged && event.cause == NONE;
            if !may_lack_send && sent.is_none_or(|sent| sent.what != TraceEventKind::Send) {
                return Err("The “cause” of a lost message must be a send event.".to_string());
            }
            event.b = to_u32(number_or(line, "planned", 0)?, "planned")?;
        }
        TraceEventKind::Mark => {
            event.sub = declared_index(line, declaration.events.iter().map(|e| e.name))?;
        }
        TraceEventKind::Violated => {
            event.sub = declared_index(line, declaration.checks.iter().map(|c| c.plain))?
        }
        TraceEventKind::Face => {
            event.sub = declared_index(line, declaration.states.iter().map(|state| state.name))?;
            event.b = keyword(line, "status", &STATUSES)? as u32;
            if event.node == NO_NODE {
                return Err(must_be("node", "a node's name"));
            }
            recorded.state_changes.push(recorded.events.len() as u32);
        }
        TraceEventKind::Request | TraceEventKind::Answer | TraceEventKind::GiveUp => {
            operation(recorded, line, event)?
        }
        TraceEventKind::Law | TraceEventKind::Disk => {
            let name = text_or_empty(line, "name");
            let known = fault_names(event.what).iter().position(|known| *known == name);
            event.sub = known.map_or(u8::MAX, |index| index as u8);
            event.a = to_u32(number_or(line, "detail", 0)?, "detail")?;
        }
        _ => event.a = to_u32(number_or(line, "detail", 0)?, "detail")?,
    }
    Ok(())
}

fn operation<V: Value>(recorded: &mut Recorded, line: &V, event: &mut TraceEvent) -> Read<()> {
    let index = number(line, "operation")?;
    event.a = to_u32(index, "operation")?;
    let event_text = text_or_empty(line, "text");
    let time_us = event.time_us;
    if event.what == TraceEventKind::Request {
        if index != recorded.operations.len() as u64 || event.node == NO_NODE {
            return Err("Operations must be numbered in the order in which they begin.".to_string());
        }
        recorded.operations.push(OperationView {
            client: recorded.names[event.node.index()].clone(),
            request: event_text,
            answer: String::new(),
            invoked: time_us,
            returned: None,
            state: OperationState::Open,
        });
        recorded.given_up_us.push(u64::MAX);
        return Ok(());
    }
    let operation = recorded.operations.get_mut(index as usize);
    let operation = operation.ok_or_else(|| format!("Operation {index} has not begun."))?;
    if event.what == TraceEventKind::Answer {
        operation.returned = Some(time_us);
        operation.answer = event_text;
        operation.state = OperationState::Answered;
    } else {
        operation.state = OperationState::GaveUp;
        recorded.given_up_us[index as usize] = time_us;
    }
    Ok(())
}
