//! Nodes that are WASI preview 1 modules. See `docs/reference/wasi-nodes.md`.
//!
//! A program's `_start` never returns. It is suspended inside the call in which it waits, and a
//! step resumes it until it waits again. No call reaches the real machine.

mod abi;
mod calls;
mod clock;
mod diagnosis;
mod disk;
mod fuel;
mod host;
mod instance;
mod limits;
mod load;
mod streams;

pub(crate) use disk::{DiskError, Tear};

use crate::step::Output;
use happens_before_maelstrom::Sandbox;
use instance::Instance;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

/// Part of every digest. Raise it when the host changes for a program that meets no fault.
const VERSION: &str = "wasi-1";

/// A validated program. Its clones share the compiled code, even between threads.
#[derive(Clone)]
pub struct Module {
    code: wasmi::Module,
    linker: Arc<wasmi::Linker<host::Host>>,
}

impl Module {
    /// Reads the contents of a `.wasm` file. An error says why it cannot run, and what to do.
    pub fn new(bytes: &[u8]) -> Result<Module, String> {
        let code = load::load(bytes)?;
        Ok(Module { linker: Arc::new(instance::linker(code.engine())), code })
    }

    /// A sandbox whose nodes all run this program. The arguments follow the program's name.
    pub fn sandbox(&self, arguments: &[String]) -> Rc<dyn Sandbox> {
        let (instances, last_id) = Default::default();
        Rc::new(Nodes { module: self.clone(), arguments: arguments.to_vec(), instances, last_id })
    }
}

struct Nodes {
    module: Module,
    arguments: Vec<String>,
    instances: RefCell<BTreeMap<u32, Instance>>,
    last_id: Cell<u32>,
}

impl Sandbox for Nodes {
    fn version(&self) -> String {
        VERSION.to_string()
    }

    fn create(&self) -> u32 {
        let id = self.last_id.get().wrapping_add(1);
        self.last_id.set(id);
        self.instances.borrow_mut().insert(id, Instance::new(&self.module, &self.arguments));
        id
    }

    fn step(&self, id: u32, input: &str) -> String {
        let output = match (self.instances.borrow_mut().get_mut(&id), serde_json::from_str(input)) {
            (Some(instance), Ok(input)) => instance.step(input),
            (None, _) => Output::failed("The node has already ended.".to_string()),
            (_, Err(error)) => Output::failed(format!("The step's input is malformed: {error}.")),
        };
        if output.error.is_some() {
            self.free(id);
        }
        serde_json::to_string(&output).expect("an output is plain data")
    }

    fn free(&self, id: u32) {
        self.instances.borrow_mut().remove(&id);
    }

    fn has_files(&self) -> bool {
        true
    }
}
