//! The state of the links: their settings, and which of them are cut, clogged or partitioned.

use crate::kernel::guests;
use crate::language::{LinkSetting, Range, Spread};
use crate::process::NodeId;
use crate::trace::EventId;
use alloc::vec::Vec;
use core::cmp::Ordering;
use litemap::LiteMap;

/// The settings of one direction of a link.
#[derive(Clone, Copy, Debug)]
pub struct LinkSettings {
    /// The range of the latency in microseconds, and its distribution.
    pub latency: (Range, Spread),
    /// The probability that a message is lost, in parts per million.
    pub loss_ppm: u32,
    /// The probability that a message arrives twice.
    pub duplicate_ppm: u32,
    /// The probability that a message is delayed so that later ones overtake it.
    pub reorder_ppm: u32,
    /// Bytes per second, or 0 for no limit.
    pub bandwidth: u64,
    /// Whether messages arrive in the order in which they were sent.
    pub fifo: bool,
}

impl LinkSettings {
    /// All six settings, in the form that scenarios use.
    pub fn each(&self) -> [LinkSetting; 6] {
        [
            LinkSetting::Latency(self.latency.0, self.latency.1),
            LinkSetting::Loss(self.loss_ppm),
            LinkSetting::Duplicate(self.duplicate_ppm),
            LinkSetting::Reorder(self.reorder_ppm),
            LinkSetting::Bandwidth(self.bandwidth),
            LinkSetting::Fifo(self.fifo),
        ]
    }

    fn set(&mut self, setting: LinkSetting) {
        match setting {
            LinkSetting::Latency(range, spread) => self.latency = (range, spread),
            LinkSetting::Loss(ppm) => self.loss_ppm = ppm,
            LinkSetting::Duplicate(ppm) => self.duplicate_ppm = ppm,
            LinkSetting::Reorder(ppm) => self.reorder_ppm = ppm,
            LinkSetting::Bandwidth(bytes) => self.bandwidth = bytes,
            LinkSetting::Fifo(fifo) => self.fifo = fifo,
        }
    }
}

/// The state of all links: their settings, cuts, clogs and the partition.
#[derive(Clone, Debug)]
pub struct Links {
    /// The default settings, which apply unless a link overrides them.
    pub laws: LinkSettings,
    /// The overrides by sender and receiver, with at most one setting of each kind for a link.
    pub(super) overrides: LiteMap<(u16, u16), Vec<LinkSetting>>,
    /// The clogged links: sender, receiver, and the id of the expiry that ends the clog (0 if
    /// none).
    pub clogs: Vec<(u16, u16, u32)>,
    /// The links that are cut: sender and receiver.
    pub cuts: Vec<(u16, u16)>,
    /// Directed links that are cut for one kind of message: sender, receiver, kind.
    #[doc(hidden)]
    pub kind_cuts: Vec<(u16, u16, u8)>,
    /// Each node's side of the partition, starting at 1. A node in group 0 reaches everyone. This
    /// is empty if there is no partition.
    pub groups: Vec<u16>,
    /// The links of this node and all later ones are direct: they take no time and never fail at
    /// random.
    pub(crate) direct_from: u16,
    pub(crate) is_exponential: bool,
    /// Whether a message that `hold` has stopped survives a later cut of its link.
    pub(crate) spares_held: bool,
    /// The events that have sent the messages of which `hold copy of` holds a copy.
    pub(crate) copied: Vec<EventId>,
    /// Whether some messages take longer because they cross between a design's regions.
    pub(crate) has_regions: bool,
    /// Whether the cuts and clogs are in ascending order, and not in that of their faults. One fault
    /// of a design can affect thousands of links, which would be too slow to scan for each message.
    pub(crate) is_sorted: bool,
}

impl Links {
    /// Creates healthy, reliable links with this latency.
    pub fn new(latency: Range) -> Links {
        let settings = LinkSettings {
            latency: (latency, Spread::Uniform),
            loss_ppm: 0,
            duplicate_ppm: 0,
            reorder_ppm: 0,
            bandwidth: 0,
            fifo: false,
        };
        Links {
            laws: settings,
            overrides: LiteMap::new(),
            clogs: Vec::new(),
            cuts: Vec::new(),
            kind_cuts: Vec::new(),
            groups: Vec::new(),
            direct_from: u16::MAX,
            is_exponential: false,
            spares_held: false,
            copied: Vec::new(),
            has_regions: false,
            is_sorted: false,
        }
    }

    /// Estimates the bytes that the links own on the heap.
    pub fn heap_size(&self) -> usize {
        let overrides = self.overrides.iter().map(|(_, settings)| size_of_val(&**settings));
        self.overrides.len() * size_of::<((u16, u16), Vec<LinkSetting>)>()
            + overrides.sum::<usize>()
            + size_of_val(&*self.clogs)
            + size_of_val(&*self.cuts)
            + size_of_val(&*self.kind_cuts)
            + size_of_val(&*self.groups)
    }

    /// Changes one setting, either for one direction of a link or, with `None`, as the default.
    pub fn set(&mut self, link: Option<(NodeId, NodeId)>, setting: LinkSetting) {
        let Some((from, to)) = link else {
            self.laws.set(setting);
            return;
        };
        let pair = (from.0, to.0);
        let mut overrides = self.overrides.remove(&pair).unwrap_or_default();
        let same_kind = |other: &LinkSetting| {
            core::mem::discriminant(other) == core::mem::discriminant(&setting)
        };
        overrides.retain(|other| !same_kind(other));
        overrides.push(setting);
        self.overrides.insert(pair, overrides);
    }

    /// Restores the default settings from `initial`, and also the overrides of the links that
    /// `between` accepts.
    pub fn restore_settings(&mut self, initial: &Links, between: &impl Fn(u16, u16) -> bool) {
        self.laws = initial.laws;
        let mut overrides = LiteMap::new();
        for (link, settings) in self.overrides.iter() {
            if !between(link.0, link.1) {
                overrides.insert(*link, settings.clone());
            }
        }
        for (link, settings) in initial.overrides.iter() {
            if between(link.0, link.1) {
                overrides.insert(*link, settings.clone());
            }
        }
        self.overrides = overrides;
    }

    /// The settings that apply to messages from `from` to `to`.
    #[inline(never)]
    pub fn settings_of(&self, from: NodeId, to: NodeId) -> LinkSettings {
        let is_direct = from.0.max(to.0) >= self.direct_from;
        let mut settings = if is_direct { guests::DIRECT } else { self.laws };
        for setting in self.overrides.get(&(from.0, to.0)).into_iter().flatten() {
            settings.set(*setting);
        }
        settings
    }

    /// Whether it is certain that no message has to wait at the end of its link. This is a quick
    /// test: any override makes it false.
    #[inline]
    pub fn never_hold_messages(&self) -> bool {
        self.clogs.is_empty() && self.overrides.is_empty() && !self.laws.fifo
    }

    #[inline]
    pub(super) fn is_fifo(&self, from: NodeId, to: NodeId) -> bool {
        if self.overrides.is_empty() { self.laws.fifo } else { self.settings_of(from, to).fifo }
    }

    /// The links that override the default settings, each with its overrides.
    pub fn overrides(&self) -> impl Iterator<Item = ((u16, u16), &[LinkSetting])> {
        self.overrides.iter().map(|(link, settings)| (*link, settings.as_slice()))
    }

    /// Whether the link is clogged, so that messages wait at its end.
    pub fn clogged(&self, from: NodeId, to: NodeId) -> bool {
        self.find_clog(from, to).is_ok()
    }

    /// Whether neither a cut nor the partition blocks messages from `from` to `to`.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn connected(&self, from: NodeId, to: NodeId) -> bool {
        (self.cuts.is_empty() || self.find_cut(from, to).is_err()) && !self.divided(from, to)
    }

    /// Whether a message of this kind can get through now.
    pub(crate) fn carries(&self, from: NodeId, to: NodeId, kind: u8) -> bool {
        self.connected(from, to)
            && self.find(&self.kind_cuts, |it| it.cmp(&(from.0, to.0, kind))).is_err()
    }

    /// Whether any link is cut or clogged.
    pub fn is_broken(&self) -> bool {
        self.has_cuts() || !self.clogs.is_empty()
    }

    /// Whether any link is cut, wholly or in part, or there is a partition.
    #[doc(hidden)]
    pub fn has_cuts(&self) -> bool {
        !self.cuts.is_empty() || !self.kind_cuts.is_empty() || !self.groups.is_empty()
    }

    /// Removes the cuts of the directed links that `matches` accepts. Returns whether there were
    /// any.
    pub(crate) fn uncut(&mut self, matches: impl Fn(u16, u16) -> bool) -> bool {
        let before = self.cuts.len() + self.kind_cuts.len();
        self.cuts.retain(|&(from, to)| !matches(from, to));
        self.kind_cuts.retain(|&(from, to, _)| !matches(from, to));
        self.cuts.len() + self.kind_cuts.len() < before
    }

    /// Cuts one direction of a link. Returns false if it was already cut.
    pub fn cut(&mut self, from: NodeId, to: NodeId) -> bool {
        self.find_cut(from, to).map_err(|index| self.cuts.insert(index, (from.0, to.0))).is_err()
    }

    /// The same for one kind of message.
    pub(crate) fn cut_kind(&mut self, from: NodeId, to: NodeId, kind: u8) -> bool {
        let cut = (from.0, to.0, kind);
        let found = self.find(&self.kind_cuts, |it| it.cmp(&cut));
        found.map_err(|index| self.kind_cuts.insert(index, cut)).is_err()
    }

    /// Clogs one direction of a link, in place of any earlier clog.
    pub(crate) fn clog(&mut self, from: NodeId, to: NodeId, expiry: u32) {
        if let Ok(index) = self.find_clog(from, to) {
            self.clogs.remove(index);
        }
        let (Ok(index) | Err(index)) = self.find_clog(from, to);
        self.clogs.insert(index, (from.0, to.0, expiry));
    }

    #[inline(never)]
    fn find_cut(&self, from: NodeId, to: NodeId) -> Result<usize, usize> {
        self.find(&self.cuts, |cut| cut.cmp(&(from.0, to.0)))
    }

    fn find_clog(&self, from: NodeId, to: NodeId) -> Result<usize, usize> {
        self.find(&self.clogs, |clog| (clog.0, clog.1).cmp(&(from.0, to.0)))
    }

    /// The index of a cut or clog, or else the index at which to insert it.
    fn find<T>(&self, list: &[T], compare: impl Fn(&T) -> Ordering) -> Result<usize, usize> {
        if self.is_sorted {
            return list.binary_search_by(compare);
        }
        list.iter().position(|it| compare(it).is_eq()).ok_or(list.len())
    }

    /// Whether the partition separates two nodes.
    pub fn divided(&self, a: NodeId, b: NodeId) -> bool {
        match (self.groups.get(a.index()), self.groups.get(b.index())) {
            (Some(&a), Some(&b)) => a != 0 && b != 0 && a != b,
            _ => false,
        }
    }
}
