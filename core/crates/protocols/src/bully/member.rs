//! The algorithm at one node.

use super::Node;
use super::declare::{Config, Event, Message, Rule, State, Timer};
use crate::kit::*;

/// A node's memory. It stores nothing on disk.
#[derive(Clone, Debug)]
pub struct Member {
    pub(super) config: Rc<Config>,
    pub(super) state: State,
    /// The node itself exactly if it leads, and `None` during an election.
    pub(super) leader: Option<NodeId>,
}

impl Member {
    /// Changes state, and replaces the old state's timeout with that of the new one.
    fn enter(&mut self, state: State, leader: Option<NodeId>, cx: &mut Context<Node>) {
        if let Some((timer, _)) = self.timeout() {
            cx.cancel_timer(timer);
        }
        (self.state, self.leader) = (state, leader);
        if let Some((timer, delay_us)) = self.timeout() {
            cx.set_timer(timer, delay_us);
        }
    }

    fn timeout(&self) -> Option<(Timer, u64)> {
        let Config { rules, silence_us, answer_us, coordinator_us, .. } = *self.config;
        match self.state {
            State::Follower => Some((Timer::Silence, silence_us)),
            State::Candidate if rules.is_on(Rule::WaitForRoundTrip) => {
                Some((Timer::Answer, answer_us))
            }
            State::Candidate => Some((Timer::Answer, answer_us / 4)),
            State::Waiting if rules.is_on(Rule::SecondTimeout) => {
                Some((Timer::Coordinator, coordinator_us))
            }
            State::Waiting | State::Leader => None,
        }
    }

    /// Asks every higher node, even one that seems dead, because it may have restarted.
    fn start_election(&mut self, cx: &mut Context<Node>) {
        let me = cx.id();
        cx.event(Event::Election).emit();
        self.enter(State::Candidate, None, cx);
        send_all(cx.peers().filter(|&peer| peer > me), Message::Election, cx);
        if me.0 + 1 == cx.servers() {
            self.win(cx);
        }
    }

    fn win(&mut self, cx: &mut Context<Node>) {
        cx.ensure(self.state == State::Candidate, "only a candidate can win");
        cx.event(Event::Leader).emit();
        self.enter(State::Leader, Some(cx.id()), cx);
        send_all((0..cx.id().0).map(NodeId), Message::Coordinator, cx);
    }

    fn on_election(&mut self, from: NodeId, cx: &mut Context<Node>) {
        cx.send(from, Message::Answer, WriteId::NONE);
        match self.state {
            State::Leader => cx.send(from, Message::Coordinator, WriteId::NONE),
            State::Follower => self.start_election(cx),
            _ if !self.config.rules.is_on(Rule::OneElection) => self.start_election(cx),
            State::Candidate | State::Waiting => {}
        }
    }

    fn on_answer(&mut self, from: NodeId, cx: &mut Context<Node>) {
        if self.state == State::Candidate {
            cx.event(Event::Yield).peer(from).emit();
            self.enter(State::Waiting, None, cx);
        }
    }

    /// A heartbeat repeats the announcement, so it also ends a split brain after a partition.
    fn on_heartbeat(&mut self, from: NodeId, cx: &mut Context<Node>) {
        let is_rightful = from > cx.id() || !self.config.rules.is_on(Rule::TakeOver);
        if is_rightful && self.leader.is_none_or(|leader| from >= leader) {
            self.follow(from, cx);
        }
    }

    fn follow(&mut self, leader: NodeId, cx: &mut Context<Node>) {
        if self.state == State::Leader {
            cx.event(Event::StepDown).peer(leader).emit();
        }
        if self.leader != Some(leader) {
            cx.event(Event::Follow).peer(leader).emit();
        }
        self.enter(State::Follower, Some(leader), cx);
    }
}

impl Actor<Node> for Member {
    fn boot(config: &Rc<Config>, _: Disk<()>, cx: &mut Context<Node>) -> Result<Self, BootError> {
        let mut member = Member { config: config.clone(), state: State::Follower, leader: None };
        cx.set_timer(Timer::Heartbeat, config.heartbeat_us);
        if cx.now_us() == 0 {
            // A run begins with the highest node in charge.
            let highest = NodeId(cx.servers() - 1);
            let state = if cx.id() == highest { State::Leader } else { State::Follower };
            member.enter(state, Some(highest), cx);
        } else if config.rules.is_on(Rule::TakeOver) {
            member.start_election(cx);
        } else {
            member.enter(State::Follower, None, cx);
        }
        Ok(member)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Election => self.on_election(from, cx),
            Message::Answer => self.on_answer(from, cx),
            Message::Coordinator => self.follow(from, cx),
            Message::Heartbeat => self.on_heartbeat(from, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Silence if self.state == State::Follower => self.start_election(cx),
            Timer::Silence => {}
            Timer::Answer => self.win(cx),
            Timer::Coordinator => {
                cx.event(Event::NoWinner).emit();
                self.start_election(cx);
            }
            Timer::Heartbeat => {
                cx.set_timer(Timer::Heartbeat, self.config.heartbeat_us);
                if self.state == State::Leader {
                    send_all(cx.peers(), Message::Heartbeat, cx);
                }
            }
        }
    }

    fn status(&self) -> NodeStatus {
        self.state.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let leader = self.leader.map_or("none".to_string(), server_name);
        Inspection { arc: self.timeout().map(|(timer, _)| timer), ..Inspection::default() }
            .field("follows", leader)
    }
}
