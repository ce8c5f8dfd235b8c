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

/// A change of the configuration that a leader was told to bring about, until it is in its log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// What the next configuration entry says.
    to: Configuration,
    /// Servers that catch up before they are added (§4.2.1).
    joining: Servers,
    /// The round lasts until they have the log up to here.
    round_end: u64,
    /// Local time at which it began, µs.
    round_us: u64,
    /// Rounds begun.
    rounds: u32,
}

impl Change {
    /// These members, and behind them the others that catch up.
    fn behind(&self, members: &[NodeId]) -> Servers {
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

    /// The other servers that a server asks for votes, or a leader sends entries to: those of
    /// its configuration, and those that catch up to be added to it.
    pub(super) fn peers(&self, cx: &Context<M>) -> impl Iterator<Item = NodeId> + use<M> {
        let (me, mut all) = (cx.id(), self.configuration().everyone());
        if let Some(change) = &self.change {
            all = change.behind(&all);
        }
        (0..all.len()).map(move |place| all[place]).filter(move |&server| server != me)
    }

    /// Whether a leader sends entries to a server.
    pub(super) fn is_peer(&self, server: NodeId) -> bool {
        let joins = |change: &Change| change.joining.contains(&server);
        self.configuration().has(server) || self.change.as_deref().is_some_and(joins)
    }

    /// Whether a server whose election timeout elapses asks for votes: a voter does, a learner
    /// does not, and neither does one outside. One that the latest configuration leaves out
    /// does until that is committed: "it might still be needed until the C_new entry is
    /// committed" (§4.2.2).
    pub(super) fn may_campaign(&self, cx: &Context<M>) -> bool {
        let latest_index = self.configuration_index();
        let before = || self.configuration_at(latest_index.saturating_sub(1)).votes(cx.id());
        self.configuration().votes(cx.id()) || (latest_index > self.commit_index && before())
    }

    /// Its state by the declaration, when it neither leads nor seeks votes: a voter follows.
    pub(in crate::raft) fn standing(&self) -> State {
        let now = self.configuration();
        match (now.votes(self.me), now.has(self.me)) {
            (true, _) => State::Follower,
            (false, true) => State::Learner,
            (false, false) => State::Outside,
        }
    }

    /// Index of the configuration in use; of the snapshot, or 0, when it stands in no entry.
    fn configuration_index(&self) -> u64 {
        self.configurations.last().map_or(0, |(index, _)| *index)
    }

    /// An entry at the end of the log: a configuration counts from here on.
    pub(super) fn push(&mut self, entry: &Shared<Entry<M>>, write: WriteId) {
        let is_command = entry.command().is_some();
        self.log.push(entry, write);
        if !is_command {
            self.adopt(entry);
        }
    }

    /// As `push` for each, with writes from this one on. Commands of the current term go in at once.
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

    /// The configuration of the last entry, if it has one.
    fn adopt(&mut self, entry: &Entry<M>) {
        if let Some(configuration) = entry.configuration() {
            self.configurations.push((self.log.last_index(), configuration.clone()));
        }
    }

    /// The log ends before `index`: "in this case, a server must be prepared to fall back to
    /// the previous configuration in its log" (§4.1).
    pub(super) fn cut(&mut self, index: u64) {
        self.log.truncate_from(index);
        // The first one stands for the snapshot, or for the start.
        let kept = self.configurations.iter().skip(1).filter(|(known, _)| *known < index).count();
        self.configurations.truncate(1 + kept);
    }

    /// The latest configuration as of an entry.
    pub(super) fn configuration_at(&self, index: u64) -> &Configuration {
        let behind = self.configurations.iter().skip(1);
        let known = behind.take_while(|(known, _)| *known <= index).count();
        &self.configurations[known].1
    }

    /// A snapshot up to `index` replaces the configurations up to there.
    pub(super) fn forget_configurations(&mut self, index: u64, latest: Configuration) {
        self.configurations.retain(|(known, _)| *known > index);
        self.configurations.insert(0, (index, latest));
    }

    // ---- What an operator wants ----

    /// An order to change the members: one server (§4.1), or any number of them by joint
    /// consensus (§4.3).
    pub(super) fn on_members_order(&mut self, order: Admin, servers: &[u64], cx: &mut Context<M>) {
        if let Some(to) = self.configuration_after(order, servers).filter(|_| self.leads()) {
            self.begin_change(to, cx);
        }
    }

    /// The configuration that a membership command asks for; none if it would change nothing or
    /// leave no voter.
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
        let nothing = to == *now || to.joint.as_ref() == Some(&now.voters) || to.voters.is_empty();
        (!nothing).then_some(to)
    }

    // ---- The leader changes the configuration (§4.2, §4.3) ----

    /// Whether the leader has to refuse a new membership change for now.
    pub(super) fn is_busy(&self) -> bool {
        // One at a time: the next change begins when the one before is committed (§4.1).
        let busy = self.change.is_some()
            || self.configuration().joint.is_some()
            || self.configuration_index() > self.commit_index;
        // An entry that the target of a transfer lacks would take its votes from it.
        let hands_over = self.transfer_target().is_some();
        hands_over || (busy && self.config.rules.is_on(Rule::OneChange))
    }

    /// Catches up who is new, then appends the configuration.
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
            self.begin_with(server, cx);
        }
        self.advance_change(cx);
    }

    /// Nothing is known of a server that the leader sends entries to from here on.
    fn begin_with(&mut self, server: NodeId, cx: &mut Context<M>) {
        let unknown = self.unknown_progress(cx);
        if let Role::Leader(all) = &mut self.role
            && server != cx.id()
            && let Some(progress) = all.get_mut(server.index())
        {
            *progress = unknown;
            self.send_entries(server, cx);
        }
    }

    /// Goes on with a change, as far as it can go now: asked whenever a follower has stored
    /// something or something is committed.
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
        let hands_over = self.transfer_target().is_some();
        if committed
            && !hands_over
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
            && !hands_over
            && self.has_own_commit(cx)
            && self.has_caught_up(cx)
            && let Some(change) = self.change.take()
        {
            self.append_configuration(change.to, cx);
        }
    }

    /// "A leader may not append a new configuration entry until it has committed an entry from
    /// its current term" (Ongaro on raft-dev, 2015): else two configurations that differ from
    /// the one before by one server each need have no server in common that knows of both.
    fn has_own_commit(&mut self, cx: &mut Context<M>) -> bool {
        let own = |term: Option<u64>| term == Some(self.current_term);
        if !self.config.rules.is_on(Rule::OwnTermChange) || own(self.log.term_at(self.commit_index))
        {
            return true;
        }
        if !own(Some(self.log.last_term())) {
            self.append_entry(Content::Nothing, cx);
            self.send_new_entries(cx);
            self.count_own_disk(cx);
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
        // Having the entries is not enough: a dead server has all of an empty log, and a learner
        // may have died since it caught up. The server must also have answered recently.
        let has = |server: &NodeId| {
            let progress = &all[server.index()];
            let answered = progress.matched > 0 || !progress.probing;
            let silent_us = cx.now_us() - progress.heard_us;
            progress.matched >= change.round_end
                && answered
                && silent_us < self.config.election_us.0
        };
        if !change.joining.iter().all(has) {
            return false;
        }
        if cx.now_us() - change.round_us < self.config.election_us.0 {
            return true;
        }
        (change.round_end, change.round_us) = (last_index, cx.now_us());
        change.rounds += 1;
        false
    }

    /// "Otherwise, the leader aborts the configuration change with an error": when the new
    /// server is too slow, or does not answer at all (§4.2.1). Asked with every heartbeat.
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
        // Learners are added without a round before.
        for &server in to.learners.iter().filter(|&&server| !before.has(server)) {
            self.begin_with(server, cx);
        }
        self.count_own_disk(cx);
    }

    // ---- A leader's first entry ----

    /// Whether a leader begins its term with an entry without content: only an entry of its
    /// own term tells it what is committed (§5.4.2), and until then it may neither answer
    /// reads (dissertation §6.4) nor change the configuration (Ongaro 2015), nor can it finish a
    /// change that its predecessor has begun.
    pub(super) fn needs_no_op(&self) -> bool {
        let unsettled =
            self.configuration_index() > self.commit_index || self.configuration().joint.is_some();
        self.config.no_op || self.config.reads != ReadMode::Log || unsettled
    }
}
