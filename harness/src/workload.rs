//! What a run's clients do, and when a library's operations are called. A varied run has a mix and a
//! pace of its own, unless the test has set them.

use crate::Harness;
use crate::clients::{is_store, survival};
use crate::library::{NodeId, OPERATION};
use happens_before::declare::{Argument, Declaration, Operation};
use happens_before::draw::{Purpose, between, draw};
use happens_before::explore::vary::Sampler;
use happens_before::language::{Scenario, Span};
use happens_before::world::Protocol;
use std::ops::Range;

/// The largest number that a library's operation gets.
pub const CHOICE_MAX: u64 = 9_999;

/// One call of a library's operation.
pub struct Call {
    pub time_us: u64,
    /// The node's number, from 1.
    node: u64,
    choice: u64,
}

impl Call {
    /// The call in the interval with this number, on one of these nodes.
    fn draw(seed: u64, nodes: &[NodeId], every_us: u64, number: u64) -> Call {
        let part = |key, high| between(draw(seed, Purpose::Generate, &[key, number]), 0, high);
        let time_us = number * every_us + part(2, every_us - 1) / 1_000 * 1_000;
        let node = u64::from(nodes[part(3, nodes.len() as u64 - 1) as usize].0) + 1;
        Call { time_us, node, choice: part(4, CHOICE_MAX) }
    }

    pub fn line(&self) -> String {
        format!("at {} tell n{} {OPERATION} {}\n", Span(self.time_us), self.node, self.choice)
    }
}

impl<P: Protocol> Harness<P> {
    /// The test's number of clients. By default a protocol with operations has two.
    pub(crate) fn own_clients(&self) -> u16 {
        self.clients.unwrap_or_else(|| if operations(P::DECLARATION).is_empty() { 0 } else { 2 })
    }

    /// What each of them does.
    pub(crate) fn own_workload(&self) -> String {
        self.workload
            .clone()
            .unwrap_or_else(|| format!("every 20ms {}", operations(P::DECLARATION)))
    }

    /// The workload of each client. A varied run has a `sampler`.
    pub(crate) fn workloads(&self, sampler: Option<&mut Sampler>) -> Vec<String> {
        let mut workloads = vec![self.own_workload(); self.own_clients().into()];
        let Some(sampler) = sampler.filter(|_| !workloads.is_empty() && self.workload.is_none())
        else {
            return workloads;
        };
        // Only our own clients are known to work in any number.
        if self.clients.is_none() && is_store(P::DECLARATION) {
            workloads.resize(sampler.between(2, 6) as usize, self.own_workload());
        }
        // A client that waits for a write cannot read, so specialists get further in a faulty cluster.
        let all = operations(P::DECLARATION);
        let mut mixes = vec![Vec::new(); workloads.len()];
        for operation in all.split(" or ") {
            let first = sampler.between(0, mixes.len() as u64 - 1) as usize;
            // Concurrent appends that nobody reads soon would exhaust the search for a linearization.
            let percent = if operation.starts_with("append") { 0 } else { 40 };
            for (client, mix) in mixes.iter_mut().enumerate() {
                mix.extend((client == first || sampler.percent(percent)).then_some(operation));
            }
        }
        // Some bugs need a cluster that is nearly idle.
        let pace_ms = *sampler.pick(&[20, 20, 20, 200, 1_000]);
        let workload = |mix: &Vec<&str>| {
            let mix = if mix.is_empty() {
                all.split(" or ").next().unwrap_or("").into()
            } else {
                mix.join(" or ")
            };
            format!("every {}ms {mix}", pace_ms * sampler.pick(&[1, 1, 1, 5]))
        };
        mixes.iter().map(workload).collect()
    }

    /// Which of this many nodes get operations.
    fn operated(&self, nodes: u16) -> Vec<NodeId> {
        match &self.hosts.operated[..] {
            [] => (0..nodes.max(1)).map(NodeId).collect(),
            operated => operated.to_vec(),
        }
    }

    /// The calls of a library's operation. A varied run has as many as the plain one.
    pub(crate) fn calls(&self, seed: u64, nodes: u64, sampler: Option<&mut Sampler>) -> Vec<Call> {
        let Some(every_us) = self.operations_every_us else { return Vec::new() };
        let nodes = self.operated(nodes as u16);
        let call = |number: u64| Call::draw(seed, &nodes, every_us, number);
        let mut calls: Vec<Call> = (0..crate::micros(self.lasting) / every_us).map(call).collect();
        if let Some(sampler) = sampler {
            vary(&mut calls, sampler);
        }
        calls
    }

    /// More calls at the test's rate, strictly within this period of a scenario.
    pub(crate) fn calls_during(&self, scenario: &Scenario, period: Range<u64>) -> Vec<Call> {
        let Some(every_us) = self.operations_every_us else { return Vec::new() };
        let nodes = self.operated(scenario.nodes());
        let call = |number| Call::draw(scenario.seed(), &nodes, every_us, number);
        let calls = (period.start / every_us..=period.end / every_us).map(call);
        calls.filter(|it| it.time_us > period.start && it.time_us < period.end).collect()
    }
}

/// Moves calls into bursts, onto one node, and to the same kinds of operation.
fn vary(calls: &mut [Call], sampler: &mut Sampler) {
    let [bursts, sticks, narrows] = [50, 30, 50].map(|percent| sampler.percent(percent));
    // A node usually takes its choice modulo a small number. These remainders become common.
    let favourites: Vec<u64> =
        (0..sampler.between(2, 8)).map(|_| sampler.between(0, 839)).collect();
    for place in 1..calls.len() {
        let (time_us, node) = (calls[place - 1].time_us, calls[place - 1].node);
        let call = &mut calls[place];
        if bursts && sampler.percent(70) {
            call.time_us = call.time_us.min(time_us + 1_000 * sampler.between(0, 10));
        }
        if sticks && sampler.percent(80) {
            call.node = node;
        }
        if narrows && sampler.percent(90) {
            call.choice = call.choice.min(CHOICE_MAX - 840) / 840 * 840 + sampler.pick(&favourites);
        }
    }
}

/// A workload of the declared operations, such as "put x or get x". The last value of each is left
/// for the simulator to fill in. An operation with several keys gets different ones: "move x y".
fn operations(declaration: &Declaration) -> String {
    if is_store(declaration) {
        return survival::WORKLOAD.to_string();
    }
    let call = |operation: &Operation| {
        let is_key = |argument: &Argument| *argument == Argument::Key;
        let needed = operation.arguments.iter().rposition(is_key).map_or_default(|index| index + 1);
        let (needed, optional) = operation.arguments.split_at(needed);
        let mut keys = ["x", "y", "z"].iter().cycle();
        let mut call = operation.name.to_string();
        for argument in needed {
            let word = if is_key(argument) { keys.next() } else { None };
            call = call + " " + word.unwrap_or(&"1");
        }
        // The simulator fills in only one value, so skip an operation that needs more.
        (optional.len() <= 1).then_some(call)
    };
    let calls: Vec<String> = declaration.operations.iter().filter_map(call).collect();
    calls.join(" or ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_operation_is_called_with_all_the_keys_that_it_needs() {
        use Argument::{Key, Value};
        const fn operation(name: &'static str, arguments: &'static [Argument]) -> Operation {
            Operation { name, arguments, about: "" }
        }
        const BANK: &Declaration = &Declaration {
            operations: &[
                operation("count", &[]),
                operation("move", &[Key, Key, Value]),
                operation("pay", &[Value, Key]),
                operation("swap", &[Key, Value, Value]),
            ],
            ..Declaration::minimal("bank", &[])
        };
        assert_eq!(operations(BANK), "count or move x y or pay 1 x");
        assert_eq!(operations(&Declaration::minimal("store", &[])), "put x or get x or append x");
    }
}
