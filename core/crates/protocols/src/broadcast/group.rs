//! The delivery orders: decides when a process may deliver the messages it has received. This is a
//! deterministic state machine, independent of the network. Its inputs are the disk records, so
//! replaying them after a restart restores its state.
//!
//! FIFO order uses each sender's sequence numbers. Causal order uses vector clocks that count
//! delivered messages (Birman, Schiper and Stephenson, "Lightweight Causal and Atomic Group
//! Multicast", TOCS 9(3), 1991). Total order uses Lamport timestamps (CACM 21(7), 1978) over FIFO
//! streams, and every process acknowledges each message to all the others.

use super::message::{Item, Post};
use super::{Order, Rule, Rules};
use crate::chunks::Chunked;
use crate::machine::Text;
use crate::process::{NodeId, RequestId};
use alloc::rc::Rc;
use alloc::vec::Vec;

/// A message that has arrived but cannot be delivered yet.
pub struct HeldBack {
    /// The process that broadcast it.
    pub origin: NodeId,
    /// The message's text.
    pub text: Text,
    /// The processes it is waiting for, each with the number of its next message. In total order,
    /// any item with a later timestamp from that process is enough.
    pub lacks: Vec<(NodeId, u64)>,
}

/// A message that has been delivered.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Delivered {
    /// The process that broadcast it.
    pub origin: NodeId,
    /// Its sequence number at that process.
    pub number: u64,
    /// The message's text.
    pub text: Text,
    /// The client request that caused the broadcast. Set only at the process that broadcast it.
    pub request: Option<RequestId>,
}

/// An entry in the hold-back queue.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Waiting {
    origin: NodeId,
    number: u64,
    post: Post,
}

/// Puts one sender's items back into sequence order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Stream {
    /// All items up to this sequence number have been processed.
    taken: u64,
    early: Vec<(u64, Item)>,
}

/// One process's view of the group.
#[derive(Clone, Debug)]
pub struct Group {
    id: NodeId,
    order: Order,
    rules: Rules,
    /// This process's own items, in order. Sequence numbers start at 1.
    pub own: Chunked<Item>,
    /// The client request, if any, behind each item in `own`.
    requests: Chunked<Option<RequestId>>,
    streams: Vec<Stream>,
    /// The Lamport clock.
    clock: u64,
    /// Causal order: by process, how many of its messages have been delivered.
    vector: Vec<u64>,
    /// Total order: the latest timestamp received from each process.
    heard: Vec<u64>,
    /// The hold-back queue, in arrival order for causal delivery and by timestamp for total order.
    waiting: Vec<Waiting>,
    /// Causal order: the delivered messages of each process, kept so that they can be relayed.
    posts: Vec<Chunked<Post>>,
    /// The delivered messages, in delivery order.
    pub delivered: Chunked<Delivered>,
}

impl Group {
    /// The initial state of process `id` in a group of `servers` processes.
    pub fn new(id: NodeId, servers: u16, order: Order, rules: Rules) -> Group {
        let servers = usize::from(servers);
        Group {
            id,
            order,
            rules,
            own: Chunked::default(),
            requests: Chunked::default(),
            streams: alloc::vec![Stream::default(); servers],
            clock: 0,
            vector: alloc::vec![0; servers],
            heard: alloc::vec![0; servers],
            waiting: Vec::new(),
            posts: alloc::vec![Chunked::default(); if order == Order::Causal { servers } else { 0 }],
            delivered: Chunked::default(),
        }
    }

    /// Broadcasts `text` as this process's next item, and returns its sequence number.
    pub fn post(&mut self, text: Text, request: Option<RequestId>) -> u64 {
        self.clock += 1; // Lamport's IR1
        let mut vector: Rc<[u64]> = Rc::new([]);
        if self.order == Order::Causal {
            // The sender counts its own message; it delivers it at once.
            let mut counts = self.vector.clone();
            counts[self.id.index()] += 1;
            vector = counts.into();
        }
        let post = Post { text, time: self.clock, vector };
        self.own.push(Item::Post(post.clone()));
        self.requests.push(request);
        let number = self.own.len() as u64;
        match self.order {
            Order::Total => {
                self.enqueue(Waiting { origin: self.id, number, post });
                self.deliver_in_total_order();
            }
            _ => self.deliver(self.id, number, post),
        }
        number
    }

    /// Processes an item from another process. The caller must filter out duplicates.
    pub fn take(&mut self, origin: NodeId, number: u64, item: &Item) {
        match (self.order, item) {
            (Order::None, Item::Post(post)) => self.deliver(origin, number, post.clone()),
            (Order::Causal, Item::Post(post)) => {
                self.waiting.push(Waiting { origin, number, post: post.clone() });
                self.deliver_in_causal_order();
            }
            (Order::Fifo, _) if !self.rules.is_on(Rule::InSequence) => {
                self.take_next(origin, number, item);
            }
            (Order::Fifo | Order::Total, _) => self.take_in_sequence(origin, number, item),
            (_, Item::Stamp(_)) => {}
        }
    }

    fn take_in_sequence(&mut self, origin: NodeId, number: u64, item: &Item) {
        let stream = &mut self.streams[origin.index()];
        if number <= stream.taken {
            return;
        }
        stream.early.push((number, item.clone()));
        loop {
            let stream = &mut self.streams[origin.index()];
            let next = stream.taken + 1;
            let Some(index) = stream.early.iter().position(|(number, _)| *number == next) else {
                return;
            };
            let (number, item) = stream.early.swap_remove(index);
            stream.taken = next;
            self.take_next(origin, number, &item);
        }
    }

    /// Processes the next item of a sender's stream.
    fn take_next(&mut self, origin: NodeId, number: u64, item: &Item) {
        match (self.order, item) {
            (Order::Total, Item::Post(post)) => {
                self.observe_timestamp(origin, post.time);
                self.enqueue(Waiting { origin, number, post: post.clone() });
                // Acknowledge to everyone, promising that all future items will have later
                // timestamps.
                self.clock += 1;
                self.own.push(Item::Stamp(self.clock));
                self.requests.push(None);
                self.deliver_in_total_order();
            }
            (Order::Total, Item::Stamp(time)) => {
                self.observe_timestamp(origin, *time);
                self.deliver_in_total_order();
            }
            (_, Item::Post(post)) => self.deliver(origin, number, post.clone()),
            (_, Item::Stamp(_)) => {}
        }
    }

    /// Lamport's rule IR2: advances the clock past the timestamp of a received item.
    fn observe_timestamp(&mut self, origin: NodeId, time: u64) {
        self.clock = self.clock.max(time) + 1;
        let heard = &mut self.heard[origin.index()];
        *heard = (*heard).max(time);
    }

    /// Inserts a message into the hold-back queue, ordered by timestamp and then by sender.
    fn enqueue(&mut self, waiting: Waiting) {
        let ties = self.rules.is_on(Rule::Ties);
        let before = |known: &Waiting| {
            if ties {
                (known.post.time, known.origin) < (waiting.post.time, waiting.origin)
            } else {
                known.post.time <= waiting.post.time
            }
        };
        let index = self.waiting.partition_point(before);
        self.waiting.insert(index, waiting);
    }

    /// Total order: delivers the head of the queue for as long as no earlier message can still
    /// arrive. That holds once every process has sent a later timestamp. The message's own sender
    /// is exempt, because its stream is FIFO.
    fn deliver_in_total_order(&mut self) {
        while let Some(first) = self.waiting.first() {
            let stamp = (first.post.time, first.origin);
            let later = |(index, &time): (usize, &u64)| {
                let node = NodeId(index as u16);
                let time = if node == self.id { self.clock } else { time };
                let passes = if self.rules.is_on(Rule::Ties) {
                    (time, node) > stamp
                } else {
                    time >= stamp.0
                };
                node == first.origin || passes
            };
            let all = self.heard.iter().enumerate().all(later);
            if !all && self.rules.is_on(Rule::HearAll) {
                return;
            }
            let Waiting { origin, number, post } = self.waiting.remove(0);
            self.deliver(origin, number, post);
        }
    }

    /// Causal order: delivers every message whose causes have been delivered. A message from
    /// process j with vector V is ready when `V[j]` is one more than the local count for j, and
    /// every other `V[k]` is at most the local count for k.
    fn deliver_in_causal_order(&mut self) {
        let has_causes =
            |group: &Group, waiting: &Waiting| {
                let of = waiting.origin.index();
                let counts = waiting.post.vector.iter().zip(&group.vector).enumerate();
                !group.rules.is_on(Rule::AfterCauses)
                    || counts.into_iter().all(|(k, (theirs, own))| {
                        if k == of { *theirs == own + 1 } else { theirs <= own }
                    })
            };
        while let Some(index) = self.waiting.iter().position(|one| has_causes(self, one)) {
            let Waiting { origin, number, post } = self.waiting.remove(index);
            self.deliver(origin, number, post);
        }
    }

    fn deliver(&mut self, origin: NodeId, number: u64, post: Post) {
        self.vector[origin.index()] += 1;
        if let Some(posts) = self.posts.get_mut(origin.index())
            && posts.len() as u64 + 1 == number
        {
            posts.push(post.clone());
        }
        let own = if origin == self.id { self.requests.get(number as usize - 1) } else { None };
        let request = own.copied().flatten();
        self.delivered.push(Delivered { origin, number, text: post.text, request });
    }

    /// Causal order: whether a held-back message depends on a message of `origin` whose number
    /// is above `received`.
    pub(super) fn needs_more_of(&self, origin: NodeId, received: u64) -> bool {
        let needs = |one: &Waiting| one.post.vector.get(origin.index()) > Some(&received);
        self.waiting.iter().any(needs)
    }

    /// Causal order: the message of `origin` with this number, if it has been delivered here.
    pub(super) fn delivered_post(&self, origin: NodeId, number: u64) -> Option<&Post> {
        self.posts.get(origin.index())?.get(number.checked_sub(1)? as usize)
    }

    /// The number of items that are held back.
    pub fn waits(&self) -> usize {
        self.waiting.len() + self.streams.iter().map(|stream| stream.early.len()).sum::<usize>()
    }

    /// Whether this process has broadcast a client's message and not delivered it.
    pub fn waits_for(&self, id: RequestId) -> bool {
        let own = self.waiting.iter().filter(|waiting| waiting.origin == self.id);
        let request = |waiting: &Waiting| self.requests.get(waiting.number as usize - 1).copied();
        own.into_iter().any(|waiting| request(waiting).flatten() == Some(id))
    }

    /// The first message that is held back, and what it is waiting for.
    pub fn held_back(&self) -> Option<HeldBack> {
        let nodes = || (0..self.vector.len() as u16).map(NodeId);
        if let Some(first) = self.waiting.first() {
            let Waiting { origin, post, .. } = first;
            let lacks = nodes().filter(|node| match self.order {
                Order::Total => {
                    let time = if *node == self.id { self.clock } else { self.heard[node.index()] };
                    node != origin && (time, *node) <= (post.time, *origin)
                }
                _ => {
                    let theirs = post.vector.get(node.index()).copied().unwrap_or(0);
                    theirs > self.vector[node.index()] + u64::from(node == origin)
                }
            });
            let next = |node: NodeId| (node, self.vector[node.index()] + 1);
            let lacks = lacks.map(next).collect();
            return Some(HeldBack { origin: *origin, text: post.text.clone(), lacks });
        }
        let early = |node: NodeId| {
            let stream = &self.streams[node.index()];
            let posts = stream.early.iter().filter_map(|(number, item)| match item {
                Item::Post(post) => Some((*number, post)),
                Item::Stamp(_) => None,
            });
            let (_, post) = posts.min_by_key(|(number, _)| *number)?;
            let lacks = alloc::vec![(node, stream.taken + 1)];
            Some(HeldBack { origin: node, text: post.text.clone(), lacks })
        };
        nodes().find_map(early)
    }

    /// The messages that are held back, each with its sender and its number.
    pub(super) fn held(&self) -> impl Iterator<Item = (NodeId, u64, &Post)> {
        let early = self.streams.iter().enumerate().flat_map(|(origin, stream)| {
            stream.early.iter().filter_map(move |(number, item)| match item {
                Item::Post(post) => Some((NodeId(origin as u16), *number, post)),
                Item::Stamp(_) => None,
            })
        });
        self.waiting.iter().map(|it| (it.origin, it.number, &it.post)).chain(early)
    }

    /// Total order: the latest timestamp from a process, which for this one is its clock.
    pub(super) fn latest_time(&self, of: NodeId) -> u64 {
        if of == self.id { self.clock } else { self.heard[of.index()] }
    }

    /// The Lamport clock.
    pub fn clock(&self) -> u64 {
        self.clock
    }

    /// By process, how many of its messages have been delivered.
    pub fn vector(&self) -> &[u64] {
        &self.vector
    }

    /// Saves memory by sharing identical chunks with an earlier state.
    pub fn share(&mut self, earlier: &Group) {
        self.own.share(&earlier.own);
        self.requests.share(&earlier.requests);
        self.delivered.share(&earlier.delivered);
        self.posts.iter_mut().zip(&earlier.posts).for_each(|(posts, before)| posts.share(before));
    }

    /// The approximate heap size in bytes, excluding chunks shared with `later`.
    pub fn weight(&self, later: Option<&Group>) -> usize {
        let streams = self.streams.iter().map(|stream| size_of_val(&*stream.early));
        let posts = self.posts.iter().enumerate().map(|(index, posts)| {
            posts.weight(later.and_then(|later| later.posts.get(index)), |_| 0)
        });
        self.own.weight(later.map(|later| &later.own), |_| 32)
            + posts.sum::<usize>()
            + self.requests.weight(later.map(|later| &later.requests), |_| 0)
            + self.delivered.weight(later.map(|later| &later.delivered), |_| 32)
            + size_of_val(&*self.waiting)
            + streams.sum::<usize>()
    }
}
