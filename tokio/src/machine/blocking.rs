//! Makes a call on a blocking socket wait.

use super::{Awaited, Thread};
use crate::net::{Errno, Events, Fd, HAS_FAILED, Sockets};
use std::time::Duration;

/// A blocking call of a node that has crashed fails after this time, so that a loop of attempts does not spin.
const LAST_WAIT: Duration = Duration::from_secs(1);

impl Thread {
    /// Makes a call on a socket. If the socket is a blocking one, the call is repeated after each of these
    /// events until it is done. `flags` are those of `send` and `recv`.
    pub fn retry<T>(
        &self,
        (fd, events): (Fd, Events),
        flags: i32,
        mut call: impl FnMut(&mut Sockets) -> Result<T, Errno>,
    ) -> Result<T, Errno> {
        loop {
            let mut kernel = self.lock();
            let result = call(&mut kernel.sockets);
            let is_unfinished =
                matches!(result, Err(libc::EAGAIN | libc::EINPROGRESS | libc::EALREADY));
            if !is_unfinished
                || flags & libc::MSG_DONTWAIT != 0
                || !*kernel.sockets.is_blocking(fd)?
            {
                return result;
            }
            let longest = match kernel.threads.are_ending {
                true => Some(LAST_WAIT),
                false => kernel.sockets.longest_wait(fd, events == libc::EPOLLIN),
            };
            drop(kernel);
            if !self.wait(Awaited::Sockets(vec![(fd, events | HAS_FAILED)]), longest) {
                return result;
            }
        }
    }
}
