//! Explains why a stopped member is not suspected yet, by comparing its silence with the timeout.
//! With majority verdicts, also explains why there are too few votes to declare it dead.

use super::message::Standing;
use super::{Detector, Kind, Member, Timer};
use crate::kit::*;
use alloc::format;

/// The maximum number of members to explain.
const QUESTIONS_MAX: usize = 5;

/// One question for each stopped member that others still believe to be alive.
pub(super) fn waits(view: &WorldView<Detector>) -> Vec<WhyNot> {
    let of = |down: NodeId| {
        let trusts = |id: NodeId| {
            let member: &Member = view.process(id).filter(|_| view.is_running(id))?;
            let belief = member.others.get(down.index())?.view;
            (belief.standing == Standing::Alive).then_some((id, member, belief.silent))
        };
        let trust: Vec<(NodeId, &Member, bool)> = view.servers().filter_map(trusts).collect();
        let those = |find_silent: bool| trust.iter().filter(move |one| one.2 == find_silent);
        match (those(false).next(), those(true).next()) {
            (Some(&(id, member, _)), _) => {
                let who: Vec<NodeId> = those(false).map(|(id, ..)| *id).collect();
                Some(unnoticed(view, down, &who, (id, member)))
            }
            (None, Some(&(id, member, _))) => Some(outvoted(view, down, (id, member))),
            (None, None) => None,
        }
    };
    view.servers().filter(|&id| !view.is_running(id)).filter_map(of).take(QUESTIONS_MAX).collect()
}

/// Explains that the members in `who` have not timed out yet.
fn unnoticed(
    view: &WorldView<Detector>,
    down: NodeId,
    who: &[NodeId],
    (first, member): (NodeId, &Member),
) -> WhyNot {
    let (name, watcher) = (view.name(down), view.name(first));
    let verb = if who.len() == 1 { "does" } else { "do" };
    let who = view.list(who.iter().copied());
    let now_us = view.clocks_us(first).0;
    let silence_ms = member.silence_us(down, now_us).unwrap_or(0) / 1_000;
    let timeout_ms = member.config().timeout_us / 1_000;
    let sentence = match (member.config().kind, member.awaits_us(down, now_us)) {
        (Kind::Phi, _) => format!(
            "{watcher} has not heard from {name} for {silence_ms} ms, which is not yet unusual \
             compared with earlier heartbeat intervals."
        ),
        (Kind::Heartbeat, _) => format!(
            "{watcher} has not heard from {name} for {silence_ms} ms, and its timeout is \
             {timeout_ms} ms."
        ),
        (Kind::Ping, Some(waited_us)) => format!(
            "{watcher} has been waiting for {name}'s ack for {} ms, and its timeout is \
             {timeout_ms} ms.",
            waited_us / 1_000
        ),
        (Kind::Ping, None) => {
            let due = view.due_in(first, Timer::Period);
            format!("{name} replied to {watcher}'s last ping, and the next ping is due {due}.")
        }
    };
    let question = format!("Why {verb} {who} not suspect {name} yet?");
    WhyNot { question, because: alloc::vec![Reason::new(sentence, "")] }
}

/// Explains that the running members all find it silent, but are too few for a majority.
fn outvoted(
    view: &WorldView<Detector>,
    down: NodeId,
    (first, member): (NodeId, &Member),
) -> WhyNot {
    let (name, watcher) = (view.name(down), view.name(first));
    let (votes, all) = (member.votes(down.index()), member.others.len());
    let sentence = format!(
        "As far as {watcher} knows, only {votes} of {all} members have found {name} silent. A verdict \
         needs more than half."
    );
    let source = "Designing Data-Intensive Applications, chapter 8";
    let question = format!("Why has {name} not been declared dead?");
    WhyNot { question, because: alloc::vec![Reason::new(sentence, source)] }
}
