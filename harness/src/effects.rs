//! Counts the faults that took effect in a run. A partition that no message ran into, or a failing
//! disk that nobody wrote to, has tested nothing and is not counted.

use happens_before::explore::Tally;
use happens_before::language::{Action, DiskFault, Fate};
use happens_before::process::NodeId;
use happens_before::world::{DiskState, LineClass, Loss, TraceEvent, TraceEventKind, World};
use std::collections::BTreeSet;

/// The heading of these counts in a [`Tally`].
pub const HEADING: &str = "effects";

/// The faults that a summary names if none of them has taken effect.
pub const EXPECTED: &[&str] = &[
    "crashes",
    "crashes with unsynced writes",
    "pauses",
    "partitions",
    "cut links",
    "lost messages",
    "duplicated messages",
    "delayed messages",
    "slow syncs",
    "failed syncs",
    "clock changes",
];

/// The counts of one run so far.
#[derive(Default)]
pub struct Effects {
    tally: Tally,
    /// Whether there is a partition that has not dropped a message yet.
    has_idle_partition: bool,
    /// The cut links, and whether each has dropped a message.
    cuts: Vec<((NodeId, NodeId), bool)>,
    /// The clogged links that have not held a message yet.
    idle_clogs: Vec<(NodeId, NodeId)>,
    /// The nodes that had unsynced writes after their last event.
    unsynced: BTreeSet<NodeId>,
}

impl Effects {
    /// Counts an event of the step that has led to this world.
    pub fn take(&mut self, event: &TraceEvent, world: &World) {
        use TraceEventKind as Event;
        let (link, links) = ((event.node, event.peer), &world.kernel.links);
        let disk = world.kernel.nodes.get(event.node.index()).map(|node| &node.disk);
        let had_unsynced = match disk.is_some_and(|disk| disk.written > disk.safe) {
            true => !self.unsynced.insert(event.node),
            false => self.unsynced.remove(&event.node),
        };
        if event.what == Event::Crash && had_unsynced {
            self.tally.add_times(HEADING, "crashes with unsynced writes", 1);
        }
        let name = match event.what {
            Event::Crash | Event::Kill => "crashes",
            Event::Wipe => "erased disks",
            Event::Pause | Event::Suspend => "pauses",
            Event::Slow if event.a > 0 => "slowdowns",
            Event::Drift if event.a != 0 => "clock changes",
            Event::Step | Event::Slew => "clock changes",
            Event::Failed => "failed syncs",
            Event::Boot if event.b > 0 => "torn records",
            Event::Doubled => "duplicated messages",
            Event::Line if event.sub == LineClass::At as u8 => {
                match world.plan().at.get(event.a as usize).map(|line| &line.action) {
                    Some(Action::Fate(Fate::Duplicate, _) | Action::HoldCopy(_)) => {
                        "duplicated messages"
                    }
                    Some(Action::Fate(Fate::Delay(_) | Fate::Hold, _)) => "delayed messages",
                    _ => return,
                }
            }
            Event::Durable if is_slow(disk) => "slow syncs",
            Event::Lost => {
                if event.sub == Loss::Cut as u8 {
                    self.blame(link);
                }
                "lost messages"
            }
            Event::Waits if self.idle_clogs.contains(&link) => {
                self.idle_clogs.retain(|clog| *clog != link);
                "clogged links"
            }
            Event::Partition => return self.has_idle_partition = true,
            Event::Cut => {
                self.cuts.push((link, false));
                return self.cuts.extend((event.a == 1).then_some(((link.1, link.0), false)));
            }
            Event::Heal => {
                return self.cuts.retain(|((from, to), _)| links.cuts.contains(&(from.0, to.0)));
            }
            Event::Clog => {
                self.idle_clogs.retain(|clog| *clog != link);
                return self.idle_clogs.extend((event.a == 1).then_some(link));
            }
            _ => return,
        };
        self.tally.add_times(HEADING, name, 1);
    }

    /// Counts the cut or the partition that has dropped a message, the first time that it does.
    fn blame(&mut self, link: (NodeId, NodeId)) {
        let (name, is_first) = match self.cuts.iter_mut().find(|(cut, _)| *cut == link) {
            Some((_, has_dropped)) => ("cut links", !std::mem::replace(has_dropped, true)),
            None => ("partitions", std::mem::take(&mut self.has_idle_partition)),
        };
        if is_first {
            self.tally.add_times(HEADING, name, 1);
        }
    }

    pub fn tally(self) -> Tally {
        self.tally
    }
}

fn is_slow(disk: Option<&DiskState>) -> bool {
    disk.is_some_and(|disk| disk.fault(|it| matches!(it, DiskFault::Slow(_))).is_some())
}
