//! A request's spans as two waterfalls: what the collector shows, and what really happened.

use super::Backend;
use super::check::Recorded;
use super::declare::Invariant;
use super::picture::{View, collector, colour};
use super::plan::CHECKOUT;
use super::spans::{Span, arrange};
use crate::common::pictures::violations::is_violated;
use crate::common::traffic::picture::rounded;
use crate::common::traffic::service::Outcome;
use crate::kit::figure::Note;
use crate::kit::*;
use alloc::format;

/// The sampled requests that have ended, the newest first.
pub fn latest(view: &View) -> Vec<RequestTrace> {
    ended(view).map(|request| trace(view, request)).collect()
}

/// The newest request whose spans have had time to reach the collector, or else the oldest,
/// which may still be in progress.
pub fn shown(view: &View) -> (RequestTrace, Option<Note>) {
    let sent_by_us = view.now_us().saturating_sub(view.config().export_us * 5 / 4) as i64;
    let request = ended(view).find(|it| it.spans[0].end_us() <= sent_by_us);
    let Some(request) = request.or_else(|| view.checker().recorded.front()) else {
        let empty = |title| Waterfall::new(title, "no trace yet");
        return (RequestTrace::default().waterfalls(empty(COLLECTED), empty(ACTUAL)), None);
    };
    let mut trace = trace(view, request);
    let note = annotate(view, &mut trace);
    (trace, note)
}

/// Labels the span that is the point of a collected trace, and returns a note on it.
fn annotate(view: &View, trace: &mut RequestTrace) -> Option<Note> {
    let (spans, all) = (&mut trace.collected.spans, trace.actual.spans.len());
    if let Some(early) = spans.iter_mut().find(|span| span.chip.is_wrong) {
        early.chip.text = "too early".into();
        let note = Note::new("too early", "It starts before its parent", "");
        return Some(note.wrong_if(is_violated(view, Invariant::Nesting)));
    }
    if (1..all).contains(&spans.len()) && is_violated(view, Invariant::Sampling) {
        let title = format!("Only {} of {all} spans", spans.len());
        return Some(
            Note::new(Backend::Collector.node(view.kernel().servers), title, "").wrong_if(true),
        );
    }
    // Only a span without children has spent all of its time itself.
    let is_leaf =
        |place: &usize| spans.get(place + 1).is_none_or(|next| next.depth <= spans[*place].depth);
    let length_us = |place: usize| (spans[place].to_us - spans[place].from_us) as u64;
    let longest = (0..spans.len()).filter(is_leaf).max_by_key(|&place| length_us(place))?;
    let (own_us, total_us) = (length_us(longest), length_us(0));
    (spans.len() == all && 2 * own_us > total_us && spans[longest].chip.text.is_empty()).then(
        || {
            spans[longest].chip.text = "slowest".into();
            Note::new("slowest", format!("{} of the {}", rounded(own_us), rounded(total_us)), "")
        },
    )
}

const COLLECTED: &str = "What the collector shows";
const ACTUAL: &str = "What really happened";

fn ended<'a>(view: &View<'a>) -> impl Iterator<Item = &'a Recorded> + use<'a> {
    view.checker().recorded.iter().rev().filter(|request| request.has_ended())
}

fn trace(view: &View, request: &Recorded) -> RequestTrace {
    let (root, (client, number)) = (&request.spans[0], request.origin);
    let mut name = format!("{} {number}", operation(view, root));
    if view.clients().count() > 1 {
        name += &format!(" of {}", view.name(client));
    }
    let until_now = |span: &Span| match span.outcome {
        Some(_) => *span,
        None => Span { duration_us: view.now_us().saturating_sub(span.start_us as u64), ..*span },
    };
    let spans: Vec<Span> = request.spans.iter().map(until_now).collect();
    let actual = waterfall(view, Waterfall::new(ACTUAL, &name), &arrange(&spans, false));
    let rows = collector(view).map(|it| it.trace(root.trace_id)).unwrap_or_default();
    let subtitle = format!("{} of {} spans", rows.len(), spans.len());
    let collected = waterfall(view, Waterfall::new(COLLECTED, subtitle), &rows);
    let outcome = root.outcome.unwrap_or(Outcome::Ok);
    let fill = if outcome.is_success() { Fill::Outlined } else { Fill::Faulty };
    RequestTrace::new(name, Chip::new(fill, outcome.word()), root.start_us as u64, root.duration_us)
        .waterfalls(collected, actual)
}

fn operation(view: &View, span: &Span) -> &'static str {
    match Backend::at(span.node, view.kernel().servers) {
        Some(Backend::Database) => "query",
        Some(Backend::Payments) => "charge",
        Some(_) => "recommend",
        None if span.route == CHECKOUT => "checkout",
        None => "page",
    }
}

fn waterfall(view: &View, empty: Waterfall, rows: &[(u8, Span)]) -> Waterfall {
    let zero_us = rows.first().map_or_default(|(_, first)| first.start_us);
    rows.iter().fold(empty, |waterfall, (depth, span)| {
        let (what, fill) = match span.callee {
            Some(callee) => (format!("calls {}", view.name(callee)), Fill::Outlined),
            None => (operation(view, span).into(), Fill::Settled),
        };
        let chip = match span.outcome {
            None => Chip::pending("unfinished"),
            Some(Outcome::Ok) => Chip::new(fill, ""),
            Some(outcome) => Chip::new(fill, outcome.word()),
        };
        let is_parent = |it: &&(u8, Span)| Some(it.1.id) == span.parent && it.1.node != span.node;
        let is_early = rows.iter().find(is_parent).is_some_and(|it| span.start_us < it.1.start_us);
        let chip = chip.colour(colour(view, span.node)).wrong_if(is_early);
        let label = format!("{} {what}", view.name(span.node));
        waterfall.span(label, *depth, span.start_us - zero_us, span.end_us() - zero_us, chip)
    })
}
