//! Wing and Gong's search on one part of a history, with Lowe's memoisation. It walks a linked list
//! of calls and returns. To linearize an operation, it *lifts* the call and its return out of the
//! list. When it reaches a return with nothing left to try, it backtracks. The caller enforces the
//! budget.

mod ahead;
mod follow;
mod links;
mod trails;

use super::history::History;
use super::layout::{Chosen, HEAD, Layout, Member, Node};
use super::memory::{Linearized, States, Visited};
use super::specification::{Effect, Outcomes, Specification};
use super::unique::Guide;
use alloc::vec::Vec;
use trails::{Trail, Trails};

/// How many of the longest partial linearizations are kept for the report.
const ORDERS_KEPT: usize = 4;

/// How many of the possible states before the first unexplained return are kept for the report.
const STATES_KEPT: usize = 8;

/// The status of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// There is more to try.
    Working,
    /// An order explains all results.
    Explained,
    /// No order explains all results.
    Refuted,
}

/// One linearized operation.
#[derive(Clone, Copy, Debug)]
struct Frame {
    node: u32,
    /// Which of the operation's possible outcomes was chosen.
    outcome: u32,
    /// The state before the operation.
    before: u32,
    /// The register's value before the operation. Used only with a guide.
    value: u32,
    /// Whether the operation was read-only, so that backtracking need not try alternatives to it.
    only_reads: bool,
}

/// The furthest point that any order has reached.
#[derive(Clone, Debug, Default)]
pub struct Furthest {
    /// The return that blocks those orders, as (time, source, operation).
    pub blocked: Option<(u64, u64, u32)>,
    /// The first few states in which those orders end.
    pub states: Vec<u32>,
    /// Whether there are more states than are kept.
    pub more_states: bool,
    /// Some of the longest of those orders.
    ways: Vec<Trail>,
    node: u32,
}

#[derive(Clone, Debug)]
pub struct Part<S: Specification> {
    members: Vec<Member>,
    nodes: Vec<Node>,
    /// The number of operations that returned and are not linearized yet.
    left: usize,
    linearized: Linearized,
    states: States<S::State>,
    visited: Visited,
    stack: Vec<Frame>,
    trails: Trails,
    state: u32,
    /// The node to try next, and which of its outcomes.
    cursor: (u32, u32),
    /// Whether this configuration is new, so that its reads have yet to be linearized.
    entered: bool,
    standing: Standing,
    steps: u64,
    furthest: Furthest,
    /// The node of the latest return that any configuration has reached.
    reached: u32,
    guide: Option<Guide>,
    /// The register's current value. Used only with a guide.
    value: u32,
    /// Lookahead prunes an order only because of a read that returns before this node. A pruned
    /// order would be blocked at that read at the latest, so it could not reach this node.
    ahead: u32,
    /// Whether the search must find the exact furthest point, and not just the verdict.
    exact: bool,
}

impl<S: Specification> Part<S> {
    /// A search over these operations, which may be given in any order.
    pub fn new(
        specification: &S,
        history: &History<S::Input, S::Output>,
        chosen: &[Chosen],
    ) -> Part<S> {
        let Layout { members, nodes, left, linearized } =
            Layout::new(specification, history, chosen);
        let mut states = States::default();
        let state = states.number(specification.start(), |state| specification.weight(state));
        Part {
            members,
            nodes,
            left,
            linearized,
            states,
            visited: Visited::default(),
            stack: Vec::new(),
            trails: Trails::default(),
            state,
            cursor: (HEAD, 0),
            entered: true,
            standing: Standing::Working,
            steps: 0,
            furthest: Furthest::default(),
            reached: 0,
            guide: None,
            value: Effect::START,
            ahead: u32::MAX,
            exact: true,
        }
    }

    /// Makes the search find only the verdict, and not the exact furthest point.
    pub fn verdict_only(self) -> Part<S> {
        Part { exact: false, ..self }
    }

    /// Marks the part as refuted at this return, given as (time, source, operation).
    pub fn refute(&mut self, blocked: (u64, u64, u32)) {
        self.standing = Standing::Refuted;
        self.furthest = Furthest { blocked: Some(blocked), ..Furthest::default() };
    }

    /// Reopens a refuted part, to find the orders that get as far as the return of `blocked`.
    pub fn explain(&mut self, guide: Option<Guide>, blocked: u32) {
        self.standing = Standing::Working;
        self.furthest = Furthest::default();
        self.guide = guide;
        let blocked = self.members.iter().find(|member| member.operation == blocked);
        self.ahead = blocked.and_then(|member| member.returns).unwrap_or(HEAD);
    }

    /// The number of attempts to linearize an operation so far.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// Estimates the memory in use, in bytes.
    pub fn weight(&self) -> usize {
        self.visited.weight()
            + self.states.weight()
            + self.trails.weight()
            + self.stack.capacity() * size_of::<Frame>()
            + self.nodes.capacity() * size_of::<Node>()
            + self.members.capacity() * size_of::<Member>()
    }

    /// The furthest point that any order has reached. It is final once the part is refuted.
    pub fn furthest(&self) -> &Furthest {
        &self.furthest
    }

    /// Some of the longest orders that reach the furthest point, as indexes in the history.
    pub fn longest(&self) -> Vec<Vec<usize>> {
        self.furthest.ways.iter().map(|trail| self.trails.operations(*trail)).collect()
    }

    /// Whether some order is known to explain all returns up to `bound`, a pair of time and source.
    pub fn has_passed(&self, history: &History<S::Input, S::Output>, bound: (u64, u64)) -> bool {
        self.standing == Standing::Explained
            || self
                .moment(history, self.reached)
                .is_some_and(|(time, source, _)| (time, source) > bound)
    }

    /// Its operations, as indexes in the history.
    pub fn operations(&self) -> impl Iterator<Item = u32> + '_ {
        self.members.iter().map(|member| member.operation)
    }

    /// The operations linearized so far, in order, as indexes in the history.
    pub fn taken(&self) -> impl Iterator<Item = u32> + '_ {
        let member = |frame: &Frame| self.nodes[frame.node as usize].member;
        self.stack.iter().map(move |frame| self.members[member(frame) as usize].operation)
    }

    /// The status of the search.
    pub fn standing(&self) -> Standing {
        self.standing
    }

    /// Frees the set of visited configurations, which only a running search needs.
    pub fn forget(&mut self) {
        self.visited = Visited::default();
    }

    /// Looks up a state by its number, as listed in [`Furthest`].
    pub fn state(&self, number: u32) -> &S::State {
        self.states.get(number)
    }

    /// Runs for about `max_steps` more steps, or until the part is decided.
    pub fn advance(
        &mut self,
        specification: &S,
        history: &History<S::Input, S::Output>,
        max_steps: u64,
    ) -> Standing {
        let end = self.steps.saturating_add(max_steps);
        while self.standing == Standing::Working && self.steps < end {
            if self.entered {
                self.enter(specification, history);
            } else {
                self.try_next(specification, history);
            }
        }
        self.standing
    }

    /// Linearizes every legal read-only operation straight away. Such an operation changes nothing,
    /// so any order that has it later can also have it now.
    fn enter(&mut self, specification: &S, history: &History<S::Input, S::Output>) {
        self.entered = false;
        let mut node = self.nodes[HEAD as usize].next;
        while node != HEAD && !self.nodes[node as usize].is_return {
            let next = self.nodes[node as usize].next;
            let member = &self.members[self.nodes[node as usize].member as usize];
            let it = &history.operations()[member.operation as usize];
            let output = it.output().filter(|_| member.knows);
            if output.is_some() && specification.only_reads(&it.input, output) {
                self.steps += 1;
                let state = self.states.get(self.state);
                let stays = match specification.step(state, &it.input, output) {
                    Outcomes::Illegal => false,
                    Outcomes::Same => true,
                    Outcomes::One(after) => after == *state,
                    Outcomes::Several(after) => after.contains(state),
                };
                if stays {
                    let returns = member.returns;
                    let (before, value) = (self.state, self.value);
                    self.lift(Frame { node, outcome: 0, before, value, only_reads: true });
                    // If the next node was this operation's own return, it has just been lifted
                    // too.
                    node = if Some(next) == returns { self.after(node) } else { next };
                    continue;
                }
            }
            node = next;
        }
        if self.left == 0 {
            self.standing = Standing::Explained;
            return;
        }
        self.reached = self.reached.max(node);
        self.cursor = (self.nodes[HEAD as usize].next, 0);
    }

    /// The node that comes after one that was just lifted.
    fn after(&self, lifted: u32) -> u32 {
        // The lifted node may still link to its own return, so use its predecessor's link instead.
        self.nodes[self.nodes[lifted as usize].previous as usize].next
    }

    /// Tries the operation at the cursor.
    fn try_next(&mut self, specification: &S, history: &History<S::Input, S::Output>) {
        self.steps += 1;
        let (at, outcome) = self.cursor;
        let node = self.nodes[at as usize];
        if at == HEAD || node.is_return {
            self.dead_end(history, at);
            return;
        }
        let member = &self.members[node.member as usize];
        let twin_waits = member
            .twin
            .is_some_and(|twin| !self.linearized.has(self.members[twin as usize].bit as usize));
        let guided = self.guide.as_ref();
        if twin_waits || guided.is_some_and(|it| !it.allows(self.value, member.operation)) {
            self.cursor = (node.next, 0);
            return;
        }
        let it = &history.operations()[member.operation as usize];
        let open = member.returns.is_none();
        let output = it.output().filter(|_| member.knows);
        let state = self.states.get(self.state);
        let after = match specification.step(state, &it.input, output) {
            Outcomes::Illegal => None,
            Outcomes::Same => (outcome == 0).then_some((self.state, false)),
            Outcomes::One(after) => {
                (outcome == 0).then(|| (self.number(specification, after), false))
            }
            Outcomes::Several(mut after) => {
                let more = after.len() > outcome as usize + 1;
                ((outcome as usize) < after.len()).then(|| {
                    let after = after.swap_remove(outcome as usize);
                    (self.number(specification, after), more)
                })
            }
        };
        let Some((after, more)) = after else {
            self.cursor = (node.next, 0);
            return;
        };
        self.cursor = if more { (at, outcome + 1) } else { (node.next, 0) };
        // An open operation that changes nothing can be treated as if it never happened.
        if open && after == self.state {
            return;
        }
        if S::LOOKS_AHEAD && !self.next_read_is_possible(specification, history, at, after) {
            return;
        }
        let (before, value) = (self.state, self.value);
        let frame = Frame { node: at, outcome, before, value, only_reads: false };
        let member = &self.members[node.member as usize];
        if member.repeats {
            if self.visited.insert(&self.linearized, after) {
                self.stack.push(frame);
                self.state = after;
                self.entered = true;
            }
            return;
        }
        let bit = member.bit as usize;
        self.linearized.set(bit);
        if self.visited.insert(&self.linearized, after) {
            self.lift(frame);
            self.state = after;
            self.entered = true;
        } else {
            self.linearized.clear(bit);
        }
    }

    fn number(&mut self, specification: &S, state: S::State) -> u32 {
        self.states.number(state, |state| specification.weight(state))
    }

    /// Handles a dead end: records how far the order got, and backtracks to the last choice.
    fn dead_end(&mut self, history: &History<S::Input, S::Output>, blocked: u32) {
        self.note(history, blocked);
        loop {
            let Some(frame) = self.stack.pop() else {
                self.refuted();
                return;
            };
            self.trails.popped_to(self.stack.len());
            self.unlift(frame.node);
            self.state = frame.before;
            self.value = frame.value;
            if !frame.only_reads {
                // If there is no further outcome, `try_next` moves on to the next node.
                self.cursor = (frame.node, frame.outcome + 1);
                return;
            }
        }
    }

    fn note(&mut self, history: &History<S::Input, S::Output>, blocked: u32) {
        if blocked > self.furthest.node {
            self.furthest = Furthest {
                blocked: self.moment(history, blocked),
                node: blocked,
                ..Furthest::default()
            };
        }
        if blocked < self.furthest.node {
            return;
        }
        let furthest = &mut self.furthest;
        if !furthest.states.contains(&self.state) {
            if furthest.states.len() < STATES_KEPT {
                furthest.states.push(self.state);
            } else {
                furthest.more_states = true;
            }
        }
        let longest = furthest.ways.first().map_or_default(|trail| trail.length);
        if self.stack.len() > longest {
            furthest.ways.clear();
        }
        if self.stack.len() >= longest && furthest.ways.len() < ORDERS_KEPT {
            let member = |depth: usize| self.nodes[self.stack[depth].node as usize].member;
            let operation = |depth| self.members[member(depth) as usize].operation;
            furthest.ways.push(self.trails.save(self.stack.len(), operation));
        }
    }

    /// The return at a node: (time, source, operation).
    fn moment(&self, history: &History<S::Input, S::Output>, node: u32) -> Option<(u64, u64, u32)> {
        let node = self.nodes.get(node as usize).filter(|node| node.is_return)?;
        let operation = self.members[node.member as usize].operation;
        let end = history.operations()[operation as usize].end.as_ref()?;
        Some((end.time, end.source, operation))
    }
}
