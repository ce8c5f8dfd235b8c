//! Describes an event in one line of plain words, for reports and transcripts.

use crate::declare::Declaration;
use crate::language::{Action, Shift, Span};
use crate::process::NodeId;
use crate::world::{DISK_WORDS, NO_NODE, TraceEvent, TraceEventKind};
use alloc::format;
use alloc::string::String;

/// Formats a time as seconds with three decimals, such as "1.318 s".
pub fn seconds(time_us: u64) -> String {
    format!("{}.{:03} s", time_us / 1_000_000, time_us / 1_000 % 1_000)
}

/// Describes an event, followed by its message body or log text, which may be empty.
pub(crate) fn with_text(
    event: &TraceEvent,
    names: &[String],
    declaration: &Declaration,
    text: &str,
) -> String {
    let text = text.replace('\n', " ⏎ ").replace(char::is_control, " ");
    match (event.what, names.get(event.node.index())) {
        _ if text.is_empty() => words(event, names, declaration),
        (TraceEventKind::Mark, node) => format!("{}: {text}", node.map_or("?", String::as_str)),
        _ => format!("{}: {text}", words(event, names, declaration)),
    }
}

/// Like [`words_of`](crate::run::words_of), for an event of any trace.
pub fn words(event: &TraceEvent, names: &[String], declaration: &Declaration) -> String {
    let name = |node: NodeId| names.get(node.index()).map_or("the network", String::as_str);
    let (node, peer) = (name(event.node), name(event.peer));
    let message = || {
        let kind = declaration.messages.get(usize::from(event.sub)).map_or("?", |kind| kind.name);
        let epoch = match declaration.epoch {
            "" => String::new(),
            epoch => format!(" ({epoch} {})", event.a),
        };
        (kind, epoch)
    };
    match event.what {
        TraceEventKind::Send => {
            let (kind, epoch) = message();
            format!("{node} sends {kind} #{} to {peer}{epoch}", event.c)
        }
        TraceEventKind::Lost => format!("{node}: a message to {peer} is lost"),
        TraceEventKind::Law => {
            let setting =
                event.link_setting().map(|setting| format!("{}", Action::Network(None, setting)));
            let setting = setting.as_deref().unwrap_or("a link setting changes");
            match event.peer {
                NO_NODE => format!("{node}: {setting}"),
                _ => format!("{node}: {setting} on the link to {peer}"),
            }
        }
        TraceEventKind::Disk => match DISK_WORDS.get(usize::from(event.sub)) {
            None => format!("{node}: a disk fault begins or ends"),
            Some(word) if event.b == 0 => format!("{node}: “disk {word}” ends"),
            Some(&"slow") => format!("{node}: disk slow by {}", Span(event.a.into())),
            Some(word) => format!("{node}: disk {word}"),
        },
        TraceEventKind::Slow if event.a == 0 => format!("{node}: back at full speed"),
        TraceEventKind::Slow => format!("{node}: slow by {}", Span(event.a.into())),
        TraceEventKind::Drift => format!("{node}: drift {}ppm", event.a as i32),
        TraceEventKind::Clog if event.a == 0 => {
            format!("{node}: the link to {peer} is no longer clogged")
        }
        TraceEventKind::Cut if event.c > 0 => {
            let kind = declaration.messages.get(event.c as usize - 1).map_or("?", |kind| kind.name);
            format!("{node}: {kind} messages to {peer} are cut")
        }
        TraceEventKind::Receive => {
            let (kind, epoch) = message();
            format!("{node} receives {kind} #{} from {peer}{epoch}", event.c)
        }
        TraceEventKind::Mark => {
            let mark = declaration.events.get(usize::from(event.sub)).map_or("?", |e| e.name);
            format!("{node}: {mark}")
        }
        TraceEventKind::Step | TraceEventKind::Slew => {
            let shift = Shift((u64::from(event.b) << 32 | u64::from(event.a)) as i64);
            if event.what == TraceEventKind::Step {
                format!("{node}: wall clock steps by {shift}")
            } else {
                format!("{node}: wall clock slews by {shift} at {}ppm", event.c)
            }
        }
        what if event.peer == NO_NODE => {
            let words = match what {
                TraceEventKind::Durable => "the disk has synced",
                TraceEventKind::GiveUp => "gives up",
                TraceEventKind::Face => "changes role",
                _ => what.word(),
            };
            format!("{node}: {words}")
        }
        what => format!("{node}: {} {peer}", what.word()),
    }
}

/// Like [`words`], as a whole sentence.
pub(crate) fn sentence(event: &TraceEvent, names: &[String], declaration: &Declaration) -> String {
    use TraceEventKind as Kind;
    let [node, peer] =
        [event.node, event.peer].map(|it| names.get(it.index()).map_or("?", String::as_str));
    match event.what {
        Kind::Boot | Kind::Restart => format!("{node} restarts."),
        Kind::Resume => format!("{node} resumes."),
        Kind::Exit => format!("{node} shuts itself down."),
        Kind::Failed => format!("A sync of {node}'s disk fails."),
        Kind::Crash => format!("{node} crashes."),
        Kind::Kill => format!("{node} is killed."),
        Kind::Pause => format!("{node} pauses."),
        Kind::Suspend => format!("{node} is suspended."),
        Kind::Wipe => format!("{node} loses everything on its disk."),
        Kind::Partition => "The network is partitioned.".into(),
        Kind::Heal => "The network heals.".into(),
        Kind::Cut if event.c == 0 && event.a == 1 => {
            format!("The link between {node} and {peer} is cut.")
        }
        Kind::Cut if event.c == 0 => format!("The link from {node} to {peer} is cut."),
        Kind::Clog if event.a == 1 => format!("The link from {node} to {peer} is clogged."),
        Kind::Told => format!("{node} receives a command."),
        _ => format!("{}.", words(event, names, declaration)),
    }
}

/// The text with a capital, unless its first word is a name such as "n1".
pub(in crate::run) fn capitalised(text: &str) -> String {
    let mut text = String::from(text);
    let is_name = text.split(' ').next().is_some_and(|word| word.contains(char::is_numeric));
    if let Some(first) = text.get_mut(..1).filter(|_| !is_name) {
        first.make_ascii_uppercase();
    }
    text
}
