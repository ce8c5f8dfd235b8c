//! Starting threads, and waiting for them.

use super::{clocks, duration_of, returned};
use crate::log;
use crate::machine::{Awaited, Thread};
use libc::{c_int, c_long, c_void, pthread_attr_t, pthread_t, timespec};
use std::sync::atomic::AtomicU32;

type Routine = unsafe extern "C" fn(*mut c_void) -> *mut c_void;

/// What a new thread of a node begins with.
struct Start {
    thread: Thread,
    routine: Routine,
    argument: *mut c_void,
}

unsafe extern "C" fn run(start: *mut c_void) -> *mut c_void {
    let Start { thread, routine, argument } = *Box::from_raw(start.cast());
    thread.enter();
    let _subscriber = log::capture();
    routine(argument)
}

/// The waits of the standard library and of `parking_lot`. Waking needs no code, because the scheduler looks at
/// each futex itself.
unsafe fn wait_on_futex(
    futex: *mut u32,
    operation: c_int,
    value: u32,
    timeout: *const timespec,
) -> Option<c_long> {
    let thread = Thread::scheduled()?;
    let clock = if operation & libc::FUTEX_CLOCK_REALTIME == 0 {
        libc::CLOCK_MONOTONIC
    } else {
        libc::CLOCK_REALTIME
    };
    let longest = match operation & libc::FUTEX_CMD_MASK {
        libc::FUTEX_WAIT => timeout.as_ref().map(duration_of),
        libc::FUTEX_WAIT_BITSET => {
            timeout.as_ref().map(|it| thread.lock().clocks.until(clock, duration_of(it)))
        }
        _ => return None,
    };
    // The futex lasts for as long as this call, and the scheduler forgets it before that returns.
    let has_changed = thread.await_change(AtomicU32::from_ptr(futex), value, longest);
    returned(if has_changed || longest.is_none() { Ok(0) } else { Err(libc::ETIMEDOUT) })
}

replace! {
    fn pthread_create(handle: *mut pthread_t, attributes: *const pthread_attr_t, routine: Routine, argument: *mut c_void) -> c_int {
        let thread = Thread::scheduled()?.machine.add_thread();
        let start = Box::into_raw(Box::new(Start { thread: thread.clone(), routine, argument }));
        let error = real::pthread_create(handle, attributes, run, start.cast());
        match error {
            0 => thread.set_handle(*handle),
            _ => Box::from_raw(start).thread.leave(),
        }
        Some(error)
    }

    fn pthread_join(handle: pthread_t, _result: *mut *mut c_void) -> c_int {
        Thread::scheduled()?.wait(Awaited::End(handle), None);
        None
    }

    /// `rand` 0.7 and 0.8 get their entropy through this.
    fn syscall(number: c_long, a: c_long, b: c_long, c: c_long, d: c_long, _e: c_long, _f: c_long) -> c_long {
        match number {
            libc::SYS_getrandom => Some(clocks::fill(a as *mut u8, b as usize)? as c_long),
            libc::SYS_futex => wait_on_futex(a as *mut u32, b as c_int, c as u32, d as *const timespec),
            _ => None,
        }
    }

    /// A node's handler would be that of the whole test program, which Ctrl-C could then no longer stop.
    fn sigaction(signal: c_int, _action: *const libc::sigaction, old: *mut libc::sigaction) -> c_int {
        use libc::{SIGHUP, SIGINT, SIGQUIT, SIGTERM};
        Thread::current().filter(|_| [SIGHUP, SIGINT, SIGQUIT, SIGTERM].contains(&signal))?;
        Some(real::sigaction(signal, std::ptr::null(), old))
    }
}
