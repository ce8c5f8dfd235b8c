//! What the picture points out: a lie, a message that is forged or late, and a wrong decision.

use super::super::COMMANDER;
use super::super::general::General;
use super::super::hearsay::Heard;
use super::{
    Report, View, at, is_accused, is_recursive, is_traitor, loyal_lieutenants, path_from, report,
    sources, told,
};
use crate::kit::figure::Note;
use crate::kit::*;
use alloc::format;

pub fn violation(view: &View) -> Option<Note> {
    let general = loyal_lieutenants(view).find(|it| is_accused(view, it.me))?;
    let (name, order) = (view.name(general.me), general.decision?);
    let commanded = view.config_of(COMMANDER).order;
    let text = match loyal_lieutenants(view).find(|it| it.decision == Some(order.opposite())) {
        Some(other) => format!("{} {}s.", view.name(other.me), order.opposite().row()),
        None if commanded != order => format!("The loyal order was “{}”.", commanded.row()),
        None => String::new(),
    };
    let title = format!("{name} {}s", order.row());
    Some(Note::new(at(view, "decision", general.me), title, text).wrong_if(true))
}

/// What is remarkable about one report that a loyal lieutenant has.
fn remark(view: &View, from: NodeId, to: &General) -> Option<Note> {
    let (place, name) = (told(view, from, to.me), view.name(from));
    let order_of = |from, to| match report(view, from, to) {
        Report::Coming(order) => order,
        Report::Heard(heard) => heard.order(),
        Report::Awaited => None,
    };
    let (title, text) = match report(view, from, to.me) {
        Report::Heard(Heard::Forged(_)) => ("Forged".into(), "n1 did not sign this.".into()),
        Report::Heard(Heard::Missing) if to.config.is_signed => return None,
        Report::Heard(Heard::Missing) => ("Not in time".into(), "It counts as “retreat”.".into()),
        _ if !is_traitor(view, from) => return None,
        _ => {
            let said = order_of(from, to.me)?;
            let mut others = loyal_lieutenants(view).filter_map(|it| order_of(from, it.me));
            if others.any(|it| it != said) {
                let verdict = to.hearsay.majority(&path_from(from), &to.config);
                let verdict = verdict.filter(|_| is_recursive(to) && from != COMMANDER);
                let text = verdict.map(|it| format!("Round 3 settles on “{}”.", it.row()));
                // The cells then show the verdict, and only the arrows still show both stories.
                let place = if verdict.is_some() { at(view, "relay", from) } else { place };
                let title = format!("{name} tells two stories");
                return Some(Note::new(place, title, text.unwrap_or_default()));
            } else {
                let heard = order_of(COMMANDER, from).filter(|&heard| heard != said)?;
                (format!("{name} lies"), format!("It was told “{}”.", heard.row()))
            }
        }
    };
    Some(Note::new(place, title, text))
}

/// The most telling remark: one on a loyal general's message, or else on the latest round.
pub fn most_telling(view: &View) -> Option<Note> {
    let mut senders: Vec<NodeId> = view.servers().collect();
    senders.reverse();
    let (traitors, loyal): (Vec<_>, Vec<_>) = senders.iter().partition(|&&it| is_traitor(view, it));
    loyal.into_iter().chain(traitors).find_map(|from: NodeId| {
        let is_shown =
            |to: &&General| from == COMMANDER || sources(view, to.me).any(|it| it == from);
        loyal_lieutenants(view).filter(is_shown).find_map(|to| remark(view, from, to))
    })
}
