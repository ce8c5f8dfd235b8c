//! Makes a WebAssembly module smaller to download, without changing what it computes.
//!
//! Much of an engine consists of copies of generic functions. Copies that are identical are merged.
//! The others are put side by side, because gzip only finds a repetition within 32 kB, and
//! wasm-bindgen orders functions by their size.

use std::collections::BTreeMap;
use wasm_encoder::reencode::{self, Reencode};
use wasm_encoder::{CodeSection, Encode, FunctionSection, Module};
use wasmparser::{FunctionBody, KnownCustom, Name, Operator, Parser, Payload, TypeRef};

/// A function that the module defines.
#[derive(Default)]
struct Function<'a> {
    name: &'a str,
    type_index: u32,
    /// The body, without the indexes of the functions that it refers to.
    code: Vec<u8>,
    /// Each of those indexes, after its offset in `code`.
    callees: Vec<(usize, u32)>,
}

/// A module's functions. The imported ones have the first indexes, and keep them.
#[derive(Default)]
struct Functions<'a> {
    imported: usize,
    defined: Vec<Function<'a>>,
}

/// The same module with fewer functions, in a better order, and without their names.
pub fn compact(wasm: &[u8]) -> Result<Vec<u8>, reencode::Error> {
    let functions = Functions::read(wasm)?;
    let classes = functions.classes();
    let mut first_of_class = BTreeMap::new();
    for (index, &class) in classes.iter().enumerate().skip(functions.imported) {
        first_of_class.entry(class).or_insert(&functions.defined[index - functions.imported]);
    }
    let mut kept: Vec<(usize, &Function)> = first_of_class.into_iter().collect();
    kept.sort_by_key(|(_, function)| (function.name, &function.code));

    let mut index_of_class: Vec<u32> = (0..).take(classes.len()).collect();
    for ((class, _), index) in kept.iter().zip(functions.imported as u32..) {
        index_of_class[*class] = index;
    }
    let mut writer = Writer {
        kept: kept.into_iter().map(|(_, function)| function).collect(),
        new_indexes: classes.iter().map(|&class| index_of_class[class]).collect(),
    };
    let mut module = Module::new();
    writer.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

impl<'a> Functions<'a> {
    fn read(wasm: &'a [u8]) -> wasmparser::Result<Functions<'a>> {
        let (mut all, mut bodies) = (Functions::default(), 0);
        for payload in Parser::new(0).parse_all(wasm) {
            match payload? {
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        all.imported += usize::from(matches!(import?.ty, TypeRef::Func(_)));
                    }
                }
                Payload::FunctionSection(section) => {
                    for type_index in section {
                        all.defined
                            .push(Function { type_index: type_index?, ..Default::default() });
                    }
                }
                Payload::CodeSectionEntry(body) => {
                    all.defined[bodies].read_body(wasm, &body)?;
                    bodies += 1;
                }
                Payload::CustomSection(section) => all.read_names(section.as_known())?,
                _ => {}
            }
        }
        Ok(all)
    }

    fn read_names(&mut self, section: KnownCustom<'a>) -> wasmparser::Result<()> {
        let KnownCustom::Name(subsections) = section else { return Ok(()) };
        for subsection in subsections {
            let Name::Function(names) = subsection? else { continue };
            for naming in names {
                let wasmparser::Naming { index, name } = naming?;
                if let Some(index) = (index as usize).checked_sub(self.imported) {
                    // The copies of a generic function differ only in the hash that ends their names.
                    self.defined[index].name = name.rsplit_once("::h").map_or(name, |it| it.0);
                }
            }
        }
        Ok(())
    }

    /// For each function, the index of the first one that is interchangeable with it: it has the same
    /// type and code, and calls interchangeable functions. As when an automaton is minimised, classes
    /// are split until that holds.
    fn classes(&self) -> Vec<usize> {
        let mut classes = self.classes_by(|_, function| (function.type_index, &function.code));
        loop {
            let split = self.classes_by(|index, function| {
                let callees = function.callees.iter().map(|&(_, callee)| classes[callee as usize]);
                (classes[index], callees.collect::<Vec<usize>>())
            });
            if split == classes {
                return classes;
            }
            classes = split;
        }
    }

    /// For each function, the index of the first one with the same key.
    fn classes_by<'b, Key: Ord>(&'b self, key: impl Fn(usize, &'b Function) -> Key) -> Vec<usize> {
        let mut first = BTreeMap::new();
        let defined = (self.imported..).zip(&self.defined);
        let classes = defined.map(|(index, it)| *first.entry(key(index, it)).or_insert(index));
        (0..self.imported).chain(classes).collect()
    }
}

impl Function<'_> {
    fn read_body(&mut self, wasm: &[u8], body: &FunctionBody) -> wasmparser::Result<()> {
        let (mut operators, mut copied) = (body.get_operators_reader()?, body.range().start);
        while !operators.eof() {
            let (operator, start) = operators.read_with_offset()?;
            if let Operator::Call { function_index }
            | Operator::ReturnCall { function_index }
            | Operator::RefFunc { function_index } = operator
            {
                // Each of these has an opcode of one byte.
                self.code.extend_from_slice(&wasm[copied..=start]);
                self.callees.push((self.code.len(), function_index));
                copied = operators.original_position();
            }
        }
        self.code.extend_from_slice(&wasm[copied..body.range().end]);
        Ok(())
    }
}

/// Copies a module, with the functions that are kept in place of its own.
struct Writer<'a> {
    kept: Vec<&'a Function<'a>>,
    /// By a function's old index.
    new_indexes: Vec<u32>,
}

impl Reencode for Writer<'_> {
    type Error = std::convert::Infallible;

    fn function_index(&mut self, index: u32) -> Result<u32, reencode::Error> {
        Ok(self.new_indexes[index as usize])
    }

    fn parse_function_section(
        &mut self,
        section: &mut FunctionSection,
        _: wasmparser::FunctionSectionReader,
    ) -> Result<(), reencode::Error> {
        for function in &self.kept {
            section.function(function.type_index);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        section: &mut CodeSection,
        _: wasmparser::CodeSectionReader,
    ) -> Result<(), reencode::Error> {
        for Function { code, callees, .. } in &self.kept {
            let (mut body, mut copied) = (Vec::new(), 0);
            for &(offset, callee) in callees {
                body.extend_from_slice(&code[copied..offset]);
                self.new_indexes[callee as usize].encode(&mut body);
                copied = offset;
            }
            body.extend_from_slice(&code[copied..]);
            section.raw(&body);
        }
        Ok(())
    }

    /// A page needs no custom section, and the names would belong to other indexes.
    fn parse_custom_section(
        &mut self,
        _: &mut Module,
        _: wasmparser::CustomSectionReader,
    ) -> Result<(), reencode::Error> {
        Ok(())
    }
}
