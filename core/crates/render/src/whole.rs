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
        let nodes = view.nodes.iter().zip(&layout.spots).map(|(node, spot)| NodePlace {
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
        let (now, then) = (self.view, before.view);
        let is_same = self.layout == before.layout
            && (&then.accused, &then.ghosts, &then.groups)
                == (&now.accused, &now.ghosts, &now.groups);
        self.groups_since(Some(before).filter(|_| is_same))
    }

    fn groups_since(&self, before: Option<&Stage>) -> Vec<Group> {
        if let Some(placed) = &self.placed {
            let before = before.and_then(|before| before.placed.as_ref());
            return placed.groups(self.declaration, &self.layout, before);
        }
        let before = before.map(|before| before.view);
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

    /// Each of its panels as text.
    pub fn describe(&self) -> Vec<String> {
        self.diagram.map(diagram::describe).unwrap_or_default()
    }
}
