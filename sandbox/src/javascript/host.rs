//! All that a guest can reach outside its own memory: the functions that QuickJS imports.

use super::effects::Effects;
use super::limits::{KIB, Limits};
use super::quickjs::{Halt, QuickJs, Value};
use super::runtime::{Counter, Export, IMPORTS, Instance, Trap};
use super::text;
use super::timers::Timers;
use std::cell::{RefCell, RefMut};
use std::collections::BTreeMap;

/// QuickJS is asked to stop when this much work is left, because it then knows the exact line.
pub const WORK_RESERVE: usize = 2_000_000;
/// The charge for the host's part in a call from the guest.
const HOST_CALL_WORK: usize = 200;
/// Setting or clearing a timer costs one more unit for this many pending timers.
const TIMERS_PER_WORK: usize = 64;
const DELAY_US_MAX: u64 = (1 << 31) * 1000;
/// WASI's answer for a function that does not exist.
const NOT_SUPPORTED: u32 = 52;

/// The outside world of one instance.
pub struct Host(RefCell<State>);

#[derive(Default)]
pub struct State {
    pub monotonic_us: u64,
    pub wall_us: u64,
    pub effects: Effects,
    pub timers: Timers,
    /// Whether the program has passed a function to `show`.
    pub refreshes_fields: bool,
    /// Rejected promises without a handler, by their address.
    pub rejections: BTreeMap<u32, Rejection>,
    rejections_seen: u64,
    /// The sentence with which an import has ended the node.
    pub stopped: Option<String>,
}

#[derive(Clone, Copy)]
pub struct Rejection {
    pub sequence: u64,
    promise: Value,
    pub reason: Value,
    /// An error that holds the stack trace, if `reason` has none.
    pub origin: Option<Value>,
}

pub fn is_out_of_work(vm: &QuickJs) -> bool {
    vm.left(Counter::Work) < WORK_RESERVE as i32
}

impl Host {
    pub(super) fn new(limits: Limits) -> Host {
        let (effects, timers) = (Effects::new(limits), Timers::new(limits));
        Host(RefCell::new(State { effects, timers, ..State::default() }))
    }

    /// Any call into QuickJS may call the host again, so never hold the state across one. This
    /// fails only if a browser's own stack overflowed inside an import, which runs no destructors.
    pub(super) fn state(&self) -> Result<RefMut<'_, State>, Trap> {
        self.0.try_borrow_mut().map_err(|_| Trap)
    }

    /// Answers a call of one of the [`IMPORTS`]. Arguments that it does not have, and those that
    /// are not an `i32`, may be anything.
    ///
    /// # Errors
    /// The runtime must unwind the instance, and fail the [`Instance::call`] that is in progress.
    pub fn answer(
        &self,
        instance: &mut dyn Instance,
        import: usize,
        arguments: [u32; 5],
    ) -> Result<u32, Trap> {
        let name = IMPORTS.get(import).ok_or(Trap)?;
        self.dispatch(&mut QuickJs(instance), name, arguments).or_else(|halt| {
            if let Halt::Stopped(sentence) = halt {
                self.state()?.stopped = Some(sentence);
            }
            Err(Trap)
        })
    }

    fn dispatch(&self, vm: &mut QuickJs, name: &str, arguments: [u32; 5]) -> Result<u32, Halt> {
        match (name, arguments) {
            ("host_call", [.., count, list]) => {
                self.on_call(vm, vm.words(list, count)?)?;
                return vm.invoke(Export::GetUndefined, &[]);
            }
            ("host_interrupt", _) => return Ok(is_out_of_work(vm).into()),
            ("host_promise_rejection", [promise, reason, is_handled, ..]) => {
                self.on_rejection(vm, promise, reason, is_handled != 0)?;
            }
            ("clock_time_get", [clock, _, address, ..]) => {
                let state = self.state()?;
                let time_us = if clock == 0 { state.wall_us } else { state.monotonic_us };
                vm.0.write(address, &time_us.wrapping_mul(1000).to_le_bytes())?;
            }
            // Only the C library asks. The shim has the seeded generator.
            ("random_get", [address, length, ..]) => {
                vm.0.write(address, &vec![0; length as usize])?;
            }
            // The time zone is UTC, and there are no ES modules.
            ("host_get_timezone_offset" | "host_module_normalize" | "host_module_load", _) => {}
            _ => return Ok(NOT_SUPPORTED),
        }
        Ok(0)
    }

    /// The shim has called `host(operation, ...)`. The values are borrowed.
    fn on_call(&self, vm: &mut QuickJs, values: [Value; 4]) -> Result<(), Halt> {
        let [operation, first, second, third] = values;
        let operation = vm.read_string(operation, usize::MAX)?;
        let timers = if operation.ends_with("Timer") { self.state()?.timers.pending() } else { 0 };
        vm.charge(HOST_CALL_WORK + timers / TIMERS_PER_WORK);
        match operation.as_str() {
            target @ ("stdout" | "stderr" | "append") => {
                let text = vm.read_string(first, usize::MAX)?;
                vm.charge(text::length(&text));
                let effects = &mut self.state()?.effects;
                match target {
                    "stdout" => effects.stdout.write(&text)?,
                    "stderr" => effects.stderr.write(&text)?,
                    _ => effects.append(text)?,
                }
            }
            "show" => {
                let (name, value) = (vm.read_string(first, 64)?, vm.read_string(second, KIB)?);
                self.state()?.effects.show(name, value)?;
            }
            "refresh" => self.state()?.refreshes_fields = true,
            "setTimer" => {
                let delay_us = (vm.read_number(second)?.round() as u64).min(DELAY_US_MAX);
                let has_zero_delay = delay_us == 0 || vm.read_number(third)? == 1.0;
                let id = vm.read_number(first)? as u64;
                let mut state = self.state()?;
                let due_us = state.monotonic_us.saturating_add(delay_us);
                state.timers.set(id, due_us, has_zero_delay)?;
            }
            "clearTimer" => {
                let id = vm.read_number(first)? as u64;
                self.state()?.timers.clear(id);
            }
            _ => {
                let code = text::number(vm.read_number(first)?);
                return Err(format!("The node called process.exit({code}).").into());
            }
        }
        Ok(())
    }

    /// A promise was rejected without a handler, or got one later. The host owns the values.
    fn on_rejection(
        &self,
        vm: &mut QuickJs,
        promise: Value,
        reason: Value,
        is_handled: bool,
    ) -> Result<(), Halt> {
        let address = vm.invoke(Export::GetPointer, &[promise])?;
        let earlier = self.state()?.rejections.remove(&address);
        if let Some(earlier) = earlier {
            vm.free(&[earlier.promise, earlier.reason])?;
            vm.free(earlier.origin.as_slice())?;
        }
        if is_handled {
            return vm.free(&[promise, reason]);
        }
        let has_stack = vm.test(Export::IsError, reason)?;
        let origin = if has_stack { None } else { Some(vm.invoke(Export::NewError, &[])?) };
        let mut state = self.state()?;
        state.rejections_seen += 1;
        let sequence = state.rejections_seen;
        state.rejections.insert(address, Rejection { sequence, promise, reason, origin });
        Ok(())
    }
}
