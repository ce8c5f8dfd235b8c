//! The algorithm at one node, and the acknowledgements that let it skip a dead successor.

use super::Node;
use super::declare::{Config, Event, Message, Rule, State, Timer, Token};
use crate::kit::*;
use alloc::vec;
use core::cmp::Ordering;

/// A token that its receiver has not acknowledged yet.
#[derive(Clone, Copy, Debug)]
struct Unacknowledged {
    token: Token,
    to: NodeId,
    due_us: u64,
}

/// A node's memory. It stores nothing on disk.
#[derive(Clone, Debug)]
pub struct Member {
    pub(super) config: Rc<Config>,
    pub(super) id: u64,
    pub(super) state: State,
    /// The node itself exactly if it leads, and `None` during an election.
    pub(super) leader: Option<NodeId>,
    /// When its latest candidacy began. An older token of its own cannot make it win.
    candidacy_us: u64,
    /// In the order in which they fall due.
    unacknowledged: Vec<Unacknowledged>,
    /// For each origin, the `sent_us` and `hops` of its latest candidacy and announcement.
    latest: Vec<[(u64, u64); 2]>,
}

impl Member {
    fn enter(&mut self, state: State, leader: Option<NodeId>, cx: &mut Context<Node>) {
        (self.state, self.leader) = (state, leader);
        if state == State::Leader {
            cx.cancel_timer(Timer::Silence);
        } else {
            cx.set_timer(Timer::Silence, self.config.silence_us(cx.servers()));
        }
    }

    fn start_election(&mut self, cx: &mut Context<Node>) {
        cx.event(Event::Election).epoch(self.id).emit();
        self.enter(State::Candidate, None, cx);
        self.candidacy_us = cx.now_us();
        self.send_own_id(false, cx);
    }

    fn announce(&mut self, cx: &mut Context<Node>) {
        cx.set_timer(Timer::Heartbeat, self.config.heartbeat_us);
        self.send_own_id(true, cx);
    }

    fn send_own_id(&mut self, is_elected: bool, cx: &mut Context<Node>) {
        let token =
            Token { id: self.id, origin: cx.id(), is_elected, sent_us: cx.now_us(), hops: 0 };
        self.pass(token, cx.id(), cx);
    }

    /// How a token's ID compares with this node's.
    fn compare(&self, token: &Token, me: NodeId) -> Ordering {
        let by_id = token.id.cmp(&self.id);
        if self.config.rules.is_on(Rule::BreakTies) {
            by_id.then(token.origin.cmp(&me))
        } else {
            by_id
        }
    }

    fn on_election(&mut self, token: Token, cx: &mut Context<Node>) {
        let (rules, order) = (self.config.rules, self.compare(&token, cx.id()));
        let is_stale = token.origin == cx.id() && token.sent_us != self.candidacy_us;
        let is_own = order == Ordering::Equal || !rules.is_on(Rule::WinOnOwnId);
        if self.state == State::Candidate && is_own && !is_stale {
            cx.event(Event::Leader).epoch(self.id).emit();
            self.enter(State::Leader, Some(cx.id()), cx);
            self.announce(cx);
        } else if order == Ordering::Greater {
            // A leader steps down here, before the larger ID can complete its lap.
            self.enter(State::Beaten, None, cx);
            self.forward(token, cx);
        } else if order == Ordering::Less && rules.is_on(Rule::DiscardSmaller) {
            cx.event(Event::Discard).epoch(token.id).emit();
            self.challenge(cx);
        } else if order == Ordering::Less {
            self.challenge(cx);
            self.forward(token, cx);
        }
    }

    fn forward(&mut self, token: Token, cx: &mut Context<Node>) {
        cx.event(Event::Forward).epoch(token.id).emit();
        self.pass(token, cx.id(), cx);
    }

    /// Stands against a smaller ID, unless this node already leads or takes part in an election.
    fn challenge(&mut self, cx: &mut Context<Node>) {
        if self.state == State::Follower {
            self.start_election(cx);
        }
    }

    fn on_elected(&mut self, token: Token, cx: &mut Context<Node>) {
        match self.compare(&token, cx.id()) {
            Ordering::Greater => {
                if self.leader != Some(token.origin) {
                    cx.event(Event::Follow).peer(token.origin).emit();
                }
                self.enter(State::Follower, Some(token.origin), cx);
                self.pass(token, cx.id(), cx);
            }
            // This node was down or cut off during that election.
            Ordering::Less => self.challenge(cx),
            Ordering::Equal => {}
        }
    }

    /// Sends a token to the node that follows `after` in the ring.
    fn pass(&mut self, token: Token, after: NodeId, cx: &mut Context<Node>) {
        let token = Token { hops: token.hops + 1, ..token };
        let to = NodeId((after.0 + 1) % cx.servers());
        if token.hops > cx.servers().into() && self.config.rules.is_on(Rule::LapLimit) {
            cx.event(Event::Expire).epoch(token.id).emit();
        } else if to == cx.id() {
            self.receive(token, cx);
        } else {
            let kind = if token.is_elected { Message::Elected } else { Message::Election };
            cx.send(to, kind(token), WriteId::NONE);
            let due_us = cx.now_us() + self.config.ack_us;
            self.unacknowledged.push(Unacknowledged { token, to, due_us });
            self.set_ack_timer(cx);
        }
    }

    /// Handles each token once. Skipping a node that was only slow makes a second copy of it.
    fn receive(&mut self, token: Token, cx: &mut Context<Node>) {
        let latest = &mut self.latest[token.origin.index()][usize::from(token.is_elected)];
        if (token.sent_us, token.hops) <= *latest {
            return;
        }
        *latest = (token.sent_us, token.hops);
        if token.is_elected { self.on_elected(token, cx) } else { self.on_election(token, cx) }
    }

    fn set_ack_timer(&self, cx: &mut Context<Node>) {
        match self.unacknowledged.first() {
            Some(oldest) => cx.set_timer(Timer::Ack, oldest.due_us.saturating_sub(cx.now_us())),
            None => cx.cancel_timer(Timer::Ack),
        }
    }

    fn skip_successor(&mut self, cx: &mut Context<Node>) {
        if cx.ensure(!self.unacknowledged.is_empty(), "the ack timer runs only for a sent token") {
            let Unacknowledged { token, to, .. } = self.unacknowledged.remove(0);
            cx.event(Event::Skip).peer(to).emit();
            self.set_ack_timer(cx);
            self.pass(token, to, cx);
        }
    }
}

impl Actor<Node> for Member {
    fn boot(config: &Rc<Config>, _: Disk<()>, cx: &mut Context<Node>) -> Result<Self, BootError> {
        cx.set_timer(Timer::Silence, config.silence_us(cx.servers()));
        Ok(Member {
            config: config.clone(),
            id: config.id_of(cx.id(), cx.servers()),
            state: State::Follower,
            leader: None,
            candidacy_us: 0,
            unacknowledged: Vec::new(),
            latest: vec![[(0, 0); 2]; cx.servers().into()],
        })
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match *message {
            Message::Election(token) | Message::Elected(token) => {
                cx.send(from, Message::Ack(token), WriteId::NONE);
                self.receive(token, cx);
            }
            Message::Ack(token) => {
                self.unacknowledged.retain(|sent| (sent.token, sent.to) != (token, from));
                self.set_ack_timer(cx);
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Silence => self.start_election(cx),
            Timer::Ack => self.skip_successor(cx),
            Timer::Heartbeat if self.state == State::Leader => self.announce(cx),
            Timer::Heartbeat => {}
        }
    }

    fn status(&self) -> NodeStatus {
        self.state.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection { arc: Some(Timer::Silence), ..Inspection::showing(self.id) }
            .field("id", self.id)
            .field("follows", self.leader.map_or("none".to_string(), server_name))
    }
}
