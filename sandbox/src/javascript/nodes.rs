//! A sandbox: the nodes of one run. They share a memory limit, and otherwise know nothing of each other.

use super::node::Node;
use super::template::{Template, guest_source};
use super::{Limits, Runtime};
use crate::step::{Input, Output};
use happens_before_maelstrom::Sandbox;
use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeMap;
use std::fmt::Display;
use std::rc::Rc;

/// A sandbox for JavaScript on any runtime. `module_version` names the build of QuickJS.
pub fn sandbox_on(
    runtime: Box<dyn Runtime>,
    module_version: &str,
    limits: Limits,
) -> Rc<dyn Sandbox> {
    let rules = guest_source() + &serde_json::to_string(&limits).expect("limits are numbers");
    let version = format!("{module_version} shim-{:08x}", hash(&rules));
    Nodes::sandbox(Rc::new(Engine { runtime, limits, version, template: OnceCell::new() }))
}

/// The 32-bit FNV-1a hash of a text. Carriage returns are left out, as they depend on the checkout.
fn hash(text: &str) -> u32 {
    let bytes = text.bytes().filter(|byte| *byte != b'\r');
    bytes.fold(0x811c_9dc5, |state, byte| (state ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}

/// What a sandbox shares with those that `another` returns.
struct Engine {
    runtime: Box<dyn Runtime>,
    limits: Limits,
    version: String,
    template: OnceCell<Template>,
}

impl Engine {
    fn new_node(&self) -> Result<Node, String> {
        let template = match self.template.get() {
            Some(template) => template,
            None => Template::new(&*self.runtime).map(|it| self.template.get_or_init(|| it))?,
        };
        Node::new(&*self.runtime, template, self.limits)
    }
}

struct Nodes {
    engine: Rc<Engine>,
    /// A node gets its QuickJS when it boots.
    live: RefCell<BTreeMap<u32, Option<Node>>>,
    last_id: Cell<u32>,
    /// The memory of all nodes in `live`.
    used_bytes: Cell<usize>,
}

impl Nodes {
    fn sandbox(engine: Rc<Engine>) -> Rc<dyn Sandbox> {
        let (live, last_id, used_bytes) = Default::default();
        Rc::new(Nodes { engine, live, last_id, used_bytes })
    }

    fn run(&self, id: u32, input: &str) -> Result<Output, String> {
        let input: Input = serde_json::from_str(input).map_err(could_not_run)?;
        let mut live = self.live.borrow_mut();
        let node = match (live.get_mut(&id), &input.boot) {
            (None, _) => return Err("The node has already ended.".into()),
            (Some(Some(node)), None) => node,
            (Some(slot @ None), Some(_)) => {
                let node = slot.insert(self.engine.new_node().map_err(could_not_run)?);
                self.used_bytes.update(|used| used + node.memory_bytes());
                node
            }
            _ => return Err("A node must boot exactly once, in its first step.".into()),
        };
        let limits = &self.engine.limits;
        let free_bytes = limits.total_memory_bytes.checked_sub(self.used_bytes.get());
        let bytes_before = node.memory_bytes();
        let output = node.step(&input, free_bytes.ok_or_else(|| limits.total_memory_exceeded())?);
        self.used_bytes.update(|used| used + node.memory_bytes() - bytes_before);
        Ok(output)
    }
}

fn could_not_run(error: impl Display) -> String {
    format!("The sandbox could not run the step: {error}")
}

impl Sandbox for Nodes {
    fn version(&self) -> String {
        self.engine.version.clone()
    }

    fn create(&self) -> u32 {
        self.last_id.update(|id| id + 1);
        self.live.borrow_mut().insert(self.last_id.get(), None);
        self.last_id.get()
    }

    fn step(&self, instance: u32, input: &str) -> String {
        let output = self.run(instance, input).unwrap_or_else(Output::failed);
        if output.error.is_some() {
            self.free(instance);
        }
        serde_json::to_string(&output).expect("an output is strings and numbers")
    }

    fn free(&self, instance: u32) {
        if let Some(Some(node)) = self.live.borrow_mut().remove(&instance) {
            self.used_bytes.update(|used| used - node.memory_bytes());
        }
    }

    fn another(&self) -> Option<Rc<dyn Sandbox>> {
        Some(Nodes::sandbox(self.engine.clone()))
    }
}
