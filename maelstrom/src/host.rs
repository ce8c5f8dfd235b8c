//! Finds the sandbox for a scenario's program, and the tape that its worlds share.

use crate::tape::{Sandbox, Tape};
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use std::sync::{Arc, Mutex, PoisonError};

/// What a scenario's nodes run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ProgramKind {
    /// The lines that begin with `|`.
    JavaScript,
    /// The WASI module of its `module` line.
    Module,
}

type Factory = Arc<dyn Fn() -> Option<Rc<dyn Sandbox>> + Send + Sync>;

static SHARED: Mutex<Option<(ProgramKind, Factory)>> = Mutex::new(None);

#[derive(Default)]
struct Registry {
    sandbox: Option<(ProgramKind, Rc<dyn Sandbox>)>,
    /// The shared factory that this thread has seen last.
    factory: Option<Factory>,
    tapes: Vec<Weak<Tape>>,
    /// The latest tape outlives its worlds, because an edit or a shrinking step builds the next.
    latest: Option<Rc<Tape>>,
}

thread_local! {
    static REGISTRY: RefCell<Registry> = RefCell::default();
}

fn shared() -> Option<(ProgramKind, Factory)> {
    SHARED.lock().unwrap_or_else(PoisonError::into_inner).clone()
}

/// Makes this thread's later runs execute their JavaScript programs in this sandbox.
pub fn set_sandbox(sandbox: Rc<dyn Sandbox>) {
    let (sandbox, factory) = (Some((ProgramKind::JavaScript, sandbox)), shared().map(|it| it.1));
    REGISTRY.set(Registry { sandbox, factory, ..Registry::default() });
}

/// Like [`set_sandbox`], for every thread. Each calls `create` once to get its own sandbox.
///
/// This crate reads no files, so the sandbox of a module must already hold the module and its
/// arguments. Call this again before you play a scenario that names another.
pub fn share_sandbox(
    kind: ProgramKind,
    create: impl Fn() -> Option<Rc<dyn Sandbox>> + Send + Sync + 'static,
) {
    *SHARED.lock().unwrap_or_else(PoisonError::into_inner) = Some((kind, Arc::new(create)));
}

/// The tape that all of this thread's worlds with this program and seed share, or why there is none.
pub fn tape(kind: ProgramKind, source: String, seed: u64) -> Result<Rc<Tape>, &'static str> {
    REGISTRY.with_borrow_mut(|registry| {
        if let Some((kind, factory)) = shared()
            && !registry.factory.as_ref().is_some_and(|seen| Arc::ptr_eq(seen, &factory))
        {
            let sandbox = factory().map(|sandbox| (kind, sandbox));
            *registry = Registry { sandbox, factory: Some(factory), ..Registry::default() };
        }
        let (_, sandbox) =
            registry.sandbox.clone().filter(|it| it.0 == kind).ok_or(match kind {
                ProgramKind::JavaScript => "there is no JavaScript engine to run the program",
                ProgramKind::Module => {
                    "only the command can run a module; watch it with “happens-before open FILE”"
                }
            })?;
        registry.tapes.retain(|tape| tape.strong_count() > 0);
        let mut known = registry.tapes.iter().filter_map(Weak::upgrade);
        let tape = known.find(|it| it.is_of(&source, seed)).unwrap_or_else(|| {
            let tape = Rc::new(Tape::new(sandbox.another().unwrap_or(sandbox), source, seed));
            registry.tapes.push(Rc::downgrade(&tape));
            tape
        });
        registry.latest = Some(tape.clone());
        Ok(tape)
    })
}

/// The most work that one step has taken on this thread's latest tape.
pub fn costliest_step() -> u64 {
    REGISTRY
        .with_borrow(|registry| registry.latest.as_ref().map_or_default(|it| it.costliest_step()))
}
