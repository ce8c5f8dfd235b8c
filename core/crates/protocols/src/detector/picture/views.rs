//! The figure `views`: each member with its own list of the others, and the votes against them.

use super::super::{Member, Verdict};
use super::belief::{Belief, beliefs, is_wrong, worst};
use super::{LISTED_MAX, View};
use crate::kit::figure::{Direction, Figure, Note, Part};
use crate::kit::*;
use alloc::format;

/// One entry of a member's list. It is named like `n2-about-n1`.
fn entry(view: &View, id: NodeId, member: &Member, subject: NodeId) -> Part {
    let belief = Belief::of(member, subject);
    let detail = match (view.config().verdict, member.votes(subject.index())) {
        (Verdict::Refutable, _) => {
            format!("{} #{}", belief.word(), member.others[subject.index()].view.incarnation)
        }
        (Verdict::Majority, votes @ 1..) => {
            format!("{} {votes}/{}", belief.word(), view.kernel().servers)
        }
        _ => belief.word().to_string(),
    };
    let chip = belief.chip(view.name(subject)).wrong_if(is_wrong(view, id, subject, belief));
    let name = format!("{}-about-{}", view.name(id), view.name(subject));
    Part::cell(chip).named(name).subtitle(detail).as_wide_as("silent 2/5").small()
}

fn member(view: &View, id: NodeId) -> Part {
    let frame = Part::frame("Member").of(id).direction(Direction::Across);
    let Some(member) = view.process(id) else { return frame };
    let others = view.servers().filter(|&other| other != id);
    let frame = frame.with_all(others.map(|other| entry(view, id, member, other)));
    match member.outvoted {
        true => frame.title("Stepped down"),
        false if member.uses_incarnations() => frame.subtitle(format!("#{}", member.incarnation)),
        false => frame,
    }
}

/// Compares a count of votes with a majority: the one that violated a check, or else the highest.
fn count(view: &View) -> Option<Note> {
    let pairs = view.servers().flat_map(|id| view.servers().map(move |subject| (id, subject)));
    let votes = |(id, subject): (NodeId, NodeId)| {
        let member = view.process(id).filter(|_| id != subject)?;
        let is_wrong = is_wrong(view, id, subject, Belief::of(member, subject));
        Some((is_wrong, member.votes(subject.index()), id, subject))
    };
    let (is_wrong, votes, id, subject) = pairs.filter_map(votes).filter(|it| it.1 > 0).max()?;
    let (all, subject) = (view.kernel().servers, view.name(subject));
    let title = format!("{votes} of {all} find {subject} silent");
    let text = format!("It takes {}.", all / 2 + 1);
    Some(Note::new(format!("{}-about-{subject}", view.name(id)), title, text).wrong_if(is_wrong))
}

/// For a large group: the members that anyone doubts, and how many do.
fn tally(view: &View) -> Table {
    let row = |subject| {
        let mut counts = [0; 4];
        beliefs(view, subject).for_each(|(_, belief)| counts[belief as usize] += 1);
        let cell = |belief: Belief| match counts[belief as usize] {
            0 => Chip::plain(0),
            count => belief.chip(count),
        };
        let note = if view.is_running(subject) { "is running" } else { "is not running" };
        let row = || Row::new(view.name(subject)).cells(Belief::DOUBTS.map(cell)).note(note);
        counts[1..].iter().any(|&count| count > 0).then(row)
    };
    Table::new("Suspects", "how many members hold each belief")
        .columns(Belief::DOUBTS.map(Belief::word))
        .placeholder("No member suspects another.")
        .rows(view.servers().filter_map(row))
}

pub(super) fn figure(view: &View, violation: Option<Note>) -> Figure {
    if view.kernel().servers > LISTED_MAX {
        let node = |id| Part::node(id, worst(view, id).chip("")).small();
        let nodes = Part::row().with_all(view.servers().map(node));
        return Figure::new("views", Part::column().with(nodes).with(tally(view))).notes(violation);
    }
    let members = Part::flow().with_all(view.servers().map(|id| member(view, id)));
    let is_voting = view.config().verdict == Verdict::Majority;
    // There is room for one note, so the count explains a violation.
    let note = match (violation, count(view).filter(|_| is_voting)) {
        (Some(violation), Some(mut count)) if count.is_wrong => {
            count.text = format!("{}. {}", count.title, count.text);
            count.title = violation.title;
            Some(count)
        }
        (violation, count) => violation.or(count),
    };
    Figure::new("views", members).notes(note)
}
