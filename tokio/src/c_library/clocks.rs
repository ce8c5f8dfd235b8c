//! Clocks, sleeping and entropy.

use super::{duration_of, items};
use crate::machine::{Awaited, Thread};
use libc::{CLOCK_REALTIME, c_int, c_long, c_uint, c_void, clockid_t, time_t, timespec, timeval};
use rand_core::Rng;
use std::time::Duration;

fn read(clock: clockid_t) -> Option<Duration> {
    Some(Thread::scheduled()?.lock().clocks.read(clock))
}

fn sleep_for<T: From<u8>>(time: Duration) -> Option<T> {
    Thread::scheduled()?.wait(Awaited::Nothing, Some(time));
    Some(0.into())
}

/// Fills a buffer from the seed, and returns its length.
pub(super) unsafe fn fill(buffer: *mut u8, length: usize) -> Option<usize> {
    Thread::current()?.lock().entropy.fill_bytes(items(buffer, length));
    Some(length)
}

replace! {
    fn clock_gettime(clock: clockid_t, time: *mut timespec) -> c_int {
        let now = read(clock)?;
        time.write(timespec { tv_sec: now.as_secs() as time_t, tv_nsec: now.subsec_nanos().into() });
        Some(0)
    }

    fn gettimeofday(time: *mut timeval, _zone: *mut c_void) -> c_int {
        let now = read(CLOCK_REALTIME)?;
        *time.as_mut()? = timeval { tv_sec: now.as_secs() as time_t, tv_usec: now.subsec_micros().into() };
        Some(0)
    }

    fn time(copy: *mut time_t) -> time_t {
        let now = read(CLOCK_REALTIME)?.as_secs() as time_t;
        copy.as_mut().into_iter().for_each(|it| *it = now);
        Some(now)
    }

    fn timespec_get(time: *mut timespec, base: c_int) -> c_int {
        Thread::scheduled()?;
        clock_gettime(CLOCK_REALTIME, time);
        Some(base)
    }

    fn clock() -> c_long {
        Some(read(libc::CLOCK_PROCESS_CPUTIME_ID)?.as_micros() as c_long)
    }

    fn clock_nanosleep(clock: clockid_t, flags: c_int, time: *const timespec, _left: *mut timespec) -> c_int {
        let (clocks, time) = (Thread::scheduled()?.lock().clocks, duration_of(&*time));
        sleep_for(if flags & libc::TIMER_ABSTIME == 0 { time } else { clocks.until(clock, time) })
    }

    fn nanosleep(time: *const timespec, _left: *mut timespec) -> c_int {
        sleep_for(duration_of(time.as_ref()?))
    }

    fn usleep(micros: c_uint) -> c_int {
        sleep_for(Duration::from_micros(micros.into()))
    }

    fn sleep(seconds: c_uint) -> c_uint {
        sleep_for(Duration::from_secs(seconds.into()))
    }

    fn sched_yield() -> c_int {
        sleep_for(Duration::ZERO)
    }

    /// The standard library and `rand` 0.9 and later call this.
    fn getrandom(buffer: *mut u8, length: usize, _flags: c_uint) -> isize {
        Some(fill(buffer, length)? as isize)
    }

    fn getentropy(buffer: *mut u8, length: usize) -> c_int {
        fill(buffer, length).and(Some(0))
    }
}
