//! The whole stage at one instant, laid out once for everything that is drawn from it.

use crate::declare::Declaration;
use crate::diagram::{self, Placed};
use crate::layout::{Layout, Shape, Size};
use crate::view::StageView;
use crate::{Group, LinkPlace, NodePlace, Picture, rack, route, stage};
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_sim::diagram::{Arrangement, Diagram};

/// A run's stage, ready to draw.
pub struct Stage<'a> {
    pub(crate) view: &'a StageView,
    declaration: &'a Declaration,
    diagram: Option<&'a Diagram>,
    pub(crate) layout: Layout,
    /// None for the ring and log table.
    pub(crate) placed: Option<Placed<'a>>,
}

/// Where a [`Stage`] has placed everything.
pub struct StageLayout(Layout);

impl<'a> Stage<'a> {
    /// Lays out a view and the protocol's diagram of the same instant. Without a diagram, the
    /// picture is a ring beside the nodes' logs.
    pub fn new(
        view: &'a StageView,
        declaration: &'a Declaration,
        diagram: Option<&'a Diagram>,
        shape: Shape,
    ) -> Stage<'a> {
        let (placed, layout) = match diagram.filter(|it| it.arrangement != Arrangement::Logs) {
            Some(diagram) => {
                let (placed, layout) = Placed::new(view, diagram, shape);
                (Some(placed), layout)
            }
            None => (None, Layout::new(view, shape)),
        };
        Stage { view, declaration, diagram, layout, placed }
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
        let pairs = self.placed.as_ref().map_or_else(|| stage::pairs(view, layout), Placed::links);
        let links = pairs.into_iter().map(|(a, b)| {
            let [(x0, y0), (cx, cy), (x1, y1)] = route::link(layout, a, b);
            let (a, b) = (view.nodes[a].name.clone(), view.nodes[b].name.clone());
            LinkPlace { a, b, x0, y0, cx, cy, x1, y1 }
        });
        Picture {
            ring: layout.ring,
            rack: layout.rack,
            nodes: nodes.collect(),
            links: links.collect(),
            groups: self.groups(),
        }
    }

    /// All groups, from below to above.
    pub fn groups(&self) -> Vec<Group> {
        self.groups_since(None)
    }

    /// The groups that may differ from those of another instant of the same run.
    pub fn changes(&self, before: &Stage) -> Vec<Group> {
        self.changes_from(before.view, before.diagram, &before.layout)
    }

    /// Keeps only the layout, for [`changes_since`](Stage::changes_since).
    pub fn into_layout(self) -> StageLayout {
        StageLayout(self.layout)
    }

    /// Like [`changes`](Stage::changes), without laying out the other instant again.
    pub fn changes_since(
        &self,
        view: &StageView,
        diagram: Option<&Diagram>,
        layout: &StageLayout,
    ) -> Vec<Group> {
        self.changes_from(view, diagram, &layout.0)
    }

    fn changes_from(
        &self,
        then: &StageView,
        diagram: Option<&Diagram>,
        layout: &Layout,
    ) -> Vec<Group> {
        let now = self.view;
        let is_same = self.layout == *layout
            && (&then.accused, &then.ghosts, &then.groups)
                == (&now.accused, &now.ghosts, &now.groups);
        self.groups_since(Some((then, diagram)).filter(|_| is_same))
    }

    fn groups_since(&self, before: Option<(&StageView, Option<&Diagram>)>) -> Vec<Group> {
        if let Some(placed) = &self.placed {
            let before = before.and_then(|(view, diagram)| Some((view, diagram?)));
            return placed.groups(self.declaration, &self.layout, before);
        }
        let before = before.map(|(view, _)| view);
        let mut groups = stage::groups(self.view, &self.layout, before);
        groups.extend(rack::groups(
            self.view,
            self.declaration,
            self.kinds(),
            &self.layout,
            before,
        ));
        groups
    }

    /// The kinds of message that have been sent, if that is known.
    fn kinds(&self) -> Option<&[u8]> {
        self.diagram.map(|diagram| &diagram.kinds[..])
    }

    /// The legend by itself, for a stage that has no room for it.
    pub fn legend(&self) -> (String, Size) {
        match self.diagram.filter(|_| self.placed.is_some()) {
            Some(diagram) => diagram::legend(diagram, self.declaration),
            None => rack::legend_of(self.view, self.declaration, self.kinds()),
        }
    }

    /// Each of its panels as text, and its flows if it has any.
    pub fn describe(&self) -> Vec<String> {
        self.diagram.map(|it| diagram::describe(self.view, it)).unwrap_or_default()
    }
}
