//! The names by which a scenario refers to a design's nodes.
//!
//! A [`Name`] has room for only a letter and a number. So a design's name is held as its hash, with
//! a private-use character as the letter. Like `n3`, it stays the same when other nodes are added
//! or removed, and so do the node's random numbers. On its own it prints as a placeholder, which
//! the parser accepts and [`Roster::spell`] replaces with the author's name.

use super::{Design, Duty, Instance, PartId, PartKind, Setting};
use crate::draw::mix;
use crate::process::NodeId;
use crate::scenario::Name;
use alloc::rc::Rc;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Display;
use happens_before_primitives::order::CompactSort;

/// The first character of the two private-use planes, which hold 17 bits of a hash.
const FIRST_PREFIX: u32 = 0xf_0000;
const HASH_BITS: u32 = 33;
/// The length of a placeholder: `@` and nine hexadecimal digits.
const PLACEHOLDER_BYTES: usize = 10;

impl Name {
    /// The name of a design's part, region or instance. [`Scenario::spell`] prints it.
    ///
    /// [`Scenario::spell`]: crate::scenario::Scenario::spell
    pub fn in_design(text: &str) -> Name {
        let hash = || text.bytes().fold(1, |hash, byte| mix(hash ^ u64::from(byte)));
        Name::of_placeholder(text).unwrap_or_else(|| Name::of_hash(hash()))
    }

    fn of_hash(hash: u64) -> Name {
        let high = (hash % (1 << HASH_BITS)) >> u16::BITS;
        let prefix = char::from_u32(FIRST_PREFIX + high as u32).unwrap_or(char::MAX);
        // The number 0 would make it a wildcard.
        Name { prefix, number: (hash as u16).max(1) }
    }

    pub(crate) fn of_placeholder(text: &str) -> Option<Name> {
        let digits = text.strip_prefix('@').filter(|_| text.len() == PLACEHOLDER_BYTES)?;
        u64::from_str_radix(digits, 16).ok().map(Name::of_hash)
    }

    /// How it prints, if it is a design's name.
    pub(crate) fn placeholder(self) -> Option<String> {
        let high = u32::from(self.prefix).checked_sub(FIRST_PREFIX)?;
        Some(alloc::format!("@{high:05x}{:04x}", self.number))
    }
}

/// Replaces each placeholder for which `lookup` has a name.
pub(crate) fn spell<'a>(text: &str, lookup: impl Fn(Name) -> Option<&'a str>) -> String {
    let (mut out, mut rest) = (String::new(), text);
    while let Some((before, after)) = rest.find('@').map(|at| rest.split_at(at)) {
        let name = after.get(..PLACEHOLDER_BYTES).and_then(Name::of_placeholder).and_then(&lookup);
        out.extend([before, name.unwrap_or("@")]);
        rest = after.split_at(if name.is_some() { PLACEHOLDER_BYTES } else { 1 }).1;
    }
    out + rest
}

/// A design with its nodes, and what each of its names stands for.
#[derive(Clone, Debug)]
pub struct Roster {
    design: Rc<Design>,
    instances: Vec<Instance>,
    /// Every name with its [ID](Roster::id_of), in ascending order.
    ids: Vec<(Name, u16)>,
}

impl Roster {
    /// The roster of a design.
    pub fn new(design: Design) -> Roster {
        let instances = design.instances();
        let parts = design.parts.iter().map(|part| &part.name);
        let texts = instances.iter().map(|instance| &instance.name).chain(parts);
        let mut ids: Vec<_> = texts.map(|text| Name::in_design(text)).zip(0..).collect();
        ids.order();
        Roster { design: Rc::new(design), instances, ids }
    }

    /// The design, with its settings at time 0.
    pub fn design(&self) -> &Rc<Design> {
        &self.design
    }

    /// The nodes, by ID.
    pub fn instances(&self) -> &[Instance] {
        &self.instances
    }

    /// The names of the nodes, by ID.
    pub fn names(&self) -> Vec<Name> {
        self.instances.iter().map(|instance| Name::in_design(&instance.name)).collect()
    }

    /// How many nodes are not users.
    pub fn servers(&self) -> u16 {
        let is_server = |it: &Instance| self.design.parts[it.part].kind != PartKind::Users;
        self.instances.partition_point(is_server) as u16
    }

    /// The ID of the node with this name. A region or a part with several nodes has an ID past
    /// those of the nodes, which only [`covers`](Roster::covers) understands.
    pub(crate) fn id_of(&self, name: Name) -> Option<NodeId> {
        let (found, id) = self.ids.get(self.ids.partition_point(|(it, _)| *it < name))?;
        (*found == name).then_some(NodeId(*id))
    }

    /// Whether an [ID](Roster::id_of) is that of this node, of its part or of its region. A
    /// controller answers only to its own.
    pub(crate) fn covers(&self, id: NodeId, node: NodeId) -> bool {
        let Some(part) = id.index().checked_sub(self.instances.len()) else { return id == node };
        self.instances.get(node.index()).is_some_and(|it| {
            it.duty != Duty::Controls && (it.part == part || it.region == Some(part))
        })
    }

    /// The nodes that a name stands for, in order.
    pub fn nodes(&self, name: Name) -> Vec<NodeId> {
        let Some(id) = self.id_of(name) else { return Vec::new() };
        let all = (0..self.instances.len() as u16).map(NodeId);
        all.filter(|node| self.covers(id, *node)).collect()
    }

    /// The name of a node's region, or else of its part, if all their nodes pass a test. Otherwise it
    /// is the node's own. The second value is how many nodes that name stands for.
    pub fn widest_name(&self, node: NodeId, passes: impl Fn(NodeId) -> bool) -> (&str, usize) {
        let instance = &self.instances[node.index()];
        let whole = instance.region.into_iter().chain([instance.part]).find_map(|group| {
            let name = self.design.parts[group].name.as_str();
            let nodes = self.nodes(Name::in_design(name));
            (nodes.contains(&node) && nodes.iter().all(|it| passes(*it)))
                .then_some((name, nodes.len()))
        });
        whole.filter(|(_, count)| *count > 1).unwrap_or((&instance.name, 1))
    }

    /// The name that an [ID](Roster::id_of) has, and its part.
    pub(crate) fn entry(&self, id: NodeId) -> (&str, PartId) {
        match id.index().checked_sub(self.instances.len()) {
            Some(part) => (&self.design.parts[part].name, part),
            None => (&self.instances[id.index()].name, self.instances[id.index()].part),
        }
    }

    /// Prints an action, a line or any other text, with the author's names for its placeholders.
    pub fn spell(&self, text: &dyn Display) -> String {
        spell(&text.to_string(), |name| Some(self.entry(self.id_of(name)?).0))
    }

    /// Two [entries](Roster::entry) that a scenario could not tell apart.
    pub(crate) fn clash(&self) -> Option<[(&str, PartId); 2]> {
        let alike = self.ids.windows(2).filter(|pair| pair[0].0 == pair[1].0);
        let mut entries = alike.map(|pair| [0, 1].map(|k| self.entry(NodeId(pair[k].1))));
        entries.find(|[one, other]| one != other)
    }

    /// What a message between two nodes takes in addition, because they are in different regions.
    pub(crate) fn region_latency_us(&self, from: NodeId, to: NodeId) -> u64 {
        let latency_us = |region: PartId| self.design.parts[region].get(Setting::Latency);
        match [from, to].map(|node| self.instances.get(node.index())?.region) {
            [Some(one), Some(other)] if one != other => latency_us(one).max(latency_us(other)),
            _ => 0,
        }
    }
}
