//! View changes (§4.4), and the timer rules that make them end (§4.5.2).

use super::Replica;
use crate::kit::*;
use crate::pbft::certificate::{NewView, ViewChange, carried_over, latest_stable};
use crate::pbft::declare::Event;
use crate::pbft::log::Record;
use crate::pbft::message::{Kind, Message, PrePrepare};
use crate::pbft::{Node, Timer};

/// The timeout doubles at most so many times, so that it cannot overflow.
const DOUBLINGS_MAX: u32 = 20;

impl Replica {
    /// §4.4: within a view, the timer runs while the replica waits for a request. §4.5.2: during a
    /// view change, it starts once 2f + 1 replicas have asked for the view, and doubles each time.
    ///
    /// A replica that has asked for a later view counts too: it has given up on this one, and its
    /// message for this one may have been lost.
    pub(super) fn update_view_timer(&mut self, cx: &mut Context<Node>) {
        let should_run = if self.log.is_active {
            !self.waiting.is_empty()
        } else {
            let asking = self.view_changes.iter().filter(|change| change.view >= self.log.view);
            asking.count() >= self.config.quorum()
        };
        // A traitor stays in its view for as long as it can do harm there.
        if !should_run || self.log.behaviour.is_some() {
            self.stop_view_timer(cx);
        } else if !core::mem::replace(&mut self.is_view_timer_set, true) {
            let doublings = self.view_changes_started.saturating_sub(1).min(DOUBLINGS_MAX);
            cx.set_timer(Timer::View, self.config.view_timeout_us << doublings);
        }
    }

    fn stop_view_timer(&mut self, cx: &mut Context<Node>) {
        if core::mem::take(&mut self.is_view_timer_set) {
            cx.cancel_timer(Timer::View);
        }
    }

    /// §4.4: forgets the requests that have been executed. Only the oldest one restarts the timer,
    /// so a primary cannot starve one client by serving the others.
    ///
    /// `served` is the client whose request has just been executed. At a replica that lags, that
    /// client's next request may already have taken its place, and now goes to the back.
    pub(super) fn stop_waiting(&mut self, served: Option<NodeId>, cx: &mut Context<Node>) {
        if self.log.is_active {
            self.view_changes_started = 0;
            let is_served =
                |id: RequestId| served == Some(id.client) || self.state.has_executed(id);
            if self.waiting.first().is_some_and(|oldest| is_served(oldest.id)) {
                self.waiting.rotate_left(1);
                self.stop_view_timer(cx);
            }
        }
        self.waiting.retain(|request| !self.state.has_executed(request.id));
    }

    /// §4.4, §4.5.2: when the timer expires, the replica moves on to the next view.
    pub(super) fn on_view_timeout(&mut self, cx: &mut Context<Node>) {
        self.is_view_timer_set = false;
        self.start_view_change(self.log.view + 1, cx);
    }

    /// §4.4: from now on the replica takes no part in earlier views.
    fn start_view_change(&mut self, view: u64, cx: &mut Context<Node>) {
        cx.event(Event::ViewChange).epoch(view).emit();
        self.store(Record::ViewChange(view), cx);
        self.tallies.clear();
        self.early.clear();
        self.view_changes_started += 1;
        self.stop_view_timer(cx);
        self.postpone_status(cx);
        self.send_view_change(cx);
    }

    /// §4.4: the message proves the replica's stable checkpoint and all that it has prepared since.
    pub(super) fn send_view_change(&mut self, cx: &mut Context<Node>) {
        let prepared = self.log.slots.iter().filter_map(|slot| slot.prepared.clone()).collect();
        let change = ViewChange::new(self.log.view, self.log.stable.clone(), prepared, cx);
        self.multicast(&Message::ViewChange(change.clone()), cx);
        self.keep_view_change(change);
        self.announce_new_view(cx);
    }

    fn keep_view_change(&mut self, change: Rc<ViewChange>) {
        self.view_changes.retain(|known| known.sender() != change.sender());
        self.view_changes.push(change);
    }

    /// §4.5.2: if f + 1 replicas ask for later views, one of them is loyal, so this replica joins
    /// the lowest of those views without waiting for its own timer.
    pub(super) fn on_view_change(
        &mut self,
        from: NodeId,
        change: &Rc<ViewChange>,
        cx: &mut Context<Node>,
    ) {
        let supersedes =
            |it: &Rc<ViewChange>| it.sender() == change.sender() && it.view >= change.view;
        if self.has_reached(change.view) || self.view_changes.iter().any(supersedes) {
            return;
        }
        if !change.is_valid(&self.config) {
            return self.reject(from, 0, cx);
        }
        self.keep_view_change(change.clone());
        let views = || self.view_changes.iter().map(|it| it.view).filter(|&it| it > self.log.view);
        let has_support =
            |&view: &u64| views().filter(|&it| it >= view).count() > self.config.faults();
        match views().filter(has_support).max() {
            Some(view) => self.start_view_change(view, cx),
            None => self.announce_new_view(cx),
        }
    }

    /// Whether it has entered this view, or has left it behind.
    fn has_reached(&self, view: u64) -> bool {
        view < self.log.view || view == self.log.view && self.log.is_active
    }

    /// §4.4: with 2f view-change messages besides its own, the new primary proposes again every
    /// request that may have committed, and fills the gaps with null requests.
    fn announce_new_view(&mut self, cx: &mut Context<Node>) {
        let view = self.log.view;
        if self.log.is_active || self.primary() != self.me {
            return;
        }
        let changes: Vec<_> =
            self.view_changes.iter().filter(|it| it.view == view).cloned().collect();
        if changes.len() < self.config.quorum() {
            return;
        }
        let propose = |(sequence, old): (u64, Option<&PrePrepare>)| {
            PrePrepare::new(view, sequence, old.and_then(|old| old.request.clone()), cx)
        };
        let pre_prepares: Vec<_> = carried_over(&changes).into_iter().map(propose).collect();
        cx.event(Event::NewView)
            .epoch(view)
            .index(pre_prepares.last().map_or_default(|it| it.sequence))
            .emit();
        let new_view = NewView::new(view, changes, pre_prepares, cx);
        self.enter_view(&new_view, cx);
        self.multicast(&Message::NewView(new_view), cx);
    }

    /// §4.4: a backup repeats the primary's computation before it accepts a new view.
    pub(super) fn on_new_view(
        &mut self,
        from: NodeId,
        new_view: &Rc<NewView>,
        cx: &mut Context<Node>,
    ) {
        if self.has_reached(new_view.view) {
            return;
        }
        if !new_view.is_valid(&self.config) {
            return self.reject(from, 0, cx);
        }
        cx.event(Event::EnterView).epoch(new_view.view).emit();
        self.enter_view(new_view, cx);
    }

    /// §4.4: logs the checkpoint at min-s and the pre-prepares in O, and prepares each of them.
    fn enter_view(&mut self, new_view: &Rc<NewView>, cx: &mut Context<Node>) {
        if new_view.view > self.log.view {
            self.tallies.clear();
            self.early.clear();
            self.stop_view_timer(cx);
        }
        self.make_stable(&latest_stable(&new_view.view_changes), cx);
        self.store(Record::NewView(new_view.clone()), cx);
        for pre_prepare in &new_view.pre_prepares {
            self.cast_vote(Kind::Prepare, pre_prepare.sequence, cx);
            if let Some(request) = &pre_prepare.request {
                self.wait_for(request);
            }
        }
        for pre_prepare in core::mem::take(&mut self.early) {
            self.on_pre_prepare(self.primary(), &pre_prepare, cx);
        }
        self.postpone_status(cx);
    }
}
