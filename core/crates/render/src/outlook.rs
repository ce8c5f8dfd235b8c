//! Samples a whole run in advance, so that the layout can stay the same throughout it.

use crate::declare::Declaration;
use crate::diagram::{Reserved, Split};
use crate::layout::{Shape, Size};
use crate::view::StageView;
use crate::whole::Stage;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::cell::RefCell;
use happens_before_sim::diagram::Diagram;

/// A run is sampled at this many even intervals.
const INTERVALS: u64 = 32;
/// A figure with more parts than this is mostly nodes, which keep their positions anyway.
const PARTS_MAX: usize = 400;
/// The maximum number of cached plans.
const PLANS_MAX: usize = 8;

/// Samples from across a run. A stage that is laid out with them reserves for each part the most
/// space that it needs in any sample, so nodes do not move while the run plays.
#[derive(Default)]
pub struct Outlook {
    instants: Vec<(StageView, Diagram)>,
    plans: RefCell<Vec<(Key, Rc<Plan>)>>,
}

/// A plan's cache key: the available size, the figure's name, and whether "How it happened" is
/// shown.
type Key = (Size, String, bool);

/// How the available space is divided throughout a run.
pub(crate) struct Plan {
    pub split: Split,
    pub reserved: Option<Reserved>,
}

impl Outlook {
    /// The evenly spaced times at which to sample a run that ends at `end_us`, in virtual µs.
    pub fn times_us(end_us: u64) -> impl Iterator<Item = u64> {
        (0..=INTERVALS).map(move |step| end_us - end_us / INTERVALS * (INTERVALS - step))
    }

    /// Collects the view and diagram of each sample, stopping at the first diagram that has no
    /// figure or a very large one.
    pub fn new(instants: impl IntoIterator<Item = (StageView, Diagram)>) -> Outlook {
        let is_useful = |(_, it): &(_, Diagram)| (1..=PARTS_MAX).contains(&it.figure.parts.len());
        Outlook {
            instants: instants.into_iter().take_while(is_useful).collect(),
            ..Outlook::default()
        }
    }

    /// Like [`Stage::new`].
    pub fn stage<'a>(
        &self,
        view: &'a StageView,
        declaration: &'a Declaration,
        diagram: Option<&'a Diagram>,
        shape: Shape,
    ) -> Stage<'a> {
        let size = crate::whole::usual_size(diagram, shape);
        Stage::laid_out(view, declaration, diagram, (shape, size), self)
    }

    /// Like [`Stage::sized`].
    pub fn sized<'a>(
        &self,
        view: &'a StageView,
        declaration: &'a Declaration,
        diagram: Option<&'a Diagram>,
        room: Size,
    ) -> Stage<'a> {
        Stage::laid_out(view, declaration, diagram, crate::whole::fitted(diagram, room), self)
    }

    /// The plan for an available size. If no sample has this figure, it is based on this instant
    /// alone.
    pub(crate) fn plan(&self, view: &StageView, diagram: &Diagram, room: Size) -> Rc<Plan> {
        let key_of = |it: &Diagram| (room, it.figure.name.clone(), !it.causes.is_empty());
        let (key, mut plans) = (key_of(diagram), self.plans.borrow_mut());
        if let Some((_, plan)) = plans.iter().find(|(known, _)| *known == key) {
            return plan.clone();
        }
        let alike = self.instants.iter().filter(|(_, it)| key_of(it) == key);
        let samples: Vec<_> = alike.map(|(view, diagram)| (view, diagram)).collect();
        let own = [(view, diagram)];
        let split = Split::new(if samples.is_empty() { &own } else { &samples }, room);
        let plan = Rc::new(Plan { reserved: Reserved::new(&samples, split.lead), split });
        if plans.len() == PLANS_MAX {
            plans.remove(0);
        }
        plans.push((key, plan.clone()));
        plan
    }
}
