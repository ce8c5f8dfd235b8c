//! The service and the relay, each with its lines of code and the line at which it is.

use super::super::Node;
use super::super::declare::{Config, Mode, Search};
use super::super::message::Step;
use super::super::service::Progress;
use super::View;
use crate::kit::figure::Part;
use crate::kit::*;
use alloc::format;

/// Where a node is in its code. The chip's colour is the line, and its text says what happens there.
const LINE: &str = "line";
/// The line at which a node last crashed.
const CRASH: &str = "crash";

fn progress<'a>(view: &'a View, id: NodeId) -> Option<&'a Progress> {
    match view.process(id)? {
        Node::Service(service) => service.in_progress().min_by_key(|it| it.change.number),
        Node::Relay(relay) => relay.progress.as_ref(),
        _ => None,
    }
}

/// A crash stays on show until the node starts on its next change.
pub(super) fn observe(view: &View, id: NodeId, history: &mut History) {
    let last = history.last_state(LINE, id).cloned();
    let now = match progress(view, id) {
        Some(progress) => {
            let text = if progress.is_in_gap { "up next" } else { "running" };
            Some(Chip::pending(text).colour(progress.line as u64))
        }
        None if view.process(id).is_some() => last.filter(|chip| chip.fill == Fill::Faulty),
        None => last.map(|chip| match &*chip.text {
            "up next" => Chip::faulty("never ran").colour(chip.colour),
            "running" => Chip::faulty("crashed here").colour(chip.colour),
            _ => chip,
        }),
    };
    if let Some(chip) = now.clone().filter(|it| it.fill == Fill::Faulty) {
        history.state(CRASH, id, Some(chip));
    }
    history.state(LINE, id, now);
}

fn line_text(config: &Config, step: Step) -> &'static str {
    match step {
        Step::Save => "save row",
        Step::Publish => "publish",
        Step::Insert if config.mode == Mode::EventStore => "append",
        Step::Insert => "row+event",
        Step::Commit => "commit",
        Step::Announce => "save event",
        Step::Load => "load",
        Step::Mark => match config.search() {
            Search::Unsent => "mark sent",
            Search::ByPosition => "checkpoint",
            Search::ById => "save ID",
        },
    }
}

/// Where a node last crashed, such as: before “mark sent”.
pub(super) fn last_crash(view: &View, past: &Past, id: NodeId, steps: &[Step]) -> Option<String> {
    let crash = past.state(CRASH, id)?;
    let line = line_text(view.config(), *steps.get(crash.colour as usize)?);
    Some(format!("{} “{line}”", if crash.text == "never ran" { "before" } else { "during" }))
}

/// A node with its program. Line 2 of n1 is named `n1-2`.
pub(super) fn program(view: &View, past: &Past, role: &str, id: NodeId, steps: &[Step]) -> Part {
    let state = past.state(LINE, id);
    let colour = progress(view, id).map_or_default(|it| it.change.number.into());
    let text = |line: u64, step: &Step| format!("{} {}", line + 1, line_text(view.config(), *step));
    let cell = |(line, step): (u64, &Step)| {
        let (fill, status) = match &state {
            Some(state) if state.colour == line => (state.fill, &*state.text),
            Some(state) if state.colour > line => (Fill::Settled, "done"),
            _ => (Fill::Outlined, ""),
        };
        let cell = Part::cell(Chip::new(fill, text(line, step)).colour(colour)).subtitle(status);
        cell.named(format!("{}-{}", view.name(id), line + 1))
    };
    let crash = last_crash(view, past, id, steps).map(|place| format!("crashed {place}"));
    let frame = Part::frame(role).of(id).subtitle(crash.unwrap_or_default());
    // Several services are side by side on a phone, so their lines stay in a column.
    let is_crowded = view.kernel().servers > 1 && id.0 < view.kernel().servers;
    let lines = if is_crowded { Part::column() } else { Part::across() };
    frame.with(lines.with_all((0..).zip(steps).map(cell)))
}

/// When a node was between two of its lines.
pub(super) fn gaps(past: &Past, id: NodeId) -> impl Iterator<Item = Span> {
    let gaps = past.spans(LINE, id).into_iter().filter(|it| it.chip.text == "up next");
    gaps.map(|it| Span::new(it.from_us, it.to_us, Chip::pending("delay")))
}
