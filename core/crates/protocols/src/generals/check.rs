//! The check that both generals attack or neither does.

use super::declare::{Event, Invariant};
use super::{Decision, General};
use crate::kit::*;
use alloc::{format, vec};

/// Remembers every decision, including those that a general has forgotten in a crash.
#[derive(Clone, Debug, Default)]
pub struct Invariants {
    pub(super) has_attacked: [bool; 2],
    pub(super) has_stayed: [bool; 2],
}

impl Invariants {
    pub(super) fn judgement(&self) -> Judgement {
        let has_decided = |general: usize| self.has_attacked[general] || self.has_stayed[general];
        match [0, 1].map(has_decided) {
            [true, true] => Judgement::of(2, "decision", "decisions"),
            [true, false] => Judgement::TooEarly("n2 has not decided".into()),
            [false, true] => Judgement::TooEarly("n1 has not decided".into()),
            [false, false] => Judgement::TooEarly("neither general has decided".into()),
        }
    }
}

impl Checker<General> for Invariants {
    fn new(_servers: u16) -> Invariants {
        Invariants::default()
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        general: &General,
        _fresh: &[EffectOf<General>],
        _kernel: &Kernel,
        found: &mut Findings,
    ) {
        let (same, opposite, attacker) = match general.decision {
            Decision::None => return,
            Decision::Attack => (&mut self.has_attacked, self.has_stayed, node.index()),
            Decision::Stay => (&mut self.has_stayed, self.has_attacked, 1 - node.index()),
        };
        let is_new = !core::mem::replace(&mut same[node.index()], true);
        if is_new && opposite[1 - node.index()] {
            let statement = format!("n{} attacks alone.", attacker + 1);
            let nodes = vec![NodeId(0), NodeId(1)];
            found.push(
                Invariant::Coordinated
                    .finding(node, statement)
                    .cite(Event::Attack.cited())
                    .cite(Event::Stay.cited())
                    .nodes(nodes),
            );
        }
    }
}
