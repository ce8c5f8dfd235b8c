//! Programs in a sandbox, and the tape that makes them rewindable.
//!
//! A running program cannot be copied. A node therefore holds only its latest [`Step`], which links
//! back to all its earlier inputs, and the tape remembers the output of every step. Going back in
//! time runs no guest code. Where a node's inputs take a new turn, a fresh instance is fed the old
//! ones first.

use crate::disks::{DiskError, Tear};
use crate::message::{Mistake, Output, Remarks, hash, short};
use happens_before::process::NodeId;
use serde::Deserialize;
use serde_json::json;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

/// A tape that has grown to this size forgets the outputs that no world needs.
const TAPE_BYTES_MAX: usize = 256_000_000;
/// Two runs that are shown side by side each have their own instance of a node.
const INSTANCES_PER_NODE: usize = 2;
/// In an interruptible step of a world, no program is called once this much work has been done.
const SLICE_WORK: u64 = 10_000_000;

/// Runs programs deterministically. `sandbox/src/step.rs` defines the JSON of inputs and outputs.
pub trait Sandbox {
    /// Names the engine. It is part of every digest.
    fn version(&self) -> String;
    /// A new instance that has run nothing.
    fn create(&self) -> u32;
    /// Runs one step of an instance. The first step boots it, and a step with an error ends it.
    fn step(&self, instance: u32, input: &str) -> String;
    /// Frees an instance.
    fn free(&self, instance: u32);
    /// A sandbox whose instances share no limits with this one's. None if there are no such limits.
    fn another(&self) -> Option<Rc<dyn Sandbox>> {
        None
    }
    /// Whether its records are the journal of a file system, and not the program's own.
    fn has_files(&self) -> bool {
        false
    }
}

thread_local! {
    static SLICE: Cell<Slice> = const { Cell::new(Slice::Unlimited) };
}

/// How much work programs may still do in the present step of a world.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Slice {
    Unlimited,
    Left(u64),
    Interrupted,
}

/// Runs one step of a world, for `Run::yield_to_host`. False if its programs had too much to do: the
/// world is then unusable, but their work so far is kept for the next attempt.
pub fn interruptible(step: &mut dyn FnMut()) -> bool {
    SLICE.set(Slice::Left(SLICE_WORK));
    step();
    SLICE.replace(Slice::Unlimited) != Slice::Interrupted
}

fn spend(work: u64) {
    if let Slice::Left(left) = SLICE.get() {
        SLICE.set(Slice::Left(left.saturating_sub(work)));
    }
}

fn may_work() -> bool {
    if SLICE.get() == Slice::Left(0) {
        SLICE.set(Slice::Interrupted);
    }
    SLICE.get() != Slice::Interrupted
}

/// What a program is told.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    Boot {
        seed: u64,
        disk: Vec<Rc<str>>,
        /// Rises with each crash of the machine, but not when only the process is killed.
        crashes: u32,
        tears: Vec<Tear>,
    },
    /// A line of standard input: its start up to the body, and the body.
    Line(String, Rc<str>),
    Timer,
    /// This many of the records written since the boot are on disk.
    Synced(u64),
}

/// An input with the node's monotonic and wall clocks, and the error that its disk gives.
pub type Timed = (Input, u64, u64, Option<DiskError>);

/// One step of one node.
pub struct Step {
    id: u64,
    before: Option<Rc<Step>>,
    input: Timed,
    pub output: Output,
    pub output_hash: u64,
    /// Counted by the sandbox. Even a comment changes it, so it is no part of the digest.
    pub work: u64,
}

impl Drop for Step {
    /// Without this loop, dropping a long chain would overflow the stack.
    fn drop(&mut self) {
        let mut before = self.before.take();
        while let Some(mut step) = before.and_then(Rc::into_inner) {
            before = step.before.take();
        }
    }
}

/// The steps of one program under one seed.
pub struct Tape {
    sandbox: Rc<dyn Sandbox>,
    source: String,
    seed: u64,
    /// By the ID of the step before, or 0, and the hash of the input.
    steps: RefCell<BTreeMap<(u64, u64), Rc<Step>>>,
    bytes: Cell<usize>,
    last_id: Cell<u64>,
    /// Each node's instances with the ID of the step that each ran last, least recently used first.
    instances: RefCell<BTreeMap<NodeId, Vec<(u32, u64)>>>,
}

impl Tape {
    pub fn new(sandbox: Rc<dyn Sandbox>, source: String, seed: u64) -> Tape {
        let (steps, bytes, last_id, instances) = Default::default();
        Tape { sandbox, source, seed, steps, bytes, last_id, instances }
    }

    pub fn is_of(&self, source: &str, seed: u64) -> bool {
        self.seed == seed && self.source == source
    }

    /// The most work that one step has taken.
    pub fn costliest_step(&self) -> u64 {
        self.steps.borrow().values().map(|step| step.work).max().unwrap_or(0)
    }

    pub fn version(&self) -> String {
        self.sandbox.version()
    }

    pub fn has_files(&self) -> bool {
        self.sandbox.has_files()
    }

    /// The step that follows `before` with this input, and the work that it took to get it. None if
    /// the work was interrupted.
    pub fn step(
        &self,
        node: NodeId,
        before: Option<&Rc<Step>>,
        input: Timed,
    ) -> Option<(Rc<Step>, u64)> {
        if SLICE.get() == Slice::Interrupted {
            return None;
        }
        let key = (before.map_or_default(|step| step.id), hash(&input));
        if let Some(step) = self.steps.borrow().get(&key).filter(|step| step.input == input) {
            return Some((step.clone(), 0));
        }
        let (instance, replayed) = self.instance_after(node, before)?;
        let (output, work) = read(&self.sandbox.step(instance, &self.json(&input)));
        spend(work);
        let id = self.last_id.get() + 1;
        self.last_id.set(id);
        if output.mistake.is_some() {
            self.sandbox.free(instance);
        } else {
            self.keep(node, instance, id);
        }
        if self.bytes.get() > TAPE_BYTES_MAX {
            self.forget_unused();
        }
        self.bytes.set(self.bytes.get() + 2 * size_of::<Step>() + output.bytes());
        let output_hash = hash(&output);
        let step = Rc::new(Step { id, before: before.cloned(), input, output, output_hash, work });
        self.steps.borrow_mut().insert(key, step.clone());
        Some((step, replayed + work))
    }

    /// Forgets the steps that no world leads back to. Later steps go first, as they hold earlier ones.
    fn forget_unused(&self) {
        let steps = self.steps.take().into_iter().rev();
        self.steps.replace(steps.filter(|(_, step)| Rc::strong_count(step) > 1).collect());
        self.bytes.set(0);
    }

    /// Keeps an instance whose latest step has this ID.
    fn keep(&self, node: NodeId, instance: u32, id: u64) {
        self.instances.borrow_mut().entry(node).or_default().push((instance, id));
    }

    /// An instance that has run exactly the steps up to `last`, and the work of replaying them. If
    /// this is interrupted, the next call goes on where it stopped.
    fn instance_after(&self, node: NodeId, last: Option<&Rc<Step>>) -> Option<(u32, u64)> {
        if !may_work() {
            return None;
        }
        let mut missing: Vec<&Rc<Step>> = Vec::new();
        let instance = {
            let mut instances = self.instances.borrow_mut();
            let kept = instances.entry(node).or_default();
            let place = std::iter::successors(last, |step| step.before.as_ref()).find_map(|step| {
                let place = kept.iter().position(|(_, id)| *id == step.id);
                missing.extend(place.is_none().then_some(step));
                place
            });
            if place.is_none() && kept.len() >= INSTANCES_PER_NODE {
                self.sandbox.free(kept.remove(0).0);
            }
            place.map_or_else(|| self.sandbox.create(), |place| kept.remove(place).0)
        };
        for step in missing.iter().rev() {
            self.sandbox.step(instance, &self.json(&step.input));
            spend(step.work);
            if !may_work() {
                self.keep(node, instance, step.id);
                return None;
            }
        }
        Some((instance, missing.iter().map(|step| step.work).sum()))
    }

    fn json(&self, (input, monotonic_us, wall_us, disk_error): &Timed) -> String {
        let (name, value) = match input {
            Input::Boot { seed, disk, crashes, tears } => {
                let disk: Vec<&str> = disk.iter().map(|record| &**record).collect();
                let (source, seed) = (&self.source, format!("{seed:016x}"));
                let mut boot = json!({ "source": source, "seed": seed, "disk": disk });
                (boot["crashes"], boot["tears"]) = (json!(crashes), json!(tears));
                ("boot", boot)
            }
            Input::Line(start, body) => ("line", Input::line(start, body).into()),
            Input::Timer => ("timer", true.into()),
            Input::Synced(records) => ("synced", (*records).into()),
        };
        let error = disk_error.map_or_default(|it| format!(r#","diskError":{}"#, json!(it)));
        format!(r#"{{"monotonicUs":{monotonic_us},"wallUs":{wall_us},"{name}":{value}{error}}}"#)
    }
}

impl Input {
    /// The whole text of an `Input::Line`.
    pub fn line(start: &str, body: &str) -> String {
        format!("{start}{body}}}")
    }
}

impl Drop for Tape {
    fn drop(&mut self) {
        let instances = self.instances.get_mut().values().flatten();
        instances.for_each(|(instance, _)| self.sandbox.free(*instance));
    }
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Answer {
    lines: Vec<String>,
    logs: Vec<String>,
    writes: Vec<String>,
    show: Option<Vec<(String, String)>>,
    next_timer_us: Option<f64>,
    work: f64,
    error: Option<Failure>,
    unfinished: Option<String>,
    losses: Vec<String>,
    network_use: Option<String>,
    had_disk_error: bool,
}

#[derive(Deserialize)]
struct Failure {
    message: String,
    line: Option<u32>,
    #[serde(default)]
    callers: Vec<u32>,
}

/// The output of a step, and its work.
fn read(json: &str) -> (Output, u64) {
    let answer = serde_json::from_str(json).unwrap_or_else(|error| {
        let message = format!("its output is not valid Unicode text ({error})");
        let failure = Failure { message, line: None, callers: Vec::new() };
        Answer { error: Some(failure), ..Answer::default() }
    });
    let mut output = Output {
        log: (!answer.logs.is_empty()).then(|| answer.logs.join("\n").into()),
        writes: answer.writes.into_iter().map(Rc::from).collect(),
        show: answer.show.map(Rc::from),
        next_timer_us: answer.next_timer_us.map(|us| us.ceil() as u64),
        unfinished: answer.unfinished.map(Rc::from),
        remarks: Remarks {
            losses: answer.losses.into_iter().map(Rc::from).collect(),
            network_use: answer.network_use.map(Rc::from),
            had_disk_error: answer.had_disk_error,
        },
        ..Output::default()
    };
    answer.lines.iter().for_each(|line| output.print(line));
    if let (None, Some(Failure { message, line, callers })) = (&output.mistake, answer.error) {
        let what = format!("stopped: {}", short(&message, 300));
        output.mistake = Some(Mistake { what, line, callers });
    }
    (output, answer.work as u64)
}
