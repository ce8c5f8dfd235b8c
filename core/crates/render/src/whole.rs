//! The whole stage at one instant, laid out once for everything that is drawn from it.

use crate::declare::Declaration;
use crate::diagram::sequence::{self, strip};
use crate::diagram::{self, MapScene, Placed, Placement, Scene, Setting};
use crate::layout::{Layout, Shape, Size};
use crate::pen::Pen;
use crate::view::{MovedNode, StageView};
use crate::{Group, LinkPlace, NodePlace, Outlook, Picture, cluster, log_table, route, stage};
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_sim::diagram::{Arrangement, Causes, Diagram};

/// One instant of a run, laid out and ready to draw.
pub struct Stage<'a> {
    pub(crate) view: &'a StageView,
    declaration: &'a Declaration,
    diagram: Option<&'a Diagram>,
    pub(crate) layout: Layout,
    /// Set for a diagram without a figure. If this, `figure` and `map` are all `None`, the picture
    /// is the ring and log table.
    pub(crate) placed: Option<Placed<'a>>,
    pub(crate) figure: Option<Scene<'a>>,
    pub(crate) map: Option<MapScene<'a>>,
    /// The drawing that has the row for a violation's steps, and its size without that row.
    pub(crate) strip: Option<(&'static str, Size)>,
}

/// The default sizes of a figure.
const WIDE_FIGURE: Size = Size { width: 904.0, height: 520.0 };
const PHONE_FIGURE: Size = Size { width: 390.0, height: 560.0 };

/// Where a [`Stage`] has placed everything.
pub struct StageLayout(Layout, Option<Placement>);

impl<'a> Stage<'a> {
    /// Lays out a view and the protocol's diagram of the same instant. Without a diagram, the
    /// picture is a ring beside the nodes' logs.
    pub fn new(
        view: &'a StageView,
        declaration: &'a Declaration,
        diagram: Option<&'a Diagram>,
        shape: Shape,
    ) -> Stage<'a> {
        Outlook::default().stage(view, declaration, diagram, shape)
    }

    /// Like [`new`](Stage::new), but fits the stage to `room`, the available size in px.
    ///
    /// The drawing is as wide as the room, from 320 px up, and taller only if it cannot be made to
    /// fit. In a large room it is laid out smaller, so that scaling it to the room's width enlarges
    /// its text. Below 700 px of width a figure uses its portrait layout, and a diagram without one
    /// has its nodes above its panels. A length that is not positive counts as unknown. The ring
    /// and log table keep their sizes.
    pub fn sized(
        view: &'a StageView,
        declaration: &'a Declaration,
        diagram: Option<&'a Diagram>,
        room: Size,
    ) -> Stage<'a> {
        Outlook::default().sized(view, declaration, diagram, room)
    }

    pub(crate) fn laid_out(
        view: &'a StageView,
        declaration: &'a Declaration,
        diagram: Option<&'a Diagram>,
        (shape, room): (Shape, Size),
        outlook: &Outlook,
    ) -> Stage<'a> {
        let bare = |layout| Stage {
            view,
            declaration,
            diagram,
            layout,
            placed: None,
            figure: None,
            map: None,
            strip: None,
        };
        let Some(own) = diagram.filter(|it| it.has_lead() || it.arrangement != Arrangement::Logs)
        else {
            return bare(Layout::new(view, shape)).with_strip(outlook);
        };
        let kept = if outlook.has_violation { strip::HEIGHT } else { 0.0 };
        let lead = Size { height: room.height - kept, ..room };
        // The user places a node in thousandths of the whole drawing.
        let in_lead = |it: &MovedNode| MovedNode {
            y: (f64::from(it.y) * room.height / lead.height) as u16,
            ..*it
        };
        let moved: Vec<MovedNode> = view.moved.iter().map(in_lead).collect();
        let stage = if let Some(map) = MapScene::new(view, own, lead) {
            let layout = Layout::of_figure(shape, map.size, map.spots());
            Stage { map: Some(map), ..bare(layout) }
        } else if !own.figure.is_empty() {
            let plan = outlook.plan(own, lead);
            let (kinds, reserved) = (declaration.messages, (*plan).as_ref());
            let setting = Setting { room: lead, kinds, moved: Some(&moved), reserved };
            let scene = Scene::new(view, own, &setting);
            let layout = Layout::of_figure(shape, scene.size, scene.spots());
            Stage { figure: Some(scene), ..bare(layout) }
        } else if own.arrangement == Arrangement::Logs {
            return bare(Layout::new(view, shape));
        } else {
            let (placed, layout) = Placed::new(view, own, shape, lead, &moved);
            Stage { placed: Some(placed), ..bare(layout) }
        };
        stage.with_strip(outlook)
    }

    fn shown_causes(&self) -> Option<&'a Causes> {
        self.diagram.map(|it| &it.causes).filter(|it| !it.is_empty())
    }

    /// Makes room for a violation's steps in the second drawing, or in the first if there is no second.
    fn with_strip(mut self, outlook: &Outlook) -> Stage<'a> {
        if outlook.has_violation || self.shown_causes().is_some() {
            let Layout { ring, rack, .. } = &mut self.layout;
            let (drawing, size) = if rack.height > 0.0 { ("rack", rack) } else { ("ring", ring) };
            self.strip = Some((drawing, *size));
            size.height += strip::HEIGHT;
        }
        self
    }

    /// Its layout and all groups.
    pub fn picture(&self) -> Picture {
        let (view, layout) = (self.view, &self.layout);
        let drawn = view.nodes.iter().zip(&layout.spots).filter(|(_, spot)| spot.r > 0.0);
        let nodes = drawn.map(|(node, spot)| NodePlace {
            name: node.name.clone(),
            x: spot.at.0,
            y: spot.at.1,
            r: spot.r,
            server: spot.server,
        });
        let curve = |(a, b)| ([a, b], route::link(layout, a, b));
        let curves: Vec<_> = match (&self.figure, &self.placed) {
            (Some(figure), _) => figure.links().collect(),
            (_, Some(placed)) => placed.links().into_iter().map(curve).collect(),
            _ if self.map.is_some() => Vec::new(),
            _ => stage::pairs(view, layout).into_iter().map(curve).collect(),
        };
        let links = curves.into_iter().map(|([a, b], [(x0, y0), (cx, cy), (x1, y1)])| {
            let (a, b) = (view.nodes[a].name.clone(), view.nodes[b].name.clone());
            LinkPlace { a, b, x0, y0, cx, cy, x1, y1 }
        });
        Picture {
            ring: layout.ring,
            rack: layout.rack,
            nodes: nodes.collect(),
            links: links.chain(self.map.iter().flat_map(MapScene::links)).collect(),
            groups: self.groups(),
        }
    }

    /// All groups, from back to front.
    pub fn groups(&self) -> Vec<Group> {
        self.groups_since(None, false)
    }

    /// The groups that may differ from those of another instant of the same run.
    pub fn changes(&self, before: &Stage) -> Vec<Group> {
        let placement = before.figure.as_ref().map(Scene::placement);
        self.changes_from(before.view, before.diagram, &before.layout, placement.as_ref())
    }

    /// Keeps only the layout, for [`changes_since`](Stage::changes_since).
    pub fn into_layout(self) -> StageLayout {
        StageLayout(self.layout, self.figure.as_ref().map(Scene::placement))
    }

    /// Like [`changes`](Stage::changes), without laying out the other instant again.
    pub fn changes_since(
        &self,
        view: &StageView,
        diagram: Option<&Diagram>,
        layout: &StageLayout,
    ) -> Vec<Group> {
        self.changes_from(view, diagram, &layout.0, layout.1.as_ref())
    }

    /// Whether it has a figure whose nodes and parts look as they did at another instant. Between two
    /// events they mostly do, and only messages and playheads move. The changes then leave them out.
    pub fn keeps_parts_since(
        &self,
        view: &StageView,
        diagram: Option<&Diagram>,
        layout: &StageLayout,
    ) -> bool {
        self.keeps_parts(view, diagram, layout.1.as_ref())
    }

    fn keeps_parts(
        &self,
        then: &StageView,
        diagram: Option<&Diagram>,
        placement: Option<&Placement>,
    ) -> bool {
        self.figure.as_ref().zip(placement).is_some_and(|(figure, it)| figure.has_placement(it))
            && (&then.nodes, &then.groups, diagram)
                == (&self.view.nodes, &self.view.groups, self.diagram)
    }

    fn changes_from(
        &self,
        then: &StageView,
        diagram: Option<&Diagram>,
        layout: &Layout,
        placement: Option<&Placement>,
    ) -> Vec<Group> {
        let now = self.view;
        let is_same = self.layout == *layout
            && (&then.accused, &then.ghosts, &then.groups)
                == (&now.accused, &now.ghosts, &now.groups);
        let before = is_same.then_some((then, diagram));
        self.groups_since(before, self.keeps_parts(then, diagram, placement))
    }

    fn groups_since(
        &self,
        before: Option<(&StageView, Option<&Diagram>)>,
        keeps_parts: bool,
    ) -> Vec<Group> {
        let mut groups = match &self.figure {
            Some(figure) => figure.groups(self.declaration, keeps_parts),
            None => self.lead_groups(before),
        };
        if let Some((causes, (drawing, size))) = self.shown_causes().zip(self.strip) {
            groups.extend(strip::groups(causes, drawing, size.height, size.width));
        }
        groups
    }

    fn lead_groups(&self, before: Option<(&StageView, Option<&Diagram>)>) -> Vec<Group> {
        if let Some(map) = &self.map {
            return map.groups();
        }
        let mut groups = self.arranged_groups(before);
        if let Some(marks) = groups.iter_mut().find(|group| group.key == "accused") {
            marks.svg += &self.highlights();
        }
        groups
    }

    /// Rings around the nodes that the caption points at, in a picture without a figure.
    fn highlights(&self) -> String {
        let (mut pen, names) = (Pen::default(), self.diagram.map_or(&[][..], |it| &it.highlights));
        for (node, spot) in self.view.nodes.iter().zip(&self.layout.spots) {
            if spot.r > 0.0 && names.contains(&node.name) {
                pen.circle("hb-glow", spot.at, spot.outer() + 5.0);
            }
        }
        pen.take()
    }

    fn arranged_groups(&self, before: Option<(&StageView, Option<&Diagram>)>) -> Vec<Group> {
        if let Some(placed) = &self.placed {
            let before = before.and_then(|(view, diagram)| Some((view, diagram?)));
            return placed.groups(self.declaration, &self.layout, before);
        }
        let before = before.map(|(view, _)| view);
        let mut groups = match self.diagram.filter(|diagram| !diagram.names.is_empty()) {
            Some(diagram) => stage::named_groups(self.view, &self.layout, diagram),
            None => stage::groups(self.view, &self.layout, before),
        };
        groups.extend(log_table::groups(
            self.view,
            self.declaration,
            self.kinds(),
            &self.layout,
            before,
        ));
        groups
    }

    /// The kinds of message that have been sent, if known.
    fn kinds(&self) -> Option<&[u8]> {
        self.diagram.map(|diagram| &diagram.kinds[..])
    }

    /// The legend by itself, for a stage that has no room for it.
    pub fn legend(&self) -> (String, Size) {
        match self.diagram.filter(|_| self.is_diagram()) {
            Some(it) if it.figure.name == cluster::NAME => {
                log_table::legend_of(self.view, self.declaration, Some(&it.figure.quiet))
            }
            Some(diagram) => diagram::legend(diagram, self.declaration),
            None => log_table::legend_of(self.view, self.declaration, self.kinds()),
        }
    }

    /// Text descriptions of the figure, each panel, any flows, and the causes of a violation.
    pub fn describe(&self) -> Vec<String> {
        let panels = self.diagram.map(|it| diagram::describe(self.view, it)).unwrap_or_default();
        let map = self.map.iter().map(MapScene::describe);
        let causes = self.shown_causes().map(sequence::describe);
        self.figure.iter().map(Scene::describe).chain(map).chain(panels).chain(causes).collect()
    }

    /// Whether it is anything but the ring and log table.
    pub(crate) fn is_diagram(&self) -> bool {
        self.placed.is_some() || self.figure.is_some() || self.map.is_some()
    }

    /// Whether a part, arrow or node of this name is drawn, or a chip with this text in a panel of
    /// the figure.
    pub fn has_part(&self, name: &str) -> bool {
        let node = self.view.nodes.iter().position(|node| node.name == name);
        match (&self.figure, &self.map) {
            (Some(figure), _) => figure.has_part(name),
            (_, Some(map)) => map.has_part(name),
            _ => node.is_some_and(|node| self.layout.spots[node].r > 0.0),
        }
    }

    /// Whether the figure leaves out some of its lead for lack of room.
    pub fn is_abridged(&self) -> bool {
        self.figure.as_ref().is_some_and(Scene::is_abridged)
    }

    /// One sentence for each thing in the figure that could not be drawn, such as a label without
    /// room or an arrow to a part that does not exist.
    pub fn problems(&self) -> &[String] {
        self.figure.as_ref().map_or(&[], |figure| &figure.problems)
    }
}

/// Whether a diagram is laid out at the full available size, rather than smaller and scaled up.
fn fills_room(diagram: Option<&Diagram>) -> bool {
    diagram.is_some_and(Diagram::has_lead)
}

/// The size to lay out for if the room is not known.
pub(crate) fn usual_size(diagram: Option<&Diagram>, shape: Shape) -> Size {
    match shape {
        _ if !fills_room(diagram) => diagram::usual_size(shape),
        Shape::Wide => WIDE_FIGURE,
        Shape::Phone => PHONE_FIGURE,
    }
}

/// The shape and size to lay out for in a room.
pub(crate) fn fitted(diagram: Option<&Diagram>, room: Size) -> (Shape, Size) {
    let (shape, least) = diagram::fitted(room);
    if !fills_room(diagram) {
        return (shape, least);
    }
    (shape, figure_size(room, shape))
}

/// The size at which to lay out a figure that will be scaled to the width of a room.
fn figure_size(room: Size, shape: Shape) -> Size {
    const LARGE: Size = Size { width: 1_280.0, height: 620.0 };
    let usual = if shape == Shape::Wide { WIDE_FIGURE } else { PHONE_FIGURE };
    let known = |length: f64, usual: f64| if length > 0.0 { length.min(4_000.0) } else { usual };
    let (width, height) = (known(room.width, usual.width), known(room.height, usual.height));
    let zoom = (width / LARGE.width).min(height / LARGE.height).max(1.0);
    Size {
        width: libm::floor(width / zoom).max(280.0),
        height: libm::floor(height / zoom).max(120.0),
    }
}
