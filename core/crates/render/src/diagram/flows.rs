//! Draws heavy traffic as arrows whose width shows the rate. All links between two columns share
//! their labels, which give the totals.

use super::ink::{Ink, around, centre, chip_width};
use super::text::{Style, count};
use crate::epoch_class;
use crate::layout::Layout;
use crate::pen::{Anchor, Pen};
use crate::place::{Area, meet};
use crate::plane::{Point, direction, distance, middle, moved, right_of};
use crate::route::{self, Curve};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;
use happens_before_sim::diagram::{Chip, Diagram, Fill, Flow};

/// More links than this are not drawn.
const LINKS_MAX: usize = 160;
/// More flows on one link, or labels between two columns, are not drawn.
const KINDS_MAX: usize = 6;
/// The height of a label, and the distance between arrows that carry their own labels.
const LABEL: f64 = 18.0;
const LANE: f64 = 22.0;
/// An arrow reaches its full width at this rate, or at the highest rate if that is higher.
const FULL_RATE: u64 = 500;

/// The flows between two nodes, the first of which is in the earlier column.
struct Link<'a> {
    ends: (usize, usize),
    way: Curve,
    flows: Vec<&'a Flow>,
}

/// The links between two columns.
pub(super) struct Bundle<'a>(Vec<Link<'a>>);

/// The total of one kind of flow in a bundle.
struct Total<'a> {
    chip: &'a Chip,
    is_back: bool,
    per_second: u64,
}

pub(super) fn text(per_second: u64, chip: &Chip) -> String {
    let space = if chip.text.is_empty() { "" } else { " " };
    format!("{}{space}{}/s", count(per_second), chip.text)
}

impl Link<'_> {
    fn is_back(&self, flow: &Flow) -> bool {
        usize::from(flow.from) != self.ends.0
    }
}

impl Total<'_> {
    fn label(&self) -> Chip {
        let fill = if self.chip.fill == Fill::Plain { Fill::Outlined } else { self.chip.fill };
        let mut label = self.chip.clone();
        (label.text, label.fill) = (text(self.per_second, self.chip), fill);
        label
    }
}

/// Groups the flows on the `links` that are drawn.
pub(super) fn bundles<'a>(
    diagram: &'a Diagram,
    layout: &Layout,
    columns: &[Vec<usize>],
    links: &[(usize, usize)],
) -> Vec<Bundle<'a>> {
    let column = |node: usize| columns.iter().position(|column| column.contains(&node));
    let mut bundles: BTreeMap<_, Vec<Link>> = BTreeMap::new();
    for &(a, b) in links.iter().take(LINKS_MAX) {
        let ends = if column(a) <= column(b) { (a, b) } else { (b, a) };
        let is_here = |flow: &&Flow| {
            let (from, to) = (usize::from(flow.from), usize::from(flow.to));
            flow.per_second > 0 && (from.min(to), from.max(to)) == (a, b)
        };
        let mut flows: Vec<_> = diagram.flows.iter().filter(is_here).take(KINDS_MAX).collect();
        flows.order_by_key(|flow| usize::from(flow.from) != ends.0);
        if !flows.is_empty() {
            let key = column(ends.0).zip(column(ends.1)).unwrap_or(ends);
            let way = route::link(layout, ends.0, ends.1);
            bundles.entry(key).or_default().push(Link { ends, way, flows });
        }
    }
    bundles.into_values().map(Bundle).collect()
}

impl<'a> Bundle<'a> {
    fn totals(&self) -> Vec<Total<'a>> {
        let mut totals: Vec<Total> = Vec::new();
        for link in &self.0 {
            for flow in &link.flows {
                let (chip, is_back, per_second) = (&flow.chip, link.is_back(flow), flow.per_second);
                match totals.iter_mut().find(|it| (it.chip, it.is_back) == (chip, is_back)) {
                    Some(total) => total.per_second = total.per_second.saturating_add(per_second),
                    None => totals.push(Total { chip, is_back, per_second }),
                }
            }
        }
        totals.order_by_key(|total| total.is_back);
        totals.truncate(KINDS_MAX);
        totals
    }

    /// Whether it is a single horizontal link, long enough for each arrow to carry its label.
    fn has_lanes(&self) -> bool {
        let [link] = &self.0[..] else { return false };
        let [from, control, to] = link.way;
        let widest = self.totals().iter().map(|it| chip_width(&it.label())).fold(0.0, f64::max);
        let is_level = (from.1 - to.1).abs() < 1.0 && (from.1 - control.1).abs() < 1.0;
        is_level && link.flows.len() <= 4 && widest + 22.0 <= distance(from, to)
    }
}

/// A lane's offset from the centre line of its link, which has `lanes` parallel lanes.
fn lane(index: usize, lanes: usize) -> f64 {
    (index as f64 - (lanes - 1) as f64 / 2.0) * LANE
}

pub(super) fn arrows(pen: &mut Pen, bundles: &[Bundle], layout: &Layout) {
    let all = bundles.iter().flat_map(|bundle| &bundle.0).flat_map(|link| &link.flows);
    let full_rate = all.map(|flow| flow.per_second).fold(FULL_RATE, u64::max) as f64;
    let width = |flow: &&Flow| 0.8 + 7.0 * libm::sqrt(flow.per_second as f64 / full_rate);
    for bundle in bundles {
        let has_lanes = bundle.has_lanes();
        let gap = if bundle.0.len() == 1 { 5.0 } else { 2.5 };
        for link in &bundle.0 {
            let whole: f64 = link.flows.iter().map(|flow| width(flow) + gap).sum();
            let room = 1.5 * layout.spots[link.ends.0].r.min(layout.spots[link.ends.1].r);
            let scale = if has_lanes { 1.0 } else { (room / whole).min(1.0) };
            let mut edge = -whole * scale / 2.0;
            for (index, flow) in link.flows.iter().enumerate() {
                let share = (width(flow) + gap) * scale;
                let offset =
                    if has_lanes { lane(index, link.flows.len()) } else { edge + share / 2.0 };
                edge += share;
                let side = right_of(direction(link.way[0], link.way[2]));
                let side = if side.0 + side.1 < 0.0 { (-side.0, -side.1) } else { side };
                let mut way = link.way.map(|point| moved(point, side, offset));
                if link.is_back(flow) {
                    way.reverse();
                }
                // In a bundle of several links the replies are paler, so that the requests stand
                // out.
                let is_pale = link.is_back(flow) && bundle.0.len() > 1;
                arrow(pen, way, (width(flow) * scale).max(0.6), &flow.chip, is_pale);
            }
        }
    }
}

fn arrow(pen: &mut Pen, [from, control, tip]: Curve, width: f64, chip: &Chip, is_pale: bool) {
    let along = direction(control, tip);
    let neck = moved(tip, along, -(5.0 + width * 0.7));
    let (stroke, fill) = if chip.is_wrong { ("hb-sb", "hb-fb") } else { ("hb-sf", "hb-ff") };
    pen.open("g", epoch_class(chip.colour)).raw(if is_pale { " opacity=\"0.45\">" } else { ">" });
    let dashes = if chip.fill == Fill::Pending { " hb-dashed" } else { "" };
    pen.open("path", &["hb-flow hb-fn ", stroke, dashes].concat()).attribute("stroke-width", width);
    pen.raw(" d=\"M").point(from).raw("Q").point(control).raw(" ").point(neck).raw("\"/>");
    let wing = |side: f64| moved(neck, right_of(along), side * (width / 2.0 + 2.4));
    pen.open("path", fill).raw(" d=\"").stroke(wing(1.0), tip).raw("L").point(wing(-1.0));
    pen.raw("Z\"/></g>");
}

/// Labels the arrows that carry their own labels, before other text takes the space.
pub(super) fn lane_labels(ink: &mut Ink, bundles: &[Bundle]) {
    for bundle in bundles.iter().filter(|bundle| bundle.has_lanes()) {
        let (x, y) = route::point_at(&bundle.0[0].way, 0.5);
        for (index, flow) in bundle.0[0].flows.iter().enumerate() {
            let label =
                Total { chip: &flow.chip, is_back: false, per_second: flow.per_second }.label();
            let at = (x, y + lane(index, bundle.0[0].flows.len()));
            if let Some(area) = ink.claim(&[at], chip_width(&label), LABEL) {
                ink.chip(&label, area);
            }
        }
    }
}

/// Labels the other bundles, with forward flows on one side and backward flows on the other.
pub(super) fn labels(ink: &mut Ink, bundles: &[Bundle]) {
    let on_way = |link: &Link| {
        let way = link.way;
        (0..=10).map(move |step| around(route::point_at(&way, f64::from(step) / 10.0), 16.0, 16.0))
    };
    let lines: Vec<Area> = bundles.iter().flat_map(|it| &it.0).flat_map(on_way).collect();
    for bundle in bundles.iter().filter(|bundle| !bundle.has_lanes()) {
        let mean = |end: usize| {
            let share = 1.0 / bundle.0.len() as f64;
            bundle.0.iter().fold((0.0, 0.0), |sum, link| moved(sum, link.way[end], share))
        };
        let (start, end) = (mean(0), mean(2));
        let along = direction(start, end);
        let is_level = along.0.abs() > along.1.abs();
        let along = if is_level { (along.0.signum(), 0.0) } else { (0.0, along.1.signum()) };
        for total in bundle.totals() {
            let (label, sign) = (total.label(), if total.is_back { 1.0 } else { -1.0 });
            let width = chip_width(&label) + 12.0;
            let base = middle(middle(start, end), mean(1));
            let mut centres = places(base, along, sign, distance(start, end));
            let is_clear = |at: &Point| {
                let area = around(*at, width, LABEL + 2.0);
                ink.is_free(area) && !lines.iter().any(|line| meet(line, &area))
            };
            if let Some(at) = centres.iter().copied().find(is_clear) {
                centres = alloc::vec![at];
            }
            let Some(area) = ink.claim(&centres, width, LABEL + 2.0) else { continue };
            // A small arrowhead beside the label says which way its messages go.
            let (heading, (x, y)) = ((-sign * along.0, -sign * along.1), centre(area));
            let side = if heading.0 < 0.0 { -1.0 } else { 1.0 };
            ink.chip(&label, around((x - side * 6.0, y), width - 12.0, LABEL));
            let tip = moved((x + side * (width / 2.0 - 5.0), y), heading, 4.0);
            ink.arrow_head(&["hb-ff ", epoch_class(label.colour)].concat(), tip, heading);
        }
    }
    bundles.iter().for_each(|bundle| shares(ink, bundle));
}

/// Candidate positions for a label on one side of a bundle, the nearest to its middle first.
fn places(base: Point, along: Point, sign: f64, length: f64) -> Vec<Point> {
    let (side, step) = if along.1 == 0.0 { ((0.0, sign), 5.0) } else { ((sign, 0.0), 9.0) };
    let unit = if along.1 == 0.0 { length * 0.1 } else { 10.5 };
    let mut places: Vec<(f64, Point)> = Vec::new();
    for away in (2..22).map(|number| f64::from(number) * step) {
        for shift in (-3..=3).map(|number| f64::from(number) * unit) {
            places.push((away + shift.abs() * 0.6, moved(moved(base, side, away), along, shift)));
        }
    }
    places.order_by(|a, b| a.0.total_cmp(&b.0));
    places.into_iter().map(|(_, at)| at).collect()
}

/// Where one node sends to a few others, writes each link's share of the requests on it.
fn shares(ink: &mut Ink, Bundle(links): &Bundle) {
    if !(2..=6).contains(&links.len()) || links.iter().any(|link| link.ends.0 != links[0].ends.0) {
        return;
    }
    for link in links.iter().filter(|link| link.flows.iter().any(|flow| !link.is_back(flow))) {
        let forward = link.flows.iter().filter(|flow| !link.is_back(flow));
        let rate = count(forward.fold(0, |sum: u64, flow| sum.saturating_add(flow.per_second)));
        let centres = [0.72, 0.6].map(|share| route::point_at(&link.way, share));
        if let Some(area) = ink.claim(&centres, Style::MONO.width(&rate) + 6.0, 15.0) {
            ink.pen.rect("hb-fs", centre(area), (area[2] - area[0], 15.0), 5.0);
            ink.write(Style::MONO, centre(area), Anchor::Middle, &rate);
        }
    }
}
