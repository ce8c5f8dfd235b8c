//! A run at its cursor in plain sentences, for those who do not see the picture: who does what,
//! what is cut, what has just happened, what holds. Reads what the picture is drawn from.

use super::still::{listed, name};
use crate::declare::Family;
use crate::diagram::{Diagram, Look};
use crate::picture::{Shape, Stage};
use crate::run::{Run, VerdictStatus, seconds};
use crate::view::{NodeView, StageView, Status};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// So many of the last actions are told.
const ACTIONS: usize = 3;
/// So many nodes of one kind are called by their names.
const NAMED: usize = 12;

/// The run at its cursor, a paragraph for each thing worth knowing.
pub fn telling(run: &Run) -> Vec<String> {
    let stage = run.stage();
    let head = format!("{}: {}, at {}.", name(run), run.subtitle(), seconds(run.time_us()));
    let diagram = run.diagram();
    let mut all = Vec::from([head, who(run, &stage), looks(&diagram, &stage), network(&stage)]);
    all.extend(Stage::new(&stage, run.declaration(), Some(&diagram), Shape::Wide).describe());
    all.extend([lately(run), verdicts(run)]);
    all.into_iter().filter(|paragraph| !paragraph.is_empty()).collect()
}

/// What the diagram writes on and beside the nodes: "n1: X, proposer, ballot 3."
fn looks(diagram: &Diagram, stage: &StageView) -> String {
    if diagram.looks.len() > NAMED {
        return String::new();
    }
    let sentence = |look: &Look| {
        let mut parts = Vec::from([&*look.value.text, &look.status, &look.note]);
        parts.retain(|part| !part.is_empty());
        let node = stage.nodes.get(usize::from(look.node)).filter(|_| !parts.is_empty())?;
        Some(format!("{}: {}.", node.name, parts.join(", ")))
    };
    diagram.looks.iter().filter_map(sentence).collect::<Vec<String>>().join(" ")
}

fn capital(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().map(|letter| letter.to_uppercase().to_string());
    first.unwrap_or_default() + letters.as_str()
}

/// "Leader, term 1: n3. Follower, term 1: n1, n2, n4 and n5."
fn who(run: &Run, stage: &StageView) -> String {
    let mut kinds: Vec<(String, Vec<&str>)> = Vec::new();
    // Who leads is told first.
    let (leads, others): (Vec<&NodeView>, Vec<&NodeView>) =
        stage.nodes.iter().partition(|node| node.family == Family::Leads);
    for node in leads.into_iter().chain(others) {
        let kind = doing(run, node);
        match kinds.iter_mut().find(|(known, _)| *known == kind) {
            Some((_, names)) => names.push(&node.name),
            None => kinds.push((kind, Vec::from([node.name.as_str()]))),
        }
    }
    let told = kinds.iter().map(|(kind, names)| {
        if names.len() > NAMED {
            return format!("{}: {} nodes.", capital(kind), names.len());
        }
        format!("{}: {}.", capital(kind), listed(names))
    });
    told.collect::<Vec<String>>().join(" ")
}

/// What a node does, in a few words.
fn doing(run: &Run, node: &NodeView) -> String {
    let is_loaded = run.world().members.meter().is_some();
    let mut words = match node.status {
        Status::Down => "down".to_string(),
        // Generated load is not in the history of operations.
        _ if node.family == Family::Client && node.state.is_empty() && is_loaded => "client".into(),
        _ if node.family == Family::Client => asked(node),
        _ if node.role.is_empty() => run.declaration().states[0].name.to_string(),
        _ => node.role.clone(),
    };
    if node.status != Status::Down && !node.epoch_label.is_empty() {
        words = format!("{words}, {}", node.epoch_label);
    }
    if node.status == Status::Paused {
        words += ", paused";
    }
    for ail in &node.ails {
        words = format!("{words}, {}", ail.words);
    }
    words
}

fn asked(node: &NodeView) -> String {
    match (node.state.as_str(), node.waiting_since_us) {
        ("", _) => "client that has sent no request yet".into(),
        (state, Some(_)) => format!("client waiting for a reply to {state}"),
        (state, None) if node.answer.is_empty() => format!("client that sent {state}"),
        (state, None) => format!("client that sent {state} and received {}", node.answer),
    }
}

/// What is cut.
fn network(stage: &StageView) -> String {
    let name = |&node: &u16| stage.nodes[usize::from(node)].name.as_str();
    let mut told = Vec::new();
    if stage.groups.len() > 1 {
        let groups = stage.groups.iter();
        let sides = groups.map(|group| listed(&group.iter().map(name).collect::<Vec<&str>>()));
        let sides = sides.collect::<Vec<String>>().join(" | ");
        told.push(format!("The network is partitioned: {sides}."));
    }
    for (links, how) in [(&stage.cuts, "cut"), (&stage.clogs, "clogged")] {
        let links: Vec<String> =
            links.iter().map(|(from, to)| format!("{} to {}", name(from), name(to))).collect();
        if !links.is_empty() {
            let links: Vec<&str> = links.iter().map(String::as_str).collect();
            told.push(format!("Links that are {how}: {}.", listed(&links)));
        }
    }
    told.join(" ")
}

/// What was said and done last.
fn lately(run: &Run) -> String {
    let mut told = Vec::new();
    if let Some(beat) = run.beats().0.pop() {
        told.push(format!("At {}: {}", seconds(beat.time), beat.text));
        told.push(beat.under);
    }
    let deeds = run.deeds();
    let done = deeds[deeds.len().saturating_sub(ACTIONS)..].iter().map(|deed| {
        let note = if deed.note.is_empty() { String::new() } else { format!(" ({})", deed.note) };
        format!("{}{note} at {}", deed.action, seconds(deed.time))
    });
    let done: Vec<String> = done.collect();
    if !done.is_empty() {
        told.push(format!("Latest actions: {}.", done.join(", ")));
    }
    told.retain(|sentence| !sentence.is_empty());
    told.join(" ")
}

/// What is violated, and how much holds.
fn verdicts(run: &Run) -> String {
    let verdicts = run.verdicts();
    let (expected, checks): (Vec<_>, Vec<_>) = verdicts.iter().partition(|it| it.formal.is_empty());
    let mut told = Vec::new();
    if let Some((violation, cause)) = run.violation() {
        let at = seconds(violation.time_us);
        told.push(format!("Violated at {at}: {} {}", violation.statement, cause.sentence));
    }
    let unmet = expected.iter().filter(|it| it.fails);
    told.extend(unmet.map(|it| format!("The line \"{}\" was {}.", it.plain, it.detail)));
    let holds = checks.iter().filter(|it| it.status() == VerdictStatus::Holds).count();
    let checks = if holds == 1 { "check holds" } else { "checks hold" };
    if holds > 0 {
        told.push(format!("{holds} {checks} so far."));
    }
    told.iter().map(|sentence| sentence.trim()).collect::<Vec<&str>>().join(" ")
}
