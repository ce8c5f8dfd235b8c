//! Puts the functions of a module into an order in which gzip finds more that is alike: it looks
//! back no further than 32 KB. What the module does stays as it is.

use flate2::Compression;
use flate2::write::DeflateEncoder;
use std::io::Write;
use wasm_encoder::{Encode, NameMap, NameSection, Section};
use wasmparser::{Operator, Parser, Payload, TypeRef};

/// gzip looks back so far.
const WINDOW: usize = 32_768;
/// Rows of bytes are told apart by hashes below this.
const HASHES: usize = 1 << 20;
/// Lengths of the rows by which functions are compared, and how much a long function has to have in
/// common with others to come as early as a short one: its length to the power of so many eighths. No
/// pair is the best for every module.
const ROWS: [usize; 3] = [6, 7, 8];
const EIGHTHS: [i32; 3] = [4, 5, 6];

/// A function's code: what is the same in any order, and whom it calls in between.
struct Body(Vec<(Vec<u8>, Option<u32>)>);

/// The module, with names for its functions that are in the wanted order.
pub fn named(module: &[u8]) -> Result<Vec<u8>, String> {
    let (imported, bodies) = read(module).map_err(|error| format!("wasmparser: {error}"))?;
    let orders = ROWS.into_iter().flat_map(|row| {
        let rows: Vec<Vec<usize>> = bodies.iter().map(|body| body.rows(row)).collect();
        EIGHTHS.map(|eighths| chained(&bodies, &rows, eighths))
    });
    let order = orders.min_by_key(|order| packed(imported, &bodies, order)).unwrap_or_default();
    let places = places(&order);
    let mut names = NameMap::new();
    for (function, place) in (imported..).zip(places) {
        names.append(function, &format!("{place:06}"));
    }
    let mut section = NameSection::new();
    section.functions(&names);
    let mut named = module.to_vec();
    named.push(section.id());
    section.encode(&mut named);
    Ok(named)
}

/// How many functions are imported, and the code of the others.
fn read(module: &[u8]) -> wasmparser::Result<(u32, Vec<Body>)> {
    let (mut imported, mut bodies) = (0, Vec::new());
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    imported += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => {
                let (mut parts, mut from) = (Vec::new(), body.range().start);
                let mut operators = body.get_operators_reader()?;
                while !operators.eof() {
                    if let (Operator::Call { function_index }, at) = operators.read_with_offset()? {
                        parts.push((module[from..=at].to_vec(), Some(function_index)));
                        from = operators.original_position();
                    }
                }
                parts.push((module[from..body.range().end].to_vec(), None));
                bodies.push(Body(parts));
            }
            _ => {}
        }
    }
    Ok((imported, bodies))
}

impl Body {
    fn len(&self) -> usize {
        self.0.iter().map(|(bytes, _)| bytes.len()).sum()
    }

    /// The hashes of all rows of so many bytes, each once.
    fn rows(&self, length: usize) -> Vec<usize> {
        let bytes: Vec<u8> = self.0.iter().flat_map(|(bytes, _)| bytes).copied().collect();
        let add = |hash: u32, byte: &u8| hash.wrapping_mul(1_000_003) ^ u32::from(*byte);
        let hash = |row: &[u8]| row.iter().fold(0, add) as usize % HASHES;
        let mut rows: Vec<usize> = bytes.windows(length).map(hash).collect();
        rows.sort_unstable();
        rows.dedup();
        rows
    }
}

/// The largest function, then always the one that has most in common with what gzip still sees.
fn chained(bodies: &[Body], rows: &[Vec<usize>], eighths: i32) -> Vec<usize> {
    let mut seen = vec![0_u32; HASHES];
    let mut left: Vec<usize> = (0..bodies.len()).collect();
    // Roots and products are the same on every machine.
    let weight = |rows: &Vec<usize>| {
        let root = (rows.len() as f64 + 3.0).sqrt().sqrt().sqrt();
        (0..eighths).fold(1.0, |product, _| product * root)
    };
    let weights: Vec<f64> = rows.iter().map(weight).collect();
    let (mut order, mut first, mut behind) = (Vec::new(), 0, 0);
    while !left.is_empty() {
        let worth = |function: usize| {
            let known = rows[function].iter().filter(|row| seen[**row] > 0).count();
            known as f64 / weights[function]
        };
        let next = if order.is_empty() {
            (0..left.len()).max_by_key(|&place| bodies[left[place]].len())
        } else {
            let worths: Vec<f64> = left.iter().map(|&function| worth(function)).collect();
            (0..left.len()).max_by(|&one, &other| worths[one].total_cmp(&worths[other]))
        };
        let function = left.remove(next.unwrap_or(0));
        rows[function].iter().for_each(|row| seen[*row] += 1);
        behind += bodies[function].len();
        order.push(function);
        while behind > WINDOW && first + 1 < order.len() {
            rows[order[first]].iter().for_each(|row| seen[*row] -= 1);
            behind -= bodies[order[first]].len();
            first += 1;
        }
    }
    order
}

/// The place of each function in an order.
fn places(order: &[usize]) -> Vec<u32> {
    let mut places = vec![0; order.len()];
    (0..).zip(order).for_each(|(place, &function)| places[function] = place);
    places
}

/// How many bytes the code takes in an order, packed. Calls name functions by their places.
fn packed(imported: u32, bodies: &[Body], order: &[usize]) -> usize {
    let places = places(order);
    let (mut code, mut body) = (Vec::new(), Vec::new());
    for &function in order {
        body.clear();
        for (bytes, callee) in &bodies[function].0 {
            body.extend_from_slice(bytes);
            if let Some(callee) = *callee {
                let own = callee.checked_sub(imported).map(|own| imported + places[own as usize]);
                own.unwrap_or(callee).encode(&mut body);
            }
        }
        body.as_slice().encode(&mut code);
    }
    let mut packer = DeflateEncoder::new(Vec::new(), Compression::best());
    let done =
        packer.write_all(&crate::streams::deal(&code).concat()).and_then(|()| packer.finish());
    done.map_or(usize::MAX, |packed| packed.len())
}
