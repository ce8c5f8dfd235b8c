//! Recognises the comments that are faults. Any other comment is an ordinary one, and never an error.

use super::Remark;
use super::read::{Source, Statement};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::vec::Vec;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    Crash,
    Restart,
    Pause,
    Resume,
}

pub enum Fault {
    Nodes(Change, Vec<u16>),
    Partition(Vec<Vec<u16>>),
    Heal,
    /// The next message is lost.
    Lost,
    /// The message in the statement with this index is sent here.
    Sent(usize),
}

/// Each fault by the index of its statement, and the comments that only look like one.
pub fn find(source: &Source) -> (BTreeMap<usize, Fault>, Vec<Remark>) {
    let (mut faults, mut doubts) = (BTreeMap::new(), Vec::new());
    // The `%% sent` comments whose message has not arrived yet, by their names.
    let mut sent: Vec<(&str, usize)> = Vec::new();
    for (index, (line, statement)) in source.statements.iter().enumerate() {
        let Statement::Comment(comment) = statement else { continue };
        let (keyword, rest) = comment
            .split_once(char::is_whitespace)
            .map_or((*comment, ""), |it| (it.0, it.1.trim()));
        let is_short = !rest.contains(char::is_whitespace);
        let mut doubt =
            |why: &str| doubts.push((*line, format!("this comment is no fault, because {why}")));
        let change = [
            ("crash", Change::Crash),
            ("restart", Change::Restart),
            ("pause", Change::Pause),
            ("resume", Change::Resume),
        ]
        .into_iter()
        .find(|it| it.0 == keyword);
        match keyword {
            _ if let Some((_, change)) = change => match nodes(source, rest) {
                Some(nodes) => _ = faults.insert(index, Fault::Nodes(change, nodes)),
                None if is_short && !rest.is_empty() => {
                    doubt(&format!("no participant is called “{rest}”"))
                }
                None => {}
            },
            "partition" if rest.contains('|') => {
                match rest.split('|').map(|it| nodes(source, it)).collect() {
                    Some(groups) => _ = faults.insert(index, Fault::Partition(groups)),
                    None => doubt("it has a name that is no participant's"),
                }
            }
            "partition" if nodes(source, rest).is_some() => doubt("no “|” divides its sides"),
            "heal" if rest.is_empty() => {
                match faults.values().any(|it| matches!(it, Fault::Partition(_))) {
                    true => _ = faults.insert(index, Fault::Heal),
                    false => doubt("no partition comes before it"),
                }
            }
            "lost" if rest.is_empty() => match next_message(source, index) {
                Some(_) => _ = faults.insert(index, Fault::Lost),
                None => doubt("no message comes right after it"),
            },
            "sent" if is_short => sent.push((rest, index)),
            "late" if is_short => {
                match (sent.iter().position(|it| it.0 == rest), next_message(source, index)) {
                    (Some(place), Some(message)) => {
                        _ = faults.insert(sent.remove(place).1, Fault::Sent(message))
                    }
                    (None, _) => doubt(&format!(
                        "no “%% {}” comes before it",
                        ["sent", rest].join(" ").trim_end()
                    )),
                    (_, None) => doubt("no message comes right after it"),
                }
            }
            _ if is_misspelt(source, keyword, rest) => {
                doubt("a fault is one word in lower case, followed only by names")
            }
            _ => {}
        }
    }
    let unpaired = |(name, index): (&str, usize)| {
        (
            source.statements[index].0,
            format!(
                "this comment is no fault, because no “%% {}” follows",
                ["late", name].join(" ").trim_end()
            ),
        )
    };
    doubts.extend(sent.into_iter().map(unpaired));
    doubts.sort();
    (faults, doubts)
}

/// Whether a comment that is no fault would be one without its capitals and its punctuation.
fn is_misspelt(source: &Source, keyword: &str, rest: &str) -> bool {
    match keyword.trim_end_matches(['.', ':', '!']).to_ascii_lowercase().as_str() {
        "crash" | "restart" | "pause" | "resume" | "partition" => {
            rest.trim_end_matches(['.', '!']).split('|').all(|it| nodes(source, it).is_some())
        }
        "heal" | "lost" | "sent" | "late" => rest.is_empty(),
        _ => false,
    }
}

/// The participants in a list with commas or spaces. Each is given by its id or by its label.
fn nodes(source: &Source, list: &str) -> Option<Vec<u16>> {
    let all = &source.participants;
    let find = |name: &str| {
        let place = all.iter().position(|it| it.id == name.trim());
        place.or_else(|| all.iter().position(|it| it.label == name.trim())).map(|it| it as u16)
    };
    let nodes: Option<Vec<u16>> = list.split(',').map(find).collect();
    nodes.or_else(|| list.split_whitespace().map(find).collect()).filter(|it| !it.is_empty())
}

/// The index of the message after a comment, if nothing that is drawn comes between them.
fn next_message(source: &Source, comment: usize) -> Option<usize> {
    use Statement::{Activate, Comment, Create, Deactivate, Destroy, Message};
    let mut rest = source.statements.iter().map(|it| &it.1).enumerate().skip(comment);
    let (index, next) = rest.find(|it| {
        !matches!(it.1, Comment(_) | Activate(_) | Deactivate(_) | Create(_) | Destroy(_))
    })?;
    matches!(next, Message { .. }).then_some(index)
}
