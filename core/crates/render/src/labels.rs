//! The text beside a node: its role and votes, its name if that does not fit inside, or a client's
//! request. Labels are positioned relative to the nodes, so they rarely move between frames.

use super::layout::{Detail, Layout, Spot};
use super::log_table::short_state;
use super::pen::{Anchor, Pen};
use super::place::{self, Area, Placed};
use super::plane::Point;
use super::walls::Barrier;
use crate::declare::Family;
use crate::view::{NodeView, StageView, Status, Votes};
use alloc::string::String;
use alloc::vec::Vec;

/// The distance between the centres of two vote dots, in px.
const VOTE_PITCH: f64 = 7.6;

/// How much the two red rings of a violation add to a node's radius, or 0 if it has none.
pub(super) fn red_rings(view: &StageView, layout: &Layout, i: usize) -> f64 {
    let accused =
        view.accused.as_ref().is_some_and(|a| a.nodes.iter().any(|&n| usize::from(n) == i));
    match accused {
        false => 0.0,
        true if layout.spots[i].r < 30.0 => 7.0,
        true => 10.0,
    }
}

/// Whether the vote dots are drawn inside the node, under its term.
pub(super) fn votes_inside(layout: &Layout, node: &NodeView) -> bool {
    layout.spots.first().is_some_and(|s| s.r >= 34.0)
        && candidate_votes(node).is_some_and(|v| v.of <= 5)
}

/// The votes of a running candidate.
fn candidate_votes(node: &NodeView) -> Option<Votes> {
    node.votes.filter(|_| node.family == Family::Seeks && node.status != Status::Down)
}

/// The maximum number of lines that list a node's faults.
const FAULT_LINES_MAX: usize = 2;
/// The height of a line of a label, in px.
const LINE: f64 = 14.0;

/// A positioned label: the node's role and faults, line by line, with its votes underneath.
pub(super) struct Label {
    lines: Vec<String>,
    /// Whether the first line is the role.
    role: bool,
    votes: Option<Votes>,
    size: f64,
    placed: Placed,
}

/// The label of a server whose name is drawn inside it. It avoids the `taken` areas.
fn of_server(
    view: &StageView,
    layout: &Layout,
    barriers: &[Barrier],
    taken: &[Area],
    i: usize,
) -> Option<Label> {
    let (node, spot) = (&view.nodes[i], &layout.spots[i]);
    if !spot.server || layout.detail > Detail::Short {
        return None;
    }
    let role = !node.role.is_empty() && node.status != Status::Down;
    let mut lines = Vec::new();
    if role {
        // "leader, cannot commit" takes two lines.
        lines.extend(node.role.split(',').map(|line| line.trim_start_matches(' ').into()));
    }
    // Small nodes have no room for a list of faults, so they show only the badges.
    if spot.r >= 34.0 {
        push_faults(&mut lines, node);
    }
    let votes = candidate_votes(node).filter(|_| !votes_inside(layout, node));
    if lines.is_empty() && votes.is_none() {
        return None;
    }
    let outer = spot.outer() + red_rings(view, layout, i);
    if let Some(slot) = layout.regions.slot(i) {
        return in_slot(slot, spot.at, outer, lines, role, votes);
    }
    let size = if layout.detail == Detail::Full { 14.0 } else { 12.0 };
    // A role is written bolder than the rest.
    let widths = lines.iter().map(|words| place::width(words, size + 1.0));
    let width = widths.fold(votes.map_or_default(votes_width), f64::max);
    let height = LINE * (lines.len() + usize::from(votes.is_some())) as f64;
    let placed = place::beside(layout, barriers, taken, i, outer, (width, height));
    Some(Label { lines, role, votes, size, placed })
}

/// The label of a server in a region: as much of it as fits the node's slot, above or below it.
fn in_slot(
    [left, top, right, bottom]: Area,
    (x, y): Point,
    outer: f64,
    mut lines: Vec<String>,
    role: bool,
    votes: Option<Votes>,
) -> Option<Label> {
    let (above, below) = (y - outer - 2.0 - top, bottom - (y + outer + 2.0));
    let (room, rows) = (right - left - 2.0, (above.max(below) / LINE) as usize);
    let votes = votes.filter(|&votes| rows > usize::from(role) && votes_width(votes) <= room);
    lines.truncate(rows - usize::from(votes.is_some()));
    if lines.is_empty() && votes.is_none() {
        return None;
    }
    // A role is written bolder than the rest, so widths are estimated at one size more.
    let lines: Vec<String> = lines.iter().map(|line| place::elided(line, 13.0, room)).collect();
    let widths = lines.iter().map(|line| place::width(line, 13.0));
    let half = widths.fold(votes.map_or_default(votes_width), f64::max) / 2.0;
    let height = LINE * (lines.len() + usize::from(votes.is_some())) as f64;
    let start = if above > below { top + above - height } else { bottom - below };
    let area = [x - half, start, x + half, start + height];
    let placed = Placed { at: (x, start + 11.0), anchor: Anchor::Middle, area };
    Some(Label { lines, role, votes, size: 12.0, placed })
}

/// Appends a line for each of the node's faults, or "and 2 more" if there are too many.
fn push_faults(lines: &mut Vec<String>, node: &NodeView) {
    let more = node.ails.len();
    let shown = if more > FAULT_LINES_MAX { FAULT_LINES_MAX - 1 } else { more };
    lines.extend(node.ails[..shown].iter().map(|ail| ail.words.clone()));
    if more > shown {
        let mut rest = Pen::default();
        rest.raw("and ").int((more - shown) as u64).raw(" more");
        lines.push(rest.take());
    }
}

/// The labels of all nodes, and the areas that they cover. Each avoids the earlier ones.
pub(super) fn all(
    view: &StageView,
    layout: &Layout,
    barriers: &[Barrier],
) -> (Vec<Option<Label>>, Vec<Area>) {
    let mut taken = Vec::new();
    let mut label = |i| {
        let label = of_server(view, layout, barriers, &taken, i);
        taken.extend(label.as_ref().map(|label| label.placed.area));
        label
    };
    let labels = (0..view.nodes.len()).map(&mut label).collect();
    (labels, taken)
}

/// Draws the text beside node `i`.
pub(super) fn write(
    pen: &mut Pen,
    view: &StageView,
    layout: &Layout,
    label: Option<&Label>,
    taken: &[Area],
    i: usize,
) {
    let (node, spot) = (&view.nodes[i], &layout.spots[i]);
    if !spot.server {
        return client(pen, view, layout, taken, i);
    }
    if layout.detail == Detail::Beside {
        let outer = spot.outer() + red_rings(view, layout, i);
        let (at, anchor) = place::radial(layout, i, outer, true);
        pen.label("hb-role hb-halo hb-f2", at, 12.0, anchor, &node.name);
        if !node.role.is_empty() && node.status != Status::Down {
            let (at, anchor) = place::radial(layout, i, outer, false);
            pen.label("hb-role hb-halo hb-fi", at, 12.0, anchor, &node.role);
        }
    }
    let Some(label) = label else { return };
    let Placed { at, anchor, area } = label.placed;
    for (k, words) in label.lines.iter().enumerate() {
        let (class, size) = match k {
            0 if label.role => ("hb-role hb-halo hb-fi", label.size),
            _ => ("hb-note hb-halo hb-f2", 12.0),
        };
        pen.label(class, (at.0, at.1 + k as f64 * LINE), size, anchor, words);
    }
    if let Some(v) = label.votes {
        let half = votes_width(v) / 2.0;
        let x = match anchor {
            Anchor::Start => area[0] + half,
            Anchor::Middle => (area[0] + area[2]) / 2.0,
            Anchor::End => area[2] - half,
        };
        votes(pen, v, (x, area[3] - 6.0));
    }
}

/// Width of the row of votes.
pub(super) fn votes_width(votes: Votes) -> f64 {
    f64::from(votes.of.min(15)) * VOTE_PITCH + if votes.need < votes.of { 5.0 } else { 0.0 }
}

/// Draws a dot for each voter, filled for each vote received, and a bar that marks the quorum.
pub(super) fn votes(pen: &mut Pen, votes: Votes, (x, y): Point) {
    let left = x - votes_width(votes) / 2.0 + VOTE_PITCH / 2.0;
    for k in 0..votes.of.min(15) {
        let class = if k < votes.have { "hb-vote hb-fl" } else { "hb-vote hb-fs" };
        let after_bar = if k >= votes.need { 5.0 } else { 0.0 };
        pen.circle(class, (left + f64::from(k) * VOTE_PITCH + after_bar, y), 2.5);
    }
    if votes.need < votes.of.min(15) {
        let bar = left + (f64::from(votes.need) - 0.5) * VOTE_PITCH + 2.5;
        let mut line = Pen::default();
        line.stroke((bar, y - 4.5), (bar, y + 4.5));
        pen.path("hb-need", &line.out);
    }
}

/// Draws a client's last request, followed by its waiting time or the response.
fn client(pen: &mut Pen, view: &StageView, layout: &Layout, taken: &[Area], i: usize) {
    let (node, spot) = (&view.nodes[i], &layout.spots[i]);
    if spot.r < 18.0 || node.state.is_empty() || node.status == Status::Down {
        return;
    }
    let slot = layout.regions.slot(i);
    let above = slot.is_none() && place::has_text_above(layout, i);
    let y = spot.at.1 + if above { -62.0 } else { spot.r };
    let wide = spot.r >= 20.0;
    let base = if wide { y + 17.0 } else { y + 14.0 };
    let (x, anchor, room) = if let Some([left, _, right, _]) = slot {
        (spot.at.0, Anchor::Middle, right - left - 2.0)
    } else {
        // The text may extend to the next server or label on its right.
        let beside = |other: &&Spot| other.server && (other.at.1 - base).abs() < other.r;
        let right = layout.spots.iter().filter(beside).map(|other| other.at.0 - other.r);
        let x = spot.at.0 - spot.r;
        let is_in_line =
            |area: &&Area| area[1] < base + 3.0 && area[3] > base - 10.0 && area[0] > x;
        let right = right.chain(taken.iter().filter(is_in_line).map(|area| area[0]));
        (x, Anchor::Start, right.fold(layout.area[2], f64::min) - x)
    };
    let state = short_state(&node.state, (room / 7.3).max(1.0) as usize);
    pen.label("hb-no hb-halo hb-fi", (x, base), 12.0, anchor, &state);
    if !wide {
        return;
    }
    if let Some(since) = node.waiting_since_us {
        let ms = view.time_us.saturating_sub(since) / 1000;
        pen.open_label("hb-note hb-halo hb-f3", (x, y + 34.0), 13.0, anchor).raw("waiting ");
        if ms < 1000 {
            pen.int(ms).raw(" ms</text>");
        } else {
            pen.int(ms / 1000).raw(".").int(ms / 100 % 10).raw(" s</text>");
        }
    } else {
        let answer = place::elided(&node.answer, 13.0, slot.map_or(f64::MAX, |_| room));
        pen.label("hb-note hb-halo hb-f3", (x, y + 34.0), 13.0, anchor, &answer);
    }
}
