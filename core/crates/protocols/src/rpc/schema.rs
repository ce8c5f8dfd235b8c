//! The two versions of the interface, and the rules that let them run side by side.
//!
//! Version 1 of an addition has `amount = 1`. Version 2 adds `tip = 2`, of which its servers keep a
//! separate total.

use super::wire::{self, Bytes, WireField};
use super::{Config, Rule, Rules};
use crate::kit::*;

/// One version's definition of an addition.
#[derive(Clone, Copy, Debug)]
pub(super) struct Schema {
    pub version: u8,
    /// The numbers of the fields.
    pub amount: u8,
    pub tip: Option<u8>,
    rules: Rules,
}

/// An addition as one version understands it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Addition {
    pub amount: Option<u64>,
    pub tip: Option<u64>,
    pub unknown: Vec<WireField>,
}

impl Config {
    /// This node's version of the interface, if requests are encoded.
    pub(super) fn schema(&self) -> Option<Schema> {
        let (amount, tip) = match self.version {
            1 => (1, None),
            _ if self.rules.is_on(Rule::KeepNumbers) => (1, Some(2)),
            _ => (2, Some(1)),
        };
        self.is_encoded.then_some(Schema { version: self.version, amount, tip, rules: self.rules })
    }
}

impl Schema {
    /// Leaves out the tip if this version has none.
    pub fn write(self, addition: &Addition) -> Bytes {
        let field = |number, value| Some(WireField { number: number?, value: value? });
        let known = [field(Some(self.amount), addition.amount), field(self.tip, addition.tip)];
        let unknown = addition.unknown.iter().filter(|_| self.rules.is_on(Rule::KeepUnknown));
        wire::encode(known.into_iter().flatten().chain(unknown.copied()))
    }

    pub fn read(self, bytes: &Bytes) -> Addition {
        let mut addition = Addition::default();
        for field in wire::decode(bytes) {
            match field.number {
                number if number == self.amount => addition.amount = Some(field.value),
                number if Some(number) == self.tip => addition.tip = Some(field.value),
                _ => addition.unknown.push(field),
            }
        }
        addition
    }

    pub fn lacks_tip(self, addition: &Addition) -> bool {
        self.tip.is_some() && addition.tip.is_none()
    }

    /// Without bugs, a server accepts every addition of either version.
    pub fn accepts(self, addition: &Addition) -> bool {
        (addition.unknown.is_empty() || self.rules.is_on(Rule::SkipUnknown))
            && (!self.lacks_tip(addition) || self.rules.is_on(Rule::DefaultMissing))
    }
}
