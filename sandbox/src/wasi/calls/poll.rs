//! `poll_oneoff`, in which a program sleeps or waits for input.

use crate::wasi::abi::{Arguments, Failure, Memory, Outcome, errno};
use crate::wasi::clock::IdleCall;
use crate::wasi::host::{Host, Target, Wait};
use crate::wasi::limits::LIST_LENGTH;

const SUBSCRIPTION_BYTES: u64 = 48;
const EVENT_BYTES: u64 = 32;
const CLOCK: u64 = 0;
const FD_READ: u64 = 1;
const FD_WRITE: u64 = 2;
const ABSOLUTE_TIME: u64 = 1;
/// A shorter sleep counts as spinning. A loop of them would use up a run's events.
const SHORTEST_SLEEP_NS: u64 = 50_000;

enum Readiness {
    Ready { bytes: u64 },
    At { ns: u64 },
    OnInput,
}

pub fn poll_oneoff(host: &mut Host, memory: &mut Memory, arguments: Arguments) -> Outcome {
    let [subscriptions, events_at, count, result, ..] = arguments;
    let earlier_start_ns = host.poll_start_ns.take();
    let start_ns = earlier_start_ns.unwrap_or(host.clock.now_ns);
    if count == 0 || count > LIST_LENGTH {
        return Err(errno::INVAL);
    }
    memory.check(subscriptions, count * SUBSCRIPTION_BYTES)?;
    memory.check(events_at, count * EVENT_BYTES)?;
    let (mut events, mut wait) = (Vec::new(), Wait::default());
    for at in (0..count).map(|index| subscriptions + index * SUBSCRIPTION_BYTES) {
        let (userdata, kind) = (memory.integer(at, 8)?, memory.integer(at + 8, 1)?);
        let event = |errno: u16, bytes| [userdata, u64::from(errno) | kind << 16, bytes, 0];
        let readiness = match kind {
            CLOCK => of_clock(host, memory, at, start_ns),
            FD_READ | FD_WRITE => of_descriptor(host, memory.integer(at + 16, 4)?, kind),
            _ => return Err(errno::INVAL),
        };
        match readiness {
            Ok(Readiness::Ready { bytes }) => events.push(event(0, bytes)),
            Ok(Readiness::At { ns }) => wait.until_ns = Some(wait.until_ns.unwrap_or(ns).min(ns)),
            Ok(Readiness::OnInput) => wait.for_input = true,
            Err(Failure::Errno(errno)) => events.push(event(errno, 0)),
            Err(failure) => return Err(failure),
        }
    }
    if events.is_empty() {
        host.poll_start_ns = Some(start_ns);
        if wait.until_ns.is_some_and(|ns| ns - start_ns < SHORTEST_SLEEP_NS) {
            host.nap(wait)?;
        } else {
            host.suspend(wait);
        }
        return Err(Failure::Blocked);
    }
    memory.write_words(events_at, events.as_flattened())?;
    memory.write_u32(result, events.len())?;
    if earlier_start_ns.is_none() { host.idle(IdleCall::Poll) } else { Ok(()) }
}

fn of_clock(host: &Host, memory: &Memory, at: u64, start_ns: u64) -> Outcome<Readiness> {
    let offset_ns = host.clock.offset_ns(memory.integer(at + 16, 4)?)?;
    let timeout_ns = memory.integer(at + 24, 8)?;
    let ns = match memory.integer(at + 40, 2)? & ABSOLUTE_TIME {
        0 => start_ns.saturating_add(timeout_ns),
        _ => timeout_ns.saturating_sub(offset_ns),
    };
    Ok(if ns <= host.clock.now_ns { Readiness::Ready { bytes: 0 } } else { Readiness::At { ns } })
}

fn of_descriptor(host: &mut Host, fd: u64, kind: u64) -> Outcome<Readiness> {
    let descriptor = *host.descriptor(fd)?;
    let bytes = match (descriptor.target, kind) {
        (Target::Stdin, FD_READ) if host.stdin.available().is_empty() => {
            host.spin.has_listened = true;
            return Ok(Readiness::OnInput);
        }
        (Target::Stdin, FD_READ) => host.stdin.available().len(),
        (Target::File(inode), FD_READ) => host.disk.read(inode, descriptor.position).len(),
        (Target::Stdout | Target::Stderr | Target::File(_), FD_WRITE) => 0,
        _ => return Err(errno::BADF),
    };
    Ok(Readiness::Ready { bytes: bytes as u64 })
}
