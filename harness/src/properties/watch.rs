//! A test's own properties, and their state during one run.

use crate::guard::{caught, panic_location};
use crate::play::{Detector, Finding};
use happens_before::diagram::duration_text;
use happens_before::explore::{CheckCounts, Tally};
use happens_before::language::shorten;
use happens_before::process::NodeId;
use happens_before::run::seconds;
use happens_before::view::Status;
use happens_before::world::{Loss, Protocol, TraceEvent, TraceEventKind, World};
use std::marker::PhantomData;

/// The heading under which a [`Tally`] counts the runs that reached each situation.
pub const SOMETIMES: &str = "sometimes";

/// The most characters of a property's message that are reported. It may print a whole state.
const STATEMENT_MAX: usize = 600;

/// Tests the world. An `Err` says what is wrong.
type Test = Box<dyn Fn(&World) -> Result<(), String> + Sync>;

/// A named test of the whole cluster.
pub struct Property {
    pub name: String,
    pub when: When,
    test: Test,
}

/// When a property must be true.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum When {
    Always,
    /// In the last quarter of this many µs after the last fault.
    Eventually(u64),
    Sometimes,
}

impl Property {
    pub fn new<P: Protocol>(
        name: &str,
        when: When,
        test: impl Fn(Servers<'_, P>) -> Result<(), String> + Sync + 'static,
    ) -> Property {
        let test = Box::new(move |world: &World| test(Servers { world, protocol: PhantomData }));
        Property { name: name.to_string(), when, test }
    }

    fn finding(&self, detector: Detector, statement: String, time_us: u64) -> Finding {
        let location = panic_location(&statement);
        let statement = shorten(&statement, STATEMENT_MAX);
        Finding { check: self.name.clone(), statement, time_us, detector, location }
    }
}

/// The servers at one moment of a run, as a test's properties see them.
pub struct Servers<'a, P> {
    world: &'a World,
    protocol: PhantomData<P>,
}

impl<'a, P: Protocol> Servers<'a, P> {
    /// The ID and the process of each server that is not down.
    pub fn up(&self) -> impl Iterator<Item = (NodeId, &'a P::Process)> {
        let world = self.world;
        let servers = (0..world.kernel.servers).map(NodeId);
        servers.filter_map(|node| Some((node, world.process_of::<P>(node)?)))
    }

    /// The number of servers, including those that are down.
    pub fn count(&self) -> usize {
        self.world.kernel.servers.into()
    }

    /// A node's name in scenarios and pictures, such as `n1`.
    pub fn name(&self, node: NodeId) -> String {
        self.world.kernel.name_of(node)
    }

    /// The whole simulation: clocks, disks, links and the clients' history.
    pub fn world(&self) -> &'a World {
        self.world
    }
}

/// Follows one run, and judges the properties in it.
pub struct Watch<'a> {
    properties: &'a [Property],
    /// For each property: when it last counted as met.
    met_us: Vec<Option<u64>>,
    /// The last fault, repair or operation, whether it has happened or is planned.
    disturbed_us: u64,
    /// The fault that has not ended, if there is one.
    open_fault: Option<String>,
}

impl<'a> Watch<'a> {
    pub fn new(properties: &'a [Property], world: &World) -> Watch<'a> {
        let disturbed_us = world.plan().at.last().map_or(0, |line| line.time_us);
        Watch { properties, met_us: vec![None; properties.len()], disturbed_us, open_fault: None }
    }

    /// Notes an event of the step that has led to this world.
    pub fn take(&mut self, event: &TraceEvent, world: &World) {
        use TraceEventKind as Event;
        let disturbs = match event.what {
            Event::Lost => event.sub == Loss::Dropped as u8,
            Event::Line | Event::Boot | Event::Exit | Event::Resume => true,
            what => matches!(what, Event::Slow | Event::Disk | Event::Clog),
        };
        if disturbs {
            self.disturbed_us = self.disturbed_us.max(event.time_us);
            self.open_fault = open_fault(world);
        }
    }

    /// Judges a world that stays as it is up to and including `last_us`.
    pub fn judge(&mut self, world: &World, last_us: u64) -> Option<Finding> {
        let now_us = world.kernel.now_us;
        for (property, met_us) in self.properties.iter().zip(&mut self.met_us) {
            let is_due = match property.when {
                When::Always => true,
                When::Sometimes => met_us.is_none(),
                When::Eventually(within_us) => {
                    let from_us = self.disturbed_us.saturating_add(within_us - within_us / 4);
                    self.open_fault.is_none()
                        && last_us >= from_us
                        && met_us.is_none_or(|us| us < from_us)
                }
            };
            if !is_due {
                continue;
            }
            match (caught(|| (property.test)(world)), property.when) {
                (Ok(Ok(())), _) => *met_us = Some(last_us),
                (Err(wrong), When::Always | When::Sometimes) | (Ok(Err(wrong)), When::Always) => {
                    return Some(property.finding(Detector::Test, wrong, now_us));
                }
                // An assertion in such a property only says that it is not true yet.
                (Ok(Err(wrong)) | Err(wrong), When::Eventually(within_us)) => {
                    let deadline_us = self.disturbed_us.saturating_add(within_us);
                    if last_us >= deadline_us {
                        let statement = late(&wrong, within_us, self.disturbed_us);
                        return Some(property.finding(Detector::Deadline, statement, deadline_us));
                    }
                }
                (Ok(Err(_)), When::Sometimes) => {}
            }
        }
        None
    }

    /// Adds the verdicts of a run that has come to its end without a failure.
    pub fn count(&self, tally: &mut Tally) {
        for (property, met_us) in self.properties.iter().zip(&self.met_us) {
            let mut counts = CheckCounts::default();
            match (property.when, met_us) {
                (When::Sometimes, _) => {
                    tally.add_times(SOMETIMES, &property.name, met_us.is_some().into());
                    continue;
                }
                (When::Eventually(within_us), None) => {
                    let deadline = seconds(self.disturbed_us.saturating_add(within_us));
                    let too_short = || format!("the run ends before the deadline at {deadline}");
                    counts.not_judged = 1;
                    counts.reason = self.open_fault.clone().unwrap_or_else(too_short);
                }
                _ => counts.holds = 1,
            }
            tally.add_check(&property.name, &counts);
        }
    }
}

fn late(wrong: &str, within_us: u64, calm_us: u64) -> String {
    let stop = if wrong.ends_with(['.', '!', '?']) { "" } else { "." };
    let (within, calm) = (duration_text(within_us), seconds(calm_us));
    format!("{wrong}{stop} The cluster has had {within} without faults, since {calm}.")
}

fn open_fault(world: &World) -> Option<String> {
    let kernel = &world.kernel;
    let of_node = kernel.ids().filter(|id| !kernel.is_client(*id)).find_map(|id| {
        let node = kernel.node(id);
        let state = match node.effective_status() {
            Status::Down => "is down",
            Status::Paused => "is paused",
            Status::Up if node.slow.0 > 0 => "is slow",
            Status::Up if !node.disk.faults.is_empty() => "has a faulty disk",
            Status::Up => return None,
        };
        Some(format!("{} {state} at the end", kernel.name_of(id)))
    });
    let is_broken = kernel.links.has_cuts() || !kernel.links.clogs.is_empty();
    of_node.or_else(|| is_broken.then(|| "the network is not healed at the end".to_string()))
}
