//! Chooses the keys and values of the lab's requests. No value is written by two of them.

use super::script::Probe;
use crate::request::{KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, Request};
use happens_before::explore::vary::{Sampler, Stream};
use happens_before::rng::Rng;

const EARLY_CAS: Request = Request::Cas(0, 4, 5);
const MATCHING_CAS: Request = Request::Cas(0, 0, 1);
const OTHER_CAS: Request = Request::Cas(0, 2, 3);
/// An audit reads at most this many of the newest keys.
const AUDITED_MAX: i64 = 10;
/// Random requests move to a new key after this many, which keeps the history quick to check.
const REQUESTS_PER_KEY: u32 = 20;

/// One request for each case of the store, on key 0.
pub fn opening() -> [Request; 7] {
    let read = || Request::ReadKey(0);
    [EARLY_CAS, read(), Request::Write(0, 0), read(), MATCHING_CAS, OTHER_CAS, read()]
}

/// Why a request of the opening must not get this error.
pub fn objection(request: &Request, code: i64) -> Option<&'static str> {
    match (request, code) {
        (&EARLY_CAS, PRECONDITION_FAILED) => Some("the key did not exist"),
        (&MATCHING_CAS, _) => Some("the key had the expected value"),
        (&OTHER_CAS, KEY_DOES_NOT_EXIST) => Some("the key existed"),
        _ => None,
    }
}

/// The mix and the pace of the random requests.
pub struct Load {
    /// The longest gap between two requests.
    pub gap_us: u64,
    pub timeout_us: u64,
    /// In a varied load: the share of further reads, and that of the requests which go to a leader.
    pub reads_percent: u64,
    pub leaders_percent: u64,
}

impl Load {
    pub const FIXED: Load =
        Load { gap_us: 100_000, timeout_us: 400_000, reads_percent: 0, leaders_percent: 0 };

    pub fn varied(seed: u64) -> Load {
        let mut sampler = Sampler::of(seed, Stream::LabClients);
        Load {
            gap_us: *sampler.pick(&[50_000, 100_000, 200_000]),
            timeout_us: *sampler.pick(&[150_000, 400_000, 1_000_000]),
            reads_percent: *sampler.pick(&[0, 0, 50]),
            leaders_percent: *sampler.pick(&[20, 50, 90]),
        }
    }
}

#[derive(Clone, Default)]
pub struct Workload {
    newest_key: i64,
    /// The oldest key that an audit reads.
    oldest_key: i64,
    values: i64,
    /// The key of the random requests, and how many more it gets.
    shared: (i64, u32),
    /// The key of the fault's overwrites, and its latest value.
    register: Option<(i64, i64)>,
    /// Whether it makes only requests that can safely be carried out twice: reads, and writes of new keys.
    pub is_idempotent: bool,
}

impl Workload {
    pub fn request(&mut self, probe: &Probe) -> Request {
        match probe {
            Probe::Overwrite => {
                let known = self.register.filter(|_| !self.is_idempotent);
                let key = known.map_or_else(|| self.new_key(), |(key, _)| key);
                let value = self.new_value();
                self.register = Some((key, value));
                Request::Write(key, value)
            }
            Probe::Cas
                if let Some((key, value)) = self.register.filter(|_| !self.is_idempotent) =>
            {
                Request::Cas(key, value, self.new_value())
            }
            Probe::Reread | Probe::Cas => {
                Request::ReadKey(self.register.map_or(self.newest_key, |it| it.0))
            }
            Probe::CasOnEarlierWrite if self.is_idempotent => self.request(&Probe::Write),
            Probe::Write => Request::Write(self.new_key(), self.new_value()),
            Probe::Read => Request::ReadKey(self.newest_key),
            Probe::CasOnEarlierWrite => {
                let value = self.new_value();
                Request::Cas(self.newest_key - 1, value - 2, value)
            }
            Probe::Exactly(request) => request.clone(),
        }
    }

    /// A read of the key that the random requests have changed last.
    pub fn read(&self) -> Request {
        Request::ReadKey(self.newest_key)
    }

    pub fn random(&mut self, rng: &mut Rng) -> Request {
        if self.is_idempotent {
            return self.request(if rng.percent(50) { &Probe::Write } else { &Probe::Read });
        }
        if self.shared.1 == 0 {
            self.shared = (self.new_key(), REQUESTS_PER_KEY);
        }
        self.shared.1 -= 1;
        let (key, value) = (self.shared.0, self.new_value());
        match rng.between(0, 4) {
            0 | 1 => Request::ReadKey(key),
            2 | 3 => Request::Write(key, value),
            _ => Request::Cas(key, value - rng.between(1, 2) as i64, value),
        }
    }

    pub fn audit(&self) -> impl Iterator<Item = Request> + use<> {
        let first = self.oldest_key.max(self.newest_key + 1 - AUDITED_MAX);
        (first..=self.newest_key).map(Request::ReadKey)
    }

    pub fn begin_fault(&mut self) {
        self.register = None;
        self.retire_keys(2);
    }

    /// Stops using all but this many of the newest keys.
    pub fn retire_keys(&mut self, kept: i64) {
        self.oldest_key = self.oldest_key.max(self.newest_key + 1 - kept);
        self.shared.1 = 0;
    }

    fn new_key(&mut self) -> i64 {
        self.newest_key += 1;
        self.newest_key
    }

    /// Values begin above 100, so that a reader can tell them from keys.
    fn new_value(&mut self) -> i64 {
        self.values += 1;
        100 + self.values
    }
}
