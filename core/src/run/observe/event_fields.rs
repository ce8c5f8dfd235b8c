//! An event as a scenario sees it: the name that triggers refer to, and the fields that captions
//! quote.

use crate::declare::Field;
use crate::language::shorten;
use crate::process::NodeId;
use crate::world::{self, Raised, TraceEvent, TraceEventKind, World};
use alloc::string::{String, ToString};

/// The most characters of a request or an answer that a caption quotes.
const VALUE_MAX: usize = 200;

const FIELDS: [Field; 6] =
    [Field::Node, Field::Term, Field::Index, Field::From, Field::To, Field::Value];

/// The name by which captions and triggers refer to an event, if it has one.
pub fn raised_of(event: &TraceEvent) -> Option<Raised> {
    Some(Raised::World(match event.what {
        TraceEventKind::Mark => return Some(Raised::Mark(event.sub)),
        TraceEventKind::Crash => world::CRASH,
        TraceEventKind::Kill => world::KILL,
        TraceEventKind::Restart => world::RESTART,
        TraceEventKind::Pause => world::PAUSE,
        TraceEventKind::Resume => world::RESUME,
        TraceEventKind::Partition => world::PARTITION,
        TraceEventKind::Cut => world::CUT,
        TraceEventKind::Heal => world::HEAL,
        TraceEventKind::Wipe => world::WIPE,
        TraceEventKind::Suspend => world::SUSPEND,
        TraceEventKind::Slow => world::SLOW,
        TraceEventKind::Disk => world::DISK,
        TraceEventKind::Clog => world::CLOG,
        TraceEventKind::Step => world::STEP,
        TraceEventKind::Slew => world::SLEW,
        TraceEventKind::Drift => world::DRIFT,
        TraceEventKind::Exit => world::EXIT,
        TraceEventKind::Request => world::REQUEST,
        TraceEventKind::Answer => world::ANSWER,
        TraceEventKind::GiveUp => world::GIVE_UP,
        TraceEventKind::Lost => world::LOST,
        TraceEventKind::Stable if event.sub == 1 => world::CORE,
        TraceEventKind::Stable => world::GST,
        _ => return None,
    }))
}

/// Replaces a caption's placeholders, such as `{node}`, with the event's fields.
pub fn fill_placeholders(
    text: &str,
    event: &TraceEvent,
    names: &[String],
    world: &World,
) -> String {
    let mut out = String::new();
    let mut rest = text;
    while let Some((before, tail)) = rest.split_once('{') {
        out.push_str(before);
        let placeholder = tail.split_once('}');
        let field =
            placeholder.and_then(|(word, _)| FIELDS.iter().find(|field| field.name() == word));
        if let (Some(&field), Some((_, after))) = (field, placeholder) {
            out.push_str(&value_of(field, event, names, world));
            rest = after;
        } else {
            out.push('{');
            rest = tail;
        }
    }
    out.push_str(rest);
    out
}

/// The value of one of an event's fields, as text.
pub(in crate::run) fn value_of(
    field: Field,
    event: &TraceEvent,
    names: &[String],
    world: &World,
) -> String {
    let name = |node: NodeId| names.get(node.index()).cloned().unwrap_or_default();
    let lost = event.what == TraceEventKind::Lost;
    match field {
        Field::Node => name(event.node),
        Field::Term => event.a.to_string(),
        Field::Index => event.b.to_string(),
        Field::From if lost => name(event.node),
        Field::From | Field::To => name(event.peer),
        Field::Value if event.what == TraceEventKind::Mark => event.a.to_string(),
        Field::Value => {
            let operation = world.members.history().get(event.a as usize);
            operation.map_or_default(|operation| match event.what {
                TraceEventKind::Answer => shorten(&operation.answer, VALUE_MAX),
                _ => shorten(&operation.request, VALUE_MAX),
            })
        }
    }
}
