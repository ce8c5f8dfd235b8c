//! Divides the stage for the arrangements `Columns` and `KeyRing`.

use super::columns::{self, COLUMN_MAX, PITCH};
use super::plan::{
    Form, GAP, LEGEND, PHONE_MARGIN, Panels, Plan, WIDE_MARGIN, adapted, stack, stack_height,
};
use crate::layout::Size;
use crate::place::Area;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;
use happens_before_sim::diagram::Panel;

/// A crowded wide stage grows to this height, at which the page can still show all of it.
const HEIGHT_MAX: f64 = 484.0;
const LEFT: f64 = WIDE_MARGIN;
const SIDE_WIDTH: f64 = 336.0;
const GUTTER: f64 = 22.0;
/// With more columns than this, the nodes need the whole width.
const NARROW_COLUMNS_MAX: usize = 3;
/// Where the key ring ends on a wide stage.
const RING_RIGHT: f64 = 468.0;
const PHONE_RING_HEIGHT: f64 = 320.0;
/// The height of clients above servers, with flows between them.
const TWO_ROWS_HEIGHT: f64 = 150.0;

/// The y at which the panels end, given the height that they need.
fn floor(size: Size, needed: f64) -> f64 {
    (needed + LEGEND + 4.0).min(HEIGHT_MAX).max(size.height) - LEGEND - 4.0
}

/// The height to give to panels: their minimum, plus a third of the way to their preferred height.
fn fair_height(panels: &[(usize, &Panel)], width: f64) -> f64 {
    let (least, wanted) = stack_height(panels, width);
    least + (wanted - least) / 3.0
}

/// Rounds up, so that a panel that gains a row rarely moves everything else.
fn stepped(height: f64) -> f64 {
    libm::ceil(height / 8.0) * 8.0
}

/// Panels below the nodes, in a left and a right stack.
struct Below<'a> {
    left: Panels<'a>,
    right: Panels<'a>,
    /// Where the left stack ends.
    split: f64,
    /// Where the right stack ends.
    end: f64,
}

impl<'a> Below<'a> {
    fn new(size: Size, mut panels: Panels<'a>) -> Below<'a> {
        let end = size.width - WIDE_MARGIN;
        let is_plot = |(_, panel): &(usize, &Panel)| matches!(panel, Panel::Plot(_));
        panels.order_by_key(is_plot);
        let others = panels.partition_point(|panel| !is_plot(panel));
        let (count, split) = match panels.len() {
            ..=1 => (1, end),
            all if (1..all).contains(&others) => (others, LEFT + adapted(SIDE_WIDTH, size)),
            all => (all / 2, (LEFT + end - GUTTER) / 2.0),
        };
        let right = panels.split_off(count.min(panels.len()));
        Below { left: panels, right, split, end }
    }

    fn height(&self) -> f64 {
        fair_height(&self.left, self.split - LEFT)
            .max(fair_height(&self.right, self.end - self.split))
    }

    fn place(&self, top: f64, bottom: f64) -> Vec<(usize, Area)> {
        let mut placed = stack(&self.left, [LEFT, top, self.split, bottom]);
        placed.extend(stack(&self.right, [self.split + GUTTER, top, self.end, bottom]));
        placed
    }
}

fn wide(size: Size, nodes: Area, floor: f64, placed: Vec<(usize, Area)>) -> Plan {
    let height = floor + 4.0 + LEGEND;
    Plan {
        ring: Size { width: size.width, height },
        rack: Size { width: 0.0, height: 0.0 },
        nodes,
        main: None,
        panels: placed.into_iter().map(|(position, area)| (position, "ring", area)).collect(),
        legend: Some([LEFT, height - LEGEND, size.width - WIDE_MARGIN, height]),
        nodes_form: Form::Usual,
    }
}

/// Puts the nodes at the top, with up to two narrow panels beside them if there is room.
pub(super) fn wide_columns(size: Size, columns: &[Vec<usize>], mut panels: Panels) -> Plan {
    let (end, side_width) = (size.width - WIDE_MARGIN, adapted(SIDE_WIDTH, size));
    let rows = columns.iter().map(Vec::len).max().unwrap_or(0).min(COLUMN_MAX) as f64;
    let of_nodes = (rows * PITCH).min(184.0).max(rows * 24.0).max(112.0) + 36.0;
    let mut side: Panels = Vec::new();
    panels.retain(|&entry| {
        let is_wide = matches!(entry.1, Panel::Plot(_) | Panel::Lanes(_) | Panel::Waterfall(_));
        let fits = columns.len() <= NARROW_COLUMNS_MAX && !is_wide && side.len() < 2;
        side.extend(fits.then_some(entry));
        !fits
    });
    let below = Below::new(size, panels);
    let of_top = stepped(of_nodes.max(fair_height(&side, side_width)));
    let of_bottom = stepped(below.height());
    let floor = floor(size, of_top + of_bottom);
    let split = match floor - of_top - of_bottom {
        _ if of_bottom == 0.0 => floor,
        spare @ 0.0.. => of_top + (spare / 3.0).min(24.0).max(spare / 2.0 - 40.0),
        _ => floor * of_top / (of_top + of_bottom),
    };
    let mut placed = stack(&side, [end - side_width, 0.0, end, split]);
    if let [(_, area)] = &mut placed[..] {
        area[3] = split;
    }
    placed.extend(below.place(split + GAP, floor));
    let right = if side.is_empty() { end } else { end - side_width - 12.0 };
    wide(size, [LEFT - 8.0, 0.0, right, split], floor, placed)
}

fn height_beside_ring(has_rows: bool, nodes: usize, width: f64) -> f64 {
    if has_rows { TWO_ROWS_HEIGHT } else { columns::small_height(nodes, width) }
}

/// The ring is at the left. The nodes are at the upper right, above the other panels.
pub(super) fn wide_key_ring(
    size: Size,
    ring: usize,
    panels: Panels,
    nodes: usize,
    has_rows: bool,
) -> Plan {
    let (end, ring_right) =
        (size.width - WIDE_MARGIN, adapted(RING_RIGHT, size).min(size.width * 0.53));
    let left = ring_right + GUTTER;
    let split = height_beside_ring(has_rows, nodes, end - left);
    let floor = floor(size, stepped(split + fair_height(&panels, end - left)));
    let mut placed = alloc::vec![(ring, [LEFT, 0.0, ring_right, floor])];
    placed.extend(stack(&panels, [left, split + GAP, end, floor]));
    wide(size, [left, 0.0, end, split], floor, placed)
}

pub(super) fn phone_columns(size: Size, columns: &[Vec<usize>], panels: Panels) -> Plan {
    Plan::phone_with(size, (columns.len() as f64 * 104.0 - 24.0).clamp(176.0, 440.0), &panels)
}

/// The nodes are below the ring.
pub(super) fn phone_key_ring(
    size: Size,
    ring: usize,
    panels: Panels,
    nodes: usize,
    has_rows: bool,
) -> Plan {
    let right = size.width - PHONE_MARGIN;
    let height = PHONE_RING_HEIGHT + height_beside_ring(has_rows, nodes, right - PHONE_MARGIN);
    let mut plan = Plan::phone_with(size, height, &panels);
    plan.nodes = [PHONE_MARGIN, PHONE_RING_HEIGHT, right, height];
    plan.panels.insert(0, (ring, "ring", [PHONE_MARGIN, 0.0, right, PHONE_RING_HEIGHT]));
    plan
}
