//! Divides the available room between the main figure (the lead) and the "How it happened" panel.

use super::CausePanel;
use crate::diagram::figure::{Scene, Setting};
use crate::diagram::{MapScene, plan};
use crate::layout::Size;
use crate::view::{MovedNode, StageView};
use alloc::vec::Vec;
use happens_before_sim::diagram::Diagram;

/// The panel's width when it is to the right of the lead.
const SIDE_WIDTH: f64 = 470.0;
/// The minimum size of the lead.
const LEAD_MIN: Size = Size { width: 480.0, height: 200.0 };
/// If the reader has to scroll, this much of the panel is in view if possible.
const GLIMPSE: f64 = 60.0;
/// The cost of putting the panel beside the lead, on the scale of [`Scene::crampedness`].
const BESIDE: f64 = 0.5;
const SCROLLING: f64 = 7.0;
const BROKEN: f64 = 30.0;

#[derive(Clone, Copy)]
pub(crate) struct Split {
    /// The room for the lead.
    pub lead: Size,
    /// Whether the panel is to the right of the lead rather than below it.
    pub is_beside: bool,
}

impl Split {
    /// The division that shrinks the lead least in the worst of these samples.
    pub fn new(samples: &[(&StageView, &Diagram)], room: Size) -> Split {
        let below =
            |by: f64| Split { lead: Size { height: room.height - by, ..room }, is_beside: false };
        let Some(causes) = samples.first().map(|(_, it)| &it.causes).filter(|it| !it.is_empty())
        else {
            return below(0.0);
        };
        let lead = Size { width: room.width - SIDE_WIDTH, ..room };
        let side_height = CausePanel::new(causes, SIDE_WIDTH).size.height;
        let side_cost = if side_height > room.height { SCROLLING } else { BESIDE };
        let ways = [
            (below(CausePanel::new(causes, room.width).size.height), 0.0),
            (Split { lead, is_beside: true }, side_cost),
            (below(GLIMPSE), SCROLLING),
            (below(0.0), SCROLLING + 3.0),
        ];
        let is_possible = |(Split { lead, .. }, _): &(Split, f64)| {
            lead.width >= LEAD_MIN.width.min(room.width) && lead.height >= LEAD_MIN.height
        };
        let mut best = (below(0.0), f64::MAX);
        for (split, own) in ways.into_iter().filter(is_possible) {
            if own < best.1 {
                let costs: Vec<_> =
                    samples.iter().map(|(view, it)| cost(view, it, split.lead)).collect();
                let worst = costs.iter().map(|(lasting, _)| *lasting).fold(0.0, f64::max);
                let mean =
                    costs.iter().map(|(_, passing)| passing).sum::<f64>() / costs.len() as f64;
                let cost = own + worst + mean;
                best = if cost < best.1 { (split, cost) } else { best };
            }
        }
        best.0
    }

    /// The positions of dragged nodes, converted from thousandths of the whole drawing to
    /// thousandths of the lead.
    pub fn moved(self, view: &StageView, diagram: &Diagram, room: Size) -> Vec<MovedNode> {
        if view.moved.is_empty() || diagram.causes.is_empty() {
            return view.moved.clone();
        }
        let panel = CausePanel::new(&diagram.causes, self.panel_width(room.width)).size;
        let height = if self.is_beside {
            room.height.max(panel.height)
        } else {
            self.lead.height + panel.height
        };
        let scaled = |it: &MovedNode| MovedNode {
            node: it.node,
            x: (f64::from(it.x) * room.width / self.lead.width) as u16,
            y: (f64::from(it.y) * height / self.lead.height) as u16,
        };
        view.moved.iter().map(scaled).collect()
    }

    /// The panel's width, given that of the lead as it has been laid out.
    pub fn panel_width(self, lead_width: f64) -> f64 {
        if self.is_beside { SIDE_WIDTH } else { lead_width }
    }
}

/// Two costs of laying out the lead in a room: lost size and detail, and message labels that do not
/// fit.
fn cost(view: &StageView, diagram: &Diagram, room: Size) -> (f64, f64) {
    let fits = match MapScene::new(view, diagram, room) {
        Some(map) => map.size == room && plan::is_roomy(room),
        None if diagram.figure.is_empty() => plan::is_roomy(room),
        None => {
            let scene = Scene::settled(view, diagram, &Setting::of(room));
            let missing = diagram.highlights.iter().filter(|name| !scene.has_part(name)).count();
            let (problems, cramped) = (scene.problems.len(), scene.crampedness());
            let passing = scene.with_traffic(&[]).problems.len() - problems;
            return (cramped + BROKEN * (problems + missing) as f64, BROKEN * passing as f64);
        }
    };
    (if fits { 0.0 } else { BROKEN }, 0.0)
}
