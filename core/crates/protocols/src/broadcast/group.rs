//! The orders: what a process delivers of what it has received, and when. A state machine that
//! is driven by what is on disk: the same inputs in the same order give the same state, so that
//! a process that starts again is where it was. Knows no network.
//!
//! FIFO: by the sender's numbers. Causal: Birman, Schiper and Stephenson, "Lightweight Causal
//! and Atomic Group Multicast", TOCS 9(3), 1991: by vectors that count delivered messages.
//! Total: Lamport's stamps (CACM 21(7), 1978) with an acknowledgement from everybody to
//! everybody, on streams that keep the order.

use super::message::{Item, Post};
use super::{Order, Rule, Rules};
use crate::chunks::Chunked;
use crate::machine::Text;
use crate::process::{NodeId, RequestId};
use alloc::rc::Rc;
use alloc::vec::Vec;

/// A message that has come and is not delivered.
pub struct HeldBack {
    /// Whose it is.
    pub origin: NodeId,
    /// What it says.
    pub text: Text,
    /// Whose messages have to come first, each with the number of the next one; in total order any
    /// later one will do.
    pub lacks: Vec<(NodeId, u64)>,
}

/// A message that has been delivered.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Delivered {
    /// Who broadcast it.
    pub origin: NodeId,
    /// Its number among the items of that process.
    pub number: u64,
    /// What it says.
    pub text: Text,
    /// Whose request it was, where this process broadcast it.
    pub request: Option<RequestId>,
}

/// A message that has come and is not delivered.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Waiting {
    origin: NodeId,
    number: u64,
    post: Post,
}

/// What has come of one process's items, where they are taken in their order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Stream {
    /// Items taken: all up to this one.
    taken: u64,
    early: Vec<(u64, Item)>,
}

/// One process's view of the group.
#[derive(Clone, Debug)]
pub struct Group {
    id: NodeId,
    order: Order,
    rules: Rules,
    /// This process's own items, in their order, from number 1 on.
    pub own: Chunked<Item>,
    /// Whose request each of them was.
    requests: Chunked<Option<RequestId>>,
    streams: Vec<Stream>,
    /// Lamport's clock.
    clock: u64,
    /// Causal order: by process, how many of its messages have been delivered.
    vector: Vec<u64>,
    /// Total order: by process, the latest time that was heard from it.
    heard: Vec<u64>,
    /// Causal order: what has come, in that order. Total order: by stamp.
    waiting: Vec<Waiting>,
    /// Causal order: the delivered messages of each process, kept so that they can be relayed.
    posts: Vec<Chunked<Post>>,
    /// All that has been delivered, in that order.
    pub delivered: Chunked<Delivered>,
}

impl Group {
    /// Of so many processes.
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

    /// Broadcasts a text: it becomes this process's next item. Gives the item's number.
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
                self.deliver_heard();
            }
            _ => self.deliver(self.id, number, post),
        }
        number
    }

    /// Takes an item of another process. It has not been taken before.
    pub fn take(&mut self, origin: NodeId, number: u64, item: &Item) {
        match (self.order, item) {
            (Order::None, Item::Post(post)) => self.deliver(origin, number, post.clone()),
            (Order::Causal, Item::Post(post)) => {
                self.waiting.push(Waiting { origin, number, post: post.clone() });
                self.deliver_caused();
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
            let Some(place) = stream.early.iter().position(|(number, _)| *number == next) else {
                return;
            };
            let (number, item) = stream.early.swap_remove(place);
            stream.taken = next;
            self.take_next(origin, number, &item);
        }
    }

    /// The next item of a stream.
    fn take_next(&mut self, origin: NodeId, number: u64, item: &Item) {
        match (self.order, item) {
            (Order::Total, Item::Post(post)) => {
                self.hear(origin, post.time);
                self.enqueue(Waiting { origin, number, post: post.clone() });
                // Everybody tells everybody: "whatever I send from now on is later".
                self.clock += 1;
                self.own.push(Item::Stamp(self.clock));
                self.requests.push(None);
                self.deliver_heard();
            }
            (Order::Total, Item::Stamp(time)) => {
                self.hear(origin, *time);
                self.deliver_heard();
            }
            (_, Item::Post(post)) => self.deliver(origin, number, post.clone()),
            (_, Item::Stamp(_)) => {}
        }
    }

    /// Lamport's IR2: after a message the clock is beyond the message's time.
    fn hear(&mut self, origin: NodeId, time: u64) {
        self.clock = self.clock.max(time) + 1;
        let heard = &mut self.heard[origin.index()];
        *heard = (*heard).max(time);
    }

    /// By time, then by process.
    fn enqueue(&mut self, waiting: Waiting) {
        let ties = self.rules.is_on(Rule::Ties);
        let before = |known: &Waiting| {
            if ties {
                (known.post.time, known.origin) < (waiting.post.time, waiting.origin)
            } else {
                known.post.time <= waiting.post.time
            }
        };
        let place = self.waiting.partition_point(before);
        self.waiting.insert(place, waiting);
    }

    /// Total order: delivers what stands first, as long as nothing that is to come can stand
    /// before it: every process but its sender has been heard with a later time. (Of the sender
    /// the message itself says so, as streams keep the order.)
    fn deliver_heard(&mut self) {
        while let Some(first) = self.waiting.first() {
            let stamp = (first.post.time, first.origin);
            let later = |(place, &time): (usize, &u64)| {
                let node = NodeId(place as u16);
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

    /// Causal order: a message of j with the vector V is delivered when it is the next of j, and
    /// of every other process as many have been delivered as j had delivered: V[j] is one more
    /// than the own count, V[k] is at most that for all others.
    fn deliver_caused(&mut self) {
        let has_causes =
            |group: &Group, waiting: &Waiting| {
                let of = waiting.origin.index();
                let counts = waiting.post.vector.iter().zip(&group.vector).enumerate();
                !group.rules.is_on(Rule::AfterCauses)
                    || counts.into_iter().all(|(k, (theirs, own))| {
                        if k == of { *theirs == own + 1 } else { theirs <= own }
                    })
            };
        while let Some(place) = self.waiting.iter().position(|one| has_causes(self, one)) {
            let Waiting { origin, number, post } = self.waiting.remove(place);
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

    /// Messages that have come and wait for others.
    pub fn waits(&self) -> usize {
        self.waiting.len() + self.streams.iter().map(|stream| stream.early.len()).sum::<usize>()
    }

    /// Whether this process has broadcast a client's message and not delivered it.
    pub fn waits_for(&self, id: RequestId) -> bool {
        let own = self.waiting.iter().filter(|waiting| waiting.origin == self.id);
        let request = |waiting: &Waiting| self.requests.get(waiting.number as usize - 1).copied();
        own.into_iter().any(|waiting| request(waiting).flatten() == Some(id))
    }

    /// The first message that has come and is not delivered.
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

    /// Lamport's clock.
    pub fn clock(&self) -> u64 {
        self.clock
    }

    /// By process, how many of its messages have been delivered.
    pub fn vector(&self) -> &[u64] {
        &self.vector
    }

    /// Takes over from an earlier state the chunks that say what its own say.
    pub fn share(&mut self, earlier: &Group) {
        self.own.share(&earlier.own);
        self.requests.share(&earlier.requests);
        self.delivered.share(&earlier.delivered);
        self.posts.iter_mut().zip(&earlier.posts).for_each(|(posts, before)| posts.share(before));
    }

    /// About how many bytes it owns on the heap that a later state does not share.
    pub fn weight(&self, later: Option<&Group>) -> usize {
        let streams = self.streams.iter().map(|stream| size_of_val(&*stream.early));
        let posts = self.posts.iter().enumerate().map(|(place, posts)| {
            posts.weight(later.and_then(|later| later.posts.get(place)), |_| 0)
        });
        self.own.weight(later.map(|later| &later.own), |_| 32)
            + posts.sum::<usize>()
            + self.requests.weight(later.map(|later| &later.requests), |_| 0)
            + self.delivered.weight(later.map(|later| &later.delivered), |_| 32)
            + size_of_val(&*self.waiting)
            + streams.sum::<usize>()
    }
}
