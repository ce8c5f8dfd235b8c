//! Cluster membership (dissertation ch. 4): which configuration a server uses, and how a
//! leader changes it.

use super::{Context, Role, Server};
use crate::kit::Emit;
use crate::machine::Replicated;
use crate::process::{NodeId, WriteId};
use crate::raft::configuration::{Configuration, Servers, sorted};
use crate::raft::declare::{Admin, State};
use crate::raft::message::{Content, Entry};
use crate::raft::{Event, ReadMode, Rule};
use crate::renaming::hash_set;
use crate::segments::{Shared, Stretch};
use alloc::boxed::Box;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

/// "The algorithm waits a fixed number of rounds (such as 10)" (§4.2.1).
const ROUNDS_MAX: u32 = 10;

/// A membership change that the leader has accepted but not yet appended to its log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// The configuration to append.
    to: Configuration,
    /// Servers that must catch up before they become voters (§4.2.1).
    joining: Servers,
    /// The current catch-up round ends when the joining servers have this index.
    round_end: u64,
    /// When the current round began, in local µs.
    round_us: u64,
    /// The number of rounds started.
    rounds: u32,
}

impl Change {
    /// `members`, followed by the joining servers that are not among them.
    fn with_joining(&self, members: &[NodeId]) -> Servers {
        let new = self.joining.iter().filter(|server| !members.contains(server));
        members.iter().chain(new).copied().collect()
    }
}

impl Hash for Change {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.to.hash(state);
        hash_set(self.joining.iter(), state);
        (self.round_end, self.round_us, self.rounds).hash(state);
    }
}

impl<M: Replicated> Server<M> {
    // ---- The configuration in use (§4.1) ----

    /// "A server always uses the latest configuration in its log, regardless of whether the
    /// entry is committed" (paper, §6; dissertation §4.1).
    pub(in crate::raft) fn configuration(&self) -> &Configuration {
        let (_, latest) = &self.configurations[self.configurations.len() - 1];
        latest
    }

    /// The other servers in the configuration, and any that are catching up to join it. They
    /// receive this server's vote requests and entries.
    pub(super) fn peers(&self, cx: &Context<M>) -> impl Iterator<Item = NodeId> + use<M> {
        let (me, mut all) = (cx.id(), self.configuration().everyone());
        if let Some(change) = &self.change {
            all = change.with_joining(&all);
        }
        (0..all.len()).map(move |i| all[i]).filter(move |&server| server != me)
    }

    /// Whether the leader replicates to `server`.
    pub(super) fn is_peer(&self, server: NodeId) -> bool {
        let joins = |change: &Change| change.joining.contains(&server);
        self.configuration().has(server) || self.change.as_deref().is_some_and(joins)
    }

    /// Whether this server may start an election. Voters may, but learners and non-members may not.
    /// A server that the latest configuration removes may until that entry commits, because "it
    /// might still be needed until the C_new entry is committed" (§4.2.2).
    pub(super) fn may_campaign(&self, cx: &Context<M>) -> bool {
        let latest_index = self.configuration_index();
        let before = || self.configuration_at(latest_index.saturating_sub(1)).votes(cx.id());
        self.configuration().votes(cx.id()) || (latest_index > self.commit_index && before())
    }

    /// The state shown for a server in the follower role: follower, learner or non-member.
    pub(in crate::raft) fn passive_state(&self) -> State {
        let now = self.configuration();
        match (now.votes(self.me), now.has(self.me)) {
            (true, _) => State::Follower,
            (false, true) => State::Learner,
            (false, false) => State::Outside,
        }
    }

    /// The log index of the current configuration. That is the snapshot's last index if it came
    /// from a snapshot, and 0 for the initial one.
    fn configuration_index(&self) -> u64 {
        self.configurations.last().map_or_default(|(index, _)| *index)
    }

    /// Appends an entry to the in-memory log. A configuration takes effect immediately.
    pub(super) fn push(&mut self, entry: &Shared<Entry<M>>, write: WriteId) {
        let is_command = entry.command().is_some();
        self.log.push(entry, write);
        if !is_command {
            self.adopt_configuration(entry);
        }
    }

    /// Appends entries whose writes are numbered consecutively from `write`. A run of commands from
    /// the current term is appended in one step.
    pub(super) fn push_all(&mut self, entries: &Stretch<Entry<M>>, write: WriteId) {
        if entries.iter().all(|entry| entry.command().is_some() && entry.term == self.current_term)
        {
            self.log.extend(entries, self.current_term, write);
        } else {
            self.push_each(entries, write);
        }
    }

    fn push_each(&mut self, entries: &Stretch<Entry<M>>, write: WriteId) {
        for (entry, write) in entries.shared().zip(write.0..) {
            self.push(&entry, WriteId(write));
        }
    }

    /// Switches to the configuration in the entry just appended, if it has one.
    fn adopt_configuration(&mut self, entry: &Entry<M>) {
        if let Some(configuration) = entry.configuration() {
            self.configurations.push((self.log.last_index(), configuration.clone()));
        }
    }

    /// Removes the entries from `index` on. If that removes a configuration, "a server must be
    /// prepared to fall back to the previous configuration in its log" (§4.1).
    pub(super) fn truncate_log(&mut self, index: u64) {
        self.log.truncate_from(index);
        // Always keep the first configuration, which is the snapshot's or the initial one.
        let kept = self.configurations.iter().skip(1).filter(|(known, _)| *known < index).count();
        self.configurations.truncate(1 + kept);
    }

    /// The configuration in effect at `index`.
    pub(super) fn configuration_at(&self, index: u64) -> &Configuration {
        let later = self.configurations.iter().skip(1);
        let known = later.take_while(|(known, _)| *known <= index).count();
        &self.configurations[known].1
    }

    /// Replaces the configurations up to `index` with that of a snapshot.
    pub(super) fn forget_configurations(&mut self, index: u64, latest: Configuration) {
        self.configurations.retain(|(known, _)| *known > index);
        self.configurations.insert(0, (index, latest));
    }

    // ---- Operator commands ----

    /// Handles a command to add or remove one server (§4.1), or to replace any number of them by
    /// joint consensus (§4.3).
    pub(super) fn on_membership_command(
        &mut self,
        order: Admin,
        servers: &[u64],
        cx: &mut Context<M>,
    ) {
        if let Some(to) = self.configuration_after(order, servers).filter(|_| self.leads()) {
            self.begin_change(to, cx);
        }
    }

    /// The configuration that a membership command asks for, or `None` if it would change nothing
    /// or leave no voter.
    pub(super) fn configuration_after(
        &self,
        order: Admin,
        servers: &[u64],
    ) -> Option<Configuration> {
        let now = self.configuration();
        let named = sorted(servers.iter().map(|&server| NodeId(server as u16)));
        let without = |of: &Servers| -> Vec<NodeId> {
            of.iter().copied().filter(|server| !named.contains(server)).collect()
        };
        let with = |of: &Servers| of.iter().chain(named.iter()).copied().collect::<Vec<_>>();
        let to = match order {
            Admin::Add => Configuration::new(with(&now.voters), None, without(&now.learners)),
            Admin::Remove => Configuration::new(without(&now.voters), None, without(&now.learners)),
            Admin::Learner => Configuration::new(without(&now.voters), None, with(&now.learners)),
            _ => {
                let voters = now.voters.iter().copied();
                Configuration::new(voters, Some(named.clone()), without(&now.learners))
            }
        };
        let is_invalid =
            to == *now || to.joint.as_ref() == Some(&now.voters) || to.voters.is_empty();
        (!is_invalid).then_some(to)
    }

    // ---- The leader changes the configuration (§4.2, §4.3) ----

    /// Whether the leader has to refuse a new membership change for now.
    pub(super) fn is_busy(&self) -> bool {
        // Only one change may be in progress: the previous one must be committed first (§4.1).
        let busy = self.change.is_some()
            || self.configuration().joint.is_some()
            || self.configuration_index() > self.commit_index;
        // A new entry would put the transfer target's log behind, and could cost it the election.
        let is_transferring = self.transfer_target().is_some();
        is_transferring || (busy && self.config.rules.is_on(Rule::OneChange))
    }

    /// Starts a membership change. New voters catch up before the configuration is appended.
    fn begin_change(&mut self, to: Configuration, cx: &mut Context<M>) {
        if self.is_busy() {
            cx.event(Event::Busy).epoch(self.current_term).index(self.configuration_index()).emit();
            return;
        }
        let now = self.configuration();
        let new = |server: &NodeId| to.votes(*server) && !now.votes(*server);
        let joining = sorted(to.everyone().iter().copied().filter(new));
        let fresh: Vec<NodeId> = joining.iter().copied().filter(|&s| !now.has(s)).collect();
        let (round_end, round_us) = (self.log.last_index(), cx.now_us());
        self.change = Some(Box::new(Change { to, joining, round_end, round_us, rounds: 1 }));
        for server in fresh {
            cx.event(Event::CatchUp).peer(server).epoch(self.current_term).index(round_end).emit();
            self.start_replicating_to(server, cx);
        }
        self.advance_change(cx);
    }

    /// Resets the progress of a newly added server, and starts probing its log.
    fn start_replicating_to(&mut self, server: NodeId, cx: &mut Context<M>) {
        let initial = self.initial_progress(cx);
        if let Role::Leader(all) = &mut self.role
            && server != cx.id()
            && let Some(progress) = all.get_mut(server.index())
        {
            *progress = initial;
            self.send_entries(server, cx);
        }
    }

    /// Advances a membership change if it can. Called whenever a follower acknowledges entries or
    /// the commit index moves.
    pub(super) fn advance_change(&mut self, cx: &mut Context<M>) {
        let now = self.configuration();
        if self.change.is_some() || now.joint.is_some() || !now.votes(cx.id()) {
            self.take_next_step(cx);
        }
    }

    fn take_next_step(&mut self, cx: &mut Context<M>) {
        if !matches!(self.role, Role::Leader(_)) {
            return;
        }
        let committed = self.configuration_index() <= self.commit_index;
        let is_transferring = self.transfer_target().is_some();
        if committed
            && !is_transferring
            && let Some(new) = self.configuration().joint.clone()
        {
            // "Once C_old,new has been committed ... it is now safe for the leader to create a
            // log entry describing C_new" (§4.3).
            let learners = self.configuration().learners.clone();
            let to = Configuration::new(new.iter().copied(), None, learners.iter().copied());
            self.append_configuration(to, cx);
        } else if committed && !self.configuration().votes(cx.id()) {
            // "A leader that is removed from the configuration steps down once the C_new entry
            // is committed" (§4.2.2).
            cx.event(Event::Leave)
                .epoch(self.current_term)
                .index(self.configuration_index())
                .emit();
            self.become_follower(None, cx);
        } else if self.change.is_some()
            && !is_transferring
            && self.has_own_commit(cx)
            && self.has_caught_up(cx)
            && let Some(change) = self.change.take()
        {
            self.append_configuration(change.to, cx);
        }
    }

    /// "A leader may not append a new configuration entry until it has committed an entry from its
    /// current term" (Ongaro on raft-dev, 2015). Otherwise two leaders could each make a different
    /// single-server change to the same configuration, and their majorities might not overlap.
    /// Appends a no-op if the log has no entry from this term.
    fn has_own_commit(&mut self, cx: &mut Context<M>) -> bool {
        let own = |term: Option<u64>| term == Some(self.current_term);
        if !self.config.rules.is_on(Rule::OwnTermChange) || own(self.log.term_at(self.commit_index))
        {
            return true;
        }
        if !own(Some(self.log.last_term())) {
            self.append_entry(Content::Nothing, cx);
            self.send_new_entries(cx);
            self.update_own_match_index(cx);
        }
        false
    }

    /// "The replication of entries to the new server is split into rounds. Each round replicates
    /// all the log entries present in the leader's log at the start of the round. ... If the last
    /// round lasts less than an election timeout, then the leader adds the new server to the
    /// cluster" (§4.2.1).
    fn has_caught_up(&mut self, cx: &mut Context<M>) -> bool {
        let last_index = self.log.last_index();
        let (Some(change), Role::Leader(all)) = (&mut self.change, &self.role) else {
            return false;
        };
        // Having the entries is not enough. A dead server trivially matches an empty log, and a
        // learner may have died since it caught up. The server must also have responded recently.
        let is_caught_up = |server: &NodeId| {
            let progress = &all[server.index()];
            let answered = progress.matched > 0 || !progress.probing;
            let silent_us = cx.now_us() - progress.heard_us;
            progress.matched >= change.round_end
                && answered
                && silent_us < self.config.election_us.0
        };
        if !change.joining.iter().all(is_caught_up) {
            return false;
        }
        if cx.now_us() - change.round_us < self.config.election_us.0 {
            return true;
        }
        (change.round_end, change.round_us) = (last_index, cx.now_us());
        change.rounds += 1;
        false
    }

    /// "Otherwise, the leader aborts the configuration change with an error" (§4.2.1). This happens
    /// if a new server is too slow or does not respond. Checked on every heartbeat.
    pub(super) fn give_up_change(&mut self, cx: &mut Context<M>) {
        let Some(change) = &self.change else { return };
        let timeout_us = u64::from(ROUNDS_MAX) * self.config.election_us.1;
        let late = cx.now_us() - change.round_us > timeout_us;
        if late || change.rounds > ROUNDS_MAX {
            cx.event(Event::GiveUpChange).epoch(self.current_term).index(change.round_end).emit();
            self.change = None;
        }
    }

    /// "When the leader receives a request to add or remove a server ..., it appends the new
    /// configuration as an entry in its log and replicates that entry using the normal Raft
    /// mechanism. The new configuration takes effect on each server as soon as it is added to
    /// that server's log" (§4.1).
    fn append_configuration(&mut self, to: Configuration, cx: &mut Context<M>) {
        let before = self.configuration().clone();
        let event = if to.joint.is_some() { Event::Joint } else { Event::Change };
        self.append_entry(Content::Configuration(Box::new(to.clone())), cx);
        cx.event(event).epoch(self.current_term).index(self.log.last_index()).emit();
        self.send_new_entries(cx);
        // Learners skip the catch-up rounds, so replication to them starts here.
        for &server in to.learners.iter().filter(|&&server| !before.has(server)) {
            self.start_replicating_to(server, cx);
        }
        self.update_own_match_index(cx);
    }

    // ---- A leader's first entry ----

    /// Whether a new leader must append a no-op. It learns what is committed only by committing an
    /// entry from its own term (§5.4.2). Until then it cannot serve reads (dissertation §6.4),
    /// change the configuration (Ongaro 2015) or finish a change that its predecessor began.
    pub(super) fn needs_no_op(&self) -> bool {
        let unsettled =
            self.configuration_index() > self.commit_index || self.configuration().joint.is_some();
        self.config.no_op || self.config.reads != ReadMode::Log || unsettled
    }
}
