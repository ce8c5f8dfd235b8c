//! What a replica keeps on disk. The paper leaves recovery out; here a replica stores everything
//! that it has vouched for, so that a restart never makes it contradict itself.

use super::certificate::{NewView, Prepared, Proof};
use super::message::PrePrepare;
use crate::common::parts::traitor::Behaviour;
use crate::kit::*;
use crate::machine::{Answer, KeyValue};

/// The service's state after the request with this sequence number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Snapshot {
    pub(super) sequence: u64,
    pub(super) machine: KeyValue,
    /// The last reply to each client (§4.1), in the order of the clients' first requests.
    pub(super) replies: Vec<(RequestId, Answer)>,
}

impl Snapshot {
    pub(super) fn last_reply(&self, client: NodeId) -> Option<&(RequestId, Answer)> {
        self.replies.iter().find(|(id, _)| id.client == client)
    }

    /// Whether this request, or a later one of the same client, has been executed.
    pub(super) fn has_executed(&self, id: RequestId) -> bool {
        self.last_reply(id.client).is_some_and(|(last, _)| id.number <= last.number)
    }
}

/// What the log holds for one sequence number.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Slot {
    /// The pre-prepare that the replica accepted in the last view that it entered.
    pub pre_prepare: Option<PrePrepare>,
    /// What it prepared in the highest view. This outlives the view.
    pub prepared: Option<Rc<Prepared>>,
}

impl Slot {
    /// Whether the accepted pre-prepare is prepared.
    pub fn is_prepared(&self) -> bool {
        let views = self.pre_prepare.as_ref().zip(self.prepared.as_ref());
        views.is_some_and(|(accepted, prepared)| accepted.view == prepared.pre_prepare.view)
    }
}

/// One change to the log.
#[derive(Clone, Debug, Hash)]
pub enum Record {
    /// The replica is a traitor from now on.
    Traitor(Behaviour),
    /// It has sent or accepted a pre-prepare.
    Accepted(PrePrepare),
    /// It has prepared a request.
    Prepared(Rc<Prepared>),
    /// It has taken or installed a checkpoint.
    Checkpoint(Rc<Snapshot>),
    /// It has left its view for this one.
    ViewChange(u64),
    /// It has entered a view.
    NewView(Rc<NewView>),
    /// The whole log after a checkpoint became stable. It replaces all earlier records.
    Compacted(Rc<Log>),
}

/// A replica's durable state.
#[derive(Clone, Debug, Hash)]
pub struct Log {
    pub(super) behaviour: Option<Behaviour>,
    /// The view that it is in, or that it is changing to. It never decreases.
    pub(super) view: u64,
    /// It has entered `view`.
    pub(super) is_active: bool,
    /// The message that began the last view that it entered. View 1 needs none.
    pub(super) new_view: Option<Rc<NewView>>,
    /// The last stable checkpoint, whose sequence number is the low water mark.
    pub(super) stable: Rc<Proof>,
    /// Its checkpoints from the stable one on, oldest first.
    pub(super) checkpoints: Vec<Rc<Snapshot>>,
    /// One for each sequence number above the low water mark, and none above the high one.
    pub(super) slots: Vec<Slot>,
}

impl Log {
    pub(super) fn new() -> Log {
        Log {
            behaviour: None,
            view: 1,
            is_active: true,
            new_view: None,
            stable: Rc::default(),
            checkpoints: Vec::new(),
            slots: Vec::new(),
        }
    }

    /// The position of a sequence number in `slots`, unless it has been discarded.
    pub(super) fn place(&self, sequence: u64) -> Option<usize> {
        sequence.checked_sub(self.stable.sequence + 1).map(|place| place as usize)
    }

    /// The sequence numbers of the slots.
    pub(super) fn sequences(&self) -> core::ops::Range<u64> {
        self.stable.sequence + 1..self.stable.sequence + 1 + self.slots.len() as u64
    }

    pub(super) fn slot(&self, sequence: u64) -> Option<&Slot> {
        self.slots.get(self.place(sequence)?)
    }

    pub(super) fn pre_prepare(&self, sequence: u64) -> Option<&PrePrepare> {
        self.slot(sequence)?.pre_prepare.as_ref()
    }

    pub(super) fn pre_prepares(&self) -> impl DoubleEndedIterator<Item = &PrePrepare> {
        self.slots.iter().filter_map(|slot| slot.pre_prepare.as_ref())
    }

    pub(super) fn is_prepared(&self, sequence: u64) -> bool {
        self.slot(sequence).is_some_and(Slot::is_prepared)
    }

    fn slot_mut(&mut self, sequence: u64) -> Option<&mut Slot> {
        let place = self.place(sequence)?;
        if self.slots.len() <= place {
            self.slots.resize(place + 1, Slot::default());
        }
        self.slots.get_mut(place)
    }

    fn accept(&mut self, pre_prepare: &PrePrepare) {
        if let Some(slot) = self.slot_mut(pre_prepare.sequence) {
            slot.pre_prepare = Some(pre_prepare.clone());
        }
    }

    pub(super) fn apply(&mut self, record: &Record) {
        match record {
            Record::Traitor(behaviour) => self.behaviour = Some(*behaviour),
            Record::Accepted(pre_prepare) => self.accept(pre_prepare),
            Record::Prepared(prepared) => {
                if let Some(slot) = self.slot_mut(prepared.pre_prepare.sequence) {
                    slot.prepared = Some(prepared.clone());
                }
            }
            Record::Checkpoint(snapshot) => self.checkpoints.push(snapshot.clone()),
            Record::ViewChange(view) => (self.view, self.is_active) = (*view, false),
            Record::NewView(new_view) => {
                (self.view, self.is_active) = (new_view.view, true);
                self.new_view = Some(new_view.clone());
                self.slots.iter_mut().for_each(|slot| slot.pre_prepare = None);
                new_view.pre_prepares.iter().for_each(|pre_prepare| self.accept(pre_prepare));
            }
            Record::Compacted(log) => self.clone_from(log),
        }
    }
}
