//! Shows a step to the protocol's checks, and caches their verdict.

use super::{Act, Space, State};
use crate::check::{Checker, Violation};
use crate::draw::mix;
use crate::explore::exhaust::Explored;
use crate::explore::exhaust::member::{Call, Moment};
use crate::process::NodeId;
use crate::view::Status;
use crate::world::Kernel;
use alloc::vec::Vec;
use core::num::NonZeroU32;

/// What the checks say of a step.
#[derive(Clone, Copy, Default)]
pub(in crate::explore::exhaust) struct Judged {
    pub check: u32,
    /// Their place in `Space::violations`, from 1.
    pub violations: Option<NonZeroU32>,
}

impl<P: Explored> Space<P> {
    /// All that decides what the checks say of a step: what they remember, and the others' disks.
    pub(super) fn judged_key(&self, state: &State, server: u16, step: usize) -> u64 {
        let mut key = mix((step as u64) << 32 | u64::from(state.check));
        for other in 0..self.setting.servers {
            if other != server {
                key = mix(key ^ self.disks[state.members[usize::from(other)] as usize]);
            }
        }
        key
    }

    /// What the checks say of a step, computed once.
    pub(super) fn judged(
        &mut self,
        state: &State,
        server: u16,
        before: u32,
        step: usize,
        act: Act,
    ) -> Judged {
        let key = self.judged_key(state, server, step);
        if let Some(known) = self.judged.get(key) {
            return known;
        }
        let told = self.told(state, before, step, act);
        let ask = match act {
            Act::Request { number, .. } => Some(usize::from(number) - 1),
            _ => None,
        };
        let node = NodeId(server);
        let (check, violations) =
            self.judge(state.check, &state.members, node, &told.moments, told.broken, ask);
        let mut judged = Judged { check: self.check(check), violations: None };
        if !violations.is_empty() {
            self.violations.push(violations);
            judged.violations = NonZeroU32::new(self.violations.len() as u32);
        }
        self.judged.put(key, judged).0
    }

    /// Tells the checks of a step.
    pub(super) fn judge(
        &mut self,
        check: u32,
        members: &[u32],
        node: NodeId,
        moments: &[Moment<P>],
        broken: Option<&'static str>,
        ask: Option<usize>,
    ) -> (P::Check, Vec<Violation>) {
        let mut check = self.checks[check as usize].clone();
        let mut found = Vec::new();
        for &id in members {
            let member = &self.members[id as usize];
            let up = member.process.is_some();
            set_disk(&mut self.kernel, member.node, member.written(), member.durable, up);
        }
        if let Some(ask) = ask.and_then(|ask| self.asks.get(ask)) {
            check.handled(ask.client, &ask.process, &ask.fresh, &self.kernel, &mut found);
        }
        for moment in moments {
            set_disk(&mut self.kernel, node, moment.written, moment.durable, moment.up);
            match &moment.call {
                Call::Booted(process, records) => check.booted(node, process, records),
                Call::Handled(process, fresh) => {
                    check.handled(node, process, fresh, &self.kernel, &mut found);
                }
                Call::Released(records) => check.released(node, records, &self.kernel, &mut found),
                Call::Ended(records) => check.ended(node, records),
            }
        }
        if let Some(name) = broken {
            let assertions = const { P::DECLARATION.assertions() };
            let statement = alloc::format!("An assumption of the protocol is broken: {name}.");
            found.push(Violation::at_node(assertions, node, statement));
        }
        (check, found)
    }
}

fn set_disk(kernel: &mut Kernel, node: NodeId, written: u64, durable: u64, up: bool) {
    let node = kernel.node_mut(node);
    node.status = if up { Status::Up } else { Status::Down };
    let disk = &mut node.disk;
    (disk.written, disk.durable, disk.safe) = (written, durable, durable);
}
