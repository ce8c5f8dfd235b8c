//! Exports a run as a Mermaid sequence diagram. It is kept short enough to read, and says what it
//! leaves out.

use super::is_fault;
use super::spacetime::{LABEL_MAX, active_nodes};
use crate::declare::{Declaration, Symbol};
use crate::diagram::message_type;
use crate::language::shorten;
use crate::run::{Run, seconds, words_of};
use crate::world::{TraceEvent, TraceEventKind};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The limit on messages and notes. Above it, heartbeats are left out first, and then the latest
/// lines.
pub const LINES_MAX: usize = 250;

/// The diagram up to the run's cursor. Each node is a participant. Each message is an arrow at the
/// time of its arrival, or a crossed arrow if it is lost. Notes mark faults, violations, and nodes
/// that take an active role.
pub fn mermaid(run: &Run) -> String {
    let mut out = String::from("sequenceDiagram\n");
    let names = run.display_names();
    for index in active_nodes(run) {
        let (id, name) = (participant(run, index).unwrap_or_default(), &names[index]);
        let label = if id == *name { String::new() } else { format!(" as {}", escape(name)) };
        out += &format!("    participant {id}{label}\n");
    }
    let mut lines: Vec<Line> = Vec::new();
    let (events, cut_us) = run.opening_events();
    for (id, event) in events.iter().enumerate() {
        lines.extend(line_of(run, id as u32, event));
    }
    let mut left_out: Vec<String> = Vec::new();
    if lines.len() > LINES_MAX {
        let before = lines.len();
        lines.retain(|line| !line.is_heartbeat);
        let heartbeats = before - lines.len();
        if heartbeats > 0 {
            left_out.push(format!("{heartbeats} heartbeats and similar messages"));
        }
    }
    let from_us = lines.get(LINES_MAX).map(|line| line.time_us);
    if let Some(from) = from_us.or(cut_us).map(seconds) {
        left_out.push(match cut_us {
            Some(_) => format!("everything from {from} on"),
            None => format!("{} lines from {from} on", lines.len() - LINES_MAX),
        });
        lines.truncate(LINES_MAX);
    }
    for line in &lines {
        out += &format!("    {}\n", line.text);
    }
    if !left_out.is_empty() {
        let participants = all_participants(run);
        out += &format!("    Note over {participants}: left out: {}\n", left_out.join(" and "));
    }
    out
}

struct Line {
    time_us: u64,
    is_heartbeat: bool,
    text: String,
}

fn line_of(run: &Run, id: u32, event: &TraceEvent) -> Option<Line> {
    let declaration = run.declaration();
    let name = |node: crate::process::NodeId| participant(run, node.index());
    let mut is_heartbeat = false;
    let text = match event.what {
        TraceEventKind::Receive | TraceEventKind::Lost => {
            // Only the send event of a lost message has its kind.
            let sent = run.event(event.cause).unwrap_or(*event);
            let kind = declaration.messages.get(usize::from(sent.sub))?;
            is_heartbeat = kind.sign == Symbol::Pulse;
            let (from, to, arrow) = match event.what {
                TraceEventKind::Receive => (event.peer, event.node, "->>"),
                _ => (event.node, event.peer, "-x"),
            };
            let own = run.text_of(id).map(|text| shorten(&message_type(text), LABEL_MAX));
            let label = format!(
                "{}{}",
                own.as_deref().unwrap_or(kind.name),
                epoch_suffix(declaration, sent.a)
            );
            format!("{}{arrow}{}: {}", name(from)?, name(to)?, escape(&label))
        }
        TraceEventKind::Face => {
            let state = declaration.states.get(usize::from(event.sub)).filter(|it| it.shown)?;
            let label = format!("{}{}", state.name, epoch_suffix(declaration, event.a));
            format!("Note over {}: {}", name(event.node)?, escape(&label))
        }
        TraceEventKind::Violated => {
            let check = declaration.checks.get(usize::from(event.sub))?;
            let label = format!("violated: {}", check.plain);
            format!("Note over {}: {}", all_participants(run), escape(&label))
        }
        kind if is_fault(kind) => {
            let participants = match (name(event.node), name(event.peer)) {
                (Some(node), Some(peer)) if node != peer => format!("{node},{peer}"),
                (Some(node), _) => node,
                (None, _) => all_participants(run),
            };
            let label = format!("{} {}", seconds(event.time_us), words_of(run, id));
            format!("Note over {participants}: {}", escape(&label))
        }
        _ => return None,
    };
    Some(Line { time_us: event.time_us, is_heartbeat, text })
}

/// How the diagram refers to a node. A design's names are only labels, because Mermaid would read
/// one such as `end` or `app-x` as syntax.
fn participant(run: &Run, index: usize) -> Option<String> {
    let name = run.names().get(index)?;
    Some(if run.declaration().runs_designs() { format!("p{}", index + 1) } else { name.clone() })
}

/// The first and the last participant, which make a note span them all.
fn all_participants(run: &Run) -> String {
    let [first, last] = [0, active_nodes(run).pop().unwrap_or(0)]
        .map(|index| participant(run, index).unwrap_or_default());
    if first == last { first } else { format!("{first},{last}") }
}

fn epoch_suffix(declaration: &Declaration, number: u32) -> String {
    match declaration.epoch {
        "" => String::new(),
        word => format!(" ({word} {number})"),
    }
}

/// Writes as entity codes whatever Mermaid would not show as it is.
fn escape(text: &str) -> String {
    let mut out = String::new();
    for (at, letter) in text.char_indices() {
        let (before, after) = (&text[..at], &text[at + letter.len_utf8()..]);
        let is_syntax = match letter {
            // Statements, entities, tags and formulas. The last two stand for entities inside Mermaid.
            ';' | '#' | '&' | '<' | '>' | '"' | '`' | '$' | '\u{fb02}' | '¶' => true,
            // Comments and directives.
            '%' => before.ends_with('%'),
            // The prefixes `wrap:` and `nowrap:`, and what looks like a style, such as `fill:#35;`.
            ':' => before.ends_with("wrap") || !after.starts_with(' '),
            _ => letter.is_control() || matches!(letter, '\u{2028}' | '\u{2029}'),
        };
        match is_syntax {
            true => out += &format!("#{};", u32::from(letter)),
            false => out.push(letter),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_label_stays_text() {
        for (text, escaped) in [
            ("n1: loss 10%", "n1: loss 10%"),
            ("a;b #59;", "a#59;b #35;59#59;"),
            ("<br>&lt", "#60;br#62;#38;lt"),
            ("\"a\"\nend", "#34;a#34;#10;end"),
            ("%%{init}%% $$x$$", "%#37;{init}%#37; #36;#36;x#36;#36;"),
            ("nowrap: style a:;", "nowrap#58; style a#58;#59;"),
        ] {
            assert_eq!(super::escape(text), escaped);
        }
    }
}
