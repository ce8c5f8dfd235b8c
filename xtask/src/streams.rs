//! Deals the bytes of a module's code into streams before it is packed: opcodes into one, each kind of
//! operand into another. gzip then finds longer matches and a code for each, and leaves an eighth
//! less.
//!
//! The stream of a byte follows from the byte before and its stream. That table travels along, so who
//! merges the streams (`web/player/streams.js`) knows nothing of wasm. Where it takes an operand for an
//! opcode, that only costs bytes.
//!
//! The file: the number of streams; the number of bytes that are dealt; where each stream begins, and
//! what is behind them (all u32, little-endian); the table; the streams; the rest of the module.

use wasmparser::{Parser, Payload};

const OPCODE: u8 = 0;
const GET: u8 = 1;
const SET: u8 = 2;
const LABEL: u8 = 3;
const CONSTANT: u8 = 4;
const LONG_CONSTANT: u8 = 5;
const FUNCTION: u8 = 6;
const FUNCTION_HIGH: u8 = 7;
const LOAD_OFFSET: u8 = 8;
const STORE_OFFSET: u8 = 9;
const OFFSET_HIGH: u8 = 10;
const LOAD_ALIGNMENT: u8 = 11;
const STORE_ALIGNMENT: u8 = 12;
const STREAMS: u8 = 13;

/// The stream of the byte behind this one (WebAssembly 2.0, §5.4). Operands are LEB128.
fn next(stream: u8, byte: u8) -> u8 {
    match (stream, byte) {
        (OPCODE, 0x0c | 0x0d) => LABEL,
        (OPCODE, 0x10) => FUNCTION,
        (OPCODE, 0x20) => GET,
        (OPCODE, 0x21 | 0x22) => SET,
        (OPCODE, 0x28..=0x35) => LOAD_ALIGNMENT,
        (OPCODE, 0x36..=0x3e) => STORE_ALIGNMENT,
        (OPCODE, 0x41) => CONSTANT,
        (OPCODE, 0x42) => LONG_CONSTANT,
        (LOAD_ALIGNMENT, _) => LOAD_OFFSET,
        (STORE_ALIGNMENT, _) => STORE_OFFSET,
        (_, ..0x80) => OPCODE,
        (FUNCTION, _) => FUNCTION_HIGH,
        (LOAD_OFFSET | STORE_OFFSET, _) => OFFSET_HIGH,
        _ => stream,
    }
}

/// The streams of any bytes.
pub fn deal(code: &[u8]) -> Vec<Vec<u8>> {
    let (mut streams, mut stream) = (vec![Vec::new(); STREAMS.into()], OPCODE);
    for &byte in code {
        streams[usize::from(stream)].push(byte);
        stream = next(stream, byte);
    }
    streams
}

/// A module as a file of streams.
pub fn file(module: &[u8]) -> Vec<u8> {
    let code_end = Parser::new(0).parse_all(module).find_map(|payload| match payload {
        Ok(Payload::CodeSectionStart { range, .. }) => Some(range.end),
        _ => None,
    });
    let (code, rest) = module.split_at(code_end.unwrap_or(0));
    let streams = deal(code);
    let table: Vec<u8> =
        (0..STREAMS).flat_map(|stream| (0..=u8::MAX).map(move |byte| next(stream, byte))).collect();
    let mut begin = 4 * (streams.len() + 3) + table.len();
    let mut head = vec![streams.len(), code.len(), begin];
    for stream in &streams {
        begin += stream.len();
        head.push(begin);
    }
    let head = head.into_iter().flat_map(|number| (number as u32).to_le_bytes());
    [head.collect(), table, streams.concat(), rest.to_vec()].concat()
}
