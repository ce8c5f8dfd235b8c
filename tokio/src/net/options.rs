//! A socket's options. All are kept so that the program can read them back, and a few have an effect.

use libc::{IPPROTO_TCP, SOL_SOCKET};
use std::collections::BTreeMap;
use std::time::Duration;

/// The bytes of each option that has been set, by its level and name.
#[derive(Clone, Default)]
pub struct Options(pub BTreeMap<(i32, i32), Vec<u8>>);

/// What the options say about a connection that is silent.
#[derive(Clone, Copy)]
pub struct Timers {
    /// With keep-alives: the silence after which it probes its peer, and for how long it does.
    pub keep_alive: Option<(Duration, Duration)>,
    /// `TCP_USER_TIMEOUT`.
    pub timeout: Option<Duration>,
}

impl Options {
    pub fn timers(&self) -> Timers {
        // The defaults are those of Linux.
        let tcp = |name, default| self.field((IPPROTO_TCP, name), 0).unwrap_or(default).into();
        let idle = Duration::from_secs(tcp(libc::TCP_KEEPIDLE, 7_200));
        let probing = Duration::from_secs(tcp(libc::TCP_KEEPINTVL, 75) * tcp(libc::TCP_KEEPCNT, 9));
        let keeps_alive = self.field((SOL_SOCKET, libc::SO_KEEPALIVE), 0).is_some_and(|it| it != 0);
        let timeout = Duration::from_millis(tcp(libc::TCP_USER_TIMEOUT, 0));
        Timers {
            keep_alive: keeps_alive.then_some((idle, probing)),
            timeout: Some(timeout).filter(|it| !it.is_zero()),
        }
    }

    /// Whether `SO_LINGER` is on with a time of zero, which makes a close into a reset.
    pub fn aborts(&self) -> bool {
        matches!(
            [0, 1].map(|place| self.field((SOL_SOCKET, libc::SO_LINGER), place)),
            [Some(1..), Some(0)]
        )
    }

    /// `SO_RCVTIMEO` or `SO_SNDTIMEO`.
    pub fn timeout(&self, name: i32) -> Option<Duration> {
        let [seconds, micros] =
            [0, 2].map(|place| self.field((SOL_SOCKET, name), place).map(u64::from));
        Some(Duration::from_secs(seconds?) + Duration::from_micros(micros?))
            .filter(|it| !it.is_zero())
    }

    /// One of the 32-bit words of an option. The supported platforms have the low word of a `long` first.
    fn field(&self, option: (i32, i32), place: usize) -> Option<u32> {
        self.0.get(&option)?.as_chunks().0.get(place).map(|it| u32::from_ne_bytes(*it))
    }
}
