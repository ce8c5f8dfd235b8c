//! Adds two counters to a module, as globals that its own code cannot name: the fuel that is left,
//! and a lower bound of the stack that the interpreter would have left.
//!
//! When either runs low, the module sets its fuel to 0 and traps.

use super::charges::{Charge, Charges};
use crate::wasi::fuel::{BYTES_PER_UNIT, LOCALS_PER_UNIT};
use crate::wasi::limits::{CALL_DEPTH, FUEL, STACK_BYTES};
use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, Encode, ExportKind, GlobalType, InstructionSink, Module,
    RawSection, SectionId, ValType,
};
use wasmparser::{
    BinaryReader, FuncValidator, FunctionBody, Operator, OperatorsReader, Parser, Payload,
    ValidPayload, Validator, ValidatorResources,
};
use wasmtime::{Error, bail};

pub const FUEL_EXPORT: &str = "happens-before fuel";
/// With less fuel left than this, the interpreter takes over. So the limit of a step is the same
/// even for a module whose fuel is not counted exactly.
pub const FUEL_RESERVE: u64 = FUEL / 100;

const PAGE_BYTES: i64 = 65_536;
/// The interpreter's size of a table's element, and of a value on its stack.
const ELEMENT_BYTES: i64 = 4;
const VALUE_BYTES: usize = 8;

/// The indexes of the added globals, and of the locals that are added to a function.
#[derive(Clone, Copy)]
struct Counters {
    fuel: u32,
    stack: u32,
    /// The stack that is left for the function's callees.
    own_stack: u32,
    length: u32,
}

pub fn metered(bytes: &[u8]) -> Result<Vec<u8>, Error> {
    let (mut module, mut validator) = (Module::new(), Validator::new());
    let (mut code, mut functions) = (CodeSection::new(), 0);
    // A node imports only functions, so this is the index of the first added global.
    let mut globals = None;
    for payload in Parser::new(0).parse_all(bytes) {
        let payload = payload?;
        if let ValidPayload::Func(function, body) = validator.payload(&payload)? {
            let validator = function.into_validator(Default::default());
            code.raw(&metered_body(&body, validator, globals.unwrap_or_default())?);
            if code.len() == functions {
                module.section(&code);
            }
        }
        let Some((id, range)) = payload.as_section() else { continue };
        let range = range.start as usize..range.end as usize;
        let data = match &payload {
            Payload::GlobalSection(section) => {
                globals = Some(section.count());
                extended(&bytes[range], 2, &added_globals())?
            }
            Payload::ExportSection(_) => {
                if globals.is_none() {
                    let data = &extended(&[0], 2, &added_globals())?;
                    module.section(&RawSection { id: SectionId::Global.into(), data });
                }
                let mut export = Vec::new();
                FUEL_EXPORT.encode(&mut export);
                ExportKind::Global.encode(&mut export);
                globals.unwrap_or_default().encode(&mut export);
                extended(&bytes[range], 1, &export)?
            }
            Payload::StartSection { .. } => bail!("code runs before _start"),
            Payload::CodeSectionStart { count, .. } => {
                functions = *count;
                continue;
            }
            Payload::CustomSection(_) => continue,
            _ => bytes[range].into(),
        };
        module.section(&RawSection { id, data: &data });
    }
    Ok(module.finish())
}

/// An encoded list with `count` more items at its end.
fn extended(list: &[u8], count: u32, items: &[u8]) -> Result<Vec<u8>, Error> {
    let (mut reader, mut longer) = (BinaryReader::new(list, 0), Vec::new());
    (reader.read_var_u32()? + count).encode(&mut longer);
    Ok([&longer, &list[reader.current_position()..], items].concat())
}

fn added_globals() -> Vec<u8> {
    let (fuel, stack) = (ConstExpr::i64_const(0), ConstExpr::i32_const(STACK_BYTES as i32));
    let mut bytes = Vec::new();
    for (val_type, value) in [(ValType::I64, fuel), (ValType::I32, stack)] {
        GlobalType { val_type, mutable: true, shared: false }.encode(&mut bytes);
        value.encode(&mut bytes);
    }
    bytes
}

fn metered_body(
    body: &FunctionBody,
    mut validator: FuncValidator<ValidatorResources>,
    globals: u32,
) -> Result<Vec<u8>, Error> {
    let (mut reader, parameters) = (body.get_binary_reader(), validator.len_locals());
    validator.read_locals(&mut reader)?;
    let (start, locals) = (reader.original_position() as usize, validator.len_locals());
    let counters =
        Counters { fuel: globals, stack: globals + 1, own_stack: locals, length: locals + 1 };

    // Each piece of code, with the offset in the module before which it goes.
    let mut insertions = Vec::new();
    let mut charges = Charges::new(start, (locals - parameters).div_ceil(LOCALS_PER_UNIT).into());
    let (mut operators, mut height) = (OperatorsReader::new(reader), 0);
    while !operators.eof() {
        let (operator, offset) = operators.read_with_offset()?;
        validator.op(offset, &operator)?;
        height = height.max(validator.operand_stack_height());
        let (offset, end) = (offset as usize, operators.original_position() as usize);
        charges.note(&operator, offset..end);
        insertions.push((offset, counters.before(&operator)));
    }
    insertions.retain(|(_, code)| !code.is_empty());
    let charges = charges.finish().into_iter().map(|it| (it.offset, counters.charge(&it)));
    let entry = (start, counters.enter(frame_bytes(locals + height)));
    let mut insertions = Vec::from_iter([entry].into_iter().chain(charges).chain(insertions));
    insertions.sort_by_key(|it| it.0);

    let (bytes, base) = (body.as_bytes(), body.range().start as usize);
    let mut added_locals = Vec::new();
    2u32.encode(&mut added_locals);
    ValType::I32.encode(&mut added_locals);
    let (mut metered, mut copied) = (extended(&bytes[..start - base], 1, &added_locals)?, start);
    for (offset, code) in insertions {
        metered.extend(&bytes[copied - base..offset - base]);
        metered.extend(code);
        copied = offset;
    }
    metered.extend(&bytes[copied - base..]);
    Ok(metered)
}

/// Well above what the interpreter needs for a call with so many values. Even the smallest frames
/// use up the stack before the limit on their number is reached.
fn frame_bytes(values: u32) -> usize {
    (2 * VALUE_BYTES * values as usize).max(STACK_BYTES / CALL_DEPTH + VALUE_BYTES)
}

fn code(write: impl FnOnce(&mut InstructionSink)) -> Vec<u8> {
    let mut bytes = Vec::new();
    write(&mut InstructionSink::new(&mut bytes));
    bytes
}

impl Counters {
    /// Traps if the value on the stack is true.
    fn give_up_if(self, sink: &mut InstructionSink) {
        sink.if_(BlockType::Empty).i64_const(0).global_set(self.fuel).unreachable().end();
    }

    fn enter(self, frame_bytes: usize) -> Vec<u8> {
        code(|sink| {
            sink.global_get(self.stack).i32_const(frame_bytes as i32).i32_sub();
            self.give_up_if(sink.local_tee(self.own_stack).i32_const(0).i32_lt_s());
        })
    }

    fn charge(self, charge: &Charge) -> Vec<u8> {
        code(|sink| {
            sink.global_get(self.fuel)
                .i64_const(charge.fuel as i64)
                .i64_sub()
                .global_set(self.fuel);
            if charge.can_repeat {
                self.give_up_if(
                    sink.global_get(self.fuel).i64_const(FUEL_RESERVE as i64).i64_lt_s(),
                );
            }
        })
    }

    /// A call passes on the stack that is left, so a return has nothing to give back. An instruction
    /// with a length pays for that.
    fn before(self, operator: &Operator) -> Vec<u8> {
        use Operator::*;
        let item_bytes = match operator {
            Call { .. } | CallIndirect { .. } | ReturnCall { .. } | ReturnCallIndirect { .. } => {
                return code(|sink| _ = sink.local_get(self.own_stack).global_set(self.stack));
            }
            MemoryCopy { .. } | MemoryFill { .. } | MemoryInit { .. } => 1,
            TableCopy { .. } | TableFill { .. } | TableInit { .. } | TableGrow { .. } => {
                ELEMENT_BYTES
            }
            MemoryGrow { .. } => PAGE_BYTES,
            _ => return Vec::new(),
        };
        code(|sink| {
            sink.local_tee(self.length).global_get(self.fuel);
            sink.local_get(self.length).i64_extend_i32_u().i64_const(item_bytes).i64_mul();
            sink.i64_const(BYTES_PER_UNIT as i64).i64_div_u().i64_sub().global_set(self.fuel);
        })
    }
}
