//! The wire format of Protocol Buffers, for fields that are varints.

use crate::kit::*;
use core::fmt::{self, Display};

/// The largest value that a client encodes: a varint of three bytes.
pub(super) const VALUE_MAX: u64 = (1 << 21) - 1;

/// A field as it travels: a number and a value, but no name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct WireField {
    pub number: u8,
    pub value: u64,
}

/// Encoded fields. They are displayed in hexadecimal, such as "08 96 01".
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Bytes(pub(super) Rc<[u8]>);

/// As in proto3, a field whose value is zero is left out.
pub(super) fn encode(fields: impl IntoIterator<Item = WireField>) -> Bytes {
    let mut bytes = Vec::new();
    for WireField { number, mut value } in fields.into_iter().filter(|it| it.value > 0) {
        // The low three bits of the tag are the wire type, which is 0 for a varint.
        bytes.push(number << 3);
        while value >= 0x80 {
            bytes.push(value as u8 | 0x80);
            value >>= 7;
        }
        bytes.push(value as u8);
    }
    Bytes(bytes.into())
}

/// Needs no schema, which is what lets a reader skip a field that it does not know.
pub(super) fn decode(bytes: &Bytes) -> Vec<WireField> {
    let (mut bytes, mut fields) = (bytes.0.iter().copied(), Vec::new());
    while let Some(tag) = bytes.next() {
        let mut value = 0;
        for (index, byte) in bytes.by_ref().enumerate() {
            value |= u64::from(byte & 0x7f) << (7 * index);
            if byte < 0x80 {
                break;
            }
        }
        fields.push(WireField { number: tag >> 3, value });
    }
    fields
}

impl Display for Bytes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let hex: Vec<String> = self.0.iter().map(|byte| alloc::format!("{byte:02x}")).collect();
        f.write_str(&hex.join(" "))
    }
}
