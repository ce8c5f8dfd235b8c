//! The wire format of Protocol Buffers, for fields that are varints.
//!
//! The released messages and records have no field for bytes. So an addition's bytes are packed
//! into its amount, little-endian, and a bit of the attempt number marks it as encoded. No tag or
//! varint here contains a zero byte, so the length need not be stored.

use crate::kit::*;

/// Two fields fit into eight bytes if each varint has at most three.
pub(super) const VALUE_MAX: u64 = (1 << 21) - 1;
/// No real attempt has this bit, because `client-tries` is at most 100,000.
pub(super) const ENCODED: u32 = 1 << 31;
/// In a reply's request number, this bit makes the reply an error. Requests count up from 1.
pub(super) const REJECTED: u64 = 1 << 63;

/// A field as it travels: a number and a value, but no name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct WireField {
    pub number: u8,
    pub value: u64,
}

/// As in proto3, a field whose value is zero is left out.
pub(super) fn encode(fields: impl IntoIterator<Item = WireField>) -> u64 {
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
    bytes.iter().rev().fold(0, |packed, &byte| packed << 8 | u64::from(byte))
}

pub(super) fn bytes(packed: u64) -> impl Iterator<Item = u8> {
    packed.to_le_bytes().into_iter().take_while(|&byte| byte != 0)
}

/// Needs no schema, which is what lets a reader skip a field that it does not know.
pub(super) fn decode(packed: u64) -> Vec<WireField> {
    let (mut bytes, mut fields) = (bytes(packed), Vec::new());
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

/// Such as "08 96 01".
pub(super) fn hex(packed: u64) -> String {
    bytes(packed).map(|byte| alloc::format!("{byte:02x}")).collect::<Vec<_>>().join(" ")
}
